# room: phones answer during a meeting

room-title = The room
room-about =
    People scan a code with their phone and answer there, without installing anything. You let new names in and see how
    far everyone is. Then you end collecting and look at the answers together.
room-network =
    The phones must be on the same network as this computer. Their answers are encrypted. The page itself is not, so
    an attacker on this network could replace it.
    If phones can’t open the page, allow Muster in this computer’s firewall (on a Mac also under Local Network).
room-start = Let phones in
room-starting = Preparing the page
room-failed = Phones can’t reach this computer
room-no-review = Phones can answer once a review is open.
room-why-not-network = The network is switched off
room-code = QR code of the page
room-scan = Scan the code or type the address
room-only-here = The network is set to “This machine”, so phones can’t reach this address.
room-reveal = End collecting
room-end = Close the room
room-end-hint = The answers stay. If you open the room again, phones continue where they were.
room-empty = No phone has joined yet
room-finished = { $done } of { $all } finished
room-all-answers = All answers
room-waiting = { $n ->
    [one] 1 phone is waiting
   *[other] { $n } phones are waiting
}
room-admit = Let in
room-admit-name = Let { $name } in
room-admit-all = Let all in
room-admit-all-hint = Except phones that ask for a name in use
room-turn-away = Turn { $name } away
room-turn-away-all = Turn all away
room-remove = Remove { $name } and their answers
room-reason-new = new name
room-reason-other-phone = takes over from another phone
room-reason-has-answers = could replace earlier answers
room-reason-shared-address = several names from one network address

# The page on a phone

room-phone-who = Who are you?
room-phone-not-listed = Not in the list? Enter your name
room-phone-join = Continue
room-phone-bad-name = This name can’t be used. Enter your first and last name.
room-phone-removed = { $name } no longer takes part. Ask the facilitator.
room-phone-turned-away = The facilitator didn’t let this phone in as { $name }.
room-phone-same-person = Same person?
room-phone-name-used = Another phone already uses the name { $name }.
room-phone-same-yes = Yes, continue on this phone
room-phone-longer-name = Add your last name or team, so that the two of you can be told apart.
room-phone-waiting = One moment
room-phone-waiting-about = The facilitator has to let you in as { $name }. This page then continues by itself.
room-phone-busy = Many phones are waiting. This page tries again by itself.
room-phone-connecting = Connecting…
room-phone-other-name = Choose another name
room-phone-position = { $number } of { $all }
room-phone-back = Back
room-phone-next = Next
room-phone-skip = Skip
room-phone-comment = Comment
room-phone-guidance = Hint
room-phone-clear = Clear
room-phone-close = Done
room-phone-saving = Sending…
room-phone-saved = Recorded
room-phone-not-saved = Not recorded
room-phone-offline = No connection
room-phone-offline-about = The room can’t be reached or is closed. This page keeps your answers and tries again by itself.
room-phone-elsewhere = You have answered this elsewhere. A choice here replaces that answer.
room-phone-refused = This answer wasn’t accepted. Please change it.
room-phone-overview = Your answers
room-phone-recorded-count = Answers recorded: { $n }.
room-phone-unsent-count = Changes not yet recorded: { $n }. Keep this page open.
room-phone-lost-count = Changes that weren’t recorded in time: { $n }. Tell the facilitator if they matter.
room-phone-go-on = Go to the next open question
room-phone-finish = Finish without the rest
room-phone-done = Thank you, your answers are recorded
room-phone-done-about = You can change them until collecting ends.
room-phone-ended = Collecting has ended
room-phone-ended-about = Answers can no longer be given or changed here.
