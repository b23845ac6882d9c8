# What stands in a report that is handed out.

reports-action = Action
reports-actions = { $n ->
    [one] { $n } action: { $done } done, { $dropped } dropped, { $open } open.
   *[other] { $n } actions: { $done } done, { $dropped } dropped, { $open } open.
}
reports-actions-late =
    { $n ->
        [one] { $n } overdue on { $day }.
       *[other] { $n } overdue on { $day }.
    }
reports-answer = Answer
reports-answered = Answered
reports-approved-by = Approved by
reports-as-of = Evidence as of
reports-assigned = Asked to answer
reports-baselines = Baselines
reports-basis = Basis
reports-assessment-created = Site created
reports-by = By
reports-closed-on = Closed on
reports-comment = Comment
reports-contents = Contents
reports-copyright = Copyright of the framework
reports-counts = Counts
reports-coverage = Based on
reports-date = Date
reports-decision = Agreement
reports-dimension = Dimension
reports-dimensions = Dimensions
reports-dissent-head = Who disagrees
reports-draft = Draft: { $why }
reports-draft-open = Draft: the review isn't finished, and can still change
reports-first-estimate = A first estimate, not signed
reports-draft-unsigned = Draft: nobody has signed this review
reports-due = Due
reports-evidence-head = Evidence
reports-fingerprint = Fingerprint
reports-framework = Framework
reports-framework-hash = Framework hash
reports-framework-version = { $title } (questionnaire version { $version })
reports-guest = { $role }, guest
reports-submitted = Sent
reports-highest = Highest
reports-how = How it was agreed
reports-inputs-hash = Hash of all inputs
reports-is-sealed = hidden
reports-missing-characters-listed =
    { $n ->
        [one] This computer has no font for one character of your text: { $codes }. The PDF shows it as □. Replace it, or save for Word.
       *[other] This computer has no font for { $n } characters of your text: { $codes }. The PDF shows them as □. Replace them, or save for Word.
    }
reports-level = Level
reports-licence = Licence of the framework
reports-lowest = Lowest
reports-combining = Of several answers to a question, { $method } counts, unless an agreement or a check replaces it.
reports-combining-median = the median
reports-combining-mean = the mean
reports-combining-min = the lowest
reports-combining-max = the highest
reports-combining-mode = the most frequent
reports-from-interviews = Answers recorded in interviews: { $n } of { $of }.
reports-from-one-person = Ratings based on a single person's answer, without a check: { $n } of { $of }.
reports-expected-by-default = The expected level is Muster's default for this framework, not a target that the organisation set.
reports-expected-by-target = The expected level is the target set for this review, or else Muster's default for this framework. For an essential, it is never below that default. A dimension's target is its score once all targets are met; questions without one count as they are rated now.
reports-earlier-imported = The earlier review, { $review }, was imported from a table.
reports-earlier-groups = The earlier review, { $review }, was imported from a table that scores whole groups of questions. A difference may come from the method alone.
reports-rating-judged = The lead's judgement
reports-rating-split = Answers two levels or more apart
reports-method = Figures are computed exactly, by the framework's rules, from the value that counts for each question. Scores are shown rounded down, unless the framework has its own rule. The fingerprint identifies the result in Muster. It doesn't prove that this file is unchanged.
reports-figure = Figure
reports-n-of = { $n } of { $of }
reports-na = not applicable
reports-name = name
reports-no = no
reports-no-answer = no answer that counts
reports-no-result = There is no result yet.
reports-note = Note
reports-number = No.
reports-opened = Review opened
reports-over-reviews = Across reviews
reports-owner = Owner
reports-people = People
reports-plan-day = Findings and actions as of
reports-proposed = Proposed
reports-publisher = Questionnaire by
reports-question = Question
reports-question-text = Question text
reports-reason = Reason
reports-remark-late = too late to count: { $what }
reports-remark-conflict = conflicting value from another device: { $what }
reports-removed = { $name } (removed on { $day } by { $by })
reports-replaces = Replaces
reports-review = Review
reports-role = Role
reports-secrecy = Visibility
reports-scope = Scope
reports-score = Score
reports-sealed =
    { $n ->
        [one] The answers of { $n } person couldn't be read on the device that created this report.
       *[other] The answers of { $n } people couldn't be read on the device that created this report.
    }
reports-secrecy-blind = blind: while answers were collected, people could not see each other's; facilitators and owners could
reports-secrecy-blind-named =
    blind: while answers were collected, people could not see each other's; facilitators and owners could ({ $names })
reports-secrecy-open = open: members could read every answer at any time
reports-result-seen = I have seen the result as of { $day }, with the fingerprint { $code }.
reports-set-by = { $value } (set by { $name })
reports-set-too = { $one }; at the same time { $other }
reports-sheet-actions = Actions
reports-sheet-answers = Answers
reports-sheet-meta = Meta
reports-sheet-people = People
reports-sheet-questions = Questions
reports-sheet-scores = Scores
reports-signature = Signature
reports-signed-by = Signed by
reports-source = Source
reports-splits-tier = Decides a tier
reports-state = State
reports-status = Status
reports-target = Target
reports-targets = Targets
reports-title = Title
reports-value = Value
reports-answers-hidden = This review is blind, and its answers haven't been shown to all. Its result and other people's answers are left out.
reports-what = Item
reports-when = When
reports-where = Where
reports-which = Value
reports-who = Who
reports-whole-framework = the whole framework
reports-yes = yes
reports-cell-cut = … (truncated: the text has { $n } characters, more than a workbook cell can hold. The other formats contain the full text.)
reports-slide-source = Source: review “{ $review }”, { $framework } { $version }, evidence as of { $day }
reports-record-notice = For your own files: this record says who answered what
reports-record-title = Record: { $title }
reports-sheet-record = Record
reports-imported = This review was imported from a table. It has no participants.
reports-counted-late = { $n ->
    [one] Answers of { $n } person were accepted after collecting ended.
   *[other] Answers of { $n } people were accepted after collecting ended.
}
reports-counted-excluded = { $n ->
    [one] The answers of { $n } person were excluded and don't count.
   *[other] The answers of { $n } people were excluded and don't count.
}
reports-counted-marked = { $n ->
    [one] Entries of { $n } person may have come from a device that was added on their behalf.
   *[other] Entries of { $n } people may have come from a device that was added on their behalf.
}
reports-counted-signers = { $n ->
    [one] The signature of { $n } person came from a device that was added on their behalf.
   *[other] The signatures of { $n } people came from a device that was added on their behalf.
}
reports-confusable-names = Some members have, or have had, names that look alike. The record names them.
reports-of-one-person = one person
reports-signed-with-note = { $signed }; with a note in the record
reports-unconfirmed-device = { $name } (unconfirmed device)
reports-level-reached = Level reached
reports-participants = Participants
reports-justifications = Every control is listed with the reason for including or excluding it.
reports-occasion = Assessment report, { $day }
reports-severity = Severity
reports-routine = Routine
reports-interval = Interval
reports-subject = Subject and rating
reports-assessment = Assessment
reports-phase-urgent = First: what can hurt most
reports-phase-tier = Then: what “{ $tier }” still needs
reports-phase-tier-first = First: what “{ $tier }” still needs
reports-phase-later = After that
reports-phase-only = Next steps
reports-suggestions = Steps without an owner are suggestions.
reports-confirm-done = Confirm the work that was reported done
reports-more-steps = { $n ->
    [one] One more step is
   *[other] { $n } more steps are
} in the chapters.
reports-closed-actions = Closed actions
reports-barrier = Barrier: { $title }.
reports-no-score = Too little is rated for a score.
reports-scores = The score is { $score }.
reports-scored-before = In { $review } it was { $score }.
reports-not-compared = The score isn't compared with { $review }, because it rests on other people's answers or on the lead's judgement.
reports-target-is = The target is { $score }.
reports-no-gaps = { $of ->
    [one] The one rated subject reaches the expected level.
   *[other] All { $of } rated subjects reach the expected level.
}
reports-gaps = { $of ->
    [one] The one rated subject is below the expected level.
   *[other] Of { $of } rated subjects, { $n ->
        [one] one is
       *[other] { $n } are
    } below the expected level.
}
reports-held-back = Held back from { $tier } by: { $names }.
reports-unrated = { $n ->
    [one] One subject isn't rated.
   *[other] { $n } subjects aren't rated.
}
reports-excluded = { $n ->
    [one] One subject doesn't apply or was left out.
   *[other] { $n } subjects don't apply or were left out.
}
reports-later-check = After the review: { $check } Level found: { $level }.
reports-risk-accepted = Risk accepted
reports-next = Next: { $step }
reports-fixed-later = Its finding is marked as fixed
reports-method-label = Method
reports-examined = What was examined
reports-limits = Limits
reports-justifications-missing = Controls without a recorded justification: { $n } of { $of }. Their cells are left empty.
reports-occasion-update = Update of { $day } to the assessment report of { $signed }
reports-ratings-signed-by = Ratings signed by
reports-check-with-level = { $check } Level found: { $level }.
reports-check-retests = Retest of
reports-check-withdrawn = Withdrawn after the review: { $check }
reports-trend-imported = imported
reports-framework-credit = The framework's credit
reports-named-changes = The summary names only changes of a whole level, and a rise only if it compares like with like.
reports-phase-clauses = What certification needs
