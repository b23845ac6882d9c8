# history

history-two-needed = Zum Vergleich braucht es zwei Durchgänge mit Ergebnis. Der nächste wird hier mit diesem verglichen.
history-two-different = Wählen Sie zwei verschiedene Durchgänge.
history-before = Vorher
history-before-name = Früherer Durchgang
history-after = Nachher
history-after-name = Späterer Durchgang
history-choose = Durchgang wählen
history-tier-before = Stufe vorher
history-tier-after = Stufe nachher
history-dimensions = Dimensionen
history-group = { $n ->
    [one] { $way }: { $n } Frage
   *[other] { $way }: { $n } Fragen
}
history-not-determined = Nicht bestimmt
history-why = Warum sich die Stufe geändert hat
history-was = Vorher: { $what }
history-is = Nachher: { $what }
history-no-condition = diese Bedingung gab es nicht
history-value = Wert { $n }
history-limit = Schwelle { $n }
