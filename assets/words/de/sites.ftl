# sites

sites-title = Standorte
sites-subtitle = Jeder Standort sendet sein Ergebnis als Standortblatt. Hier stehen alle nebeneinander.
sites-none = Es gibt noch keine Standortblätter. Die Standorte brauchen dafür den Code unten.
sites-add = Standortblatt hinzufügen
sites-choose = Standortblatt auswählen
sites-site = Standort
sites-tier = Stufe
sites-no-tier = Nicht bestimmt
sites-edition = { $title }, Version { $version }
sites-details = { $answered } von { $of } beantwortet, { $date }
sites-weakest = Schwächste Dimension, nach Zahl der Standorte (von { $n }): { $parts }
sites-weakest-at = { $title } { $n }
sites-changed = Seit dem letzten Mal
sites-change = { $what } { $now }, vorher { $before }
sites-change-edition = letztes Mal nach Version { $version } des Rahmenwerks; die Werte sind nicht vergleichbar
sites-remove = Standortblatt von { $site } löschen
sites-unreadable = Ein Standortblatt ist nicht lesbar

sites-imported-title = Standortblätter hinzugefügt
sites-imported = { $site }. Wörter zum Vergleich mit dem Standort: { $words }
sites-known-title = Nichts Neues
sites-known = { $site }: Das Standortblatt vom { $date } ist schon da, es ändert sich nichts
sites-older = { $site }: Dieses Standortblatt ist älter als das vorhandene vom { $date }, es ändert sich nichts
sites-refused-title = Nicht alle Standortblätter wurden hinzugefügt
sites-refused = { $file }: { $why }
sites-refused-other-code = Das Standortblatt wurde für einen anderen Code geschrieben
sites-refused-damaged = Das ist kein Standortblatt, oder es wurde verändert
sites-refused-newer = Das Standortblatt stammt aus einer neueren Version von Muster
sites-refused-signature = Das Standortblatt wurde verändert: Die Signatur passt nicht
sites-refused-many = Es sind zu viele Standortblätter oder Dateien
sites-rival = { $site }: Mehrere Geräte haben ein Standortblatt unter diesem Namen signiert. Eines hat die Wörter „{ $words }“
sites-rivals-title = Fragen Sie den Standort nach seinen Wörtern, und löschen Sie das andere Standortblatt
sites-not-ready = Der Schlüssel für die Standortblätter ist noch nicht bereit. Bitte noch einmal versuchen

sites-code = Code für andere Standorte
sites-code-about = Mit diesem Code schreiben Standorte ihr Standortblatt. Nur dieses Gerät kann es öffnen.
sites-copy = Kopieren

sites-own = Standortblatt dieser Organisation
sites-own-about = Es enthält die Stufe, die Werte der Dimensionen und den Anteil beantworteter Fragen, jetzt und beim letzten Mal. Antworten und Namen von Personen enthält es nicht.
sites-own-code = Code der Zentrale
sites-own-code-first = Zuerst den Code der Zentrale eingeben
sites-own-name = Name des Standorts
sites-own-save = Standortblatt speichern
sites-own-saved = Das Standortblatt liegt in { $path }
sites-own-send = Jetzt an die Zentrale senden. Wörter zum Vergleich: { $words }
sites-own-not-saved = Das Standortblatt lässt sich nicht schreiben
sites-own-no-result = Noch ist in keinem Durchgang mit Antworten das Sammeln beendet, oder einige Antworten sind auf diesem Gerät versiegelt
sites-own-review = Ergebnis des Durchgangs „{ $review }“
sites-own-bad-name = Der Name des Standorts ist zu lang
sites-own-bad-code = Das ist nicht der Code eines Geräts. Er beginnt mit „age1“
