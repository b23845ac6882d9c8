# The brief: a result as a board reads it.
brief-headline-tier = Our result is { $tier }
brief-headline-score = The overall score is { $score } of { $max }
brief-headline-number = The overall score is { $score }
brief-headline-percent = The overall score is { $score } %
brief-headline-levels = Of the dimensions, { $levels }
brief-headline-too-few = No result yet: { $answered } of { $of } questions are answered
brief-headline-nothing-applies = There is no result, because no question applies
brief-requirement-at = { $level }: { $text }
brief-headline-answered = { $n ->
    [one] The question is answered
   *[other] All { $n } questions are answered
}
brief-only-just = { $headline }, but only just
brief-levels-first = { $n ->
    [one] { $n } is at { $tier }
   *[other] { $n } are at { $tier }
}
brief-levels-next = { $n } at { $tier }
brief-levels-moved = { $higher ->
    [0] No area is
    [one] One area is
   *[other] { $higher } areas are
} at a higher level than in { $last }, and { $lower ->
    [0] none
   *[other] { $lower }
} at a lower one.
brief-score = The score is { $now }.
brief-score-of = { $score } of { $max }
brief-slide-first-findings = What matters most: { $names }.
brief-score-same = The score is { $now }, as it was in { $last }.
brief-score-rose = The score has risen from { $before } to { $now } since { $last }.
brief-score-fell = The score has fallen from { $before } to { $now } since { $last }.
brief-score-unlike = The score is { $now }. It was { $before } in { $last }, but the two reviews aren't alike.
brief-extremes = We are strongest in { $strongest } and weakest in { $weakest }.
brief-first-finding = The most pressing subject is “{ $title }”.
brief-summary-outdated = The result has changed since this summary was written.
brief-prepared-by = Prepared by
brief-prepared-by-name = Prepared by { $name }
brief-basis = { $n ->
    [one] Self-assessment by { $n } person, { $answered } of { $of } questions answered
   *[other] Self-assessment by { $n } people, { $answered } of { $of } questions answered
}
brief-signed-by = signed by { $names }
brief-fingerprint = fingerprint { $code }
brief-level-of = level { $n } of { $of }
brief-marking = Marking
brief-done-heading = Done since last time

# The chart.
brief-now = now
brief-target = target
brief-lowest = lowest
brief-highest = highest

# Findings and gaps.
brief-findings = What matters most
brief-further-findings = Also found: { $titles }.
brief-more-findings = { $n ->
    [one] There is { $n } more finding.
   *[other] There are { $n } more findings.
}
brief-severity-critical = Critical
brief-severity-high = High
brief-severity-medium = Medium
brief-severity-low = Low
brief-severity = Severity
brief-finding = Finding
brief-observed = Observed
brief-next-step = Next step
brief-subject = Subject
brief-next-level = Next level
brief-next-step-is = Next step: { $text }
brief-next-level-means = Aim for the next level: { $text }
brief-based-on = Based on: { $names }
brief-planned = Planned: { $names }
brief-done = Done: { $names }
brief-done-since = Done since last time: { $names }
brief-between = { $lower } to { $upper }
brief-lower-of-two = { $text } Some rate it higher.
brief-gaps-lead = { $n ->
    [one] One subject has a next step.
   *[other] { $n } subjects have a next step, the most important first. Each step is one level.
}
brief-strengths = What works
brief-and-more = { $names }; and { $n } more
brief-more = and { $n } more

# The roadmap.
brief-overdue = Overdue
brief-quarter = Q{ $quarter } { $year }
brief-undated = No date yet
brief-later = Later
brief-if-all-done = If all is done
brief-outlook = The score would be about { $score }.
brief-outlook-same-tier = The score would be about { $score }. The rating would stay { $tier }: the next one needs more than these steps.
brief-outlook-tier = The score would be about { $score }, and we would reach { $tier }.
brief-since = Since last time
brief-progress = { $done } of { $of } earlier actions { $done ->
    [one] is
   *[other] are
} done.
brief-progress-late = { $done } of { $of } earlier actions { $done ->
    [one] is
   *[other] are
} done; { $late } { $late ->
    [one] is
   *[other] are
} overdue.

# Firmness.
brief-firmness = How firm this is
brief-firm-margin = { $n ->
    [one] One answer, one level lower, would make it { $tier }.
   *[other] { $n } answers, each one level lower, would make it { $tier }.
}
brief-firm-missing = { $n ->
    [one] One missing answer could make it { $tier }.
   *[other] { $n } missing answers could make it { $tier }.
}
brief-firm-unanswered = { $n ->
    [one] { $n } of { $of } questions has no answer yet.
   *[other] { $n } of { $of } questions have no answer yet.
}
brief-firm-decided = { $n ->
    [one] The answers alone give { $alone }. One decision of the facilitator makes it { $tier }.
   *[other] The answers alone give { $alone }. { $n } decisions of the facilitator make it { $tier }.
}
brief-firm-agreed = { $n ->
    [one] The answers alone give { $alone }. One answer settled in discussion makes it { $tier }.
   *[other] The answers alone give { $alone }. { $n } answers settled in discussion make it { $tier }.
}
brief-firm-without = Without the answers of { $name } it would be { $tier }.
brief-firm-without-one = Without the answers of one person it would be { $tier }.
brief-firm-undecided = { $n ->
    [one] On one question, answers are two levels or more apart, and no decision was made.
   *[other] On { $n } questions, answers are two levels or more apart, and no decision was made.
}
brief-firm-claims = { $n } of { $of } answers are claims without evidence.
brief-this-person = This person
brief-one-person = One person
brief-leans-higher = { $n ->
    [one] { $name } answers about one level higher than the others.
   *[other] { $name } answers about { $n } levels higher than the others.
}
brief-leans-lower = { $n ->
    [one] { $name } answers about one level lower than the others.
   *[other] { $name } answers about { $n } levels lower than the others.
}
brief-people-new = { $n ->
    [one] { $n } of { $of } people is new.
   *[other] { $n } of { $of } people are new.
}
brief-people-gone = { $n ->
    [one] One person who answered last time didn't this time.
   *[other] { $n } people who answered last time didn't this time.
}
brief-other-edition = The questions are from another edition than last time.
brief-other-questions = Not the same questions count as last time.
brief-same-nobody = No one answered the same question both times.
brief-same-unchanged = Among those who answered both times, nothing changed.
brief-same-even = Those who answered both times answer about the same.
brief-same-higher = Those who answered both times answer higher, by { $levels } on average.
brief-same-lower = Those who answered both times answer lower, by { $levels } on average.
brief-way-higher = Higher
brief-way-lower = Lower
brief-caution-firmness-hidden = Result gives the reasons once the answers are revealed.
brief-caution-firmness = The result is less firm than it looks

# Reasons.
brief-why-reached = { $tier } is reached. { $reasons }
brief-why-not-yet = { $tier } isn't reached yet. { $reasons }
brief-why-enough = { $title } is at least { $min }.
brief-why-too-low = { $title } is below { $min }.
brief-why-none-below = No area is below { $min }.
brief-why-excused = { $names } { $n ->
    [one] is
   *[other] are
} below { $min }; { $except ->
    [0] none may be
    [one] one may be
   *[other] { $except } may be
}.
brief-why-below = { $names } { $n ->
    [one] is
   *[other] are
} below { $min }; { $except ->
    [0] none may be
    [one] only one may be
   *[other] only { $except } may be
}.
brief-why-evidence = { $n ->
    [one] Evidence from the last { $days } days is missing: { $kind }.
   *[other] { $n } pieces of evidence from the last { $days } days are needed: { $kind }.
}
brief-why-not-deferrable = Some unmet requirements can't be deferred.
brief-why-share = Only { $n } of the { $of } requirements that count for it are met.
brief-why-needs = It needs: { $condition }.
brief-why-blocked = { $title }: { $tier } needs { $n } more. { $names }.

# Beside other organisations.
brief-barriers = What holds us back
brief-barrier = Barrier
brief-why-it-matters = Why it matters
brief-remedy = What removes it
brief-peers = Published figures
brief-our-answer = Our answer
brief-others = Other organisations
brief-figure-before = { $now }, after { $before } in { $last }

# The Statement of Applicability.
brief-control = Control
brief-applies = Applies
brief-yes = Yes
brief-no = No
brief-justification = Justification

# Slides.
brief-slide-findings = First priority: { $title }
brief-slide-finding-count = { $n ->
    [one] One finding needs attention
   *[other] { $n } findings need attention
}
brief-slide-further-findings = These findings come next
brief-slide-scores = This is where each area stands
brief-bands = { $tier } begins at { $min }.
brief-slide-roadmap = { $n ->
    [one] One action is planned
   *[other] { $n } actions are planned
}
brief-slide-outlook = If all is done: { $text }
brief-slide-strengths = We have strengths to build on
brief-slide-barriers = { $n ->
    [one] One common barrier holds us back
   *[other] { $n } common barriers hold us back
}
brief-slide-fragile = The tier could easily be another
brief-slide-claimed = The result rests mostly on claims
brief-slide-reservations = The result comes with reservations
brief-slide-continued = { $title } (continued)

# The facilitator's judgement.
brief-part-summary = the summary
brief-part-finding = a finding
brief-part-author = the author of the report
brief-part-marking = the confidentiality mark
brief-part-job-title = a job title
brief-changed-part = Changed: { $part }
brief-late-part = { $part }, by { $name }: { $what }
brief-conflict = Two people changed { $part } at the same time. The other version reads: “{ $text }”
brief-refusal-closed = the review is closed, so its summary and findings can't change
brief-refusal-secret = all members can read the summary and the findings, so they have to wait for the reveal
brief-refusal-no-title = a finding needs a title, or an answered question that has a next step
brief-rights-judge = only facilitators and owners write the summary and the findings
brief-limited-summary = the summary
brief-limited-finding = the observation or next step of a finding
brief-limited-title = a title, name or mark
