# How a workspace stands with others, and how far the network reaches.

state-saved = Saved here
state-receiving = Receiving changes, { $n } to go
state-saving = Saving
state-read-only = Read-only: { $why }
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
state-same-result = Same result on { $n } of { $of } devices
state-up-to-date = { $n } of { $of } devices up to date
state-last-synced = Last synced { $day }
state-device-same = Same result
state-device-current = Up to date
state-device-lacks-files = Attachments are missing
state-device-unconfirmed = Not confirmed yet
state-route-here = This computer
state-route-direct = Direct
state-route-relay = Through a relay
state-route-folder = Shared folder
state-route-none = Not connected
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
state-mode-lan = This network
state-mode-lan-means = For people in the same office.
state-mode-relay = Own relay
state-mode-relay-means = If your organisation runs one.
state-mode-public = Public relays
state-mode-public-means = Run by the company n0, with no guarantee. They see addresses, never the content.
state-mode-loopback = This machine
state-switches = Sync
state-direct = Directly, wherever they are
state-direct-lan = Directly, on this network only
state-direct-means = A public relay helps your computers find each other; it sees their addresses, never the content.
state-direct-options = Own relay or this network only
state-direct-continue = Continue
state-direct-save = Use for everyone
state-direct-change = Change
state-direct-change-name = Change how devices connect
state-direct-change-means =
    If you choose another relay, the old one stays in use for 30 days. Without a relay, offline colleagues get this change
    by folder, by file or on your network.
state-direct-off-means = Devices then sync only by folder or file. That is also how they learn that you turned it back on.
state-with-no-relay = Without a relay
state-with-public = With a public relay
state-with-relay = With the relay { $url }
state-move-until = The old relay stays in use until { $day }.
state-move-end = Turn off now
state-move-end-title = Turn off the old relay for everyone?
state-move-end-means = Colleagues who still use it then need the change by email. Open invitations have to be sent again.
state-move-email = Email the change
state-move-pending = Not everyone has the relay change
state-move-members = { $n ->
    [one] { $names } hasn't moved to the new relay yet.
   *[other] { $names } haven't moved to the new relay yet.
}
state-move-invited = { $n ->
    [one] The invitation for { $names } leads to the old relay; a new invitation leads to the new one.
   *[other] The invitations for { $names } lead to the old relay; new invitations lead to the new one.
}
state-folder-switch = Also through a shared folder
state-folder-switch-means = For people who are never online together.
state-folder-off-means = All devices stop using the shared folder. Its files stay.
state-turn-off-title = Turn this off for everyone?
state-turn-off = Turn off
state-ask-folder = Your team syncs through the shared folder “{ $name }”.
state-ask-public = Your team connects through a public relay. It sees your computer's address, never the content.
state-ask-relay = Your team connects through the relay { $url }. It sees your computer's address, never the content.
state-ask-locate = Locate the folder
state-ask-allow = Allow on this computer
state-ask-decline = Don't use it here
state-relay-learns = They see this device's IP address, and when and with which devices it syncs, but never the content.
state-public-relays = The company n0 runs the public relays in America, Europe and Asia, without a guarantee.
state-open-relay =
    The address begins with http: an eavesdropper can read the token, but not the synced data. Outside your own network,
    use https.
state-relay-connecting = Connecting to the relay…
state-relay-connected = Online: the relay is connected
state-switch-on = An owner can turn it on under Sync and backup
state-join-again = Join it with an invitation. A backup or a handover opens with its recovery code
state-stays-readable = Saved data stays readable
state-muster-file = Choose a file created by Muster
state-bundle-words = Enter the passphrase it was created with
state-bundle-smaller = Save a file for one person, from their row on Collect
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

state-folder-moved = shared folder has moved
state-backup-emptied = backup had lost files
state-uncollected = answers not picked up
state-silent = { $n ->
    [one] no updates from { $n } person
   *[other] no updates from { $n } people
}
state-copy-online = A copy is online too
state-copy-online-means = Another computer uses a copy of this device's data. Quit Muster there. If it isn't yours, ask an owner to remove this device.
state-undo-people = adding people
state-direct-suggested = Your IT department's relay { $url } helps your computers find each other; it sees their addresses, never the content.
state-direct-lan-only = This computer may not use a public relay, so it syncs only on the local network.
state-token-members = { $n ->
    [one] { $names } doesn't have the relay's new token yet.
   *[other] { $names } don't have the relay's new token yet.
}
state-token-invited = Invite { $names } again: earlier invitations have the old token.
