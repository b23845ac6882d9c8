# Advice: what happened, and what to do now. The command line says the same, in English.

advice-report-other = Choose another format
advice-report-formats = Available formats: { $formats }
advice-report-template = Fix the template, or remove it to use Muster's design

advice-no-workspace-remedy = On a new computer, reply to the email and ask for a new invitation. If this is your backup or a handover, restore it with the recovery code: `muster restore PATH`
advice-unopened = This organisation's data can't be opened: { $why }
advice-unopened-remedy = Another program may be using it: try again in a moment
advice-nothing-changed = Nothing was changed
advice-ticket-refused-remedy = Ask for a new invitation
advice-request-refused-remedy = To let them join, create a new invitation for them
advice-network-off-remedy = Turn it on with `muster config sync lan`
advice-other-version = The other device runs an incompatible version of Muster
advice-other-version-remedy = Update Muster on both devices
advice-network-broken-remedy = Your work is saved on this device and will sync when the network is back
advice-network-busy-remedy = Leave it running: it syncs your changes automatically. To sync from here, close it first
advice-data-dir-remedy = Check that it exists and belongs to you, or choose another with --data-dir
advice-read-only-remedy = Saved data is still readable; see `muster doctor`
advice-no-randomness-remedy = Secure keys depend on it. Restart the computer; if the problem persists, do not use it for Muster
advice-stopped-remedy = Start it again

advice-newer-muster = Use a newer version of Muster
advice-bundle-damaged = Copy the file again, or ask for a new one
advice-bundle-too-large = Export only the missing changes: `muster export FILE --for NAME`
advice-bundle-not-for-us = If this device joined only recently, ask for a new file. If it was a member before, it may have been removed: ask an owner
advice-restore-no-copy = This folder contains no organisation data
advice-restore-no-copy-remedy = Choose a backup file, or a copy of Muster’s data folder
advice-restore-incomplete = This file has only the changes one device was missing
advice-restore-incomplete-remedy = Use a file with all changes. Any member can export one
advice-restore-wrong-code = This recovery code doesn’t open this backup
advice-restore-wrong-code-remedy = Check that both belong to the same organisation. A backup opens with the code that was valid when it was made
advice-restore-old-code = This recovery code has been replaced
advice-restore-old-code-remedy = Use the newer code. This one restores only an earlier state, and gives no access to your colleagues’ devices
advice-restore-which-owner = Are you one of the owners ({ $names }), or taking over?
advice-restore-which-owner-remedy = Enter your name as shown here, or tick that you are taking over
advice-restore-already-here = “{ $name }” is already on this device
advice-restore-already-here-remedy = To become an owner here, use the recovery code under Sync and backup, or with `muster restore`
advice-restore-unreachable = The device at this address doesn’t answer
advice-restore-unreachable-remedy =
    It may be offline or on another network, or a firewall may block Muster. Ask your colleague to keep Muster open with
    the network on, or to send you a file
advice-restore-refused = Your colleague’s device refused: { $why }
advice-bundle-no-admission = First import the file sent in reply to your request file
advice-bundle-needs-passphrase = Ask its sender for the passphrase
advice-check-words = Check the passphrase, including case and spaces
advice-longer-words = Use at least ten characters; four or more words work well
advice-bundle-other-workspace = Choose the organisation with --org
advice-report-this = Please report this at { $url }
advice-bug-remedy = Restart Muster and try again

advice-file-not-here = It will arrive when a device that has it connects, or you can ask for a sync file
advice-file-too-large = Attach a link to it, or only the relevant pages
advice-file-over-quota = Attach links, or smaller files
advice-file-damaged = It will be downloaded again from the next device that has it
advice-file-wrong-key = Ask the person who attached it to attach it again
advice-file-full = Free some space, then try again; every answer is saved
advice-file-io-remedy = Check the disk; every answer shown as saved was written to it

advice-io-full = Free some space, then try again
advice-io-path = Check the path and your access permissions
advice-io-in-use = it is open in another program
advice-io-in-use-remedy = Close it there, then try again
advice-store-full = The last change was not saved: the disk is full
advice-store-full-remedy = Free some space, then repeat the change; all earlier changes are saved
advice-store-not-writable = The data folder is read-only
advice-store-not-writable-remedy = Check who owns it and whether its disk is mounted read-only, or use --data-dir
advice-store-damaged = This organisation's log is damaged: { $what }
advice-store-damaged-remedy = Readable data is kept. Sync with another member to restore the rest
advice-store-format = This organisation's data was written by another version of Muster (format { $found })
advice-store-format-remedy = Use that version; this version leaves the data unchanged
advice-store-foreign = The data folder contains a file that doesn't belong to Muster
advice-store-foreign-remedy = Move the file, or choose another folder with --data-dir
advice-store-busy = Another process is still writing to this organisation's data
advice-store-busy-remedy = Try again in a moment. If it persists, close other Muster windows
advice-store-out-of-turn = The last change was not saved: the log was asked to { $what }
advice-store-out-of-turn-remedy = Restart Muster; all earlier changes are saved
advice-store-io = The disk failed: { $why }
advice-store-io-remedy = Check the disk; everything shown as saved was written to it

advice-key-missing = This organisation's key file is missing
advice-key-restore = Restore it from a backup, or ask for an invitation as an additional device
advice-key-damaged = This organisation's key file is damaged
advice-key-newer-remedy = Use that version, or a newer one
advice-key-locked = This organisation's key file is protected by a passphrase
advice-key-locked-remedy =
    Use `--unlock -` and enter the passphrase on standard input, or set MUSTER_PASSPHRASE_FILE to a file that contains
    it
advice-key-wrong-remedy = Check the passphrase, including case and spaces; nothing was changed
advice-key-not-protected-remedy = The file is unchanged
advice-key-taken-remedy = Choose another data folder with --data-dir
advice-key-io-remedy = Check who owns the data folder, and check the disk for errors

advice-ticket-whole = Copy the whole invitation code: one word that begins with muster
advice-ticket-web = Open the address in a browser and copy the invitation from there
advice-ticket-damaged = Copy the whole invitation again, or ask for it as a file
advice-address-whole = Copy the whole line that `muster serve` prints on the other device
advice-address-correct = Correct it, or copy what `muster serve` prints on the other device
advice-relay-ask = Ask the relay's administrator for its address
advice-relay-token = Copy only the token, without spaces
advice-proxy-ask = Ask your IT department for the address of the HTTP proxy. SOCKS and configuration scripts (PAC) don't work
advice-proxy-name = The proxy's name can't be resolved
advice-proxy-silent = The proxy does not answer
advice-proxy-check = Check its address under Settings, or with `muster config proxy URL`. Outside the company, you may need none
advice-proxy-login = The proxy requires a username and password
advice-proxy-login-remedy =
    Enter its address as http://USER:PASSWORD@HOST:PORT under Settings, or with `muster config proxy -`
advice-proxy-refused = The proxy blocks connections to the relay
advice-proxy-refused-remedy = Ask your IT department to allow the relay's address and port. Until then, use a shared folder
advice-relay-name = The relay's name can't be resolved
advice-relay-name-remedy =
    Check its address and your network. If your company has a proxy, enter it under Settings, or with
    `muster config proxy URL`
advice-relay-silent = The relay can't be reached
advice-relay-silent-remedy =
    Check its address, and that it's running and no firewall blocks it. If your company has a proxy, enter it under Settings,
    or with `muster config proxy URL`
advice-relay-other = There is no relay at this address
advice-relay-other-remedy = Check the port, and http or https. A proxy or firewall that inspects traffic has to allow WebSockets
advice-relay-certificate = This computer does not trust the relay's certificate
advice-relay-certificate-remedy =
    Ask your IT department to install your company's root certificate on this computer, and to check the name and date
    of the relay's certificate
advice-relay-version = The relay doesn't accept this version of Muster
advice-relay-version-remedy = Update Muster, or ask the relay's administrator to update it. Email works meanwhile
advice-relay-refused = The relay or a firewall refuses the connection
advice-relay-refused-remedy = Ask your IT department to allow WebSockets to the relay. Email works meanwhile
advice-relay-down = The relay is overloaded or out of order
advice-relay-down-remedy = Muster keeps trying. Email and shared folders work meanwhile
advice-relay-denied = The relay does not accept the token
advice-relay-denied-remedy = Ask the relay's administrator for the token, and enter it together with the relay's address

advice-sync-unfinished = The sync ended before it was complete
advice-sync-unfinished-remedy = Sync again; changes already received are kept
advice-sync-interrupted = The connection was lost before the sync was complete: { $devices }
advice-sync-interrupted-remedy = Make sure Muster is running there, then sync again; changes already received are kept
advice-removal-unreached = No other device could be reached
advice-removal-unsynced-me = { $reason }. Your unsynced changes will not count unless an owner accepts them
advice-removal-unsynced-member = { $reason }. Unsynced changes by { $name } will not count unless an owner accepts them
advice-removal-unsynced-device = { $reason }. Its unsynced changes will not count unless an owner accepts them
advice-disconnect-left = { $who } went offline
advice-disconnect-left-remedy = No action needed: the devices reconnect automatically
advice-disconnect-stranger = { $who } does not recognise this device as a member's
advice-disconnect-stranger-remedy = If you have just joined, wait until their device has synced; otherwise ask an owner
advice-disconnect-removed = { $who } reports that this device was removed from the organisation
advice-disconnect-removed-remedy = Data on this device stays readable. If the removal was a mistake, an owner can invite you back with `muster invite`; `muster join` then shows the next steps
advice-disconnect-flood = { $who } received more data from this device than the protocol allows
advice-disconnect-forged = { $who } received changes that no member signed
advice-disconnect-forged-remedy = Run `muster verify` on this device to check that its log is intact
advice-disconnect-silent = { $who } timed out waiting for this device
advice-disconnect-silent-remedy = No action needed if this computer was asleep; otherwise check the network connection
advice-disconnect-quota = { $who } no longer accepts changes from this device, which has exceeded its quota
advice-disconnect-quota-remedy = Continue on another of your devices, and tell an owner
advice-disconnect-full = { $who } has too many connections right now
advice-disconnect-full-remedy = No action needed: Muster will retry, and other devices pass the changes on
advice-disconnect-garbled = { $who } could not understand a message from this device
advice-disconnect-garbled-remedy = Use the same version of Muster on both devices
advice-disconnect-disk = { $who } can't store anything now
advice-disconnect-disk-remedy = Tell them that their disk is full or failing
advice-disconnect-slow = { $who } disconnected because this device was too slow
advice-disconnect-slow-remedy = No action needed: Muster will retry, and changes already received are kept
advice-disconnect-not-now = { $who } is too busy to handle join requests
advice-disconnect-not-now-remedy = Try again in a few minutes

advice-window-command-line = Start Muster on a desktop, or use the command line: `muster --help` shows the first steps
advice-window-close-others = Close other programs, then try again
advice-demo-failed = { $who }’s device failed: { $why }
advice-demo-busy = The machine may be very busy: try again
advice-demo-empty-dir = Choose an empty folder with --dir

advice-demo-missing = The example requires { $what }, which is missing
advice-demo-unfinished = { $one } and { $other } did not finish syncing
advice-demo-place = { $path } can't be used: { $why }

advice-headline-bundle-foreign = This is not a Muster sync file
advice-headline-bundle-damaged = The file was truncated or altered
advice-headline-bundle-too-large = The file exceeds the size limit
advice-headline-bundle-not-for-us = The file was not made for this device
advice-headline-bundle-device-removed = This device was removed from the organisation and can't open the file
advice-headline-bundle-no-admission = The file does not add this device to its organisation
advice-headline-bundle-needs-passphrase = The file is protected by a passphrase
advice-headline-bundle-wrong-passphrase = The passphrase does not open the file
advice-headline-bundle-weak-passphrase =
    The passphrase is too short: anyone who finds the file can try to guess it
advice-headline-bundle-other-workspace = The file belongs to another organisation
advice-headline-bundle-not-sealed = The file could not be encrypted: { $why }

advice-headline-ticket-empty = There is no invitation in this text
advice-headline-ticket-web-address = This is a web address, not an invitation; an invitation code begins with “muster”
advice-headline-ticket-foreign = This is not an invitation; an invitation code begins with “muster”
advice-headline-ticket-too-long = This is too long for an invitation
advice-headline-ticket-damaged = The invitation is incomplete or mistyped

advice-headline-address-shape = An address looks like ENDPOINT@IP:PORT, as `muster serve` prints it
advice-headline-address-endpoint = The part before the @ is not a device's key of 64 hexadecimal digits
advice-headline-address-socket = “{ $text }” is not an IP address and port, like 192.168.1.20:7300 or [fe80::1]:7300
advice-headline-relay-scheme = A relay address looks like https://relay.example.org
advice-headline-relay-host = The relay address has no host, or an invalid port
advice-headline-relay-path = A relay address must end after the host and port
advice-headline-relay-too-long = The relay address is too long
advice-headline-relay-token = A token is one word of 1 to 200 letters, digits and symbols
advice-headline-proxy = A proxy address looks like http://proxy.example.org:8080
advice-headline-recovery-no-code = This is not a recovery code: a code has 28 letters and digits in groups of four
advice-headline-recovery-mistyped = The recovery code is mistyped

advice-headline-plan-no-title = An action needs a title
advice-headline-plan-bad-title = An action title must be one line of at most { $n } characters
advice-headline-plan-long-text = A description or finding can have at most { $n } characters
advice-headline-plan-bad-name = An action owner must be a member, or a name of at most { $n } characters
advice-headline-plan-comment = A comment can't be empty, and can have at most { $n } characters
advice-headline-plan-no-action = There is no such action
advice-headline-plan-no-place = The framework has no “{ $id }”

advice-headline-report-wrong-format = { $kind ->
    [page] The page can't be saved as { $format }
    [slides] The slides can't be saved as { $format }
    [record] The record can't be saved as { $format }
   *[report] The report can't be saved as { $format }
}
advice-headline-report-form = The report can't be written as { $form }: { $why }
advice-headline-report-template = The template can't be used: { $why }
advice-headline-report-not-signed = The report could not be signed
advice-relay-forbidden = Your IT department doesn't allow this relay
advice-background-forbidden = Your IT department doesn't allow sync in the background
advice-forbidden-remedy = Use email or a shared folder
advice-settings-damaged = Your IT department's settings for Muster can't be read
advice-settings-damaged-remedy = Relays and sync in the background stay off, so use email. Ask IT to correct { $path } ({ $why })
advice-stored-unopened = The organisation is stored, but can't be opened yet: { $why }
advice-stored-unopened-remedy = Fix the cause, then start Muster again
