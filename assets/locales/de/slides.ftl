# The slides for the board.
slides-plan = Plan und Kosten
slides-planned = { $n ->
    [one] Eine Maßnahme ist
   *[other] { $n } Maßnahmen sind
} geplant
slides-planned-cost = { $planned }, für { $sum }
slides-planned-at-least = { $planned }, für mindestens { $sum }
slides-planned-by = { $planned }, fällig bis { $day }
slides-action-and-owner = Maßnahme und Zuständigkeit
slides-finding = Feststellung { $n }
slides-about-result = Zum Ergebnis
slides-conclusion = Zum Schluss
slides-without-cost = { $n } { $n ->
    [one] Maßnahme
   *[other] Maßnahmen
} ohne Schätzung
slides-change = Was sich geändert hat
slides-moved = { $higher ->
    [one] Eine Frage ist
   *[other] { $higher } Fragen sind
} höher bewertet, { $lower } niedriger
slides-scores = Wo wir stehen
slides-some-dimensions = Das Diagramm zeigt die schwächsten { $n } von { $of } Dimensionen.
