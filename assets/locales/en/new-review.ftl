# New review: the page, its choices, and the move to another edition.

new-review-first = Start a review
new-review-options = More
new-review-less = Less
new-review-other-framework = Choose another framework
new-review-newer = Newer edition
new-review-newer-note = This framework has a newer edition. You can switch to it under “More”.
new-review-next-edition = From this review on, one serious weakness can hold the tier back.
new-review-due-on = due { $day }
new-review-cant = You can't start a review here
new-review-is-open = { $title } has started
new-review-same = Same as “{ $title }”
new-review-framework = Framework
new-review-no-framework = There is no framework here.
new-review-what = What is assessed
new-review-new = New site
new-review-new-about = Starts a separate series of reviews
new-review-name = Name
new-review-name-hint = Security programme
new-review-scope-hint = Whole organisation, one site, one system
new-review-scope = Scope (optional)
new-review-review-title = Title
new-review-who-sees = Who sees answers while they are collected
new-review-not-opened = The review was not started: { $why }
new-review-being-opened = Starting the review
new-review-next = Start the next review
new-review-open = Start review

new-review-becomes = How questions and answers carry over
new-review-not-same = Questions that changed
new-review-staying = Answers that stay in the previous review: { $n }
new-review-offered-again =
    Earlier reviews are unchanged. People are offered their last answers, which count once confirmed.

new-review-used-before = used here before
new-review-imported = imported on this device
new-review-as-it-comes = included with Muster
new-review-version = Version { $version }
new-review-n-reviews =
    { $n ->
        [one] { $n } review so far
       *[other] { $n } reviews so far
    }
new-review-by-version = used version { $version } so far, continues with this one
new-review-by-edition = used “{ $title }” so far, continues with this one

new-review-due-wrong = The due date is not valid. Correct it, or leave it empty
new-review-not-closed = “{ $title }” isn't finished yet; both reviews will run side by side.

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
    Answers that are hidden on this device are not counted here. Their authors are still offered them.
new-review-rules-changed = Also changed: { $rules }. The same answers may give a different result.
new-review-became-between = ”, “
new-review-fate-same = same
new-review-fate-reworded = reworded
new-review-fate-split = split
new-review-fate-merged = merged
new-review-fate-regrouped = regrouped
new-review-fate-new = new
new-review-fate-removed = removed
new-review-aside-unknown = the question is not known
new-review-aside-unsaid = no answer was given
new-review-aside-gone = the question was removed
new-review-aside-differing = several questions became one and were answered differently
new-review-aside-no-option = the new question has no such option
new-review-part-scales = scales
new-review-part-weights = weights or levels of questions
new-review-part-respondents = how people's answers are combined
new-review-part-measures = measures
new-review-part-ladders = tier models
new-review-part-cadence = recurring activities
new-review-part-baselines = baselines
new-review-start = Recommended
new-review-all-questions = All questions
new-review-replaces = It replaces the first review, of “{ $framework }”, which was empty.
