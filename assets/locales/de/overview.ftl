# overview

overview-answer-again = Neu antworten
overview-answer-again-what = Neu antworten: { $what }
overview-unassigned-counts = { $n ->
    [one] { $n } Antwort zählt
   *[other] { $n } Antworten zählen
}
overview-end-now = Jetzt beenden
overview-reveal-means = Danach sehen alle sämtliche Antworten. Das lässt sich nicht rückgängig machen.
overview-end-means = Spätere Antworten bleiben erhalten, zählen aber nur, wenn Sie sie annehmen.
overview-not-enough = Dieses Rahmenwerk verlangt { $n } Antworten je Frage

overview-alarm-mine = Problem mit Ihrem Eintrag: { $alarm }
overview-alarm-other = Problem beim Eintrag von { $name }: { $alarm }
overview-alarm-remedy =
    Signaturen lassen sich nicht fälschen, daher zählen die gesendeten Antworten auf jedem Gerät. Informieren Sie die
    anderen Mitglieder und fragen Sie die Moderation, was beim Beenden des Sammelns geschehen ist.
overview-note-mine = Ihr Eintrag: { $note }
overview-late-mine = { $n ->
    [one] Zu spät, zählt nicht: { $n } Ihrer Antworten
   *[other] Zu spät, zählt nicht: { $n } Ihrer Antworten
}
overview-late-decision = Zu spät, zählt nicht: { $what }
overview-late = { $n ->
    [one] Zu spät, zählt nicht: { $n } Antwort von { $name }
   *[other] Zu spät, zählt nicht: { $n } Antworten von { $name }
}
overview-mine-taken = Nicht gesendet: Ihre Antworten zählen so, wie sie am Ende des Sammelns vorlagen.
overview-mine-no-part = Nicht gesendet: Ihre Antworten zählen nicht.
overview-lost = { $n ->
    [one] { $n } Ihrer Änderungen in „{ $title }“ zählt nicht mehr
   *[other] { $n } Ihrer Änderungen in „{ $title }“ zählen nicht mehr
}
overview-lost-means = Die Änderungen waren nicht rechtzeitig abgeglichen.
overview-lost-about = Betroffen: { $names }.
overview-lost-about-more = Betroffen: { $names } und { $n } weitere.

overview-again-today = Der nächste Durchgang ist heute fällig
overview-again-days = { $n ->
    [one] Der nächste Durchgang ist in { $n } Tag fällig, am { $day }
   *[other] Der nächste Durchgang ist in { $n } Tagen fällig, am { $day }
}
overview-again-months = Der nächste Durchgang ist in { $n } Monaten fällig, am { $day }
overview-again-days-ago = { $n ->
    [one] Der nächste Durchgang war vor { $n } Tag fällig, am { $day }
   *[other] Der nächste Durchgang war vor { $n } Tagen fällig, am { $day }
}
overview-again-months-ago = Der nächste Durchgang war vor { $n } Monaten fällig, am { $day }
overview-out = Dieses Gerät ist nicht mehr in der Organisation
overview-result = Ergebnis ansehen
