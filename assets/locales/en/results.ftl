# results

results-no-review = There is no review yet, so there is no result.
results-nothing-yet = The result appears here with the first answers.
results-waiting = The result appears here once collecting has ended. Until then, answers stay hidden.
results-edit-summary = Edit the summary
results-write-summary = Write a summary
results-why = Why this result
results-more = More details…
results-signatures = Signatures
results-findings-add = Add a finding
results-findings-author-hint = Name, with job title or firm
results-findings-mark-hint = For example, Confidential
results-findings-title-hint = Backups have never been restored
results-findings-question = Related question
results-findings-remove = Delete the finding
results-finish-review = Finish review
results-finish-dialog = Finish the review
results-finish-means = You sign this page, with its findings and plan. Later changes are printed as updates.
results-finish-now = Sign and finish
results-finish-look = Take a look
results-finish-unclear = { $n ->
    [one] 1 unclear line in a reply won't count
   *[other] { $n } unclear lines in replies won't count
}
results-finish-running = Finishing the review
results-finish-done = Finished
results-estimate-unsigned = Signing needs all { $n } questions
results-share-title = Share
results-share-dialog = Share the result
results-share-back = Back to the preview
results-share-close = Done
results-why-tier = Why this tier
results-fingerprint = Fingerprint
results-fingerprint-means = Everyone who sees this code has the same answers, targets, summary, findings and result.
results-copy-fingerprint = Copy the fingerprint
results-the-fingerprint = The fingerprint
results-of = { $n } of { $of }
results-go-to = Go to { $question }

results-holds = met
results-holds-not = not met
results-holds-open = not known yet
results-version = version { $version }
results-seal-headline = Hidden until collecting ends
results-seal-own = Other people's answers are hidden until collecting ends. This result is computed from your answers only.
results-seal-part = { $n ->
    [one] The answers of { $n } person can't be read on this device yet, so this is not the shared result. It updates automatically when their keys arrive.
   *[other] The answers of { $n } people can't be read on this device yet, so this is not the shared result. It updates automatically when their keys arrive.
}
results-seal-part-headline = Some answers are hidden
results-seal-early = As a facilitator you see answers early. Keep them confidential until collecting ends.
results-finish-result-moved = The result changed when collecting ended, so the review isn't finished yet.
results-seal-early-headline = Not shown to all yet
results-no-value = no value
results-range = { $worst } to { $best }
results-narrowed = { $names }: { $n } of { $of } questions

results-not-determined = not determined
results-reach-fixed = can't change
results-range-most = { $worst } to { $best } at most
results-is = { $condition } (is { $value })

results-sign = Sign…
results-sign-name = Sign this review
results-refusal-unfinished = the review can be signed once it is finished
results-ask-name = Ask someone to sign
results-ask-all = Everyone has been asked.
results-ask-who = Who should sign?
results-ask-whom = Ask { $name } to sign
results-mark-asked = asked
results-mark-signed = signed
results-mark-changed = not confirmed for this result
results-mark-broken = invalid
results-unask = Stop asking { $name }
results-note-quoted = “{ $note }”
results-dialog = Sign the review
results-dialog-about = You add your signature to the finished result.
results-dialog-head = Sign this review?
results-dialog-same = The same code means the same signed content.
results-dialog-note = Signature note
results-dialog-note-hint = Optional
results-dialog-yes = Sign now

results-no-tier = no tier determined
results-subject = { $review }, evidence as of { $day }: { $tier }, { $basis }
results-subject-answered = { $n } of { $of } questions answered

results-more-places = { $places } and { $n } more
results-late-submission = Late answers that don’t count yet

results-signed-none = Not signed
results-signed-none-holds = Signed, but no signature is valid here
results-signed-waiting = { $n ->
    [one] Waiting for { $n } signature
   *[other] Waiting for { $n } signatures
}
results-signed-some = Signed by { $n } of { $of }
results-signed-off = { $n ->
    [one] Signed by { $n } person
   *[other] Signed by { $n } people
}
results-signed-asked-by = asked by { $name }, { $day }
results-signed-at = signed { $at }
results-signed-differing = The signatures are for different results
results-signed-other = { $signed }, but a different result
results-signed-unchecked = { $signed }; not checked here: { $lack }
results-signed-broken = { $signed }; invalid: mismatch in { $place }
results-pin-lane = the answers of { $name }

results-lack-changes = not everything that was signed has arrived here
results-lack-key = some of the answers that were signed can't be read on this device
results-lack-framework = the framework has not arrived here

results-days = { $n } days

results-as = Read as…
results-as-about = Which answers relate to the requirements of another framework, such as ISO/IEC 27001, and how.
results-as-choose = Choose a framework
results-as-none = No crosswalk relates this framework to another one.
results-as-import = Import a crosswalk
results-as-coverage = This review has questions on { $n } of the { $of } parts of that framework, and answers on { $answered } of them.
results-as-means = Related requirements have something in common. A mapping doesn’t mean that a requirement is met.
results-as-through = No crosswalk relates the two directly. The mapping is derived from two others, through { $names }.
results-as-sources = Mapping sources
results-as-untouched = Not covered
results-as-equal = same as { $place }
results-as-subset = part of { $place }
results-as-superset = contains { $place }
results-as-intersects = overlaps { $place }
results-as-within = { $relation }, together with the rest of { $group }
results-as-documented = { $n ->
    [0] no evidence
   *[other] { $n } of { $of } answers documented or tested
}
results-as-evidence = evidence: { $names }
results-hide-strength = Hide: { $title }
results-show-hidden = Show hidden items
results-findings-consequence = Consequence
results-findings-response = Management's response
results-findings-summary-hint = Where you stand, in one or two sentences
results-summary-placeholder = Add your own summary…
results-finish-recovered = Rated well enough now. Mark as fixed:
results-summary-changed = Meanwhile, a colleague saved this summary
results-findings-as-signed = Findings as signed on { $day }
results-finish-rival-edits = Two devices have changed the same part of the plan, and only one version is signed
results-justifications-about = Say why each control applies, or why it doesn't. The next review starts with your words.
results-justifications-common = One reason for many controls
results-justifications-fill = Give it to those that apply and have none
