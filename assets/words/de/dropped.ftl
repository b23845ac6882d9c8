# dropped

dropped-no-use = { $name } lässt sich hier nicht verwenden
dropped-only-first = Nur die erste Datei wurde genommen; { $n } weitere nicht
dropped-one-by-one = Legen Sie die Dateien einzeln ab
dropped-takes-answer = Ein Bündel zum Einlesen oder eine Datei als Nachweis zur aktuellen Antwort
dropped-takes-join = Ein Bündel zum Einlesen oder eine Einladung zum Beitreten
dropped-takes-welcome = Ein Bündel zum Einlesen oder eine Einladung (.muster-ticket) zum Beitreten
dropped-takes-home = Ein Bündel zum Einlesen, eine Einladung (.muster-ticket) oder ein Rahmenwerk zum Importieren
dropped-takes-frameworks = Ein Bündel zum Einlesen oder ein Rahmenwerk zum Importieren
dropped-takes-bundle = Hier lassen sich ein Bündel, eine Beitrittsanfrage oder Antworten von Gästen ablegen; Nachweise gehören zu den Antworten
dropped-takes-plan = Hier lassen sich eine Maßnahmenliste, Antworten oder ein Bündel ablegen
dropped-let-go = Datei hier ablegen
