# The brief: a result as a board reads it.
brief-headline-tier = Unser Ergebnis lautet { $tier }
brief-headline-score = Der Gesamtwert beträgt { $score } von { $max }
brief-headline-number = Der Gesamtwert beträgt { $score }
brief-headline-percent = Der Gesamtwert beträgt { $score } %
brief-headline-levels = Von den Dimensionen { $levels }
brief-headline-too-few = Noch kein Ergebnis: { $answered } von { $of } Fragen sind beantwortet
brief-headline-nothing-applies = Es gibt kein Ergebnis, weil keine Frage anwendbar ist
brief-requirement-at = { $level }: { $text }
brief-headline-answered = { $n ->
    [one] Die Frage ist beantwortet
   *[other] Alle { $n } Fragen sind beantwortet
}
brief-only-just = { $headline }, aber nur knapp
brief-levels-first = { $n ->
    [one] steht { $n } auf { $tier }
   *[other] stehen { $n } auf { $tier }
}
brief-levels-next = { $n } auf { $tier }
brief-levels-moved = { $higher ->
    [0] Kein Bereich steht
    [one] Ein Bereich steht
   *[other] { $higher } Bereiche stehen
} höher als in { $last }, { $lower ->
    [0] keiner
    [one] einer
   *[other] { $lower }
} niedriger.
brief-score = Der Gesamtwert beträgt { $now }.
brief-score-of = { $score } (von { $max })
brief-slide-first-findings = Am wichtigsten: { $names }.
brief-score-same = Der Gesamtwert beträgt { $now }, wie schon in { $last }.
brief-score-rose = Der Gesamtwert ist seit { $last } von { $before } auf { $now } gestiegen.
brief-score-fell = Der Gesamtwert ist seit { $last } von { $before } auf { $now } gesunken.
brief-score-unlike = Der Gesamtwert beträgt { $now }. In { $last } lag er bei { $before }, doch die beiden Durchgänge sind nur bedingt vergleichbar.
brief-extremes = Am stärksten sind wir im Bereich { $strongest }, am schwächsten im Bereich { $weakest }.
brief-first-finding = Am dringendsten ist das Thema „{ $title }“.
brief-summary-outdated = Das Ergebnis hat sich geändert, seit diese Zusammenfassung geschrieben wurde.
brief-prepared-by = Erstellt von
brief-prepared-by-name = Erstellt von { $name }
brief-basis = { $n ->
    [one] Selbsteinschätzung von { $n } Person, { $answered } von { $of } Fragen beantwortet
   *[other] Selbsteinschätzung von { $n } Personen, { $answered } von { $of } Fragen beantwortet
}
brief-signed-by = freigegeben von { $names }
brief-fingerprint = Fingerabdruck { $code }
brief-level-of = Reifegrad { $n } von { $of }
brief-marking = Vermerk
brief-done-heading = Seit dem letzten Mal erledigt

# The chart.
brief-now = jetzt
brief-target = Ziel
brief-lowest = Minimum
brief-highest = Maximum

# Findings and gaps.
brief-findings = Was am wichtigsten ist
brief-further-findings = Außerdem festgestellt: { $titles }.
brief-more-findings = { $n ->
    [one] Es gibt { $n } weitere Feststellung.
   *[other] Es gibt { $n } weitere Feststellungen.
}
brief-severity-critical = Kritisch
brief-severity-high = Hoch
brief-severity-medium = Mittel
brief-severity-low = Gering
brief-severity = Schweregrad
brief-finding = Feststellung
brief-observed = Beobachtung
brief-next-step = Nächster Schritt
brief-subject = Thema
brief-next-level = Nächster Reifegrad
brief-next-step-is = Nächster Schritt: { $text }
brief-next-level-means = Den nächsten Reifegrad anstreben: { $text }
brief-based-on = Grundlage: { $names }
brief-planned = Geplant: { $names }
brief-done = Erledigt: { $names }
brief-done-since = Seit dem letzten Mal erledigt: { $names }
brief-between = { $lower } bis { $upper }
brief-lower-of-two = { $text } Manche schätzen es höher ein.
brief-gaps-lead = { $n ->
    [one] Für ein Thema gibt es einen nächsten Schritt.
   *[other] Für { $n } Themen gibt es einen nächsten Schritt, das wichtigste zuerst. Jeder Schritt ist ein Reifegrad.
}
brief-strengths = Was gut läuft
brief-and-more = { $names }; und { $n } weitere
brief-more = und { $n } weitere

# The roadmap.
brief-overdue = Überfällig
brief-quarter = Q{ $quarter } { $year }
brief-undated = Noch ohne Termin
brief-later = Später
brief-if-all-done = Wenn alles erledigt ist
brief-outlook = Der Gesamtwert läge bei etwa { $score }.
brief-outlook-same-tier = Der Gesamtwert läge bei etwa { $score }. Die Stufe bliebe { $tier }: Für die nächste reichen diese Schritte noch nicht.
brief-outlook-tier = Der Gesamtwert läge bei etwa { $score }, und wir würden die Stufe { $tier } erreichen.
brief-since = Seit dem letzten Mal
brief-progress = { $done } von { $of } früheren Maßnahmen { $done ->
    [one] ist
   *[other] sind
} erledigt.
brief-progress-late = { $done } von { $of } früheren Maßnahmen { $done ->
    [one] ist
   *[other] sind
} erledigt; { $late } { $late ->
    [one] ist
   *[other] sind
} überfällig.

# Firmness.
brief-firmness = Belastbarkeit des Ergebnisses
brief-firm-margin = { $n ->
    [one] Läge eine einzige Antwort einen Reifegrad tiefer, hieße das Ergebnis { $tier }.
   *[other] Lägen { $n } Antworten je einen Reifegrad tiefer, hieße das Ergebnis { $tier }.
}
brief-firm-missing = { $n ->
    [one] Eine fehlende Antwort könnte zur Stufe { $tier } führen.
   *[other] { $n } fehlende Antworten könnten zur Stufe { $tier } führen.
}
brief-firm-unanswered = { $n ->
    [one] { $n } von { $of } Fragen ist noch nicht beantwortet.
   *[other] { $n } von { $of } Fragen sind noch nicht beantwortet.
}
brief-firm-decided = { $n ->
    [one] Die Antworten allein ergeben { $alone }. Eine Entscheidung der Moderation macht daraus { $tier }.
   *[other] Die Antworten allein ergeben { $alone }. { $n } Entscheidungen der Moderation machen daraus { $tier }.
}
brief-firm-agreed = { $n ->
    [one] Die Antworten allein ergeben { $alone }. Eine im Gespräch festgelegte Antwort macht daraus { $tier }.
   *[other] Die Antworten allein ergeben { $alone }. { $n } im Gespräch festgelegte Antworten machen daraus { $tier }.
}
brief-firm-without = Ohne die Antworten von { $name } hieße das Ergebnis { $tier }.
brief-firm-without-one = Ohne die Antworten einer einzelnen Person hieße das Ergebnis { $tier }.
brief-firm-undecided = { $n ->
    [one] Bei einer Frage liegen die Antworten mindestens zwei Reifegrade auseinander, ohne dass entschieden wurde.
   *[other] Bei { $n } Fragen liegen die Antworten mindestens zwei Reifegrade auseinander, ohne dass entschieden wurde.
}
brief-firm-claims = { $n } von { $of } Antworten sind Angaben ohne Nachweis.
brief-this-person = Diese Person
brief-one-person = Eine Person
brief-leans-higher = { $n ->
    [one] { $name } antwortet etwa einen Reifegrad höher als die anderen.
   *[other] { $name } antwortet etwa { $n } Reifegrade höher als die anderen.
}
brief-leans-lower = { $n ->
    [one] { $name } antwortet etwa einen Reifegrad niedriger als die anderen.
   *[other] { $name } antwortet etwa { $n } Reifegrade niedriger als die anderen.
}
brief-people-new = { $n ->
    [one] { $n } von { $of } Personen ist neu.
   *[other] { $n } von { $of } Personen sind neu.
}
brief-people-gone = { $n ->
    [one] Eine Person vom letzten Mal hat diesmal nicht geantwortet.
   *[other] { $n } Personen vom letzten Mal haben diesmal nicht geantwortet.
}
brief-other-edition = Die Fragen stammen aus einer anderen Ausgabe als beim letzten Mal.
brief-other-questions = Es zählen nicht dieselben Fragen wie beim letzten Mal.
brief-same-nobody = Niemand hat beide Male dieselbe Frage beantwortet.
brief-same-unchanged = Bei denen, die beide Male geantwortet haben, hat sich nichts geändert.
brief-same-even = Wer beide Male geantwortet hat, antwortet im Mittel etwa gleich.
brief-same-higher = Wer beide Male geantwortet hat, antwortet im Mittel um { $levels } höher.
brief-same-lower = Wer beide Male geantwortet hat, antwortet im Mittel um { $levels } niedriger.
brief-way-higher = Höher
brief-way-lower = Niedriger
brief-caution-firmness-hidden = Die Gründe stehen im Ergebnis, sobald die Antworten aufgedeckt sind.
brief-caution-firmness = Das Ergebnis ist weniger belastbar, als es aussieht

# Reasons.
brief-why-reached = { $tier } ist erreicht. { $reasons }
brief-why-not-yet = { $tier } ist noch nicht erreicht. { $reasons }
brief-why-enough = { $title } liegt bei mindestens { $min }.
brief-why-too-low = { $title } liegt unter { $min }.
brief-why-none-below = Kein Bereich liegt unter { $min }.
brief-why-excused = { $names } { $n ->
    [one] liegt
   *[other] liegen
} unter { $min }; { $except ->
    [0] das ist nirgends zulässig
    [one] eine Ausnahme ist zulässig
   *[other] { $except } Ausnahmen sind zulässig
}.
brief-why-below = { $names } { $n ->
    [one] liegt
   *[other] liegen
} unter { $min }; { $except ->
    [0] das ist nirgends zulässig
    [one] nur eine Ausnahme ist zulässig
   *[other] nur { $except } Ausnahmen sind zulässig
}.
brief-why-evidence = { $n ->
    [one] Es fehlt ein Nachweis aus den letzten { $days } Tagen: { $kind }.
   *[other] Nötig sind { $n } Nachweise aus den letzten { $days } Tagen: { $kind }.
}
brief-why-not-deferrable = Einige nicht erfüllte Anforderungen lassen sich nicht aufschieben.
brief-why-share = Nur { $n } der { $of } dafür maßgeblichen Anforderungen sind erfüllt.
brief-why-needs = Nötig ist: { $condition }.
brief-why-blocked = { $title }: Für { $tier } fehlen noch { $n }. { $names }.

# Beside other organisations.
brief-barriers = Was uns bremst
brief-barrier = Hindernis
brief-why-it-matters = Warum es wichtig ist
brief-remedy = Abhilfe
brief-peers = Veröffentlichte Zahlen
brief-our-answer = Unsere Antwort
brief-others = Andere Organisationen
brief-figure-before = { $now }, zuvor { $before } in { $last }

# The Statement of Applicability.
brief-control = Maßnahme
brief-applies = Anwendbar
brief-yes = Ja
brief-no = Nein
brief-justification = Begründung

# Slides.
brief-slide-findings = Oberste Priorität: { $title }
brief-slide-finding-count = { $n ->
    [one] Eine Feststellung braucht Aufmerksamkeit
   *[other] { $n } Feststellungen brauchen Aufmerksamkeit
}
brief-slide-further-findings = Weitere Feststellungen
brief-slide-scores = So stehen die einzelnen Bereiche da
brief-bands = { $tier } beginnt bei { $min }.
brief-slide-roadmap = { $n ->
    [one] Eine Maßnahme ist geplant
   *[other] { $n } Maßnahmen sind geplant
}
brief-slide-outlook = Wenn alles erledigt ist: { $text }
brief-slide-strengths = Wir haben Stärken, auf denen wir aufbauen können
brief-slide-barriers = { $n ->
    [one] Ein typisches Hindernis bremst uns
   *[other] { $n } typische Hindernisse bremsen uns
}
brief-slide-fragile = Die Stufe könnte leicht anders ausfallen
brief-slide-claimed = Das Ergebnis beruht überwiegend auf Angaben ohne Nachweis
brief-slide-reservations = Das Ergebnis gilt mit Vorbehalten
brief-slide-continued = { $title } (Fortsetzung)

# The facilitator's judgement.
brief-part-summary = die Zusammenfassung
brief-part-finding = eine Feststellung
brief-part-author = die Angabe „Erstellt von“
brief-part-marking = der Vertraulichkeitsvermerk
brief-part-job-title = eine Funktionsbezeichnung
brief-changed-part = Geändert: { $part }
brief-late-part = { $part }, von { $name }: { $what }
brief-conflict = Zwei Personen haben { $part } gleichzeitig geändert. Die andere Fassung lautet: „{ $text }“
brief-refusal-closed = der Durchgang ist abgeschlossen; Zusammenfassung und Feststellungen lassen sich nicht mehr ändern
brief-refusal-secret = alle Mitglieder können Zusammenfassung und Feststellungen lesen; sie lassen sich deshalb erst nach der Aufdeckung schreiben
brief-refusal-no-title = eine Feststellung braucht einen Titel oder eine beantwortete Frage, zu der es einen nächsten Schritt gibt
brief-rights-judge = nur Moderation und Leitung schreiben Zusammenfassung und Feststellungen
brief-limited-summary = die Zusammenfassung
brief-limited-finding = die Beobachtung oder der nächste Schritt einer Feststellung
brief-limited-title = ein Titel, Name oder Vermerk
