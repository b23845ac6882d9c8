# history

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
