# Rat: was geschehen ist, und was nun zu tun ist.

advice-report-other = Wählen Sie ein anderes Format
advice-report-formats = Mögliche Formate: { $formats }
advice-report-template = Korrigieren Sie die Präsentation, oder verwenden Sie stattdessen das Design von Muster

advice-no-workspace-remedy = Antworten Sie bei einem neuen Computer auf die E-Mail und bitten Sie um eine neue Einladung. Eine eigene Sicherung oder eine Übergabe stellen Sie mit dem Wiederherstellungscode wieder her: `muster restore PATH`
advice-unopened = Die Daten dieser Organisation lassen sich nicht öffnen: { $why }
advice-unopened-remedy = Möglicherweise verwendet sie ein anderes Programm. Versuchen Sie es gleich noch einmal
advice-nothing-changed = Nichts wurde geändert
advice-ticket-refused-remedy = Bitten Sie um eine neue Einladung
advice-request-refused-remedy = Erstellen Sie eine neue Einladung, wenn die Person beitreten soll
advice-network-off-remedy = Schalten Sie es mit `muster config sync lan` ein
advice-other-version =
    Auf dem anderen Gerät läuft eine inkompatible Version von Muster
advice-other-version-remedy = Aktualisieren Sie Muster auf beiden Geräten
advice-network-broken-remedy = Ihre Arbeit ist auf diesem Gerät gespeichert und wird abgeglichen, sobald das Netz wieder verfügbar ist
advice-network-busy-remedy =
    Lassen Sie es laufen: Es gleicht Ihre Änderungen automatisch ab. Um von hier abzugleichen, beenden Sie es zuerst
advice-data-dir-remedy = Prüfen Sie, ob der Ordner existiert und Ihnen gehört, oder wählen Sie mit --data-dir einen anderen
advice-read-only-remedy = Gespeicherte Daten bleiben lesbar; siehe `muster doctor`
advice-no-randomness-remedy =
    Sichere Schlüssel setzen Zufallszahlen voraus. Starten Sie den Computer neu; besteht der Fehler weiter, verwenden Sie ihn nicht für Muster
advice-stopped-remedy = Starten Sie Muster neu

advice-newer-muster = Verwenden Sie eine neuere Version von Muster
advice-bundle-damaged = Kopieren Sie die Datei erneut oder bitten Sie um eine neue
advice-bundle-too-large = Exportieren Sie nur die fehlenden Änderungen: `muster export DATEI --for NAME`
advice-bundle-not-for-us = Ist dieses Gerät erst kürzlich beigetreten, bitten Sie um eine neue Datei. Andernfalls wurde es vielleicht entfernt: Fragen Sie die Leitung
advice-restore-no-copy = In diesem Ordner liegen keine Daten einer Organisation
advice-restore-no-copy-remedy = Wählen Sie eine Sicherungsdatei oder eine Kopie des Datenordners von Muster
advice-restore-incomplete = Diese Datei enthält nur die Änderungen, die einem Gerät fehlten
advice-restore-incomplete-remedy = Verwenden Sie eine Datei mit allen Änderungen. Jedes Mitglied kann eine erstellen
advice-restore-wrong-code = Dieser Wiederherstellungscode öffnet diese Sicherung nicht
advice-restore-wrong-code-remedy = Prüfen Sie, ob beide zur selben Organisation gehören. Sie brauchen den Code, der beim Erstellen der Sicherung galt
advice-restore-old-code = Dieser Wiederherstellungscode wurde ersetzt
advice-restore-old-code-remedy = Verwenden Sie den neueren Code. Dieser stellt nur einen früheren Stand wieder her und gibt keinen Zugang zu den Geräten der anderen
advice-restore-which-owner = Gehören Sie zur Leitung ({ $names }), oder übernehmen Sie?
advice-restore-which-owner-remedy = Geben Sie Ihren Namen so ein, wie er hier steht, oder kreuzen Sie an, dass Sie übernehmen
advice-restore-already-here = „{ $name }“ ist schon auf diesem Gerät
advice-restore-already-here-remedy = Um hier die Leitung zu übernehmen, verwenden Sie den Wiederherstellungscode unter „Abgleich und Sicherung“ oder mit `muster restore`
advice-restore-unreachable = Das Gerät unter dieser Adresse antwortet nicht
advice-restore-unreachable-remedy =
    Es ist vielleicht offline oder in einem anderen Netz, oder eine Firewall blockiert Muster. Bitten Sie das Mitglied,
    Muster mit eingeschaltetem Netz geöffnet zu lassen oder Ihnen eine Datei zu senden
advice-restore-refused = Das andere Gerät hat abgelehnt: { $why }
advice-bundle-no-admission = Importieren Sie zuerst die Datei, die Sie auf Ihre Beitrittsanfrage erhalten haben
advice-bundle-needs-passphrase = Fragen Sie den Absender nach der Passphrase
advice-check-words = Prüfen Sie die Passphrase, auch Großschreibung und Leerzeichen
advice-longer-words = Verwenden Sie mindestens zehn Zeichen, am besten vier oder mehr Wörter
advice-bundle-other-workspace = Wählen Sie die Organisation mit --org
advice-report-this = Bitte melden Sie den Fehler unter { $url }
advice-bug-remedy = Starten Sie Muster neu und versuchen Sie es noch einmal

advice-file-not-here = Sie wird geladen, sobald ein Gerät mit der Datei verbunden ist. Sie können sie auch per Abgleichsdatei anfordern
advice-file-too-large = Hängen Sie einen Link oder nur die relevanten Seiten an
advice-file-over-quota = Hängen Sie Links oder kleinere Dateien an
advice-file-damaged = Sie wird vom nächsten Gerät, das sie hat, neu geladen
advice-file-wrong-key = Bitten Sie die Person, die Datei erneut anzuhängen
advice-file-full = Geben Sie Speicherplatz frei und versuchen Sie es erneut; alle Antworten sind gespeichert
advice-file-io-remedy = Prüfen Sie das Laufwerk; alle als gespeichert angezeigten Antworten wurden geschrieben

advice-io-full = Geben Sie Speicherplatz frei und versuchen Sie es erneut
advice-io-path = Prüfen Sie den Pfad und Ihre Zugriffsrechte
advice-io-in-use = ein anderes Programm hat die Datei geöffnet
advice-io-in-use-remedy = Schließen Sie sie dort und versuchen Sie es erneut
advice-store-full = Die letzte Änderung ist nicht gespeichert: das Laufwerk ist voll
advice-store-full-remedy = Geben Sie Speicherplatz frei und wiederholen Sie die Änderung; alle früheren sind gespeichert
advice-store-not-writable = Der Datenordner ist schreibgeschützt
advice-store-not-writable-remedy =
    Prüfen Sie, wem er gehört und ob das Laufwerk schreibgeschützt ist, oder verwenden Sie --data-dir
advice-store-damaged = Das Protokoll dieser Organisation ist beschädigt: { $what }
advice-store-damaged-remedy = Lesbare Daten bleiben erhalten. Gleichen Sie mit einem anderen Mitglied ab, um den Rest wiederherzustellen
advice-store-format = Die Daten dieser Organisation wurden von einer anderen Version von Muster geschrieben (Format { $found })
advice-store-format-remedy = Verwenden Sie die andere Version; diese lässt die Daten unverändert
advice-store-foreign = Im Datenordner liegt eine Datei, die nicht von Muster ist
advice-store-foreign-remedy = Verschieben Sie die Datei oder wählen Sie mit --data-dir einen anderen Ordner
advice-store-busy = Ein anderer Prozess schreibt noch in die Daten dieser Organisation
advice-store-busy-remedy = Versuchen Sie es gleich noch einmal. Bleibt es dabei, schließen Sie andere Fenster von Muster
advice-store-out-of-turn = Die letzte Änderung ist nicht gespeichert, ein Fehler im Protokoll: { $what }
advice-store-out-of-turn-remedy = Starten Sie Muster neu; alle früheren Änderungen sind gespeichert
advice-store-io = Laufwerksfehler: { $why }
advice-store-io-remedy = Prüfen Sie das Laufwerk; alles, was als gespeichert angezeigt wurde, ist geschrieben

advice-key-missing = Die Schlüsseldatei dieser Organisation fehlt
advice-key-restore = Stellen Sie sie aus einer Sicherung wieder her oder bitten Sie um eine Einladung für ein weiteres Gerät
advice-key-damaged = Die Schlüsseldatei dieser Organisation ist beschädigt
advice-key-newer-remedy = Verwenden Sie die Version, von der die Datei stammt, oder eine neuere
advice-key-locked = Die Schlüsseldatei dieser Organisation ist mit einer Passphrase geschützt
advice-key-locked-remedy =
    Verwenden Sie `--unlock -` und geben Sie die Passphrase über die Standardeingabe ein, oder setzen Sie
    MUSTER_PASSPHRASE_FILE auf eine Datei, die sie enthält
advice-key-wrong-remedy = Prüfen Sie die Passphrase, auch Großschreibung und Leerzeichen; nichts wurde geändert
advice-key-not-protected-remedy = Die Datei ist unverändert
advice-key-taken-remedy = Wählen Sie mit --data-dir einen anderen Datenordner
advice-key-io-remedy = Prüfen Sie, wem der Datenordner gehört und ob sein Laufwerk in Ordnung ist

advice-ticket-whole = Kopieren Sie den ganzen Einladungscode: ein Wort, das mit muster beginnt
advice-ticket-web = Öffnen Sie die Adresse im Browser und kopieren Sie die Einladung von dort
advice-ticket-damaged = Kopieren Sie die ganze Einladung erneut oder fordern Sie sie als Datei an
advice-address-whole = Kopieren Sie die ganze Zeile, die `muster serve` auf dem anderen Gerät ausgibt
advice-address-correct = Korrigieren Sie die Adresse oder kopieren Sie die Ausgabe von `muster serve` auf dem anderen Gerät
advice-relay-ask = Fragen Sie den Betreiber des Relays nach der Adresse
advice-relay-token = Kopieren Sie nur das Token, ohne Leerzeichen
advice-proxy-ask = Fragen Sie Ihre IT nach der Adresse des HTTP-Proxys. SOCKS und Konfigurationsskripte (PAC) werden nicht unterstützt
advice-proxy-name = Der Name des Proxys lässt sich nicht auflösen
advice-proxy-silent = Der Proxy antwortet nicht
advice-proxy-check =
    Prüfen Sie die Adresse in den Einstellungen oder mit `muster config proxy URL`. Außerhalb des Firmennetzes ist
    vielleicht kein Proxy nötig
advice-proxy-login = Der Proxy verlangt Benutzername und Passwort
advice-proxy-login-remedy =
    Geben Sie die Adresse als http://NAME:PASSWORT@HOST:PORT in den Einstellungen oder mit `muster config proxy -` ein
advice-proxy-refused = Der Proxy blockiert Verbindungen zum Relay
advice-proxy-refused-remedy = Bitten Sie Ihre IT, Adresse und Port des Relays freizuschalten. Verwenden Sie bis dahin einen geteilten Ordner
advice-relay-name = Der Name des Relays lässt sich nicht auflösen
advice-relay-name-remedy =
    Prüfen Sie die Adresse und das Netz. Nutzt Ihre Firma einen Proxy, geben Sie ihn in den Einstellungen oder mit
    `muster config proxy URL` ein
advice-relay-silent = Das Relay ist nicht erreichbar
advice-relay-silent-remedy =
    Prüfen Sie, ob die Adresse stimmt, das Relay läuft und keine Firewall es blockiert. Nutzt Ihre Firma einen Proxy,
    geben Sie ihn in den Einstellungen oder mit `muster config proxy URL` ein
advice-relay-other = Unter dieser Adresse antwortet kein Relay
advice-relay-other-remedy = Prüfen Sie Port und Protokoll (http oder https). Proxys und Firewalls, die den Datenverkehr prüfen, müssen WebSockets zulassen
advice-relay-certificate = Dieser Computer vertraut dem Zertifikat des Relays nicht
advice-relay-certificate-remedy =
    Bitten Sie Ihre IT, das Stammzertifikat der Firma auf diesem Computer zu installieren und Name und Datum im Zertifikat des
    Relays zu prüfen
advice-relay-version = Das Relay lehnt diese Version von Muster ab
advice-relay-version-remedy = Aktualisieren Sie Muster, oder lassen Sie das Relay aktualisieren. Bis dahin geht es per E-Mail
advice-relay-refused = Das Relay oder eine Firewall lehnt die Verbindung ab
advice-relay-refused-remedy = Bitten Sie Ihre IT, WebSockets zum Relay zu erlauben. Bis dahin geht es per E-Mail
advice-relay-down = Das Relay ist überlastet oder gestört
advice-relay-down-remedy = Muster versucht es weiter. Bis dahin geht es per E-Mail oder über einen geteilten Ordner
advice-relay-denied = Das Relay nimmt das Token nicht an
advice-relay-denied-remedy = Fragen Sie den Betreiber des Relays nach dem Token und geben Sie es zusammen mit der Adresse ein

advice-sync-unfinished = Der Abgleich wurde vorzeitig beendet
advice-sync-unfinished-remedy = Gleichen Sie erneut ab; empfangene Änderungen bleiben erhalten
advice-sync-interrupted = Die Verbindung brach ab, bevor alles ausgetauscht war: { $devices }
advice-sync-interrupted-remedy = Prüfen Sie, ob Muster dort läuft, und gleichen Sie erneut ab; empfangene Änderungen bleiben erhalten
advice-removal-unreached = Kein anderes Gerät war erreichbar
advice-removal-unsynced-me = { $reason }. Ihre nicht abgeglichenen Änderungen zählen nur, wenn die Leitung sie annimmt
advice-removal-unsynced-member = { $reason }. Nicht abgeglichene Änderungen von { $name } zählen nur, wenn die Leitung sie annimmt
advice-removal-unsynced-device = { $reason }. Seine nicht abgeglichenen Änderungen zählen nur, wenn die Leitung sie annimmt
advice-disconnect-left = { $who }: nicht mehr verbunden
advice-disconnect-left-remedy = Sie müssen nichts tun: Die Geräte verbinden sich automatisch wieder
advice-disconnect-stranger = { $who }: dieses Gerät ist dort nicht als Mitglied bekannt
advice-disconnect-stranger-remedy = Sind Sie gerade erst beigetreten, warten Sie, bis das andere Gerät abgeglichen hat. Fragen Sie sonst die Leitung
advice-disconnect-removed = { $who }: dieses Gerät gilt dort als aus der Organisation entfernt
advice-disconnect-removed-remedy = Die Daten auf diesem Gerät bleiben lesbar. War es ein Versehen, kann die Leitung mit `muster invite` neu einladen; `muster join` nennt dann die nächsten Schritte
advice-disconnect-flood = { $who }: dieses Gerät hat mehr gesendet, als das Protokoll erlaubt
advice-disconnect-forged = { $who }: dort kamen Änderungen an, die kein Mitglied signiert hat
advice-disconnect-forged-remedy = Prüfen Sie mit `muster verify`, ob das Protokoll auf diesem Gerät intakt ist
advice-disconnect-silent = { $who }: von diesem Gerät kam dort zu lange nichts an
advice-disconnect-silent-remedy = War dieser Computer im Ruhezustand, müssen Sie nichts tun. Prüfen Sie sonst die Netzverbindung
advice-disconnect-quota =
    { $who }: dort werden keine Änderungen mehr angenommen, weil dieses Gerät sein Speicherlimit überschritten hat
advice-disconnect-quota-remedy = Arbeiten Sie auf einem anderen Ihrer Geräte weiter und informieren Sie die Leitung
advice-disconnect-full = { $who }: dort sind gerade zu viele andere verbunden
advice-disconnect-full-remedy = Sie müssen nichts tun: Muster versucht es erneut, und andere Geräte geben die Änderungen weiter
advice-disconnect-garbled = { $who }: eine Nachricht dieses Geräts war dort nicht lesbar
advice-disconnect-garbled-remedy = Verwenden Sie auf beiden Geräten dieselbe Version von Muster
advice-disconnect-disk = { $who }: dort lässt sich gerade nichts speichern
advice-disconnect-disk-remedy = Teilen Sie der Person mit, dass ihr Laufwerk voll oder defekt ist
advice-disconnect-slow = { $who }: dieses Gerät war dort zu langsam
advice-disconnect-slow-remedy = Sie müssen nichts tun: Muster versucht es erneut, und empfangene Änderungen bleiben erhalten
advice-disconnect-not-now = { $who }: das Gerät ist ausgelastet und nimmt gerade keine Beitrittsanfragen an
advice-disconnect-not-now-remedy = Versuchen Sie es in einigen Minuten erneut

advice-window-command-line = Starten Sie Muster auf einem Desktop oder verwenden Sie die Befehlszeile: `muster --help` zeigt die ersten Schritte
advice-window-close-others = Schließen Sie andere Programme und versuchen Sie es erneut
advice-demo-failed = Fehler auf dem Gerät von { $who }: { $why }
advice-demo-busy = Der Computer ist möglicherweise ausgelastet. Versuchen Sie es erneut
advice-demo-empty-dir = Wählen Sie mit --dir einen leeren Ordner

advice-demo-missing = Für das Beispiel fehlt: { $what }
advice-demo-unfinished = { $one } und { $other } haben den Abgleich nicht abgeschlossen
advice-demo-place = { $path } lässt sich nicht verwenden: { $why }

advice-headline-bundle-foreign = Das ist keine Abgleichsdatei von Muster
advice-headline-bundle-damaged = Die Datei ist unvollständig oder wurde verändert
advice-headline-bundle-too-large = Die Datei überschreitet die maximale Größe
advice-headline-bundle-not-for-us = Die Datei ist nicht für dieses Gerät bestimmt
advice-headline-bundle-device-removed = Dieses Gerät wurde aus der Organisation entfernt; die Datei ist deshalb nicht dafür bestimmt
advice-headline-bundle-no-admission = Mit dieser Datei kann dieses Gerät der Organisation nicht beitreten
advice-headline-bundle-needs-passphrase = Die Datei ist mit einer Passphrase geschützt
advice-headline-bundle-wrong-passphrase = Die Passphrase öffnet die Datei nicht
advice-headline-bundle-weak-passphrase = Die Passphrase ist zu kurz: Wer die Datei findet, könnte sie erraten
advice-headline-bundle-other-workspace = Die Datei gehört zu einer anderen Organisation
advice-headline-bundle-not-sealed = Die Datei ließ sich nicht verschlüsseln; auf Englisch: { $why }

advice-headline-ticket-empty = Dieser Text enthält keinen Einladungscode
advice-headline-ticket-web-address = Das ist eine Webadresse, kein Einladungscode; Einladungscodes beginnen mit „muster“
advice-headline-ticket-foreign = Das ist kein Einladungscode; Einladungscodes beginnen mit „muster“
advice-headline-ticket-too-long = Das ist zu lang für einen Einladungscode
advice-headline-ticket-damaged = Der Einladungscode ist unvollständig oder enthält einen Tippfehler

advice-headline-address-shape = Eine Adresse sieht aus wie ENDPOINT@IP:PORT, so gibt `muster serve` sie aus
advice-headline-address-endpoint = Der Teil vor dem @ ist kein Schlüssel eines Geräts mit 64 hexadezimalen Ziffern
advice-headline-address-socket = „{ $text }“ ist keine IP-Adresse mit Port wie 192.168.1.20:7300 oder [fe80::1]:7300
advice-headline-relay-scheme = Die Adresse eines Relays sieht aus wie https://relay.example.org
advice-headline-relay-host = In der Relay-Adresse fehlt der Host, oder der Port ist ungültig
advice-headline-relay-path = Die Adresse eines Relays muss nach Host und Port enden
advice-headline-relay-too-long = Die Relay-Adresse ist zu lang
advice-headline-relay-token = Ein Token ist ein Wort aus 1 bis 200 Buchstaben, Ziffern und Zeichen
advice-headline-proxy = Die Adresse eines Proxys sieht so aus: http://proxy.example.org:8080
advice-headline-recovery-no-code = Das ist kein Wiederherstellungscode: er hat 28 Buchstaben und Ziffern in Vierergruppen
advice-headline-recovery-mistyped = Der Wiederherstellungscode enthält einen Tippfehler

advice-headline-plan-no-title = Eine Maßnahme braucht einen Titel
advice-headline-plan-bad-title = Der Titel einer Maßnahme ist eine Zeile aus höchstens { $n } Zeichen
advice-headline-plan-long-text = Eine Beschreibung oder Feststellung hat höchstens { $n } Zeichen
advice-headline-plan-bad-name = Zuständig ist ein Mitglied, oder ein Name aus höchstens { $n } Zeichen
advice-headline-plan-comment = Ein Kommentar darf nicht leer sein und höchstens { $n } Zeichen haben
advice-headline-plan-no-action = Eine solche Maßnahme gibt es nicht
advice-headline-plan-no-place = Im Rahmenwerk gibt es „{ $id }“ nicht

advice-headline-report-wrong-format = { $kind ->
    [page] Die Seite gibt es nicht als { $format }
    [slides] Die Folien gibt es nicht als { $format }
    [record] Die Akte gibt es nicht als { $format }
   *[report] Den Bericht gibt es nicht als { $format }
}
advice-headline-report-form = Der Bericht lässt sich nicht als { $form } schreiben; auf Englisch: { $why }
advice-headline-report-template = Die Vorlage lässt sich nicht verwenden; auf Englisch: { $why }
advice-headline-report-not-signed = Der Bericht ließ sich nicht signieren
advice-relay-forbidden = Ihre IT erlaubt dieses Relay nicht
advice-background-forbidden = Ihre IT erlaubt keinen Abgleich im Hintergrund
advice-forbidden-remedy = Verwenden Sie E-Mail oder einen geteilten Ordner
advice-settings-damaged = Die Einstellungen Ihrer IT für Muster sind nicht lesbar
advice-settings-damaged-remedy = Relays und der Abgleich im Hintergrund bleiben aus; verwenden Sie E-Mail. Bitten Sie die IT, { $path } zu korrigieren ({ $why })
advice-stored-unopened = Die Organisation ist gespeichert, lässt sich aber noch nicht öffnen: { $why }
advice-stored-unopened-remedy = Beheben Sie die Ursache, und starten Sie Muster neu
