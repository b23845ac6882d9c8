# Wozu jede Seite da ist, eine Zeile für den ersten Besuch, und ihre Tasten.

help-welcome = Ermitteln Sie Ihre Stufe allein oder gemeinsam, nehmen Sie eine Einladung an, oder sehen Sie sich ein Beispiel an. Nichts davon nutzt das Netz.
help-home = Ihr nächster Schritt, alles Fällige und alle Organisationen auf diesem Gerät. Sie teilen keine Daten.
help-join = Fügen Sie die erhaltene Einladung ein oder öffnen Sie ihre Datei.
help-overview = Personen hinzufügen, Weg und Dimensionen wählen und sehen, wer noch fehlt. Danach das Sammeln beenden. Geräte und Rolle stehen in der Zeile der Person.
help-new-review = Wählen Sie das Rahmenwerk und beginnen Sie. Fragen, Frist und Sichtbarkeit stehen unter „Mehr“.
help-answer = Ihre Fragen. Jeder Reifegrad ist eine Aussage: Wählen Sie die, die heute zutrifft. Jede Antwort wird sofort gespeichert.
help-agree = Entscheiden Sie die Fragen, deren Antworten weit auseinanderliegen oder über eine Stufe entscheiden. Gegenstimmen bleiben erhalten.
help-conflicts =
    Werte, die auf zwei Geräten gleichzeitig geändert wurden. Alle Fassungen bleiben erhalten, bis eine ausgewählt wird.
help-results = Die Seite für das Management. Hier bearbeiten Sie Zusammenfassung und Feststellungen, teilen das Ergebnis und schließen den Durchgang ab.
help-plan = Die Feststellungen mit ihren Maßnahmen und Ihre Routinen. Ein Klick ändert einen Wert.
help-settings = Das Aussehen dieses Fensters sowie Name und Logo für Berichte. Sie gelten nur auf diesem Gerät.

help-key-up-down = Auf Ab
help-key-enter = Enter

help-answer-key-digit = Reifegrad wählen
help-answer-key-zero = Weiß nicht
help-answer-key-n = Nicht anwendbar
help-answer-key-basis = Behauptet, belegt, geprüft
help-answer-key-c = Notiz schreiben
help-answer-key-v = Nachweis nennen oder Datei anhängen
help-answer-key-m = Vormerken
help-answer-key-y = Bestätigen: wie letztes Mal
help-answer-key-f = Liste der Fragen ein- oder ausblenden
help-answer-key-enter = Nächste Frage

help-agree-key-digit = Vereinbarten Reifegrad wählen
help-agree-key-n = Nicht anwendbar
help-agree-key-l = Nicht entscheiden
help-agree-key-record = Festhalten und weiter
help-agree-key-s = Vorerst überspringen
help-agree-key-f = Vollbild
help-agree-key-h = Namen ein oder aus
help-agree-key-arrows = Andere Frage

help-plan-key-n = Neue Maßnahme
