# collect

collect-add = Add people
collect-add-list = Paste names and addresses
collect-add-list-hint = Ida Berg, CFO, ida@example.com
collect-add-first = Enter a name first
collect-add-taken = { $names } are already in the review, or listed twice
collect-add-returns = { $name } took part before, and keeps their earlier answers
collect-add-returns-remedy = If this is someone else, add a surname or department.
collect-added-one = { $name } was added
collect-added-several = { $n } people were added
collect-added-again = { $name } is back, with the earlier answers
collect-add-way = How they answer
collect-add-way-of = How { $name } answers
collect-add-role = Role
collect-add-now = { $n ->
    [one] Add 1 person
   *[other] Add { $n } people
}
collect-by-muster = Muster
collect-by-mail = Email
collect-by-sheet = Excel
collect-by-page = Form
collect-by-interview = Interview
collect-not-admitted = An owner still has to accept you. Compare these words with them: { $words }
collect-no-review = There is no review yet.
collect-state-closed = This review is finished
collect-due = Due on { $day }
collect-was-due = Was due on { $day }
collect-due-change = Change due date
collect-due-set = Set a due date
collect-waiting = { $n ->
    [one] Waiting for 1 person
   *[other] Waiting for { $n } people
}
collect-more = More
collect-more-for = More for { $name }
collect-end = End collecting
collect-end-means = Everyone then sees all levels, which can't be undone.
collect-show-answers = Show the answers to all
collect-show-now = Show now
collect-are-done = Done: { $n } of { $total }.
collect-missing = Answers are missing from { $names }
collect-unclear = Unclear answers from { $names } count only once you check them
collect-discuss = { $n ->
    [one] Discuss 1 question
   *[other] Discuss { $n } questions
}
collect-ask-all = { $n ->
    [one] Ask 1 person
   *[other] Ask { $n } people
}
collect-remind-all = { $n ->
    [one] Remind 1 person
   *[other] Remind { $n } people
}
collect-answer-mine = Start answering
collect-answer-on = Continue answering
collect-interview-with = Interview { $name }
collect-answers-by = Answers by
collect-invited = Invited · valid until { $day }
collect-invited-plain = Invited
collect-invitation-expired = Invitation expired
collect-invitation-withdrawn = Invitation withdrawn
collect-count = { $state } · { $answered } of { $total }
collect-late = Not all counted
collect-done = Done
collect-partly-done = Partly done
collect-absent = Not taking part
collect-answers-kept = Answers kept
collect-taken-out = Answers excluded
collect-no-questions = Has no questions
collect-not-delivered = No answers yet
collect-answers-wait = Answers wait for you
collect-asks-to-join = Asks to join
collect-unfinished = Not finished
collect-answering = Answering
collect-answering-now = Answering now
collect-add-replies = Add replies…
collect-you = you
collect-invitation-replaced = Send { $name } this new invitation. It replaces the old one.
collect-unassigned = { $n ->
    [one] One question in { $titles } is unassigned.
   *[other] { $n } questions in { $titles } are unassigned.
}
collect-ready = Answered, not sent
collect-send = Send
collect-not-begun = Not started
collect-not-asked = Not asked yet
collect-accept = Count them
collect-accept-person = Accept { $name }
collect-accept-of = Count the answers of { $name }
collect-assign-all = Assign all
collect-answer-too = Take part
collect-answer = Answer
collect-interview = Interview
collect-ask = Ask
collect-invite = Invite
collect-remind = Remind
collect-revoke = Withdraw the invitation
collect-record = Correct their answers
collect-judge = Rate their questions myself…
collect-interview-now = Interview them now
collect-add-again = Add again
collect-former = Removed or withdrawn ({ $n })
collect-save-file = Save a file with the latest changes…
collect-drop = Drop saved emails, sheets or exports here, or paste a reply.
collect-drop-form = When people have answered, download the form’s responses and drop the file here.
collect-choose-files = Choose files
collect-add-sees-results = People who use Muster can see all results, including earlier ones.
collect-team-all = With colleagues, the review keeps your answers and asks all { $n } questions
collect-team-due = Answers are due on { $day }
collect-team-short = “{ $title }” asks only the short form. Signing needs all { $n } questions, and the answers so far stay.
collect-add-name = Name
collect-add-email = Email
collect-add-known = Already added
collect-add-more = Type or paste more…
collect-add-remove = Remove { $name } from the list
collect-add-dimension = Only { $title }
collect-add-further = More
collect-add-choose = Choose questions
collect-add-other = Choose Other for the rest
collect-add-needs-area = { $n ->
    [one] { $names } needs an area
   *[other] { $names } need an area
}
collect-add-needs-questions = { $n ->
    [one] { $names } has no questions yet
   *[other] { $names } have no questions yet
}
collect-questions-for = Questions for { $name }
collect-add-own = Your share
collect-add-own-area = { $area }, and what no one else has
collect-add-own-rest = What no one else has
collect-add-own-none = I only interview
collect-add-bad-address = “{ $address }” isn't an email address
collect-add-none-new = Everyone in the list was already added
collect-more-unsent = More answers not sent
collect-add-and-ask = Add and ask
collect-add-undecided = Choose an area
