# Submitted answers on their way to a facilitator: saved, sent, delivered.

delivery-send = Send your answers to { $name }
delivery-send-file = They are saved on this device only. Save them in a file, and send it by email or on a USB drive.
delivery-send-network =
    They are saved on this device only. They go out when you and { $name } are online together, or you can send a file.
delivery-send-colleague =
    { $colleague } has a copy and passes it on at their next sync with { $name }. A file may be quicker.
delivery-send-folder =
    They are in the shared folder, but { $name } hasn't used that folder yet. Ask { $name } to add it, or send a file.
delivery-leaving = Sending your answers to { $name }
delivery-leaving-means = Leave Muster open until they're sent.
delivery-in-folder = Your answers are in the shared folder
delivery-in-folder-means = You're done: { $name }'s Muster picks them up there.
delivery-in-folder-late = { $name }'s Muster picks them up there. If collecting has ended, they count only if { $name } accepts them.
delivery-in-file = Your answers are in a file for { $name }
delivery-in-file-means = Send it if you haven't yet. { $name } can confirm it with a small file, which you import.
delivery-delivered = { $name } has your answers
delivery-delivered-means = Thank you. Your part is done for “{ $title }”.
delivery-delivered-late = They arrived after collecting ended, and count once { $name } accepts them.
delivery-save-file = Save file for { $name }
delivery-thanks = Thank you, { $name }. You can close Muster, and open it later for the result.
delivery-offline = { $name } is offline
delivery-unreachable = Can't reach { $name }
delivery-offline-means = Leave Muster open, or send a file.
delivery-save-again = Save file again
delivery-import = Import a colleague's file
delivery-ask-first = Ask for signatures first
delivery-save-for-all = Save one file for all
delivery-result = { $names } may need the result as a file
delivery-signature = { $names } may need your signature as a file
delivery-result-means = Send it if you haven't yet.
delivery-confirm = { $name } may not know that the answers have arrived
delivery-confirm-means = Send a small file back to confirm it.
delivery-gap = This device is missing changes that { $name } has
delivery-gap-means = The file left them out. Send { $name } a small file, to request the rest, or ask for a file with everything.

delivery-send-moved = They are in a shared folder that has been replaced. Choose the new folder, or send a file.
delivery-uncollected = { $name } hasn't picked up your answers
delivery-uncollected-means = No confirmation since { $day }. Check your sync program, or send a file.
delivery-silent = No updates from { $names } since { $day }
delivery-silent-row = No updates for { $days } days
delivery-silent-folder = If they have answered, check that the same folder syncs on both sides, or ask for a file.
delivery-silent-file = If they have answered, ask for a file.
delivery-unreadable = Files from { $names } in the shared folder can't be read
delivery-unreadable-remedy = Answers may be missing here. The folder list says why; if it persists, ask for a file.
delivery-reply-counts = Their answers have arrived and count. If you like, send them the file as a confirmation.
delivery-reply-late = Their answers came after collecting ended. They count once you accept them.
delivery-reply-too-late = Their answers came too late for the finished review, and don't count.
delivery-reply-unread = This device can't import the answers in their file. Send them the file, and ask them to send their answers again.
delivery-reply-file = Send it to { $name }. Only those who lead the review can read the answers in it.
delivery-locate = Locate your team's shared folder, or send a file.
delivery-no-relay = The relay can't be reached, so try another network or send a file.
background-keep = Keep syncing after I close the window
background-means = Runs in the background and starts at login, for a month
background-refused = Muster can't sync in the background here
background-passphrase = Organisations with a passphrase sync only while the window is open.
background-question = Keep syncing after you close the window? Muster would run in the background and start at login, for a month.
background-yes = Keep syncing
background-no = No, thanks
background-use-email = Answers can still be sent by email.
