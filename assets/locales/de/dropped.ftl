# dropped

dropped-no-use = { $name } lässt sich hier nicht verwenden
dropped-only-first = Nur die erste Datei wurde verwendet; { $n } weitere nicht
dropped-one-by-one = Legen Sie die Dateien einzeln ab
dropped-takes-answer = Eine Abgleichsdatei oder ein Nachweis zur aktuellen Antwort
dropped-takes-join = Eine Abgleichsdatei oder eine Einladung zum Beitreten
dropped-takes-welcome = Eine Tabelle, eine Abgleichsdatei oder eine Einladung (.muster-ticket) zum Beitreten
dropped-takes-home = Eine Abgleichsdatei, eine Einladung (.muster-ticket) oder ein Rahmenwerk zum Importieren
dropped-takes-frameworks = Eine Abgleichsdatei oder ein Rahmenwerk zum Importieren
dropped-takes-bundle = Hier lassen sich eine Abgleichsdatei, eine Beitrittsanfrage oder Rückmeldungen ablegen; Nachweise gehören zu den Antworten
dropped-takes-plan = Hier lassen sich eine Maßnahmenliste, Antworten oder eine Abgleichsdatei ablegen
dropped-let-go = Datei hier ablegen
