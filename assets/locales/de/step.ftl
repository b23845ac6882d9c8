# Der nächste Schritt: seine Schaltfläche und die Überschrift, die ihn begründet.

step-decide = Über { $name } entscheiden
step-invite = { $n ->
    [one] 1 Einladung senden
   *[other] { $n } Einladungen senden
}
step-conflicts = Festlegen, was gilt
step-email = Meine Antworten per E-Mail senden
step-owners = Zuständige wählen
step-tell = Alle informieren
step-own-actions = Meine Maßnahmen ansehen
step-why-late = { $name } hat nach dem Ende des Sammelns geantwortet
step-why-decide = { $name } wartet auf Ihre Entscheidung
step-why-replies = Eine Antwort muss geprüft werden
step-why-conflicts = Zwei Änderungen widersprechen sich
step-why-merge = Der Durchgang wurde zweimal gestartet
step-why-imported = Der frühere Durchgang ist importiert
step-why-next-review = Der nächste Durchgang ist fällig
step-why-people = Am Durchgang nimmt noch niemand außer Ihnen teil
step-why-knowledge = Für ein Ergebnis ist zu wenig bekannt
step-why-ask = { $n ->
    [one] 1 Person wurde noch nicht gefragt
   *[other] { $n } Personen wurden noch nicht gefragt
}
step-why-answer = Sie haben offene Fragen
step-why-send = Ihre Antworten sind noch nicht gesendet
step-why-email = Ihre Antworten sind noch nicht angekommen
step-why-interview = Das Interview mit { $name } steht noch aus
step-why-remind = { $n ->
    [one] 1 Person hat noch nicht alles beantwortet
   *[other] { $n } Personen haben noch nicht alles beantwortet
}
step-why-remind-invited = { $n ->
    [one] 1 eingeladene Person ist noch nicht dabei
   *[other] { $n } eingeladene Personen sind noch nicht dabei
}
step-why-wait = { $n ->
    [one] Warten auf 1 Person bis { $day }
   *[other] Warten auf { $n } Personen bis { $day }
}
step-why-others-until = Antworten werden bis { $day } gesammelt
step-why-others = Warten auf die anderen
step-why-end = { $n ->
    [0] Alle haben geantwortet
    [one] Die Frist ist um, 1 Person hat nicht geantwortet
   *[other] Die Frist ist um, { $n } Personen haben nicht geantwortet
}
step-why-rate = Für das Ergebnis fehlt eine Bewertung von „{ $title }“
step-why-discuss = { $n ->
    [one] Eine Frage braucht eine Entscheidung
   *[other] Einige Fragen brauchen eine Entscheidung
}
step-why-finish = Das Ergebnis kann freigegeben werden
step-why-sign = Sie werden gebeten, das Ergebnis freizugeben
step-why-owners = Für offene Arbeit ist noch niemand zuständig
step-why-tell = Noch nicht alle kennen das Ergebnis und ihre Maßnahmen
step-why-status = Geplante Arbeit ist überfällig
step-why-share = Ergebnis und aktueller Plan können geteilt werden
step-why-own-actions = { $n ->
    [one] Sie sind für 1 Maßnahme zuständig
   *[other] Sie sind für { $n } Maßnahmen zuständig
}
step-why-result = Das Ergebnis liegt vor
step-last-rated = zuletzt bewertet im { $month }
step-confirm = Behebung bestätigen
step-why-confirm = Als erledigt gemeldet: { $title }
