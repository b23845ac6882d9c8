# The brief: a result as a board reads it.
brief-headline-tier = The result is { $tier }
brief-headline-score = The overall score is { $score } of { $max }
brief-headline-number = The overall score is { $score }
brief-headline-percent = The overall score is { $score } %
brief-headline-levels = Of the dimensions, { $levels }
brief-headline-too-few = No result: { $n } of { $of } questions { $n ->
    [one] is
   *[other] are
} rated
brief-headline-essentials = No tier yet: { $names } { $n ->
    [one] needs
   *[other] need
} a rating
brief-headline-nothing-applies = There is no result, because no question applies
brief-falls-short = Falls short
brief-requirement-at = { $level }: “{ $text }”
brief-levels-first = { $n ->
    [one] { $n } is at { $tier }
   *[other] { $n } are at { $tier }
}
brief-levels-next = { $n } at { $tier }
brief-score-of = { $score } of { $max }
brief-score-same = The score is { $now }, as it was in { $last }.
brief-score-rose = The score has risen from { $before } to { $now } since { $last }.
brief-score-fell = The score has fallen from { $before } to { $now } since { $last }.
brief-late-answers = The result includes later answers, the last from { $day }.
brief-prepared-by = Prepared by
brief-prepared-by-name = Prepared by { $name }
brief-basis = Self-assessment by { $people }
brief-basis-interviews = Interviews with { $people }
brief-fingerprint = fingerprint { $code }
brief-level-of = level { $n } of { $of }
brief-marking = Marking

# The chart.
brief-now = now
brief-target = target
brief-lowest = lowest
brief-highest = highest

# Findings and gaps.
brief-findings = What matters most
brief-severity-critical = Critical
brief-severity-high = High
brief-severity-medium = Medium
brief-severity-low = Low
brief-severity = Severity
brief-finding = Finding
brief-observed = Observed
brief-next-step = Next step
brief-close-gap = Improve: { $subject }
brief-next-level-means = Aim for the next level: { $text }
brief-done-since = Done since last time: { $names }
brief-strengths = What works
brief-and-more = { $names }; and { $n } more
brief-more = and { $n } more

# The roadmap.
brief-quarter = Q{ $quarter } { $year }
brief-undated = No date yet
brief-since = Since last time

# Firmness.
brief-firmness = Confidence
brief-firm-margin = { $n ->
    [one] One rating, one level lower,
   *[other] { $n } ratings, each one level lower,
} would make it { $tier }.
brief-firm-missing = { $n ->
    [one] One missing answer could make it { $tier }.
   *[other] { $n } missing answers could make it { $tier }.
}
brief-firm-claims = { $n } of { $of } ratings { $n ->
    [one] is
   *[other] are
} without evidence or a recorded check.

# Beside other organisations.
brief-peers = Published figures
brief-quotes-are-ours = Said in this review:
brief-figure-before = { $now }, after { $before } in { $last }

# The Statement of Applicability.
brief-control = Control
brief-applies = Applies
brief-yes = Yes
brief-no = No
brief-justification = Justification

# The facilitator's judgement.
brief-part-summary = the summary
brief-part-finding = a finding
brief-part-author = the author of the report
brief-part-marking = the confidentiality mark
brief-part-job-title = a job title
brief-late-part = { $part }, by { $name }: { $what }
brief-refusal-closed = the review is finished, so its summary, findings and checks can't change
brief-refusal-secret = all members can read the summary and the findings, so they have to wait until collecting ends
brief-refusal-no-title = a finding needs a title, or a question that is rated below the expected level
brief-rights-judge = only facilitators and owners write the summary, findings and checks
brief-limited-summary = the summary
brief-limited-paragraph = the paragraph
brief-limited-sections = the text of your own sections
brief-limited-finding = a text of a finding or check
brief-limited-title = a title, name or mark

# Qualifications of the headline, and coverage.
brief-headline-estimate = Estimate: { $headline }
brief-headline-not-applicable = { $headline }; { $n ->
    [one] one question was
   *[other] { $n } questions were
} declared not applicable
brief-n-rated = { $n } of { $of } questions rated
brief-n-not-applicable = { $n } not applicable
brief-n-unanswered = { $n } unanswered or not known
brief-n-left-out = { $n ->
    [one] 1 question not asked
   *[other] { $n } questions not asked
}
brief-imported = The ratings were imported from a file.
brief-imported-file = The ratings were imported from “{ $file }”.
brief-imported-scale = The ratings were imported from “{ $file }”, and read on a scale from { $low } to { $high }.
brief-imported-converted = The ratings were imported from “{ $file }”, where they average { $mean } on a scale from { $low } to { $high }. Totals and tiers here use the framework’s scale.
brief-basis-imported = Imported review
brief-basis-no-answers = Without anyone's answers
brief-basis-assessed = Assessed by { $names }: { $parts }
brief-n-tested = { $n } { $n ->
    [one] question
   *[other] questions
} tested
brief-n-documents = { $n } checked against documents
brief-n-people = answers from { $people }
brief-people = { $n } { $n ->
    [one] person
   *[other] people
}
brief-people-of = { $n } of { $of } people
brief-some-answered = { $n } of { $of } people answered.
brief-judgements = { $n ->
    [one] One rating is
   *[other] { $n } ratings are
} the lead's own judgement.
brief-mostly-judged = That is most of { $names }.
brief-rests-on-judgement = This tier rests on the lead's own judgement. Without it, the tier would be { $tier }.
brief-rests-on-judgement-alone = This tier rests on the lead's own judgement. Without it, too little would be known to give a tier.
brief-raised-by-judgement = Without the lead's own judgement, this would read: “{ $headline }”.
brief-raised-by-judgement-alone = Without the lead's own judgement, too little would be known for a result.

# The change since last time.
brief-tier-rose = The tier has risen from { $before } to { $now } since { $last }.
brief-tier-fell = The tier has fallen from { $before } to { $now } since { $last }.
brief-tier-other = The tier is { $now }; in { $last } it was { $before }.
brief-score-other = The score is { $now }; in { $last } it was { $before }. The two aren't directly comparable.
brief-score-other-people = The score is { $now }; in { $last }, when other people answered, it was { $before }.
brief-other-edition = { $last } used another edition of the framework.
brief-follows-copy = The comparison is with a copy of { $last }.
brief-fewer-people = Fewer people answered: { $now }, down from { $before }.
brief-questions-same = { $of ->
    [one] The one question rated both times is the same
   *[other] All { $of } questions rated both times are the same
} as in { $last }.
brief-questions-moved = Of { $of } { $of ->
    [one] question
   *[other] questions
} also rated in { $last }, { $higher } { $higher ->
    [one] is
   *[other] are
} higher and { $lower } lower.
brief-n-higher = { $n } { $n ->
    [one] question
   *[other] questions
} higher
brief-n-lower = { $n } { $n ->
    [one] question
   *[other] questions
} lower
brief-cause-questions = A change in which questions were rated
brief-cause-evidence = Evidence changed or expired
brief-cause-people = A change in who answered
brief-cause-answers = Changed answers
brief-cause-recheck = Checked again
brief-cause-judgement = Agreements and checks
brief-cause-source = Cause unknown, as a review was imported
brief-cause-other = Other causes
brief-cause-slight = { $cause }, with little or no effect on the score.

# Doubts about the result.
brief-firm-at-limit = The score is right at the threshold for { $tier }.
brief-firm-above = The score is only { $by } above the threshold for { $tier }.
brief-firm-below = The score is { $by } below the threshold for { $tier }.
brief-firm-one-person = The tier depends on one person's answers.
brief-firm-carried = { $n } of { $of } ratings { $n ->
    [one] was
   *[other] were
} agreed or checked in an earlier review.
brief-firm-carried-changed = { $n } of { $of } ratings { $n ->
    [one] was
   *[other] were
} agreed or checked in an earlier review; the answers to { $changed } have changed since, and not all match the rating.
brief-not-reached = { $tier } isn't reached. { $held_back }.
brief-essentials-unrated = { $n ->
    [one] An essential has
   *[other] Essentials have
} no rating: { $names }.

# Findings over time.
brief-state-resolved = fixed
brief-state-accepted = risk accepted
brief-consequence-is = Consequence: { $text }
brief-response-is = Management's response: { $text }
brief-rated = { $label }: { $level }.
brief-rated-short = { $label }: { $level }; expected: { $goal }.
brief-rating-label = Rating
brief-rating-in = Rating in { $review }
brief-recovered-but-open = Now { $level }, but not confirmed as fixed.
brief-refusal-no-response = Say why the risk is accepted
brief-refusal-planned = this action is already in the plan; another one for the same finding needs its own title
brief-part-strength = a strength
brief-part-quotations = the quotations
brief-part-carried = what is carried over from last time

# Checks.
brief-part-check = a check
brief-check-by = { $method } by { $name } on { $day }
brief-check-tested = Tested
brief-check-document = Document seen
brief-check-why-outvoted = A reported test scored lower
brief-check-why-changed = An answer changed since the last check
brief-check-why-essential = Essential, and said to be in place
brief-check-why-tier = Decides the tier
brief-checked-earlier = Checked on { $day }: { $level }
brief-decided-earlier = Agreed in { $review }: { $level }
brief-refusal-check-incomplete = a check needs a level, and a few words on what was tested or seen
brief-refusal-check-superseded = a retest can't be older than the check that it retests
brief-observed-earlier = Observed earlier: { $text }
brief-strength-unchecked = not checked
brief-strength-checked = { $title } ({ $level }, checked)
brief-coverage = Based on: { $counts }.
brief-basis-earlier = { $basis }; { $n } { $n ->
    [one] check
   *[other] checks
} from before this review
brief-request = Decision requested

# The parts of a finding in the report.
brief-observation = Observation
brief-seen = What was seen
brief-consequence = Consequence
brief-response = Management's response
brief-field-planned = Planned
brief-field-based-on = Based on
brief-left-out = Left out: { $names }.
brief-headline-groups = The imported group scores give no overall result
brief-n-in-groups = scores for whole groups only, which cover { $n } of { $of } questions
brief-from-groups = from the imported group scores
brief-in-file = In the file: { $score }
brief-in-file-target = In the file: { $score }, target { $target }
brief-cause-rules = A change in the rules
brief-refusal-retest = This finding came from a check, so it needs a retest
brief-refusal-no-better = The retest found no higher level, so the finding stays open
brief-conditions-changed = The conditions of the tiers have changed since { $last }, which was rated { $tier }.
brief-unrated-beside-top = Not rated: { $names }.
brief-check-corrected = { $byline }, corrected by { $name }
brief-check-retested = Retested
brief-check-withdrawn = Withdrawn
brief-refusal-retest-unstated = This question has a check already. Say whether the new one is a retest
brief-refusal-no-check = This question has no such check, or it was withdrawn
brief-refusal-no-withdrawal-reason = This finding is in a signed report. Say why it is withdrawn
brief-refusal-acceptance-ended = A risk can't be accepted until a day that has passed
brief-refusal-plan-moved = The findings or the plan have just changed. Read them again before you sign
brief-refusal-cancelled = You cancelled, so nothing was saved
brief-reported-that = Reported: { $text }
brief-reported-as = Reported as { $level }.
brief-agreed-that = Agreed: { $text }
brief-agreed-as = Agreed as { $level }.
brief-rated-as = Rated as { $level }.
brief-judged-as = Rated as { $level }, by the lead's judgement.
brief-retest-on = Retest on { $day }: { $text }
