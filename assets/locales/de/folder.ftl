# Shared folders and backups.

folder-missing = Der Ordner { $path } oder die Muster-Dateien darin fehlen
folder-missing-remedy = Verbinden Sie sein Laufwerk oder starten Sie sein Synchronisierungsprogramm. Wurde er verschoben oder geleert, fügen Sie ihn erneut hinzu.
folder-too-slow = Der Ordner { $path } antwortet nicht
folder-too-slow-remedy = Prüfen Sie die Verbindung zu seinem Laufwerk oder Cloud-Dienst und versuchen Sie es noch einmal.
folder-unreadable = Der Ordner { $path } lässt sich nicht lesen: { $why }
folder-unreadable-remedy = Prüfen Sie, ob es ein Ordner ist und ob Sie ihn öffnen dürfen.
folder-unwritable = Muster kann nicht in den Ordner { $path } schreiben: { $why }
folder-unwritable-remedy = Prüfen Sie, ob Sie darin Dateien ändern dürfen und ob auf dem Laufwerk noch Platz ist.
folder-not-found = Es gibt keinen Ordner { $path }
folder-not-found-remedy = Prüfen Sie den Pfad und ob das Laufwerk verbunden ist, oder legen Sie den Ordner zuerst an.
folder-not-this-workspace = Der Ordner { $path } enthält keine Daten der Organisation, zu der Sie eingeladen sind
folder-not-this-workspace-remedy = Wählen Sie den geteilten Ordner Ihres Teams. Wurde er eben erst für Sie freigegeben, warten Sie, bis sein Inhalt angekommen ist.
folder-inside-data = Der Ordner { $path } liegt im Datenordner von Muster und ginge mit ihm verloren
folder-inside-data-remedy = Wählen Sie einen Ordner eines Cloud-Dienstes, auf einem Netzlaufwerk oder auf einem USB-Stick.
folder-incomplete = Die Kopie in { $path } ist unvollständig oder beschädigt, daher lässt sich nichts daraus wiederherstellen
folder-incomplete-remedy = Lädt ein Cloud-Dienst sie noch herunter, versuchen Sie es später erneut. Wählen Sie sonst eine andere Kopie oder frühere Version.
folder-not-added = Diese Organisation verwendet den Ordner { $path } nicht
folder-not-added-remedy = Wählen Sie einen ihrer Ordner.
folder-current = Auf dem neuesten Stand
folder-added-shared = Diese Organisation tauscht Änderungen ab jetzt über { $path } aus
folder-added-backup = Muster hält ab jetzt eine Kopie von „{ $name }“ in { $path } aktuell
folder-stays-shared = Ihr Team nutzt { $path } gemeinsam, daher bleibt es ein geteilter Ordner
folder-stays-shared-means = Er enthält bereits eine vollständige Kopie, die der Wiederherstellungscode öffnet.
folder-not-replaced = Der bisherige Ordner steht noch in der Liste. { $why }
folder-behind = Änderungen stehen aus
folder-not-downloaded = { $n ->
    [one] { $n } Datei im Ordner ist nicht heruntergeladen
   *[other] { $n } Dateien im Ordner sind nicht heruntergeladen
}
folder-not-downloaded-remedy = Laden Sie den Ordner im Finder herunter und behalten Sie ihn auf diesem Computer
folder-written = zuletzt geschrieben: { $when }
folder-unused = noch kein anderes Gerät verwendet ihn
folder-not-used-by = Bei { $names } ist er womöglich noch nicht eingerichtet.
folder-how-to-add =
    Ab jetzt tauschen wir „{ $workspace }“ über den geteilten Ordner „{ $name }“ aus. Er muss auf Ihren Computer synchronisiert sein.
    Klicken Sie in Muster auf den Namen der Organisation, dann auf „{ $page }“ und „{ $button }“, und wählen Sie diesen Ordner. Das ist nur einmal nötig.
folder-used-by = verwendet von { $names }
folder-withdraw-access = Entziehen Sie { $removed } auch im Cloud-Dienst den Zugriff auf den Ordner „{ $name }“. Sonst bleibt lesbar, was Geräte schreiben, bevor sie den neuen Schlüssel erhalten.
folder-key-unconfirmed = Die letzte Entfernung ist hier noch nicht bestätigt: { $devices }. Bis sie dort ankommt, kann die entfernte Person oder das Gerät noch erhalten, was von dort gesendet wird.
folder-erasure-limits = Muster löscht den Inhalt auch aus seinen Ordnern. Kopien davon sowie Papierkorb und Versionsverlauf des Anbieters erreicht es nicht: Diese bitte selbst leeren.

folder-file-skipped = { $file } wurde übersprungen: { $why }
folder-file-empty = die Datei ist leer
folder-file-damaged = die Datei ist unvollständig oder beschädigt
folder-file-foreign = die Datei gehört nicht zu dieser Organisation
folder-file-too-large = die Datei ist zu groß für eine Muster-Datei
folder-file-not-a-file = es ist keine gewöhnliche Datei
folder-file-newer = die Datei braucht eine neuere Version von Muster
folder-file-no-key = der Schlüssel dazu ist noch nicht angekommen
folder-file-unreadable = die Datei lässt sich nicht lesen
folder-file-too-slow = das Lesen dauert zu lange
folder-file-not-downloaded = sie ist nicht heruntergeladen

folder-has-changes = Enthält die Änderungen dieses Geräts
folder-silent = nichts Neues seit { $day }
folder-moved = { $name } ist vom geteilten Ordner „{ $old }“ zu „{ $new }“ gewechselt
folder-moved-same-name = { $name } hat den geteilten Ordner „{ $old }“ an einen anderen Ort verlegt
folder-moved-remedy = Synchronisieren Sie den neuen Ordner auf diesen Computer und wählen Sie ihn in Muster.
folder-emptied = Am { $day } fehlten Dateien Ihrer Sicherung in { $path }
folder-emptied-remedy = Werden dort alte Dateien automatisch gelöscht, wählen Sie einen anderen Ort.
folder-emptied-rewritten = Muster hat sie neu geschrieben. Werden dort alte Dateien automatisch gelöscht, wählen Sie einen anderen Ort.
folder-replaced = Der Ordner ersetzt { $path }.
folder-replaced-notice = Der Ordner ersetzt { $path }. Dort liegt ein Hinweis für das Team; behalten Sie den alten Ordner, bis alle gewechselt haben.
folder-replaced-no-notice = Der Ordner ersetzt { $path }. Dort ließ sich kein Hinweis ablegen: Sagen Sie dem Team Bescheid, falls es auch wechseln muss.
folder-replaced-invitations = Ungenutzte Einladungen nennen noch den alten Ordner. Senden Sie neue.
folder-move = Ordner wechseln
folder-choose-new = Neuen Ordner wählen
folder-keep = Diesen Ordner behalten
