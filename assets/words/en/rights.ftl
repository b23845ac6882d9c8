# rights

rights-out = This device is no longer in the workspace; data it already received stays readable
rights-let-in = An owner has to admit you first
rights-review-opens = A facilitator or an owner can open one
rights-review-open = Open a new review
rights-set-due = only facilitators and owners can change the due date

## Assessments and reviews

## Answers and agreed answers

## Members, devices and invitations

## Targets, actions and exercises
