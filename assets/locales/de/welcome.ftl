# Willkommen: einen Arbeitsbereich beginnen, beitreten oder sich umsehen.

welcome-title = Wie reif ist Ihre Sicherheit?
welcome-about = Ermitteln Sie Ihre Stufe, sehen Sie, woran es fehlt, und erhalten Sie eine Seite für das Management.
welcome-stays-here = Alles bleibt auf diesem Computer, bis Sie es teilen.
welcome-start = Jetzt herausfinden: 16 Fragen, etwa 20 Minuten
welcome-other-framework = NIS2, ISO 27001, NIST CSF oder ein anderes Rahmenwerk verwenden
welcome-others = Gemeinsam bewerten
welcome-others-about = Mit Kollegen oder beim Kunden, alle für ihren Teil.
welcome-organisation = Organisation
welcome-organisation-hint = Kliniken Nordhafen
welcome-me = Ihr Name
welcome-me-hint = Vor- und Nachname
welcome-device-default = Dieser Computer
welcome-organisation-missing = Geben Sie zuerst den Namen der Organisation ein
welcome-organisation-taken = Eine andere Organisation auf diesem Computer heißt bereits so
welcome-organisation-default = Meine Organisation
welcome-me-default = Ich
welcome-join = Ich wurde eingeladen
welcome-join-about = Einladung einfügen oder als Datei öffnen.
welcome-look = Beispiel ansehen
welcome-look-about = Eine Reederei, drei Monate nach einem Durchgang.
welcome-look-not-here = Das Beispiel kann hier nicht angelegt werden
welcome-restore = Wiederherstellungscode nutzen
welcome-restore-about = Sie brauchen den Code und eine Sicherung oder eine Datei aus Ihrem Team. Diese entsteht dort mit „Beim Wiederherstellen helfen“ im Menü oben links.
welcome-restore-file = Datei wählen
welcome-restore-folder = Ordner wählen
welcome-restore-address = Oder Geräteadresse eines Mitglieds
welcome-restore-address-hint = Steht dort unter „Abgleich und Sicherung“, „Details“
welcome-restore-passphrase = Passphrase der Datei
welcome-restore-token = Relay-Token, falls erforderlich
welcome-restore-owner = Ihr eigener Name
welcome-restore-owner-hint = Unter diesem Namen antworten Sie und geben frei
welcome-restore-choose-first = Wählen Sie zuerst eine Sicherung oder geben Sie eine Adresse ein
welcome-restore-button = Code nutzen
welcome-restore-old-code = Ich habe keinen neueren Code; früheren Stand wiederherstellen
welcome-restoring = Wird wiederhergestellt …
welcome-restore-stopped = Stellen Sie erneut aus derselben Datei wieder her, um den Rest zu erhalten.
welcome-restored-holds = Inhalt: { $people }, { $reviews }, { $answers } und { $files }
welcome-restored = „{ $name }“ ist wiederhergestellt. Dieses Gerät gehört jetzt zu { $me }
welcome-restored-files =
    { $n ->
        [one] { $n } angehängte Datei
       *[other] { $n } angehängte Dateien
    }
welcome-restored-latest = Die letzte Änderung in dieser Kopie ist vom { $time }
welcome-restored-missing =
    { $n ->
        [one] { $n } angehängte Datei fehlt noch
       *[other] { $n } angehängte Dateien fehlen noch
    }
welcome-restored-missing-sync = Gleichen Sie mit den anderen ab oder stellen Sie eine weitere Sicherung wieder her
welcome-restored-missing-alone = Falls Sie eine weitere Sicherung haben, stellen Sie auch diese wieder her
welcome-restored-code = Derselbe Wiederherstellungscode gilt weiter
welcome-restored-damaged = Einige Dateien dieser Kopie sind nicht lesbar, daher können die letzten Änderungen fehlen
welcome-restored-incomplete = Einige Änderungen fehlen, weil Dateien dieser Kopie beschädigt oder noch nicht angekommen sind
welcome-restored-incomplete-next = Entfernen Sie Ihr früheres Gerät erst, wenn die Änderungen angekommen sind. Sonst zählen sie nicht
welcome-restored-locked = Die neuesten Änderungen fehlen: Dieser Wiederherstellungscode öffnet sie nicht, er wurde also vermutlich ersetzt
welcome-restored-locked-next = Falls Sie einen neueren Code haben, wiederholen Sie die Wiederherstellung damit
welcome-restored-next-alone = Ist Ihr früheres Gerät verloren, entfernen Sie es in Ihrer Zeile unter „Gemeinsam bewerten“
welcome-restored-next = Ist Ihr früheres Gerät verloren, gleichen Sie zuerst mit den anderen ab und entfernen es dann in Ihrer Zeile unter „Sammeln“
welcome-example-being-made = Das Beispiel wird auf diesem Computer angelegt (etwa 30 Sekunden)
welcome-recovered = Der Code stimmt. Sie gehören zur Leitung von „{ $name }“
welcome-restored-invited = Laden Sie { $names } erneut ein: Frühere Einladungen erreichen diesen Computer nur per E-Mail
welcome-restored-passphrase = Falls Sie eine Passphrase hatten, legen Sie sie erneut fest
