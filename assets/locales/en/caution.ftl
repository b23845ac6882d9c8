# caution

caution-title = Before you continue
caution-confirm = Continue anyway
caution-past-due = { $day } is in the past

## Assessments and reviews

caution-summary-outdated = The result has changed since the summary was written
caution-unapproved = { $name } hasn't approved a device that answered in their name
caution-needs-check = A test contradicts the rating of { $subject }
caution-unrated-essential = There is no tier without a rating for { $subject }
caution-decision-outdated = Answers to { $subject } have changed since it was agreed
caution-disagreement = People still disagree about { $subject }
caution-disagreements = People still disagree about { $n } questions
caution-unsubmitted = Not sent or not delivered: { $names }
caution-unsubmitted-guests = Still waiting for answers from { $names }
caution-unsubmitted-count = You can accept later answers until the review is finished, or rate their questions yourself on Discuss.
caution-unsubmitted-closing = Answers that haven't reached this device, or can't be opened here, won't count.
caution-undecided = Two answers to the same question: { $names }
caution-undecided-means =
    The answers were given on two devices, and one of them can still be chosen. Otherwise, the answer that counts now is
    final.
caution-absent = Answers that only another device can open: { $names }
caution-absent-means = Sync that device first. Otherwise, the result omits these answers until it syncs.
caution-secret = People disagree on answers that affect the result
caution-comment-means = Only a note on your own answer is as private as the answer.
caution-comment = All members can read this at once, with your name
caution-unchecked = End collecting to discuss them.
caution-late-means = They can't be accepted once the review is finished.
caution-two-agreed = Agreed answers with two values: { $questions }
caution-two-agreed-means = Choose one first. Otherwise, the value that counts now is final.

## Answers and agreed answers

caution-conflicts-own = Your devices have different answers to: { $questions }
caution-conflicts-guest = { $name } has conflicting answers to: { $questions }
caution-conflicts-means = Choose which one counts before you send your answers.
caution-sheet-respondent = These answers are from “{ $named }”, not { $name }
caution-sheet-review = These answers were given in “{ $named }”, not in “{ $review }”

## Members, devices and invitations

caution-new-owner = { $name } becomes an owner
caution-new-owner-means = An owner can remove any member, including you.
caution-step-down = You can’t make yourself an owner again
caution-step-down-means = Another owner has to do that.
caution-new-code = An owner may know the recovery code, so it is replaced
caution-new-code-means = The new code is shown once.
caution-leave = You leave “{ $workspace }” on all your devices
caution-leave-means = Data on them stays readable but is no longer updated. Only an owner can bring you back.
caution-removal = { $name } will be removed from “{ $workspace }”
caution-removal-means = { $name } keeps what is on their devices, which can’t be recalled. A new key protects future changes.
caution-own-answers-stay = Your answers stay and count if other members have received them
caution-answers-stay = Answers from { $name } stay and count
caution-answers-stay-means = Changes by { $name } that arrive later count only if an owner accepts them.
caution-excluded = { $name }’s answers will no longer count in { $reviews }
caution-excluded-means = The full report will say so.
caution-revocation = “{ $device }” of { $name } gets nothing new, but keeps what it already has
caution-revocation-means = Changes already received from it still count. To join again, it needs a new invitation.
caution-ends-invitations = { $n ->
    [one] This also withdraws the invitation for { $names }
   *[other] This also withdraws the invitations for { $names }
}
caution-ends-invitations-means = Accept whoever is waiting first, and invite the others again afterwards.
caution-this-device = This is the device you are using
caution-changes-missing = Some changes haven't arrived on this device
caution-changes-missing-means = If a device that you remove wrote them, they and its later changes won't count. It is safer to wait for them.
caution-last-device-own = This is your only device
caution-last-device = This is { $name }’s only device
caution-last-device-means = A member who is invited again returns with the same identity.
caution-unverified-device = Its words: { $words }. { $advice }

## Targets and actions
caution-later = “{ $title }” follows this review
caution-later-means = A signed review keeps its ratings and its comparison. If it repeats the mistake, correct it too.
caution-late-decisions = Changes that arrived after the review was finished: { $n }
caution-late-decisions-means = They count in the new version.
caution-invited-means = Any answers they have sent can count only if they are accepted before the review is finished.
caution-exclusions = { $n ->
    [one] One exclusion has
   *[other] { $n } exclusions have
} no agreed reason for the report
caution-unsent = Further answers are on a computer of { $names }, and not sent
caution-unsent-means = They don't count until they are sent there.
caution-drafts-on-device = “{ $device }” has answers that weren't sent
caution-drafts-on-device-means = They have to be given again.
caution-exclusions-means = The Statement of Applicability doesn't print your colleagues' words. Give it a reason for each, or the cell stays empty.
