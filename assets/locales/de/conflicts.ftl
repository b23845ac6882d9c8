# conflicts

conflicts-title = Konflikte
conflicts-subtitle =
    Diese Werte wurden auf zwei Geräten gleichzeitig geändert. Der erste zählt, bis einer ausgewählt wird. Die anderen
    bleiben im Verlauf.
conflicts-overview = Zu „Sammeln“
conflicts-keep-this = Diesen behalten
conflicts-keep-that = Anderen behalten
conflicts-anew = Neu eingeben
conflicts-anew-what = Neu eingeben: { $question }
conflicts-anew-hint = Ein neuer Wert ersetzt alle diese
conflicts-later = Später
conflicts-later-what = Später: { $question }
conflicts-from-counts = { $from } · zählt, bis jemand wählt
conflicts-put-off = { $n } aufgeschoben
conflicts-show-again = Wieder zeigen
conflicts-settled = Hier geklärt
conflicts-undo = { $keys } nimmt die letzte Wahl zurück.
conflicts-kept = Behalten: { $what }
conflicts-not-kept = Nicht behalten: { $what }

conflicts-none = Es gibt keine Konflikte. Hier erscheinen Werte, die auf zwei Geräten gleichzeitig geändert wurden.
conflicts-none-left = Alles Übrige ist aufgeschoben. Bis jemand wählt, zählt jeweils der erste Wert.
conflicts-mine = Ihre Antwort: auf zwei Geräten gleichzeitig geändert
conflicts-theirs = Antwort von { $name }: auf zwei Geräten gleichzeitig geändert
conflicts-guest = Antwort von { $name }: von zwei Personen gleichzeitig erfasst
conflicts-agreed = Vereinbarte Antwort: von zwei Personen gleichzeitig festgehalten
conflicts-hidden =
    { $name } hat in „{ $title }“ auf mehreren Geräten dieselbe Frage verschieden beantwortet. Nur { $name } kann wählen, bis
    zum Ende des Sammelns.
conflicts-fixed =
    { $name } hat { $questions } in „{ $title }“ während des Sammelns verschieden beantwortet. Wählen lässt sich nicht mehr: Es
    bleibt bei der Antwort, die zählt, solange die Gruppe keine vereinbart.
conflicts-you = Selbst
conflicts-unknown = Unbekannt
conflicts-this-device = dieses Gerät
conflicts-no-device = ein entferntes Gerät
conflicts-dissents = Gegenstimme von { $name }: „{ $what }“
conflicts-action = { $field } von „{ $title }“
conflicts-action-torn = Zwei Personen haben dies gleichzeitig geändert
