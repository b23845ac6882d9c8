# collect

collect-add = Personen hinzufügen
collect-add-list = Namen und Adressen einfügen
collect-add-list-hint = Ida Berg, Finanzen, ida@example.com
collect-add-first = Geben Sie zuerst einen Namen ein
collect-add-taken = { $names } nehmen schon teil oder stehen doppelt in der Liste
collect-add-returns = { $name } war schon einmal dabei und behält die früheren Antworten
collect-add-returns-remedy = Ergänzen Sie bei einer anderen Person dieses Namens den Nachnamen oder die Abteilung.
collect-added-one = { $name } wurde hinzugefügt
collect-added-several = { $n } Personen wurden hinzugefügt
collect-added-again = { $name } ist wieder dabei, mit den früheren Antworten
collect-add-way = Wie sie antworten
collect-add-way-of = Wie { $name } antwortet
collect-add-role = Rolle
collect-add-now = { $n ->
    [one] 1 Person hinzufügen
   *[other] { $n } Personen hinzufügen
}
collect-by-muster = Muster
collect-by-mail = E-Mail
collect-by-sheet = Excel
collect-by-page = Formular
collect-by-interview = Interview
collect-not-admitted = Die Leitung muss Sie noch aufnehmen. Vergleichen Sie mit ihr diese Wörter: { $words }
collect-no-review = Es gibt noch keinen Durchgang.
collect-state-closed = Dieser Durchgang ist abgeschlossen
collect-due = Fällig am { $day }
collect-was-due = War fällig am { $day }
collect-due-change = Frist ändern
collect-due-set = Frist setzen
collect-waiting = { $n ->
    [one] Warten auf 1 Person
   *[other] Warten auf { $n } Personen
}
collect-more = Mehr
collect-more-for = Mehr zu { $name }
collect-end = Sammeln beenden
collect-end-means = Danach sehen alle sämtliche Reifegrade; das lässt sich nicht rückgängig machen.
collect-show-answers = Antworten allen zeigen
collect-show-now = Jetzt zeigen
collect-are-done = Fertig: { $n } von { $total }.
collect-missing = Von { $names } liegen nicht alle Antworten vor
collect-unclear = Unklare Antworten von { $names } zählen erst, wenn Sie sie geprüft haben
collect-discuss = { $n ->
    [one] 1 Frage besprechen
   *[other] { $n } Fragen besprechen
}
collect-ask-all = { $n ->
    [one] 1 Person anschreiben
   *[other] { $n } Personen anschreiben
}
collect-remind-all = { $n ->
    [one] 1 Person erinnern
   *[other] { $n } Personen erinnern
}
collect-answer-mine = Fragen beantworten
collect-answer-on = Weiter antworten
collect-interview-with = Interview mit { $name }
collect-answers-by = Antwortet per
collect-invited = Eingeladen · gilt bis { $day }
collect-invited-plain = Eingeladen
collect-invitation-expired = Einladung abgelaufen
collect-invitation-withdrawn = Einladung zurückgezogen
collect-count = { $state } · { $answered } von { $total }
collect-late = Nicht alles gezählt
collect-done = Fertig
collect-partly-done = Teilweise fertig
collect-absent = Antwortet nicht
collect-answers-kept = Antworten behalten
collect-taken-out = Antworten ausgeschlossen
collect-no-questions = Hat keine Fragen
collect-not-delivered = Noch keine Antworten
collect-answers-wait = Antworten warten auf Sie
collect-asks-to-join = Möchte beitreten
collect-unfinished = Nicht abgeschlossen
collect-answering = In Arbeit
collect-answering-now = Antwortet gerade
collect-add-replies = Antworten hinzufügen…
collect-you = Sie
collect-invitation-replaced = Senden Sie { $name } diese neue Einladung. Sie ersetzt die alte.
collect-unassigned = { $n ->
    [one] Eine Frage in { $titles } ist niemandem zugewiesen.
   *[other] { $n } Fragen in { $titles } sind niemandem zugewiesen.
}
collect-ready = Beantwortet, nicht gesendet
collect-send = Senden
collect-not-begun = Nicht begonnen
collect-not-asked = Noch nicht angeschrieben
collect-accept = Mitzählen
collect-accept-person = { $name } aufnehmen
collect-accept-of = Antworten von { $name } mitzählen
collect-assign-all = Alle zuteilen
collect-answer-too = Mitmachen
collect-answer = Antworten
collect-interview = Befragen
collect-ask = Anschreiben
collect-invite = Einladen
collect-remind = Erinnern
collect-revoke = Einladung zurückziehen
collect-record = Antworten korrigieren
collect-judge = Die Fragen selbst bewerten…
collect-interview-now = Jetzt befragen
collect-add-again = Wieder hinzufügen
collect-former = Entfernt oder zurückgezogen ({ $n })
collect-save-file = Datei mit den neuesten Änderungen speichern…
collect-drop = Gespeicherte E-Mails hier ablegen oder Text einfügen.
collect-drop-form = Laden Sie die Antworten des Formulars herunter, sobald sie vorliegen, und legen Sie die Datei hier ab.
collect-choose-files = Dateien wählen
collect-add-sees-results = Wer Muster nutzt, sieht alle Ergebnisse, auch frühere.
collect-team-all = Mit weiteren Personen behält der Durchgang Ihre Antworten und stellt alle { $n } Fragen
collect-team-due = Die Antworten sind am { $day } fällig
collect-team-short = „{ $title }“ fragt nur die Kurzform ab. Die Freigabe braucht alle { $n } Fragen; die bisherigen Antworten bleiben.
collect-add-name = Name
collect-add-email = E-Mail
collect-add-known = Schon dabei
collect-add-more = Weitere eintippen oder einfügen …
collect-add-remove = { $name } aus der Liste entfernen
collect-add-dimension = Nur { $title }
collect-add-further = Mehr
collect-add-choose = Fragen wählen
collect-add-other = „Sonstige“ für die Übrigen wählen
collect-add-needs-area = { $n ->
    [one] { $names } braucht noch einen Bereich
   *[other] { $names } brauchen noch einen Bereich
}
collect-add-needs-questions = { $n ->
    [one] { $names } hat noch keine Fragen
   *[other] { $names } haben noch keine Fragen
}
collect-questions-for = Fragen für { $name }
collect-add-own = Eigener Anteil
collect-add-own-area = { $area } und was sonst niemand hat
collect-add-own-rest = Was sonst niemand hat
collect-add-own-none = Ich führe nur Interviews
collect-add-bad-address = „{ $address }“ ist keine E-Mail-Adresse
collect-add-none-new = Alle in der Liste wurden schon hinzugefügt
collect-more-unsent = Weitere Antworten nicht gesendet
collect-add-and-ask = Hinzufügen und fragen
collect-add-undecided = Bereich wählen
