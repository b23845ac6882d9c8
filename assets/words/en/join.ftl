# Join: a ticket, where it leads, and the way in.

join-title = Accept an invitation
join-subtitle = Paste the invitation that you received, or open its file.
join-asking = Contacting the inviter's device
join-ticket = Invitation
join-ticket-hint = Paste the whole message here
join-file-instead = Join by file instead
join-by-network = This invitation works over the network
join-network-instead = Join over the network instead
join-other-file = Choose another file, or paste the invitation
join-try-again = Try again
join-look = Continue
join-open-file = Open a file
join-open-title = Open an invitation
join-look-about = Muster asks the inviter's computer what you are invited to. Your name isn't sent yet.
join-member = You have already joined { $name } on this device
join-not-used = You don't need the invitation any more.
join-open = Open { $name }
join-leads-to = You are invited to
join-invited-by = Invited by
join-role = You join as
join-answers = You answer
join-me = Your name
join-me-hint = Shown to other members
join-name-first = Enter your name first
join-joining = Joining
join-join = Join
join-join-name = Join this organisation
join-joining-about = Joining and downloading the organisation's data
join-they-see = They see your name, and these words:
join-compare = Read the words to each other. If they match, the connection is secure.
join-being-asked = Sending the request
join-ask-again = Ask again
join-stop = Stop waiting
join-asks-itself = Muster keeps trying while this page is open. If you close Muster, paste the invitation again.

join-no-host = This invitation works by file
join-at-once = No approval is needed.
join-owner-first = An owner must approve your request.
join-compare-now =
    The approving owner sees the same words. Read them to each other: if they match, the connection is secure.
join-waits = Waiting for an owner to admit you
join-waits-in = Waiting for an owner of { $workspace } to admit you
join-waits-for = Waiting for { $inviter } or another owner to admit you
join-waits-for-in = Waiting for { $inviter } or another owner of { $workspace } to admit you
join-as-observer = Observer: reads results once collecting has ended
join-as-respondent = Respondent: answers their own dimensions
join-as-facilitator = Facilitator: assigns dimensions, ends collecting and finishes reviews
join-as-owner = Owner: manages members and everything else
join-folder-title = Your team uses the shared folder “{ $name }”
join-folder-about =
    The folder has to be on this computer. If it was shared with you in OneDrive, SharePoint, Google Drive or Dropbox,
    accept it there first, and add it to your synced files.
join-folder-found = Muster found it on this computer:
join-folder-choose = Choose the folder “{ $name }”
join-folder-choose-it = Choose the folder
join-folder-another = Choose another folder
join-folder-decline = Join without the folder
join-folder-return = Join through the folder “{ $name }”
join-folder-waiting = Waiting to be admitted
join-folder-request = Request to join
join-folder-asked =
    Your request was put into the folder “{ $name }” { $ago }. It is answered when a colleague next opens Muster, which
    may take a day.
join-folder-may-close = You can close Muster. It continues the next time you open it.
join-folder-words = If an owner has to approve you, they see the same words and may ask you to read them out:
join-folder-missing-remedy = Connect its drive or start its sync program. If it was moved, stop waiting and use the invitation again.
join-folder-start-again = Start again
join-folder-other-ticket = Use another invitation
join-folder-cancel-title = Cancel your request?
join-folder-cancel-means = Muster takes it out of the folder. You can ask again later with the same invitation, on this computer.
join-folder-cancel-not = Keep waiting
join-folder-cancel = Cancel the request
join-done = You joined “{ $name }”
join-done-as = You joined “{ $name }” as { $role }
join-done-waiting = An owner must admit you first. Your words are: { $words }
join-done-network = So that your answers reach the others, Muster may use this network for this organisation from now on
join-done-folder = The team also uses the shared folder “{ $name }”. Add it if you can open it
join-done-other-name = The invitation is for a further device of { $me }; the name { $typed } isn't used
join-through-relay = The invitation leads through the inviter's own relay, { $url }
join-through-public = The invitation leads through the public relays of the company number 0

join-file = Join by file
join-file-about = Send a request file to the person who invited you. Then open the file that they send back.
join-file-write = Save request file
join-file-working = Preparing the file
join-file-request = Your request is ready
join-file-request-about = Send the file to the person who invited you. To join, drop the file that they send back on this window.
join-file-open = Answer a request file
join-file-open-title = Open a request file
join-file-answer = { $name } is admitted
join-file-answer-about = Send them the bundle. Only their device can open it, and they join by importing it.
join-file-check = Their device shows the same words. If they differ, remove the device under Collect.
join-file-waits = { $name } asks to join
