# Tables from other tools, and importing an earlier review.

tables-title = Früheren Durchgang importieren
tables-source = Quelle
tables-not-yours = Diese Werte stammen aus einer Tabelle. Es sind nicht Ihre Antworten.
tables-not-imported = Nichts wurde importiert
tables-date = Datum des Durchgangs
tables-needs-date = Datum des Durchgangs eingeben
tables-review-title = Titel
tables-column-id = Frage
tables-column-level = Stufe
tables-column-note = Notiz
tables-column-target = Ziel
tables-column-person = Beantwortet von
tables-not-applicable = Trifft nicht zu
tables-dont-know = Weiß nicht
tables-leave-out = Auslassen
tables-left-out = Ausgelassen, { $reason }: { $n ->
    [one] Zeile
   *[other] { $n } Zeilen,
} { $rows }
tables-unknown-id = keine solche Frage
tables-earlier-id = aus einer früheren Ausgabe
tables-other-title = gleiche Nummer, aber anderer Titel
tables-out-of-scope = als außerhalb des Geltungsbereichs markiert
tables-refused = die Frage lässt diese Antwort nicht zu
tables-repeated = Frage wiederholt (der niedrigste Reifegrad zählt)
tables-unanswered = keine Antwort
tables-text = Überschriften und Erläuterungen
tables-import = Importieren
tables-done = „{ $title }“ wurde importiert
tables-done-as = Abgeschlossen, mit Stand vom { $day }: { $summary }
tables-imported = { $title } (importiert)
tables-only-answers = Nur die Antworten der Personen werden importiert, daher kann das Ergebnis vom Original abweichen. Vereinbarte Antworten, Prüfungen, Ziele, Feststellungen und Maßnahmen fehlen
tables-response = Antwort
tables-other-questions = In dieser Tabelle wurde keine Frage aus „{ $name }“ erkannt.
tables-only-groups = Werte für ganze Fragengruppen lassen sich nur als früherer Durchgang importieren
tables-needs-questions = Wählen Sie die Spalte mit den Fragen
tables-needs-answers = Wählen Sie eine Spalte mit Antworten
tables-needs-column = Wählen Sie die Spalte mit den Reifegraden
tables-needs-scale = Wählen Sie die Skala der Zahlen
tables-needs-person = Wählen Sie, von wem diese Antworten stammen
tables-no-answers = Mit dieser Auswahl ergibt keine Zelle eine Antwort
tables-found = { $file } · { $rows ->
    [one] 1 Zeile
   *[other] { $rows } Zeilen
}, { $n ->
    [one] 1 Frage
   *[other] { $n } Fragen
} erkannt
tables-found-groups = { $file } · { $rows ->
    [one] 1 Zeile
   *[other] { $rows } Zeilen
}, { $n ->
    [one] 1 Fragengruppe
   *[other] { $n } Fragengruppen
} erkannt
tables-people-in = Personen stehen in
tables-in-columns = Spalten
tables-in-rows = Zeilen
tables-import-as = Importieren als
tables-as-answers = Antworten in „{ $title }“
tables-as-earlier = Früherer Durchgang
tables-as-actions = Maßnahmen
tables-as-questions = Nur Fragen
tables-own-questions = Eigene Fragen der Tabelle
tables-use-as-questions = Als Fragen verwenden
tables-column-code = ID
tables-column-action = Maßnahme
tables-needs-numbers = Wählen Sie, was jede Zahl bedeutet
tables-doubt-numbers = Was bedeuten die Zahlen?
tables-doubt-proposed = Prüfen Sie, was als Vorschlag markiert ist.
tables-alone = { $headline } (nur diese Tabelle)
tables-partial = Die Tabelle enthält { $n } von { $of } Fragen, zu wenige für ein Ergebnis.
tables-narrow = Nur diese bewerten
tables-narrowed = Das Ergebnis umfasst nur { $n } von { $of } Fragen.
tables-widen = Alle bewerten
tables-no-result = Diese Bewertungen ergeben kein Gesamtergebnis
tables-with-actions = { $ratings }, { $n ->
    [one] 1 Maßnahme
   *[other] { $n } Maßnahmen
}
tables-framework = Rahmenwerk
tables-tabs-are = Jedes Blatt ist
tables-tabs-parts = Ein Teil der Tabelle
tables-tabs-people = Eine Person
tables-whose = Antworten von
tables-scale = { $worst } bis { $best }
tables-scale-reversed = { $best } (am besten) bis { $worst }
tables-scale-right = Ja, { $scale }
tables-column-group = Fragengruppe
tables-column-mark = Kreuz für diese Überschrift
tables-column-applies = Anwendbarkeit
tables-column-scope = Geltungsbereich
tables-column-address = E-Mail-Adresse
tables-column-submitted = Gesendet am
tables-column-level-of = Reifegrad von { $name }
tables-column-note-of = Notiz von { $name }
tables-column-note-on = Notiz: { $question }
tables-values = Wörter zu Reifegraden
tables-people = Namen zu Personen
tables-wordings = Zeilen zu Fragen
tables-namesake = { $name } (Tabelle)
tables-new-guest = Neuer Gast: { $name }
tables-and-more = { $names } und { $n } weitere
tables-right = Das stimmt
tables-take = Diese Zeilen verwenden
tables-each-a-person = Jede ist eine Person
tables-use-later = Spätere verwenden
tables-use-first = Erste verwenden
tables-replace = Ersetzen
tables-keep = Nicht ersetzen
tables-doubt-column = Welche Spalte enthält die Reifegrade? Gelesen wird „{ $name }“; auch möglich: { $others }.
tables-doubt-results = Diese Spalten führen zu verschiedenen Ergebnissen. Welche enthält die Reifegrade?
tables-doubt-unused = Nicht verwendet, obwohl die Zellen wie Antworten aussehen: { $others }.
tables-doubt-scale = Reicht die Skala der Zahlen von { $scale }? Wenn nicht, wählen Sie ihre Skala.
tables-doubt-no-scale = Zu welcher Skala gehören die Zahlen?
tables-doubt-people = Prüfen Sie die Zuordnung: { $names }.
tables-doubt-new = Wer hier noch unbekannt ist, wird als Gast hinzugefügt: { $names }.
tables-doubt-members = Ausgelassen, weil Personen mit Muster auf dem eigenen Gerät antworten: { $names }.
tables-doubt-removed = Bereits entfernt: { $names }. Der Import fügt Namen und Antworten erneut hinzu.
tables-doubt-twice = Mehrfach geantwortet: { $names }. Eine spätere Antwort ersetzt die frühere.
tables-doubt-replace = { $n ->
    [one] 1 erfasste Antwort von { $names } würde
   *[other] { $n } erfasste Antworten von { $names } würden
} ersetzt.
tables-doubt-kept = { $n ->
    [one] 1 erfasste Antwort von { $names } weicht von der Tabelle ab und bleibt.
   *[other] { $n } erfasste Antworten von { $names } weichen von der Tabelle ab und bleiben.
}
tables-doubt-word = „{ $words }“ ({ $n } Zellen) hat keinen Reifegrad und wird ohne Ihre Wahl ausgelassen.
tables-doubt-two-levels = { $question }: „{ $words }“ passt zu zwei Reifegraden und wird ohne Ihre Wahl ausgelassen.
tables-doubt-cell = { $question }: „{ $words }“ ergibt keine klare Antwort und wird ohne Ihre Wahl ausgelassen.
tables-doubt-loss = Mehr als ein Zehntel der Zeilen hat keine Antwort.
tables-doubt-comments = Zellen mit Antworten haben Kommentare, die nicht importiert werden.
tables-doubt-gaps = { $n ->
    [one] 1 Lücke würde
   *[other] { $n } Lücken würden
} verschwinden, weil verschiedene Zahlen denselben Reifegrad erhalten.
tables-scores = { $n ->
    [one] 1 Wert für eine Gruppe
   *[other] { $n } Werte für Gruppen
}
tables-from-one = { $answers } von { $name }
tables-from-several = { $answers } von { $n } Personen
tables-with-targets = { $answers } und { $n ->
    [one] 1 Ziel
   *[other] { $n } Ziele
}
tables-open-cells = { $n ->
    [one] 1 Zelle ist
   *[other] { $n } Zellen sind
} offen.
tables-same = { $n ->
    [one] 1 Antwort ist
   *[other] { $n } Antworten sind
} bereits erfasst.
tables-median = Jede Gruppe erhält den Median der Werte aller Personen.
tables-form-vouches = Wer geantwortet hat, prüft das Formular, nicht Muster.
tables-resubmitted = mehrfach beantwortet
tables-unfinished = Formular nicht gesendet
tables-uses-muster = Antworten von Personen mit Muster
tables-total = Summen
tables-unmapped = Zellen ohne Reifegrad
tables-unticked = abgewählte Zellen
tables-record = { $n ->
    [one] 1 Antwort
   *[other] { $n } Antworten
} erfassen
tables-recorded = { $summary } erfasst
tables-actions-done = Maßnahmen importiert: { $summary }
tables-late = Das Sammeln ist beendet; sie zählen erst, wenn die Moderation sie annimmt
tables-import-alone = { $name } ist eine Tabelle aus einem anderen Programm. Importieren Sie sie einzeln, um ihre Spalten zu prüfen
tables-before-review = vor diesem Durchgang gesendet
tables-not-asked = Antworten auf Fragen, die der Person nicht gestellt wurden
tables-unknown-person = nicht unter den Befragten
