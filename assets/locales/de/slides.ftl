# The slides for the board.
slides-plan = Plan und Kosten
slides-planned = { $n ->
    [one] Eine Maßnahme ist
   *[other] { $n } Maßnahmen sind
} geplant
slides-planned-by = { $planned }, fällig bis { $day }
slides-action-and-owner = Maßnahme und Zuständigkeit
slides-finding = Feststellung { $n }
slides-as-of = Stand: { $day }
slides-conclusion = Zum Schluss
slides-change = Was sich geändert hat
slides-scores = Wo wir stehen
slides-some-dimensions = Das Diagramm zeigt die schwächsten { $n } von { $of } Dimensionen.
slides-cost-done = davon { $sum } für Erledigtes
slides-continued = { $title } (Fortsetzung)
