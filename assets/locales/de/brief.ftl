# The brief: a result as a board reads it.
brief-headline-tier = Das Ergebnis lautet { $tier }
brief-headline-score = Der Gesamtwert beträgt { $score } von { $max }
brief-headline-number = Der Gesamtwert beträgt { $score }
brief-headline-percent = Der Gesamtwert beträgt { $score } %
brief-headline-levels = Von den Dimensionen { $levels }
brief-headline-too-few = Kein Ergebnis: { $n } von { $of } Fragen { $n ->
    [one] ist
   *[other] sind
} bewertet
brief-headline-essentials = Noch keine Stufe: { $names } { $n ->
    [one] braucht
   *[other] brauchen
} eine Bewertung
brief-headline-nothing-applies = Es gibt kein Ergebnis, weil keine Frage anwendbar ist
brief-falls-short = Nicht erreicht
brief-requirement-at = { $level }: „{ $text }“
brief-levels-first = { $n ->
    [one] steht { $n } auf { $tier }
   *[other] stehen { $n } auf { $tier }
}
brief-levels-next = { $n } auf { $tier }
brief-score-of = { $score } (von { $max })
brief-score-same = Der Gesamtwert beträgt { $now }, wie schon in { $last }.
brief-score-rose = Der Gesamtwert ist seit { $last } von { $before } auf { $now } gestiegen.
brief-score-fell = Der Gesamtwert ist seit { $last } von { $before } auf { $now } gesunken.
brief-late-answers = Das Ergebnis enthält spätere Antworten, die letzte vom { $day }.
brief-prepared-by = Erstellt von
brief-prepared-by-name = Erstellt von { $name }
brief-basis = Selbsteinschätzung durch { $people }
brief-basis-interviews = Interviews: { $people }
brief-fingerprint = Fingerabdruck { $code }
brief-level-of = Reifegrad { $n } von { $of }
brief-marking = Vermerk

# The chart.
brief-now = jetzt
brief-target = Ziel
brief-lowest = Minimum
brief-highest = Maximum

# Findings and gaps.
brief-findings = Das Wichtigste
brief-severity-critical = Kritisch
brief-severity-high = Hoch
brief-severity-medium = Mittel
brief-severity-low = Gering
brief-severity = Schweregrad
brief-finding = Feststellung
brief-observed = Beobachtung
brief-next-step = Nächster Schritt
brief-close-gap = Verbessern: { $subject }
brief-next-level-means = Den nächsten Reifegrad anstreben: { $text }
brief-done-since = Seit dem letzten Mal erledigt: { $names }
brief-strengths = Was gut läuft
brief-and-more = { $names }; und { $n } weitere
brief-more = und { $n } weitere

# The roadmap.
brief-quarter = Q{ $quarter } { $year }
brief-undated = Noch ohne Termin
brief-since = Seit dem letzten Mal

# Firmness.
brief-firmness = Belastbarkeit
brief-firm-margin = { $n ->
    [one] Läge eine bestimmte Bewertung
   *[other] Lägen { $n } bestimmte Bewertungen je
} einen Reifegrad niedriger, hieße das Ergebnis { $tier }.
brief-firm-missing = { $n ->
    [one] Eine fehlende Antwort könnte zur Stufe { $tier } führen.
   *[other] { $n } fehlende Antworten könnten zur Stufe { $tier } führen.
}
brief-firm-claims = Zu { $n } von { $of } Bewertungen ist weder ein Nachweis noch eine Prüfung erfasst.

# Beside other organisations.
brief-peers = Veröffentlichte Zahlen
brief-quotes-are-ours = In diesem Durchgang wurde gesagt:
brief-figure-before = { $now }, zuvor { $before } in { $last }

# The Statement of Applicability.
brief-control = Maßnahme
brief-applies = Anwendbar
brief-yes = Ja
brief-no = Nein
brief-justification = Begründung

# The facilitator's judgement.
brief-part-summary = die Zusammenfassung
brief-part-finding = eine Feststellung
brief-part-author = die Angabe „Erstellt von“
brief-part-marking = der Vertraulichkeitsvermerk
brief-part-job-title = eine Funktionsbezeichnung
brief-late-part = { $part }, von { $name }: { $what }
brief-refusal-closed = der Durchgang ist abgeschlossen; Zusammenfassung, Feststellungen und Prüfungen lassen sich nicht mehr ändern
brief-refusal-secret = alle Mitglieder können Zusammenfassung und Feststellungen lesen; sie müssen daher bis zum Ende des Sammelns warten
brief-refusal-no-title = eine Feststellung braucht einen Titel oder eine Frage, die unter dem erwarteten Reifegrad liegt
brief-rights-judge = nur Moderation und Leitung schreiben Zusammenfassung, Feststellungen und Prüfungen
brief-limited-summary = die Zusammenfassung
brief-limited-paragraph = der Absatz
brief-limited-sections = der Text Ihrer eigenen Abschnitte
brief-limited-finding = ein Text einer Feststellung oder Prüfung
brief-limited-title = ein Titel, Name oder Vermerk

# Qualifications of the headline, and coverage.
brief-headline-estimate = Schätzung: { $headline }
brief-headline-not-applicable = { $headline }; { $n ->
    [one] eine Frage wurde
   *[other] { $n } Fragen wurden
} für nicht anwendbar erklärt
brief-n-rated = { $n } von { $of } Fragen bewertet
brief-n-not-applicable = { $n } nicht anwendbar
brief-n-unanswered = { $n } unbeantwortet oder unbekannt
brief-n-left-out = { $n ->
    [one] 1 Frage nicht gestellt
   *[other] { $n } Fragen nicht gestellt
}
brief-imported = Die Bewertungen wurden aus einer Datei importiert.
brief-imported-file = Die Bewertungen wurden aus „{ $file }“ importiert.
brief-imported-scale = Die Bewertungen wurden aus „{ $file }“ importiert und auf einer Skala von { $low } bis { $high } gelesen.
brief-imported-converted = Die Bewertungen wurden aus „{ $file }“ importiert; dort liegen sie im Mittel bei { $mean } auf einer Skala von { $low } bis { $high }. Gesamtwerte und Stufen sind hier umgerechnet.
brief-basis-imported = Importierter Durchgang
brief-basis-no-answers = Ohne Antworten von Befragten
brief-basis-assessed = Geprüft von { $names }: { $parts }
brief-n-tested = { $n } { $n ->
    [one] Frage
   *[other] Fragen
} getestet
brief-n-documents = { $n } anhand von Dokumenten
brief-n-people = Antworten von { $people }
brief-people = { $n } { $n ->
    [one] Person
   *[other] Personen
}
brief-people-of = { $n } von { $of } Personen
brief-some-answered = { $n } von { $of } Personen { $n ->
    [one] hat
   *[other] haben
} geantwortet.
brief-judgements = { $n ->
    [one] Eine Bewertung ist eine eigene Einschätzung
   *[other] { $n } Bewertungen sind eigene Einschätzungen
} der Leitung.
brief-mostly-judged = Das ist der größte Teil von { $names }.
brief-rests-on-judgement = Diese Stufe beruht auf der eigenen Einschätzung der Leitung. Ohne sie wäre die Stufe { $tier }.
brief-rests-on-judgement-alone = Diese Stufe beruht auf der eigenen Einschätzung der Leitung. Ohne sie wäre zu wenig bekannt, um eine Stufe zu nennen.
brief-raised-by-judgement = Ohne die eigene Einschätzung der Leitung hieße es: „{ $headline }“.
brief-raised-by-judgement-alone = Ohne die eigene Einschätzung der Leitung wäre für ein Ergebnis zu wenig bekannt.

# The change since last time.
brief-tier-rose = Die Stufe ist seit { $last } von { $before } auf { $now } gestiegen.
brief-tier-fell = Die Stufe ist seit { $last } von { $before } auf { $now } gesunken.
brief-tier-other = Die Stufe ist { $now }; in { $last } war es { $before }.
brief-score-other = Der Gesamtwert beträgt { $now }; in { $last } lag er bei { $before }. Beide sind nicht direkt vergleichbar.
brief-score-other-people = Der Wert ist { $now }; in { $last }, als andere Personen antworteten, war er { $before }.
brief-other-edition = In { $last } galt eine andere Ausgabe des Rahmenwerks.
brief-follows-copy = Verglichen wird mit einer Kopie von { $last }.
brief-fewer-people = Weniger Personen haben geantwortet: { $now } statt { $before }.
brief-questions-same = { $of ->
    [one] Die eine beide Male bewertete Frage steht
   *[other] Alle { $of } beide Male bewerteten Fragen stehen
} wie in { $last }.
brief-questions-moved = Von { $of } auch in { $last } bewerteten { $of ->
    [one] Frage
   *[other] Fragen
} { $higher ->
    [one] liegt
   *[other] liegen
} { $higher } höher und { $lower } niedriger.
brief-n-higher = { $n } { $n ->
    [one] Frage
   *[other] Fragen
} höher
brief-n-lower = { $n } { $n ->
    [one] Frage
   *[other] Fragen
} niedriger
brief-cause-questions = Veränderte Auswahl bewerteter Fragen
brief-cause-evidence = Nachweise geändert oder abgelaufen
brief-cause-people = Veränderter Kreis der Antwortenden
brief-cause-answers = Geänderte Antworten
brief-cause-recheck = Erneut geprüft
brief-cause-judgement = Vereinbarungen und Prüfungen
brief-cause-source = Ursache unbekannt, da ein Durchgang importiert wurde
brief-cause-other = Sonstige Ursachen
brief-cause-slight = { $cause }, ohne nennenswerte Wirkung auf den Gesamtwert.

# Doubts about the result.
brief-firm-at-limit = Der Gesamtwert liegt direkt an der Schwelle für { $tier }.
brief-firm-above = Der Gesamtwert liegt nur { $by } über der Schwelle für { $tier }.
brief-firm-below = Der Gesamtwert liegt { $by } unter der Schwelle für { $tier }.
brief-firm-one-person = Die Stufe hängt von den Antworten einer einzelnen Person ab.
brief-firm-carried = { $n } von { $of } Bewertungen { $n ->
    [one] wurde
   *[other] wurden
} in einem früheren Durchgang vereinbart oder geprüft.
brief-firm-carried-changed = { $n } von { $of } Bewertungen { $n ->
    [one] wurde
   *[other] wurden
} in einem früheren Durchgang vereinbart oder geprüft; bei { $changed } haben sich die Antworten seither geändert, und nicht alle stimmen mit der Bewertung überein.
brief-not-reached = { $tier } ist nicht erreicht. { $held_back }.
brief-essentials-unrated = { $n ->
    [one] Ein Kernthema ist
   *[other] Kernthemen sind
} nicht bewertet: { $names }.

# Findings over time.
brief-state-resolved = behoben
brief-state-accepted = Risiko akzeptiert
brief-consequence-is = Folge: { $text }
brief-response-is = Stellungnahme des Managements: { $text }
brief-rated = { $label }: { $level }.
brief-rated-short = { $label }: { $level }; erwartet: { $goal }.
brief-rating-label = Bewertung
brief-rating-in = Bewertung in { $review }
brief-recovered-but-open = Jetzt { $level }, aber nicht als behoben bestätigt.
brief-refusal-no-response = Geben Sie an, warum das Risiko akzeptiert wird
brief-refusal-planned = diese Maßnahme steht schon im Plan; eine weitere zur selben Feststellung braucht einen eigenen Titel
brief-part-strength = eine Stärke
brief-part-quotations = die Zitate
brief-part-carried = die Übernahme aus dem letzten Durchgang

# Checks.
brief-part-check = eine Prüfung
brief-check-by = { $method } von { $name } am { $day }
brief-check-tested = Getestet
brief-check-document = Dokument eingesehen
brief-check-why-outvoted = Ein gemeldeter Test ergab weniger
brief-check-why-changed = Eine Antwort hat sich seit der Prüfung geändert
brief-check-why-essential = Kernthema, laut Antworten erfüllt
brief-check-why-tier = Entscheidet über die Stufe
brief-checked-earlier = Geprüft am { $day }: { $level }
brief-decided-earlier = In { $review } vereinbart: { $level }
brief-refusal-check-incomplete = eine Prüfung braucht einen Reifegrad und ein paar Worte dazu, was getestet oder eingesehen wurde
brief-refusal-check-superseded = eine Nachprüfung kann nicht älter sein als die Prüfung, die sie wiederholt
brief-observed-earlier = Früher beobachtet: { $text }
brief-strength-unchecked = nicht geprüft
brief-strength-checked = { $title } ({ $level }, geprüft)
brief-coverage = Grundlage: { $counts }.
brief-basis-earlier = { $basis }; { $n } { $n ->
    [one] Prüfung
   *[other] Prüfungen
} aus der Zeit vor diesem Durchgang
brief-request = Erbetene Entscheidung

# The parts of a finding in the report.
brief-observation = Beobachtung
brief-seen = Was geprüft wurde
brief-consequence = Folge
brief-response = Stellungnahme des Managements
brief-field-planned = Geplant
brief-field-based-on = Grundlage
brief-left-out = Ausgelassen: { $names }.
brief-headline-groups = Aus den importierten Gruppenwerten folgt kein Gesamtergebnis
brief-n-in-groups = nur Werte für ganze Gruppen, die { $n } von { $of } Fragen umfassen
brief-from-groups = aus den importierten Gruppenwerten
brief-in-file = In der Datei: { $score }
brief-in-file-target = In der Datei: { $score }, Ziel { $target }
brief-cause-rules = Geänderte Regeln
brief-refusal-retest = Diese Feststellung stammt aus einer Prüfung und braucht eine Nachprüfung
brief-refusal-no-better = Die Nachprüfung ergab keine höhere Stufe, daher bleibt die Feststellung offen
brief-conditions-changed = Die Bedingungen der Stufen haben sich seit { $last } geändert; damals lautete das Ergebnis { $tier }.
brief-unrated-beside-top = Nicht bewertet: { $names }.
brief-check-corrected = { $byline }, berichtigt von { $name }
brief-check-retested = Nachgeprüft
brief-check-withdrawn = Zurückgenommen
brief-refusal-retest-unstated = Zu dieser Frage gibt es schon eine Prüfung. Geben Sie an, ob die neue eine Nachprüfung ist
brief-refusal-no-check = Zu dieser Frage gibt es keine solche Prüfung, oder sie wurde zurückgenommen
brief-refusal-no-withdrawal-reason = Diese Feststellung steht in einem freigegebenen Bericht. Geben Sie an, warum sie zurückgenommen wird
brief-refusal-acceptance-ended = Ein Risiko lässt sich nicht bis zu einem vergangenen Tag akzeptieren
brief-refusal-plan-moved = Die Feststellungen oder der Plan haben sich gerade geändert. Lesen Sie sie vor der Freigabe noch einmal
brief-refusal-cancelled = Sie haben abgebrochen, daher wurde nichts gespeichert
brief-reported-that = Laut Auskunft: { $text }
brief-reported-as = Laut Auskunft: { $level }.
brief-agreed-that = Vereinbart: { $text }
brief-agreed-as = Vereinbart: { $level }.
brief-rated-as = Bewertung: { $level }.
brief-judged-as = Einschätzung der Leitung: { $level }.
brief-retest-on = Nachprüfung am { $day }: { $text }
