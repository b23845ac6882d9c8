# Sentences about results, events, refusals and warnings. The command line and JSON files use the English ones.


explain-of-questions = { $n ->
    [one] { $n } question
   *[other] { $n } questions
}
explain-of-values = { $n ->
    [one] { $n } value
   *[other] { $n } values
}
explain-weighted-mean = weighted mean of { $of }
explain-mean = mean of { $of }
explain-weighted-sum = weighted sum of { $of }
explain-sum = sum of { $of }
explain-lowest = lowest of { $of }
explain-highest = highest of { $of }
explain-median = median of { $of }
explain-most-frequent = most frequent of { $of }
explain-share-met = share met of { $of }
explain-number-met = number met of { $of }
explain-points-left = remaining points of { $of }
explain-levels-stacked = stacked levels of { $of }
explain-from = from { $n }
explain-times = times { $n }
explain-blank-worst = missing answers count as the worst
explain-blank-once-begun = after the first answer, missing answers count as the worst
explain-blank-skip = missing answers are excluded
explain-blank-skip-up-to = missing answers are excluded, up to a share of { $share }
explain-blank-value = missing answers count as a fixed value
explain-blank-block = no value while anything is missing

explain-at-least = { $title } at least { $min }
explain-below = { $title } below { $below }
explain-between = { $title } at least { $min } and below { $below }
explain-times-figure = { $times } times { $title }
explain-everywhere = { $title } at least { $min } everywhere
explain-essentials = every essential at level { $min } or higher
explain-everywhere-but = { $n ->
    [one] { $title } at least { $min } in all parts but one
   *[other] { $title } at least { $min } in all parts but { $n }
}
explain-every = every question is met
explain-every-of = every question { $which } is met
explain-share = a share of { $share } of the questions is met
explain-share-of = a share of { $share } of the questions { $which } is met
explain-of-level = of level { $level }
explain-up-to-level = up to level { $level }
explain-tagged = tagged { $tag }
explain-not-tagged = not tagged { $tag }
explain-among-named = among { $n } named
explain-unmet-limit = nothing worth more than { $most } points is open
explain-unmet-limit-but = nothing worth more than { $most } points is open except { $but }
explain-unmet-limit-never = nothing worth more than { $most } points is open and none of { $never }
explain-unmet-limit-but-never = nothing worth more than { $most } points is open except { $but } and none of { $never }
explain-excused-from = { $question } from “{ $level }” up
explain-evidence = { $kind } from the last { $days } days
explain-evidence-several = { $n } × { $kind } from the last { $days } days
explain-share-answered = a share of { $share } is answered
explain-at-most = { $name } at most { $max }
explain-rung = { $title } at least “{ $rung }”
explain-rung-everywhere = { $title } at least “{ $rung }” everywhere
explain-reaches = { $ladder } reaches { $rung }
explain-reaches-everywhere = { $ladder } reaches { $rung } everywhere
explain-or = { $one }, or { $other }

explain-nothing-applies = nothing here applies
explain-places-below = below: { $places }
explain-cant-change = { $n ->
    [one] one place has no value and can't change that
   *[other] { $n } places have no value and can't change that
}
explain-met = { $n } of { $of } met
explain-answered = { $n } of { $of } answered
explain-not-met = not met: { $names }
explain-not-met-of = { $of } not met: { $names }
explain-not-answered = not answered: { $names }
explain-not-answered-of = { $of } not answered: { $names }
explain-unmet-required = open: { $names }
explain-unmet-required-of = { $of } open: { $names }
explain-not-counted = no number entered: { $name }
explain-no-rung = { $rung } has no value here
explain-found = { $n } found, the latest dated { $day }
explain-ahead = { $day } is after { $of }
explain-aged = the latest is dated { $day }, { $n } days old
explain-not-recorded = there is none
explain-no-dated-record = the evidence for { $question } has no { $kind } with a date
explain-tested-without-record = { $question } is marked as tested, but has no record
explain-no-value = no value
explain-no-value-here = no value here
explain-unjudged = “{ $rung }” can't be judged: { $why }
explain-nothing-to-compute = there is nothing to compute
explain-no-range = the scale has no range
explain-too-long = the number has too many digits to be exact
explain-nothing-yet = nothing is answered yet
explain-not-applicable = { $n ->
    [one] { $names } does not apply
   *[other] { $names } do not apply
}
explain-unanswered-one = its question is not answered
explain-unanswered = { $n } of { $of } questions not answered
explain-no-value-yet = { $n ->
    [one] { $names } has no value yet
   *[other] { $names } have no value yet
}
explain-no-value-yet-more = { $names } and more have no value yet
explain-no-baseline = there is no baseline “{ $name }”
explain-no-tiers = this framework has no tiers
explain-below-all = the lowest tier isn't reached

explain-agreed = agreed answer
explain-agreed-not-applicable = agreed not to apply
explain-agreed-unknown = agreed that nobody knows
explain-nobody-knows = nobody knows
explain-nobody-answered = not answered
explain-too-few-voices = { $heard } of { $needed } required answers
explain-respondents-not-applicable = { $n } of { $of } say it does not apply
explain-one-answer = one answer
explain-of-answers = { $n }
explain-open-question = open question
explain-outside-baseline = outside the baseline
explain-not-asked = not asked, because of the answer to another question
explain-not-yet-asked = not asked until another question is answered
explain-unproven = claimed as met, but the required evidence is missing
explain-devices-differ = one person’s devices disagree; the latest answer counts until this is resolved
explain-about-oneself = { $n } excluded as self-assessment
explain-spread = the answers are { $spread } apart

explain-somebody = An unknown member
explain-review-unknown = an unknown review
explain-a-role-observer = an observer
explain-a-role-respondent = a respondent
explain-a-role-facilitator = a facilitator
explain-a-role-owner = an owner
explain-whose-somebody = someone
explain-whose-device = another device of { $name }
explain-and-more = { $names } and { $n } more
explain-founded = { $who } set up the organisation “{ $name }”
explain-invited = { $who } invited { $role }
explain-prepared-own = { $who } prepared another device of their own
explain-prepared = { $who } prepared another device for { $of }
explain-took-back = { $who } withdrew the invitation for { $whose }
explain-was-asked = { $name } sent { $who } a join request
explain-joined = { $name } joined, accepted by { $who }
explain-came-with-device = { $name } added another device
explain-admitted-device = { $by } added the device “{ $device }” for { $name }
explain-approved-device = { $who } approved “{ $device }” as their own device
explain-set-sync = { $who } changed how Muster syncs
explain-records-for = { $who } records the answers of the guest { $name } from now on
explain-refused = { $who } refused { $name }
explain-refused-device = { $who } refused a device
explain-recovered = The recovery code restored { $name } as an owner
explain-recovery-used = The recovery code was used
explain-replaced-recovery-code = { $who } replaced the recovery code
explain-set-key = { $who } set the organisation's key
explain-changed-key = { $who } changed the organisation's key
explain-made-role = { $who } made { $name } { $role }
explain-left = { $who } left
explain-removed = { $who } removed { $name }
explain-revoked-own = { $who } removed their own device “{ $device }”
explain-revoked = { $who } removed the device “{ $device }” of { $of }
explain-revoked-unknown = { $who } removed an unknown device
explain-revoked-stand-in = A device no longer records answers for the guest { $name }
explain-newer = { $who } did something that this version of Muster can't read
explain-began = { $who } added the site “{ $title }”
explain-opened = { $who } opened the review “{ $title }”
explain-got-ready = { $who } got ready to answer { $review }
explain-passed-key = { $who } passed on the key to { $whose }’s answers in { $review }
explain-submitted = { $who } marked their answers in { $review } as ready
explain-imported = { $who } imported answers from a table into { $review }
explain-accepted-late = { $who } accepted new or corrected answers of { $name } in { $review }
explain-changed-answers = { $who } updated their answers in { $review }
explain-excluded-answers = { $who } excluded { $name }’s answers from { $review }
explain-revealed = { $who } ended collecting in { $review }
explain-closed = { $who } finished { $review }
explain-signed = { $who } signed { $review }
explain-withdrew-words = { $who } withdrew a note in { $review }
explain-erased = { $who } erased a former participant
explain-erased-notes = { $who } erased the notes of “{ $title }”
explain-erased-notes-unknown = { $who } erased the notes of an unknown review
explain-renamed-workspace = { $who } renamed the organisation “{ $from }” to “{ $to }”
explain-renamed-oneself = { $who } changed their name to “{ $to }”
explain-renamed-member = { $who } renamed “{ $from }” to “{ $to }”
explain-renamed-device = { $who } renamed their device “{ $from }” to “{ $to }”
explain-renamed-assessment = { $who } renamed the site “{ $from }” to “{ $to }”
explain-renamed-review = { $who } renamed the review “{ $from }” to “{ $to }”
explain-scope-set = { $who } set the scope to “{ $to }”
explain-scope-removed = { $who } removed the scope “{ $from }”
explain-scope-changed = { $who } changed the scope from “{ $from }” to “{ $to }”
explain-due-set = { $who } set the due date of { $review } to { $date }
explain-due-removed = { $who } removed the due date of { $review }
explain-review-removed = { $who } removed the review “{ $title }”
explain-unknown-review-removed = { $who } removed an unknown review
explain-review-restored = { $who } restored the review “{ $title }”
explain-unknown-review-restored = { $who } restored an unknown review
explain-assigned-nothing = { $who } assigned nothing to { $member } in { $review }
explain-assigned = { $who } assigned { $add } to { $member } in { $review }
explain-assigned-less = { $who } unassigned { $remove } from { $member } in { $review }
explain-assigned-instead = { $who } assigned { $add } to { $member } instead of { $remove } in { $review }
explain-asked-nobody = { $who } asked nobody to sign { $review }
explain-asked-to-sign = { $who } asked { $add } to sign { $review }
explain-no-longer-asks = { $who } no longer asks { $remove } to sign { $review }
explain-asked-instead = { $who } asked { $add } instead of { $remove } to sign { $review }

explain-rejected-already-founded = an organisation can be set up only once
explain-rejected-founded-by-other = the organisation’s first entry names a device other than the one that signed it
explain-rejected-other-workspace = it is not part of this organisation’s history
explain-rejected-not-member = its author is not a member
explain-rejected-not-owner = only an owner may do this
explain-rejected-not-facilitator = only a facilitator or an owner may do this
explain-rejected-not-their-invite = its author may not decide on this invitation
explain-rejected-no-such-member = the person it names is not a member
explain-rejected-invite-exists = the invitation already exists
explain-rejected-no-such-invite = there is no such invitation
explain-rejected-invite-unseen = its author had not seen the invitation
explain-rejected-invite-revoked = the invitation was withdrawn
explain-rejected-already-admitted = the device already belongs to a member
explain-rejected-no-proof = the joiner did not prove that they hold the invitation and the device under this name
explain-rejected-foreign-recorder = a guest’s device is added only by the device that holds its keys
explain-rejected-refused = the device was refused
explain-rejected-too-many-waiting = too many devices are waiting with this invitation
explain-rejected-not-waiting = that device is not waiting
explain-rejected-no-such-assessment = there is no such site
explain-rejected-no-such-review = there is no such review
explain-rejected-closed = the review is finished
explain-rejected-already-revealed = collecting has already ended
explain-rejected-not-revealed = the answers haven't been shown to all yet
explain-rejected-nothing-late = this member has sent nothing that doesn’t count already
explain-rejected-still-member = answers can only be excluded after their author was removed by another member
explain-rejected-already-excluded = these answers are already excluded
explain-rejected-stand-in = only answers can be recorded for a guest
explain-rejected-unsigned = it wasn’t signed
explain-rejected-already-signed = the review is signed, and a signed result must not change
explain-rejected-observer = observers can’t answer
explain-rejected-foreign-key = the key was not announced by the author of the answers
explain-rejected-sealed-review = a key can be published only in an open review or after collecting has ended
explain-rejected-no-lane = its author has no answers in the review
explain-rejected-duplicate-id = an id is used twice in this organisation
explain-rejected-author-removed = its author had been removed
explain-rejected-device-revoked = its device had been removed
explain-rejected-member-removed = the person it names had been removed
explain-rejected-already-removed = the person it names was already removed
explain-rejected-already-revoked = the device is already removed
explain-rejected-no-such-device = there is no such device
explain-rejected-overruled = a more senior member gave them another role at the same time
explain-rejected-circular = it depends on a permission that it removes
explain-rejected-not-asked = its author was not asked to sign
explain-rejected-not-their-device = only the owner of a device can rename it
explain-rejected-review-removed = the review was removed
explain-rejected-signed-off = the review was signed in the meantime
explain-rejected-not-approver = only its member can approve a device, on one that they added or approved themselves
explain-rejected-not-marked = the device needs no approval
explain-rejected-code-replaced = the recovery code had been replaced
explain-rejected-newer = it needs a newer Muster

# Why something that was asked for is not done.
explain-refusal-no-review = there is no such review in this organisation
explain-refusal-no-review-in-assessment = there is no such review in this site
explain-refusal-no-assessment = there is no such site in this organisation
explain-refusal-review-closed = the review is finished
explain-refusal-closed-to-settings = the review is finished: set baselines and counted numbers in the next one
explain-refusal-not-revealed = the answers haven't been shown to all yet: nobody else could check what you sign
explain-refusal-observer = observers can’t answer
explain-refusal-not-a-guest = { $name } answers with Muster: only guests’ answers can be recorded by others
explain-refusal-guest-role = guests can only answer: other roles need Muster on their own device
explain-refusal-member-erased = this person was erased, so their notes can't be stored
explain-refusal-nothing-to-withdraw = this answer has no note that you can withdraw
explain-refusal-not-admitted = this device has not been added to the organisation yet
explain-refusal-member-removed =
    you were removed from this organisation: existing data stays readable, but nothing can be added
explain-refusal-device-revoked =
    this device was removed from the organisation: existing data stays readable, but nothing can be added
explain-refusal-agreed-before-reveal = end collecting first: an agreed answer would give away what people answered
explain-refusal-action-owner-unknown = the owner of an action is not a member of this organisation
explain-refusal-assigned-stranger = an assignment names a person who is not a member
explain-refusal-assigned-unknown = the framework has no “{ $node }” to assign
explain-refusal-no-question = the framework has no question “{ $question }”
explain-refusal-nothing-to-submit = there is nothing to send yet: answer a question first
explain-refusal-nothing-to-exclude = this member has no answers in a review that is neither signed nor finished
explain-refusal-too-many-people = a review can have at most { $most } people: divide them among several sites
explain-refusal-pack-not-here = the framework has not arrived yet: sync first
explain-refusal-bad-pack = the framework has { $problems } problems: { $first }
explain-refusal-other-framework = a site can only move to another version of its framework
explain-refusal-nothing-to-sign = there is no result to sign: no answer counts towards it yet
explain-refusal-estimate-to-sign = a first estimate is shared, not signed
explain-refusal-estimate-to-continue = your estimate becomes the first review, with its answers
explain-refusal-result-moved = the result changed while you were viewing it: its fingerprint is now { $fingerprint }
explain-refusal-no-key = the key needed for writing is not on this device
explain-refusal-last-owner = no owner would be left, and only the recovery code would help: make another member an owner first
explain-refusal-other-code = this is not this organisation's recovery code
explain-refusal-code-replaced = this recovery code was replaced by a new one
explain-refusal-other-device = this device does not belong to a member: use the address of one that does
explain-refusal-not-waiting = that device is not waiting
explain-refusal-file-unnamed = no answer readable on this device refers to this file
explain-refusal-no-answer-to-prove = evidence belongs to an answer: answer the question first
explain-refusal-here-already = this organisation's data is already on this device
explain-refusal-sealed-to-sign = answers that count can’t be read on this device, so it can’t verify the result to sign
explain-refusal-no-usable-key = the requesting device has no usable key for receiving keys
explain-refusal-join-incomplete =
    you were accepted, but the other device disconnected before everything arrived; the rest follows with the next sync
explain-refusal-member-already = you are already a member of this organisation on this device
explain-refusal-joined-as-other = this device has asked to join as { $name }: if that is you, use that name. If not, remove the organisation from this device first, which deletes its answers
explain-refusal-device-was-removed =
    this device is no longer in that organisation: remove the organisation's data from it first, then join as a new device
explain-refusal-own-name = “{ $name }” refers to you in commands: use a name
explain-refusal-bad-name = { $what } needs a name of 1 to { $most } printable characters
explain-refusal-too-long = { $what } can have at most { $most } characters
explain-limited-reason = the reason for an agreed answer
explain-limited-dissent = the words of someone who disagrees
explain-limited-sign-off-note = the note under a signature
explain-named-workspace = an organisation
explain-named-member = a member
explain-named-device = a device
explain-named-assessment = a site
explain-named-scope = a scope
explain-named-review = a review
explain-taken-workspace = this device already has an organisation called “{ $name }”
explain-taken-member = another member is already called “{ $name }”: add something that tells them apart, such as the department
explain-taken-device = you already have another device called “{ $name }”
explain-taken-assessment = there is already a site called “{ $name }”
explain-taken-review = this site already has a review called “{ $name }”
explain-answer-no-option = question “{ $question }” has no level “{ $option }”: use one of { $known }
explain-answer-open = question “{ $question }” is an open question: it takes { $what }, not a level
explain-answer-not-open = question “{ $question }” takes a level, not free text or a number
explain-answer-no-na = this question can’t be “not applicable”
explain-answer-no-reason = question “{ $question }”: “not applicable” needs a reason
explain-answer-no-number = question “{ $question }” takes { $what }
explain-answer-too-long = question “{ $question }”: the { $what } is longer than { $most } KiB, about ten pages
explain-answer-too-much-evidence = question “{ $question }”: an answer can have at most { $most } pieces of evidence
explain-answer-in-future = question “{ $question }”: { $day } is in the future, so it can’t serve as evidence yet
explain-takes-text = free text
explain-takes-share = a share from 0 to 100
explain-takes-number = a number
explain-part-note = note
explain-part-evidence = evidence
explain-part-text = text
explain-part-reason = reason
explain-setting-no-node = the framework has no dimension or question “{ $place }”
explain-setting-no-target-level = “{ $place }” has no target level “{ $level }”: use one of { $known }
explain-setting-no-levels = “{ $place }” has no target levels
explain-setting-no-baseline = the framework has no baseline “{ $name }”: { $known }
explain-setting-no-fact = the framework counts no “{ $name }”: { $known }
explain-setting-too-long = the number for “{ $name }” has more than { $most } characters
explain-setting-no-review = “{ $name }” is counted for a review, and there is none yet
explain-setting-has = it has { $names }
explain-setting-has-none = it has none
explain-invalid-edit-empty = there is nothing to write
explain-invalid-edit-twice = “{ $question }” is answered twice
explain-invalid-edit-set-twice = the same value is set twice
explain-invalid-edit-too-large = this is too much for one change

# What is wrong or strange in a workspace, with the names known then.
explain-warning-no-effect = { $what }: no effect, { $why }
explain-let-in-by = { $name } (accepted by { $by })
explain-joined-revoked = { $who } joined with an invitation that was withdrawn at the same time; remove them if they don’t belong here
explain-joined-together = { $n } people joined with one invitation, which was withdrawn or used up elsewhere at the same time: { $names }; remove those who don’t belong here
explain-warning-history-waits = { $n ->
    [one] { $n } history entry is waiting for others that have not arrived yet
   *[other] { $n } history entries are waiting for others that have not arrived yet
}
explain-warning-own-changes-expired = { $n ->
    [one] { $n } of your own changes in { $place } no longer counts, because it had not synced in time
   *[other] { $n } of your own changes in { $place } no longer count, because they had not synced in time
}
explain-warning-own-changes-expired-at = { $n ->
    [one] { $n } of your own changes in { $place } no longer counts, because it had not synced in time: { $at }
   *[other] { $n } of your own changes in { $place } no longer count, because they had not synced in time: { $at }
}
explain-warning-changes-expired = { $n ->
    [one] { $n } of the changes by { $by } in { $place } does not count: it synced after a removal or role change
   *[other] { $n } of the changes by { $by } in { $place } do not count: they synced after a removal or role change
}
explain-warning-expired-changes-accepted = { $n ->
    [one] { $n } of the changes by { $by } in { $place } arrived too late but still counts, because others built on it: please check
   *[other] { $n } of the changes by { $by } in { $place } arrived too late but still count, because others built on them: please check
}
explain-warning-refused = a change by { $by } was refused: { $why }
explain-warning-review-alarm = { $who } in “{ $review }”: { $what }
explain-warning-signature-broken = the signature of { $by } on “{ $review }” is not valid: it doesn't cover the answers of { $whose } as they counted
explain-warning-more = … and { $n } more
explain-warning-unapproved-device = { $by } added the device “{ $device }” in your name, and you haven’t approved it
explain-warning-restored-device = The recovery code added the device “{ $device }” in your name, and you haven’t approved it
explain-warning-suspended-recovery = The device “{ $device }” has no access: it was restored for { $name } with a recovery code that was replaced
explain-warning-no-recovery-code = The recovery code was made by a member who is no longer an owner: create a new one
explain-warning-needs-recovery-code = Some changes that arrived after the restore open only with the recovery code: enter it once more
explain-approve-own = Approve it only if it is yours and shows these words. If it isn’t, remove it and tell the others.
explain-origin-admitted = from a device that { $by } added
explain-origin-others-code = from a device restored with the recovery code of { $by }
explain-origin-restored = from a device restored with the recovery code
explain-mark-admitted = { $by } added the device “{ $device }” for { $name } on { $day }; { $name } hasn’t approved it
explain-mark-others-code = The recovery code of { $by } restored the device “{ $device }” for { $name } on { $day }; { $name } hasn’t approved it
explain-mark-restored = The recovery code restored the device “{ $device }” for { $name } on { $day }
explain-use-answers = Answers of { $name } came { $origin }
explain-use-signature = The signature of { $name } came { $origin }
explain-use-withdrawal = Answers of { $name } were withdrawn { $origin }
explain-use-decisions = Comments and agreed answers that { $name } recorded may have come { $origin }
explain-warning-invalid-record = record { $row } of the log: { $why }
explain-warning-invalid-envelope = envelope { $envelope } of device { $device } was set aside: { $why }
explain-warning-unusable-key = the key { $key } that device { $device } sent to this device can’t be decrypted
explain-warning-forked-log = device { $device } wrote on two branches at once (a restored backup or a copied machine); both are kept
explain-warning-envelopes-wait = { $n ->
    [one] { $n } change is waiting for earlier ones from its author
   *[other] { $n } changes are waiting for earlier ones from their author
}
explain-warning-missing-content = { $n ->
    [one] { $n } entry arrived without its content, although no authorised member erased it; it is being requested again
   *[other] { $n } entries arrived without their content, although no authorised member erased it; they are being requested again
}
explain-warning-somebody = someone
explain-warning-by-somebody-unknown = an unknown member
explain-warning-review-unknown = an unknown review

explain-device-exit-left = you left this organisation; existing data stays readable here
explain-device-exit-removed =
    { $by } removed you from this organisation; existing data stays readable here, but no longer syncs
explain-device-exit-revoked = this device was removed; existing data stays readable here, but no longer syncs

explain-alarm-altered = collecting was ended with answers that differ from those sent; the sent ones count
explain-alarm-left-out = collecting was ended without answers that had been sent; they count
explain-alarm-not-received = not all answers that count can be read here yet; their device has to sync


explain-change-refused-foreign-lane = these are another member’s answers
explain-change-refused-observer = observers can’t answer
explain-change-refused-only-comments = only facilitators and owners can do more than comment and report on actions
explain-edit-refused-missing = an earlier edit is not here yet
explain-edit-refused-unreadable = it can’t be read
explain-edit-refused-misplaced = it writes something that doesn’t belong there
explain-edit-refused-misnumbered = its number doesn’t follow that of the previous edit
explain-edit-refused-too-many = its device has written too many edits there
explain-edit-refused-inapplicable = it can’t be applied

explain-flaw-damaged = the envelope is damaged
explain-flaw-newer-format = the envelope was made by a newer version of Muster (format { $format })
explain-flaw-signature = the envelope is not signed by its author for this organisation
explain-flaw-not-sealed = the envelope can’t be opened with its key
explain-flaw-too-large = { $n } bytes don’t fit into one envelope
explain-flaw-over-quota = device { $device } has exceeded its storage quota; further data from it is not stored
explain-flaw-operation = it was made by a newer version of Muster, or is damaged
explain-flaw-damaged-keys = the sealed key is damaged
explain-flaw-newer-keys = these keys were distributed by a newer version of Muster (format { $format })
explain-flaw-pack-unreadable = it holds no part of a framework pack this version can read
explain-flaw-pack-too-large = it holds a part of a framework pack that is too large
explain-flaw-pack-bad = it holds a framework pack with { $problems } problems: { $first }
explain-flaw-pack-other = it holds a different framework pack from the one it declares

# What came too late to count in a review.
explain-late-agreed = { $place }, agreed answer by { $name }: { $what }
explain-late-target = { $place }, target by { $name }: { $what }
explain-late-baselines = Baseline by { $name }: { $what }
explain-late-fact = “{ $fact }”, number by { $name }: { $what }
explain-late-own = Too late to count in “{ $review }”: { $what }. It is kept, but the result stays as it is.
explain-late-own-guest = { $place } (answer of { $name })
explain-late-submit = Send your answers: a facilitator can accept them until the review is finished.
explain-late-await-submission = Once { $name } has sent the answers, a facilitator can accept them until the review is finished.
explain-late-accept = You can accept the late answers of { $name } until the review is finished.
explain-late-await-acceptance = A facilitator can accept the late answers of { $name } until the review is finished.
explain-late-news = Late answers in “{ $review }” don’t count yet. { $remedy }
explain-amended-unaware = { $by } accepted the late answers of { $names }, sent without knowing that collecting had ended
explain-amended-aware = { $by } accepted answers of { $names } that were sent or corrected after collecting ended, when the other answers could be read
explain-amended-excluded = { $by } excluded the answers of { $names }, who had been removed: they don’t count
explain-earlier-title = Renamed since the review was finished: “{ $from }” is now “{ $to }”
explain-earlier-scope = The review was finished without a scope; “{ $to }” was added later
explain-lookalikes = Two members have names that look alike: “{ $earlier }”, and “{ $later }”, who joined later
explain-name-passed-on = The name “{ $name }” has also belonged to the member who is called “{ $other }” here
explain-clock = This device’s clock says { $today }, but other work in this organisation is dated { $recorded }
explain-clock-remedy = Check the date first. It can't be changed later, and the age of evidence can depend on it.
explain-late-own-agreed = { $place } (agreed answer)
explain-late-own-target = { $place } (target)
explain-late-own-baselines = baseline
explain-late-own-fact = “{ $fact }” (number)

# What changes by others overturned.
explain-closed-changed = The finished review “{ $review }” changed: { $from } → { $to }
explain-closed-changed-within = The finished review “{ $review }” changed, but not its tier
explain-closed-changed-signed = These signatures are for the earlier result: { $names }
explain-joined-late = { $name } joined after the review was finished, and has nothing to answer. Assign their dimensions in the next review
explain-joined-late-own = The review that you were invited for is finished. You have nothing to answer until you are assigned in the next one
explain-checked = checked by a facilitator
explain-review-corrected = { $who } started correcting the review “{ $title }”
explain-unknown-review-corrected = { $who } started correcting an unknown review
explain-rejected-not-closed = it doesn’t start from the finished result that counts
explain-delivered-reply = { $who } received the answers that { $name } sent for { $review }
explain-mark-first = { $by } invited the guest { $name } to Muster; the device “{ $device }” joined on { $day }
explain-dated = { $event } on { $day }
explain-refusal-invitee-removed = the invitation ended when its holder was removed
explain-refusal-invitation-outdated = the invitation was for a review that is finished
explain-new-computer = on a computer that { $by } added on { $day }
explain-mark-new = { $by } added the computer “{ $device }” for { $name } on { $day }
explain-late-own-waiting = Not counted yet in “{ $review }”: { $what }. { $remedy }
explain-late-mark-waiting = not counted yet
explain-late-mark-lost = too late to count
