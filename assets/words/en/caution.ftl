# caution

caution-title = Before you go on
caution-confirm = Go on anyway
caution-past-due = { $day } is in the past

## Assessments and reviews

## Answers and agreed answers

## Members, devices and invitations

## Targets, actions and exercises
