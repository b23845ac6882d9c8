# Result: why this tier, and the questions of a dimension.
why-held-back = Held back by { $names }
why-held-back-evidence = Held back by missing evidence for { $names }
why-held-back-most = Held back most by { $names }
why-held-back-score = Held back by the overall score
why-unknown = Not known
why-not-applicable = n/a
why-and-more = { $names } and { $n } more
why-to-reach = To reach { $tier }
why-to-reach-everywhere = To reach { $tier } everywhere
why-reached = { $tier } is reached
why-ratings = Ratings
why-at-least = { $title } of { $min } or more
why-every-dimension = Every dimension at { $min } or more
why-some-dimensions = { $n ->
    [one] One dimension
   *[other] { $n } dimensions
} at { $min } or more
why-every-dimension-reaches = Every dimension at { $tier }
why-every-essential = Every essential at level { $min } or more
why-all-met = All its requirements met
why-share-met = { $percent } % of the requirements met
why-only-deferrable = Nothing open that can't be deferred
why-lowest = lowest { $value }
why-only = { $n ->
    [0] none
   *[other] only { $n }
}
why-n-below = { $n } below
why-no-evidence = none
why-not-rated = Not rated
why-steps = { $n ->
    [one] One step
   *[other] { $n } steps
} would get you there
why-falling-short = { $n ->
    [0] No rating falls short
    [one] One rating falls short
   *[other] { $n } ratings fall short
}
why-unrated = { $n ->
    [one] One question has
   *[other] { $n } questions have
} no rating
why-effect = { $title } from { $from } to { $to }
why-from-to = From { $from } to { $to }
why-step-rate = Find out where it stands.
why-step-record = Add dated evidence: { $kind }.
why-step-prove = Add evidence for it.
why-step-check = Check it again.
why-agreed-earlier = The team agreed on this rating in { $review }, and no answer has changed since.
why-better = Better
why-add = Add a finding
why-show-step = Show the step: { $title }
why-rate = Rate it
why-rate-named = Rate it: { $title }
why-add-finding = Add a finding: { $title }
why-finding-added = Finding added
why-in-plan = Open finding
why-essentials-reach = { $n } of { $of } reach level { $level }
why-show = Show { $title }
why-show-essential = Show the essential: { $title }
why-rating = Rating
why-answers = Answers
why-answers-at = { $n ->
    [one] One answer
   *[other] { $n } answers
}: { $level }
why-answers-between = { $n } answers, from { $low } to { $high }
why-agreed = The team agreed on this rating.
why-judged = This rating is the lead's own judgement. No check or colleague's answer supports it.
why-judged-earlier = This rating is the lead's own judgement from { $review }. No check or colleague's answer supports it.
why-barrier = Barrier
why-figures = { $n ->
    [one] Published figure
   *[other] Published figures
}
why-notes = Notes · facilitators only
why-show-notes = { $n ->
    [one] Show 1 note
   *[other] Show { $n } notes
}
why-hide-notes = Hide the notes
why-close = Close { $title }
why-every-important = Every important subject at level { $min } or more
why-paragraph-on = Paragraph on { $title }
why-paragraph-write = Write a paragraph for the report
why-paragraph-edit = Edit the paragraph
why-paragraph-done = Done
why-paragraph-hint = Why it has this rating, in a few sentences
why-paragraph-changed = Meanwhile, a colleague saved this paragraph
why-sections = Your own sections of the report
why-sections-hint = Background, scope, limitations. Begin each heading with #.
why-sections-write = Add your own sections to the report
why-sections-edit = Edit your own sections of the report
why-sections-read = Read from a text file…
why-sections-no-text = This file is not plain text. Save it as text or Markdown.
