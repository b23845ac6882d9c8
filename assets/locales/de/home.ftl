# Start: alle Arbeitsbereiche auf diesem Gerät.

home-title = Start
home-begin = Organisation anlegen
home-reading = { $n ->
    [one] Eine Organisation wird geladen …
   *[other] { $n } Organisationen werden geladen …
}
home-reading-about = Nach einem Update oder einem unerwarteten Abbruch prüft Muster alle Daten.
home-damaged = Die Daten einer Organisation lassen sich nicht öffnen: { $why }
home-damaged-remedy =
    Der Ordner ist unverändert: { $path }. Starten Sie den Computer neu, damit Muster ihn reparieren kann. Hilft das nicht, entfernen Sie ihn. Stellen Sie dann eine Sicherung wieder her, oder treten Sie mit einer neuen Einladung bei.
home-locked = Eine Organisation mit Passphrase
home-locked-about = Der Name erscheint nach dem Entsperren. Ordner: { $folder }
home-unlock = Entsperren
home-passphrase-title = Passphrase eingeben
home-passphrase-about =
    Ist sie verloren, gibt die Leitung den Wiederherstellungscode ein. Andere Mitglieder entfernen die Organisation hier und bitten um eine neue Einladung.
home-passphrase = Passphrase
home-passphrase-missing = Geben Sie zuerst die Passphrase ein
home-remove-dialog = Von diesem Gerät entfernen
home-remove-title = { $name } von diesem Gerät entfernen?
home-remove-unopened = Die Daten dieser Organisation von diesem Gerät entfernen?
home-remove-unopened-about =
    Sie lassen sich nicht öffnen, daher ist unklar, welche Änderungen nur hier liegen. Sie gingen endgültig verloren.
home-remove = Entfernen
home-open = { $name } öffnen
home-no-review = Noch kein Durchgang
home-waiting = Wartet auf die Leitung
home-open-review = Antworten werden gesammelt
home-revealed = In Besprechung
home-read-only = Nur lesen
home-lost-example = Dies ist das Beispiel. Es enthält keine Daten von Ihnen.
home-lost-changes = { $n ->
    [one] { $n } Ihrer Änderungen gibt es nur hier; sie wäre endgültig verloren.
   *[other] { $n } Ihrer Änderungen gibt es nur hier; sie wären endgültig verloren.
}
home-due = Überfällig oder binnen einer Woche fällig
home-due-count = { $n } fällig
home-overdue-count = { $n } überfällig
home-nothing-due = Für Sie ist nichts fällig.
home-next-date = Als Nächstes am { $day }: { $title } ({ $site })
home-no-dates = Noch hat keine Maßnahme, keine Routine und kein Durchgang einen Termin
home-calendar = Termine in meinen Kalender übernehmen
home-calendar-file = termine
home-calendar-saved = Die Termine stehen in { $path }
home-calendar-import = Öffnen Sie die Datei mit Ihrem Kalender. Ändern sich Termine, speichern Sie sie erneut.
home-calendar-owner = Zuständig: { $name }
home-calendar-closed = Nicht mehr fällig · { $title }
home-today = Heute
home-weekdays = Montag Dienstag Mittwoch Donnerstag Freitag Samstag Sonntag
home-asked = gefragt am { $day }
home-waiting-for-you = Wartet auf Sie
home-answers-due = Antworten für { $review }
home-next-review = Nächster Durchgang der Sicherheitsbewertung
home-step-done = Als erledigt markieren
home-step-open = Öffnen
home-marked-done = „{ $title }“ ist erledigt
home-sites = Organisationen und Standorte
home-column-name = Organisation
home-column-rating = Einstufung
home-column-change = Veränderung
home-column-findings = Feststellungen
home-rated = Bewertet im { $month }
home-estimated = Schätzung, { $month }
home-drafted = Entwurf, { $month }
home-not-rated = Noch nicht bewertet
home-first-review = Erster Durchgang
home-same-tier = Gleiche Stufe
home-tier-up = Gestiegen von { $tier }
home-tier-down = Gefallen von { $tier }
home-tier-before = Zuvor { $tier }
home-no-findings = Keine
home-critical = { $n } kritisch
home-next-on = Nächster am { $day }
home-next-was-due = Fällig seit { $day }
home-replied = Rücklauf: { $n } von { $of }
home-answered = { $n } von { $of } beantwortet
home-deadline = Frist: { $day }
home-review-awaited = Der nächste Durchgang von { $name } ist überfällig. Er hat noch nicht begonnen oder diesen Computer noch nicht erreicht.
