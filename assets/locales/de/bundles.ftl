# Bündel: eines schreiben, eines einlesen.

bundles-packed-members = Nur Geräte von Mitgliedern und der Wiederherstellungscode öffnen die Datei.
bundles-packed-for = Senden Sie die Datei an { $name }. Sie enthält nur, was dort fehlt, und nur Mitglieder können sie öffnen.
bundles-nothing-changed = Nichts wurde geändert.
bundles-bundle = Datei
bundles-cant = Diese Datei lässt sich nicht verwenden
bundles-packing = Die Datei wird erstellt
bundles-saved = { $file } ist gespeichert
bundles-another-place = Wählen Sie einen anderen Speicherort
bundles-being-saved = Die Datei wird gespeichert
bundles-save = Datei speichern
bundles-not-here = Diese Organisation ist noch nicht auf diesem Computer
bundles-not-here-remedy = Auf einem neuen Computer antworten Sie auf die E-Mail und bitten um eine neue Einladung. Wer die Organisation übernimmt oder zurückholt, braucht zu dieser Datei den Wiederherstellungscode.
bundles-cover = { $file } · für { $name } · vom { $when }
bundles-locked = Diese Datei ist mit einer Passphrase geschützt
bundles-turned-away = Abgewiesen: { $sentence }
bundles-take = Importieren
bundles-taking = Die Datei wird importiert
bundles-stopped = Der Import wurde abgebrochen
bundles-stopped-remedy = Öffnen Sie die Datei erneut, um den Rest zu importieren.
bundles-taken = Die Datei wurde importiert
bundles-taken-into = In { $name } gespeichert.

bundles-nothing-new = Diese Datei enthält nichts Neues
bundles-n-answers =
    { $n ->
        [one] { $n } Antwort
       *[other] { $n } Antworten
    }
bundles-n-people =
    { $n ->
        [one] { $n } Person
       *[other] { $n } Personen
    }
bundles-n-reviews =
    { $n ->
        [one] { $n } Durchgang
       *[other] { $n } Durchgänge
    }
bundles-n-decisions =
    { $n ->
        [one] { $n } Änderung an Besprechung oder Plan
       *[other] { $n } Änderungen an Besprechung oder Plan
    }
bundles-n-conflicts =
    { $n ->
        [one] { $n } Konflikt
       *[other] { $n } Konflikte
    }
bundles-n-changes =
    { $n ->
        [one] { $n } Änderung
       *[other] { $n } Änderungen
    }
bundles-new-people = Neue Personen: { $names }
bundles-new-reviews = Neue Durchgänge: { $names }
bundles-unread = Hier noch nicht lesbare Änderungen: { $n }
bundles-is-request = Diese Datei stammt von einer eingeladenen Person. Wählen Sie „Datei öffnen“.
bundles-saved-without = { $file } wurde ohne { $n ->
    [one] einen der Anhänge
   *[other] { $n } der Anhänge
} gespeichert
bundles-saved-without-remedy = Eine Datei fasst nicht alle. Gleichen Sie direkt ab oder geben Sie einen Sicherungsordner weiter, und behalten Sie bis dahin Ihre Kopie.
