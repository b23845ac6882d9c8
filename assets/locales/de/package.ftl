# The package for an auditor.
package-title = Paket für ein Audit
package-about = Mit allen Nachweisen
package-save = Paket speichern
package-file = auditpaket
package-file-ratings = bewertungen
package-file-check = Prüfung
package-folder = nachweise
package-contents = Dateien im Paket
package-privacy = Muster lässt weg, wer geantwortet hat, aber der Inhalt eines Anhangs kann Personen nennen.
package-only-checks = Anhänge von Antworten können nur Moderation und Leitung beilegen
package-no-attachments = Keine Anhänge
package-may-be-reply = Möglicherweise die Antwort einer Person, mit ihrem Namen und ihren Angaben
package-not-arrived = Noch nicht auf diesem Computer
package-empty = Wählen Sie mindestens eine Datei für das Paket
package-no-result = Für ein Paket gibt es noch kein Ergebnis
package-no-result-remedy = Beenden Sie zuerst das Sammeln
package-unopened = Das Paket wurde nicht gespeichert, weil sich { $file } nicht öffnen lässt: { $why }
package-unopened-remedy = Lassen Sie die Datei weg, oder versuchen Sie es nach dem nächsten Abgleich noch einmal
package-saved =
    { $n ->
        [one] Das Paket enthält { $n } Datei.
       *[other] Das Paket enthält { $n } Dateien.
    }
package-lacks =
    { $n ->
        [one] { $n } Anhang fehlt, weil er noch nicht auf diesem Computer ist: { $files }
       *[other] { $n } Anhänge fehlen, weil sie noch nicht auf diesem Computer sind: { $files }
    }
package-sheet-ratings = Bewertungen und Prüfungen
package-sheet-missing = Fehlende Dateien
package-missing-heading = Anhänge, die beim Speichern des Pakets noch nicht vorlagen
package-rating = Bewertung
package-check = Prüfung
package-check-level = Erreichter Reifegrad
package-check-seen = Beobachtung
package-files = Dateien
package-of-other-person = Von jemand anderem angehängt, für die Moderation des Durchgangs
