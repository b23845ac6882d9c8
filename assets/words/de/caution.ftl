# caution

caution-title = Bitte vorher prüfen
caution-confirm = Trotzdem fortfahren
caution-past-due = Der { $day } liegt in der Vergangenheit

## Assessments and reviews

## Answers and agreed answers

## Members, devices and invitations

caution-new-owner = { $name } erhält die Leitung
caution-new-owner-means = Wer die Leitung hat, kann alle entfernen, auch andere in der Leitung.
caution-step-down = Wer die Leitung abgibt, kann sie sich nicht zurückgeben
caution-step-down-means = Das muss eine andere Leitung tun.
caution-new-code = Die Leitung kann den Wiederherstellungscode kennen, darum wird er ersetzt
caution-new-code-means = Der neue Code wird einmal gezeigt; danach neu sichern.
caution-senior = { $name } ist länger dabei und kann das rückgängig machen, indem { $name } auf einem Gerät, das davon nichts weiß, die andere Seite entfernt
caution-senior-means = Wer { $name } misstraut, beginnt besser einen neuen Arbeitsbereich.
caution-leave = Alle eigenen Geräte verlieren den Zugang zu „{ $workspace }“
caution-leave-means = Was darauf ist, bleibt lesbar; Neues kommt nicht. Nur die Leitung kann zurückholen.
caution-removal = { $name } nimmt danach nicht mehr an „{ $workspace }“ teil
caution-removal-means = { $name } behält, was auf den Geräten ist; das lässt sich nicht zurückholen. Ein neuer Schlüssel schützt, was kommt.
caution-own-answers-stay = Die eigenen Antworten bleiben und zählen, soweit andere sie haben
caution-answers-stay = Die Antworten von { $name } bleiben und zählen
caution-answers-stay-means = Was { $name } schrieb, zählt nur, wenn Leitung oder Moderation es schon erhalten haben.
caution-excluded = Die Antworten von { $name } zählen dann in { $reviews } nicht mehr
caution-excluded-means = Berichte weisen darauf hin.
caution-key-holder = Nur Geräte von { $name } können die Antworten dieser Person in „{ $review }“ öffnen
caution-key-holder-means = Zuerst aufdecken und mit ihnen abgleichen, sonst zählen diese Antworten nie.
caution-revocation = „{ $device }“ von { $name } verliert den Zugang endgültig
caution-revocation-means =
    Was darauf ist, bleibt dort lesbar; Neues nicht. Was es schrieb und hier schon zu sehen ist, bleibt und zählt.
    Derselbe Rechner kann als neues Gerät wieder beitreten.
caution-this-device = Es ist dieses Gerät hier
caution-last-device-own = Es ist das einzige eigene Gerät
caution-last-device = Es ist das einzige Gerät von { $name }
caution-last-device-means = Wer neu eingeladen wird, kommt mit allem zurück, was war.
caution-unverified-device = { $about }. Seine Wörter: { $words }

## Targets, actions and exercises
