# The next step: its button, and the headline that says why it is next.

step-decide = Decide on { $name }
step-invite = { $n ->
    [one] Send 1 invitation
   *[other] Send { $n } invitations
}
step-conflicts = Choose what counts
step-email = Email my answers
step-owners = Choose owners
step-tell = Tell everyone
step-own-actions = See my actions
step-why-late = { $name } answered after collecting had ended
step-why-decide = { $name } is waiting for your decision
step-why-replies = A reply needs your check
step-why-conflicts = Two changes contradict each other
step-why-merge = The review was started twice
step-why-imported = The earlier review is imported
step-why-next-review = The next review is due
step-why-people = No colleague is in the review yet
step-why-knowledge = Too little is known for a result
step-why-ask = { $n ->
    [one] 1 person hasn't been asked yet
   *[other] { $n } people haven't been asked yet
}
step-why-answer = You have questions to answer
step-why-send = Your answers aren't sent yet
step-why-email = Your answers haven't arrived
step-why-interview = The interview with { $name } is still to do
step-why-remind = { $n ->
    [one] 1 person hasn't finished answering
   *[other] { $n } people haven't finished answering
}
step-why-remind-invited = { $n ->
    [one] 1 invited person hasn't joined
   *[other] { $n } invited people haven't joined
}
step-why-wait = { $n ->
    [one] Waiting for 1 person until { $day }
   *[other] Waiting for { $n } people until { $day }
}
step-why-others-until = Answers are collected until { $day }
step-why-others = Waiting for the others
step-why-end = { $n ->
    [0] Everyone has answered
    [one] Time is up, and 1 person hasn't answered
   *[other] Time is up, and { $n } people haven't answered
}
step-why-rate = The result needs a rating for “{ $title }”
step-why-discuss = { $n ->
    [one] A question needs a decision
   *[other] Some questions need a decision
}
step-why-finish = The result is ready to sign
step-why-sign = You are asked to sign the result
step-why-owners = Open work needs an owner
step-why-tell = Not everyone has been told the result and their actions
step-why-status = Planned work is overdue
step-why-share = The result and today's plan are ready to share
step-why-own-actions = { $n ->
    [one] You own 1 action
   *[other] You own { $n } actions
}
step-why-result = The result is in
step-last-rated = last rated in { $month }
step-confirm = Confirm the fix
step-why-confirm = Reported done: { $title }
