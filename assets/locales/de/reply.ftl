# reply: the preview of replies, in the window and on the command line

reply-open-lines = { $n } unklar
reply-replaces = Ersetzt { $answer }
reply-recorded = Schon erfasst
reply-left-out = Ausgelassen
reply-no-level = Diesen Reifegrad gibt es nicht
reply-no-reason = „entfällt“ ohne Grund
reply-applies = Diese Frage trifft immer zu
reply-no-answer = Kommentar ohne Antwort
reply-twice = Zwei verschiedene Antworten
reply-no-last = Keine Antwort vom letzten Mal
reply-quoted = Im zitierten Text: bestätigen oder ändern
reply-commented = Eine Zelle hat diesen Kommentar
reply-by-order = Nach dem Platz in einer Liste zugeordnet: bestätigen oder ändern
reply-unread-unnamed = Ein Anhang ohne Namen wurde nicht gelesen
reply-unread-attachment = Anhang nicht gelesen: { $name }
reply-unread-encrypted = Die E-Mail ist verschlüsselt. Öffnen Sie sie im E-Mail-Programm und fügen Sie den Text hier ein oder speichern Sie ihn als Textdatei
reply-unread-packed = Die E-Mail ist in { $name } verpackt und wurde nicht gelesen. Öffnen Sie sie im E-Mail-Programm und fügen Sie den Text hier ein oder speichern Sie ihn als Textdatei
reply-unread-bounce = Nicht zugestellt: Ein Mailserver hat die Anfrage zurückgeschickt. Prüfen Sie die Adresse und fragen Sie erneut
reply-unread-automatic = Dies ist eine automatische Antwort, daher wurde sie nicht ausgewertet
reply-unread-column = Spalte nicht gelesen: { $name }
reply-unread-sheet = Blatt nicht gelesen: { $name }
reply-unread-row = Nicht gelesen: { $problem }
reply-unread-hidden = Nicht gelesen, weil E-Mail-Programme es nicht anzeigen: „{ $text }“
reply-unread-no-last = Es gibt keine Antworten vom letzten Mal: „{ $text }“
reply-title = { $n ->
    [one] 1 Rückmeldung
   *[other] { $n } Rückmeldungen
}
reply-pasted = Eingefügter Text
reply-give = Stammt von { $name }
reply-answer-of = Antwort: { $question }
reply-confirm-all = { $n ->
    [one] Vorschlag bestätigen
   *[other] Alle { $n } Vorschläge bestätigen
}
reply-show-all = Unbeantwortete Fragen zeigen
reply-also = Außerdem in der Antwort, wird nicht erfasst
reply-whole = Ganze E-Mail zeigen
reply-discard = Diese Rückmeldung überspringen
reply-done = Fertig
reply-back = Zurück zu { $page }
reply-none = Darin ist keine Antwort enthalten
reply-record = { $n ->
    [one] 1 Antwort erfassen
   *[other] { $n } Antworten erfassen
}
reply-check = { $n ->
    [one] 1 unklare Zeile prüfen
   *[other] { $n } unklare Zeilen prüfen
}
reply-from = Rückmeldung von { $name }
reply-can-wait = { $n ->
    [one] Die unklare Zeile kann warten.
   *[other] Die unklaren Zeilen können warten.
}
reply-were-recorded = { $n ->
    [0] Keine neuen Antworten
    [one] 1 Antwort erfasst
   *[other] { $n } Antworten erfasst
}
reply-not-recorded = Noch kann nichts erfasst werden
reply-on-hold = bitte prüfen
reply-more = Mehr zu dieser Rückmeldung
reply-answers = Antworten
reply-take = Übernehmen
reply-leave-out = Auslassen
