# rights

rights-review-opens = Moderation oder Leitung startet einen
rights-review-open = Neuen Durchgang starten
rights-set-due = nur Moderation und Leitung können die Frist ändern

## Assessments and reviews

rights-create-assessment = nur Moderation und Leitung können Standorte anlegen oder umstellen
rights-open-review = nur Moderation und Leitung können Durchgänge starten
rights-assign = nur Moderation und Leitung können Dimensionen zuteilen
rights-end-review = nur Moderation und Leitung können das Sammeln beenden oder einen Durchgang abschließen
rights-accept-late = nur Moderation und Leitung können verspätete Antworten annehmen
rights-remove-review = nur Moderation und Leitung können Durchgänge entfernen oder wiederherstellen
rights-ended-review = nur die Leitung kann Durchgänge nach dem Ende des Sammelns oder einer Freigabe entfernen oder wiederherstellen
rights-rename-workspace = nur die Leitung kann die Organisation umbenennen
rights-rename-member = nur Moderation und Leitung können andere Mitglieder umbenennen
rights-rename-review = nur Moderation und Leitung können Standorte und Durchgänge umbenennen
rights-ask-to-sign = nur Moderation und Leitung können um eine Freigabe bitten
rights-sign = Sie wurden nicht um die Freigabe dieses Durchgangs gebeten
rights-no-questions = dieses Rahmenwerk hat keine Fragen
rights-same-version = der Standort verwendet diese Version bereits
rights-not-closed = „{ $title }“ ist noch nicht abgeschlossen
rights-late-not-submitted = dieses Mitglied hat verspätete Antworten, hat sie aber nicht gesendet
rights-signed-already = Sie haben dieses Ergebnis mit dieser Notiz schon freigegeben

## Answers and agreed answers

rights-answer = mit der Rolle Beobachtung können Sie Ergebnisse lesen, aber nicht antworten
rights-answer-for-guest = Antworten von Gästen erfassen nur Moderation und Leitung
rights-agree = nur Moderation und Leitung halten fest, was die Gruppe vereinbart hat
rights-comment = kommentieren können nur Mitglieder
rights-choose-for-group = Moderation oder Leitung wählt für die Gruppe
rights-ask = um Antworten bitten können nur Moderation und Leitung
rights-import-replies = Rückmeldungen von Gästen übernehmen nur Moderation und Leitung. Fehlt einer E-Mail der Anhang, bitten Sie erneut darum
rights-answered-in-future = der { $day } liegt in der Zukunft: Geben Sie an, wann der Gast geantwortet hat
rights-review-in-future = der { $day } liegt in der Zukunft: Geben Sie an, wann der Durchgang stattfand
rights-nothing-to-import = keine Zeile der Tabelle ergibt eine Antwort
rights-answering-ended = das Sammeln ist beendet, und es gibt nichts Neues zu senden
rights-answers-fixed = die Antworten stehen seit dem Ende des Sammelns fest
rights-foreign-answer = nur { $name } kann wählen, weil die Antwort von dieser Person stammt
rights-agreed-without-value = wählen Sie den vereinbarten Reifegrad oder lassen Sie die Frage offen
rights-left-open-with-value = eine offen gelassene Frage hat keinen vereinbarten Reifegrad
rights-agreed-with-dissent = es gibt eine Gegenstimme: als mehrheitlich vereinbart festhalten
rights-majority-without-dissent = eine mehrheitliche Vereinbarung muss nennen, wer widerspricht

## Members, devices and invitations

rights-set-sync = nur die Leitung kann ändern, wie Muster abgleicht
rights-add-guest = Gäste fügen nur Moderation und Leitung hinzu
rights-invite = nur Moderation und Leitung laden ein
rights-invite-leads = zur Moderation und zur Leitung lädt nur die Leitung ein
rights-revoke-invitation = nur die einladende Person oder die Leitung kann eine Einladung zurückziehen
rights-decide-request = darüber entscheidet die Leitung
rights-manage-members = das kann nur die Leitung
rights-no-open-review = kein Durchgang ist offen, daher lässt sich noch keine Dimension zuteilen
rights-invitation-not-here = die Einladung ist noch nicht auf diesem Gerät angekommen
rights-former-member = { $name } ist bereits entfernt
rights-owner-already = Sie gehören schon zur Leitung

## Targets and actions

rights-set-targets = nur Moderation und Leitung legen Ziele, Fragenauswahl und Kennzahlen fest
rights-change-plan = nur die Moderation ändert den Plan; Sie können eigene Maßnahmen abhaken und Termin oder Kosten kommentieren
rights-correct-review = nur Moderation und Leitung können einen Durchgang berichtigen
