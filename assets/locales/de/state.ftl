# Wie ein Arbeitsbereich mit anderen steht und wie weit das Netz reicht.

state-saved = Hier gespeichert
state-receiving = Änderungen werden empfangen, noch { $n }
state-saving = Wird gespeichert
state-read-only = Nur lesen: { $why }
state-folder-current = geteilter Ordner aktuell
state-folder-behind = geht binnen 5 Minuten in den geteilten Ordner
state-folder-problem = geteilter Ordner nicht verfügbar
state-folder-skipped = { $n ->
    [one] { $state } ({ $n } Datei übersprungen)
   *[other] { $state } ({ $n } Dateien übersprungen)
}
state-go-out-later = { $n ->
    [one] { $n } Änderung wird später gesendet
   *[other] { $n } Änderungen werden später gesendet
}
state-only-here = { $n ->
    [one] { $n } Änderung nur hier
   *[other] { $n } Änderungen nur hier
}
state-same-result = Gleiches Ergebnis auf { $n } von { $of } Geräten
state-up-to-date = { $n } von { $of } Geräten aktuell
state-last-synced = Zuletzt abgeglichen am { $day }
state-device-same = Gleiches Ergebnis
state-device-current = Aktuell
state-device-lacks-files = Anhänge fehlen
state-device-unconfirmed = Noch nicht bestätigt
state-route-here = Dieser Computer
state-route-direct = Direkt
state-route-relay = Über ein Relay
state-route-folder = Geteilter Ordner
state-route-none = Nicht verbunden
state-just-now = gerade eben
state-minutes-ago = { $n ->
    [one] vor { $n } Minute
   *[other] vor { $n } Minuten
}
state-hours-ago = { $n ->
    [one] vor { $n } Stunde
   *[other] vor { $n } Stunden
}
state-days-ago = { $n ->
    [one] vor { $n } Tag
   *[other] vor { $n } Tagen
}
state-on-day = am { $day }

state-mode-off = Aus
state-mode-lan = Dieses Netz
state-mode-lan-means = Für Personen im selben Büro.
state-mode-relay = Eigenes Relay
state-mode-relay-means = Wenn Ihre Organisation eines betreibt.
state-mode-public = Öffentliche Relays
state-mode-public-means = Betrieben von der Firma n0, ohne Gewähr. Sie sehen Adressen, nie den Inhalt.
state-mode-loopback = Dieser Computer
state-switches = Abgleich
state-direct = Direkt, von überall
state-direct-lan = Direkt, nur in diesem Netz
state-direct-means = Über ein öffentliches Relay finden sich Ihre Computer; es sieht ihre Adressen, nie den Inhalt.
state-direct-options = Eigenes Relay oder nur dieses Netz
state-direct-continue = Weiter
state-direct-save = Für alle verwenden
state-direct-change = Ändern
state-direct-change-name = Ändern, wie sich Geräte verbinden
state-direct-change-means =
    Wählen Sie ein anderes Relay, bleibt das alte 30 Tage in Gebrauch. Ohne Relay erhält, wer jetzt offline ist, diese Änderung
    per Ordner, per Datei oder in Ihrem Netz.
state-direct-off-means = Die Geräte gleichen dann nur per Ordner oder Datei ab. Nur so erfahren sie auch, dass Sie es wieder einschalten.
state-with-no-relay = Ohne Relay
state-with-public = Mit einem öffentlichen Relay
state-with-relay = Mit dem Relay { $url }
state-move-until = Das alte Relay bleibt bis { $day } in Gebrauch.
state-move-end = Jetzt ausschalten
state-move-end-title = Das alte Relay für alle ausschalten?
state-move-end-means = Wer es noch verwendet, braucht die Änderung dann per E-Mail. Offene Einladungen müssen Sie erneut senden.
state-move-email = Änderung per E-Mail senden
state-move-pending = Relay-Änderung nicht bei allen
state-move-members = { $n ->
    [one] { $names } hat noch nicht zum neuen Relay gewechselt.
   *[other] { $names } haben noch nicht zum neuen Relay gewechselt.
}
state-move-invited = { $n ->
    [one] Die Einladung für { $names } führt zum alten Relay; eine neue Einladung führt zum neuen.
   *[other] Die Einladungen für { $names } führen zum alten Relay; neue Einladungen führen zum neuen.
}
state-folder-switch = Auch über einen geteilten Ordner
state-folder-switch-means = Für Personen, die nie gleichzeitig online sind.
state-folder-off-means = Kein Gerät nutzt den geteilten Ordner mehr. Die Dateien bleiben.
state-turn-off-title = Für alle ausschalten?
state-turn-off = Ausschalten
state-ask-folder = Ihr Team gleicht über den geteilten Ordner „{ $name }“ ab.
state-ask-public = Ihr Team verbindet sich über ein öffentliches Relay. Es sieht die Adresse Ihres Computers, nie den Inhalt.
state-ask-relay = Ihr Team verbindet sich über das Relay { $url }. Es sieht die Adresse Ihres Computers, nie den Inhalt.
state-ask-locate = Ordner suchen
state-ask-allow = Auf diesem Computer erlauben
state-ask-decline = Hier nicht verwenden
state-relay-learns = Sie sehen die IP-Adresse dieses Geräts und wann es mit welchen Geräten abgleicht, aber nie den Inhalt.
state-public-relays = Die Firma n0 betreibt die öffentlichen Relays in Amerika, Europa und Asien, ohne Garantie.
state-open-relay =
    Die Adresse beginnt mit http: Wer den Verkehr mitliest, sieht das Token, aber nicht die ausgetauschten Daten.
    Verwenden Sie außerhalb Ihres eigenen Netzes https.
state-relay-connecting = Verbindung zum Relay wird aufgebaut…
state-relay-connected = Online: das Relay ist verbunden
state-switch-on = Die Leitung kann es unter „Abgleich und Sicherung“ einschalten
state-join-again = Treten Sie mit einer Einladung bei. Eine Sicherung oder Übergabe öffnet sich mit ihrem Wiederherstellungscode
state-stays-readable = Gespeicherte Daten bleiben lesbar
state-muster-file = Wählen Sie eine Datei, die mit Muster erstellt wurde
state-bundle-words = Geben Sie die Passphrase der Datei ein
state-bundle-smaller = Speichern Sie unter „Sammeln“ in der Zeile einer Person eine Datei nur für sie
state-bundle-elsewhere = Öffnen Sie die zugehörige Organisation und wählen Sie die Datei dort
state-undo-my-answer = eigene Antwort
state-undo-my-answers = { $n } eigene Antworten
state-undo-answers-of = { $n ->
    [one] eine Antwort von { $name }
   *[other] { $n } Antworten von { $name }
}
state-undo-answers-of-several = die Antworten mehrerer Personen
state-undo-assignment = eine Zuteilung
state-undo-asked-to-sign = wer um Freigabe gebeten ist
state-undo-role = eine Rolle
state-undo-name = der Name „{ $name }“
state-undo-due = die Frist
state-undo-removed-review = das Entfernen eines Durchgangs
state-undo-restored-review = das Wiederherstellen eines Durchgangs
state-undo-target = ein Ziel
state-undo-baseline = die Fragenauswahl
state-undo-fact = eine Kennzahl
state-undo-settings = { $n } Einstellungen
state-undo-agreed = eine vereinbarte Antwort
state-undo-agreed-many = { $n } vereinbarte Antworten
state-undo-plan = eine Änderung am Maßnahmenplan
state-undo-action = eine neue Maßnahme
state-undo-actions = { $n } neue Maßnahmen
state-undo-field-title = der Titel einer Maßnahme
state-undo-field-description = die Beschreibung einer Maßnahme
state-undo-field-origin = der Anlass einer Maßnahme
state-undo-field-review = der Durchgang einer Maßnahme
state-undo-field-node = der Bezug einer Maßnahme
state-undo-field-owner = die Zuständigkeit für eine Maßnahme
state-undo-field-due = die Frist einer Maßnahme
state-undo-field-cost = die Kosten einer Maßnahme
state-undo-field-status = der Status einer Maßnahme

state-busy = Muster ist ausgelastet
state-busy-remedy = Versuchen Sie es gleich noch einmal; nichts wurde geändert

state-folder-moved = geteilter Ordner verlegt
state-backup-emptied = Sicherung war unvollständig
state-uncollected = Antworten nicht abgeholt
state-silent = { $n ->
    [one] nichts von { $n } Person
   *[other] nichts von { $n } Personen
}
state-copy-online = Gerätekopie ist online
state-copy-online-means = Ein anderer Computer nutzt eine Kopie dieser Gerätedaten. Beenden Sie Muster dort. Ist es nicht Ihrer, lassen Sie dieses Gerät entfernen.
state-undo-people = das Hinzufügen von Personen
state-direct-suggested = Über das Relay { $url } Ihrer IT finden sich Ihre Computer; es sieht ihre Adressen, nie den Inhalt.
state-direct-lan-only = Dieser Computer darf kein öffentliches Relay verwenden und gleicht daher nur im lokalen Netz ab.
state-token-members = { $n ->
    [one] { $names } hat das neue Token des Relays noch nicht.
   *[other] { $names } haben das neue Token des Relays noch nicht.
}
state-token-invited = Laden Sie { $names } erneut ein: Frühere Einladungen enthalten das alte Token.
