# dropped

dropped-no-use = { $n ->
    [one] { $name } can't be used here
   *[other] These files can't be used here: { $name }
}
dropped-no-use-many = These files can't be used here: { $names } and { $n } more
dropped-waiting = { $n ->
    [one] One more file opens after this one
   *[other] { $n } more files open after this one
}
dropped-takes-answer = A sync file, or evidence for the current answer
dropped-takes-join = A sync file or an invitation
dropped-takes-welcome = A table, a sync file or an invitation (.muster-ticket)
dropped-takes-home = A sync file, an invitation (.muster-ticket), or a framework to import
dropped-takes-frameworks = A sync file or a framework to import
dropped-takes-bundle = Drop a sync file, a join request or replies here; drop evidence on My answers
dropped-takes-plan = Drop a list of actions, replies or a sync file here
dropped-let-go = Drop the file here
