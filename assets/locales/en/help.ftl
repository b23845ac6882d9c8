# What each page is for, and its keys. The manual prints these in English.

help-welcome = Find your tier alone or with others, accept an invitation, or look at an example. Nothing here uses the network.
help-home = Your next step, everything that is due, and all organisations on this device. They share no data.
help-join = Paste your invitation, or open its file.
help-overview = Add people, choose how and what each of them answers, and see who is still missing. Then end collecting. A person's row has their devices and role.
help-new-review = Choose the framework and start. Questions, due date and visibility are under “More”.
help-answer = Your questions. Each level is a statement: choose the one that is true today. Answers are saved as you go.
help-agree = Decide the questions whose answers are far apart or decide a tier. You can record who disagrees.
help-conflicts = Values that were edited on two devices at once. All versions are kept until one is chosen.
help-results = The board summary. Edit its text and findings, share it as a file, and finish the review.
help-plan = The findings with their actions, and your routines. Click a value to change it.
help-settings = Appearance, and your name and logo for reports. They apply to this device only.

help-key-up-down = Up Down
help-key-enter = Enter

help-answer-key-digit = Choose a level
help-answer-key-zero = Don't know
help-answer-key-n = Not applicable
help-answer-key-basis = Claimed, documented, tested
help-answer-key-c = Write a note
help-answer-key-v = Add evidence or attach a file
help-answer-key-m = Mark for later
help-answer-key-y = Confirm: same as last time
help-answer-key-f = Show or hide the list of questions
help-answer-key-enter = Next question

help-agree-key-digit = Choose the agreed level
help-agree-key-n = Not applicable
help-agree-key-l = Leave undecided
help-agree-key-record = Record and continue
help-agree-key-s = Skip for now
help-agree-key-f = Full screen
help-agree-key-h = Show or hide names
help-agree-key-arrows = Previous or next question

help-plan-key-n = Add an action
