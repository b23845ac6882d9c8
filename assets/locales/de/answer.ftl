# Antworten: die eigenen Fragen, die gerade offene, Anhänge, Abgeben.

answer-no-review = Es gibt noch keinen Durchgang zu beantworten.
answer-no-question = Dieses Rahmenwerk enthält keine Fragen zum Beantworten.
answer-unsaved = Ihre Eingabe ist nicht Teil der Antwort
answer-unsaved-means = Der Text bleibt im Feld. Kopieren Sie ihn, falls Sie ihn noch brauchen.
answer-unsaved-copy = Text kopieren
answer-unsaved-text = der Text
answer-unsaved-discard = Diesen Text verwerfen

answer-for-guest = Interview mit { $name }
answer-for-guest-means = Sie erfassen, was { $name } im Interview sagt. Die Akte nennt Ihren Namen und das Datum.
answer-progress = Beantwortete Fragen
answer-which = Welche Fragen
answer-list = Alle Fragen
answer-none-left = Hier sind keine Fragen mehr. Unter „Alle“ sehen Sie sämtliche Fragen.
answer-count = { $n } von { $of } beantwortet
answer-optional = Optional
answer-who-sees = Wer sieht meine Antworten?
answer-how-to-tell = Woran Sie es erkennen
answer-add-note = Notiz oder Nachweis
answer-first-question = Dies ist die erste Frage

answer-done = Fertig
answer-end-interview = Interview beenden
answer-finish = Abschließen
answer-finish-interview = Interview abschließen
answer-send = Antworten senden
answer-can-change = Sie können Ihre Antworten auch danach noch ändern.
answer-missing =
    { $n ->
        [one] Eine Frage ist unbeantwortet
       *[other] { $n } Fragen sind unbeantwortet
    }
answer-missing-means = Wenn Sie es nicht beurteilen können, wählen Sie „Weiß nicht“. Auch das hilft.
answer-missing-show =
    { $n ->
        [one] Frage beantworten
       *[other] Fragen beantworten
    }
answer-missing-rest =
    { $n ->
        [one] Die restliche Frage beantworten
       *[other] Die restlichen { $n } Fragen beantworten
    }
answer-missing-skip = Trotzdem: { $step }
answer-collecting = Die Antworten werden gesammelt
answer-collected = Das Sammeln ist beendet
answer-collected-means = Sie können das Ergebnis jetzt ansehen.
answer-tier = Ergebnis: { $tier }
answer-own-actions = { $n ->
    [one] Sie sind für 1 Maßnahme zuständig
   *[other] Sie sind für { $n } Maßnahmen zuständig
}
answer-tier-so-far = Vorläufiges Ergebnis: { $tier }
answer-change = Antworten ändern
answer-read = Fragen ansehen

answer-sum-unsaveable =
    { $n ->
        [one] { $n } Antwort ist noch nicht gespeichert
       *[other] { $n } Antworten sind noch nicht gespeichert
    }
answer-sum-unsaveable-means = { $names }: Es fehlen Angaben. Bis Sie sie ergänzen, zählt die frühere Antwort.
answer-show-unsaveable = Fehlendes zeigen
answer-round-late = Das Sammeln ist beendet. Eine Änderung zählt nur, wenn Sie sie senden und die Moderation sie annimmt
answer-round-counts = Das Sammeln ist beendet. Ihre Änderungen zählen sofort

answer-filter-mine = Meine
answer-filter-unanswered = Unbeantwortet
answer-filter-all = Alle
answer-mark-open = nicht beantwortet
answer-mark-not-applicable = nicht anwendbar
answer-mark-written = beantwortet
answer-mark-values = { $n } Werte
answer-mark-unready = noch nicht gespeichert
answer-scope = { $review } · Für: { $scope }

answer-before-reworded = { $said } (die Frage wurde umformuliert)
answer-before-split = { $said } (die Frage wurde inzwischen aufgeteilt)
answer-before-merged = { $said } (mehrere Fragen wurden inzwischen zusammengeführt)
answer-before-regrouped = { $said } (die Fragen wurden inzwischen neu gruppiert)
answer-last-time = letztes Mal
answer-asked-for-recent = Verlangt: { $kind }, nicht älter als { $days } Tage
answer-asked-for = Verlangt: { $kind }

answer-unready-nothing = Bleibt auf diesem Gerät und wird gespeichert, sobald Sie antworten
answer-unready-reason = Noch nicht gespeichert: „nicht anwendbar“ braucht eine Begründung
answer-unready-number = Noch nicht gespeichert: Geben Sie eine Zahl wie 1500 oder 2,6 ein
answer-unready-percent = Noch nicht gespeichert: Geben Sie eine Zahl von 0 bis 100 ein
answer-unready-day = Noch nicht gespeichert: Geben Sie ein Datum wie 31. März 2026 ein
answer-unready-future = Noch nicht gespeichert: Das Datum liegt in der Zukunft
answer-number-kept = Gespeichert ist weiterhin { $number }
answer-number-kept-remedy = Korrigieren Sie die Zahl, um sie zu ersetzen. Lassen Sie Tausendertrennzeichen weg.

answer-conflict = Auf zwei Geräten wurde gleichzeitig verschieden geantwortet
answer-conflict-compare = Antworten vergleichen
answer-own = Ihre Antwort
answer-own-hint = In eigenen Worten
answer-own-keys = Enter beginnt eine neue Zeile. { $keys } führt zur nächsten Frage.
answer-percent = Ihre Antwort in Prozent
answer-percent-hint = 0 bis 100
answer-number = Ihre Antwort als Zahl
answer-dont-know = Weiß nicht
answer-not-applicable = Nicht anwendbar
answer-same = Wie letztes Mal: { $last }
answer-marked = Vorgemerkt
answer-mark = Vormerken
answer-mark-hint = Nur für Sie sichtbar, bis Sie Muster schließen
answer-reason-hint = Das gibt es bei uns nicht, weil …
answer-reason = Begründung (Pflichtfeld)
answer-applies = Doch anwendbar
answer-claimed = Behauptet
answer-documented = Belegt
answer-tested = Geprüft
answer-how-known = Grundlage der Antwort
answer-tested-on = am
answer-last-done = zuletzt erledigt oder geprüft am
answer-add-day = Angeben, wann das zuletzt geschah (optional)
answer-tested-day = Prüfdatum
answer-comment-level = Warum dieser Reifegrad und nicht der nächste
answer-comment-any = Erläutern Sie Ihre Antwort
answer-comment = Notiz
answer-evidence-hint = Links, Dokumente oder Ablageorte, je einer pro Zeile
answer-evidence = Nachweis
answer-all-answered = Alle Fragen sind beantwortet
answer-previous = Zurück
answer-next = Weiter
answer-take-back = Antwort zurücknehmen
answer-standing-dirty = Wird nach der Eingabe gespeichert
answer-standing-saving = Wird gespeichert
answer-standing-saved = Hier gespeichert
answer-standing-open = Noch nicht beantwortet

answer-attach = Datei anhängen
answer-attach-hint = Verschlüsselt, bis 25 MiB. Oder ins Fenster ziehen
answer-sealing = Die Datei wird verschlüsselt
answer-attaching = Eine andere Datei wird angehängt
answer-saving-another = Eine andere Datei wird gespeichert
answer-open-file = { $file } öffnen
answer-save-copy = Kopie von { $file } speichern
answer-take-out = { $file } aus der Antwort entfernen
answer-not-attached = Nichts wurde angehängt
answer-saved = { $file } ist gespeichert
answer-not-sealed = Die Kopie ist nicht verschlüsselt

answer-file-here = auf diesem Gerät gespeichert
answer-file-coming = wird geladen: { $percent } %
answer-file-missing = noch nicht hier; { $who }
answer-file-damaged = auf diesem Gerät beschädigt; { $who }
answer-file-over-quota = nicht geladen: Die Dateien dieser Person überschreiten das Speicherlimit
answer-file-one-has = { $name } hat sie
answer-file-some-have = { $names } haben sie
answer-file-comes-own = sie wird geladen, sobald Ihr Gerät mit der Datei verbunden ist
answer-file-comes-of = sie wird geladen, sobald ein Gerät mit der Datei verbunden ist, etwa das von { $name }
answer-file-comes = sie wird geladen, sobald ein Gerät mit der Datei verbunden ist
answer-basis-dropped = „{ $basis }“ war die Grundlage Ihrer vorigen Antwort
answer-basis-dropped-remedy = Wählen Sie sie erneut, wenn sie auch für diese Antwort gilt
answer-changes-unsent = Ihre Änderungen sind noch nicht gesendet
answer-unsent = Ihre Antworten sind noch nicht gesendet
answer-unsent-means = Sie sind auf diesem Computer gespeichert. Andere sehen sie erst nach dem Senden.
answer-send-short = Senden
answer-close-unsent = Ohne Senden schließen
answer-close-unfinished = Schließen, später fortsetzen
answer-send-now = Jetzt senden
answer-changes-unsent-means = Sie ersetzen das zu denselben Fragen Gesendete, auch Notizen und Dateien.
answer-changes-title = Was hat sich seit { $month } geändert?
answer-changes-was = vorher { $answer }
answer-changes-fold = Frage zuklappen
answer-changes-next = Nächste offene Frage
answer-changes-count = { $changed } geändert, { $same } wie im { $month }
answer-badge-unsent = offen
answer-changes-fixed = behoben
