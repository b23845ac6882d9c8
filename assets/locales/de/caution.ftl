# caution

caution-title = Bitte vorher prüfen
caution-confirm = Trotzdem fortfahren
caution-past-due = Der { $day } liegt in der Vergangenheit

## Assessments and reviews

caution-summary-outdated = Das Ergebnis hat sich geändert, seit die Zusammenfassung geschrieben wurde
caution-unapproved = { $name } hat ein Gerät nicht bestätigt, das in diesem Namen geantwortet hat
caution-needs-check = Ein Test widerspricht der Bewertung von { $subject }
caution-unrated-essential = Ohne Bewertung von { $subject } gibt es keine Stufe
caution-decision-outdated = Antworten zu { $subject } haben sich seit der Vereinbarung geändert
caution-disagreement = Zu { $subject } gehen die Antworten noch auseinander
caution-disagreements = Bei { $n } Fragen gehen die Antworten noch auseinander
caution-unsubmitted = Nicht gesendet oder nicht angekommen: { $names }
caution-unsubmitted-guests = Von { $names } stehen noch Antworten aus
caution-unsubmitted-count = Spätere Antworten können Sie bis zum Abschluss annehmen, oder die Fragen beim Besprechen selbst bewerten.
caution-unsubmitted-closing = Antworten, die hier nicht angekommen sind oder sich hier nicht öffnen lassen, zählen nicht.
caution-undecided = Zwei Antworten auf dieselbe Frage: { $names }
caution-undecided-means =
    Sie stammen von zwei Geräten. Noch lässt sich eine auswählen; sonst bleibt es bei der Antwort, die jetzt zählt.
caution-absent = Antworten, die nur ein anderes Gerät öffnen kann: { $names }
caution-absent-means = Gleichen Sie zuerst das andere Gerät ab. Sonst fehlen die Antworten im Ergebnis, bis es abgleicht.
caution-secret = Abweichende Antworten beeinflussen das Ergebnis
caution-comment-means = Nur eine Notiz zur eigenen Antwort ist so vertraulich wie die Antwort.
caution-comment = Alle Mitglieder können das sofort lesen, mit Ihrem Namen
caution-unchecked = Beenden Sie das Sammeln, um sie zu besprechen.
caution-late-means = Nach dem Abschließen lassen sie sich nicht mehr annehmen.
caution-two-agreed = Vereinbarte Antworten mit zwei Werten: { $questions }
caution-two-agreed-means = Wählen Sie zuerst einen aus. Sonst bleibt es bei dem Wert, der jetzt zählt.

## Answers and agreed answers

caution-conflicts-own = Ihre Geräte haben verschiedene Antworten auf: { $questions }
caution-conflicts-guest = Für { $name } wurden verschiedene Antworten erfasst auf: { $questions }
caution-conflicts-means = Wählen Sie vor dem Senden, welche zählt.
caution-sheet-respondent = Das sind die Antworten von „{ $named }“, nicht von { $name }
caution-sheet-review = Diese Antworten wurden in „{ $named }“ gegeben, nicht in „{ $review }“

## Members, devices and invitations

caution-new-owner = { $name } erhält die Leitung
caution-new-owner-means = Die Leitung kann jedes Mitglied entfernen, auch Sie.
caution-step-down = Sie können sich die Leitung nicht selbst zurückgeben
caution-step-down-means = Das kann nur ein anderes Mitglied der Leitung.
caution-new-code = Die Leitung kann den Wiederherstellungscode kennen, darum wird er ersetzt
caution-new-code-means = Der neue Code wird einmal gezeigt.
caution-leave = Sie verlassen „{ $workspace }“ auf allen Ihren Geräten
caution-leave-means = Die Daten darauf bleiben lesbar, werden aber nicht mehr aktualisiert. Nur die Leitung kann Sie wieder aufnehmen.
caution-removal = { $name } nimmt danach nicht mehr an „{ $workspace }“ teil
caution-removal-means = { $name } behält die Daten auf den eigenen Geräten; sie lassen sich nicht zurückholen. Ein neuer Schlüssel schützt künftige Änderungen.
caution-own-answers-stay = Ihre Antworten bleiben erhalten und zählen, soweit andere Mitglieder sie empfangen haben
caution-answers-stay = Die Antworten von { $name } bleiben und zählen
caution-answers-stay-means = Was von { $name } später eintrifft, zählt nur, wenn die Leitung es annimmt.
caution-excluded = Die Antworten von { $name } zählen dann in { $reviews } nicht mehr
caution-excluded-means = Der vollständige Bericht weist darauf hin.
caution-revocation = „{ $device }“ von { $name } erhält nichts Neues mehr, behält aber, was es schon hat
caution-revocation-means = Seine hier eingetroffenen Änderungen zählen weiter. Für einen erneuten Beitritt braucht es eine neue Einladung.
caution-ends-invitations = { $n ->
    [one] Damit wird auch die Einladung für { $names } zurückgezogen
   *[other] Damit werden auch die Einladungen für { $names } zurückgezogen
}
caution-ends-invitations-means = Nehmen Sie zuerst auf, wer schon wartet, und laden Sie die anderen danach erneut ein.
caution-this-device = Dieses Gerät verwenden Sie gerade
caution-changes-missing = Einige Änderungen sind auf diesem Gerät noch nicht angekommen
caution-changes-missing-means = Stammen sie von einem Gerät, das entfernt wird, zählen sie und seine späteren Änderungen nicht. Sicherer ist es, auf sie zu warten.
caution-last-device-own = Es ist Ihr einziges Gerät
caution-last-device = Es ist das einzige Gerät von { $name }
caution-last-device-means = Wer erneut eingeladen wird, behält die bisherige Identität.
caution-unverified-device = Seine Wörter: { $words }. { $advice }

## Targets and actions
caution-later = Auf diesen Durchgang folgt „{ $title }“
caution-later-means = Ein freigegebener Durchgang behält Bewertungen und Vergleich. Wiederholt er den Fehler, berichtigen Sie auch ihn.
caution-late-decisions = Änderungen, die nach dem Abschluss eintrafen: { $n }
caution-late-decisions-means = In der neuen Fassung zählen sie.
caution-invited-means = Bereits gesendete Antworten können nur zählen, wenn die Person vor dem Abschluss aufgenommen wird.
caution-exclusions = Für { $n ->
    [one] einen Ausschluss
   *[other] { $n } Ausschlüsse
} fehlt die vereinbarte Begründung für den Bericht
caution-unsent = Auf einem Computer von { $names } liegen weitere Antworten, die nicht gesendet sind
caution-unsent-means = Sie zählen erst, wenn sie dort gesendet werden.
caution-drafts-on-device = Auf „{ $device }“ liegen Antworten, die nicht gesendet wurden
caution-drafts-on-device-means = Sie müssen erneut gegeben werden.
caution-exclusions-means = Die Erklärung zur Anwendbarkeit druckt keine Worte der Befragten. Ohne eigene Begründung bleibt die Zelle leer.
