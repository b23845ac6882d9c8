# results

results-no-review = Es gibt noch keinen Durchgang, also kein Ergebnis.
results-nothing-yet = Das Ergebnis erscheint hier mit den ersten Antworten.
results-waiting = Das Ergebnis erscheint hier, sobald das Sammeln beendet ist. Bis dahin bleiben die Antworten verborgen.
results-edit-summary = Zusammenfassung bearbeiten
results-write-summary = Zusammenfassung schreiben
results-why = Warum dieses Ergebnis
results-more = Weitere Angaben…
results-signatures = Freigaben
results-findings-add = Feststellung hinzufügen
results-findings-author-hint = Name, mit Funktion oder Firma
results-findings-mark-hint = Zum Beispiel Vertraulich
results-findings-title-hint = Die Wiederherstellung wurde nie geprobt
results-findings-question = Zugehörige Frage
results-findings-remove = Feststellung löschen
results-finish-review = Durchgang abschließen
results-finish-dialog = Den Durchgang abschließen
results-finish-means = Sie geben diese Seite mit Feststellungen und Plan frei. Spätere Änderungen erscheinen als Aktualisierung.
results-finish-now = Freigeben und abschließen
results-finish-look = Ansehen
results-finish-unclear = { $n ->
    [one] 1 unklare Zeile einer Antwort zählt nicht mit
   *[other] { $n } unklare Zeilen aus Antworten zählen nicht mit
}
results-finish-running = Der Durchgang wird gerade abgeschlossen
results-finish-done = Abgeschlossen
results-estimate-unsigned = Die Freigabe braucht alle { $n } Fragen
results-share-title = Teilen
results-share-dialog = Ergebnis teilen
results-share-back = Zurück zur Vorschau
results-share-close = Fertig
results-why-tier = Warum diese Stufe
results-fingerprint = Fingerabdruck
results-fingerprint-means = Wer diesen Code sieht, hat dieselben Antworten, Ziele und Feststellungen, dieselbe Zusammenfassung und dasselbe Ergebnis.
results-copy-fingerprint = Fingerabdruck kopieren
results-the-fingerprint = Der Fingerabdruck
results-of = { $n } / { $of }
results-go-to = Zur Frage { $question }

results-holds = erfüllt
results-holds-not = nicht erfüllt
results-holds-open = noch offen
results-version = Version { $version }
results-seal-headline = Verborgen bis zum Ende des Sammelns
results-seal-own =
    Die Antworten der anderen bleiben bis zum Ende des Sammelns verborgen. Dieses Ergebnis beruht nur auf Ihren Antworten.
results-seal-part = { $n ->
    [one] Die Antworten von { $n } Person sind auf diesem Gerät noch nicht lesbar. Dies ist daher nicht das gemeinsame Ergebnis. Es wird aktualisiert, sobald der Schlüssel eintrifft.
   *[other] Die Antworten von { $n } Personen sind auf diesem Gerät noch nicht lesbar. Dies ist daher nicht das gemeinsame Ergebnis. Es wird aktualisiert, sobald die Schlüssel eintreffen.
}
results-seal-part-headline = Ein Teil der Antworten ist verborgen
results-seal-early = Als Moderation sehen Sie die Antworten vorab. Behandeln Sie sie bis zum Ende des Sammelns vertraulich.
results-finish-result-moved = Das Ergebnis hat sich mit dem Ende des Sammelns geändert, daher ist der Durchgang noch nicht abgeschlossen.
results-seal-early-headline = Noch nicht für alle sichtbar
results-no-value = kein Wert
results-range = { $worst } bis { $best }
results-narrowed = { $names }: { $n } von { $of } Fragen

results-not-determined = nicht bestimmt
results-reach-fixed = ändert sich nicht mehr
results-range-most = { $worst } bis höchstens { $best }
results-is = { $condition } (ist { $value })

results-sign = Freigeben…
results-sign-name = Diesen Durchgang freigeben
results-refusal-unfinished = der Durchgang lässt sich freigeben, sobald er abgeschlossen ist
results-ask-name = Jemanden um Freigabe bitten
results-ask-all = Alle wurden bereits angefragt.
results-ask-who = Wer wird um Freigabe gebeten?
results-ask-whom = { $name } um Freigabe bitten
results-mark-asked = angefragt
results-mark-signed = freigegeben
results-mark-changed = für dieses Ergebnis nicht bestätigt
results-mark-broken = ungültig
results-unask = Anfrage an { $name } zurückziehen
results-note-quoted = „{ $note }“
results-dialog = Freigeben
results-dialog-about = Sie geben das abgeschlossene Ergebnis ebenfalls frei.
results-dialog-head = Diesen Durchgang freigeben?
results-dialog-same = Gleicher Code bedeutet gleichen freigegebenen Inhalt.
results-dialog-note = Notiz zur Freigabe
results-dialog-note-hint = Optional
results-dialog-yes = Jetzt freigeben

results-no-tier = keine Stufe bestimmt
results-subject = { $review }, Nachweise mit Stand { $day }: { $tier }, { $basis }
results-subject-answered = { $n } von { $of } Fragen beantwortet

results-more-places = { $places } und { $n } weitere
results-late-submission = Verspätete Antworten, die noch nicht zählen

results-signed-none = Nicht freigegeben
results-signed-none-holds = Freigegeben, aber keine Freigabe ist hier gültig
results-signed-waiting = { $n ->
    [one] Es fehlt { $n } Freigabe
   *[other] Es fehlen { $n } Freigaben
}
results-signed-some = Freigegeben von { $n } der { $of } Angefragten
results-signed-off = { $n ->
    [one] Freigegeben von { $n } Person
   *[other] Freigegeben von { $n } Personen
}
results-signed-asked-by = angefragt von { $name }, { $day }
results-signed-at = freigegeben { $at }
results-signed-differing = Die Freigaben gelten verschiedenen Ergebnissen
results-signed-other = { $signed }, aber ein anderes Ergebnis
results-signed-unchecked = { $signed }; hier nicht geprüft: { $lack }
results-signed-broken = { $signed }; ungültig, nicht übereinstimmend: { $place }
results-pin-lane = die Antworten von { $name }

results-lack-changes = die freigegebenen Daten sind hier noch nicht vollständig angekommen
results-lack-key = einige der freigegebenen Antworten sind auf diesem Gerät nicht lesbar
results-lack-framework = das Rahmenwerk ist hier nicht angekommen

results-days = { $n } Tage

results-as = Lesen als…
results-as-about = Welche Antworten die Anforderungen eines anderen Rahmenwerks berühren, etwa von ISO/IEC 27001, und wie.
results-as-choose = Rahmenwerk wählen
results-as-none = Keine Zuordnungstabelle verbindet dieses Rahmenwerk mit einem anderen.
results-as-import = Zuordnungstabelle importieren
results-as-coverage = Dieser Durchgang hat Fragen zu { $n } der { $of } Teile des gewählten Rahmenwerks und Antworten zu { $answered } davon.
results-as-means =
    Verwandte Anforderungen haben etwas gemeinsam. Eine Zuordnung bedeutet nicht, dass eine Anforderung erfüllt ist.
results-as-through =
    Es gibt keine direkte Zuordnungstabelle. Die Zuordnung ist aus zwei anderen abgeleitet, über { $names }.
results-as-sources = Quellen der Zuordnung
results-as-untouched = Nicht abgedeckt
results-as-equal = entspricht { $place }
results-as-subset = Teil von { $place }
results-as-superset = umfasst { $place }
results-as-intersects = überschneidet sich mit { $place }
results-as-within = { $relation }, zusammen mit dem Rest von { $group }
results-as-documented = { $n ->
    [0] ohne Nachweis
   *[other] { $n } von { $of } Antworten belegt oder geprüft
}
results-as-evidence = Nachweise: { $names }
results-hide-strength = Ausblenden: { $title }
results-show-hidden = Ausgeblendetes zurückholen
results-findings-consequence = Folge
results-findings-response = Stellungnahme des Managements
results-findings-summary-hint = Wo Sie stehen, in ein oder zwei Sätzen
results-summary-placeholder = Eigene Zusammenfassung ergänzen…
results-finish-recovered = Jetzt ausreichend eingestuft. Als behoben markieren:
results-summary-changed = Inzwischen wurde diese Zusammenfassung gespeichert
results-findings-as-signed = Feststellungen, wie am { $day } freigegeben
results-finish-rival-edits = Zwei Geräte haben dieselbe Stelle im Plan geändert, und nur eine Fassung wird unterschrieben
results-justifications-about = Sagen Sie, warum jede Maßnahme gilt oder nicht gilt. Der nächste Durchgang beginnt mit Ihren Worten.
results-justifications-common = Eine Begründung für viele Maßnahmen
results-justifications-fill = Für alle übernehmen, die gelten und keine haben
