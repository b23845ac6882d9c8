# Backups, the recovery code, and the protection of this device's key.

safety-label-missing = Backup folder missing
safety-label-failed = Backup failed
safety-label-behind = Backup pending
safety-label-backed-up = Backed up
safety-label-cloud = Data folder in { $service }
safety-label-plain-key = Key not protected

safety-code = The recovery code for “{ $name }” isn't written down yet; no backup opens without it
safety-only-here = “{ $name }” is on this device only
safety-missing = “{ $name }” isn't being backed up: the folder { $path } is missing
safety-too-slow = “{ $name }” isn't being backed up: the folder { $path } doesn't respond
safety-failed = “{ $name }” isn't being backed up in { $path }: { $why }
safety-failed-remedy = Connect the disk or start the cloud service; the backup will then resume
safety-behind = The latest changes to “{ $name }” aren't in { $path } yet; they follow within five minutes
safety-backed-up = “{ $name }” is backed up in { $path }
safety-cloud = The data folder is in { $service }, which copies this device's keys and can damage files that are in use
safety-cloud-remedy = Quit Muster and move the data folder to a local disk. Use the cloud folder for the backup instead
safety-plain-key = The key of “{ $name }” is a plain file: a thief with this disk can read the answers and act as you

safety-code-in-folder = The recovery code must not be kept in { $path }, together with the data that it opens
safety-code-in-folder-remedy = Keep it on paper, in a password manager or on another disk
safety-no-keychain = The key stays a plain file, because this computer's keychain is locked or missing
safety-no-keychain-remedy = Try again, or set a passphrase under Sync and backup
safety-keychain-locked = This organisation's key is in the keychain, which is locked or no longer has it
safety-keychain-locked-remedy = Unlock the keychain and try again. If it is lost, an owner enters the recovery code; other members remove the organisation here and ask for a new invitation
safety-keychain-title = Organisation with its key in the keychain
safety-keychain-folder = Folder: { $path }

safety-title = Set up a backup
safety-about = If this computer is lost, a backup and the recovery code restore “{ $name }”. Each organisation needs its own.
safety-code-about = You'll need it if you lose this computer, or access to it. Keep it somewhere else: once you have it, Muster forgets it.
safety-code-print = Print
safety-code-page-title = Muster recovery code for “{ $name }”
safety-code-page-about = On a new computer, start Muster, choose “Use the recovery code” and enter this code. You also need a file from a colleague, or a backup. Keep this page in a safe place.
safety-folder-title = Backup folder
safety-folder-about = Muster keeps an encrypted copy in a cloud folder, on a network share or on another disk.
safety-folder-choose = Choose a backup folder
safety-folder-other = Choose another folder
safety-folder-none = Don't use this folder
safety-key-title = Protect this device
safety-key-keychain = Keychain
safety-key-keychain-about = Your data unlocks when you log in, and stays locked if the disk is stolen.
safety-key-passphrase-about = Muster asks for it at every start. If you forget it, you need the recovery code or a new invitation.
safety-key-plain = None
safety-key-plain-about = Anyone who can read the data folder can read the answers and act as you.
safety-passphrase-new = New passphrase
safety-passphrase-again = Repeat the passphrase
safety-passphrase-short = Enter a passphrase of at least { $n } characters
safety-passphrase-differs = The passphrases don't match
safety-start = Start backup
safety-done = Done
safety-later = Not now
safety-working = Saving…
safety-open = Protect this device's key

# Steps that failed after their change was stored.
safety-left-erased = Erased content is still on this device
safety-left-key = An unprotected copy of the key is still on this device
safety-left-drafts = Old email drafts are still on this device, unencrypted
safety-left-new-keys = Keys for other members haven't been saved, so a change of access is incomplete
safety-left-delete = Deletion failed at { $path }: { $why }. Close programs that use it and check its permissions. Muster will try again
safety-left-write = { $path } can't be written: { $why }. Close programs that use it and check the free disk space. Muster will try again

# Limits of a backup, and a lost keychain.
safety-label-code-needed = Backup needs the recovery code
safety-label-partly = Backup incomplete
safety-label-for-owner = Copy for an owner
safety-code-needed = The backup of “{ $name }” in { $path } needs the current recovery code, which was made on another device and hasn't been entered here
safety-partly = The backup in { $path } restores “{ $name }” except for answers in { $reviews }, which the recovery code can't open
safety-for-owner = The copy of “{ $name }” in { $path } can be restored only with an owner's recovery code
safety-keychain-enter = Enter the recovery code
safety-keychain-enter-about = This device gets a new key, and keeps its data and folders. Drafts and unsaved text can't be kept.
safety-in-order = All good
safety-no-backup = None yet
safety-set-up = Set up
safety-change-backup = Change the backup
safety-change-folder = Change the shared folder
safety-code-not-written = Not written down yet
safety-code-show = Show the code
safety-code-written = Printed, saved or copied
safety-code-elsewhere = Made on another device
safety-code-replace = Replace
safety-show-dispute = Show the owners' conflict
safety-add-backup = Add another backup
safety-code-lacking = You need a recovery code of your own. The last one belonged to a former owner.
safety-code-once-more = Recovery code needed
safety-code-save-title = Save on a USB stick or in a cloud drive
safety-code-overdue = Your recovery code is still only on this computer.
safety-help-restore = Help a colleague restore
safety-copy-folder = { $path } has everything, and your recovery code opens it.
safety-copy-shared = { $path } has everything, and { $name }'s computer opens it. To rejoin, you need a new invitation.
safety-copy-device = { $name }'s computer “{ $device }” had everything on { $day }. To come back, you need a new invitation or the recovery code.
safety-copy-none = This is the only copy that is known to open. Everything in it may be lost permanently.
safety-copy-behind = No other copy is known to have the latest changes and files. They may be lost permanently.
safety-remove-code = The recovery code is still only on this device, and would be destroyed: no backup would ever open again.
safety-remove-drafts = { $n ->
    [one] { $n } answer that you haven't sent would be lost.
   *[other] { $n } answers that you haven't sent would be lost.
}
safety-no-copy = No other copy of “{ $name }” is known that you could restore
safety-set-passphrase = Set a passphrase
safety-code-take-first = Print, save or copy the code first
safety-label-local = Backup on this computer
safety-local = The backup of “{ $name }” in { $path } is on this computer, and is lost with it unless another program copies that folder
safety-local-remedy = Choose a cloud folder, a network share or another disk
safety-copy-unreachable = { $path } can't be reached, so the latest work may be lost permanently. Connect it first.
