# Vereinbaren: eine Frage nach der anderen, was festgehalten wird, was dazu gesagt wird.

agree-no-review = Es gibt noch keinen Durchgang, also nichts zu vereinbaren.
agree-on-their-way = Die Fragen sind auf diesem Gerät noch nicht angekommen.
agree-full-screen = Vollbild
agree-full-screen-hint = Eine Frage in großer Schrift, für den Beamer
agree-which = Welche Fragen
agree-to-decide = Zu entscheiden: { $n }
agree-in-their-words = Notizen
agree-hide-names = Namen ausblenden
agree-show-names = Namen einblenden
agree-leave-full-screen = Vollbild beenden
agree-stake-essential = entscheidet über ein Kernthema
agree-stake-finding = unter den schwächsten Bewertungen
agree-stake-score = verändert das Ergebnis
agree-range = { $low } bis { $high }
agree-earlier-level = früher vereinbart
agree-context = { $dimension } · zuletzt { $level }
agree-unlisted =
    { $n ->
        [one] { $n } weitere Abweichung braucht keine Besprechung.
       *[other] { $n } weitere Abweichungen brauchen keine Besprechung.
    }
agree-nothing-to-decide = Keine Frage muss besprochen werden.
agree-still-collecting = Die Antworten werden noch gesammelt. Danach beginnt die Besprechung.
agree-to-result = Zum Ergebnis
agree-continue = Weiter
agree-choose = Wählen Sie den Reifegrad, auf den sich die Gruppe einigt
agree-on = Reifegrad { $level } vereinbaren
agree-on-not-applicable = Nicht anwendbar vereinbaren
agree-leave = Nicht entscheiden
agree-leave-hint = Hält fest, dass es keine Einigung gab. Die Antworten zählen unverändert
agree-dissent-count = Dagegen: { $n }
agree-details = Details
agree-details-comments = Details · { $n ->
    [one] 1 Kommentar
   *[other] { $n } Kommentare
}
agree-all = Alle Fragen
agree-nobody = Noch hat niemand geantwortet, oder die Antworten sind noch unterwegs.
agree-answer = Fragen beantworten
agree-all-settled = Es ist nichts mehr zu entscheiden.
agree-needs-more = Ein Ergebnis gibt es erst, wenn weitere Fragen bewertet sind.

agree-reason-hint = Begründung für den Bericht (optional, ohne Namen)
agree-reason = Begründung
agree-record = Vereinbaren
agree-take-back = Vereinbarte Antwort zurücknehmen
agree-not-applicable = Nicht anwendbar
agree-dissent = Ist jemand dagegen?
agree-names-on = Blenden Sie die Namen ein (H), um Gegenstimmen festzuhalten.
agree-disagrees = { $name } stimmt dagegen
agree-in-words = Begründung von { $name }
agree-previous = Vorige Frage
agree-next = Nächste Frage
agree-comments = Kommentare
agree-comment = Ihr Kommentar
agree-comment-hint = Alle in diesem Durchgang können ihn lesen
agree-comment-empty = Geben Sie zuerst einen Kommentar ein

agree-last-time = Letztes Mal vereinbart, { $told }
agree-rival-first = Gleichzeitig mit einem anderen Ergebnis festgehalten. Dieses zählt, bis ein neues festgehalten wird.
agree-rival = Gleichzeitig festgehalten. Zählt derzeit nicht.
agree-dissent-of = Gegenstimme von { $who }
agree-recorded-by = Festgehalten von { $who }
agree-moved = Seither anders geantwortet: { $who }
agree-dissent-why = Gegenstimme von { $who }: { $why }

agree-state-open = noch nicht vereinbart
agree-state-begun = begonnen, nicht festgehalten
agree-state-moved =
    { $n ->
        [one] vereinbart; { $n } Antwort seither geändert
       *[other] vereinbart; { $n } Antworten seither geändert
    }
agree-state-rivals = { $n } widersprüchliche Ergebnisse

agree-no-na = Dieses Rahmenwerk erlaubt hier kein „nicht anwendbar“

agree-lacks-na-reason = Begründen Sie, warum die Frage nicht anwendbar ist
agree-state-carried = Früher vereinbart
agree-state-checked = Geprüft

# Checks and quotations.
agree-checks = Prüfungen
agree-checks-about = Eine Prüfung ist eine eigene Einstufung der Moderation anhand eines Tests oder Dokuments. Sie geht den Antworten vor, bis nachgeprüft wird oder die Antworten darunter fallen. Von mehreren zählt die niedrigste.
agree-checks-none = Noch keine Prüfungen.
agree-checks-suggested = Prüfung empfohlen
agree-checks-choose = Frage zum Prüfen wählen
agree-check = Prüfen
agree-check-name = Prüfen: { $title }
agree-check-counts = Die Prüfung zählt: { $level }
agree-check-edit = Bearbeiten
agree-check-again = Erneut prüfen
agree-check-withdraw = Zurücknehmen
agree-check-save = Prüfung speichern
agree-check-method = Art der Prüfung
agree-check-seen = Was Sie gesehen haben
agree-check-seen-hint = Steht mit Ihrem Namen im Bericht und kann in der Zusammenfassung erscheinen
agree-check-day = Prüfdatum
agree-quote = Im Bericht zitieren
agree-notes-on-findings = Notizen zu den Feststellungen
agree-quote-about = Der Bericht zitiert nur, was Sie ankreuzen, und zwar ohne Namen. Lassen Sie weg, was die Person verraten würde: Ein Zitat lässt sich nicht löschen.
agree-stake-exclusion = die vereinbarte Begründung steht im Bericht
agree-check-next-review = Die Prüfung ist gespeichert. Für die Einstufung zählt sie ab dem nächsten Durchgang
agree-on-named = „{ $label }“ festhalten
agree-stake-unknown = niemand wusste es
agree-stake-unanswered = niemand hat geantwortet
agree-stake-waiting = vielleicht warten Antworten
agree-stake-check = weicht von der letzten Prüfung ab
agree-stake-agreement = weicht von der letzten Einigung ab
agree-stake-judgement = weiterhin Einschätzung der Leitung
agree-stake-gap = Antworten weit auseinander
agree-rate = Bewerten
agree-is-judgement = Das hat niemand aus dem Team gesagt. Ohne Prüfung gilt es als Ihre Einschätzung.
agree-kind-judgement = Einschätzung der Leitung
agree-leave-unrated = Unbewertet lassen
agree-ask-other = Jemand anderen fragen
agree-concerns = Sorgen: { $n }
agree-to-concerns = Sorgen lesen
agree-start-finding = Feststellung anlegen
agree-stake-severity = entscheidet, ob eine Feststellung kritisch ist
agree-check-correct = Prüfung berichtigen
agree-check-lowest = Niedrigste Prüfung
agree-check-retest-of = Nachprüfung zum { $day }
agree-check-further = Etwas anderes
agree-check-further-means = { $n ->
    [one] Die frühere Prüfung gilt weiter, und die niedrigere zählt
   *[other] Die früheren Prüfungen gelten weiter, und die niedrigste zählt
}
agree-ended-acceptances = { $n ->
    [one] Über 1 akzeptiertes Risiko ist neu zu entscheiden
   *[other] Über { $n } akzeptierte Risiken ist neu zu entscheiden
}
agree-unanimous = { $n ->
    [one] 1 einstimmige Antwort
   *[other] { $n } einstimmige Antworten
} bestätigen
