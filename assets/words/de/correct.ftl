# Namen und Fristen berichtigen, einen Durchgang entfernen, Antworten zurücknehmen

correct-workspace = Organisation umbenennen
correct-member = Namen berichtigen
correct-device = Gerät umbenennen
correct-review = Durchgang bearbeiten
correct-name = Name
correct-title = Titel
correct-due = Frist (optional)
correct-due-wrong = Geben Sie eine Frist ein oder lassen Sie das Feld leer.
correct-assessment = Bewertung
correct-assessment-title = Titel der Bewertung
correct-scope = Geltungsbereich (optional)
correct-means = Neue Berichte tragen den neuen Namen. Der Verlauf behält den alten.
correct-save = Speichern
correct-remove = Durchgang entfernen…
correct-remove-title = „{ $title }“ entfernen?
correct-remove-means = Der Durchgang verschwindet von allen Geräten; Maßnahmen bleiben, ebenso Ziele, außer bei einem importierten Durchgang. Mit { $keys } machen Sie das rückgängig.
correct-remove-now = Entfernen
correct-clear = Alle meine Antworten zurücknehmen
correct-clear-title = Alle Antworten zurücknehmen?
correct-clear-guest = Alle Antworten von { $name } zurücknehmen
correct-clear-now = Zurücknehmen
correct-device-name = { $device } umbenennen
correct-workspace-name = { $name } umbenennen
