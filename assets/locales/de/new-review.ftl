# Neuer Durchgang: die Seite, ihre Optionen und der Wechsel der Ausgabe.

new-review-first = Durchgang starten
new-review-options = Mehr
new-review-less = Weniger
new-review-other-framework = Anderes Rahmenwerk wählen
new-review-newer = Neuere Ausgabe
new-review-newer-note = Zu diesem Rahmenwerk gibt es eine neuere Ausgabe. Unter „Mehr“ können Sie wechseln.
new-review-next-edition = Ab diesem Durchgang kann eine einzelne schwere Lücke die Stufe zurückhalten.
new-review-due-on = Frist: { $day }
new-review-cant = Hier können Sie keinen Durchgang starten
new-review-is-open = { $title } ist gestartet
new-review-same = Alles wie in „{ $title }“
new-review-framework = Rahmenwerk
new-review-no-framework = Hier gibt es kein Rahmenwerk.
new-review-what = Was bewertet wird
new-review-new = Neuer Standort
new-review-new-about = Beginnt eine eigene Reihe von Durchgängen
new-review-name = Name
new-review-name-hint = Sicherheitsprogramm
new-review-scope-hint = Ganze Organisation, ein Standort, ein System
new-review-scope = Geltungsbereich (optional)
new-review-review-title = Titel
new-review-who-sees = Wer die Antworten während des Sammelns sieht
new-review-not-opened = Der Durchgang wurde nicht gestartet: { $why }
new-review-being-opened = Der Durchgang wird gestartet
new-review-next = Nächsten Durchgang starten
new-review-open = Jetzt starten

new-review-becomes = Was aus Fragen und Antworten wird
new-review-not-same = Geänderte Fragen
new-review-staying = Antworten, die im vorigen Durchgang bleiben: { $n }
new-review-offered-again =
    Frühere Durchgänge bleiben, wie sie sind. Die letzten Antworten werden vorgeschlagen und zählen, sobald sie bestätigt sind.

new-review-used-before = hier schon verwendet
new-review-imported = auf diesem Gerät importiert
new-review-as-it-comes = in Muster enthalten
new-review-version = Version { $version }
new-review-n-reviews =
    { $n ->
        [one] bisher { $n } Durchgang
       *[other] bisher { $n } Durchgänge
    }
new-review-by-version = bisher nach Version { $version }, geht mit dieser weiter
new-review-by-edition = bisher nach „{ $title }“, geht hiermit weiter

new-review-due-wrong = Die Frist ist ungültig. Korrigieren Sie sie oder lassen Sie das Feld leer
new-review-not-closed = „{ $title }“ ist noch nicht abgeschlossen; beide Durchgänge laufen dann parallel.

new-review-versions = Von Version { $from } zu { $to }
new-review-editions = Von „{ $from }“ zu „{ $to }“
new-review-matched = Fragen wurden zugeordnet nach: { $how }.
new-review-matched-n = { $how } ({ $n })
new-review-matched-by = { $what } (zugeordnet nach: { $how })
new-review-by-id = Kennung
new-review-by-reference = Nummer
new-review-by-words = gleicher Wortlaut
new-review-by-similar-words = ähnlicher Wortlaut
new-review-by-crosswalk = Zuordnungstabelle
new-review-became-n =
    { $was ->
        [one] aus { $was } Frage wurden { $is }
       *[other] aus { $was } Fragen wurden { $is }
    }
new-review-answers-stay =
    { $n ->
        [one] { $n } Antwort bleibt, wo sie ist
       *[other] { $n } Antworten bleiben, wo sie sind
    }
new-review-to-confirm = { $again } von { $n } Antworten zu bestätigen
new-review-to-look-again = { $again } von { $n } Antworten neu anzusehen
new-review-became = aus „{ $was }“ wurde „{ $is }“
new-review-agreed-answer = die vereinbarte Antwort
new-review-none-before = Nach der Version davor gab es keinen Durchgang.
new-review-sealed-uncounted = Hier verborgene Antworten sind nicht mitgezählt. Den Befragten werden sie trotzdem angeboten.
new-review-rules-changed = Außerdem geändert: { $rules }. Gleiche Antworten können zu einem anderen Ergebnis führen.
new-review-became-between = “, „
new-review-fate-same = gleich
new-review-fate-reworded = umformuliert
new-review-fate-split = geteilt
new-review-fate-merged = zusammengeführt
new-review-fate-regrouped = umgruppiert
new-review-fate-new = neu
new-review-fate-removed = entfallen
new-review-aside-unknown = die Frage ist nicht bekannt
new-review-aside-unsaid = es gab keine Antwort
new-review-aside-gone = die Frage gibt es nicht mehr
new-review-aside-differing = aus mehreren Fragen wurde eine, und sie waren verschieden beantwortet
new-review-aside-no-option = die neue Frage hat diese Möglichkeit nicht
new-review-part-scales = Skalen
new-review-part-weights = Gewichte oder Grade von Fragen
new-review-part-respondents = wie aus mehreren Antworten ein Wert wird
new-review-part-measures = Messwerte
new-review-part-ladders = Stufenmodelle
new-review-part-cadence = wiederkehrende Aufgaben
new-review-part-baselines = Fragenauswahl
new-review-start = Empfohlen
new-review-all-questions = Alle Fragen
new-review-replaces = Er ersetzt den ersten Durchgang nach „{ $framework }“, der leer war.
