# The update for the board.
update-title = Zwischenbericht
update-no-findings = Es gibt keine Feststellungen
update-findings-resolved = { $n } von { $of } { $of ->
    [one] Feststellung
   *[other] Feststellungen
} { $n ->
    [one] ist
   *[other] sind
} behoben
update-but-critical = { $resolved }, aber { $n ->
    [one] eine kritische ist
   *[other] { $n } kritische sind
} offen
update-no-actions = es ist keine Maßnahme geplant
update-actions-done = { $n } von { $of } { $of ->
    [one] Maßnahme ist
   *[other] Maßnahmen { $n ->
        [one] ist
       *[other] sind
    }
} erledigt
update-actions-overdue = { $n } von { $of } { $of ->
    [one] Maßnahme
   *[other] Maßnahmen
} { $n ->
    [one] ist
   *[other] sind
} überfällig
update-rating = Letzte Bewertung ({ $review }, { $state }): { $result }
update-with-score = { $headline }. Der Gesamtwert lag bei { $score }.
update-signed = freigegeben am { $day }
update-corrected = Stand { $rated }, Korrektur freigegeben am { $signed }
update-partly-signed = Stand { $day }, eine Freigabe steht aus
update-unsigned = Stand { $day }, nicht freigegeben
update-being-corrected = mit einer noch nicht freigegebenen Korrektur
update-unfinished = Entwurf, weder abgeschlossen noch freigegeben
update-basis = Grundlage der Bewertung: { $framework } · { $basis }.
update-correction = Grund der Korrektur: { $reason }
update-not-assessed = Seitdem nicht neu bewertet.
update-under-way = Der nächste Durchgang, { $title }, läuft.
update-next = Der nächste Durchgang ist am { $day } fällig.
update-next-overdue = Der nächste Durchgang war am { $day } fällig.
update-request-of = Am { $day } erbetene Entscheidung
update-no-request = Dieser Zwischenbericht bittet um keine Entscheidung.
update-footer = Die Angaben beruhen auf Meldungen, nicht auf einer Prüfung. Maßnahmen und Messwerte ändern die Bewertung nicht. Nach jedem Durchgang wird neu gezählt. Fingerabdruck des letzten Durchgangs: { $code }

# The three totals.
update-none = Keine
update-n-resolved = { $n } von { $of } behoben
update-actions = Maßnahmen
update-n-undated = { $n } ohne Termin
update-plan-cost = Geplante Kosten
update-not-estimated = Nicht geschätzt
update-without-cost = { $n } { $n ->
    [one] Maßnahme
   *[other] Maßnahmen
} ohne Schätzung
update-cost-done = davon { $sum } für Erledigtes
update-cost-signed = { $sum } im freigegebenen Plan

# The table and the figures.
update-plan = Stand des Plans
update-finding-and-actions = Feststellung und Maßnahmen
update-state = Stand
update-cost = Kosten
update-total = Summe
update-resolved = Behoben
update-accepted = Risiko akzeptiert
update-unplanned = Offen, ungeplant
update-actions-finished = Offen, Plan erledigt
update-added = Neu seit { $day }
update-was-due = (statt { $day })
update-more-findings = { $n } weitere { $n ->
    [one] Feststellung
   *[other] Feststellungen
}
update-other-actions = Sonstige Maßnahmen
update-unlisted = Oben nicht aufgeführte Maßnahmen
update-more-actions = { $n } weitere
update-postponed = { $n } von { $of } offenen { $of ->
    [one] Maßnahme
   *[other] Maßnahmen
} { $n ->
    [one] wurde
   *[other] wurden
} nach der Freigabe verschoben.
update-routines-overdue = { $n } von { $of } { $of ->
    [one] Routine
   *[other] Routinen
} { $n ->
    [one] ist
   *[other] sind
} überfällig: { $names }.
update-measured = Was wir gemessen haben
update-measured-some = Was wir gemessen haben: die neuesten { $n } von { $of } Werten
update-figure-before = zuvor: { $value }

# Saving it.
update-about = Eine Seite fürs Management: Erledigtes, Verspätetes, die Kosten und die erbetene Entscheidung.
update-awaiting = Zu { $n } { $n ->
    [one] Maßnahme
   *[other] Maßnahmen
} steht die Antwort auf die Statusanfrage noch aus.
update-other-totals = Der Zwischenbericht zählt noch ab { $last }, der Plan schon ab { $running }; die Summen können daher abweichen.
update-request-old = Geschrieben am { $day }. Löschen Sie den Text, wenn darüber entschieden ist.
update-save = Zwischenbericht speichern…
update-file = zwischenbericht
update-no-rating = Es gibt noch kein Ergebnis, an das ein Zwischenbericht anknüpfen kann
update-no-rating-remedy = Schließen Sie zuerst einen Durchgang ab

# The next review.
update-earlier-findings = Was aus den früheren Feststellungen wurde
update-go-to-plan = Zuerst den Plan aktualisieren
