# reply: the preview of replies, in the window and on the command line

reply-open-lines = { $n } unklar
reply-replaces = Ersetzt { $answer }
reply-recorded = Schon erfasst
reply-left-out = Ausgelassen
reply-no-level = Diesen Reifegrad gibt es nicht
reply-no-reason = „entfällt“ ohne Grund
reply-as-stated = Laut Antwort
reply-applies = Diese Frage trifft immer zu
reply-no-answer = Kommentar ohne Antwort
reply-twice = Zwei verschiedene Antworten
reply-quoted = In zitiertem Text
reply-by-order = Aus einer Liste ohne Namen der Fragen
reply-unread-unnamed = Ein Anhang ohne Namen wurde nicht gelesen
reply-unread-attachment = Anhang nicht gelesen: { $name }
reply-unread-encrypted = Die E-Mail ist verschlüsselt. Öffnen Sie sie im E-Mail-Programm, speichern Sie den Anhang und öffnen Sie ihn in Muster. Hat sie keinen, fügen Sie den Text hier ein oder speichern Sie ihn als Textdatei
reply-unread-packed = Die E-Mail ist in { $name } verpackt und wurde nicht gelesen. Öffnen Sie sie im E-Mail-Programm, speichern Sie den Anhang und öffnen Sie ihn in Muster. Hat sie keinen, fügen Sie den Text hier ein oder speichern Sie ihn als Textdatei
reply-unread-bounce = Nicht zugestellt: Ein Mailserver hat die Anfrage zurückgeschickt. Prüfen Sie die Adresse und fragen Sie erneut
reply-unread-automatic = Dies ist eine automatische Antwort, daher wurde sie nicht ausgewertet
reply-unread-column = Spalte nicht gelesen: { $name }
reply-unread-sheet = Blatt nicht gelesen: { $name }
reply-unread-row = Nicht gelesen: { $problem }
reply-unread-hidden = Nicht gelesen, weil E-Mail-Programme es nicht anzeigen: „{ $text }“
reply-unread-struck-out = Durchgestrichen und nicht gelesen: „{ $text }“
reply-title = { $n ->
    [one] 1 Rückmeldung
   *[other] { $n } Rückmeldungen
}
reply-pasted = Eingefügter Text
reply-give = Stammt von { $name }
reply-answer-of = Antwort: { $question }
reply-show-all = Unbeantwortete Fragen zeigen
reply-also = Außerdem in der Rückmeldung, wird nicht erfasst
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
reply-take = Übernehmen
reply-leave-out = Auslassen
reply-as-last-time = Wie letztes Mal
reply-nothing-else = Sonst nichts geändert
reply-wait = Auf mehr warten
reply-unanswered = { $n ->
    [one] 1 Frage vom letzten Mal ist unbeantwortet
   *[other] { $n } Fragen vom letzten Mal sind unbeantwortet
}
reply-keep-rest = Rest wie letztes Mal übernehmen
reply-rest = { $n ->
    [one] Zu 1 unbeantworteten Frage gibt es eine Antwort vom letzten Mal.
   *[other] Zu { $n } unbeantworteten Fragen gibt es eine Antwort vom letzten Mal.
}
reply-n-before-review = { $n } älter als dieser Durchgang
reply-n-withdrawn = { $n } früher zurückgenommen
reply-take-older = Diese Antworten übernehmen
reply-unasked = Ausgelassen, weil diese Frage nicht gestellt wurde
reply-n-unasked = { $n } nicht erfragt
reply-unread-changed = Nicht gelesen, weil sich die Frage geändert hat: { $question }
reply-unrecorded = { $n ->
    [one] Eine Rückmeldung ist noch nicht übernommen
   *[other] { $n } Rückmeldungen sind noch nicht übernommen
}
reply-unrecorded-means = Wenn Sie jetzt schließen, öffnen Sie die E-Mails oder Dateien später erneut.
reply-unrecorded-show = Rückmeldungen anzeigen
reply-unrecorded-close = Trotzdem schließen
reply-undecided = { $n ->
    [one] 1 Rückmeldung braucht
   *[other] { $n } Rückmeldungen brauchen
} erst Ihre Entscheidung.
reply-not-in-view = Blättern Sie zu { $n ->
    [one] 1 weiteren Rückmeldung
   *[other] { $n } weiteren Rückmeldungen
}.
reply-remove-note = Notiz entfernen
