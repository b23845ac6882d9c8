# Charts, as they are drawn and described.

charts-nothing-to-show = { $title }: nothing to show yet

charts-legend = Legend
