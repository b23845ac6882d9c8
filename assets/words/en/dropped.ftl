# dropped

dropped-no-use = { $name } can't be used here
dropped-only-first = Only the first file was used; { $n } more ignored
dropped-one-by-one = Drop them one at a time
dropped-takes-answer = A bundle to import, or a file as evidence for the current answer
dropped-takes-join = A bundle to import, or an invitation to join with
dropped-takes-welcome = A bundle to import, or an invitation (.muster-ticket) to join with
dropped-takes-home = A bundle, an invitation (.muster-ticket), or a framework to import
dropped-takes-frameworks = A bundle or a framework to import
dropped-takes-bundle = Drop a bundle, a join request or guest replies here; drop evidence on the Answer page
dropped-takes-plan = Drop a list of actions, replies or a bundle here
dropped-let-go = Drop the file here
