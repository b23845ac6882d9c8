# Start: alle Arbeitsbereiche auf diesem Gerät.

home-title = Organisationen
home-about = Jede hat ihre eigenen Mitglieder und Durchgänge. Die Daten bleiben getrennt.
home-new = Neue Organisation
home-join = Beitreten
home-join-hint = Mit einer Einladung oder Datei
home-frameworks = Rahmenwerke
home-frameworks-hint = Ansehen oder importieren
home-empty = Auf diesem Gerät gibt es noch keine Organisation. Legen Sie eine an oder treten Sie mit einer Einladung bei.
home-begin = Organisation anlegen
home-reading = { $n ->
    [one] Eine Organisation wird geladen …
   *[other] { $n } Organisationen werden geladen …
}
home-reading-about = Nach einem Update oder einem unerwarteten Abbruch prüft Muster alle Daten.
home-damaged = Die Daten einer Organisation lassen sich nicht öffnen: { $why }
home-damaged-remedy =
    Der Ordner ist unverändert: { $path }. Um die Daten zurückzuholen, entfernen Sie ihn. Stellen Sie dann eine Sicherung wieder her, oder treten Sie mit einer neuen Einladung bei.
home-locked = Eine Organisation mit Passphrase
home-locked-about = Der Name erscheint nach dem Entsperren. Ordner: { $folder }
home-unlock = Entsperren
home-passphrase-title = Passphrase eingeben
home-passphrase-about =
    Die Schlüsseldatei auf diesem Gerät ist mit einer Passphrase geschützt. Eine vergessene Passphrase lässt sich nicht wiederherstellen.
home-passphrase = Passphrase
home-passphrase-missing = Geben Sie zuerst die Passphrase ein
home-remove-dialog = Von diesem Gerät entfernen
home-remove-title = { $name } von diesem Gerät entfernen?
home-remove-unopened = Die Daten dieser Organisation von diesem Gerät entfernen?
home-remove-unopened-about =
    Er lässt sich nicht öffnen. Muster kann daher nicht sagen, welche Änderungen nur hier liegen. Sie gingen endgültig verloren.
home-remove = Entfernen
home-keep = Abbrechen
home-remove-button = { $name } von diesem Gerät entfernen
home-open = { $name } öffnen
home-example = Beispiel
home-my-questions = Meine Fragen
home-no-review = Noch kein Durchgang
home-changed = Letzte Änderung { $ago }
home-waiting = Wartet auf die Leitung
home-open-review = Antworten werden gesammelt
home-revealed = In Besprechung
home-closed = Abgeschlossen
home-read-only = Nur lesen
home-lost-example = Dies ist das Beispiel. Es enthält keine Daten von Ihnen.
home-lost-nothing = Andere Mitglieder haben alle Ihre Änderungen. Für einen erneuten Beitritt brauchen Sie eine neue Einladung.
home-remove-everywhere = Antworten auf allen Geräten löschen Sie unter Ergebnis, „Weitere Angaben…“, „Aufbewahrung“.
home-lost-folder = Die Sicherung oder der gemeinsame Ordner bleibt bestehen und ist womöglich die einzige vollständige Kopie. Für eine Rückkehr brauchen Sie den Wiederherstellungscode oder eine neue Einladung.
home-lost-changes = { $n ->
    [one] { $n } Ihrer Änderungen gibt es nur hier; sie wäre endgültig verloren.
   *[other] { $n } Ihrer Änderungen gibt es nur hier; sie wären endgültig verloren.
}
