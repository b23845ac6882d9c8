# Die Teile, aus denen jede Seite besteht.

widgets-cancel = Abbrechen
widgets-more = { $n } weitere anzeigen
widgets-fewer = Weniger anzeigen
widgets-hide-details = Details ausblenden
widgets-show-details = Details anzeigen
widgets-field-full = Dieses Feld ist voll; weiterer Text wurde nicht übernommen
widgets-field-full-remedy = Kürzen Sie den Text, oder hängen Sie ihn als Datei an
widgets-palette = Befehlspalette
widgets-palette-search = Suchen
widgets-palette-hint = Befehle, Fragen, Personen und Maßnahmen suchen
widgets-palette-empty = Nichts gefunden. Leeren Sie das Feld, um alle Befehle zu sehen
widgets-discard = Eingaben verwerfen?
widgets-discard-do = Verwerfen
widgets-discard-not = Weiter schreiben
widgets-quit = Beenden und Eingaben verwerfen?
widgets-quit-do = Verwerfen und beenden
widgets-progress = { $name }: { $n } von { $of }
widgets-close-message = Schließen: { $what }
widgets-filter = Liste filtern
widgets-filter-hint = Nach Wort filtern ({ $keys })
widgets-sort-by = Nach „{ $column }“ sortieren
widgets-ascending = Aufsteigend sortiert
widgets-descending = Absteigend sortiert
widgets-cut = Ausschneiden
widgets-paste = Einfügen
widgets-select-all = Alles auswählen
