# Interviews; notes and their readers; erasing a note or a person.

notes-note = Note
notes-private = Only facilitators and owners read this
notes-private-mark = Private note
notes-shared = Not only for facilitators
notes-no-answer = note, but no answer
notes-saved = Saved here, without an answer
notes-count-saved = { $n } of { $of } · saved
notes-count-unsaved = { $n } of { $of } · not saved yet
notes-close = Close
notes-doesnt-know = Doesn't know
notes-doesnt-apply = Doesn't apply
notes-take-back = Withdraw this answer
notes-key-level = { $first } to { $last } sets the level
notes-key-next = { $keys } goes on
notes-more = Evidence and more
notes-last-decision = Last time's decision
notes-last-check = Last time's check
notes-last-note = Last time's note
notes-tag-decided = decided earlier
notes-tag-checked = checked earlier
notes-decision-stands = { $review } · stands until it is decided again
notes-others = What others said
notes-show = Show
notes-hide = Hide
notes-others-none = No other answers have arrived yet.
notes-others-answer-first = Hidden until you have sent your own answers.
notes-others-sealed = Not all answers can be read on this device yet.
notes-check = Record a check
notes-check-means = It outranks answers.
notes-checked = A check is recorded. It outranks answers.
notes-check-is-shared = All members can read a check, and the report prints it.
notes-withdraw = Erase text and evidence…
notes-people =
    { $n ->
        [one] { $n } person
       *[other] { $n } people
    }
notes-text-missing = answered in words (not shown)
notes-unread = Comments and evidence are only for those who took part.
notes-not-exported = Notes, reasons and open answers from interviews are left out.
notes-read = Read answers and notes
notes-withdraws = Every version of this answer's text and evidence will be erased for good
notes-withdraws-means = So will unchanged copies in other reviews. Other devices follow as they sync. If the words are a guest's or this device isn't approved, they first hide them for 14 days, in which the erasure can be cancelled. The level and signatures stay, and so do quotes, original replies and exported files. Backups may keep a copy.
notes-share = Let them read comments…
notes-shares = { $name } can then read the comments and evidence in “{ $review }”, with names
notes-shares-means = This can't be undone. Interview notes stay with the facilitators.
notes-reads-interviews = { $name } can then read the notes of all interviews, with names
notes-reads-interviews-means = That includes earlier versions of a note, and can't be undone. First erase what was said in confidence.
notes-erase = Erase this person…
notes-erase-title = Erase { $name }?
notes-erase-means = Muster shows “Former participant” instead of the name, and signatures stay valid.
notes-erase-button = Erase forever
notes-erases = The notes, comments, reasons, open answers, files and mail address of { $name } are erased for good
notes-erases-remains = What remains: their levels and figures; their name in the history; their job title; findings, decisions and quotes; copies on removed devices and in disconnected or other people's backups; exported files. Other devices keep a hidden copy for 14 days, in which an owner can cancel.
notes-erases-quotes = These quotes of theirs stay, without a name: { $quotes }
notes-erased = Erased on this device. The person is now shown as “{ $name }”
notes-erased-partly = The person's words are not completely erased yet
notes-former = Former participant
notes-refusal-guest = a guest doesn't use Muster, and so can't read comments
notes-rights-withdraw = only facilitators and owners can erase the words of guests
notes-rights-share = only facilitators and owners can let others read comments
notes-rights-erase = only an owner can erase a person, and not themselves
