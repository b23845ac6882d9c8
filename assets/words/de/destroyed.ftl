# Das Ende einer Bewertung: ihr Inhalt wird auf jedem Gerät vernichtet.
destroyed-title = Aufbewahrung
destroyed-not-yet = Antworten lassen sich vernichten, sobald alle zugehörigen Durchgänge abgeschlossen oder entfernt sind.
destroyed-what-it-does =
    Alle Durchgänge sind abgeschlossen. Was geantwortet, vereinbart, kommentiert und geplant wurde, lässt sich auf jedem
    Gerät vernichten; wer wann was getan und wer welches Ergebnis freigegeben hat, bleibt.
destroyed-button = Inhalt von „{ $title }“ vernichten
destroyed-by =
    { $n ->
        [one] { $n } Durchgang, vernichtet von { $who } am { $day }
       *[other] { $n } Durchgänge, vernichtet von { $who } am { $day }
    }
destroyed-signed = { $review } wurde von { $who } am { $day } freigegeben ({ $tier })
destroyed-signed-untold = { $review } wurde von { $who } am { $day } freigegeben
destroyed-dialog = Inhalt vernichten
destroyed-dialog-title = Inhalt von „{ $title }“ vernichten?
destroyed-dialog-type = Zum Fortfahren den Titel eingeben
destroyed-type-first = Zuerst den Titel eingeben
destroyed-do = Endgültig vernichten
destroyed-keep = Abbrechen
destroyed-first = Zuerst wird in einen Ordner exportiert: die Akte jedes Durchgangs mit allen Namen, aber ohne Notizen aus Interviews, eine signierte maschinenlesbare Kopie und die Nachweise auf diesem Gerät.
destroyed-secret = Antworten nie allen gezeigt: { $titles }. Solange das so bleibt, enthält der Export daraus nur die eigenen Antworten.
destroyed-folder = Ordner
destroyed-folder-hint = /home/ana/sicherheit-2026
destroyed-choose = Ordner wählen
destroyed-choosing = Ein Ordner wird gewählt
destroyed-without = Ohne Export
destroyed-where-first = Wählen Sie zuerst einen Ordner oder „Ohne Export“
destroyed-underway = Es wird geschrieben
destroyed-writing = Wird geschrieben: { $file }
destroyed-written = Geschrieben in { $folder }
destroyed-done = Der Inhalt von „{ $title }“ ist auf diesem Gerät vernichtet
destroyed-partly = Der Inhalt von „{ $title }“ ist noch nicht vollständig vernichtet
destroyed-in-folder = Die Inhalte liegen noch in { $path }, bis Muster diesen Ordner wieder nutzen kann
destroyed-others = Jedes Gerät vernichtet seine Kopie, sobald es den Auftrag erhält
destroyed-reached = Der Auftrag zur Vernichtung hat { $reached } von { $n } { $n ->
    [one] anderen Gerät
   *[other] anderen Geräten
} erreicht
