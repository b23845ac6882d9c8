# Interviews; notes and their readers; erasing a note or a person.

notes-note = Notiz
notes-private = Lesen nur Moderation und Leitung
notes-private-mark = Vertrauliche Notiz
notes-shared = Nicht nur für die Moderation
notes-no-answer = Notiz, aber keine Antwort
notes-saved = Hier gespeichert, ohne Antwort
notes-count-saved = { $n } von { $of } · gespeichert
notes-count-unsaved = { $n } von { $of } · noch nicht gespeichert
notes-close = Schließen
notes-doesnt-know = Weiß es nicht
notes-doesnt-apply = Nicht anwendbar
notes-take-back = Antwort zurücknehmen
notes-key-level = { $first } bis { $last } wählt den Reifegrad
notes-key-next = { $keys } geht weiter
notes-more = Nachweise und mehr
notes-last-decision = Letzte Entscheidung
notes-last-check = Letzte Prüfung
notes-last-note = Notiz vom letzten Mal
notes-tag-decided = entschieden
notes-tag-checked = zuletzt geprüft
notes-decision-stands = { $review } · gilt bis zur nächsten Entscheidung
notes-others = Was andere sagten
notes-show = Anzeigen
notes-hide = Ausblenden
notes-others-none = Noch liegen keine anderen Antworten vor.
notes-others-answer-first = Verborgen, bis Sie Ihre eigenen Antworten gesendet haben.
notes-others-sealed = Auf diesem Gerät sind noch nicht alle Antworten lesbar.
notes-check = Prüfung erfassen
notes-check-means = Sie geht Antworten vor.
notes-checked = Eine Prüfung ist erfasst. Sie geht Antworten vor.
notes-check-is-shared = Eine Prüfung können alle Mitglieder lesen, und sie steht im Bericht.
notes-withdraw = Text und Nachweise löschen…
notes-people =
    { $n ->
        [one] { $n } Person
       *[other] { $n } Personen
    }
notes-text-missing = in Worten beantwortet (nicht angezeigt)
notes-unread = Kommentare und Nachweise sind den Teilnehmenden vorbehalten.
notes-not-exported = Notizen, Begründungen und offene Antworten aus Interviews sind nicht enthalten.
notes-read = Antworten und Notizen lesen
notes-withdraws = Alle Fassungen von Text und Nachweisen dieser Antwort werden endgültig gelöscht
notes-withdraws-means = Ebenso unveränderte Kopien in anderen Durchgängen. Andere Geräte folgen beim Abgleich. Bei Texten eines Gastes oder von einem nicht bestätigten Gerät verbergen sie diese zunächst für 14 Tage; so lange ist ein Widerruf möglich. Reifegrad und Freigaben bleiben, ebenso Zitate, Originale von Antworten und exportierte Dateien. Sicherungen können eine Kopie behalten.
notes-share = Kommentare lesen lassen…
notes-shares = { $name } kann dann die Kommentare und Nachweise in „{ $review }“ lesen, mit Namen
notes-shares-means = Das lässt sich nicht zurücknehmen. Notizen aus Interviews bleiben bei der Moderation.
notes-reads-interviews = { $name } kann dann die Notizen aller Interviews lesen, mit Namen
notes-reads-interviews-means = Das gilt auch für frühere Fassungen und lässt sich nicht rückgängig machen. Löschen Sie vorher, was vertraulich gesagt wurde.
notes-erase = Diese Person löschen…
notes-erase-title = { $name } löschen?
notes-erase-means = Muster zeigt statt des Namens „Ehemaliges Mitglied“, und Freigaben bleiben gültig.
notes-erase-button = Endgültig löschen
notes-erases = Notizen, Kommentare, Begründungen, offene Antworten, Dateien und Mailadresse von { $name } werden endgültig gelöscht
notes-erases-remains = Es bleiben: Reifegrade und Zahlen; der Name im Verlauf; die Funktion; Feststellungen, Entscheidungen und Zitate; Kopien auf entfernten Geräten und in nicht verbundenen oder fremden Sicherungen; exportierte Dateien. Andere Geräte behalten 14 Tage eine verborgene Kopie; so lange kann die Leitung widerrufen.
notes-erases-quotes = Diese Zitate der Person bleiben, ohne Namen: { $quotes }
notes-erased = Auf diesem Gerät gelöscht. Die Person heißt jetzt „{ $name }“
notes-erased-partly = Die Texte der Person sind noch nicht vollständig gelöscht
notes-former = Ehemaliges Mitglied
notes-refusal-guest = Gäste nutzen Muster nicht und können daher keine Kommentare lesen
notes-rights-withdraw = Texte von Gästen löschen nur Moderation und Leitung
notes-rights-share = nur Moderation und Leitung können andere die Kommentare lesen lassen
notes-rights-erase = nur die Leitung kann eine Person löschen, und nicht sich selbst
