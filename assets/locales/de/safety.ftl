# Backups, the recovery code, and the protection of this device's key.

safety-label-missing = Sicherungsordner fehlt
safety-label-failed = Sicherung fehlgeschlagen
safety-label-behind = Sicherung steht aus
safety-label-backed-up = Gesichert
safety-label-cloud = Datenordner in { $service }
safety-label-plain-key = Schlüssel ungeschützt

safety-code = Der Wiederherstellungscode von „{ $name }“ ist noch nicht notiert; ohne ihn lässt sich keine Sicherung öffnen
safety-only-here = „{ $name }“ ist nur auf diesem Gerät
safety-missing = „{ $name }“ wird nicht gesichert: Der Ordner { $path } fehlt
safety-too-slow = „{ $name }“ wird nicht gesichert: Der Ordner { $path } antwortet nicht
safety-failed = „{ $name }“ wird in { $path } nicht gesichert: { $why }
safety-failed-remedy = Schließen Sie den Datenträger an oder starten Sie den Cloud-Dienst. Die Sicherung läuft dann automatisch weiter
safety-behind = Die letzten Änderungen von „{ $name }“ sind noch nicht in { $path }; sie folgen binnen fünf Minuten
safety-backed-up = „{ $name }“ ist in { $path } gesichert
safety-cloud = Der Datenordner liegt in { $service }; der Dienst kopiert die Schlüssel dieses Geräts und kann geöffnete Dateien beschädigen
safety-cloud-remedy = Beenden Sie Muster und verschieben Sie den Datenordner auf einen lokalen Datenträger. Nutzen Sie den Cloud-Ordner stattdessen für die Sicherung
safety-plain-key = Der Schlüssel von „{ $name }“ ist eine ungeschützte Datei: Wer den Datenträger stiehlt, kann die Antworten lesen und in Ihrem Namen handeln

safety-code-in-folder = Der Wiederherstellungscode darf nicht in { $path } liegen, zusammen mit den Daten, die er öffnet
safety-code-in-folder-remedy = Bewahren Sie ihn auf Papier, in einem Passwortmanager oder auf einem anderen Datenträger auf
safety-no-keychain = Der Schlüssel bleibt ungeschützt, weil der Schlüsselbund dieses Computers gesperrt ist oder fehlt
safety-no-keychain-remedy = Versuchen Sie es erneut, oder setzen Sie unter „Abgleich und Sicherung“ eine Passphrase
safety-keychain-locked = Der Schlüssel dieser Organisation liegt im Schlüsselbund; dieser ist gesperrt oder hat ihn nicht mehr
safety-keychain-locked-remedy = Entsperren Sie den Schlüsselbund und versuchen Sie es erneut. Ist er verloren, gibt die Leitung den Wiederherstellungscode ein; andere Mitglieder entfernen die Organisation hier und bitten um eine neue Einladung
safety-keychain-title = Organisation mit Schlüssel im Schlüsselbund
safety-keychain-folder = Ordner: { $path }

safety-title = Sicherung einrichten
safety-about = Geht dieser Computer verloren, stellen Sie „{ $name }“ mit einer Sicherung und dem Wiederherstellungscode wieder her. Jede Organisation braucht ihre eigenen.
safety-code-about = Sie brauchen ihn, wenn Sie diesen Computer oder den Zugang dazu verlieren. Bewahren Sie ihn anderswo auf: Sobald Sie ihn haben, vergisst Muster ihn.
safety-code-print = Drucken
safety-code-page-title = Muster: Wiederherstellungscode für „{ $name }“
safety-code-page-about = Starten Sie Muster auf dem neuen Computer, wählen Sie „Wiederherstellungscode nutzen“ und geben Sie diesen Code ein. Dazu brauchen Sie eine Datei aus Ihrem Team oder eine Sicherung. Bewahren Sie diese Seite sicher auf.
safety-folder-title = Sicherungsordner
safety-folder-about = Muster hält eine verschlüsselte Kopie aktuell: in einem Cloud-Ordner, auf einer Netzfreigabe oder einem anderen Datenträger.
safety-folder-choose = Sicherungsordner wählen
safety-folder-other = Anderen Ordner wählen
safety-folder-none = Diesen Ordner nicht verwenden
safety-key-title = Dieses Gerät schützen
safety-key-keychain = Schlüsselbund
safety-key-keychain-about = Die Daten der Organisation öffnen sich nach der Anmeldung von selbst, aber nicht von einem gestohlenen Datenträger.
safety-key-passphrase-about = Muster fragt bei jedem Start danach. Wer sie vergisst, braucht den Wiederherstellungscode oder eine neue Einladung.
safety-key-plain = Keiner
safety-key-plain-about = Wer den Datenordner lesen kann, kann auch die Antworten lesen und in Ihrem Namen handeln.
safety-passphrase-new = Neue Passphrase
safety-passphrase-again = Passphrase wiederholen
safety-passphrase-short = Geben Sie eine Passphrase mit mindestens { $n } Zeichen ein
safety-passphrase-differs = Die Passphrasen stimmen nicht überein
safety-start = Sicherung starten
safety-done = Fertig
safety-later = Nicht jetzt
safety-working = Wird gespeichert…
safety-open = Schlüssel dieses Geräts schützen

safety-left-erased = Gelöschte Inhalte befinden sich noch auf diesem Gerät
safety-left-key = Eine ungeschützte Kopie des Schlüssels befindet sich noch auf diesem Gerät
safety-left-drafts = Alte E-Mail-Entwürfe befinden sich noch unverschlüsselt auf diesem Gerät
safety-left-new-keys = Schlüssel für andere Mitglieder wurden nicht gespeichert; eine Änderung des Zugriffs ist daher unvollständig
safety-left-delete = Das Löschen ist bei { $path } fehlgeschlagen: { $why }. Schließen Sie Programme, die darauf zugreifen, und prüfen Sie die Berechtigungen. Muster versucht es erneut
safety-left-write = { $path } kann nicht geschrieben werden: { $why }. Schließen Sie Programme, die darauf zugreifen, und prüfen Sie den freien Speicherplatz. Muster versucht es erneut

safety-label-code-needed = Sicherung braucht den Code
safety-label-partly = Sicherung unvollständig
safety-label-for-owner = Kopie für die Leitung
safety-code-needed = Die Sicherung von „{ $name }“ in { $path } braucht den aktuellen Wiederherstellungscode; er wurde auf einem anderen Gerät erzeugt und hier noch nicht eingegeben
safety-partly = Die Sicherung in { $path } stellt „{ $name }“ wieder her, bis auf Antworten in { $reviews }: Der Wiederherstellungscode kann sie nicht öffnen
safety-for-owner = Die Kopie von „{ $name }“ in { $path } lässt sich nur mit dem Wiederherstellungscode der Leitung wiederherstellen
safety-keychain-enter = Wiederherstellungscode eingeben
safety-keychain-enter-about = Dieses Gerät erhält einen neuen Schlüssel und behält Daten und Ordner. Entwürfe und ungespeicherter Text bleiben nicht erhalten.
safety-in-order = In Ordnung
safety-no-backup = Noch keine
safety-set-up = Einrichten
safety-change-backup = Sicherung ändern
safety-change-folder = Geteilten Ordner ändern
safety-code-not-written = Noch nicht notiert
safety-code-show = Code anzeigen
safety-code-written = Gedruckt, gespeichert oder kopiert
safety-code-elsewhere = Auf einem anderen Gerät erstellt
safety-code-replace = Ersetzen
safety-show-dispute = Konflikt der Leitung anzeigen
safety-add-backup = Weitere Sicherung hinzufügen
safety-code-lacking = Sie brauchen einen eigenen Wiederherstellungscode. Der letzte gehörte einem früheren Mitglied der Leitung.
safety-code-once-more = Wiederherstellungscode nötig
safety-code-save-title = Auf einem USB-Stick oder in der Cloud speichern
safety-code-overdue = Ihr Wiederherstellungscode liegt bisher nur auf diesem Computer.
safety-help-restore = Beim Wiederherstellen helfen
safety-copy-folder = { $path } enthält alles, und Ihr Wiederherstellungscode öffnet es.
safety-copy-shared = { $path } enthält alles, und der Computer von { $name } öffnet es. Für einen erneuten Beitritt brauchen Sie eine neue Einladung.
safety-copy-device = Der Computer „{ $device }“ von { $name } hatte am { $day } alles. Für eine Rückkehr brauchen Sie eine neue Einladung oder den Wiederherstellungscode.
safety-copy-none = Nur von dieser Kopie ist bekannt, dass sie sich öffnen lässt. Ihr ganzer Inhalt kann endgültig verloren gehen.
safety-copy-behind = Von keiner anderen Kopie ist bekannt, dass sie die letzten Änderungen und Dateien hat. Sie können endgültig verloren gehen.
safety-remove-code = Der Wiederherstellungscode liegt bisher nur auf diesem Gerät und würde vernichtet: Keine Sicherung ließe sich je wieder öffnen.
safety-remove-drafts = { $n ->
    [one] { $n } Antwort, die Sie nicht gesendet haben, ginge verloren.
   *[other] { $n } Antworten, die Sie nicht gesendet haben, gingen verloren.
}
safety-no-copy = Von „{ $name }“ ist keine andere Kopie bekannt, die Sie wiederherstellen könnten
safety-set-passphrase = Passphrase festlegen
safety-code-take-first = Drucken, speichern oder kopieren Sie zuerst den Code
safety-label-local = Sicherung auf diesem Computer
safety-local = Die Sicherung von „{ $name }“ in { $path } liegt auf diesem Computer und geht mit ihm verloren, wenn kein anderes Programm den Ordner kopiert
safety-local-remedy = Wählen Sie einen Cloud-Ordner, eine Netzwerkfreigabe oder einen anderen Datenträger
safety-copy-unreachable = { $path } ist nicht erreichbar; die letzte Arbeit kann daher endgültig verloren gehen. Verbinden Sie den Ordner zuerst.
