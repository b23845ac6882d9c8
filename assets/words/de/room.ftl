# room

room-title = Der Raum
room-about =
    Alle scannen einen Code mit dem Telefon und antworten dort, ohne etwas zu installieren. Sie lassen neue Namen zu und
    sehen, wie weit alle sind. Danach beenden Sie das Sammeln und sehen sich die Antworten gemeinsam an.
room-network =
    Die Telefone müssen im selben Netz sein wie dieser Computer. Die Antworten sind verschlüsselt. Die Seite selbst ist
    es nicht: Ein Angreifer in diesem Netz könnte sie austauschen.
    Öffnet sich die Seite nicht, lassen Sie Muster in der Firewall dieses Computers zu (auf dem Mac auch unter „Lokales Netzwerk“).
room-start = Telefone zulassen
room-starting = Die Seite wird vorbereitet
room-failed = Telefone erreichen diesen Computer nicht
room-no-review = Telefone können antworten, sobald ein Durchgang offen ist.
room-why-not-network = Das Netz ist ausgeschaltet
room-code = QR-Code der Seite
room-scan = Code scannen oder Adresse eingeben
room-only-here = Das Netz ist auf „Dieser Rechner“ gestellt. Telefone erreichen diese Adresse nicht.
room-reveal = Sammeln beenden
room-end = Raum schließen
room-end-hint = Die Antworten bleiben. Wenn Sie den Raum wieder öffnen, machen die Telefone an derselben Stelle weiter.
room-empty = Noch ist kein Telefon dabei
room-finished = { $done } von { $all } fertig
room-all-answers = Alle Antworten
room-waiting = { $n ->
    [one] 1 Telefon wartet
   *[other] { $n } Telefone warten
}
room-admit = Zulassen
room-admit-name = { $name } zulassen
room-admit-all = Alle zulassen
room-admit-all-hint = Außer Telefonen, die einen schon verwendeten Namen angeben
room-turn-away = { $name } abweisen
room-turn-away-all = Alle abweisen
room-remove = { $name } samt Antworten entfernen
room-reason-new = neuer Name
room-reason-other-phone = löst ein anderes Telefon ab
room-reason-has-answers = könnte frühere Antworten ersetzen
room-reason-shared-address = mehrere Namen von einer Netzadresse

# The page on a phone

room-phone-who = Wer sind Sie?
room-phone-not-listed = Nicht in der Liste? Geben Sie Ihren Namen ein
room-phone-join = Weiter
room-phone-bad-name = Dieser Name ist nicht möglich. Bitte Vor- und Nachnamen eingeben.
room-phone-removed = { $name } nimmt nicht mehr teil. Bitte wenden Sie sich an die Moderation.
room-phone-turned-away = Die Moderation hat dieses Telefon nicht als { $name } zugelassen.
room-phone-same-person = Dieselbe Person?
room-phone-name-used = Ein anderes Telefon verwendet bereits den Namen { $name }.
room-phone-same-yes = Ja, auf diesem Telefon weitermachen
room-phone-longer-name = Bitte Nachnamen oder Team ergänzen, damit Sie sich unterscheiden lassen.
room-phone-waiting = Einen Moment
room-phone-waiting-about = Die Moderation muss Sie als { $name } zulassen. Danach geht es hier von selbst weiter.
room-phone-busy = Viele Telefone warten. Diese Seite versucht es von selbst erneut.
room-phone-connecting = Verbindung wird aufgebaut …
room-phone-other-name = Anderen Namen wählen
room-phone-position = { $number } von { $all }
room-phone-back = Zurück
room-phone-next = Weiter
room-phone-skip = Später
room-phone-comment = Kommentar
room-phone-guidance = Hinweis
room-phone-clear = Löschen
room-phone-close = Fertig
room-phone-saving = Wird gesendet …
room-phone-saved = Erfasst
room-phone-not-saved = Nicht erfasst
room-phone-offline = Keine Verbindung
room-phone-offline-about = Der Raum ist nicht erreichbar oder geschlossen. Diese Seite behält Ihre Antworten und versucht es von selbst erneut.
room-phone-elsewhere = Sie haben das schon anderswo beantwortet. Eine Wahl hier ersetzt diese Antwort.
room-phone-refused = Diese Antwort wurde nicht angenommen. Bitte ändern Sie sie.
room-phone-overview = Ihre Antworten
room-phone-recorded-count = Erfasste Antworten: { $n }.
room-phone-unsent-count = Noch nicht erfasste Änderungen: { $n }. Bitte lassen Sie diese Seite offen.
room-phone-lost-count = Nicht rechtzeitig erfasste Änderungen: { $n }. Sagen Sie es der Moderation, wenn sie wichtig sind.
room-phone-go-on = Zur nächsten offenen Frage
room-phone-finish = Ohne den Rest abschließen
room-phone-done = Danke, Ihre Antworten sind erfasst
room-phone-done-about = Sie können sie ändern, bis das Sammeln endet.
room-phone-ended = Das Sammeln ist beendet
room-phone-ended-about = Antworten lassen sich hier nicht mehr geben oder ändern.
