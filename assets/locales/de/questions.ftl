# questions

questions-all = Alle Fragen
questions-none = Keine Fragen
questions-count = { $n ->
    [one] 1 Frage
   *[other] { $n } Fragen
}
questions-minutes = { $n } Min.
questions-hours = { $n } Std.
questions-leave-out-title = Fragen auslassen
questions-leave-out-means = Sie werden in diesem und späteren Durchgängen weder gestellt noch bewertet. Der Bericht nennt sie mit Ihrer Begründung.
questions-leave-out = Auslassen
questions-find = Frage suchen
questions-tick-first = Kreuzen Sie zuerst eine Frage an
questions-ticked = Angekreuzt: { $names }
questions-reason = Begründung
questions-reason-hint = Wir haben keine eigenen Gebäude
questions-no-reason = Geben Sie eine Begründung für den Bericht an
questions-indispensable = Das Rahmenwerk verlangt „{ $title }“
questions-empty-dimension = Ein Ergebnis braucht mindestens eine Frage in „{ $title }“
questions-ask-again = Wieder stellen
questions-is-left-out = ausgelassen
questions-part-left-out = die Auswahl der Fragen
questions-left-out-because = Ausgelassen: { $names } ({ $reason }).
questions-left-out-reason = Ausgelassen: { $reason }
questions-out-of-scope = laut importierter Datei außerhalb des Geltungsbereichs
questions-area-management = Geschäftsleitung
questions-area-finance = Finanzen
questions-area-hr = Personalwesen
questions-area-it = IT
questions-area-facilities = Gebäude
questions-area-security = Sicherheit
questions-area-other = Sonstige
questions-area-operations = Betrieb
