# Diagramme, wie sie gezeichnet und beschrieben werden.

charts-nothing-said = keine Angabe

charts-nothing-to-show = { $title }: noch nichts zu zeigen

