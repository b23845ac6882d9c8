# reply: the preview of replies, in the window and on the command line

reply-open-lines = { $n ->
    [one] 1 Zeile offen
   *[other] { $n } Zeilen offen
}
reply-replaces = Ersetzt { $answer }
reply-recorded = Schon erfasst
reply-left-out = Ausgelassen
reply-proposed = Vorschlag: bestätigen oder ändern
reply-choose = Antwort wählen
reply-no-level = Diesen Reifegrad gibt es nicht
reply-no-reason = „entfällt“ ohne Grund
reply-applies = Diese Frage trifft immer zu
reply-no-answer = Kommentar ohne Antwort
reply-twice = Zwei verschiedene Antworten
reply-no-last = Keine Antwort vom letzten Mal
reply-quoted = Im zitierten Text: bestätigen oder ändern
reply-other-text = Zuerst den übrigen Text lesen
reply-held = { $n } zu bestätigen
reply-commented = Eine Zelle hat diesen Kommentar
reply-by-order = Nach dem Platz in einer Liste zugeordnet: bestätigen oder ändern
reply-text-question = Gelten die Antworten trotz dieses Textes?
reply-text-accept = Die Antworten gelten
reply-text-accept-all = Die Antworten gelten in allen { $n } Nachrichten
reply-unread-unnamed = Ein Anhang ohne Namen wurde nicht gelesen
reply-unread-attachment = Anhang nicht gelesen: { $name }
reply-unread-encrypted = Die Mail ist verschlüsselt. Öffnen Sie sie im Mailprogramm und fügen Sie den Text hier ein oder speichern Sie ihn als Textdatei
reply-unread-packed = Die Mail ist in { $name } verpackt und wurde nicht gelesen. Öffnen Sie sie im Mailprogramm und fügen Sie den Text hier ein oder speichern Sie ihn als Textdatei
reply-unread-bounce = Nicht zugestellt: Ein Mailserver hat die Anfrage zurückgeschickt. Prüfen Sie die Adresse und fragen Sie erneut
reply-unread-automatic = Dies ist eine automatische Antwort, daher wurde sie nicht ausgewertet
reply-unread-column = Spalte nicht gelesen: { $name }
reply-unread-sheet = Blatt nicht gelesen: { $name }
reply-unread-row = Nicht gelesen: { $problem }
reply-unread-hidden = Nicht gelesen, weil Mailprogramme es nicht anzeigen: „{ $text }“
reply-unread-no-last = Es gibt keine Antworten vom letzten Mal: „{ $text }“
reply-title = Antwort von { $name }
reply-title-unknown = Antwort mit unbestätigtem Absender
reply-pasted = Eingefügter Text
reply-for = erfasst für
reply-give = Sie sind von { $name }
reply-column-question = Frage
reply-column-words = Wortlaut
reply-column-answer = Antwort
reply-column-note = Notiz
reply-take-row = Erfassen: { $question }
reply-leave-row = Auslassen: { $question }
reply-note-of = Notiz: { $question }
reply-answer-of = Antwort: { $question }
reply-not-applicable = entf.
reply-confirm-all = { $n ->
    [one] Vorschlag bestätigen
   *[other] Alle { $n } Vorschläge bestätigen
}
reply-show-all = { $n ->
    [one] 1 weitere Frage zeigen
   *[other] { $n } weitere Fragen zeigen
}
reply-also = Außerdem in der Antwort, wird nicht erfasst
reply-whole = Ganze Mail zeigen
reply-discard = Diese Antwort verwerfen
reply-stay = Offene Zeilen bleiben für später erhalten.
reply-later = Später
reply-done = Fertig
reply-back = Zurück zu „Sammeln“
reply-none = Darin ist keine Antwort enthalten
reply-record = { $n ->
    [one] 1 Antwort erfassen
   *[other] { $n } Antworten erfassen
}
reply-nothing-ticked = Keine Antwort ist ausgewählt
reply-waiting = noch nicht erfasst
reply-check = Prüfen
reply-check-of = Prüfen: { $title }
reply-open-all = Alle { $n } Nachrichten öffnen
