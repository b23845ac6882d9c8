# Tables from other tools, and importing an earlier review.

tables-title = Früheren Durchgang importieren
tables-means = Die Tabelle wird ein abgeschlossener Durchgang mit ihrem Datum; spätere Durchgänge werden damit verglichen. Alle Mitglieder können ihn lesen.
tables-source = Quelle
tables-not-yours = Diese Werte stammen aus einer Tabelle. Es sind nicht Ihre Antworten.
tables-other-questions = Diese Datei passt zu keinem der vorhandenen Rahmenwerke
tables-own-framework = Enthält sie eigene Fragen, diese zuerst als Rahmenwerk importieren und danach die Datei erneut für ihre Antworten.
tables-no-questions = Diese Tabelle bewertet keine einzelnen Fragen
tables-only-groups = Die Tabelle bewertet ganze Kategorien von „{ $framework }“ (etwa { $group }); importieren Sie eine Fassung mit einer Zeile je Frage (etwa { $question }) oder ihre Zeilen als eigenes Rahmenwerk.
tables-import-questions = Fragen importieren
tables-use-now = Stattdessen als Antworten in „{ $title }“ verwenden
tables-answers = Antworten
tables-not-imported = Nichts wurde importiert
tables-date = Datum des Durchgangs
tables-needs-date = Datum des Durchgangs eingeben
tables-review-title = Titel
tables-sheet = Blatt
tables-columns = Spalten
tables-values = Stufen der Antworten und Ziele
tables-value = „{ $text }“ ({ $n }×)
tables-proposed = Vorschlag
tables-column-id = Frage
tables-column-level = Stufe
tables-column-note = Notiz
tables-column-target = Ziel
tables-column-person = Beantwortet von
tables-no-column = Keine
tables-not-applicable = Trifft nicht zu
tables-dont-know = Weiß nicht
tables-leave-out = Auslassen
tables-take-earlier = Zeilen einer früheren Ausgabe für die Nachfolgefragen verwenden
tables-take-titles = Zeilen verwenden, deren Titel nicht zur Frage mit ihrer Nummer passt
tables-summary = { $answers ->
    [one] 1 Antwort
   *[other] { $answers } Antworten
} und { $targets ->
    [one] 1 Ziel
   *[other] { $targets } Ziele
} für „{ $framework }“
tables-left-out = Ausgelassen, { $reason }: { $n ->
    [one] Zeile
   *[other] { $n } Zeilen,
} { $rows }
tables-other-sheets = Blätter, die ebenfalls Fragen nennen und nicht gelesen werden: { $sheets }
tables-unused-columns = Spalten, deren Text nicht importiert wird: { $columns }
tables-unknown-id = keine solche Frage
tables-earlier-id = aus einer früheren Ausgabe
tables-other-title = gleiche Nummer, aber anderes Thema
tables-unmapped = keine Stufe für den Wert gewählt
tables-unticked = abgewählt
tables-out-of-scope = als außerhalb des Geltungsbereichs markiert
tables-refused = die Frage lässt diese Antwort nicht zu
tables-repeated = Frage wiederholt (die niedrigste Stufe zählt)
tables-unanswered = keine Antwort
tables-text = Überschriften und Erläuterungen
tables-import = Importieren
tables-done = „{ $title }“ wurde importiert
tables-done-as = Abgeschlossen, mit Stand vom { $day }: { $summary }
tables-doubt-framework = Bitte prüfen: Nur wenige Kennungen sprechen für „{ $name }“
tables-doubt-sheet = Prüfen Sie das Blatt: Gelesen wird „{ $name }“, aber auch ein anderes passt
tables-doubt-column = Prüfen Sie die Spalte der Stufen: Gelesen wird „{ $name }“, aber auch eine andere passt
tables-doubt-levels = Prüfen Sie die Stufen, die als Vorschlag markiert sind
tables-doubt-rows = Prüfen Sie die Zeilen aus einer früheren Ausgabe oder mit anderem Thema: Sie werden ausgelassen
tables-doubt-loss = Mehr als ein Zehntel der Zeilen wird ausgelassen
tables-imported = { $title } (importiert)
tables-only-answers = Nur die Antworten der Personen werden importiert. Vereinbarte Antworten und Prüfungen fehlen, daher kann das Ergebnis vom Original abweichen
