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
destroyed-others = Jedes Gerät verbirgt seine Kopie, sobald es den Auftrag erhält, und löscht sie 14 Tage nach dem Hinweis darauf. Sicherungen werden erst nach Zustimmung gelöscht
destroyed-reached = Der Auftrag zur Vernichtung hat { $reached } von { $n } { $n ->
    [one] anderen Gerät
   *[other] anderen Geräten
} erreicht
destroyed-pending-assessment = { $who } hat den Inhalt von „{ $title }“ vernichtet.
destroyed-pending-member = { $who } hat die Texte der Person gelöscht, die jetzt „{ $name }“ heißt.
destroyed-pending-own = Texte von { $who } wurden von einem gesperrten oder nicht bestätigten Gerät aus gelöscht.
destroyed-pending-recorded = { $who } hat Texte eines Gastes oder Interviews gelöscht.
destroyed-pending-device = Dieses Gerät behält bis { $day } eine verborgene Kopie.
destroyed-pending-both = Dieses Gerät behält bis { $day } eine verborgene Kopie, Ihre Sicherung bis zu Ihrer Zustimmung.
destroyed-pending-backup = Ihre Sicherung behält eine Kopie, bis Sie zustimmen.
destroyed-pending-decide = Entscheiden…
destroyed-pending-title = Auch Ihre Kopie löschen?
destroyed-pending-means = Das Löschen Ihrer Kopie lässt sich nicht rückgängig machen.
destroyed-pending-confirm = Meine Kopie jetzt löschen
destroyed-pending-cancel = Für alle zurückholen
destroyed-confirmed = Ihre Kopie ist von diesem Gerät gelöscht
destroyed-cancelled = Die Löschung ist widerrufen. Andere Geräte folgen beim Abgleich
destroyed-cancelled-missing = Ein Teil des Inhalts fehlt hier noch. Schließen Sie Ihre Sicherung an oder gleichen Sie mit einem Gerät ab, das ihn hat
destroyed-in-waiting-backup = Ihre Sicherung kann den Inhalt behalten, bis Sie über die Löschungen anderer Geräte entschieden haben
destroyed-pending-more = Es wurden auch weitere Inhalte gelöscht.
