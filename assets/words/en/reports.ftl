# What stands in a report that is handed out.

reports-about = About
reports-action = Action
reports-action-before = (before: { $values })
reports-action-newer-content = This action has content that this version of Muster can't read.
reports-action-comment-at = { $name }, { $at }: { $text }
reports-action-overdue = { $status }, overdue
reports-action-conflict =
    { $field }: conflicting values, { $values }. The first counts until it is set again.
reports-action-value-by = { $value } by { $name }
reports-actions = { $n ->
    [one] { $n } action: { $done } done, { $dropped } dropped, { $open } open.
   *[other] { $n } actions: { $done } done, { $dropped } dropped, { $open } open.
}
reports-actions-late =
    { $n ->
        [one] { $n } overdue on { $day }.
       *[other] { $n } overdue on { $day }.
    }
reports-admits = admits automatically
reports-agreed-reason = Reason: { $text }
reports-answer = Answer
reports-answered = Answered
reports-applicable = Applicable
reports-approved-by = Approved by
reports-as-of = Evidence judged as of
reports-assigned = Asked to answer
reports-based-on = Based on the answers of { $names }
reports-baselines = Baselines
reports-basis = Basis
reports-assessment-created = Assessment created
reports-unanswered =
    { $n ->
        [one] { $n } question without an answer:
       *[other] { $n } questions without an answer:
    }
reports-by = By
reports-by-on = { $name } on { $day }
reports-came-from = Origin
reports-changed = Changed since
reports-changed-since = Changed since it was signed
reports-comment = Comment
reports-condition = Condition
reports-conditions = The conditions of each tier
reports-contents = Contents
reports-copyright = Copyright
reports-count-people =
    { $n ->
        [one] { $n } person
       *[other] { $n } people
    }
reports-counts = Counts
reports-coverage = Coverage
reports-date = Date
reports-decision = Decision
reports-decision-agreed = Agreed
reports-decision-facilitator = Facilitator's decision
reports-decision-left-open = Left open
reports-decision-majority = Majority with dissent
reports-devices = Devices
reports-devices-of = { $name } (since { $day }): { $list }
reports-dimension = Dimension
reports-dimensions = Dimensions
reports-dissent = Dissent of { $name }: { $text }
reports-dissent-head = Dissent
reports-does-not-apply = does not apply
reports-draft = Draft: { $why }
reports-draft-open = Draft: the review isn't finished, and can still change
reports-draft-unsigned = Draft: nobody has signed this review
reports-due = Due
reports-evidence = Evidence: { $list }
reports-evidence-head = Evidence
reports-figure = Figure
reports-figures = Every figure and its rule
reports-fingerprint = Fingerprint
reports-found = Found
reports-framework = Framework
reports-framework-hash = Framework hash
reports-framework-version = { $title } (questionnaire version { $version })
reports-from-to = From–to
reports-guest = { $role }, guest
reports-submitted = Sent
reports-highest = Highest
reports-holds = Met
reports-how = How it was decided
reports-in-review = In review
reports-inputs-hash = Hash of all inputs
reports-invitations = Invitations
reports-invited-by = by { $name }
reports-invited-for = { $role }, for { $places }
reports-is-sealed = sealed
reports-late = Too late to count: { $what }
reports-late-decisions = Decided too late
reports-late-back = Withdrawn too late: it still counts
reports-left-out =
    { $n ->
        [one] { $n } left out
       *[other] { $n } left out
    }
reports-missing-characters = Characters
reports-missing-characters-listed =
    { $n ->
        [one] This computer has no font for { $n } character. It is shown as □ here: { $codes }. The HTML and Word reports contain it.
       *[other] This computer has no font for { $n } characters. They are shown as □ here: { $codes }. The HTML and Word reports contain them.
    }
reports-level = Level
reports-licence = Licence
reports-limit = Limit
reports-lowest = Lowest
reports-map-legend = { $people }. ? is “don't know”, N is “not applicable”.
reports-margin = Margin
reports-median = Median
reports-combining = Of several answers to a question, { $method } counts, unless a decision or a check replaces it.
reports-combining-median = the median
reports-combining-mean = the mean
reports-combining-min = the lowest
reports-combining-max = the highest
reports-combining-mode = the most frequent
reports-from-interviews = Answers recorded in interviews: { $n } of { $of }.
reports-from-one-person = Ratings that rest on a single person's answer, without a check: { $n } of { $of }.
reports-lower-checks = Checks that found a lower level than someone had answered: { $n } of { $of }. The ratings follow the checks.
reports-expected-by-default = The expected level is Muster's default for this framework, not a target that the organisation set.
reports-expected-by-target = The expected level is the target set for this review, or else Muster's default for this framework. For an essential, it is never below that default. A dimension's target is its score once all targets are met; subjects without one count as they are rated now.
reports-earlier-imported = The earlier review, { $review }, was imported from a table.
reports-earlier-groups = The earlier review, { $review }, was imported from a table that scores whole groups of questions. A difference may come from the method alone.
reports-rating-decided = Rating set by decision
reports-rating-split = Answers two levels or more apart
reports-rating-split-decided = Answers two levels or more apart; rating set by decision
reports-further-steps = Next steps for subjects without a finding, the most important first ({ $n } of { $of }). Each step is one level.
reports-method = Figures are computed exactly, by the framework's rules, from the value that counts for each question. The fingerprint identifies the result in Muster. It doesn't prove that this file is unchanged.
reports-answers-changed = Changed since it was agreed: the answer of { $names }
reports-n-of = { $n } of { $of }
reports-na = not applicable
reports-name = name
reports-no = no
reports-no-answer = no answer that counts
reports-no-condition = No conditions: this is the starting tier
reports-no-longer = No longer in the framework
reports-no-result = There is no result yet.
reports-single-score = The overall score of { $review } stands alone: there is no comparable one for { $others }.
reports-no-earlier-score = { $review } has no comparable score for: { $names }.
reports-no-trend = There is no earlier review to compare with.
reports-note = Note
reports-now = Now
reports-number = No.
reports-opened = Review opened
reports-or = or
reports-origin-disagreement = A disagreement
reports-origin-finding = A finding: { $text }
reports-origin-gap = A gap
reports-over-reviews = Across reviews
reports-owner = Owner
reports-owner-decides = an owner decides
reports-people = People
reports-person = Person
reports-publisher = Questionnaire by
reports-question = Question
reports-question-text = Question text
reports-reason = Reason
reports-result = Result
reports-recorded-at = Recorded by { $name }, { $at }
reports-remark = How it counts
reports-remark-late = too late to count: { $what }
reports-remark-conflict = conflicting value from another device: { $what }
reports-removed = { $name } (removed on { $day } by { $by })
reports-replaces = Replaces
reports-review = Review
reports-conflicting-answer = Conflicting answer from another of this person's devices: { $what }
reports-role = Role
reports-secrecy = Visibility
reports-rule = Rule
reports-scope = Scope
reports-score = Score
reports-sealed =
    { $n ->
        [one] The answers of { $n } person couldn't be read on the device that created this report.
       *[other] The answers of { $n } people couldn't be read on the device that created this report.
    }
reports-secrecy-blind = blind: while answers were collected, respondents could not see each other's; facilitators and owners could
reports-secrecy-blind-named =
    blind: while answers were collected, respondents could not see each other's; facilitators and owners could ({ $names })
reports-secrecy-open = open: members could read every answer at any time
reports-secrecy-strict = strictly blind: nobody, not even facilitators and owners, could see other people's answers until collecting ended
reports-secrecy-strict-broken = strictly blind, but some answers could be read before collecting officially ended
reports-result-seen = I have seen the result as of { $day }, with the fingerprint { $code }.
reports-set-by = { $value } (set by { $name })
reports-set-too = { $one }; at the same time { $other }
reports-settled = settled: see the agreed answers
reports-sheet-actions = Actions
reports-sheet-answers = Answers
reports-sheet-actions-import = Actions for import
reports-sheet-import = For import
reports-sheet-meta = Meta
reports-sheet-people = People
reports-sheet-questions = Questions
reports-sheet-gaps = Gaps
reports-sheet-applicability = Applicability
reports-sheet-summary = Summary
reports-sign-here = { $name }: name, signature
reports-signature = Signature
reports-somebody = Somebody
reports-source = Source
reports-splits = the answers lead to different tiers
reports-splits-tier = Splits a tier
reports-conflict-other-counts =
    { $n ->
        [one] { $n } value was recorded at the same time; another one counts until the conflict is resolved
       *[other] { $n } values were recorded at the same time; another one counts until the conflict is resolved
    }
reports-conflict-this-counts =
    { $n ->
        [one] { $n } value was recorded at the same time; this one counts until the conflict is resolved
       *[other] { $n } values were recorded at the same time; this one counts until the conflict is resolved
    }
reports-state = State
reports-status = Status
reports-to-discuss =
    { $n ->
        [one] { $n } question has answers that differ or are uncertain.
       *[other] { $n } questions have answers that differ or are uncertain: first those where the answers
            alone would lead to different tiers, then the widest spread.
    }
reports-to-discuss-first = The first { $most } of { $n }; all are listed with the answers.
reports-to-discuss-table = The widest differences
reports-target = Target
reports-targets = Targets
reports-tier = Tier
reports-tier-of = tier { $n } of { $of }
reports-title = Title
reports-unsure =
    { $n ->
        [one] { $n } person doesn’t know
       *[other] { $n } people don’t know
    }
reports-not-applicable =
    { $n ->
        [one] { $n } person says that it doesn’t apply
       *[other] { $n } people say that it doesn’t apply
    }
reports-uses-left =
    { $n ->
        [one] { $n } use left, until { $until }
       *[other] { $n } uses left, until { $until }
    }
reports-value = Value
reports-answers-hidden = This review is blind, and its answers haven't been shown to all. Its result and other people's answers are left out.
reports-watermark = DRAFT
reports-what = Item
reports-what-we-do = What happens next
reports-when = When
reports-where = Where
reports-which = Value
reports-who = Who
reports-who-said = Who said what
reports-whole-framework = the whole framework
reports-why = Why
reports-written = Written
reports-yes = yes
reports-cell-cut = … (truncated: the text has { $n } characters, more than a workbook cell can hold. The other formats contain the full text.)
reports-left-open = left open: no answer yet
reports-nothing-agreed = no answer yet
reports-score-before = Score before
reports-slide-source = Source: review “{ $review }”, { $framework } { $version }, evidence judged as of { $day }
reports-record-notice = For members only: this record says who answered what
reports-record-title = Record: { $title }
reports-sheet-record = Record
reports-imported = This review was imported from a table. It has no participants.
reports-counted-late = { $n ->
    [one] Answers of { $n } person were accepted after collecting had ended.
   *[other] Answers of { $n } people were accepted after collecting had ended.
}
reports-counted-excluded = { $n ->
    [one] The answers of { $n } person were taken out and don't count.
   *[other] The answers of { $n } people were taken out and don't count.
}
reports-counted-marked = { $n ->
    [one] Entries of { $n } person may have come from a device that was admitted on their behalf.
   *[other] Entries of { $n } people may have come from a device that was admitted on their behalf.
}
reports-counted-signers = { $n ->
    [one] The signature of { $n } person came from a device that was admitted on their behalf.
   *[other] The signatures of { $n } people came from a device that was admitted on their behalf.
}
reports-counted-early = { $n ->
    [one] The answers of { $n } person could be read before collecting officially ended.
   *[other] The answers of { $n } people could be read before collecting officially ended.
}
reports-confusable-names = Some members have, or have had, names that look alike. The record names them.
reports-of-one-person = one person
reports-signed-with-note = { $signed }; with a note in the record
reports-empty-section = This section has no entries.
reports-level-reached = Level reached
reports-participants = Participants, in alphabetical order
reports-justifications = A justification is shown where a facilitator wrote one for the agreed answer.
