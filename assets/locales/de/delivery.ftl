# Antworten auf dem Weg zur Moderation: gespeichert, gesendet, angekommen.

delivery-send = Senden Sie Ihre Antworten an { $name }
delivery-send-file = Sie sind nur auf diesem Gerät gespeichert. Speichern Sie sie als Datei und geben Sie diese per E-Mail oder USB-Stick weiter.
delivery-send-network =
    Sie sind nur auf diesem Gerät gespeichert. Sie werden gesendet, sobald { $name } gleichzeitig online ist. Sie können auch eine Datei senden.
delivery-send-colleague =
    { $colleague } hat eine Kopie und gibt sie beim nächsten Abgleich mit { $name } weiter. Eine Datei ist womöglich schneller.
delivery-send-folder =
    Sie liegen im geteilten Ordner, aber { $name } nutzt ihn noch nicht. Bitten Sie { $name }, ihn hinzuzufügen, oder senden Sie eine Datei.
delivery-leaving = Die Antworten werden an { $name } gesendet
delivery-leaving-means = Lassen Sie Muster geöffnet, bis sie gesendet sind.
delivery-in-folder = Die Antworten liegen im geteilten Ordner
delivery-in-folder-means = Mehr ist nicht zu tun: Muster holt sie dort für { $name } ab.
delivery-in-folder-late = Muster holt sie dort für { $name } ab. Ist das Sammeln schon beendet, zählen sie nur, wenn { $name } sie annimmt.
delivery-in-file = Die Antworten sind in einer Datei für { $name }
delivery-in-file-means = Senden Sie die Datei, falls noch nicht geschehen. { $name } kann den Empfang mit einer kleinen Datei bestätigen.
delivery-delivered = { $name } hat die Antworten
delivery-delivered-means = Vielen Dank. Ihr Teil an „{ $title }“ ist erledigt.
delivery-delivered-late = Sie kamen nach dem Ende des Sammelns an und zählen, sobald { $name } sie annimmt.
delivery-save-file = Datei für { $name } speichern
delivery-thanks = Vielen Dank, { $name }. Sie können Muster schließen und später für das Ergebnis öffnen.
delivery-offline = { $name } ist offline
delivery-unreachable = { $name } ist nicht erreichbar
delivery-offline-means = Lassen Sie Muster geöffnet oder senden Sie eine Datei.
delivery-save-again = Datei erneut speichern
delivery-import = Erhaltene Datei importieren
delivery-ask-first = Zuerst um Freigaben bitten
delivery-save-for-all = Eine Datei für alle speichern
delivery-result = Das Ergebnis erreicht { $names } womöglich nur per Datei
delivery-signature = Ihre Freigabe erreicht { $names } womöglich nur per Datei
delivery-result-means = Senden Sie die Datei, falls noch nicht geschehen.
delivery-confirm = { $name } weiß vielleicht nicht, dass die Antworten angekommen sind
delivery-confirm-means = Senden Sie zur Bestätigung eine kleine Datei zurück.
delivery-gap = Diesem Gerät fehlen noch Änderungen, die { $name } hat
delivery-gap-means = Sie fehlten in der Datei. Fordern Sie den Rest bei { $name } mit einer kleinen Datei an, oder bitten Sie um eine vollständige.

delivery-send-moved = Sie liegen in einem geteilten Ordner, der ersetzt wurde. Wählen Sie den neuen Ordner oder senden Sie eine Datei.
delivery-uncollected = { $name } hat die Antworten nicht abgeholt
delivery-uncollected-means = Seit { $day } fehlt eine Bestätigung. Prüfen Sie Ihr Synchronisierungsprogramm oder senden Sie eine Datei.
delivery-silent = Nichts Neues von { $names } seit { $day }
delivery-silent-row = Seit { $days } Tagen nichts Neues
delivery-silent-folder = Falls schon geantwortet wurde: Prüfen Sie, ob beide Seiten denselben Ordner synchronisieren, oder bitten Sie um eine Datei.
delivery-silent-file = Falls schon geantwortet wurde, bitten Sie um eine Datei.
delivery-unreadable = Dateien von { $names } im geteilten Ordner lassen sich nicht lesen
delivery-unreadable-remedy = Hier können Antworten fehlen. Die Liste der Ordner nennt den Grund; bleibt es dabei, bitten Sie um eine Datei.
delivery-reply-counts = Die Antworten sind angekommen und zählen. Wenn Sie möchten, senden Sie die Datei als Bestätigung zurück.
delivery-reply-late = Die Antworten kamen nach dem Ende des Sammelns. Sie zählen, sobald Sie sie annehmen.
delivery-reply-too-late = Die Antworten kamen nach dem Abschluss und zählen nicht.
delivery-reply-unread = Dieses Gerät kann die Antworten aus der Datei nicht übernehmen. Senden Sie die Datei zurück und bitten Sie darum, die Antworten erneut zu senden.
delivery-reply-file = Senden Sie die Datei an { $name }. Nur Leitung und Moderation können die Antworten darin lesen.
delivery-locate = Wählen Sie den geteilten Ordner Ihres Teams oder senden Sie eine Datei.
delivery-no-relay = Das Relay ist nicht erreichbar: Versuchen Sie ein anderes Netzwerk oder senden Sie eine Datei.
background-keep = Weiter abgleichen, wenn ich das Fenster schließe
background-means = Läuft einen Monat lang im Hintergrund und startet bei der Anmeldung
background-refused = Muster kann hier nicht im Hintergrund abgleichen
background-passphrase = Organisationen mit Passphrase werden nur bei offenem Fenster abgeglichen.
background-question = Nach dem Schließen des Fensters weiter abgleichen? Muster läuft dann einen Monat lang im Hintergrund und startet bei der Anmeldung.
background-yes = Weiter abgleichen
background-no = Nein, danke
background-use-email = Antworten lassen sich weiterhin per E-Mail senden.
