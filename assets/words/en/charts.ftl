# Charts, as they are drawn and described.

charts-nothing-said = no answers

charts-nothing-to-show = { $title }: nothing to show yet

