# Diagramme, wie sie gezeichnet und beschrieben werden.

charts-nothing-to-show = { $title }: noch nichts zu zeigen

charts-legend = Legende
