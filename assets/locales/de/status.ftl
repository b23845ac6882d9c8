# status: requests for the status of actions, and tables with states

status-mail-subject = { $organisation }: Wie steht es um Ihre Sicherheitsmaßnahmen?
status-mail-intro = ich bringe den Sicherheitsplan von { $organisation } auf den neuesten Stand. Wie steht es um Ihren Teil?
status-mail-how = Antworten Sie einfach formlos: Was ist erledigt, und haben sich Termine oder Kosten geändert?
status-mail-overdue = war am { $day } fällig
status-mail-due = fällig am { $day }
status-mail-undated = noch ohne Termin
status-mail-figure = Falls erledigt, nennen Sie bitte das Ergebnis ({ $caption }).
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
status-table-ambiguous = { $title }: nicht aktualisiert, weil mehrere Zeilen oder Maßnahmen so heißen
status-table-routine = { $title }: nicht aktualisiert, weil es eine Routine ist
status-table-resolution = Lösung
status-reply-unread = { $name }: Muster liest keine Rückmeldungen zum Stand. Lesen Sie sie selbst und aktualisieren Sie dann den Plan
status-reply-enter = Übertragen Sie die Antwort selbst in den Plan
status-reply-enter-how = Haken Sie Erledigtes ab, und klicken Sie auf Termine oder Kosten, um sie zu ändern.
