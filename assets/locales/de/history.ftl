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

history-same = { $n ->
    [one] { $n } Frage ist gleich geblieben.
   *[other] { $n } Fragen sind gleich geblieben.
}
history-tier-higher = Die Stufe ist höher als vorher.
history-tier-lower = Die Stufe ist niedriger als vorher.
history-tier-same = Die Stufe ist dieselbe.
history-tier-now = Die Stufe ist jetzt bestimmt und war es vorher nicht.
history-tier-gone = Die Stufe ist nicht mehr bestimmt.
history-way-improved = Besser
history-way-worse = Schlechter
history-way-same = Gleich
history-way-new = Zuvor ohne Wert
history-way-not-reconfirmed = Nicht neu bestätigt
history-way-no-longer = Entfällt jetzt
history-way-removed = Nicht mehr gefragt
