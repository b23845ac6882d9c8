# Maßnahmenplan: Maßnahmen als Liste, Tafel und Bild; eine schreiben, alle weitergeben.

plan-close-gap = Lücke schließen
plan-settle = Abweichung klären
plan-on-its-way = Das Rahmenwerk ist auf diesem Gerät noch nicht angekommen.
plan-title = Plan
plan-add = Neue Maßnahme
plan-menu = Mehr
plan-back = Zurück zum Plan
plan-exercise = Übung durchführen
plan-actions = Maßnahmen
plan-period-closed = Erledigt oder verworfen
plan-steps = Nächste Schritte
plan-step-levels = Nächster Reifegrad: { $next }
plan-step-add = Einplanen
plan-step-add-of = Einplanen: { $step }
plan-steps-hidden = Die nächsten Schritte erscheinen, sobald alle Antworten gesammelt sind.
plan-steps-unanswered = Die nächsten Schritte erscheinen, sobald Fragen beantwortet sind.
plan-steps-none = Zu jeder Feststellung und jeder Lücke gibt es eine Maßnahme.
plan-look-only = Sie haben nur Lesezugriff
plan-status-only = Ihre Maßnahme: Sie können den Status ändern
plan-conflict = Widersprüchliche Änderungen
plan-nothing = Noch ist nichts geplant.
plan-none-fits = Keine Maßnahme passt zu diesem Filter.
plan-show-all = Alle Maßnahmen zeigen
plan-which = Welche Maßnahmen
plan-mine = Meine
plan-overdue = Überfällig
plan-view = Ansicht der Maßnahmen
plan-list = Nach Quartal
plan-board = Board
plan-matrix = Aufwand und Wirkung
plan-matrix-none = Geben Sie Aufwand und Wirkung einer Maßnahme an, damit sie hier erscheint.
plan-ungraded =
    { $n ->
        [one] Bei { $n } Maßnahme fehlt noch Aufwand oder Wirkung.
       *[other] Bei { $n } Maßnahmen fehlt noch Aufwand oder Wirkung.
    }

plan-more-in-list = und { $more } weitere in der Liste
plan-begin = Beginnen
plan-finish = Erledigt
plan-put-back = Zurückstellen
plan-reopen = Wieder öffnen

plan-hand-out = Plan exportieren
plan-hand-out-about = Exportiert alle Maßnahmen, unabhängig vom Filter. Auch der Bericht enthält einen Abschnitt dazu.
plan-being-written = Der Maßnahmenplan wird exportiert
plan-form-csv = CSV-Tabelle
plan-form-xlsx = Excel-Mappe
plan-form-ics = Kalender
plan-form-poam = OSCAL-Maßnahmenplan
plan-save-as = Maßnahmenplan speichern: { $word }
plan-read-again =
    { $n ->
        [one] Geprüft und vollständig: { $n } Maßnahme.
       *[other] Geprüft und vollständig: { $n } Maßnahmen.
    }
plan-saved-as = Gespeichert als { $path }
plan-not-saved = Der Maßnahmenplan wurde nicht gespeichert

plan-which-unclosed = Zu erledigen
plan-which-closed = Abgeschlossen
plan-which-all = Alle
plan-overdue-since = Überfällig seit { $day }
plan-due-on = Fällig am { $day }
plan-bad-interval = Eine Routine wiederholt sich alle 1 bis { $n } Monate
plan-bad-figure = Dieser Wert passt nicht zu dem, was die Routine misst
plan-future-day = Dieser Tag liegt in der Zukunft
plan-routine-repeats = Eine Routine wiederholt sich; erfassen Sie stattdessen den Tag der Durchführung
plan-no-finding = Diese Feststellung wird nicht mehr aufgeführt
plan-long-request = Die erbetene Entscheidung darf höchstens { $n } Zeichen haben
plan-money-sign = { $number } { $sign }
plan-money-code = { $number } { $code }
plan-total-partial =
    { $n ->
        [one] { $sum }, dazu { $n } Maßnahme ohne Kostenangabe
       *[other] { $sum }, dazu { $n } Maßnahmen ohne Kostenangabe
    }
plan-amount-unreadable = „{ $text }“ ist kein Betrag wie 3.000 € oder 250,50 CHF
plan-amount-ambiguous = „{ $text }“ ist mehrdeutig. Schreiben Sie den Betrag ohne Tausendertrennzeichen
plan-amount-no-currency = Ergänzen Sie die Währung, etwa { $text } EUR
plan-days-overdue =
    { $n ->
        [one] { $n } Tag überfällig
       *[other] { $n } Tage überfällig
    }
plan-on-track = Im Plan, Stand { $day }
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
plan-conflict-field = { $field } von „{ $title }“: { $values }. Der erste Wert zählt, bis ein neuer eingetragen wird.
plan-somebody = jemand
plan-said-by = { $value } ({ $by })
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
plan-field-effort = Aufwand
plan-field-impact = Wirkung
plan-field-status = Status

plan-nobody-yet = Noch niemand
plan-several-values = mehrere Werte

plan-lacks-day = Das Fälligkeitsdatum ist ungültig

plan-action = Maßnahme
plan-action-new = Neue Maßnahme
plan-save = Speichern
plan-take-back-hint = Entfernt die Maßnahme aus dem Plan. Sie können das rückgängig machen
plan-take-back = Löschen
plan-what = Was zu tun ist
plan-what-hint = Eine Zeile
plan-more = Beschreibung
plan-more-reads = Vorschau
plan-more-hint = Was, wo und wann es als erledigt gilt
plan-due = Fällig
plan-impact = Wirkung
plan-effort = Aufwand
plan-status = Status
plan-finding = Feststellung
plan-finding-hint = Was eine Übung oder ein Audit ergeben hat
plan-about-nothing = Nichts Bestimmtes
plan-about = Bezug
plan-owner-nobody = Noch niemand
plan-owner = Zuständig
plan-owner-else = Andere Person
plan-owner-else-hint = Name, falls kein Mitglied
plan-grade-none = Keine Angabe
plan-grade-low = Gering
plan-grade-medium = Mittel
plan-grade-high = Hoch
plan-conflict-text = Der erste Wert zählt, bis einer ausgewählt wird. Die anderen bleiben im Verlauf.
plan-conflict-title = { $field }: widersprüchliche Werte
plan-keep = Behalten: { $value }
plan-newer-about = Er ist ungültig oder braucht ein neueres Muster.
plan-newer = Ein Teil des Inhalts ist nicht lesbar
plan-history = Verlauf
plan-change = Ändert das die Antwort?
plan-change-about = „{ $title }“ ist abgeschlossen. Bezug: { $place }
plan-change-hint = Der Plan ändert keine Antwort. Das kann nur, wer sie gegeben hat.
plan-go-to-question = Zur Frage
plan-no-change = Nein
plan-subtitle =
    { $open ->
        [one] { $open } Maßnahme zu erledigen, { $closed } abgeschlossen.
       *[other] { $open } Maßnahmen zu erledigen, { $closed } abgeschlossen.
    }
plan-subtitle-late =
    { $open ->
        [one] { $open } Maßnahme zu erledigen, { $late } überfällig, { $closed } abgeschlossen.
       *[other] { $open } Maßnahmen zu erledigen, { $late } überfällig, { $closed } abgeschlossen.
    }
plan-impact-low = Geringe Wirkung
plan-impact-medium = Mittlere Wirkung
plan-impact-high = Hohe Wirkung
plan-effort-low-within = Aufwand gering
plan-effort-medium-within = Aufwand mittel
plan-effort-high-within = Aufwand hoch
plan-effort-low = Geringer Aufwand
plan-effort-medium = Mittlerer Aufwand
plan-effort-high = Hoher Aufwand
plan-step-was = { $field }: { $value } (vorher { $was }) · { $by }, { $at }
plan-comments = Kommentare
plan-no-comments = Es gibt noch keine Kommentare.
plan-comment = Kommentar
plan-comment-hint = Was andere dazu wissen sollten
plan-comment-add = Kommentar hinzufügen
plan-added = In den Plan aufgenommen
plan-finding-settled = Diese Feststellung ist behoben, oder ihr Risiko wurde akzeptiert
plan-finding-settled-remedy = Öffnen Sie sie zuerst wieder oder legen Sie eine eigene Maßnahme an
plan-import = Maßnahmen importieren …
plan-import-title = Maßnahmen importieren
plan-import-none = Diese Datei lässt sich nicht als Tabelle lesen.
plan-import-no-title = Wählen Sie die Spalte mit den Titeln.
plan-import-unread = { $title }: „{ $words }“ passt nicht ins Feld „{ $field }“ und wird in die Beschreibung übernommen
plan-import-no-date = { $title }: Das Abschlussdatum „{ $words }“ ist nicht lesbar und wird ausgelassen
plan-import-closed = Abschlussdatum
plan-import-origin-of = Anlass im Einzelnen
plan-import-as-text = Als Text behalten
plan-import-untitled = kein Titel
plan-import-other-sheets = Blätter, die nicht gelesen werden: { $sheets }
plan-import-encoding = Die Datei ist nicht in UTF-8 gespeichert. Falls Zeichen falsch erscheinen, speichern Sie sie als „CSV UTF-8“.
plan-import-new = Neu: { $title }
plan-import-removed = { $title }: nicht mehr im Plan
plan-import-stays = { $title }: { $field } bleibt { $before }, nicht { $after } wie früher
plan-import-line = Zeile { $line }: { $why }
plan-import-problems = Einige Zellen sind nicht lesbar. Korrigieren Sie sie in der Datei, oder lassen Sie ihre Spalte weg.
plan-import-summary = { $new } neu, { $changed } geändert, { $same } schon im Plan
plan-field-finding = Feststellung
plan-finding-aim = { $n }, Ziel: { $level }
