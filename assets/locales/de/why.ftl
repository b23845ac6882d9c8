# Result: why this tier, and the questions of a dimension.
why-held-back = Gebremst durch { $names }
why-held-back-evidence = Gebremst durch fehlende Nachweise für { $names }
why-held-back-most = Vor allem gebremst durch { $names }
why-held-back-score = Gebremst durch den Gesamtwert
why-unknown = Unbekannt
why-not-applicable = entfällt
why-and-more = { $names } und { $n } weitere
why-to-reach = Für { $tier } nötig
why-to-reach-everywhere = Für { $tier } in allen Dimensionen nötig
why-reached = { $tier } ist erreicht
why-ratings = Bewertungen
why-at-least = { $title } mindestens { $min }
why-every-dimension = Jede Dimension mindestens { $min }
why-some-dimensions = { $n ->
    [one] Eine Dimension
   *[other] { $n } Dimensionen
} mindestens { $min }
why-every-dimension-reaches = Jede Dimension auf { $tier }
why-every-essential = Jedes Kernthema mindestens Reifegrad { $min }
why-all-met = Alle Anforderungen der Stufe erfüllt
why-share-met = { $percent } % der Anforderungen erfüllt
why-only-deferrable = Nichts offen, was keinen Aufschub erlaubt
why-lowest = Tiefstwert { $value }
why-only = { $n ->
    [0] keine
   *[other] nur { $n }
}
why-n-below = { $n } darunter
why-no-evidence = fehlt
why-not-rated = Nicht bewertet
why-steps = { $n ->
    [one] Ein Schritt führt
   *[other] { $n } Schritte führen
} dorthin
why-falling-short = { $n ->
    [0] Keine Bewertung ist zu niedrig
    [one] Eine Bewertung ist zu niedrig
   *[other] { $n } Bewertungen sind zu niedrig
}
why-unrated = { $n ->
    [one] Eine Frage ist
   *[other] { $n } Fragen sind
} nicht bewertet
why-effect = { $title } von { $from } auf { $to }
why-from-to = Von { $from } auf { $to }
why-step-rate = Den Stand ermitteln.
why-step-record = Einen datierten Nachweis ergänzen: { $kind }.
why-step-prove = Einen Nachweis ergänzen.
why-step-check = Danach erneut prüfen.
why-agreed-earlier = Auf diese Bewertung hat sich das Team in { $review } geeinigt; seitdem hat sich keine Antwort geändert.
why-better = Verbessert
why-add = In den Plan
why-show-step = Schritt anzeigen: { $title }
why-rate = Bewerten
why-rate-named = Bewerten: { $title }
why-add-finding = Feststellung hinzufügen: { $title }
why-finding-added = Feststellung hinzugefügt
why-in-plan = Offene Feststellung
why-essentials-reach = { $n } von { $of } ab Grad { $level }
why-show = { $title } anzeigen
why-show-essential = Kernthema anzeigen: { $title }
why-rating = Bewertung
why-answers = Antworten
why-answers-at = { $n ->
    [one] Eine Antwort
   *[other] { $n } Antworten
}: { $level }
why-answers-between = { $n } Antworten, von { $low } bis { $high }
why-agreed = Auf diese Bewertung hat sich das Team geeinigt.
why-judged = Diese Bewertung ist die eigene Einschätzung der Leitung. Weder eine Prüfung noch eine Antwort aus dem Team stützt sie.
why-judged-earlier = Diese Bewertung ist die eigene Einschätzung der Leitung aus { $review }. Weder eine Prüfung noch eine Antwort aus dem Team stützt sie.
why-barrier = Hindernis
why-figures = { $n ->
    [one] Veröffentlichte Zahl
   *[other] Veröffentlichte Zahlen
}
why-notes = Notizen · nur für die Moderation
why-show-notes = { $n ->
    [one] 1 Notiz anzeigen
   *[other] { $n } Notizen anzeigen
}
why-hide-notes = Notizen ausblenden
why-close = { $title } schließen
why-every-important = Jedes wichtige Thema mindestens Reifegrad { $min }
why-paragraph-on = Absatz zu { $title }
why-paragraph-write = Absatz für den Bericht schreiben
why-paragraph-edit = Absatz bearbeiten
why-paragraph-done = Fertig
why-paragraph-hint = Der Grund für diese Bewertung, in wenigen Sätzen
why-paragraph-changed = Inzwischen wurde dieser Absatz gespeichert
why-sections = Ihre eigenen Abschnitte im Bericht
why-sections-hint = Hintergrund, Umfang, Grenzen. Beginnen Sie jede Überschrift mit #.
why-sections-write = Eigene Abschnitte zum Bericht hinzufügen
why-sections-edit = Eigene Abschnitte des Berichts bearbeiten
why-sections-read = Aus einer Textdatei lesen …
why-sections-no-text = Diese Datei ist kein reiner Text. Speichern Sie sie als Text oder Markdown.
