# Die Seiten, was der Weg dorthin heißt, und alle anderen Befehle der Palette.

command-page-welcome = Willkommen
command-page-home = Start
command-page-join = Beitreten
command-page-overview = Sammeln
command-page-new-review = Neuer Durchgang
command-page-answer = Meine Antworten
command-page-agree = Besprechen
command-page-conflicts = Konflikte
command-page-results = Ergebnis
command-page-plan = Plan
command-page-exchange = Abgleich und Sicherung
command-page-settings = Einstellungen

command-go-home = Start: alle Organisationen
command-go-overview = Antworten sammeln
command-go-answer = Zu meinen Antworten
command-go-agree = Antworten besprechen
command-go-conflicts = Konflikte klären
command-go-results = Ergebnis anzeigen
command-go-plan = Maßnahmen planen
command-go-report = Ergebnis als Datei teilen
command-go-settings = Einstellungen öffnen

command-why-workspace-first = Zuerst eine Organisation öffnen
command-why-no-conflicts = Keine Konflikte
command-why-review-first = Zuerst einen Durchgang starten
command-why-question-first = Öffnen Sie zuerst eine Frage zum Beantworten oder Besprechen
command-why-closed-since = Die letzte Änderung gehört zu einem Durchgang, der inzwischen abgeschlossen ist

command-do-palette = Befehl suchen
command-do-find = Diese Liste filtern
command-do-keys = Hilfe und Tasten zeigen
command-do-details = Verlauf dieser Frage
command-do-undo = Rückgängig
command-do-redo = Wiederholen
command-do-sync-now = Jetzt abgleichen
command-do-larger = Text größer
command-do-smaller = Text kleiner
command-do-normal-size = Normale Textgröße
command-do-follow-system = Farben: wie das System
command-do-light = Farben: hell
command-do-dark = Farben: dunkel
command-do-contrast = Hoher Kontrast ein oder aus
command-do-verify = Alle Signaturen prüfen
command-do-quit = Muster beenden

command-why-read-only = Nur zum Lesen geöffnet
command-why-nothing-to-undo = Es gibt nichts rückgängig zu machen
command-why-nothing-to-redo = Es wurde nichts zurückgenommen
command-why-network-off = Der Abgleich ist für diese Organisation aus
command-why-largest = Größer geht es nicht
command-why-smallest = Kleiner geht es nicht
command-why-size-normal = Die Größe ist schon normal
command-why-already = Bereits gewählt

command-key-ctrl = Strg
command-key-shift = Umsch
command-key-alt = Alt

# Words that commands are also found by.

command-find-welcome = anfangen, anlegen, neue Organisation, Sicherung wiederherstellen, Backup
command-find-home = Organisationen, Mandanten, wechseln, umbenennen, löschen, überfällig, Termine
command-find-join = Code, Einladung importieren
command-find-overview = Personen hinzufügen, einladen, Einladung, Kollegin, Dimensionen zuteilen, wer antwortet was, per E-Mail fragen, Erinnerung, Interview, Gast, ohne Muster, Antworten importieren, Stand, Fortschritt, Sammeln beenden, Antworten zeigen, Frist, Mitglieder, Benutzer, Geräte, Person umbenennen, Gerät umbenennen, Rollen, Person entfernen, eigenes Gerät hinzufügen
command-find-new-review = Bewertung, beginnen, Runde, Umfrage, Rahmenwerke, Norm, Katalog, ISO, NIST, OSCAL
command-find-answer = Fragen, Fragebogen, Nachweis, anhängen, senden
command-find-agree = Workshop, Besprechung, Konsens, entscheiden, Präsentation, Uneinigkeit, Unterschiede, Heatmap
command-find-conflicts = zusammenführen, Duplikate, mehrere Werte
command-find-results = Punktzahl, Stufe, Reifegrad, Fingerabdruck, unterschreiben, Benchmark, Diagramm
command-find-plan = Maßnahmen, Aufgaben, Tafel, exportieren, Kalender, CSV, Zielwerte, Lückenanalyse, Kurzform
command-find-report = exportieren, PDF, Word, Excel, CSV, JSON, drucken, speichern, herunterladen
command-find-exchange = Status, geteilter Ordner, OneDrive, SharePoint, Dropbox, Nextcloud, Netz, Abgleichsdatei exportieren, USB, Sync, Wiederherstellungscode, Passphrase, Sicherung schreiben, Backup
command-find-settings = Optionen, Sprache, Design, Schriftgröße, Deutsch, Englisch
command-find-do-find = suchen, filtern
command-find-do-keys = Anleitungen, Tastenkürzel
command-find-do-details = Seitenleiste
command-find-do-undo = zurücknehmen
command-find-do-redo = noch einmal
command-find-do-sync-now = aktualisieren, austauschen, synchronisieren
command-find-do-larger = vergrößern, Schriftgröße
command-find-do-smaller = verkleinern, Schriftgröße
command-find-do-normal-size = Zoom zurücksetzen, 100 %
command-find-do-follow-system = Design, automatisch
command-find-do-light = Design, Tag, weiß
command-find-do-dark = Design, Nacht, schwarz
command-find-do-contrast = Barrierefreiheit, lesbar
command-find-do-verify = Integrität, Manipulation, Organisation prüfen
command-find-do-import-review = Vorjahr, Arbeitsmappe, Excel, Tabelle, Trend
command-find-do-quit = beenden, Fenster schließen
command-do-open-file = Datei öffnen
command-find-do-open-file = Abgleichsdatei importieren, Anfrage, Antwort, USB
