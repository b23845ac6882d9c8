# Die Seite, die eine Tabelle vor dem Import zeigt.

mapping-title = Was steht in dieser Tabelle?
mapping-responses = Antworten aus dem Formular
mapping-show-table = Tabelle zeigen
mapping-choose = Auswählen
mapping-choose-for = Auswählen: { $doubt }
mapping-proposed = Von Muster vorgeschlagen
mapping-filter = Zum Filtern tippen
mapping-no-match = Keine Treffer
mapping-column = Spalte { $name }
mapping-cells = Zellen der Tabelle
mapping-cell-read = { $cell } (gelesen als { $value })
mapping-cell-open = { $cell } (nicht erkannt)
mapping-cell-unused = { $cell } (nicht verwendet)
mapping-show-cell = Zeigen
mapping-doubts = Zu prüfen
mapping-left-out = Ausgelassen
mapping-changes = Änderungen
mapping-more = { $n } weitere
mapping-reading = Die Tabelle wird gelesen …
mapping-saving = Wird importiert …
mapping-undo = Letzte Auswahl rückgängig machen
mapping-not-used = Nicht verwendet
mapping-tab = Tabellenblatt
mapping-heading-row = Überschriften
mapping-row = Zeile { $line }: { $text }
mapping-row-short = Zeile { $line }
mapping-no-headings = Keine
mapping-scale = Skala
mapping-unused-tabs = Nicht verwendete Tabellenblätter: { $tabs }
mapping-comment = Der Kommentar zu { $cell } wird nicht importiert: „{ $text }“
mapping-struck-out = Durchgestrichener Text in Zeile { $row } wird nicht importiert: „{ $text }“
mapping-rows = { $n ->
    [one] 1 Zeile
   *[other] { $n } Zeilen
}
mapping-scale-met = Erfüllt, teilweise, nicht erfüllt
mapping-older = { $n ->
    [one] 1 Eintrag der Tabelle ist vielleicht veraltet und wird ausgelassen.
   *[other] { $n } Einträge der Tabelle sind vielleicht veraltet und werden ausgelassen.
}
mapping-restore = Trotzdem übernehmen
