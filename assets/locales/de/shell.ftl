# Was um jede Seite steht: Banner, Statuszeile, Überlagerungen, Meldungen.

shell-muster = Muster
shell-back = Zurück
shell-workspace-menu = Menü der Organisation
shell-review-menu = Menü des Durchgangs
shell-show-review = { $title } anzeigen
shell-my-devices = Personen und Geräte
shell-count = { $n }/{ $of }
shell-step-left = noch { $n }
shell-read-only = Schreibgeschützt geöffnet: { $why }
shell-out = Dieses Gerät gehört nicht mehr zur Organisation. { $why }.
shell-removed = { $device } meldet, dass dieses Gerät aus der Organisation entfernt wurde. Ihre Änderungen erreichen die anderen nicht mehr.
shell-demo-status = Sie sind { $name }. { $status }.
shell-demo-offline = { $name } ist offline. Gehen Sie in beiden Fenstern online, um die Arbeit zusammenzuführen.
shell-demo-go-offline = Offline gehen
shell-demo-go-online = Online gehen
shell-demo-open = Fenster öffnen
shell-demo-failed = Das andere Fenster ließ sich nicht anzeigen
shell-example = Dies ist das Beispiel: erfundene Personen, keine Daten von Ihnen.
shell-example-remove = Beispiel entfernen
shell-no-relay = Relay nicht verbunden
shell-status = Status: { $status }

shell-relay-address = Relay-Adresse
shell-relay-address-hint = https://relay.example.org
shell-relay-token = Token
shell-relay-token-keep = Leer lassen, um das bisherige zu behalten
shell-relay-token-hint = Falls erforderlich
shell-relay-address-missing = Geben Sie zuerst die Adresse ein
shell-relay-wrong = Ungültiges Relay
shell-relay-open = Das Token wird unverschlüsselt übertragen

shell-recovery-dialog = Wiederherstellungscode
shell-recovery-title = Ihr Wiederherstellungscode
shell-recovery-about = Dieser Code öffnet ab jetzt Ihre Sicherungen und wird nur einmal gezeigt. Bewahren Sie ihn auf Papier und getrennt von ihnen auf.
shell-recovery-done = Code ist notiert
shell-recovery-save = Als Datei speichern
shell-recovery-saved = Der Wiederherstellungscode steht in { $path }
shell-recovery-saved-means = Verschieben Sie die Datei von diesem Gerät an einen sicheren Ort
shell-copy = Kopieren

shell-guides = Anleitungen
shell-guides-back = Zurück zu den Tasten
shell-keys-dialog = Hilfe und Tasten
shell-keys-title = { $page }: Hilfe und Tasten
shell-keys-on = Auf { $page }
shell-keys-none = Diese Seite hat keine eigenen Tastenkürzel.
shell-keys-tab = Tab springt zum nächsten Element, die Leertaste löst es aus.
shell-keys-anywhere = Überall
shell-keys-more = Jeder Befehl steht auch in der Palette. „muster util man“ gibt all das auf Englisch aus.
shell-close = Schließen


shell-default-looks = Muster verwendet die Standardeinstellungen
shell-default-looks-why = Grund: { $why }. Ihre Daten sind nicht betroffen
shell-not-closed = Muster wurde zuletzt nicht ordnungsgemäß beendet
shell-not-closed-means = Ihre Daten sind sicher: Alles, was als gespeichert angezeigt wurde, ist erhalten. In den Einstellungen können Sie einen Supportbericht speichern
shell-stopped-why = die Speicherfunktion von Muster ist ausgefallen
shell-stopped = Ein Teil von Muster ist unerwartet ausgefallen
shell-stopped-remedy = Ihre Daten sind bis zum letzten „Hier gespeichert“ erhalten. Starten Sie Muster neu
shell-joined = { $name } ist beigetreten
shell-asks-to-join = { $name } möchte beitreten
shell-asks-remedy = Entscheiden Sie unter „Sammeln“
shell-work-is-saved = Ihre Arbeit ist gespeichert
shell-copied = Kopiert: { $what }
shell-asked-changed = Die Fragenauswahl wurde für alle geändert
shell-no-change = Hier lässt sich nichts ändern
shell-not-now = { $what }: nicht verfügbar
shell-all-check-out = Alle { $n } Änderungen sind verifiziert
shell-undone = Rückgängig: { $what }
shell-redone = Wiederhergestellt: { $what }
shell-changed-text = { $question }: Notiz und Nachweise zurückgesetzt
shell-undone-answer = { $question }: wieder { $value }
shell-redone-answer = { $question }: wieder { $value }
shell-undone-agreed = Rückgängig: die vereinbarte Antwort auf { $question }
shell-redone-agreed = Wiederhergestellt: die vereinbarte Antwort auf { $question }
shell-again = { $keys } stellt es wieder her
shell-nobody-reached = Kein Gerät war erreichbar
shell-nothing-new = Nichts Neues auf beiden Seiten
shell-moved = { $received } Änderungen empfangen, { $sent } gesendet

shell-no-font = Für einige Zeichen fehlt auf diesem Computer eine Schriftart
shell-no-font-remedy = Die Zeichen bleiben erhalten und sind auf anderen Computern sichtbar. Installieren Sie eine Schriftart wie Noto, um sie hier zu sehen

shell-find-read-as = Lesen als NIST CSF, ISO 27001 und andere
shell-find-read-as-synonyms = Zuordnungstabelle, Mapping, Crosswalk, read as
shell-find-edit-review-synonyms = Durchgang umbenennen, Bewertung umbenennen, Titel, Geltungsbereich, Termin
shell-find-remove-review-synonyms = Durchgang löschen, Durchgang entfernen, Probelauf, Test
shell-find-question = Frage
shell-find-action = Maßnahme
shell-find-review = Durchgang
shell-find-workspace = Organisation
shell-no-match = Keine Treffer
shell-text-not-stored = Ihr ungespeicherter Text kann auf diesem Gerät nicht gesichert werden
shell-settings-not-saved = Ihre Einstellungen können nicht gespeichert werden
shell-not-stored-remedy = Die Änderungen gehen beim Beenden verloren. Prüfen Sie den freien Speicherplatz und die Berechtigungen des Datenordners
shell-history = Verlauf
