# Plan: findings with their actions, costs and routines; import and export.

plan-close-gap = Verbessern
plan-settle = Abweichung klären
plan-on-its-way = Das Rahmenwerk ist auf diesem Gerät noch nicht angekommen.
plan-title = Plan
plan-add = Neue Maßnahme
plan-findings-hidden = Feststellungen erscheinen, wenn das Sammeln beendet ist
plan-findings-none = Keine Feststellungen
plan-next-review = nächster Durchgang fällig am { $day }
plan-interval = Abstand der Durchgänge
plan-interval-quarter = Ein Durchgang pro Quartal
plan-interval-half-year = Ein Durchgang pro Halbjahr
plan-interval-year = Ein Durchgang pro Jahr
plan-other-actions = Weitere Maßnahmen
plan-add-to = Neue Maßnahme zu „{ $title }“
plan-done-of = Erledigt: { $title }
plan-set-owner = Zuweisen
plan-is-suggested = Vorschlag
plan-confirm-suggestions = Vorschläge übernehmen
plan-suggestions-confirmed = Zuständige und Termine sind gespeichert
plan-name-hint = Name
plan-due-hint = März, Q2
plan-month-before = Voriger Monat
plan-month-after = Nächster Monat
plan-due-wrong = Geben Sie ein Datum wie 1. März 2027, März oder Q2 ein
plan-cost-hint = 3.000
plan-deleted = Gelöscht
plan-total = Summe { $sum }
plan-risk = Risiko akzeptieren
plan-risk-about = Die Feststellung bleibt als von der Leitung akzeptiert aufgeführt, mit Datum und Begründung. Ihre offenen Maßnahmen werden verworfen.
plan-risk-response = Begründung
plan-risk-hint = Wer es akzeptiert hat und warum
plan-routines = Routinen
plan-what-repeats = Was sich wiederholt
plan-next = Nächster Termin
plan-last-time = Zuletzt
plan-add-routine = Neue Routine
plan-own-routine = Eigene Routine …
plan-stop-routine = Routine beenden
plan-routine-stopped = Routine beendet
plan-complete = Routine als erledigt erfassen
plan-done-on = Erledigt am
plan-figure-hint = Optional; wird gezeigt, aber nie bewertet
plan-figure-unreadable = Geben Sie nur die Zahl ein, ohne Tausendertrennzeichen
plan-use-as-test = Als Test übernehmen
plan-between-reviews = Zwischen den Durchgängen
plan-requested-on = { $day }: erbetene Entscheidung: { $text }
plan-choose-finding = Feststellung zuordnen
plan-moved = Verschoben
plan-menu = Mehr
plan-back = Zurück zum Plan
plan-conflict = Widersprüchliche Änderungen
plan-nothing = Noch ist nichts geplant.

plan-hand-out = Nur der Plan
plan-being-written = Der Maßnahmenplan wird exportiert
plan-form-csv = CSV-Tabelle
plan-form-xlsx = Excel-Mappe
plan-form-ics = Kalender
plan-save-as = Maßnahmenplan speichern: { $word }
plan-read-again =
    { $n ->
        [one] Geprüft und vollständig: { $n } Maßnahme.
       *[other] Geprüft und vollständig: { $n } Maßnahmen.
    }
plan-saved-as = Gespeichert als { $path }
plan-not-saved = Der Maßnahmenplan wurde nicht gespeichert

plan-bad-interval = Eine Routine wiederholt sich alle 1 bis { $n } Monate
plan-measures-nothing = Für diese Routine nennt diese Ausgabe des Rahmenwerks keinen Messwert
plan-bad-figure = Dieser Wert passt nicht zu dem, was die Routine misst
plan-future-day = Dieser Tag liegt in der Zukunft
plan-routine-repeats = Eine Routine wiederholt sich; erfassen Sie stattdessen den Tag der Durchführung
plan-no-finding = Diese Feststellung wird nicht mehr aufgeführt
plan-long-request = Die erbetene Entscheidung darf höchstens { $n } Zeichen haben
plan-money-sign = { $number } { $sign }
plan-money-code = { $number } { $code }
plan-amount-unreadable = „{ $text }“ ist kein Betrag wie 3.000 € oder 250,50 CHF
plan-amount-ambiguous = „{ $text }“ ist mehrdeutig. Schreiben Sie den Betrag ohne Tausendertrennzeichen
plan-amount-no-currency = Ergänzen Sie die Währung, etwa { $text } EUR
plan-days-overdue =
    { $n ->
        [one] { $n } Tag überfällig
       *[other] { $n } Tage überfällig
    }
plan-counts =
    { $n ->
        [one] { $n } Maßnahme: { $parts }
       *[other] { $n } Maßnahmen: { $parts }
    }
plan-count-done = erledigt
plan-count-overdue = überfällig
plan-count-not-yet-due = noch nicht fällig
plan-count-undated = ohne Termin
plan-count-dropped = verworfen
plan-unit-minutes =
    { $n ->
        [one] Minute
       *[other] Minuten
    }
plan-unit-hours =
    { $n ->
        [one] Stunde
       *[other] Stunden
    }
plan-stands-on = { $word } am { $day }
plan-stand-open = Offen
plan-stand-in-progress = In Arbeit
plan-stand-done = Erledigt
plan-stand-dropped = Verworfen
plan-somebody = jemand
plan-field-node = Bezug
plan-field-title = Titel
plan-field-description = Beschreibung
plan-field-origin = Anlass
plan-field-review = Durchgang
plan-field-owner = Zuständig
plan-field-due = Fällig
plan-field-cost = Kosten
plan-field-asked = Stand erfragt
plan-field-heard = Stand erhalten
plan-field-routine = Wiederholung
plan-field-status = Status

plan-take-back = Löschen
plan-what = Was zu tun ist
plan-what-hint = Eine Zeile
plan-due = Fällig
plan-owner-nobody = Noch niemand
plan-owner = Zuständig
plan-owner-else = Andere Person
plan-owner-new = Andere Person: { $name }
plan-history = Verlauf
plan-comment = Kommentar
plan-comment-add = Kommentar hinzufügen
plan-added = In den Plan aufgenommen
plan-finding-settled = Diese Feststellung ist behoben, oder ihr Risiko wurde akzeptiert
plan-finding-settled-remedy = Öffnen Sie sie zuerst wieder oder legen Sie eine eigene Maßnahme an
plan-import = Maßnahmen importieren …
plan-pasted-cells = Um Maßnahmen zu importieren, ziehen Sie die Excel- oder CSV-Datei auf diese Seite
plan-import-title = Maßnahmen importieren
plan-import-no-title = Wählen Sie die Spalte mit den Titeln.
plan-import-closed = Abschlussdatum
plan-import-as-text = Als Text behalten
plan-import-untitled = kein Titel
plan-import-encoding = Die Datei ist nicht in UTF-8 gespeichert. Falls Zeichen falsch erscheinen, speichern Sie sie als „CSV UTF-8“.
plan-import-new = Neu: { $title }
plan-import-removed = { $title }: nicht mehr im Plan
plan-import-stays = { $title }: { $field } bleibt { $before }, nicht { $after } wie in der Tabelle
plan-import-line = Zeile { $line }: { $why }
plan-import-summary = { $new } neu, { $changed } geändert, { $same } schon im Plan
plan-field-finding = Feststellung
plan-finding-aim = { $n }, Ziel: { $level }
plan-n-open = { $n } offen
plan-n-accepted = { $n } akzeptiert
plan-n-fixed = { $n } behoben
plan-at-least = mindestens { $sum }
plan-suggested = Vorschlag: { $text }
plan-reported-done = Erledigt gemeldet
plan-accepted = Akzeptiert
plan-accepted-on = Von der Leitung akzeptiert am { $day }: { $reason }
plan-from-check = Aus einer Prüfung
plan-fails-again = Erneut aufgetreten
plan-keep-fixed = Als behoben belassen
plan-fixed-of = Behoben: { $title }
plan-details-of = Details zu „{ $title }“
plan-reopen = Wieder öffnen
plan-reopened = Wieder geöffnet
plan-drop = Maßnahme verwerfen
plan-advice = Empfehlung
plan-add-text = Ergänzen…
plan-show-earlier = Frühere Arbeiten anzeigen
plan-earlier = Früher
plan-retest = Was hat die Nachprüfung ergeben?
plan-still-open = Weiter offen
plan-event-opened = { $name } hat die Feststellung eröffnet
plan-event-raised = Die Feststellung wurde eröffnet
plan-event-marked = { $name } hat sie als „{ $state }“ markiert
plan-event-due = { $name } hat den Termin von { $before } auf { $after } verschoben
plan-event-cost = { $name } hat die Kosten von { $before } auf { $after } geändert
plan-event-owner = { $name } hat sie { $after } zugewiesen
plan-reopen-action = Maßnahme wieder öffnen
plan-delete-action = Maßnahme löschen
plan-confirm-fixed = Bestätigen, dass „{ $title }“ behoben ist
plan-comment-prompt = Kommentar schreiben…
plan-fix-finding = Beheben: { $title }
plan-close-gap-in = Lücke schließen bei „{ $text }“
plan-accepted-until = Akzeptiert am { $day }, bis { $end }: { $reason }
plan-accepted-ended = Die Akzeptanz vom { $day } endete am { $end }: { $reason }
plan-risk-until = Akzeptiert bis
plan-latest-comment = { $name }, { $day }: { $text }
plan-owner-left = { $name } ist nicht mehr dabei
plan-not-checked = Noch nicht geprüft
plan-confirm = Ist es behoben?
plan-risk-again = Begründung oder Ende ändern
plan-withdraw = Feststellung zurücknehmen
plan-withdraw-about = Im freigegebenen Bericht bleibt sie stehen. Aktualisierungen und der nächste freigegebene Bericht nennen sie mit Ihrer Begründung als zurückgenommen.
plan-old-news = Überfällige Maßnahmen von { $names } sind vielleicht erledigt: Die letzten Änderungen fehlen hier womöglich
plan-old-news-remedy = Fragen Sie zuerst nach dem Stand
