# page: the web page on which people without Muster answer

page-hello = Hello { $name }.
page-about = Choose the level that fits today. You can leave questions open.
page-private = Your answers are encrypted on this device for { $names }.
page-name = Your name
page-name-missing = Enter your name, so that your answers can be told from others.
page-name-uses-muster = { $name } answers with Muster. Send the answers there, or enter another name.
page-name-similar = Are you one of these people?
page-name-new = No, I’m another person
page-dont-know = I don’t know
page-not-applicable = Doesn’t apply
page-note = Comment (optional)
page-reason = Why doesn’t it apply?
page-reason-missing = Say in a few words why it doesn’t apply.
page-number-wrong = This isn’t a number that fits here.
page-clear = Clear this answer
page-same = Same as last time
page-same-all = All as last time ({ $n })
page-progress = { $answered } of { $all } answered
page-next = Next question
page-finish = Finish
page-finish-title = Send your answers
page-all-answered = You have answered all required questions.
page-some-open = { $open } of { $all } questions are open. You can send them another day.
page-encrypt = Encrypt answers
page-send-title = Send this text back
page-send-about =
    Paste it into your reply to the message that brought you here, or save it and attach the file. Only { $names } can
    open it.
page-copy = Copy text
page-save = Save as file
page-text = Encrypted answers
page-copied = Copied. Paste it into your reply.
page-copy-yourself = The browser doesn’t allow this. Select the text below and copy it.
page-code-title = Code of your answers
page-code-about = Keep it. The facilitator's record shows the same code if nobody changed your answers.
page-file-damaged = the encrypted answers are damaged or incomplete; ask for them again
page-file-other-devices = the answers are encrypted for other devices; ask another facilitator to import them
page-file-incomplete = the encrypted text is incomplete; ask for it again, from its first line to its last
page-file-newer = the page was made by a newer version of Muster
page-file-other-review = the answers belong to a review that isn’t in this organisation
