# people

people-under-way = A sync is in progress
people-sync-now = Sync now
people-backup = Backup
people-status-damage = Damaged data was found
people-status-check-device = Check a new device
people-status-key-pending = New key not confirmed yet
people-status-network-problem = Network problem
people-recorded-by = recorded by { $names }
people-recorded-by-any = answers through a facilitator
people-words-about = Read them to each other. If they match, the connection isn't intercepted.
people-words = Verification words: { $words }
people-accept = Accept
people-folder-copy-steps = Copy instructions for them
people-folder-steps = Instructions
people-folder-choose-shared = Choose the shared folder
people-folder-choose-backup = Choose the backup folder
people-folder-choosing = The folder dialog is open
people-folder-adding = Setting up the folder “{ $name }”
people-folder-syncing = Syncing with the folder
people-folder-nothing-new = Nothing new in the folder
people-folder-moved = { $n ->
    [one] Folder: { $n } change received, { $sent } sent
   *[other] Folder: { $n } changes received, { $sent } sent
}
people-folder-shared = Shared folder
people-folder-locate = Choose the folder again
people-folder-retry = Try again
people-folder-show-name = Show “{ $name }” in the file manager
people-folder-skipped = { $n ->
    [one] { $n } file was skipped
   *[other] { $n } files were skipped
}
people-folder-skipped-more = and { $n } more
people-folder-remove-name = Stop using “{ $name }”
people-folder-remove = Stop using it
people-write-bundle = Save as a file
people-address-none = This device has no address yet
people-address-here = This device
people-copy-address = Copy address
people-address = Address
people-address-other = Address of another device
people-address-hint = As shown on that device. Use it if the two can't find each other
people-address-wrong = This address is invalid
people-connect = Connect

people-left = left on { $day }
people-removed = removed by { $by } on { $day }
people-stranded-gone = { $by } created it and is no longer a member
people-here = here
people-online = online
people-online-way = online, { $way }
people-seen = last seen { $ago }
people-never = never seen by this device
people-without-device = has no device
people-has-everything = Has everything
people-has-lacks = { $n ->
    [one] Missing { $n } of your changes
   *[other] Missing { $n } of your changes
}
people-has-unknown = Sync status unknown
people-has-gone = No longer a member
people-device-here = this device
people-device-has-everything = { $there }, has everything
people-unreachable-off = The network is off, so no other device can reach this one.
people-unreachable-loopback = Only programs on this machine can reach this device.
people-unreachable-none = This device isn't on a network, so no other device can reach it.
people-unreachable-relay = The relay isn't connected, so only devices on this network can reach this one.

people-way-this-machine = this machine
people-way-same-network = same network
people-way-direct = direct
people-way-relay = relay

people-code = Recovery code
people-code-hint = 28 letters and digits in groups of four
people-code-first = Enter the code first
people-role-first = Choose a role first

people-less = Show less about { $name }
people-more = Show more about { $name }
people-revoke-name = Remove { $device } of { $name }
people-add-device = Add my other device
people-device = Device
people-mail-of = Address for requests to { $name }
people-mail-save = Save the address of { $name }
people-name-now = Current name
people-sync = Sync
people-rename = Rename
people-device-invited = Invited, valid until { $day }

people-deed-role = Change role
people-deed-leave = Leave
people-deed-remove = Remove
people-deed-revoke = Remove
people-deed-back = Invite again
people-deed-take-over = Invite to use Muster
people-role-already = The current role
people-role-title-me = Change your role?
people-role-title = Change { $name }’s role?
people-role-follows = They keep what they could already read.
people-role-button = Assign this role
people-leave-title = Leave “{ $name }”?
people-leave-button = Leave now
people-remove-title = Remove { $name }?
people-remove-means = They get nothing new, but keep what they already have.
people-remove-guest-means = Finished reviews stay as they are.
people-keep-answers = Keep their answers
people-take-out = Exclude them
people-deed-exclude-only = Exclude answers
people-exclude-title = Exclude { $name }’s answers?
people-remove-button = Remove { $name }
people-revoke-title-me = Remove your device “{ $device }”?
people-revoke-title = Remove “{ $device }” of { $name }?
people-revoke-means = This can't be undone.
people-syncing-first = Syncing with the other devices first
people-unsynced = Changes that aren't synced may not count
people-step-left = One step left
people-details = Details
people-revoke-button = Remove now
people-back-title = Invite { $name } again?
people-back-means = For a member who lost every device: { $name } returns with the same identity and all their answers.
people-back-words = Anyone with the invitation can ask to join as { $name }. You compare six words before you accept.
people-back-once = The invitation is valid for 7 days and one use.
people-back-marked = Signatures from that computer say who added it, unless { $name } approves it on another.
people-back-button = Create the invitation
people-recover-means = The code makes you an owner and opens all answers. All members can see who is an owner.
people-replace-code-title = Create a new recovery code?
people-replace-code-means = The old code then opens only earlier copies.
people-replace-code-button = Create a new code
people-waiting = Waiting for you
people-waiting-approve = Approve
people-waiting-words = Accept only if their device shows:
people-waiting-late = Answered “{ $review }” after collecting ended.
people-waiting-work = Their work arrived after a removal or a role change.
people-waiting-guest = Asks to answer in Muster.
people-waiting-device = Asks to add a device.
people-waiting-role = Asks to join as { $role }.
people-waiting-withdrawn = The invitation for { $name } was withdrawn, or comes from a device that was removed.
people-waiting-used = The invitation for { $name } was already used, so it may have been forwarded.
people-waiting-other-name = The invitation was for { $name }.
people-waiting-namesake = A member already has this name.
people-waiting-stale = The invitation is more than 60 days old.
people-waiting-inviter = Invited by { $name }.
people-waiting-decline = Decline
people-waiting-show = Show
people-old-computer = Is { $name }'s earlier computer, “{ $device }”, gone?
people-old-computer-means = If it was replaced, lost or wiped, remove it, so that it gets no new answers.
people-old-computer-gone = It's gone
people-old-computer-kept = Still in use
people-deed-new-computer = Invite a new computer
people-new-computer-title = Invite { $name }'s new computer?
people-new-computer-means = { $name } keeps their earlier answers. Once you have accepted it, Muster asks whether the old computer is gone.
