# report

report-being-written = Ein Bericht wird erstellt
report-whole = Inhalt: { $counts }.
report-saved = Gespeichert als { $path }
report-own-template = Die Datei verwendet Ihre eigene Vorlage.
report-not-saved = Der Bericht wurde nicht gespeichert
report-form = Format
report-form-name = Dateiformat
report-kind-slides = Folien
report-preview-waiting = Die Vorschau wird erstellt
report-logo = Logo
report-logo-choose = Logo wählen
report-logo-out = Entfernen

report-file-full = bericht
report-file-summary = kurzfassung
report-note-blind = Es werden noch Antworten gesammelt
report-note-secret = Die Antworten wurden nie allen gezeigt
report-note-blind-means = Die Dateien enthalten noch kein Ergebnis, die Akte nur Ihre eigenen Antworten.
report-section-summary = Überblick
report-section-findings = Feststellungen
report-section-basis = Grundlage dieser Bewertung
report-section-ratings = Bewertungen
report-section-roadmap = Fahrplan
report-section-applicability = Erklärung zur Anwendbarkeit
report-section-agreed = Vereinbarte Antworten
report-section-comments = Kommentare
report-section-sign-off = Freigabe
report-count-parts = { $n ->
    [one] { $n } Teil
   *[other] { $n } Teile
}
report-count-pages = { $n ->
    [one] { $n } Seite
   *[other] { $n } Seiten
}

report-language = Sprache des Berichts
report-template = Vorlage
report-template-choose = Präsentation wählen
report-template-about = Für die Gestaltung der Folien
report-file-version = fassung { $n }
report-file-record = akte
report-record = Akte, für die eigene Ablage
report-record-save = Akte speichern
report-record-means = Die Datei nennt, wer was geantwortet hat; geben Sie sie nicht weiter.
report-section-checks = Was geprüft wurde

report-issuer = Ihr Ausstellercode lautet { $code }.
report-issuer-means = Damit prüfen Empfänger Ihre Berichte mit „muster verify“. Nennen Sie ihn telefonisch oder persönlich.
report-check-genuine = Echt: Das Gerät mit diesem Ausstellercode hat diese { $format }-Datei gespeichert, und sie ist unverändert.
report-check-covered = Geprüft: die ganze Datei mit allen Zahlen, Bezeichnungen und Namen. Das gilt nur, wenn Sie den Code getrennt von der Datei vom Aussteller erhalten haben.
report-check-not-covered = Nicht geprüft: ob der Inhalt wahr, endgültig oder noch aktuell ist. Werte, Datumsangaben und Freigaben sind Angaben des Ausstellers.
report-check-malformed-code = ein Ausstellercode hat 30 Ziffern; er ist nicht der Fingerabdruck im Bericht
report-check-unsigned = Nicht bestätigt: Diese Datei hat keine Signatur, die Muster lesen kann
report-check-unsigned-remedy = Jeder könnte sie geschrieben haben. Bitten Sie den Aussteller um einen PDF-Bericht, genau wie Muster ihn speichert
report-check-newer = Nicht bestätigt: Diese Datei stammt angeblich von einer neueren Muster-Version
report-check-newer-remedy = Aktualisieren Sie Muster und prüfen Sie erneut
report-check-no-code = Nicht bestätigt: Der Ausstellercode fehlt
report-check-no-code-remedy = Erfragen Sie ihn telefonisch oder persönlich bei der Person, die den Bericht gespeichert hat, und prüfen Sie mit `muster verify FILE --from CODE`. Ein Code, der mit der Datei kam, belegt nichts
report-check-other = Nicht von diesem Aussteller: Die Signatur der Datei gehört nicht zu diesem Code
report-check-other-remedy = Gleichen Sie den Code erneut mit dem Aussteller ab; er ist je Gerät und Organisation verschieden. Stimmt er, verlassen Sie sich nicht auf diese Datei
report-check-changed = Nicht echt: Diese Datei wurde verändert
report-check-changed-parts = Nicht echt: Diese Datei wurde verändert ({ $parts })
report-check-ask-again = Verlassen Sie sich nicht darauf, und bitten Sie den Aussteller um das Original. Auch das Speichern in einem anderen Programm verändert sie
report-preview-previous = Zurück
report-preview-next = Weiter
report-preview-design = Die Vorschau zeigt nicht das Design Ihrer Vorlage.
report-note-untranslated = Dieses Rahmenwerk hat keine Texte in der gewählten Sprache; Themen und Empfehlungen bleiben unübersetzt
report-signed = Freigegeben
report-signed-version = Freigegeben, Fassung { $n }
report-signed-on = Freigegeben am { $day }
report-update = Aktualisierung
report-update-of = Aktualisierung vom { $day }
report-is-update = Aktualisierung: Die Bewertung wurde am { $day } freigegeben, Feststellungen und Plan sind von heute
report-update-not-recorded = Muster kann diese Aktualisierung nicht erneut ausgeben. Bewahren Sie die Datei auf: { $why }
report-no-update = Dieser Durchgang hat keine Aktualisierung { $n }
report-file-signed = freigegeben
report-file-update = aktualisierung { $day }
report-as-signed = Freigabe vom { $day }
report-update-of-today = Stand von heute
report-earlier = Früher freigegeben oder gespeichert
report-back-to-latest = Zurück zum neuesten
report-section-introduction = Einleitung
report-photos-unusable = Diese Fotos nennt der Bericht nur, weil sie beschädigt oder nicht auf diesem Gerät sind: { $files }
