# Compare: the map of who said what, one question beside it.

compare-sealed = Answers stay hidden until collecting ends, so that early ones can't sway the rest.
compare-median = Median
compare-range = Range
compare-row = { $question }: n { $n }, median { $median }
compare-splits = decides the tier
compare-checked = Checked: { $n }
compare-somebody = Someone
compare-row-splits = { $question }: n { $n }, median { $median }, decides the tier
compare-late = { $who } · { $known } · changed too late to count

compare-question = Question

compare-early = As a facilitator, you are reading answers early. The others can read them when collecting ends.
compare-some-sealed = Some answers can't be read on this device yet; their columns stay empty.
compare-same = same
compare-cell-sealed = { $name }: hidden
compare-cell-none = { $name }: no answer
compare-n-at = { $n } at { $level }
compare-names-at = { $names } at { $level }
compare-nobody-level = Nobody chose a level
compare-one-answer = Only one answer: nothing to compare
compare-n-median = n = { $n }, median { $median }
compare-all-same = Everyone gave the same answer
compare-from-to = From { $low } to { $high }
compare-unsure =
    { $n ->
        [one] { $n } person doesn’t know
       *[other] { $n } people don’t know
    }
compare-not-applicable =
    { $n ->
        [one] { $n } person says that it doesn’t apply
       *[other] { $n } people say that it doesn’t apply
    }
compare-without-answer = No answer from { $names }
compare-without-answer-people =
    { $n ->
        [one] { $n } person gave no answer
       *[other] { $n } people gave no answer
    }

compare-agree = Discuss this question
