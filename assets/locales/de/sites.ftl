# sites

sites-site = Standort
sites-side-by-side = Standorte im Vergleich
sites-in-report = Standorte im Bericht vergleichen
sites-own-reviews = Jeder Standort wurde in einem eigenen Durchgang bewertet. Die übrigen Abschnitte und die Freigaben betreffen nur den Durchgang dieses Berichts.
sites-left-out = Ohne Ergebnis nach dieser Ausgabe des Rahmenwerks: { $names }.
sites-unsigned = nicht freigegeben
sites-estimate = Schätzung
