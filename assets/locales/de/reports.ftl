# Was in einem Bericht steht, der weitergegeben wird.

reports-action = Maßnahme
reports-actions = { $n ->
    [one] { $n } Maßnahme: { $done } erledigt, { $dropped } verworfen, { $open } offen.
   *[other] { $n } Maßnahmen: { $done } erledigt, { $dropped } verworfen, { $open } offen.
}
reports-actions-late =
    { $n ->
        [one] { $n } am { $day } überfällig.
       *[other] { $n } am { $day } überfällig.
    }
reports-answer = Antwort
reports-answered = Beantwortet
reports-approved-by = Freigegeben von
reports-as-of = Nachweise mit Stand
reports-assigned = Zugeteilt
reports-baselines = Fragenauswahl
reports-basis = Grundlage
reports-assessment-created = Standort angelegt
reports-by = Von
reports-closed-on = Geschlossen am
reports-comment = Kommentar
reports-contents = Inhalt
reports-copyright = Urheberrecht am Rahmenwerk
reports-counts = Zählt
reports-coverage = Grundlage
reports-date = Datum
reports-decision = Vereinbarung
reports-dimension = Dimension
reports-dimensions = Dimensionen
reports-dissent-head = Gegenstimmen
reports-draft = Entwurf: { $why }
reports-draft-open = Entwurf: Der Durchgang ist nicht abgeschlossen und kann sich noch ändern
reports-first-estimate = Eine erste Schätzung, nicht freigegeben
reports-draft-unsigned = Entwurf: Dieser Durchgang ist nicht freigegeben
reports-due = Fällig
reports-evidence-head = Nachweise
reports-fingerprint = Fingerabdruck
reports-framework = Rahmenwerk
reports-framework-hash = Prüfsumme des Rahmenwerks
reports-framework-version = { $title } (Fragebogenversion { $version })
reports-guest = { $role }, Gast
reports-submitted = Gesendet
reports-highest = Höchster Wert
reports-how = Zustandekommen
reports-inputs-hash = Prüfsumme aller Eingaben
reports-is-sealed = verborgen
reports-missing-characters-listed =
    { $n ->
        [one] Für ein Zeichen Ihres Textes hat dieser Computer keine Schrift: { $codes }. Im PDF steht dafür □. Ersetzen Sie es, oder speichern Sie für Word.
       *[other] Für { $n } Zeichen Ihres Textes hat dieser Computer keine Schrift: { $codes }. Im PDF steht dafür □. Ersetzen Sie sie, oder speichern Sie für Word.
    }
reports-level = Reifegrad
reports-licence = Lizenz des Rahmenwerks
reports-lowest = Niedrigster Wert
reports-combining = Von mehreren Antworten auf eine Frage zählt { $method }, sofern keine Vereinbarung oder Prüfung vorgeht.
reports-combining-median = der Median
reports-combining-mean = der Mittelwert
reports-combining-min = die niedrigste
reports-combining-max = die höchste
reports-combining-mode = die häufigste
reports-from-interviews = In Interviews erfasste Antworten: { $n } von { $of }.
reports-from-one-person = Bewertungen, die ohne Prüfung auf der Antwort einer einzigen Person beruhen: { $n } von { $of }.
reports-expected-by-default = Der erwartete Reifegrad ist die Vorgabe von Muster für dieses Rahmenwerk, kein Ziel der Organisation.
reports-expected-by-target = Der erwartete Reifegrad ist das gesetzte Ziel, sonst die Vorgabe von Muster für dieses Rahmenwerk. Bei einem Kernthema liegt er nie unter dieser Vorgabe. Das Ziel einer Dimension ist ihr Wert, wenn alle Ziele erreicht sind; Fragen ohne Ziel zählen mit ihrer jetzigen Bewertung.
reports-earlier-imported = Das frühere Ergebnis, { $review }, wurde aus einer Tabelle importiert.
reports-earlier-groups = Das frühere Ergebnis, { $review }, wurde aus einer Tabelle importiert, die ganze Gruppen von Fragen bewertet. Ein Unterschied kann allein an der Methode liegen.
reports-rating-judged = Einschätzung der Leitung
reports-rating-split = Antworten mindestens zwei Reifegrade auseinander
reports-method = Alle Zahlen werden nach den Regeln des Rahmenwerks exakt aus dem maßgeblichen Wert jeder Frage berechnet. Punktwerte sind abgerundet, sofern das Rahmenwerk nichts anderes vorgibt. Der Fingerabdruck bezeichnet das Ergebnis in Muster. Er belegt nicht, dass diese Datei unverändert ist.
reports-figure = Kennzahl
reports-n-of = { $n } von { $of }
reports-na = nicht anwendbar
reports-name = Name
reports-no = nein
reports-no-answer = keine gewertete Antwort
reports-no-result = Es gibt noch kein Ergebnis.
reports-note = Anmerkung
reports-number = Nr.
reports-opened = Durchgang eröffnet
reports-over-reviews = Entwicklung über die Durchgänge
reports-owner = Zuständig
reports-people = Personen
reports-plan-day = Stand der Feststellungen und Maßnahmen
reports-proposed = Vorgeschlagen
reports-publisher = Fragebogen von
reports-question = Frage
reports-question-text = Fragetext
reports-reason = Begründung
reports-remark-late = zu spät, zählt nicht: { $what }
reports-remark-conflict = abweichender Wert von einem anderen Gerät: { $what }
reports-removed = { $name } (am { $day } von { $by } entfernt)
reports-replaces = Ersetzt
reports-review = Durchgang
reports-role = Rolle
reports-secrecy = Sichtbarkeit
reports-scope = Geltungsbereich
reports-score = Wert
reports-sealed =
    { $n ->
        [one] Auf dem Gerät, das diesen Bericht erstellt hat, waren die Antworten von { $n } Person nicht lesbar.
       *[other] Auf dem Gerät, das diesen Bericht erstellt hat, waren die Antworten von { $n } Personen nicht lesbar.
    }
reports-secrecy-blind =
    blind: Wer antwortete, sah die Antworten der anderen während des Sammelns nicht; Moderation und Leitung konnten sie
    vorher lesen
reports-secrecy-blind-named =
    blind: Wer antwortete, sah die Antworten der anderen während des Sammelns nicht; Moderation und Leitung konnten sie
    vorher lesen ({ $names })
reports-secrecy-open = offen: Mitglieder konnten jede Antwort jederzeit lesen
reports-result-seen = Ich habe das Ergebnis vom { $day } mit dem Fingerabdruck { $code } zur Kenntnis genommen.
reports-set-by = { $value } (gesetzt von { $name })
reports-set-too = { $one }; zur selben Zeit { $other }
reports-sheet-actions = Maßnahmen
reports-sheet-answers = Antworten
reports-sheet-meta = Meta
reports-sheet-people = Personen
reports-sheet-questions = Fragen
reports-sheet-scores = Werte
reports-signature = Unterschrift
reports-signed-by = Freigegeben von
reports-source = Quelle
reports-splits-tier = Entscheidet über eine Stufe
reports-state = Stand
reports-status = Status
reports-target = Ziel
reports-targets = Ziele
reports-title = Titel
reports-value = Wert
reports-answers-hidden = Dieser Durchgang ist blind, und die Antworten wurden nicht allen gezeigt. Das Ergebnis und die Antworten anderer fehlen deshalb.
reports-what = Angabe
reports-when = Wann
reports-where = Wo
reports-which = Inhalt
reports-who = Wer
reports-whole-framework = das ganze Rahmenwerk
reports-yes = ja
reports-cell-cut = … (hier gekürzt: Der Text hat { $n } Zeichen, mehr als die Zelle einer Arbeitsmappe fasst. Die anderen Formate enthalten ihn ganz.)
reports-slide-source = Quelle: Durchgang „{ $review }“, { $framework } { $version }, Nachweise mit Stand { $day }
reports-record-notice = Für die eigene Ablage: Diese Akte zeigt, wer was geantwortet hat
reports-record-title = Akte: { $title }
reports-sheet-record = Akte
reports-imported = Dieser Durchgang wurde aus einer Tabelle importiert. Er hat keine Teilnehmenden.
reports-counted-late = { $n ->
    [one] Antworten von { $n } Person wurden nach dem Ende des Sammelns angenommen.
   *[other] Antworten von { $n } Personen wurden nach dem Ende des Sammelns angenommen.
}
reports-counted-excluded = { $n ->
    [one] Die Antworten von { $n } Person wurden ausgeschlossen und zählen nicht.
   *[other] Die Antworten von { $n } Personen wurden ausgeschlossen und zählen nicht.
}
reports-counted-marked = { $n ->
    [one] Einträge von { $n } Person stammen möglicherweise von einem Gerät, das sie nicht selbst aufgenommen hat.
   *[other] Einträge von { $n } Personen stammen möglicherweise von einem Gerät, das sie nicht selbst aufgenommen haben.
}
reports-counted-signers = { $n ->
    [one] Die Freigabe von { $n } Person stammt von einem Gerät, das sie nicht selbst aufgenommen hat.
   *[other] Die Freigabe von { $n } Personen stammt von einem Gerät, das sie nicht selbst aufgenommen haben.
}
reports-confusable-names = Einige Mitglieder haben oder hatten Namen, die sich verwechseln lassen. Die Akte nennt sie.
reports-of-one-person = einer Person
reports-signed-with-note = { $signed }; mit einer Bemerkung in der Akte
reports-unconfirmed-device = { $name } (unbestätigtes Gerät)
reports-level-reached = Erreichter Reifegrad
reports-participants = Teilnehmende
reports-justifications = Jede Maßnahme ist mit dem Grund für ihre Aufnahme oder ihren Ausschluss aufgeführt.
reports-occasion = Bewertungsbericht, { $day }
reports-severity = Schwere
reports-routine = Routine
reports-interval = Abstand
reports-subject = Thema und Bewertung
reports-assessment = Einschätzung
reports-phase-urgent = Zuerst: was am meisten schaden kann
reports-phase-tier = Dann: was für „{ $tier }“ noch fehlt
reports-phase-tier-first = Zuerst: was für „{ $tier }“ noch fehlt
reports-phase-later = Danach
reports-phase-only = Nächste Schritte
reports-suggestions = Schritte ohne Verantwortliche sind Vorschläge.
reports-confirm-done = Die als erledigt gemeldete Arbeit bestätigen
reports-more-steps = { $n ->
    [one] Ein weiterer Schritt steht
   *[other] { $n } weitere Schritte stehen
} in den Kapiteln.
reports-closed-actions = Abgeschlossene Maßnahmen
reports-barrier = Hindernis: { $title }.
reports-no-score = Für einen Wert ist zu wenig bewertet.
reports-scores = Der Wert beträgt { $score }.
reports-scored-before = In { $review } lag er bei { $score }.
reports-not-compared = Der Wert wird nicht mit { $review } verglichen, weil er auf Antworten anderer Personen oder auf der Einschätzung der Leitung beruht.
reports-target-is = Das Ziel ist { $score }.
reports-no-gaps = { $of ->
    [one] Das eine bewertete Thema erreicht den erwarteten Reifegrad.
   *[other] Alle { $of } bewerteten Themen erreichen den erwarteten Reifegrad.
}
reports-gaps = { $of ->
    [one] Das eine bewertete Thema liegt unter dem erwarteten Reifegrad.
   *[other] Von { $of } bewerteten Themen { $n ->
        [one] liegt eines
       *[other] liegen { $n }
    } unter dem erwarteten Reifegrad.
}
reports-held-back = Für „{ $tier }“ fehlt es noch an: { $names }.
reports-unrated = { $n ->
    [one] Ein Thema ist nicht bewertet.
   *[other] { $n } Themen sind nicht bewertet.
}
reports-excluded = { $n ->
    [one] Ein Thema ist nicht anwendbar oder wurde ausgelassen.
   *[other] { $n } Themen sind nicht anwendbar oder wurden ausgelassen.
}
reports-later-check = Nach dem Durchgang: { $check } Festgestellter Reifegrad: { $level }.
reports-risk-accepted = Risiko akzeptiert
reports-next = Nächster Schritt: { $step }
reports-fixed-later = Die Feststellung dazu ist als behoben markiert
reports-method-label = Methode
reports-examined = Was geprüft wurde
reports-limits = Einschränkungen
reports-justifications-missing = Maßnahmen ohne festgehaltene Begründung: { $n } von { $of }. Ihre Felder bleiben leer.
reports-occasion-update = Aktualisierung vom { $day } zum Bewertungsbericht vom { $signed }
reports-ratings-signed-by = Bewertung freigegeben von
reports-check-with-level = { $check } Festgestellter Reifegrad: { $level }.
reports-check-retests = Nachprüfung von
reports-check-withdrawn = Nach dem Durchgang zurückgenommen: { $check }
reports-trend-imported = importiert
reports-framework-credit = Herkunft des Rahmenwerks
reports-named-changes = Die Zusammenfassung nennt nur Änderungen um einen ganzen Reifegrad, und einen Anstieg nur, wenn Gleiches verglichen wird.
reports-phase-clauses = Was die Zertifizierung verlangt
