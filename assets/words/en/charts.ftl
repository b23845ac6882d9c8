# Charts, as they are drawn and described.

charts-nothing-said = no answers

charts-effort = Effort
charts-impact = Impact
charts-pair = { $impact } impact for { $effort } effort: { $what }

charts-nothing-to-show = { $title }: nothing to show yet

