# people

people-under-way = Ein Abgleich läuft gerade
people-sync-now = Jetzt abgleichen
people-backup = Sicherung
people-status-damage = Beschädigte Daten gefunden
people-status-check-device = Neues Gerät prüfen
people-status-key-pending = Neuer Schlüssel noch unbestätigt
people-status-network-problem = Netzproblem
people-recorded-by = erfasst von { $names }
people-recorded-by-any = antwortet über die Moderation
people-words-about = Lesen Sie einander die Wörter vor. Stimmen sie überein, ist die Verbindung sicher.
people-words = Prüfwörter: { $words }
people-accept = Aufnehmen
people-folder-copy-steps = Anleitung kopieren
people-folder-steps = Anleitung
people-folder-choose-shared = Geteilten Ordner wählen
people-folder-choose-backup = Sicherungsordner wählen
people-folder-choosing = Die Ordnerauswahl ist geöffnet
people-folder-adding = Der Ordner „{ $name }“ wird eingerichtet
people-folder-syncing = Abgleich mit dem Ordner läuft
people-folder-nothing-new = Nichts Neues im Ordner
people-folder-moved = { $n ->
    [one] Ordner: { $n } Änderung empfangen, { $sent } gesendet
   *[other] Ordner: { $n } Änderungen empfangen, { $sent } gesendet
}
people-folder-shared = Geteilter Ordner
people-folder-locate = Ordner erneut wählen
people-folder-retry = Erneut versuchen
people-folder-show-name = „{ $name }“ im Dateimanager zeigen
people-folder-skipped = { $n ->
    [one] { $n } Datei wurde übersprungen
   *[other] { $n } Dateien wurden übersprungen
}
people-folder-skipped-more = und { $n } weitere
people-folder-remove-name = „{ $name }“ nicht mehr verwenden
people-folder-remove = Nicht mehr verwenden
people-write-bundle = Als Datei speichern
people-address-none = Dieses Gerät hat noch keine Adresse
people-address-here = Dieses Gerät
people-copy-address = Adresse kopieren
people-address = Die Adresse
people-address-other = Adresse eines anderen Geräts
people-address-hint = Steht auf dem anderen Gerät an dieser Stelle. Nur nötig, wenn sich die Geräte nicht finden
people-address-wrong = Die Adresse ist ungültig
people-connect = Verbinden

people-left = ausgetreten am { $day }
people-removed = entfernt von { $by } am { $day }
people-stranded-gone = Von { $by }, inzwischen nicht mehr dabei
people-here = hier
people-online = online
people-online-way = online, { $way }
people-seen = zuletzt gesehen { $ago }
people-never = noch nie mit diesem Gerät verbunden
people-without-device = hat kein Gerät
people-has-everything = Hat alles
people-has-lacks = { $n ->
    [one] { $n } Änderung von hier fehlt
   *[other] { $n } Änderungen von hier fehlen
}
people-has-unknown = Stand unbekannt
people-has-gone = Nicht mehr dabei
people-device-here = dieses Gerät
people-device-has-everything = { $there }, hat alles
people-unreachable-off = Das Netz ist aus: kein anderes Gerät erreicht dieses.
people-unreachable-loopback = Nur Programme auf diesem Computer erreichen dieses Gerät.
people-unreachable-none = Dieses Gerät ist in keinem Netz: kein anderes erreicht es.
people-unreachable-relay = Das Relay ist nicht verbunden: nur Geräte in diesem Netz erreichen dieses.

people-way-this-machine = dieser Computer
people-way-same-network = gleiches Netz
people-way-direct = direkt
people-way-relay = über ein Relay

people-code = Wiederherstellungscode
people-code-hint = 28 Buchstaben und Ziffern in Vierergruppen
people-code-first = Geben Sie zuerst den Code ein
people-role-first = Wählen Sie zuerst eine Rolle

people-less = Weniger zeigen zu { $name }
people-more = Mehr zeigen zu { $name }
people-revoke-name = { $device } von { $name } entfernen
people-add-device = Eigenes Gerät hinzufügen
people-device = Gerät
people-mail-of = Adresse für Anfragen an { $name }
people-mail-save = Adresse von { $name } speichern
people-name-now = Aktueller Name
people-sync = Abgleich
people-rename = Umbenennen
people-device-invited = Eingeladen, gilt bis { $day }

people-deed-role = Rolle ändern
people-deed-leave = Verlassen
people-deed-remove = Entfernen
people-deed-revoke = Entfernen
people-deed-back = Neu einladen
people-deed-take-over = Zu Muster einladen
people-role-already = Die bisherige Rolle
people-role-title-me = Ihre Rolle ändern?
people-role-title = Rolle von { $name } ändern?
people-role-follows = Was die Person schon lesen konnte, behält sie.
people-role-button = Rolle zuweisen
people-leave-title = „{ $name }“ verlassen?
people-leave-button = Jetzt verlassen
people-remove-title = { $name } entfernen?
people-remove-means = Die Person erhält nichts Neues, behält aber, was sie schon hat.
people-remove-guest-means = Abgeschlossene Durchgänge bleiben unverändert.
people-keep-answers = Antworten behalten
people-take-out = Antworten ausschließen
people-deed-exclude-only = Antworten ausschließen
people-exclude-title = Die Antworten von { $name } ausschließen?
people-remove-button = { $name } entfernen
people-revoke-title-me = Eigenes Gerät „{ $device }“ entfernen?
people-revoke-title = „{ $device }“ von { $name } entfernen?
people-revoke-means = Das lässt sich nicht rückgängig machen.
people-syncing-first = Zuerst wird abgeglichen
people-unsynced = Nicht Abgeglichenes zählt womöglich nicht
people-step-left = Ein Schritt fehlt noch
people-details = Details
people-revoke-button = Jetzt entfernen
people-back-title = { $name } neu einladen?
people-back-means = Wenn alle Geräte verloren sind: { $name } kommt zurück wie zuvor, mit allen Antworten.
people-back-words =
    Wer die Einladung hat, kann den Beitritt als { $name } anfragen. Vor der Aufnahme vergleichen Sie sechs Wörter.
people-back-once = Die Einladung gilt 7 Tage und ist einmal verwendbar.
people-back-marked = Freigaben von diesem Computer nennen, wer ihn aufgenommen hat, außer { $name } bestätigt ihn auf einem anderen.
people-back-button = Einladung erstellen
people-recover-means = Mit dem Code gehören Sie zur Leitung und öffnen alle Antworten. Alle Mitglieder sehen, wer zur Leitung gehört.
people-replace-code-title = Einen neuen Wiederherstellungscode erstellen?
people-replace-code-means = Der alte Code öffnet dann nur noch frühere Kopien.
people-replace-code-button = Neuen Code erstellen
people-waiting = Wartet auf Sie
people-waiting-approve = Bestätigen
people-waiting-words = Nur annehmen, wenn das Gerät dies zeigt:
people-waiting-late = Hat „{ $review }“ nach dem Ende des Sammelns beantwortet.
people-waiting-work = Die Arbeit kam nach einer Entfernung oder einem Rollenwechsel an.
people-waiting-guest = Möchte in Muster antworten.
people-waiting-device = Möchte ein Gerät hinzufügen.
people-waiting-role = Möchte als { $role } beitreten.
people-waiting-withdrawn = Die Einladung für { $name } wurde zurückgezogen oder stammt von einem entfernten Gerät.
people-waiting-used = Die Einladung für { $name } wurde schon verwendet, also vielleicht weitergeleitet.
people-waiting-other-name = Die Einladung galt { $name }.
people-waiting-namesake = Ein Mitglied heißt bereits so.
people-waiting-stale = Die Einladung ist älter als 60 Tage.
people-waiting-inviter = Eingeladen von { $name }.
people-waiting-decline = Ablehnen
people-waiting-show = Anzeigen
people-old-computer = Ist der frühere Computer von { $name }, „{ $device }“, nicht mehr da?
people-old-computer-means = Wurde er ersetzt, verloren oder gelöscht, entfernen Sie ihn, damit er keine neuen Antworten erhält.
people-old-computer-gone = Nicht mehr da
people-old-computer-kept = Noch in Gebrauch
people-deed-new-computer = Neuen Computer einladen
people-new-computer-title = Neuen Computer von { $name } einladen?
people-new-computer-means = { $name } behält die bisherigen Antworten. Nach der Aufnahme fragt Muster, ob der alte Computer noch da ist.
