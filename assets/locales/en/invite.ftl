# Invite: for whom, the ticket, invitations that stand.

invite-saved = Invitation saved to { $path }
invite-saved-about = Give this file only to those you invite
invite-way-question = How should Muster sync?
invite-being-made = Preparing the invitation
invite-letter = Invitation
invite-letter-open = Start Muster, choose “I was invited”, and paste this whole text.
invite-letter-folder = If you can, sync the shared folder “{ $name }” to your computer first.
invite-letter-command = On the command line: muster join FILE
invite-letter-secret = Don't forward this invitation: anyone who has it can use it in your place.
invite-ready = { $n ->
    [0] No invitation was made
    [one] The invitation is ready
   *[other] { $n } invitations are ready
    }
invite-done = Done
invite-write-mail = Write email
invite-letter-subject = Invitation: security review of { $workspace }
invite-letter-get =
    You answer in Muster, a desktop app that needs no account. If you don't have it, ask your IT department
    or reply to this message to get it.

invite-revoked = withdrawn
invite-used = used
invite-expired = expired on { $day }
invite-ticket-expired = This invitation has expired.
invite-awaiting-admission = Waiting to be accepted, possibly with answers: { $names }
invite-outstanding = Invited, but not joined yet: { $names }
invite-share-folder = Share the folder “{ $name }” with them too.
invite-reply-by-file = Sync is off, so they reply by email.
invite-draft-created = Draft created
invite-compare = You compare six words before you accept them.
invite-own-device = Open it on your other device. Anyone who has it can act as you.
invite-letter-attached = Open the attached file with Muster. Or choose “I was invited” there, and paste this whole text.
invite-letter-get-at = You answer in Muster, a desktop app that needs no account. If you don't have it, get it here: { $url }
