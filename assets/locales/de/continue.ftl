# Continuing in a new organisation, and the reviews that were copied there.

continue-title = In neuer Organisation fortsetzen
continue-offer = In neuer Organisation fortsetzen…
continue-no-code = Kein Code? In neuer Organisation fortsetzen…
continue-about = Sie übernehmen die Leitung einer Kopie mit den abgeschlossenen Durchgängen, den Feststellungen und dem Plan.
continue-name = Name der neuen Organisation
continue-suggested-name = { $name } (Fortsetzung)
continue-button = Anlegen und kopieren
continue-copying = Die Durchgänge werden kopiert…
continue-nothing = Es gibt keinen Durchgang und keine Maßnahme zum Kopieren
continue-words-stay = Notizen, Kommentare, Freitextantworten, E-Mail-Adressen und angehängte Dateien werden nicht kopiert. Sie bleiben in „{ $name }“; dort ändert sich nichts
continue-unfinished = „{ $title }“ wird nicht kopiert: Der Durchgang ist nicht abgeschlossen
continue-incomplete = „{ $title }“ wird nicht kopiert: Dieses Gerät kann nicht alles davon lesen
continue-lacks-changes = Einige Änderungen haben dieses Gerät nicht erreicht. Gleichen Sie möglichst zuerst ab
continue-done = Sie leiten jetzt „{ $name }“
continue-copied =
    { $reviews ->
        [one] 1 Durchgang
       *[other] { $reviews } Durchgänge
    } und { $actions ->
        [one] 1 Maßnahme
       *[other] { $actions } Maßnahmen
    } wurden kopiert
continue-guests = Die anderen Personen sind dort Gäste und haben erst Zugriff, wenn Sie sie einladen
continue-invite = { $name } einladen
continue-differs = Das Ergebnis von „{ $title }“ weicht vom Original ab
continue-origin = { $by } hat diesen Durchgang am { $day } aus „{ $name }“ kopiert. Das Original hat den Fingerabdruck { $code }
continue-origin-signed = Es wurde von { $signers } freigegeben; Freigaben lassen sich nur am Original prüfen
continue-origin-unsigned = Es hatte keine gültige Freigabe
continue-signer = { $name } ({ $day })
continue-mark = Nicht freigegebene Kopie aus „{ $name }“
