# ask: requests to people without Muster, and their replies

ask-subject = { $title }, { $review }: your view on { $n ->
    [one] one question
   *[other] { $n } questions
}
ask-hello = Hello { $name },
ask-intro = I would like your view for our review “{ $title }”, { $review }.
ask-purpose =
    You know a part of our work better than I do. From everyone’s answers we will decide what to improve first, and where
    time and money should go. Please describe how things are today, even if they should be better.
ask-time = You will need { $time }.
ask-due = Please answer by { $day }.
ask-overdue = By the way, our plan lists the following work of yours as overdue. Please let me know where it stands.
ask-overdue-line = Action “{ $title }”
ask-how =
    Just reply to this mail and put the number of a level after each colon, with a few words if you like. The full questions
    follow below, with a description of each level.
ask-legend = The levels: { $levels }
ask-else = If you don’t know, write “don’t know”. If a question doesn’t apply to you, write “n/a” and the reason.
ask-sheet =
    The questions are in the attached Excel sheet. Choose a level for each, save the sheet, and reply with the sheet
    attached.
ask-repeat =
    “Last time” is your answer of the last review. If it still holds, write “as last time” after the colon. If all of them
    do, just reply: Everything as last time.
ask-repeat-sheet = If nothing has changed since the last review, just reply: Everything as last time.
ask-expects-percent = Expected: a percentage from 0 to 100
ask-expects-number = Expected: a number
ask-last-time = Last time: { $answer }
ask-member = Please open Muster and answer your questions there.
ask-promise-open = Everyone who has joined this organisation in Muster, or joins later, can see the levels you choose, with your name.
ask-promise-blind = Until collecting ends, only those who run the review or manage the organisation in Muster can read your answers and comments.
ask-promise-strict = Until collecting ends, only you can read your answers and comments.
ask-promise-then = After that, everyone who has joined this organisation in Muster, or joins later, can see the levels you choose, with your name.
ask-promise-comments =
    Only those who take part, those who run reviews or manage the organisation (now or later), and readers they name can read
    and export what you write.
ask-promise-interview =
    Only those who run these reviews in Muster, now or later, can read my notes. All other members there will see
    your levels with your name.
ask-promise-reports =
    Reports may name who took part, but not who answered what. They may quote you without your name. In a small group, readers may still guess.
ask-promise-tell = Tell { $name } first: “{ $promise }”
ask-thanks = Thank you for taking the time,
ask-reference = Reference for your reply:

ask-answers = { $n ->
    [0] No answers from { $name }
    [one] 1 answer from { $name }
   *[other] { $n } answers from { $name }
}
ask-repeated = { $n } as last time
ask-unknown = an unconfirmed sender
ask-differ = { $n ->
    [one] 1 differs from an earlier one
   *[other] { $n } differ from earlier ones
}
ask-same = { $n } already recorded
ask-outdated = { $n } kept as recorded
ask-from = { $file }, sent from { $address }
ask-from-named = { $file }, sent from { $address } (“{ $name }”)
ask-complete = every question is answered, so the answers will count as sent
ask-for-review = for “{ $review }”
ask-who = It isn’t clear who answered
ask-doubt-no-code = It has no code of a request, so anyone could have written it
ask-doubt-only-name = It gives the name “{ $name }”, but has no personal code, so anyone could have written it
ask-doubt-shared-code = It has the code of { $name }, which a former facilitator or the holder of a former address knows too
ask-doubt-no-address = It has the code of { $name }, but no sender’s address
ask-doubt-unknown-address = It has the code of { $name }, whose address isn’t known
ask-doubt-other-address = It has the code of { $name }, who was asked at another address: { $address }
ask-doubt-several-senders = It has the code of { $name }, but the mail names several senders
ask-doubt-failed-check = It has the code of { $name }, but the mail server reports that the sender may be forged (DMARC)
ask-doubt-forwarded = It has the code of { $name }, but was forwarded from { $address }
ask-whose = Whose answers are these?
ask-whose-of = Whose answers are in { $origin }?
ask-other-workspace = It answers a request from another organisation or a removed review, or one that this device hasn’t received yet
ask-which-review = Several reviews are open, and it doesn’t say which one it answers
ask-not-a-guest = { $name } answers directly in Muster
ask-removed = { $name } isn’t a member any more
ask-not-open = “{ $review }” isn’t open any more
ask-reason-older = the recorded answer is kept: { $answer }
ask-file-unreadable = { $name } can’t be read: { $why }
ask-file-large = { $name } is too large or too complex to be read completely
ask-file-many = There are too many replies at once, so { $name } wasn’t read. Import fewer at a time
ask-file-link = { $name } is a link, pipe or device, so it wasn’t read
ask-file-unknown = { $name } isn’t a mail, text file or sheet
ask-file-outlook = { $name } can’t be read. Save the mail as .eml in Outlook, or copy its text to a .txt file
ask-file-framework = The framework for { $name } isn’t on this device yet
ask-file-sheet = { $name }: { $why }
ask-reminder = { $title }, { $review }: answers are due
ask-reminder-about = Asked by mail: { $names }

ask-title = Ask by mail
ask-about = Muster writes a draft for each person, and your mail program sends it. Only facilitators and owners can read the addresses.
ask-nobody = All questions are answered already.
ask-no-open-review = No review is open
ask-row-guest = { $n ->
    [one] answers 1 question by reply
   *[other] answers { $n } questions by reply
}
ask-row-member = { $n ->
    [one] a reminder about 1 question
   *[other] a reminder about { $n } questions
}
ask-address = E-mail address
ask-address-of = E-mail address of { $name }
ask-address-wrong = { $name }: this isn’t an e-mail address
ask-write = Write drafts
ask-opening = Your opening words
ask-opening-about = Kept for later requests. Muster adds greeting, time needed, date, readers, questions and your name.
ask-edit-opening = Edit the text…
ask-copy-for = Copy the text for { $name }
ask-was-opened = Draft opened
ask-was-copied = Copied
ask-open-for = Open the draft for { $name }
ask-way-copy = In the browser
ask-way-new-mail = Apple Mail or another
ask-way-draft = Outlook or Thunderbird
ask-way = Your mail program
ask-copied = Text
ask-new-mail-to = New mail to { $name }
ask-paste = The text is copied
ask-paste-about = It is too long for a link, so paste it into the new mail.
ask-attach-sheet = Attach { $name } yourself.
ask-older-requests = Earlier requests were written by another version of Muster, so their addresses and codes can’t be read: enter the addresses again, and confirm whose each earlier reply is.
ask-close = Close
ask-not-written = The drafts can’t be written: { $why }
ask-written = The drafts are ready
ask-written-about = You send each one from your mail program. Muster deletes the drafts after an hour, or when you quit.
ask-write-sheets = Save Excel sheets…
ask-write-page = Save the web page…
ask-folder = Folder for the files
ask-sheet-exists = { $name } already exists in this folder. Choose another folder
ask-sheets-written = The sheets are ready
ask-sheets-written-about = Send each person their sheet. Later, drop the returned sheets on this window.
ask-page-written = The web page is ready
ask-page-written-about =
    Put it where guests can open it in a browser; mail programs often block such attachments. Later, drop their replies on
    this window and say whose each one is.
ask-import-folder = Import a folder of replies…
ask-open-workspace = Open the organisation that this reply belongs to
ask-open = Open { $name }
ask-replies = Replies
ask-choose-review = Which review do they answer?
ask-not-taken = Not imported
ask-attach = Attach the original replies as evidence

ask-sheet-name = Questions
ask-sheet-title = Questions for { $name }, from { $sender }
ask-sheet-applies = Not applicable
ask-sheet-how =
    Choose your answers in the yellow column, then save the sheet and send it back. If a question doesn’t apply, give the
    reason in the note.
ask-sheet-code = Code: { $code }
ask-sheet-id = ID
ask-sheet-question = Question
ask-sheet-levels = Levels
ask-sheet-level = Your answer
ask-sheet-comment = Note (optional)
ask-sheet-unknown = Don’t know
ask-last-decided = Decided or checked then: { $answer }
