# Sätze über Ergebnisse, Ereignisse, Ablehnungen und Warnungen


explain-of-questions = { $n ->
    [one] { $n } Frage
   *[other] { $n } Fragen
}
explain-of-values = { $n ->
    [one] { $n } Wert
   *[other] { $n } Werten
}
explain-weighted-mean = gewichtetes Mittel aus { $of }
explain-mean = Mittel aus { $of }
explain-weighted-sum = gewichtete Summe aus { $of }
explain-sum = Summe aus { $of }
explain-lowest = niedrigster Wert aus { $of }
explain-highest = höchster Wert aus { $of }
explain-median = Median aus { $of }
explain-most-frequent = häufigster Wert aus { $of }
explain-share-met = erfüllter Anteil aus { $of }
explain-number-met = erfüllte Anzahl aus { $of }
explain-points-left = verbleibende Punkte aus { $of }
explain-levels-stacked = gestapelte Grade aus { $of }
explain-from = ausgehend von { $n }
explain-times = mal { $n }
explain-blank-worst = fehlende Antworten zählen mit dem schlechtesten Wert
explain-blank-once-begun = ab der ersten Antwort zählen fehlende Antworten mit dem schlechtesten Wert
explain-blank-skip = fehlende Antworten zählen nicht
explain-blank-skip-up-to = fehlende Antworten zählen nicht, bis zu einem Anteil von { $share }
explain-blank-value = fehlende Antworten zählen mit einem festen Wert
explain-blank-block = kein Wert, solange etwas fehlt

explain-at-least = { $title } mindestens { $min }
explain-below = { $title } unter { $below }
explain-between = { $title } mindestens { $min } und unter { $below }
explain-times-figure = { $times } mal { $title }
explain-everywhere = { $title } überall mindestens { $min }
explain-essentials = jedes Kernthema mindestens auf Reifegrad { $min }
explain-everywhere-but = { $n ->
    [one] { $title } überall mindestens { $min }, mit einer Ausnahme
   *[other] { $title } überall mindestens { $min }, mit { $n } Ausnahmen
}
explain-every = jede Frage ist erfüllt
explain-every-of = jede Frage { $which } ist erfüllt
explain-share = ein Anteil von { $share } der Fragen ist erfüllt
explain-share-of = ein Anteil von { $share } der Fragen { $which } ist erfüllt
explain-of-level = vom Grad { $level }
explain-up-to-level = bis zum Grad { $level }
explain-tagged = mit dem Merkmal { $tag }
explain-not-tagged = ohne das Merkmal { $tag }
explain-among-named = unter { $n } genannten
explain-unmet-limit = nichts über { $most } Punkte ist offen
explain-unmet-limit-but = nichts über { $most } Punkte ist offen, außer { $but }
explain-unmet-limit-never = nichts über { $most } Punkte ist offen und nichts von { $never }
explain-unmet-limit-but-never = nichts über { $most } Punkte ist offen, außer { $but }, und nichts von { $never }
explain-excused-from = { $question } ab „{ $level }“
explain-evidence = { $kind } aus den letzten { $days } Tagen
explain-evidence-several = { $n } × { $kind } aus den letzten { $days } Tagen
explain-share-answered = ein Anteil von { $share } ist beantwortet
explain-at-most = { $name } höchstens { $max }
explain-rung = { $title } mindestens „{ $rung }“
explain-rung-everywhere = { $title } überall mindestens „{ $rung }“
explain-reaches = { $ladder } erreicht { $rung }
explain-reaches-everywhere = { $ladder } erreicht überall { $rung }
explain-or = { $one } oder { $other }

explain-nothing-applies = hier ist nichts anwendbar
explain-places-below = darunter: { $places }
explain-cant-change = { $n ->
    [one] { $n } Stelle hat keinen Wert und kann daran nichts ändern
   *[other] { $n } Stellen haben keinen Wert und können daran nichts ändern
}
explain-met = { $n } von { $of } erfüllt
explain-answered = { $n } von { $of } beantwortet
explain-not-met = nicht erfüllt: { $names }
explain-not-met-of = { $of } nicht erfüllt: { $names }
explain-not-answered = nicht beantwortet: { $names }
explain-not-answered-of = { $of } nicht beantwortet: { $names }
explain-unmet-required = offen: { $names }
explain-unmet-required-of = { $of } offen: { $names }
explain-not-counted = keine Zahl eingetragen: { $name }
explain-no-rung = { $rung } hat hier keinen Wert
explain-found = { $n } gefunden, zuletzt vom { $day }
explain-ahead = { $day } liegt nach dem { $of }
explain-aged = zuletzt vom { $day }, { $n } Tage alt
explain-not-recorded = nicht vorhanden
explain-no-dated-record = unter den Nachweisen zu { $question } ist kein datierter Nachweis der Art „{ $kind }“
explain-tested-without-record = { $question } ist nur nach eigener Angabe geprüft, ein Nachweis fehlt
explain-no-value = kein Wert
explain-no-value-here = hier kein Wert
explain-unjudged = „{ $rung }“ lässt sich nicht beurteilen: { $why }
explain-nothing-to-compute = es gibt nichts zu berechnen
explain-no-range = die Skala hat keine Spanne
explain-too-long = die Zahl hat zu viele Stellen für eine exakte Berechnung
explain-nothing-yet = noch ist nichts beantwortet
explain-not-applicable = { $n ->
    [one] { $names } ist nicht anwendbar
   *[other] { $names } sind nicht anwendbar
}
explain-unanswered-one = die Frage dazu ist nicht beantwortet
explain-unanswered = { $n } von { $of } Fragen nicht beantwortet
explain-no-value-yet = { $n ->
    [one] { $names } hat noch keinen Wert
   *[other] { $names } haben noch keinen Wert
}
explain-no-value-yet-more = { $names } und weitere haben noch keinen Wert
explain-no-baseline = es gibt keine Fragenauswahl „{ $name }“
explain-no-tiers = dieses Rahmenwerk hat keine Stufen
explain-below-all = nicht einmal die unterste Stufe ist erreicht

explain-agreed = vereinbarte Antwort
explain-agreed-not-applicable = als nicht anwendbar vereinbart
explain-agreed-unknown = vereinbart, dass es niemand weiß
explain-nobody-knows = niemand weiß es
explain-nobody-answered = nicht beantwortet
explain-too-few-voices = { $heard } von { $needed } nötigen Antworten
explain-respondents-not-applicable = { $n } von { $of } halten es für nicht anwendbar
explain-one-answer = eine Antwort
explain-of-answers = { $n ->
    [one] { $n } Antwort
   *[other] { $n } Antworten
}
explain-open-question = offene Frage
explain-outside-baseline = außerhalb der Fragenauswahl
explain-not-asked = nicht gefragt, wegen der Antwort auf eine andere Frage
explain-not-yet-asked = nicht gefragt, bis eine andere Frage beantwortet ist
explain-unproven = als erfüllt angegeben, doch der nötige Nachweis fehlt
explain-devices-differ = die Geräte einer Person haben verschiedene Antworten; bis zur Klärung zählt die neueste
explain-about-oneself = { $n } als Selbsteinschätzung nicht gezählt
explain-spread = die Antworten liegen { $spread } auseinander

explain-somebody = Ein unbekanntes Mitglied
explain-review-unknown = einem unbekannten Durchgang
explain-a-role-observer = Beobachtung
explain-a-role-respondent = Auskunft
explain-a-role-facilitator = Moderation
explain-a-role-owner = Leitung
explain-whose-somebody = jemand Unbekanntes
explain-whose-device = ein weiteres Gerät von { $name }
explain-and-more = { $names } und { $n } weitere
explain-founded = { $who } hat die Organisation „{ $name }“ angelegt
explain-invited = { $who } hat eingeladen: { $role }
explain-prepared-own = { $who } hat ein weiteres eigenes Gerät vorbereitet
explain-prepared = { $who } hat ein weiteres Gerät für { $of } vorbereitet
explain-took-back = { $who } hat die Einladung für { $whose } zurückgezogen
explain-was-asked = { $name } hat bei { $who } um Aufnahme gebeten
explain-joined = { $name } ist beigetreten, aufgenommen von { $who }
explain-came-with-device = { $name } hat ein weiteres Gerät hinzugefügt
explain-admitted-device = { $by } hat das Gerät „{ $device }“ für { $name } aufgenommen
explain-approved-device = { $who } hat „{ $device }“ als eigenes Gerät bestätigt
explain-set-sync = { $who } hat geändert, wie Muster abgleicht
explain-records-for = { $who } erfasst von nun an die Antworten des Gastes { $name }
explain-refused = { $who } hat { $name } abgelehnt
explain-refused-device = { $who } hat ein Gerät abgelehnt
explain-recovered = Der Wiederherstellungscode hat { $name } die Leitung zurückgegeben
explain-recovery-used = Der Wiederherstellungscode wurde benutzt
explain-replaced-recovery-code = { $who } hat den Wiederherstellungscode ersetzt
explain-set-key = { $who } hat den Schlüssel der Organisation gesetzt
explain-changed-key = { $who } hat den Schlüssel der Organisation gewechselt
explain-made-role = { $who } hat { $name } eine Rolle gegeben: { $role }
explain-left = { $who } ist ausgetreten
explain-removed = { $who } hat { $name } entfernt
explain-revoked-own = { $who } hat das eigene Gerät „{ $device }“ entfernt
explain-revoked = { $who } hat das Gerät „{ $device }“ von { $of } entfernt
explain-revoked-unknown = { $who } hat ein unbekanntes Gerät entfernt
explain-revoked-stand-in = Ein Gerät erfasst keine Antworten mehr für den Gast { $name }
explain-newer = { $who } hat etwas getan, das diese Version von Muster nicht lesen kann
explain-began = { $who } hat den Standort „{ $title }“ angelegt
explain-opened = { $who } hat den Durchgang „{ $title }“ eröffnet
explain-got-ready = { $who } ist bereit, in { $review } zu antworten
explain-passed-key = { $who } hat den Schlüssel zu den Antworten von { $whose } in { $review } weitergegeben
explain-submitted = { $who } hat die eigenen Antworten in { $review } als fertig markiert
explain-imported = { $who } hat in { $review } Antworten aus einer Tabelle übernommen
explain-accepted-late = { $who } hat neue oder berichtigte Antworten von { $name } in { $review } angenommen
explain-changed-answers = { $who } hat eigene Antworten in { $review } geändert
explain-excluded-answers = { $who } hat die Antworten von { $name } aus { $review } ausgeschlossen
explain-revealed = { $who } hat das Sammeln in { $review } beendet
explain-closed = Abgeschlossen durch { $who }: { $review }
explain-signed = Freigegeben durch { $who }: { $review }
explain-withdrew-words = Zurückgezogen durch { $who }: eine Notiz zu { $review }
explain-erased = Gelöscht durch { $who }: eine ehemals beteiligte Person
explain-erased-notes = { $who } hat die Notizen von „{ $title }“ gelöscht
explain-erased-notes-unknown = { $who } hat die Notizen eines unbekannten Durchgangs gelöscht
explain-renamed-workspace = { $who } hat die Organisation „{ $from }“ in „{ $to }“ umbenannt
explain-renamed-oneself = { $who } heißt jetzt „{ $to }“
explain-renamed-member = { $who } hat „{ $from }“ in „{ $to }“ umbenannt
explain-renamed-device = { $who } hat das eigene Gerät „{ $from }“ in „{ $to }“ umbenannt
explain-renamed-assessment = { $who } hat den Standort „{ $from }“ in „{ $to }“ umbenannt
explain-renamed-review = { $who } hat den Durchgang „{ $from }“ in „{ $to }“ umbenannt
explain-scope-set = { $who } hat den Geltungsbereich „{ $to }“ festgelegt
explain-scope-removed = { $who } hat den Geltungsbereich „{ $from }“ entfernt
explain-scope-changed = { $who } hat den Geltungsbereich von „{ $from }“ in „{ $to }“ geändert
explain-due-set = { $who } hat die Frist von { $review } auf { $date } gesetzt
explain-due-removed = { $who } hat die Frist von { $review } aufgehoben
explain-review-removed = { $who } hat den Durchgang „{ $title }“ entfernt
explain-unknown-review-removed = { $who } hat einen unbekannten Durchgang entfernt
explain-review-restored = { $who } hat den Durchgang „{ $title }“ wiederhergestellt
explain-unknown-review-restored = { $who } hat einen unbekannten Durchgang wiederhergestellt
explain-assigned-nothing = { $who } hat { $member } in { $review } nichts zugeteilt
explain-assigned = { $who } hat { $member } in { $review } zugeteilt: { $add }
explain-assigned-less = { $who } hat { $member } in { $review } entzogen: { $remove }
explain-assigned-instead = { $who } hat { $member } in { $review } zugeteilt: { $add } statt { $remove }
explain-asked-nobody = { $who } hat für { $review } niemanden um Freigabe gebeten
explain-asked-to-sign = { $who } hat für { $review } um Freigabe gebeten: { $add }
explain-no-longer-asks = { $who } bittet für { $review } nicht mehr um Freigabe: { $remove }
explain-asked-instead = { $who } hat für { $review } um Freigabe gebeten: { $add } statt { $remove }

explain-rejected-already-founded = eine Organisation lässt sich nur einmal anlegen
explain-rejected-founded-by-other = der erste Eintrag der Organisation nennt ein anderes Gerät als das signierende
explain-rejected-other-workspace = es gehört nicht zum Verlauf dieser Organisation
explain-rejected-not-member = es kommt von keinem Mitglied
explain-rejected-not-owner = das kann nur die Leitung
explain-rejected-not-facilitator = das können nur Moderation und Leitung
explain-rejected-not-their-invite = über diese Einladung entscheiden andere
explain-rejected-no-such-member = die genannte Person ist kein Mitglied
explain-rejected-invite-exists = eine solche Einladung gibt es schon
explain-rejected-no-such-invite = eine solche Einladung gibt es nicht
explain-rejected-invite-unseen = die Einladung war noch nicht bekannt
explain-rejected-invite-revoked = die Einladung wurde zurückgezogen
explain-rejected-already-admitted = das Gerät gehört schon einem Mitglied
explain-rejected-no-proof = der Besitz von Einladung und Gerät wurde unter diesem Namen nicht nachgewiesen
explain-rejected-foreign-recorder = das Gerät eines Gastes nimmt nur das Gerät auf, das seine Schlüssel hat
explain-rejected-refused = das Gerät wurde abgelehnt
explain-rejected-too-many-waiting = zu viele Geräte warten mit dieser Einladung
explain-rejected-not-waiting = dieses Gerät wartet nicht
explain-rejected-no-such-assessment = einen solchen Standort gibt es nicht
explain-rejected-no-such-review = einen solchen Durchgang gibt es nicht
explain-rejected-closed = der Durchgang ist abgeschlossen
explain-rejected-already-revealed = das Sammeln ist schon beendet
explain-rejected-not-revealed = die Antworten wurden noch nicht allen gezeigt
explain-rejected-nothing-late = diese Person hat nichts gesendet, was nicht schon zählt
explain-rejected-still-member = Antworten lassen sich erst ausschließen, wenn ein anderes Mitglied die Person entfernt hat
explain-rejected-already-excluded = diese Antworten sind schon ausgeschlossen
explain-rejected-stand-in = für einen Gast lassen sich nur Antworten erfassen
explain-rejected-unsigned = es wurde nicht freigegeben
explain-rejected-already-signed = der Durchgang ist freigegeben, und ein freigegebenes Ergebnis darf sich nicht ändern
explain-rejected-observer = mit der Rolle Beobachtung kann man nicht antworten
explain-rejected-foreign-key = der Schlüssel kam nicht von der Person, der die Antworten gehören
explain-rejected-sealed-review = offen weitergegeben wird ein Schlüssel nur in offenen Durchgängen oder nach dem Ende des Sammelns
explain-rejected-no-lane = dazu gibt es keine eigenen Antworten in diesem Durchgang
explain-rejected-duplicate-id = eine Kennung dieser Organisation gibt es zweimal
explain-rejected-author-removed = die ausführende Person war bereits entfernt
explain-rejected-device-revoked = das ausführende Gerät war bereits entfernt
explain-rejected-member-removed = die genannte Person war schon entfernt
explain-rejected-already-removed = die genannte Person ist schon entfernt
explain-rejected-already-revoked = das Gerät ist schon entfernt
explain-rejected-no-such-device = ein solches Gerät gibt es nicht
explain-rejected-overruled = ein dienstälteres Mitglied hat gleichzeitig eine andere Rolle vergeben
explain-rejected-circular = es setzt eine Berechtigung voraus, die es selbst entzieht
explain-rejected-not-asked = um diese Freigabe wurde nicht gebeten
explain-rejected-not-their-device = ein Gerät kann nur umbenennen, wem es gehört
explain-rejected-review-removed = der Durchgang wurde entfernt
explain-rejected-signed-off = der Durchgang wurde inzwischen freigegeben
explain-rejected-not-approver = nur das Mitglied selbst kann sein Gerät bestätigen, und zwar auf einem selbst hinzugefügten oder bestätigten Gerät
explain-rejected-not-marked = das Gerät braucht keine Bestätigung
explain-rejected-code-replaced = der Wiederherstellungscode war ersetzt worden
explain-rejected-newer = dafür ist ein neueres Muster nötig

# Warum etwas, das verlangt wurde, nicht geschieht.
explain-refusal-no-review = diesen Durchgang gibt es in dieser Organisation nicht
explain-refusal-no-review-in-assessment = diesen Durchgang gibt es an diesem Standort nicht
explain-refusal-no-assessment = diesen Standort gibt es in dieser Organisation nicht
explain-refusal-review-closed = der Durchgang ist abgeschlossen
explain-refusal-closed-to-settings = der Durchgang ist abgeschlossen: Legen Sie Fragenauswahl und Kennzahlen im nächsten fest
explain-refusal-not-revealed = die Antworten wurden noch nicht allen gezeigt: niemand könnte prüfen, was Sie freigeben
explain-refusal-observer = mit der Rolle Beobachtung können Sie nicht antworten
explain-refusal-not-a-guest = { $name } antwortet mit Muster: nur Antworten von Gästen werden von anderen erfasst
explain-refusal-guest-role = ein Gast antwortet nur: andere Rollen brauchen Muster auf einem eigenen Gerät
explain-refusal-member-erased = diese Person wurde gelöscht, daher lassen sich keine Texte von ihr speichern
explain-refusal-nothing-to-withdraw = diese Antwort hat keine Notiz, die Sie zurückziehen können
explain-refusal-not-admitted = dieses Gerät wurde noch nicht in die Organisation aufgenommen
explain-refusal-member-removed = Sie wurden aus dieser Organisation entfernt: Vorhandene Daten bleiben lesbar, neue lassen sich nicht hinzufügen
explain-refusal-device-revoked = dieses Gerät wurde aus der Organisation entfernt: Vorhandene Daten bleiben lesbar, neue lassen sich nicht hinzufügen
explain-refusal-agreed-before-reveal = beenden Sie zuerst das Sammeln: Eine vereinbarte Antwort würde die Einzelantworten verraten
explain-refusal-action-owner-unknown = wer für eine Maßnahme zuständig ist, gehört nicht zu dieser Organisation
explain-refusal-assigned-stranger = eine Zuteilung nennt eine Person, die kein Mitglied ist
explain-refusal-assigned-unknown = das Rahmenwerk hat kein „{ $node }“ zum Zuteilen
explain-refusal-no-question = das Rahmenwerk hat keine Frage „{ $question }“
explain-refusal-nothing-to-submit = es gibt noch nichts zu senden: beantworten Sie zuerst eine Frage
explain-refusal-nothing-to-exclude = diese Person hat keine Antworten in einem Durchgang, der weder freigegeben noch abgeschlossen ist
explain-refusal-too-many-people = ein Durchgang hat höchstens { $most } Personen: Verteilen Sie sie auf mehrere Standorte
explain-refusal-pack-not-here = das Rahmenwerk ist noch nicht angekommen: bitte zuerst abgleichen
explain-refusal-bad-pack = das Rahmenwerk hat { $problems } Fehler: { $first }
explain-refusal-other-framework = ein Standort kann nur zu einer anderen Version seines Rahmenwerks wechseln
explain-refusal-nothing-to-sign = es gibt kein Ergebnis zum Freigeben: bisher fließt keine Antwort ein
explain-refusal-estimate-to-sign = eine erste Schätzung wird geteilt, nicht freigegeben
explain-refusal-estimate-to-continue = Ihre Schätzung wird mit ihren Antworten zum ersten Durchgang
explain-refusal-result-moved = das Ergebnis hat sich währenddessen geändert: sein Fingerabdruck ist jetzt { $fingerprint }
explain-refusal-no-key = der Schlüssel zum Schreiben ist nicht auf diesem Gerät
explain-refusal-last-owner = in Muster hätte die Organisation dann keine Leitung mehr: Übertragen Sie die Leitung zuerst einer anderen Person
explain-refusal-other-code = das ist nicht der Wiederherstellungscode dieser Organisation
explain-refusal-code-replaced = dieser Wiederherstellungscode wurde durch einen neuen ersetzt
explain-refusal-other-device = dieses Gerät gehört keinem Mitglied: Verwenden Sie die Geräteadresse eines Mitglieds
explain-refusal-not-waiting = dieses Gerät wartet nicht
explain-refusal-file-unnamed = keine hier lesbare Antwort nennt diese Datei
explain-refusal-no-answer-to-prove = ein Nachweis gehört zu einer Antwort: beantworten Sie zuerst die Frage
explain-refusal-here-already = die Daten dieser Organisation sind schon auf diesem Gerät
explain-refusal-sealed-to-sign = gewertete Antworten sind auf diesem Gerät nicht lesbar, daher lässt sich das Ergebnis vor der Freigabe nicht prüfen
explain-refusal-no-usable-key = das anfragende Gerät hat keinen brauchbaren Schlüssel, um Schlüssel zu empfangen
explain-refusal-join-incomplete = Sie wurden aufgenommen, aber die Verbindung brach ab, bevor alles angekommen war; der Rest kommt mit dem nächsten Abgleich
explain-refusal-member-already = Sie gehören auf diesem Gerät schon zu dieser Organisation
explain-refusal-joined-as-other = dieses Gerät hat als { $name } um Aufnahme gebeten: Falls Sie das sind, verwenden Sie diesen Namen. Sonst entfernen Sie zuerst die Organisation von diesem Gerät; das löscht die Antworten darauf
explain-refusal-device-was-removed = dieses Gerät gehört nicht mehr zu der Organisation: Entfernen Sie zuerst deren Daten von diesem Gerät und treten Sie dann als neues Gerät bei
explain-refusal-own-name = „{ $name }“ steht in Befehlen für Sie selbst: Geben Sie einen Namen an
explain-refusal-bad-name = { $what } braucht einen Namen aus 1 bis { $most } druckbaren Zeichen
explain-refusal-too-long = { $what } hat höchstens { $most } Zeichen
explain-limited-reason = die Begründung einer vereinbarten Antwort
explain-limited-dissent = eine Gegenstimme
explain-limited-sign-off-note = die Anmerkung unter einer Freigabe
explain-named-workspace = eine Organisation
explain-named-member = ein Mitglied
explain-named-device = ein Gerät
explain-named-assessment = ein Standort
explain-named-scope = ein Geltungsbereich
explain-named-review = ein Durchgang
explain-taken-workspace = auf diesem Gerät gibt es schon eine Organisation namens „{ $name }“
explain-taken-member = ein anderes Mitglied heißt schon „{ $name }“: ergänzen Sie etwas zur Unterscheidung, etwa die Abteilung
explain-taken-device = Sie haben schon ein anderes Gerät namens „{ $name }“
explain-taken-assessment = es gibt schon einen Standort namens „{ $name }“
explain-taken-review = an diesem Standort gibt es schon einen Durchgang namens „{ $name }“
explain-answer-no-option = die Frage „{ $question }“ hat keinen Reifegrad „{ $option }“: es gibt { $known }
explain-answer-open = die Frage „{ $question }“ ist offen: Sie erwartet { $what }, keinen Reifegrad
explain-answer-not-open = die Frage „{ $question }“ erwartet einen Reifegrad, keinen freien Text und keine Zahl
explain-answer-no-na = diese Frage lässt „nicht anwendbar“ nicht zu
explain-answer-no-reason = zur Frage „{ $question }“ braucht „nicht anwendbar“ eine Begründung
explain-answer-no-number = die Frage „{ $question }“ erwartet { $what }
explain-answer-too-long = zur Frage „{ $question }“ ist { $what } länger als { $most } KiB, etwa zehn Seiten
explain-answer-too-much-evidence = zur Frage „{ $question }“: Eine Antwort hat höchstens { $most } Nachweise
explain-answer-in-future = zur Frage „{ $question }“: { $day } liegt in der Zukunft und belegt noch nichts
explain-takes-text = freien Text
explain-takes-share = einen Anteil von 0 bis 100
explain-takes-number = eine Zahl
explain-part-note = die Notiz
explain-part-evidence = der Nachweis
explain-part-text = der Text
explain-part-reason = die Begründung
explain-setting-no-node = das Rahmenwerk hat weder Dimension noch Frage „{ $place }“
explain-setting-no-target-level = „{ $place }“ hat keinen Reifegrad „{ $level }“ als Ziel: es gibt { $known }
explain-setting-no-levels = „{ $place }“ hat keine Reifegrade, die ein Ziel sein könnten
explain-setting-no-baseline = das Rahmenwerk hat keine Fragenauswahl „{ $name }“: { $known }
explain-setting-no-fact = das Rahmenwerk zählt kein „{ $name }“: { $known }
explain-setting-too-long = die Zahl für „{ $name }“ hat mehr als { $most } Zeichen
explain-setting-no-review = „{ $name }“ wird für einen Durchgang gezählt, und noch gibt es keinen
explain-setting-has = es gibt { $names }
explain-setting-has-none = es gibt keine
explain-invalid-edit-empty = es gibt nichts zu schreiben
explain-invalid-edit-twice = „{ $question }“ ist zweimal beantwortet
explain-invalid-edit-set-twice = dasselbe ist zweimal gesetzt
explain-invalid-edit-too-large = das ist zu viel für eine einzige Änderung

# Was in einem Arbeitsbereich nicht stimmt oder auffällt, mit den Namen von damals.
explain-warning-no-effect = { $what }: ohne Wirkung, { $why }
explain-let-in-by = { $name } (aufgenommen von { $by })
explain-joined-revoked = { $who } ist mit einer Einladung beigetreten, die gleichzeitig zurückgezogen wurde; entfernen Sie die Person, falls sie nicht dazugehört
explain-joined-together = { $n } Personen sind mit derselben Einladung beigetreten, die gleichzeitig anderswo zurückgezogen oder verbraucht wurde: { $names }; entfernen Sie alle, die nicht dazugehören
explain-warning-history-waits = { $n ->
    [one] { $n } Eintrag im Verlauf wartet auf andere, die noch nicht hier sind
   *[other] { $n } Einträge im Verlauf warten auf andere, die noch nicht hier sind
}
explain-warning-own-changes-expired = { $n ->
    [one] { $n } eigene Änderung in { $place } zählt nicht mehr: sie war nicht rechtzeitig abgeglichen
   *[other] { $n } eigene Änderungen in { $place } zählen nicht mehr: sie waren nicht rechtzeitig abgeglichen
}
explain-warning-own-changes-expired-at = { $n ->
    [one] { $n } eigene Änderung in { $place } zählt nicht mehr, weil sie nicht rechtzeitig abgeglichen war: { $at }
   *[other] { $n } eigene Änderungen in { $place } zählen nicht mehr, weil sie nicht rechtzeitig abgeglichen waren: { $at }
}
explain-warning-changes-expired = { $n ->
    [one] { $n } Änderung von { $by } in { $place } zählt nicht: erst nach Entfernung oder Rollenwechsel abgeglichen
   *[other] { $n } Änderungen von { $by } in { $place } zählen nicht: erst nach Entfernung oder Rollenwechsel abgeglichen
}
explain-warning-expired-changes-accepted = { $n ->
    [one] { $n } Änderung von { $by } in { $place } kam zu spät und zählt trotzdem, weil andere darauf aufbauten: bitte prüfen
   *[other] { $n } Änderungen von { $by } in { $place } kamen zu spät und zählen trotzdem, weil andere darauf aufbauten: bitte prüfen
}
explain-warning-refused = eine Änderung von { $by } wurde abgelehnt: { $why }
explain-warning-review-alarm = { $who } in „{ $review }“: { $what }
explain-warning-signature-broken = die Freigabe von { $by } für „{ $review }“ ist ungültig: Sie umfasst die Antworten von { $whose } nicht so, wie sie zählten
explain-warning-more = … und { $n } weitere
explain-warning-unapproved-device = { $by } hat das Gerät „{ $device }“ in Ihrem Namen aufgenommen; Sie haben es nicht bestätigt
explain-warning-restored-device = Der Wiederherstellungscode hat das Gerät „{ $device }“ in Ihrem Namen aufgenommen; Sie haben es nicht bestätigt
explain-warning-suspended-recovery = Das Gerät „{ $device }“ hat keinen Zugriff: Es wurde für { $name } mit einem ersetzten Wiederherstellungscode eingerichtet
explain-warning-no-recovery-code = Der Wiederherstellungscode stammt von einem Mitglied, das nicht mehr zur Leitung gehört: Erstellen Sie einen neuen
explain-warning-needs-recovery-code = Einige Änderungen kamen nach der Wiederherstellung an und öffnen sich nur mit dem Wiederherstellungscode: Geben Sie ihn erneut ein
explain-approve-own = Bestätigen Sie das Gerät nur, wenn es Ihnen gehört und diese Wörter zeigt. Entfernen Sie es sonst und informieren Sie die anderen.
explain-origin-admitted = von einem Gerät, das { $by } aufgenommen hat
explain-origin-others-code = von einem Gerät, das mit dem Wiederherstellungscode von { $by } aufgenommen wurde
explain-origin-restored = von einem Gerät, das mit dem Wiederherstellungscode aufgenommen wurde
explain-mark-admitted = { $by } hat das Gerät „{ $device }“ am { $day } für { $name } aufgenommen; { $name } hat es nicht bestätigt
explain-mark-others-code = Der Wiederherstellungscode von { $by } hat das Gerät „{ $device }“ am { $day } für { $name } aufgenommen; { $name } hat es nicht bestätigt
explain-mark-restored = Der Wiederherstellungscode hat das Gerät „{ $device }“ am { $day } für { $name } aufgenommen
explain-use-answers = Antworten von { $name } kamen { $origin }
explain-use-signature = Die Freigabe von { $name } kam { $origin }
explain-use-withdrawal = Die Rücknahme von Antworten von { $name } kam { $origin }
explain-use-decisions = Kommentare und vereinbarte Antworten, die { $name } erfasst hat, kamen möglicherweise { $origin }
explain-warning-invalid-record = Eintrag { $row } im Speicher: { $why }
explain-warning-invalid-envelope = der Umschlag { $envelope } des Geräts { $device } wurde beiseitegelegt: { $why }
explain-warning-unusable-key = der Schlüssel { $key }, den das Gerät { $device } an dieses gesendet hat, lässt sich nicht öffnen
explain-warning-forked-log = das Gerät { $device } schrieb auf zwei Zweigen zugleich (eine zurückgespielte Sicherung oder ein kopierter Computer); beide bleiben erhalten
explain-warning-envelopes-wait = { $n ->
    [one] { $n } Änderung wartet auf frühere desselben Geräts
   *[other] { $n } Änderungen warten auf frühere desselben Geräts
}
explain-warning-missing-content = { $n ->
    [one] { $n } Eintrag kam ohne seinen Inhalt, obwohl ihn niemand gelöscht hat, der das darf; er wird erneut angefragt
   *[other] { $n } Einträge kamen ohne ihren Inhalt, obwohl ihn niemand gelöscht hat, der das darf; sie werden erneut angefragt
}
explain-warning-somebody = jemand
explain-warning-by-somebody-unknown = einem unbekannten Mitglied
explain-warning-review-unknown = einem unbekannten Durchgang

explain-device-exit-left = Sie haben diese Organisation verlassen; vorhandene Daten bleiben hier lesbar
explain-device-exit-removed = { $by } hat Sie aus dieser Organisation entfernt; vorhandene Daten bleiben hier lesbar, werden aber nicht mehr abgeglichen
explain-device-exit-revoked = dieses Gerät wurde entfernt; vorhandene Daten bleiben hier lesbar, werden aber nicht mehr abgeglichen

explain-alarm-altered = das Sammeln wurde mit anderen Antworten als den gesendeten beendet; es zählen die gesendeten
explain-alarm-left-out = beim Beenden des Sammelns wurden gesendete Antworten weggelassen; sie zählen
explain-alarm-not-received = noch sind hier nicht alle Antworten lesbar, die zählen; ihr Gerät muss abgleichen


explain-change-refused-foreign-lane = es sind die Antworten einer anderen Person
explain-change-refused-observer = mit der Rolle Beobachtung kann man nicht antworten
explain-change-refused-only-comments = mehr als kommentieren und den Stand von Maßnahmen melden dürfen nur Moderation und Leitung
explain-edit-refused-missing = eine frühere Änderung ist noch nicht hier
explain-edit-refused-unreadable = sie ist nicht lesbar
explain-edit-refused-misplaced = sie schreibt etwas, das nicht dorthin gehört
explain-edit-refused-misnumbered = ihre Nummer schließt nicht an die Änderungen davor an
explain-edit-refused-too-many = ihr Gerät hat dort zu viele Änderungen geschrieben
explain-edit-refused-inapplicable = sie lässt sich nicht anwenden

explain-flaw-damaged = der Umschlag ist beschädigt
explain-flaw-newer-format = der Umschlag stammt von einer neueren Version von Muster (Format { $format })
explain-flaw-signature = der Umschlag ist nicht von seinem Gerät für diese Organisation signiert
explain-flaw-not-sealed = der Umschlag lässt sich mit seinem Schlüssel nicht öffnen
explain-flaw-too-large = { $n } Bytes passen nicht in einen Umschlag
explain-flaw-over-quota = das Gerät { $device } hat sein Speicherlimit überschritten; weitere Daten von ihm werden nicht gespeichert
explain-flaw-operation = es stammt von einer neueren Version von Muster oder ist beschädigt
explain-flaw-damaged-keys = der versiegelte Schlüssel ist beschädigt
explain-flaw-newer-keys = diese Schlüssel hat eine neuere Version von Muster ausgegeben (Format { $format })
explain-flaw-pack-unreadable = darin ist kein Teil eines Rahmenwerks, den diese Version lesen kann
explain-flaw-pack-too-large = darin ist ein zu großer Teil eines Rahmenwerks
explain-flaw-pack-bad = darin ist ein Rahmenwerk mit { $problems } Fehlern: { $first }
explain-flaw-pack-other = darin ist ein anderes Rahmenwerk als angegeben

# Was zu spät kam und in einem Durchgang nicht zählt.
explain-late-agreed = { $place }, vereinbarte Antwort von { $name }: { $what }
explain-late-target = { $place }, Ziel von { $name }: { $what }
explain-late-baselines = Fragenauswahl von { $name }: { $what }
explain-late-fact = „{ $fact }“, Zahl von { $name }: { $what }
explain-late-own = Zu spät, zählt in „{ $review }“ nicht: { $what }. Es bleibt aufbewahrt, das Ergebnis ändert sich nicht.
explain-late-own-guest = { $place } (Antwort von { $name })
explain-late-submit = Senden Sie Ihre Antworten: Die Moderation kann sie annehmen, bis der Durchgang abgeschlossen ist.
explain-late-await-submission = Sobald { $name } die Antworten gesendet hat, kann die Moderation sie annehmen, bis der Durchgang abgeschlossen ist.
explain-late-accept = Die verspäteten Antworten von { $name } lassen sich annehmen, bis der Durchgang abgeschlossen ist.
explain-late-await-acceptance = Die Moderation kann die verspäteten Antworten von { $name } annehmen, bis der Durchgang abgeschlossen ist.
explain-late-news = Verspätete Antworten in „{ $review }“ zählen noch nicht. { $remedy }
explain-amended-unaware = { $by } hat die verspäteten Antworten von { $names } angenommen, gesendet ohne Kenntnis vom Ende des Sammelns
explain-amended-aware = { $by } hat Antworten von { $names } angenommen, die nach dem Ende des Sammelns gesendet oder berichtigt wurden, als die anderen Antworten lesbar waren
explain-amended-excluded = { $by } hat die Antworten von { $names } nach dem Entfernen ausgeschlossen: Sie zählen nicht
explain-earlier-title = Seit Freigabe oder Abschluss umbenannt: „{ $from }“ heißt jetzt „{ $to }“
explain-earlier-scope = Bei Freigabe oder Abschluss war kein Geltungsbereich genannt; „{ $to }“ kam später hinzu
explain-lookalikes = Zwei Mitglieder haben Namen, die gleich aussehen: „{ $earlier }“ und, später beigetreten, „{ $later }“
explain-name-passed-on = Den Namen „{ $name }“ trug auch das Mitglied, das hier „{ $other }“ heißt
explain-clock = Die Uhr dieses Geräts zeigt den { $today }, andere Einträge stammen aber vom { $recorded }
explain-clock-remedy = Prüfen Sie zuerst das Datum. Es wird dauerhaft festgehalten, und das Alter von Nachweisen kann davon abhängen.
explain-late-own-agreed = { $place } (vereinbarte Antwort)
explain-late-own-target = { $place } (Ziel)
explain-late-own-baselines = Fragenauswahl
explain-late-own-fact = „{ $fact }“ (Zahl)

# Was durch Änderungen anderer hinfällig wurde.
explain-closed-changed = Der abgeschlossene Durchgang „{ $review }“ hat sich geändert: { $from } → { $to }
explain-closed-changed-within = Der abgeschlossene Durchgang „{ $review }“ hat sich geändert, die Stufe aber nicht
explain-closed-changed-signed = Diese Freigaben gelten für das frühere Ergebnis: { $names }
explain-joined-late = { $name } kam erst nach dem Abschluss des Durchgangs dazu und hat nichts zu beantworten. Die Dimensionen lassen sich im nächsten Durchgang zuteilen
explain-joined-late-own = Der Durchgang, zu dem Sie eingeladen wurden, ist abgeschlossen. Sie können antworten, sobald Ihnen im nächsten Fragen zugeteilt werden
explain-checked = von der Moderation geprüft
explain-review-corrected = { $who } hat begonnen, den Durchgang „{ $title }“ zu berichtigen
explain-unknown-review-corrected = { $who } hat begonnen, einen unbekannten Durchgang zu berichtigen
explain-rejected-not-closed = es geht nicht vom gültigen abgeschlossenen Ergebnis aus
explain-delivered-reply = { $who } hat die Antworten erhalten, die { $name } zu { $review } gesendet hat
explain-mark-first = { $by } hat den Gast { $name } zu Muster eingeladen; das Gerät „{ $device }“ kam am { $day } hinzu
explain-dated = { $event } (am { $day })
explain-refusal-invitee-removed = die Einladung endete, als die Person entfernt wurde, die sie nutzte
explain-refusal-invitation-outdated = die Einladung galt für einen Durchgang, der abgeschlossen ist
explain-new-computer = auf einem Computer, den { $by } am { $day } aufgenommen hat
explain-mark-new = { $by } hat den Computer „{ $device }“ am { $day } für { $name } aufgenommen
explain-late-own-waiting = Zählt in „{ $review }“ noch nicht: { $what }. { $remedy }
explain-late-mark-waiting = zählt noch nicht
explain-late-mark-lost = zu spät, zählt nicht
