# rights

rights-review-opens = A facilitator or an owner can start one
rights-review-open = Start a new review
rights-set-due = only facilitators and owners can change the due date

## Assessments and reviews

rights-create-assessment = only facilitators and owners can create or migrate sites
rights-open-review = only facilitators and owners can start reviews
rights-assign = only facilitators and owners can assign dimensions
rights-end-review = only facilitators and owners can end collecting or finish a review
rights-accept-late = only facilitators and owners can accept late answers
rights-remove-review = only facilitators and owners can remove or restore a review
rights-ended-review = only an owner can remove or restore a review once collecting has ended or it is signed
rights-rename-workspace = only an owner can rename the organisation
rights-rename-member = only facilitators and owners can rename other members
rights-rename-review = only facilitators and owners can rename sites and reviews
rights-ask-to-sign = only facilitators and owners can ask members to sign
rights-sign = you haven't been asked to sign this review
rights-no-questions = this framework has no questions
rights-same-version = the site already uses this version
rights-not-closed = “{ $title }” is not finished yet
rights-late-not-submitted = this member has late answers, but hasn't sent them
rights-signed-already = you have already signed this result with this note

## Answers and agreed answers

rights-answer = observers can read results but can't answer
rights-answer-for-guest = only facilitators and owners can record the answers of guests
rights-agree = only facilitators and owners can record agreed answers
rights-comment = only members can comment
rights-choose-for-group = a facilitator or owner chooses for the group
rights-ask = only facilitators and owners can request answers
rights-import-replies = only facilitators and owners can import the replies of guests. If an email has lost its attachment, ask for it again
rights-answered-in-future = { $day } is in the future: enter the date the guest answered
rights-review-in-future = { $day } is in the future: enter the date the review took place
rights-nothing-to-import = no row of the table gives an answer
rights-answering-ended = collecting has ended, and there is nothing new to send
rights-answers-fixed = answers are fixed now that collecting has ended
rights-foreign-answer = only { $name } can choose: it is their answer
rights-agreed-without-value = choose the agreed level, or leave the question open
rights-left-open-with-value = a question that is left open has no agreed level
rights-agreed-with-dissent = someone disagrees, so record it as agreed by a majority
rights-majority-without-dissent = an agreement by a majority has to name who disagrees

## Members, devices and invitations

rights-set-sync = only owners can change how Muster syncs
rights-add-guest = only facilitators and owners can add guests
rights-invite = only facilitators and owners can invite people
rights-invite-leads = only owners can invite facilitators and owners
rights-revoke-invitation = only the inviter or an owner can withdraw this invitation
rights-decide-request = only an owner can decide this
rights-manage-members = only an owner can do this
rights-no-open-review = no review is open, so no dimension can be assigned yet
rights-invitation-not-here = the invitation hasn’t synced to this device yet
rights-former-member = { $name } was already removed
rights-owner-already = you are already an owner

## Targets and actions

rights-set-targets = only facilitators and owners can set targets, baselines and counted numbers
rights-change-plan = only facilitators edit the plan; you can tick your own actions, and comment on a date or cost
rights-correct-review = only facilitators and owners can correct a review
