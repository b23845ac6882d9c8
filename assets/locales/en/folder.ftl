# Shared folders and backups.

folder-missing = The folder { $path } is missing, or Muster's files in it are gone
folder-missing-remedy = Connect its drive or start its sync program. If it was moved or emptied, add it again.
folder-too-slow = The folder { $path } doesn't respond
folder-too-slow-remedy = Check the connection to its drive or cloud service, and try again.
folder-unreadable = The folder { $path } can't be read: { $why }
folder-unreadable-remedy = Check that it is a folder, and that you can open it.
folder-unwritable = Muster can't write to the folder { $path }: { $why }
folder-unwritable-remedy = Check that you can write to it, and that its drive isn't full.
folder-not-found = There is no folder { $path }
folder-not-found-remedy = Check the path and that its drive is connected, or create the folder first.
folder-not-this-workspace = The folder { $path } has no data from the organisation that invited you
folder-not-this-workspace-remedy = Choose the folder that your team shares. If it was just shared with you, wait for it to sync.
folder-inside-data = The folder { $path } is in Muster's own data folder, and would be lost with it
folder-inside-data-remedy = Choose a cloud folder, a network share or a USB drive.
folder-incomplete = The copy in { $path } is incomplete or damaged, so nothing can be restored from it
folder-incomplete-remedy = If a cloud service is still fetching it, try again later. Otherwise choose another copy, or an earlier version of this one.
folder-not-added = This organisation doesn't use the folder { $path }
folder-not-added-remedy = Choose one of its folders.
folder-current = Up to date
folder-added-shared = This organisation now syncs through { $path }
folder-added-backup = Muster keeps a copy of “{ $name }” in { $path } from now on
folder-stays-shared = Your team shares { $path }, so it stays a shared folder
folder-stays-shared-means = It already holds a complete copy, which the recovery code can restore.
folder-not-replaced = The earlier folder is still listed. { $why }
folder-behind = Changes are waiting to be written
folder-not-downloaded = { $n ->
    [one] { $n } file in the folder isn't downloaded
   *[other] { $n } files in the folder aren't downloaded
}
folder-not-downloaded-remedy = Download the folder in Finder, and keep it on this computer
folder-written = last written { $when }
folder-unused = no other device uses it yet
folder-not-used-by = { $names } may not have added it yet.
folder-how-to-add =
    We now sync “{ $workspace }” through the shared folder “{ $name }”. It has to be synced to your computer.
    In Muster, click the organisation's name, then “{ $page }” and “{ $button }”, and choose that folder. You do this only once.
folder-used-by = used by { $names }
folder-withdraw-access = In your cloud service, also withdraw access to the folder “{ $name }” from { $removed }. Otherwise what the other devices write stays readable there until they get the new key.
folder-key-unconfirmed = { $devices } may not know of the latest removal yet. Until then, the removed person or device may still receive what they send.
folder-erasure-limits = Muster also deletes the content from its folders. It can't reach copies, or your provider's bin and version history: clear those yourself.

folder-file-skipped = Skipped { $file }: { $why }
folder-file-empty = it is empty
folder-file-damaged = it is incomplete or damaged
folder-file-foreign = it doesn't belong to this organisation
folder-file-too-large = it is too large for a Muster file
folder-file-not-a-file = it isn't an ordinary file
folder-file-newer = it needs a newer version of Muster
folder-file-no-key = the key that opens it hasn't arrived
folder-file-unreadable = it can't be read
folder-file-too-slow = reading it takes too long
folder-file-not-downloaded = it isn't downloaded

folder-has-changes = Has this device's changes
folder-silent = no updates since { $day }
folder-moved = { $name } has moved from the shared folder “{ $old }” to “{ $new }”
folder-moved-same-name = { $name } has moved the shared folder “{ $old }” to another place
folder-moved-remedy = Sync the new folder to this computer, and choose it in Muster.
folder-emptied = Backup files in { $path } were found deleted on { $day }
folder-emptied-remedy = If old files are deleted there automatically, choose another place.
folder-emptied-rewritten = Muster has written them again. If old files are deleted there automatically, choose another place.
folder-replaced = It replaces { $path }.
folder-replaced-notice = It replaces { $path }. A notice there tells your colleagues, so keep that folder until all have moved.
folder-replaced-no-notice = It replaces { $path }. No notice could be left there: if your colleagues have to move too, tell them.
folder-replaced-invitations = Unused invitations still use the old folder. Send new ones.
folder-move = Move the folder
folder-choose-new = Choose the new folder
folder-keep = Keep this folder
