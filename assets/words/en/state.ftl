# How a workspace stands with others, and how far the network reaches.

state-saved = Saved here
state-saving = Saving
state-read-only = Read-only: { $why }
state-nobody-else = no other devices yet
state-own-devices = only your own devices
state-network-off = network off
state-nobody-connected = nobody connected
state-folder-current = shared folder up to date
state-folder-behind = goes to the shared folder within 5 minutes
state-folder-problem = shared folder unavailable
state-folder-skipped = { $n ->
    [one] { $state } ({ $n } file skipped)
   *[other] { $state } ({ $n } files skipped)
}
state-go-out-later = { $n ->
    [one] { $n } change will be sent later
   *[other] { $n } changes will be sent later
}
state-only-here = { $n ->
    [one] { $n } change only here
   *[other] { $n } changes only here
}
state-seen-today = { $of ->
    [one] { $seen } of { $of } other seen today
   *[other] { $seen } of { $of } others seen today
}
state-everybody-has = everybody has everything
state-one-has = { $name } has everything
state-two-have = { $one } and { $two } have everything
state-some-have = { $name } and { $n } others have everything
state-just-now = just now
state-minutes-ago = { $n ->
    [one] { $n } minute ago
   *[other] { $n } minutes ago
}
state-hours-ago = { $n ->
    [one] { $n } hour ago
   *[other] { $n } hours ago
}
state-days-ago = { $n ->
    [one] { $n } day ago
   *[other] { $n } days ago
}
state-on-day = on { $day }

state-mode-off = Off
state-mode-off-means = no network traffic; folders and files still work
state-mode-lan = This network
state-mode-lan-means = members' devices find each other here, encrypted and without a server
state-mode-relay = Own relay
state-mode-relay-means = devices elsewhere too, through a relay that your organisation runs
state-mode-public = Public relays
state-mode-public-means = devices elsewhere too, through public relays run by n0 (number 0)
state-mode-loopback = This machine
state-mode-loopback-means = programs on this machine only, as set at startup
state-relay-learns =
    The relay operator can see this device's IP address, when it is online, which devices it syncs with through the
    relay (as keys, not names), and how much data it sends. They can't read or alter anything: it is encrypted between
    the devices.
state-public-relays = The public relays in America, Europe and Asia are run by number 0, the maker of the network library, for everyone and without guarantees. Muster contacts all of them to find the nearest.
state-open-relay =
    The address begins with http: an eavesdropper can read the token, but not the synced data. Outside your own network,
    use https.
state-relay-connecting = Connecting to the relay…
state-relay-connected = Online: the relay is connected
state-relay-shared =
    This is the organisation's relay. Members' devices learn of it with their next sync, and move to it if they use an own
    relay.
state-relay-not-shared = Only this device uses this relay. An owner or facilitator can set one for all members.
state-relay-differs = The organisation's relay is { $url }.
state-switch-on = Switch it on under Sync and backup
state-join-otherwise =
    The inviter may be offline or in another network, or a firewall may block Muster. Join with a request file,
    or ask for a new invitation that leads through a shared folder or a relay
state-join-again = Join it with an invitation. If this is your backup, or was handed over with a code, choose Restore a backup on the Welcome page
state-stays-readable = Saved data stays readable
state-muster-file = Choose a file created by Muster
state-bundle-words = Enter the passphrase it was created with
state-bundle-smaller = Write a bundle with only what the recipient lacks
state-bundle-elsewhere = Open the organisation it belongs to, then choose it there
state-undo-my-answer = my answer
state-undo-my-answers = my { $n } answers
state-undo-answers-of = { $n ->
    [one] an answer of { $name }
   *[other] { $n } answers of { $name }
}
state-undo-answers-of-several = the answers of several people
state-undo-assignment = an assignment
state-undo-asked-to-sign = who is asked to sign
state-undo-role = a role
state-undo-invitation = an invitation
state-undo-name = the name “{ $name }”
state-undo-due = the due date
state-undo-removed-review = the removal of a review
state-undo-restored-review = the restoration of a review
state-undo-target = a target
state-undo-baseline = the baseline
state-undo-fact = a counted number
state-undo-settings = { $n } settings
state-undo-agreed = an agreed answer
state-undo-agreed-many = { $n } agreed answers
state-undo-plan = a change to the plan
state-undo-action = a new action
state-undo-actions = { $n } new actions
state-undo-field-title = the title of an action
state-undo-field-description = the description of an action
state-undo-field-origin = the origin of an action
state-undo-field-review = the review of an action
state-undo-field-node = the question of an action
state-undo-field-owner = the owner of an action
state-undo-field-due = the due date of an action
state-undo-field-cost = the cost of an action
state-undo-field-status = the status of an action

state-busy = Muster is busy
state-busy-remedy = Try again in a moment; nothing was changed
state-example-not-made = The example was not created
state-start-again = Start Muster again

state-folder-moved = shared folder has moved
state-backup-emptied = backup had lost files
state-uncollected = answers not picked up
state-silent = { $n ->
    [one] no news from { $n } person
   *[other] no news from { $n } people
}
state-copy-online = A copy is online too
state-copy-online-means = Another computer is online with a copy of this device's data, and the two interrupt each other. Quit Muster on one of them. If the copy isn't yours, ask an owner to revoke this device.
