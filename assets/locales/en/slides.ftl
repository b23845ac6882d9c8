# The slides for the board.
slides-plan = Plan and cost
slides-planned = { $n ->
    [one] One action is
   *[other] { $n } actions are
} planned
slides-planned-by = { $planned }, due by { $day }
slides-action-and-owner = Action and owner
slides-finding = finding { $n }
slides-as-of = As of { $day }
slides-conclusion = In conclusion
slides-change = What changed
slides-scores = Where we stand
slides-some-dimensions = The chart shows the weakest { $n } of { $of } dimensions.
slides-cost-done = including { $sum } for finished work
slides-continued = { $title } (continued)
