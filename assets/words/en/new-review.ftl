# New review: framework, scope, people, check; moving to another version.

new-review-title = New review
new-review-subtitle = Choose who answers what, by when, and who sees it.
new-review-cant = You can't open a review here
new-review-is-open = { $title } is open
new-review-step = Step { $word }
new-review-step-before = Complete the previous steps first
new-review-same = Same as last time
new-review-same-about = Reuses the framework, scope, people and round type. You set the title and due date.
new-review-suggested = Use the suggested settings
new-review-suggested-about = Everyone here answers every question. You can still change all of it before the review opens.
new-review-framework = Framework
new-review-all-frameworks = Browse all frameworks
new-review-all-frameworks-hint = View questions, tiers and licences, or import a framework
new-review-no-framework = There is no framework here.
new-review-what = What is assessed
new-review-new-long = New assessment: starts a separate series of reviews
new-review-new = New assessment
new-review-new-about = Starts a separate series of reviews
new-review-name = Name
new-review-name-hint = Security programme
new-review-scope-hint = Whole organisation, one site, one system
new-review-scope = Scope (optional)
new-review-scope-about = The scope appears above every question, so all respondents assess the same thing.
new-review-this-review = This review
new-review-review-title = Title
new-review-same-people = Same people as last time
new-review-people-as = Assigned as in “{ $title }”. Change what is different this time.
new-review-who-answers = Who answers what
new-review-alone = You are the only member. You can assign others when they join.
new-review-who-sees = Who sees what before the reveal
new-review-due = Due date (optional)
new-review-not-opened = The review was not opened: { $why }
new-review-being-opened = Opening the review
new-review-back = Back
new-review-next = Next
new-review-incomplete = A previous step is incomplete
new-review-open = Open review

new-review-becomes = How questions and answers carry over
new-review-not-same = Questions that changed
new-review-staying = Answers that stay in the previous review: { $n }
new-review-fewer = Show fewer
new-review-more = Show { $rest } more
new-review-offered-again =
    Earlier reviews are unchanged. Respondents are offered their last answers, which count once confirmed.

new-review-step-scope = Scope
new-review-step-people = People
new-review-step-check = Check
new-review-used-before = used here before
new-review-imported = imported on this device
new-review-as-it-comes = included with Muster
new-review-n-dimensions =
    { $n ->
        [one] { $n } dimension
       *[other] { $n } dimensions
    }
new-review-n-questions =
    { $n ->
        [one] { $n } question
       *[other] { $n } questions
    }
new-review-version = Version { $version }
new-review-n-people =
    { $n ->
        [one] { $n } person
       *[other] { $n } people
    }
new-review-n-reviews =
    { $n ->
        [one] { $n } review so far
       *[other] { $n } reviews so far
    }
new-review-by-version = used version { $version } so far, continues with this one
new-review-by-edition = used “{ $title }” so far, continues with this one

new-review-lacks-framework = Choose a framework
new-review-lacks-name = Enter an assessment name
new-review-lacks-what = Choose what is assessed
new-review-lacks-title = Give the review a title
new-review-due-wrong = The due date is not valid. Correct it, or leave it empty
new-review-parts =
    { $n ->
        [one] { $n } individual part is assigned as last time, in addition to whole dimensions.
       *[other] { $n } individual parts are assigned as last time, in addition to whole dimensions.
    }
new-review-assign-later = You can assign people later, under Assign.
new-review-not-closed = { $title } is not closed yet; both reviews will run in parallel.
new-review-alone-blind = You are the only member, so a blind round hides nothing yet.
new-review-sum-assessed = Assessed
new-review-sum-moves = Moves
new-review-sum-review = Review
new-review-sum-round = Round
new-review-sum-due = Due
new-review-sum-no-day = no date set
new-review-sum-answering = Answering

new-review-versions = Version { $from } to { $to }
new-review-editions = “{ $from }” to “{ $to }”
new-review-matched = Questions were matched by { $how }.
new-review-matched-n = { $how } ({ $n })
new-review-matched-by = { $what } (matched by { $how })
new-review-by-id = id
new-review-by-reference = reference number
new-review-by-words = identical words
new-review-by-similar-words = similar words
new-review-by-crosswalk = crosswalk
new-review-became-n =
    { $was ->
        [one] { $was } question became { $is }
       *[other] { $was } questions became { $is }
    }
new-review-answers-stay =
    { $n ->
        [one] { $n } answer stays where it is
       *[other] { $n } answers stay where they are
    }
new-review-to-confirm = { $again } of { $n } answers to confirm
new-review-to-look-again = { $again } of { $n } answers to recheck
new-review-became = “{ $was }” became “{ $is }”
new-review-agreed-answer = the agreed answer
new-review-none-before = No review used the previous version.
new-review-sealed-uncounted =
    Answers that are sealed on this device are not counted here. Their authors are still offered them.
new-review-rules-changed = Also changed: { $rules }. The same answers may give a different result.
new-review-became-between = ”, “
new-review-fate-same = same
new-review-fate-reworded = reworded
new-review-fate-split = split
new-review-fate-merged = merged
new-review-fate-regrouped = regrouped
new-review-fate-new = new
new-review-fate-removed = removed
new-review-fate-first-same = Same
new-review-fate-first-reworded = Reworded
new-review-fate-first-split = Split
new-review-fate-first-merged = Merged
new-review-fate-first-regrouped = Regrouped
new-review-fate-first-new = New
new-review-fate-first-removed = Removed
new-review-aside-unknown = the question is not known
new-review-aside-unsaid = no answer was given
new-review-aside-gone = the question was removed
new-review-aside-differing = several questions became one and were answered differently
new-review-aside-no-option = the new question has no such option
new-review-part-scales = scales
new-review-part-weights = weights or levels of questions
new-review-part-respondents = how respondents' answers are combined
new-review-part-measures = measures
new-review-part-ladders = ladders
new-review-part-cadence = recurring activities
new-review-part-baselines = baselines
new-review-start = Start here
new-review-questions = Questions
new-review-all-questions = All questions
