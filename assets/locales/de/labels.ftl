# Glossary: these words and no others.
#
#   organisation   Organisation            review          Durchgang (never: Review, Prüfung)
#   framework      Rahmenwerk              assessment      Bewertung
#   dimension      Dimension               question        Frage
#   level          Reifegrad, short Grad   tier            Stufe
#   maturity       Reife                   scope           Geltungsbereich
#   answer         Antwort                 agreed answer   vereinbarte Antwort
#   disagreement   Abweichung              conflict        Konflikt
#   dissent        Gegenstimme             left open       offen gelassen
#   send           senden                  agree           vereinbaren
#   sealed         versiegelt              end collecting  Sammeln beenden, das Ende des Sammelns
#   blind review   blinder Durchgang       version         Fassung
#   target         Ziel                    gap             Lücke
#   action         Maßnahme                plan            Maßnahmenplan
#   sign           freigeben, Freigabe     snapshot        Momentaufnahme
#   fingerprint    Fingerabdruck           evidence        Nachweis
#   basis          Grundlage: behauptet · belegt · geprüft
#   member         Mitglied                people          Personen; Sync and backup: Abgleich und Sicherung
#   owner          Leitung                 facilitator     Moderation
#   respondent     Auskunft                observer        Beobachtung
#   assign         zuteilen, Zuteilung     not applicable  nicht anwendbar
#   don't know     weiß nicht              finding         Feststellung
#   invitation     Einladung               bundle          Bündel
#   device         Gerät                   relay           Relay
#   sync           abgleichen, Abgleich    recovery code   Wiederherstellungscode
#   site           Standort
#   benchmark      Vergleichswert
#   exercise       Übung                   scenario        Szenario
#   shared folder  geteilter Ordner        board           Management (Leitung is the role)
#   baseline       Fragenauswahl           ladder          Stufenmodell
#   finish         abschließen             add to plan     einplanen
#   saved · sent · delivered               gespeichert · gesendet · angekommen
#
# Tone: plain and short. Infinitives on buttons („Öffnen“); instructions address the user as „Sie“
# („Geben Sie … ein“). Roles are functions, not people, and have no gender. No exclamation marks.

labels-who-left = { $name } (ausgetreten)
labels-who-removed = { $name } (entfernt)
labels-who-unknown = Unbekannt ({ $id })
labels-nobody = niemand
labels-somebody = jemand
labels-nothing = nichts
labels-and = { $names } und { $last }
labels-quoted = „{ $text }“

labels-device-unknown = ein unbekanntes Gerät
labels-device-this = dieses Gerät
labels-device-of = { $device } von { $member }
labels-device-id = Gerät { $id }

labels-role-observer = Beobachtung
labels-role-respondent = Auskunft
labels-role-facilitator = Moderation
labels-role-owner = Leitung
labels-role-within-observer = Beobachtung
labels-role-within-respondent = Auskunft
labels-role-within-facilitator = Moderation
labels-role-within-owner = Leitung
labels-role-means-observer = Liest Ergebnisse, sobald das Sammeln beendet ist
labels-role-means-respondent = Beantwortet die eigenen Dimensionen
labels-role-means-facilitator = Moderiert Durchgänge: teilt zu, beendet das Sammeln, schließt ab
labels-role-means-owner = Verwaltet die Mitglieder und alles Weitere

labels-decision-agreed = vereinbart
labels-decision-majority = mehrheitlich vereinbart
labels-decision-facilitator = von der Moderation festgelegt
labels-decision-left-open = offen gelassen

labels-review-of = { $review } von „{ $assessment }“
labels-state-open = offen
labels-state-revealed = Sammeln beendet
labels-state-closed = abgeschlossen

labels-secrecy-open = Offen
labels-secrecy-blind = Blind
labels-own-sealed = Antworten von einem anderen Ihrer Geräte sind auf diesem nicht lesbar. Sie zählen, bis Sie neu antworten.
labels-secrecy-means-open = Alle sehen jede Antwort sofort.
labels-secrecy-means-blind =
    Wer antwortet, sieht die Antworten der anderen erst nach dem Ende des Sammelns. Moderation und Leitung sehen sie schon vorher.

labels-level = Reifegrad { $n }
labels-level-label = Reifegrad { $n }, { $label }
labels-not-applicable = nicht anwendbar: { $reason }
labels-dont-know = weiß nicht
labels-kind-exercise-record = Übungsprotokoll
labels-targets-later = Ziele wurden nach dem Abschluss geändert, was der Fingerabdruck nicht zeigt: { $changes }.
labels-target-later = { $title }: { $now } (beim Abschluss: { $before }; geändert am { $day })
labels-target-cleared = { $title }: keines (beim Abschluss: { $before })
labels-target-none = keines
labels-taken-back = zurückgenommen
labels-no-answer = keine Antwort
labels-basis-claimed = behauptet
labels-basis-documented = belegt
labels-basis-tested = geprüft am { $day }
labels-day-in-words = { $day }. { $month } { $year }
labels-months = Januar Februar März April Mai Juni Juli August September Oktober November Dezember
labels-basis-stated = nach eigener Angabe geprüft am { $day }
labels-recording = { $route }, erfasst von { $name }, Antwort vom { $day }
labels-changed-by = geändert von { $name }
labels-source = { $file } (importiert)
labels-source-unnamed = Importierte Tabelle
labels-recorded-guests = Gäste, deren Antworten andere erfasst haben: { $names }
labels-route-interview = Interview
labels-route-mail = E-Mail
labels-route-sheet = Tabelle
labels-route-web-page = Webformular

labels-status-open = offen
labels-status-in-progress = in Arbeit
labels-status-done = erledigt
labels-status-dropped = verworfen
labels-status-on = { $status } am { $day }
labels-origin-gap = Lücke bei { $place }
labels-origin-disagreement = Abweichung bei { $place }
labels-origin-finding = Feststellung: { $text }

labels-only-english = Diese Details gibt es nur auf Englisch
labels-day-hint = Datum
labels-day-past-examples = Zum Beispiel 15. Januar 2025
labels-day-examples = Zum Beispiel 15. Januar { $year } oder in 2 Wochen
labels-day-wrong = Geben Sie ein Datum wie 1. März 2027 ein
labels-day-which = Welcher Tag?

labels-every-months = { $n ->
    [one] jeden Monat
   *[other] alle { $n } Monate
}
labels-span-days = { $n ->
    [one] 1 Tag
   *[other] { $n } Tage
}
labels-span-weeks = { $n } Wochen
labels-span-months = { $n } Monate
