# Einladen: für wen, das Ticket, offene Einladungen.

invite-saved = Die Einladung liegt in { $path }
invite-saved-about = Die Datei nur an Eingeladene weitergeben
invite-way-question = Wie soll Muster abgleichen?
invite-being-made = Die Einladung wird vorbereitet
invite-letter = Einladung
invite-letter-open = Starten Sie Muster, wählen Sie „Ich wurde eingeladen“ und fügen Sie diesen ganzen Text ein.
invite-letter-folder = Synchronisieren Sie vorher möglichst den geteilten Ordner „{ $name }“ auf Ihren Computer.
invite-letter-command = Auf der Befehlszeile: muster join DATEI
invite-letter-secret = Geben Sie diese Einladung nicht weiter: Wer sie hat, kann sie an Ihrer Stelle nutzen.
invite-ready = { $n ->
    [0] Keine Einladung erstellt
    [one] Die Einladung ist fertig
   *[other] { $n } Einladungen sind fertig
    }
invite-done = Fertig
invite-write-mail = E-Mail schreiben
invite-letter-subject = Einladung: Sicherheitsbewertung von { $workspace }
invite-letter-get =
    Sie antworten in Muster, einem Programm für Ihren Computer, das kein Konto braucht. Falls Sie es nicht haben, fragen Sie
    Ihre IT oder antworten Sie auf diese Nachricht.

invite-revoked = zurückgezogen
invite-used = verwendet
invite-expired = abgelaufen am { $day }
invite-ticket-expired = Diese Einladung ist abgelaufen.
invite-awaiting-admission = Beitritt angefragt, möglicherweise mit Antworten: { $names }
invite-outstanding = Eingeladen, aber noch nicht beigetreten: { $names }
invite-share-folder = Geben Sie ihnen auch den Ordner „{ $name }“ frei.
invite-reply-by-file = Der Abgleich ist aus, daher kommen die Antworten per E-Mail.
invite-draft-created = Entwurf erstellt
invite-compare = Vor der Aufnahme vergleichen Sie sechs Wörter.
invite-own-device = Öffnen Sie sie auf Ihrem anderen Gerät. Wer sie hat, kann in Ihrem Namen handeln.
invite-letter-attached = Öffnen Sie die angehängte Datei mit Muster. Oder wählen Sie dort „Ich wurde eingeladen“ und fügen Sie diesen ganzen Text ein.
invite-letter-get-at = Sie antworten in Muster, einem Programm für Ihren Computer, das kein Konto braucht. Falls Sie es nicht haben, finden Sie es hier: { $url }
