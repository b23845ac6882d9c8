# status: requests for the status of actions, their replies, and tables with states

status-mail-subject = { $organisation }: Wie steht es um Ihre Sicherheitsmaßnahmen?
status-mail-intro = ich bringe den Sicherheitsplan von { $organisation } auf den neuesten Stand. Wie steht es um Ihren Teil?
status-mail-how = Antworten Sie einfach auf diese E-Mail. Schreiben Sie hinter jeden Doppelpunkt „erledigt“, „im Plan“ oder einen neuen Termin, etwa { $day }.
status-mail-overdue = war am { $day } fällig
status-mail-due = fällig am { $day }
status-mail-undated = noch ohne Termin
status-mail-figure = Wenn Nummer { $n } erledigt ist, nennen Sie bitte das Ergebnis. Zum Beispiel steht „erledigt, { $example }“ für { $example } { $caption }.
status-mail-member = Erledigtes können Sie auch selbst in Muster abhaken, auf der Seite Plan.
status-ask = Stand erfragen
status-about = Jede Person erhält eine E-Mail mit ihren offenen Maßnahmen.
status-workload = { $overdue ->
    [0] { $n } offen
   *[other] { $n } offen, { $overdue } überfällig
}
status-nobody = Es gibt niemanden zu fragen
status-nobody-remedy = Keine andere Person hat eine offene Maßnahme oder eine fällige Routine.
status-sent = { $n ->
    [one] Ich habe diese E-Mail gesendet
   *[other] Ich habe diese { $n } E-Mails gesendet
}
status-sent-some = { $n ->
    [one] Ich habe nur die abgehakte E-Mail gesendet
   *[other] Ich habe nur die { $n } abgehakten E-Mails gesendet
}
status-no-reference = { $name } enthält kein Kennzeichen einer Anfrage zum Stand in dieser Organisation. Verwenden Sie die ganze Antwort, mit Betreff oder zitierter E-Mail
status-done = Erledigt
status-on-track = Im Plan
status-new-date = Neuer Termin
status-date-or-figure = Termin oder Wert
status-done-on = Erledigt am { $day }
status-confirm-day = { $status }? Bitte bestätigen
status-moved = Neuer Termin: { $day }
status-stays-overdue = Bleibt ohne neuen Termin überfällig
status-reopens = { $status }. Die Maßnahme ist damit wieder offen
status-not-asked = Gilt nicht mehr als erfragt
status-blank = Keine Antwort gefunden
status-see-text = Lesen Sie die Antwort und wählen Sie dann
status-unclear = Status oder Datum wählen
status-unconfirmed = Der Absender ist nicht bestätigt
status-deleted = Seit der Anfrage aus dem Plan gelöscht
status-was-dropped = Laut Plan am { $day } verworfen
status-was-done = Laut Plan am { $day } erledigt
status-other-owner = Die Zuständigkeit hat sich seit der Anfrage geändert
status-renamed = Seit der Anfrage geändert in „{ $title }“
status-was-moved = Seit der Anfrage auf den { $day } verschoben
status-date-removed = Der Termin wurde seit der Anfrage entfernt
status-older = Die erfasste Antwort vom { $day } ist womöglich neuer
status-superseded = Eine andere Antwort weicht ab und ist womöglich neuer
status-table-ambiguous = { $title }: nicht aktualisiert, weil mehrere Zeilen oder Maßnahmen so heißen
status-table-routine = { $title }: nicht aktualisiert, weil es eine Routine ist
status-table-unread = { $title }: „{ $words }“ ist nicht eindeutig und wird ausgelassen
status-table-resolution = Lösung
status-postponed = Verschoben
