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

words-who-left = { $name } (ausgetreten)
words-who-removed = { $name } (entfernt)
words-who-unknown = Unbekannt ({ $id })
words-nobody = niemand
words-somebody = jemand
words-nothing = nichts
words-and = { $names } und { $last }
words-quoted = „{ $text }“

words-device-unknown = ein unbekanntes Gerät
words-device-this = dieses Gerät
words-device-of = { $device } von { $member }
words-device-id = Gerät { $id }

words-role-observer = Beobachtung
words-role-respondent = Auskunft
words-role-facilitator = Moderation
words-role-owner = Leitung
words-role-within-observer = Beobachtung
words-role-within-respondent = Auskunft
words-role-within-facilitator = Moderation
words-role-within-owner = Leitung
words-role-means-observer = Liest Ergebnisse, sobald das Sammeln beendet ist
words-role-means-respondent = Beantwortet die eigenen Dimensionen
words-role-means-facilitator = Moderiert Durchgänge: teilt zu, beendet das Sammeln, schließt ab
words-role-means-owner = Verwaltet die Mitglieder und alles Weitere

words-decision-agreed = vereinbart
words-decision-majority = Mehrheit mit Gegenstimme
words-decision-facilitator = Entscheidung der Moderation
words-decision-left-open = offen gelassen

words-review-of = { $review } von „{ $assessment }“
words-state-open = offen
words-state-revealed = Sammeln beendet
words-state-closed = abgeschlossen

words-secrecy-open = Offen
words-secrecy-blind = Blind
words-own-sealed = Antworten von einem anderen Ihrer Geräte sind auf diesem nicht lesbar. Sie zählen, bis Sie neu antworten.
words-secrecy-means-open = Alle sehen jede Antwort sofort.
words-secrecy-means-blind =
    Wer antwortet, sieht die Antworten der anderen erst nach dem Ende des Sammelns. Moderation und Leitung sehen sie schon vorher.

words-level = Reifegrad { $n }
words-level-label = Reifegrad { $n }, { $label }
words-not-applicable = nicht anwendbar: { $reason }
words-dont-know = weiß nicht
words-kind-exercise-record = Übungsprotokoll
words-targets-later = Ziele wurden nach dem Abschluss geändert, was der Fingerabdruck nicht zeigt: { $changes }.
words-target-later = { $title }: { $now } (beim Abschluss: { $before }; geändert am { $day })
words-target-cleared = { $title }: keines (beim Abschluss: { $before })
words-target-none = keines
words-taken-back = zurückgenommen
words-no-answer = keine Antwort
words-basis-claimed = behauptet
words-basis-documented = belegt
words-basis-tested = geprüft am { $day }
words-day-in-words = { $day }. { $month } { $year }
words-months = Januar Februar März April Mai Juni Juli August September Oktober November Dezember
words-basis-stated = nach eigener Angabe geprüft am { $day }
words-recording = { $route }, erfasst von { $name }, Antwort vom { $day }
words-changed-by = geändert von { $name }
words-source = { $file } (importiert)
words-source-unnamed = Importierte Tabelle
words-recorded-guests = Gäste, deren Antworten andere erfasst haben: { $names }
words-route-interview = Interview
words-route-mail = E-Mail
words-route-sheet = Tabelle
words-route-web-page = Webformular

words-status-open = offen
words-status-in-progress = in Arbeit
words-status-done = erledigt
words-status-dropped = verworfen
words-status-on = { $status } am { $day }
words-origin-gap = Lücke bei { $place }
words-origin-disagreement = Abweichung bei { $place }
words-origin-finding = Feststellung: { $text }

words-only-english = Diese Details gibt es nur auf Englisch
words-day-hint = Datum
words-day-past-examples = Zum Beispiel 15. Januar 2025
words-day-examples = Zum Beispiel 15. Januar { $year } oder in 2 Wochen
words-day-wrong = Geben Sie ein Datum wie 1. März 2027 ein
words-day-which = Welcher Tag?

words-span-days = { $n ->
    [one] { $n } Tag
   *[other] { $n } Tage
}
words-span-months = { $n ->
    [one] { $n } Monat
   *[other] { $n } Monate
}
words-span-years = { $n ->
    [one] { $n } Jahr
   *[other] { $n } Jahre
}
words-every-months = { $n ->
    [one] jeden Monat
   *[other] alle { $n } Monate
}
