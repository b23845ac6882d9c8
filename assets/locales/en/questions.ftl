# questions

questions-all = All questions
questions-none = No questions
questions-count = { $n ->
    [one] 1 question
   *[other] { $n } questions
}
questions-minutes = { $n } min
questions-hours = { $n } h
questions-leave-out-title = Leave out questions
questions-leave-out-means = They are neither asked nor scored, in this review and later ones. The report names them with your reason.
questions-leave-out = Leave out
questions-find = Find a question
questions-tick-first = Tick a question first
questions-ticked = Ticked: { $names }
questions-reason = Reason
questions-reason-hint = We have no premises of our own
questions-no-reason = Give a reason for the report
questions-indispensable = The framework requires “{ $title }”
questions-empty-dimension = A result needs at least one question in “{ $title }”
questions-ask-again = Ask again
questions-is-left-out = left out
questions-part-left-out = the selection of questions
questions-left-out-because = Left out: { $names } ({ $reason }).
questions-left-out-reason = Left out: { $reason }
questions-out-of-scope = out of scope in the imported file
questions-area-management = Management
questions-area-finance = Finance
questions-area-hr = HR
questions-area-it = IT
questions-area-facilities = Facilities
questions-area-security = Security
questions-area-other = Other
questions-area-operations = Operations
