# ask: requests to people without Muster, and their replies

ask-subject = { $title }, { $review }: your view on { $n ->
    [one] one question
   *[other] { $n } questions
}
ask-hello = Hello { $name },
ask-intro = I'd like your input on our review “{ $title }”, { $review }.
ask-purpose =
    You know your part of our work better than I do. We'll use everyone’s answers to decide what to improve first and where to spend time and money. Please describe things as they are today, not as they should be.
ask-time = It takes { $time }.
ask-due = Please answer by { $day }.
ask-overdue = Our plan also lists this work of yours as overdue. Please send me an update.
ask-overdue-line = Action “{ $title }”
ask-how =
    Just reply to this email. Below each question’s levels, put the number of the one that fits after the colon. You can add
    a comma and a reason. On a phone, it may be easier to write at the top: one line for each question, with its code and your number.
ask-else = If you don’t know, write “don’t know”. If a question doesn’t apply to you, write “n/a” and the reason.
ask-sheet =
    The questions are in the attached Excel sheet. Choose a level for each, save the sheet, and reply with the sheet
    attached.
ask-repeat = This is what you said last time. Reply “no changes”, or put a new level after the colon. All levels are below my name.
ask-repeat-sheet = The sheet already has your previous answers. Change only those that no longer hold.
ask-expects-percent = Expected: a percentage from 0 to 100
ask-expects-number = Expected: a number
ask-in-percent = in %
ask-in-figures = a number
ask-in-words = in words
ask-optional = optional
ask-last-time = Last time: { $answer }
ask-answer-again = This may have changed, so please don’t leave it empty.
ask-member = Open the attached file with Muster, and your questions appear. If it doesn’t open, install the latest Muster.
ask-promise-open = Only those who run reviews read your notes; anyone with access to the reviews, now or later, sees your levels with your name.
ask-promise-blind = Only those who run reviews read your notes; once the answers are in, anyone with access to the reviews, now or later, sees your levels with your name.
ask-promise-interview = Only those who run reviews read my notes; anyone with access to the reviews, now or later, sees your levels with your name.
ask-promise-reports = Reports may quote you but don't say who answered what, though readers may guess in a small group.
ask-promise-tell = Tell { $name } first: “{ $promise }”
ask-thanks = Thank you for taking the time,
ask-reference = Reference for your reply:

# Sentences of requests up to version 0.4. Replies quote them, so they must keep their words.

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
ask-doubt-no-code = It has no reference code, so anyone could have written it
ask-doubt-only-name = It gives the name “{ $name }”, but has no personal code, so anyone could have written it
ask-doubt-shared-code = It has { $name }’s code, which also went to a former facilitator or an old address
ask-doubt-no-address = It has { $name }’s code, but no sender’s address
ask-doubt-unknown-address = It has { $name }’s code, but their address isn’t known
ask-doubt-other-address = It has { $name }’s code, but they were asked at another address: { $address }
ask-doubt-several-senders = It has { $name }’s code, but the email names several senders
ask-doubt-failed-check = It has { $name }’s code, but the email server reports that the sender may be forged (DMARC)
ask-doubt-forwarded = It has { $name }’s code, but was forwarded from { $address }
ask-whose = Whose answers are these?
ask-whose-of = Whose answers are in { $origin }?
ask-other-workspace = It answers a request from another organisation or a removed review, or one that this device hasn’t received yet
ask-which-review = Several reviews are open, and it doesn’t say which one it answers
ask-not-a-guest = Only { $name } can send their answers, from their own Muster. If they can’t, enter these levels under Discuss, with this reply as the reason
ask-removed = { $name } isn’t a member any more
ask-not-open = “{ $review }” isn’t open any more
ask-reason-older = the recorded answer is kept: { $answer }
ask-file-unreadable = { $name } can’t be read: { $why }
ask-file-large = { $name } is too large or too complex to be read completely
ask-file-many = There are more than { $most } replies at once, so { $name } wasn’t read. Import fewer at a time
ask-file-link = { $name } is a link, pipe or device, so it wasn’t read
ask-file-unknown = { $name } isn’t an email, text file or sheet
ask-file-outlook = { $name } can’t be read. Save the email as .eml in Outlook, or copy its text to a .txt file
ask-file-framework = The framework for { $name } isn’t on this device yet
ask-file-sheet = { $name }: { $why }
ask-reminder = { $title }, { $review }: answers are due
ask-reminder-about = Answers expected from: { $names }

ask-title = Ask by email
ask-about = Muster writes the drafts, and you send them from your email app.
ask-nobody = There is no one to write to.
ask-no-open-review = No review is open
ask-address = Email address
ask-address-of = Email address of { $name }
ask-address-change = { $address }: change the address of { $name }
ask-address-wrong = { $name }: this isn’t an email address
ask-opening = Introduction
ask-edit-opening = Edit the text
ask-copy-for = Copy the text for { $name }
ask-open-for = Open the draft for { $name }
ask-way-copy = In the browser
ask-way-new-mail = Apple Mail or other
ask-way-draft = Outlook or Thunderbird
ask-way = Your email app
ask-copied = Text
ask-new-mail-to = New email to { $name }
ask-paste = Text copied
ask-paste-about = It is too long for a link, so paste it into the new email.
ask-attach-sheet = Attach { $name } yourself
ask-not-written = The drafts can’t be written: { $why }
ask-written = The drafts are ready
ask-write-sheets = Save Excel sheets…
ask-folder = Folder for the files
ask-sheet-exists = { $name } already exists in this folder. Choose another folder
ask-sheets-written = The sheets are ready
ask-sheets-written-about = Send each person their sheet. Later, drop the returned sheets on this window.
ask-open-workspace = Open the organisation that this reply belongs to
ask-replies = Replies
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
ask-hello-all = Hello,
ask-people = { $n } people
ask-form-people = { $n ->
    [one] 1 person gets the link
   *[other] { $n } people get the link
}
ask-own-emails = Asked by email, without the form
ask-was-due = Answers were due on { $day }, but I can still use yours.
ask-remind-subject = Reminder: { $subject }
ask-remind-none = I haven’t recorded any answers from you yet, and would still like your view. If you have replied already, please ignore this email.
ask-remind-rest = Thank you for your answers so far. This email has only the questions that are still open.
ask-remind-member = I don’t have all your answers yet. If you have sent them already, they haven’t reached me: please open the attached file with Muster, and email them from there.
ask-remind-member-rest = Thank you for your answers so far. I have some more questions for you: please open the attached file with Muster.
ask-remind-form = I don’t have all your answers yet, and would still like your view. If you have completed the form in the meantime, thank you, and please ignore this email.
ask-result-subject = { $title }, { $review }: thank you, and the result
ask-result-subject-plan = { $title }, { $review }: the result, and who does what
ask-result-intro = Our review “{ $title }”, { $review }, is finished. Thank you to everyone who answered. This is the result:
ask-result-tiers = The tiers, from lowest to highest: { $tiers }.
ask-result-findings = What needs attention first:
ask-result-owners = This is who does what. Please look for your name, and tell me if an action or a date doesn’t work for you.
ask-result-unowned = No owner yet
ask-result-more = - and { $n } more
ask-result-closing = Kind regards,
ask-result-early = There is no final result to share yet
ask-result-early-remedy = End collecting and finish the review first
ask-result-offer = Tell everyone…
ask-result-about = The email gives the result, and each owner’s actions and dates. Read it before you send it.
ask-relay-about = The email carries the change in a sync file. Muster asks each person before it uses a new relay.
ask-relay-subject = { $name }: Muster's relay has changed
ask-relay-body =
    The relay through which our team connects has changed. Please open the attached file in Muster, and allow the relay if
    Muster asks, so that your computer stays in sync.
ask-result-outside = Only members get this email. Please tell these owners yourself: { $names }
ask-state-drafted = Draft not opened
ask-state-opened = Not marked as sent
ask-state-asked = Asked
ask-state-reminded = Reminded
ask-state-bounced = Bounced
ask-state-away = Away
ask-state-declined = Declined
ask-state-thanked = Told the result
ask-state-to-check = Replied · to be checked
ask-state-note = Mark { $name } as “{ $state }”
ask-state-undo = Undo “{ $state }”
ask-again = Ask again
ask-not-opened-remedy = Under Options, choose “In the browser” to copy the email instead.
ask-link-long = There are too many addresses for a link
ask-copy-address = Copy the address
ask-copy-addresses = Copy the addresses for Bcc
ask-copy-subject = Copy the subject
ask-form-title = Ask with your company’s form
ask-form-instead = Use your company’s form instead
ask-form-by-mail = Ask by email instead
ask-form-vouches = The form’s provider stores the answers. The form, not Muster, verifies who answered.
ask-form-tool = Form tool
ask-form-save = Save the questions…
ask-form-saved = The questions are in { $name }
ask-form-link = Link to the form
ask-form-microsoft = In Microsoft Forms, choose Quick import, upload the file as a form, and check the result. “Collect responses” has the link.
ask-form-google = Paste the text of the file into a new project at script.google.com, save it, and choose Run. The log then shows the link.
ask-form-limesurvey = In LimeSurvey, create a survey by importing the file, and activate it. Its overview has the link.
ask-form-unsaved = Save the questions for the form first
ask-form-lacks = The form is missing questions for { $name }. Save the questions again
ask-form-no-link = The email needs the form’s link, beginning with https://
ask-form-editor-link = This link is for editing the form. Use the one for filling it in
ask-form-nobody = No one has questions to answer in a form
ask-form-extension = The file name must end in .{ $extension }
ask-form-long = The form would have { $n } fields, and Microsoft Forms allows { $most }
ask-form-long-remedy = Leave some questions out, or choose another tool
ask-form-subject = { $title }, { $review }: your view
ask-form-here = Please answer in this form, and enter the address this email was sent to:
ask-form-sections = Answer only the section that is listed with your name:
ask-form-readers = Your answers are stored in { $tool }, where its operator and those who manage the form can read them. They are then copied to Muster, where the following applies.
ask-form-how = Choose the level that fits today. If a question doesn’t apply, give the reason in its comment.
ask-form-own-section = Answer only the section that the email names for you.
ask-form-you = About you
ask-form-address = Your email address
ask-form-section = Your section
ask-result-plan = { $n ->
    [0] Our plan has no open actions at present.
    [one] We plan to do this:
   *[other] We plan to do the following:
}
ask-no-program = No email app opened the draft
ask-sheets-title = Ask with Excel sheets
ask-open-again = Open again: { $name }
ask-mail-to = Email to { $name }
ask-options = Options
ask-calendar = Add the due date to my calendar
ask-form-save-again = Save the questions again…
ask-state-decline = Mark as declined
ask-file-damaged = { $name } is damaged. Save the email again, or paste its text
ask-result-attached = P.S. The attached file opens the full result in Muster.
ask-promise-drafts = Until you send your answers, others see only how many you have given.
ask-last-level = last time { $level }
ask-repeat-member = Your previous answers are filled in. Change only those that no longer hold.
ask-update-about = The email asks them to install the new version. Their work is kept.
ask-update-subject = { $name }: please update Muster
ask-update-body = I have updated Muster, and your version can't sync with mine. Please install the new one, and start it once.
ask-update-kept = All that you have entered is kept, also what you haven't sent yet.
ask-new-computer = If you have a new computer, reply to this email, and I will invite it.
ask-form-stop = End of { $section }. If that was your section, stop here, and send the form with the button at the bottom.
