# The slides for the board.
slides-scores = Der aktuelle Stand
slides-some-dimensions = das Diagramm zeigt die ersten { $n } von { $of } Dimensionen
slides-change = Was sich geändert hat und warum
slides-change-note = Als Fortschritt zählen nur höhere Antworten derselben Personen oder eine erneute Prüfung.
slides-limit = { $tier } erfordert mindestens { $min }
slides-unchanged = Unverändert
slides-open = { $n ->
    [one] Eine Feststellung ist
   *[other] { $n } Feststellungen sind
} offen
slides-open-critical = { $n ->
    [one] Eine kritische Feststellung ist
   *[other] { $n } kritische Feststellungen sind
} offen
slides-open-some-critical = { $n } Feststellungen sind offen, davon { $critical } kritisch
slides-only-accepted = Keine Feststellung ist offen; { $n ->
    [one] ein Risiko wurde
   *[other] { $n } Risiken wurden
} akzeptiert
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
slides-conclusion = Zum Schluss
