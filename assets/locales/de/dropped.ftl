# dropped

dropped-no-use = { $n ->
    [one] { $name } lässt sich hier nicht verwenden
   *[other] Diese Dateien lassen sich hier nicht verwenden: { $name }
}
dropped-no-use-many = Diese Dateien lassen sich hier nicht verwenden: { $names } und { $n } weitere
dropped-waiting = { $n ->
    [one] Danach wird eine weitere Datei geöffnet
   *[other] Danach werden { $n } weitere Dateien geöffnet
}
dropped-takes-answer = Eine Abgleichsdatei oder ein Nachweis zur aktuellen Antwort
dropped-takes-join = Eine Abgleichsdatei oder eine Einladung zum Beitreten
dropped-takes-welcome = Eine Tabelle, eine Abgleichsdatei oder eine Einladung (.muster-ticket) zum Beitreten
dropped-takes-home = Eine Abgleichsdatei, eine Einladung (.muster-ticket) oder ein Rahmenwerk zum Importieren
dropped-takes-frameworks = Eine Abgleichsdatei oder ein Rahmenwerk zum Importieren
dropped-takes-bundle = Hier lassen sich eine Abgleichsdatei, eine Beitrittsanfrage oder Rückmeldungen ablegen; Nachweise gehören zu den Antworten
dropped-takes-plan = Hier lassen sich eine Maßnahmenliste, Antworten oder eine Abgleichsdatei ablegen
dropped-let-go = Datei hier ablegen
