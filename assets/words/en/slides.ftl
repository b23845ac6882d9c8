# The slides for the board.
slides-scores = Where things stand
slides-some-dimensions = the chart shows the first { $n } of { $of } dimensions
slides-change = What changed and why
slides-change-note = Only higher answers of the same people, or a repeated check, count as progress.
slides-limit = { $tier } needs at least { $min }
slides-unchanged = Unchanged
slides-open = { $n ->
    [one] One finding is
   *[other] { $n } findings are
} open
slides-open-critical = { $n ->
    [one] One critical finding is
   *[other] { $n } critical findings are
} open
slides-open-some-critical = { $n } findings are open, { $critical } of them critical
slides-only-accepted = No finding is open; { $n ->
    [one] one risk was
   *[other] { $n } risks were
} accepted
slides-plan = Plan and cost
slides-planned = { $n ->
    [one] One action is
   *[other] { $n } actions are
} planned
slides-planned-cost = { $planned } for { $sum }
slides-planned-at-least = { $planned } for at least { $sum }
slides-planned-by = { $planned }, due by { $day }
slides-action-and-owner = Action and owner
slides-finding = finding { $n }
slides-conclusion = In conclusion
