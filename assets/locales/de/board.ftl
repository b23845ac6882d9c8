# The page for the board, and Result.
board-improved-to = Die Sicherheit ist auf die Stufe { $tier } gestiegen
board-fell-to = Die Sicherheit ist auf die Stufe { $tier } gefallen
board-down-from = { $headline }, zuvor { $tier }
board-no-result = Noch kein Ergebnis
board-earlier-summary = Im { $month }: { $text }
board-none-open = Keine Feststellung ist offen
board-n-open = { $n ->
    [one] Eine Feststellung ist
   *[other] { $n } Feststellungen sind
} offen
board-n-critical = { $n ->
    [one] Eine kritische Feststellung ist
   *[other] { $n } kritische Feststellungen sind
} offen
board-score-same = unverändert seit { $last }
board-score-up = gestiegen von { $before }
board-score-down = gesunken von { $before }
board-essentials = Kernthemen
board-essentials-met = Kernthemen: { $n } von { $of } erfüllt
board-unrated = { $title }: nicht bewertet
board-judged = { $title } (Einschätzung der Leitung)
board-judged-inapplicable = { $title }: nicht zutreffend (Einschätzung der Leitung)
board-open = Offen
board-total = Gesamt
board-was = zuvor { $value }
board-overdue = { $span } überfällig
board-more = und { $n } weitere im Bericht
board-more-late = und { $n } weitere im Bericht, { $late } verzögert
board-steps = Nächste Schritte
board-steps-towards = Nächste Schritte zur Stufe { $tier }
board-fixed-since = Behoben seit { $month }, { $n } von { $of }
board-worse = Niedriger bewertet
board-accepted = Risiko akzeptiert
board-measured = Gemessen
board-figure = { $figure } im { $month }
board-routines = Routinen
board-overdue-routines = Überfällige Routinen
board-rated-by = { $asked ->
    [0] { $people ->
        [one] Eine Person
       *[other] { $people } Personen
    }
   *[other] { $people } von { $asked } Personen
} { $people ->
    [one] hat
   *[other] haben
} im { $month } geantwortet; { $n ->
    [one] eine Frage ist
   *[other] { $n } Fragen sind
} bewertet
board-rated = Im { $month } { $n ->
    [one] wurde eine Frage
   *[other] wurden { $n } Fragen
} bewertet
board-rated-imported = Importierte Bewertungen für { $n ->
    [one] eine Frage
   *[other] { $n } Fragen
}, Stand { $month }
board-rated-groups = Importierte Werte für ganze Gruppen, Stand { $month }
board-n-unanswered = { $n } unbeantwortet oder unbekannt
board-checked-none = Antworten sind Selbstauskünfte.
board-checked = Wir haben { $n ->
    [one] eine Bewertung
   *[other] { $n } Bewertungen
} geprüft.
board-checked-before = Vor diesem Durchgang haben wir { $n ->
    [one] eine Bewertung
   *[other] { $n } Bewertungen
} geprüft.
board-checked-earlier = Wir haben { $n } Bewertungen geprüft, davon { $earlier } vor diesem Durchgang.
board-not-compared = Kein Vergleich mit { $last }: { $names }.
board-not-compared-people = Kein Vergleich mit { $last }, weil nicht dieselben Personen jede Frage beantwortet haben: { $names }.
board-signed-by = Bewertung freigegeben von { $names }
board-corrected = Korrigiert am { $day }
board-finding-titled = Feststellung { $n }: { $title }
board-signed-on = Freigegeben am { $day }
board-estimate = Schätzung
board-count-critical = { $n } kritische { $n ->
    [one] Feststellung
   *[other] Feststellungen
}
board-met = Erfüllt
board-not-met = Nicht erfüllt
board-share-page = Kurzfassung
board-share-page-about = Das Ergebnis auf einen Blick
board-share-page-save = Seite speichern
board-share-slides-about = Für die Sitzung
board-share-slides-save = Folien speichern
board-share-report = Bericht
board-share-report-about = Mit Begründungen
board-share-report-save = Bericht speichern
board-share-options = Optionen
board-fixed-later = { $title }: inzwischen behoben
board-was-imported = zuvor { $value } laut importierter Datei
board-was-other-questions = zuvor { $value } bei anderen Fragen
board-was-other-people = zuvor { $value }, als andere Personen antworteten
board-was-before-judgements = zuvor { $value } ({ $last }); jetzt teils von der Leitung eingeschätzt
board-was-in = zuvor { $value } ({ $last })
board-contradicted = Schlechter als selbst eingeschätzt.
board-also-done = Außerdem erledigt
board-n-finished = { $n ->
    [one] mit 1 erledigten Maßnahme
   *[other] mit { $n } erledigten Maßnahmen
}
board-open-and-accepted = Offen oder akzeptiert
board-critical-accepted = { $n ->
    [one] Ein kritisches Risiko ist
   *[other] { $n } kritische Risiken sind
} akzeptiert
board-total-with-done = Summe { $sum }, einschließlich Erledigtem
board-total-all-done = Summe { $sum }, nur für Erledigtes
board-failed-later = { $title }: spätere Prüfung nicht bestanden
board-checked-on = Geprüft am { $day }: { $text }
board-late = { $span } verschoben
board-overdue-and-late = überfällig, { $span } verspätet
board-no-plan = Noch kein Plan
board-open-for = { $span } offen
board-up-from = { $headline }, gestiegen von { $tier }
board-still = Das Sicherheitsprogramm bleibt auf der Stufe { $tier }
board-was-rated = Das Sicherheitsprogramm stand im { $month } auf der Stufe { $tier }
board-as-of = { $headline } (Stand { $month })
board-today = Heute: { $status }
board-none-open-but = Keine Feststellung ist offen, aber { $gaps }
board-gaps-below = { $n ->
    [one] ein Thema liegt
   *[other] { $n } Themen liegen
} unter Reifegrad { $level }
board-gaps = { $n ->
    [one] ein Thema hat
   *[other] { $n } Themen haben
} Lücken
board-more-gaps-below = { $n ->
    [one] ein weiteres Thema liegt
   *[other] { $n } weitere Themen liegen
} unter Reifegrad { $level }
board-more-gaps = { $n ->
    [one] ein weiteres Thema hat
   *[other] { $n } weitere Themen haben
} Lücken
board-most-serious = Am schwersten wiegen: { $names }.
board-also-open = Außerdem offen
board-steps-reach = { $n ->
    [one] Ein Schritt führt zur Stufe { $tier }: { $first }.
   *[other] { $n } Schritte führen zur Stufe { $tier }, zuerst: { $first }.
}
board-tier-everywhere = { $tier } in allen Bereichen
board-score-needed = „{ $tier }“ verlangt mindestens { $score }, auf einer Skala von { $low } bis { $high }.
board-since = Seit { $last }
board-critical-also-accepted = { $open }, { $n ->
    [one] eine ist
   *[other] { $n } sind
} akzeptiert
board-recovered = Jetzt { $level }
board-weakest = Die { $n } schwächsten von { $of }
board-new = neu
board-shelved = { $sum } gestrichen
board-better-than = Besser als zuletzt ({ $last }).
board-fixed-step = { $title }: ein Schritt erledigt
board-unrated-again = Nicht neu bewertet, obwohl zuletzt schwach: { $names }.
board-acceptance-ended = Akzeptanz abgelaufen
board-withdrawn = Seit der Freigabe zurückgenommen
board-lowered = Weniger schwer als bei der Unterschrift
board-critical-withdrawn = { $n ->
    [one] Eine kritische Feststellung wurde zurückgenommen
   *[other] { $n } kritische Feststellungen wurden zurückgenommen
}
board-ratings-signed-by = Bewertung am { $day } freigegeben von { $names }
board-list-unsigned = Feststellungen und Plan sind aktualisiert und nicht freigegeben
board-critical-ended = { $n ->
    [one] Ein kritisches Risiko ist
   *[other] { $n } kritische Risiken sind
} nicht mehr akzeptiert
board-no-news = { $delay }; keine Nachricht seit { $day }
board-n-actions = { $n ->
    [one] eine Maßnahme
   *[other] { $n } Maßnahmen
}
board-plan-covers = { $rest ->
    [0] Der Plan enthält jeden Schritt zur Stufe { $tier }.
   *[other] Der Plan enthält { $n } der { $of } Schritte zur Stufe { $tier }.
}
board-plan-covers-done = { $n ->
    [one] Ein Schritt ist erledigt.
   *[other] { $n } Schritte sind erledigt.
}
board-lead-alone = { $n ->
    [one] Eine
   *[other] { $n }
} der bewerteten Fragen hat nur die Leitung beantwortet.
board-fixed = Behoben
board-fixed-retested = { $title }, nachgeprüft
board-percent-needed = Der nächste Status, „{ $tier }“, verlangt { $score } %.
board-clauses-unrated = Die Abschnitte 4 bis 10 sind nicht bewertet. Eine Zertifizierung verlangt sie alle.
board-clauses-open = Nicht bereit für eine Zertifizierung: Sie verlangt alle { $of } Anforderungen der Abschnitte 4 bis 10, umgesetzt { $n ->
    [one] ist eine
   *[other] sind { $n }
}.
board-list-in = { $list } im { $month }
board-was-before-retest = vor der Nachprüfung { $value }
