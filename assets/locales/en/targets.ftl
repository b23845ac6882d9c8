# Targets and gaps: what is aimed at, what is short of it, what narrows and counts.

targets-title = Targets by question
targets-targets = Targets
targets-per-question = Target per question
targets-as-above = As above: { $level }
targets-none = No target
targets-by-question = Set by question
targets-target-of = Target of { $place }
targets-chart = Current and target
targets-asked = Which questions are asked
targets-counted = Counted outside the questions
targets-counted-about = For this review only: count again for the next one.
targets-number-hint = A number like 3 or 2.5
targets-no-number-remedy = Enter a number like 3, 2.5 or 1/3, or leave it empty to clear it.
targets-no-number = This is not a number
targets-noted-already = This is already saved
targets-note-of = Save { $fact }

targets-all-asked =
    { $n ->
        [one] { $n } question is asked.
       *[other] All { $n } questions are asked.
    }
targets-some-asked =
    { $n ->
        [one] { $asked } of { $n } question is asked. Answers to the others are kept and do not count.
       *[other] { $asked } of { $n } questions are asked. Answers to the others are kept and do not count.
    }
targets-tier = Tier: { $name }
