# The slides for the board.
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
slides-about-result = About the result
slides-conclusion = In conclusion
slides-without-cost = { $n } { $n ->
    [one] action has
   *[other] actions have
} no estimate
slides-change = What changed
slides-moved = { $higher ->
    [one] One question is
   *[other] { $higher } questions are
} rated higher, { $lower } lower
slides-scores = Where we stand
slides-some-dimensions = The chart shows the weakest { $n } of { $of } dimensions.
