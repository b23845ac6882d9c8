# caution

caution-title = Bitte vorher prüfen
caution-confirm = Trotzdem fortfahren
caution-past-due = Der { $day } liegt in der Vergangenheit

## Assessments and reviews

## Answers and agreed answers

## Members, devices and invitations

## Targets, actions and exercises
