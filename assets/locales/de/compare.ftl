# Vergleichen: die Karte, wer was gesagt hat, eine Frage daneben.

compare-sealed = Die Antworten bleiben verborgen, bis das Sammeln beendet ist. So beeinflusst niemand die anderen.
compare-median = Median
compare-range = Spanne
compare-row = { $question }: n { $n }, Median { $median }
compare-splits = entscheidet über die Stufe
compare-checked = Geprüft: { $n }
compare-somebody = Jemand
compare-row-splits = { $question }: n { $n }, Median { $median }, entscheidet über die Stufe
compare-late = { $who } · { $known } · zu spät geändert, zählt nicht

compare-question = Frage

compare-early = Als Moderation lesen Sie die Antworten vorab. Die anderen sehen sie, wenn das Sammeln beendet ist.
compare-some-sealed = Einige Antworten sind auf diesem Gerät noch nicht lesbar; ihre Spalten bleiben leer.
compare-same = gleich
compare-cell-sealed = { $name }: verborgen
compare-cell-none = { $name }: keine Antwort
compare-n-at = { $n } bei { $level }
compare-names-at = { $names } bei { $level }
compare-nobody-level = Niemand hat einen Reifegrad gewählt
compare-one-answer = Nur eine Antwort: nichts zu vergleichen
compare-n-median = n = { $n }, Median { $median }
compare-all-same = Alle sagen dasselbe
compare-from-to = Von { $low } bis { $high }
compare-unsure =
    { $n ->
        [one] { $n } Person weiß es nicht
       *[other] { $n } Personen wissen es nicht
    }
compare-not-applicable =
    { $n ->
        [one] { $n } Person hält die Frage für nicht anwendbar
       *[other] { $n } Personen halten die Frage für nicht anwendbar
    }
compare-without-answer = Keine Antwort von { $names }
compare-without-answer-people =
    { $n ->
        [one] { $n } Person hat nicht geantwortet
       *[other] { $n } Personen haben nicht geantwortet
    }

compare-agree = Diese Frage besprechen
