# files

files-not-written = { $path } lässt sich nicht schreiben: { $why }
files-not-read = { $name } lässt sich nicht lesen: { $why }
files-too-large = { $name } ist größer als { $most } MB und daher nicht die erwartete Datei
files-save-title = Datei speichern
files-no-dialog = Dieser Desktop hat keinen Dateidialog. Bitte den Pfad hier eingeben.
files-path = Pfad der Datei
files-folder = Pfad des Ordners
files-path-first = Zuerst einen Pfad eingeben
files-save = Speichern
files-open = Öffnen
files-show = Im Ordner anzeigen
files-name-ticket = Einladung
files-name-bundle = Austausch
files-name-bundle-from = Änderungen von { $name }
files-exists = { $path } gibt es schon. Zum Ersetzen noch einmal speichern
files-is-folder = { $path } ist ein Ordner. Bitte einen Dateinamen anfügen
files-no-file = Die Datei { $path } gibt es nicht
files-no-folder = Den Ordner { $path } gibt es nicht
files-not-opened = { $path } lässt sich nicht öffnen: { $why }
files-not-opened-remedy = Bitte über den Dateimanager öffnen
files-no-opener = auf diesem Desktop fehlt das Programm, das Dateien öffnet (xdg-open)
files-task-failed = Ein interner Fehler hat den Vorgang abgebrochen. In den Einstellungen können Sie einen Supportbericht speichern
files-reading = { $name } wird gelesen …
files-reading-replies = Die Antworten werden gelesen …
files-name-answers-from = Antworten von { $name }
files-name-changes-from = Änderungen von { $name }
