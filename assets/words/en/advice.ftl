# Advice: what happened, and what to do now. The command line says the same, in English.

advice-report-other-or-print = Choose another format; HTML can be printed to PDF by any browser
advice-report-other = Choose another format, and report this
advice-report-no-sections = Choose PDF, HTML, Word, Markdown or Excel for a part of the report, or write all of it
advice-report-template =
    Mend it, or write the report with --without-template; `muster report --write-template FOLDER` writes one that
    works
advice-report-nothing-written = Nothing was written; choose another format, and report this
advice-report-check-json = Only a report in the format JSON can be checked. Ask for that one
advice-report-check-update = Update Muster, then check it again
advice-report-check-ask-again = Ask whoever wrote it for the file again, and read the fingerprint to each other

advice-no-workspace-remedy = See what is here with `muster workspace list`, or join it with a ticket
advice-unopened = This workspace can't be opened: { $why }
advice-unopened-remedy = Another program may be using it: try again in a moment
advice-nothing-changed = Nothing was changed
advice-unreachable-remedy = Ask the person who invited you to keep Muster open with the network on, then try again
advice-ticket-refused-remedy = Ask for a new ticket
advice-request-refused-remedy = If they are to join, make a new ticket for them
advice-network-off-remedy = Switch it on with `muster network lan`, or for one exchange with `muster sync --once`
advice-other-version = The device that made the ticket runs another version of Muster, which this one can't talk to
advice-other-version-remedy = Use the same version on both; the newer one opens what the older one wrote
advice-no-relay-remedy =
    Say which: `muster network relay https://relay.example.org`, and `--token -` if it asks for one
advice-network-broken-remedy = Your work is saved here; it goes out when the network is back
advice-network-busy-remedy = Leave it running: it sends your changes by itself. To sync from here, close it first
advice-data-dir-remedy = Check that it exists and belongs to you, or choose another with --data-dir
advice-read-only-remedy = What is saved stays readable; see `muster doctor`
advice-no-randomness-remedy = Without it no key is safe. Restart the computer; if it stays, do not use it for Muster
advice-stopped-remedy = Start it again

advice-bundle-foreign = Choose a bundle that somebody packed with Muster
advice-newer-muster = Use a newer version of Muster
advice-bundle-damaged = Copy the file again, or have it made again
advice-bundle-too-large = Have it made for what is lacking: see `muster bundle need`
advice-bundle-not-for-us = If this device joined only recently, have the bundle made again. If it was a member before, it may have been revoked: ask an owner
advice-bundle-no-admission = Take in the bundle that answers your request file first
advice-bundle-needs-passphrase = Say `--passphrase -` and give the words on standard input
advice-check-words = Check the words, also their case and spaces
advice-longer-words = Use at least ten characters; four or more words are good
advice-bundle-other-workspace = Choose the workspace with --workspace
advice-report-this = Please report this

advice-file-not-here = It comes when a device that has it is connected; or have it brought in a bundle
advice-file-too-large = Attach a link to it, or the pages that matter
advice-file-over-quota = Attach links, or smaller files
advice-file-damaged = It is fetched again from the next device that has it
advice-file-wrong-key = Ask who attached it to attach it again
advice-file-full = Free some space, then try again; every answer is saved
advice-file-io-remedy = Check the disk; every answer that was reported as saved is on it

advice-io-full = Free some space, then try again
advice-io-path = Check the path and whether you may use it
advice-store-full = The last change is not saved: the disk is full
advice-store-full-remedy = Free some space, then do it again; everything before it is saved
advice-store-not-writable = The data directory can be read, but not written
advice-store-not-writable-remedy = Check who owns it and whether its disk is mounted read-only, or use --data-dir
advice-store-damaged = The log of this workspace is damaged: { $what }
advice-store-damaged-remedy = What is readable is kept. Sync with somebody: what is missing comes back
advice-store-format = This workspace was written by another version of Muster (format { $found })
advice-store-format-remedy = Use that version; this one changes nothing in it
advice-store-foreign = There is a file in the data directory that is not Muster's
advice-store-foreign-remedy = Move it away, or choose another directory with --data-dir
advice-store-busy = Another process is writing to this workspace and does not finish
advice-store-busy-remedy = Try again in a moment
advice-store-out-of-turn = The last change is not saved: the log was asked to { $what }
advice-store-out-of-turn-remedy = Start Muster again; everything before it is saved. Please report this
advice-store-io = The disk failed: { $why }
advice-store-io-remedy = Check the disk; what was reported as saved is on it

advice-key-missing = The key file of this workspace is gone
advice-key-restore = Restore it from a copy, or have yourself invited again as a further device
advice-key-damaged = The key file of this workspace is damaged
advice-key-newer-remedy = Use that version, or a newer one
advice-key-locked = The key file of this workspace is under a passphrase
advice-key-locked-remedy =
    Say `--unlock -` and give the words on standard input, or name a file that holds them in MUSTER_PASSPHRASE_FILE
advice-key-wrong-remedy = Check the words, also their case and spaces; nothing was changed
advice-key-not-protected-remedy = It is as it was. Please report this
advice-key-taken-remedy = Choose another data directory with --data-dir
advice-key-io-remedy = Check who owns the data directory and whether its disk is fine

advice-ticket-whole = Copy the whole ticket: one word that begins with muster1
advice-ticket-web = Open the address in a browser and copy the ticket from there
advice-ticket-damaged = Copy the whole ticket again, or ask for the ticket as a file
advice-address-whole = Copy the whole line that `muster address` prints on the other device
advice-address-correct = Correct it, or copy what `muster address` prints there
advice-relay-ask = Ask whoever runs the relay for its address
advice-relay-token = Copy the token alone, without spaces

advice-sync-unfinished = The time was over before everything was exchanged
advice-sync-unfinished-remedy = Sync again; what arrived stays
advice-sync-interrupted = The connection broke before everything was exchanged: { $devices }
advice-sync-interrupted-remedy = Make sure that Muster runs there, then sync again; what arrived stays
advice-disconnect-left = { $who } went away
advice-disconnect-left-remedy = Nothing: they connect again by themselves
advice-disconnect-stranger = { $who } does not know this device as a member's
advice-disconnect-stranger-remedy = If you were let in a moment ago, wait until that has reached them; else ask an owner
advice-disconnect-removed = { $who } says that this device was removed from the workspace
advice-disconnect-removed-remedy = What is here stays readable. If that was a mistake, an owner can invite you back with `muster members reinvite`; `muster join` then says what to do here
advice-disconnect-other-version = { $who } runs another version of Muster, and the two don’t understand each other
advice-disconnect-other-version-remedy = Update the older one; until then a bundle may do
advice-disconnect-flood = { $who } was sent more by this device than was agreed
advice-disconnect-forged = { $who } was sent changes that no member signed
advice-disconnect-forged-remedy = Run `muster verify` here: it says whether this log is whole
advice-disconnect-silent = { $who } heard nothing from this device for too long
advice-disconnect-silent-remedy = Nothing, if this machine slept; else look at the network between the two
advice-disconnect-quota = { $who } keeps no more of what this device writes: it has written more than one device may
advice-disconnect-quota-remedy = Go on with a further device of yours, and tell an owner
advice-disconnect-full = { $who } is connected with too many others now
advice-disconnect-full-remedy = Nothing: it is tried again, and others pass the changes on
advice-disconnect-garbled = { $who } did not understand what this device said
advice-disconnect-garbled-remedy = Use the same version of Muster on both; if it is the same, please report this
advice-disconnect-disk = { $who } can't store anything now
advice-disconnect-disk-remedy = Tell them: their disk is full or fails
advice-disconnect-slow = { $who } found this device too slow
advice-disconnect-slow-remedy = Nothing: it is tried again; what has come is kept
advice-disconnect-not-now = { $who } has no time for requests to join now
advice-disconnect-not-now-remedy = Try again in a few minutes

advice-window-command-line = Start Muster on a desktop, or use the command line: `muster guide` shows the first steps
advice-window-close-others = Close other programs, then try again
advice-demo-failed = The device of { $who } failed: { $why }
advice-demo-busy = The machine may be very busy: try again
advice-demo-empty-dir = Choose an empty directory with --dir

advice-refused = { $why }
advice-demo-unexpected = A device answered something else than was asked: { $what }
advice-demo-missing = The example builds on { $what }, and it is not there
advice-demo-unfinished = { $one } and { $other } did not come to an end with their exchange
advice-demo-place = { $path } can't be used: { $why }

advice-headline-bundle-foreign = This is not a Muster bundle
advice-headline-bundle-newer = The file was made by a newer version of Muster (format { $found })
advice-headline-bundle-damaged = The file was cut off or altered
advice-headline-bundle-too-large = The file holds more than a bundle may
advice-headline-bundle-not-for-us = The bundle was not made for this device
advice-headline-bundle-device-removed = This device was removed from the workspace, so the bundle is not for it
advice-headline-bundle-no-admission = The bundle does not let this device into its workspace
advice-headline-bundle-needs-passphrase = The bundle is under a passphrase
advice-headline-bundle-wrong-passphrase = The passphrase does not open the bundle
advice-headline-bundle-weak-passphrase =
    The passphrase is too short: a bundle under a passphrase can be tried by anybody who finds it
advice-headline-bundle-other-workspace = The file belongs to another workspace
advice-headline-bundle-not-sealed = The bundle could not be sealed: { $why }

advice-headline-ticket-empty = There is no ticket in this text
advice-headline-ticket-web-address = This is a web address, not a ticket; tickets begin with “muster1”
advice-headline-ticket-foreign = This is not a ticket; tickets begin with “muster1”
advice-headline-ticket-too-long = This is too long for a ticket
advice-headline-ticket-damaged = The ticket is incomplete or mistyped
advice-headline-ticket-newer = The ticket was made by a newer version of Muster

advice-headline-address-shape = An address looks like ENDPOINT@IP:PORT, as `muster address` prints it
advice-headline-address-endpoint = The part before the @ is not a device's key of 64 hexadecimal digits
advice-headline-address-socket = “{ $text }” is not an IP address and port, like 192.168.1.20:7300 or [fe80::1]:7300
advice-headline-relay-scheme = The address of a relay looks like https://relay.example.org
advice-headline-relay-host = The address of the relay names no host, or no port that there is
advice-headline-relay-path = The address of a relay ends after the host and its port
advice-headline-relay-too-long = The address of the relay is too long
advice-headline-relay-token = A token is one word of 1 to 200 letters, digits and signs
advice-headline-recovery-no-code = This is not a recovery code: it has 28 letters and digits in groups of four
advice-headline-recovery-mistyped = The recovery code is mistyped

advice-headline-plan-no-title = An action needs a title
advice-headline-plan-bad-title = The title of an action is one line of at most { $n } characters
advice-headline-plan-long-text = A description or finding has at most { $n } characters
advice-headline-plan-bad-name = The owner of an action is a member, or a name of at most { $n } characters
advice-headline-plan-comment = A comment has some words, and at most { $n } characters
advice-headline-plan-no-action = There is no such action
advice-headline-plan-no-place = The framework has no “{ $id }”

advice-headline-report-not-built = This program was built without reports as { $form }
advice-headline-report-no-sections = { $form }: its content can’t be limited to these sections
advice-headline-report-form = The report can't be written as { $form }: { $why }
advice-headline-report-template = The template can't be used: { $why }
advice-headline-report-incomplete = Read again, the report holds { $found } instead of { $wanted }
advice-headline-report-actions = Read again, the file holds { $found } actions instead of { $wanted }
advice-headline-report-unreadable = Read again, the report can't be understood: { $why }

advice-headline-disconnect-leaving = this device went offline
advice-headline-disconnect-stranger = the other device is not known here as a member’s
advice-headline-disconnect-removed = the other device was removed from the workspace
advice-headline-disconnect-other-version = the other device runs another version of Muster, which this device does not understand
advice-headline-disconnect-silent = nothing came from the other device for too long
advice-headline-disconnect-quota = the other device wrote more than one device may
advice-headline-disconnect-full = too many devices are connected here
advice-headline-disconnect-garbled = the other device does not keep to the protocol
advice-headline-disconnect-disk = this device can't store anything now
advice-headline-disconnect-replaced = another connection is in use
advice-headline-disconnect-slow = the other device does not keep up
advice-headline-disconnect-not-now = a request to join was not answered in time
advice-headline-disconnect-crowd = too many devices asked to join at the same time

advice-final-export-folder = { $path } can't be made: { $why }
advice-final-export-write = { $path } can't be written: { $why }
advice-final-export-folder-remedy = Choose an empty folder that can be written; nothing was destroyed
advice-final-export-no-framework = The framework of this assessment has not arrived yet, so nothing can be written out
advice-final-export-sync-remedy = Exchange with a device that has it; nothing was destroyed
advice-final-export-not-signed = The report could not be signed
advice-final-export-missing = Evidence that is not on this device was not written out: { $names }
advice-final-export-missing-remedy =
    Nothing was destroyed. Exchange with a device that has it, then begin again with another folder
