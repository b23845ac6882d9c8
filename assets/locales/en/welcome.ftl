# Welcome: begin a workspace, join one, or look around.

welcome-title = How mature is your security?
welcome-about = Find your tier, see what holds it back, and get a board summary.
welcome-stays-here = Everything stays on this computer until you share it.
welcome-start = Find out: 16 questions, about 20 minutes
welcome-other-framework = Use NIS2, ISO 27001, NIST CSF or another framework
welcome-others = Assess with others
welcome-others-about = Colleagues or clients each answer their part.
welcome-organisation = Organisation
welcome-organisation-hint = Northwind Hospitals
welcome-me = Your name
welcome-me-hint = As others know you
welcome-device-default = This computer
welcome-organisation-missing = Name the organisation first
welcome-organisation-taken = Another organisation on this computer has this name
welcome-organisation-default = My organisation
welcome-me-default = Me
welcome-join = I was invited
welcome-join-about = Paste the invitation, or open its file.
welcome-look = See an example
welcome-look-about = A ferry line, three months after a review.
welcome-look-not-here = The example can't be created here
welcome-restore = Use the recovery code
welcome-restore-about = You need the code, and a backup or a file from a colleague. They save one with “Help a colleague restore” in the menu at the top left.
welcome-restore-file = Choose a file
welcome-restore-folder = Choose a backup or shared folder
welcome-restore-address = Or the address of a colleague's device
welcome-restore-address-hint = Shown there under Sync and backup, Details
welcome-restore-passphrase = File passphrase
welcome-restore-token = Relay token, if required
welcome-restore-owner = Your own name
welcome-restore-owner-hint = You answer and sign under this name
welcome-restore-choose-first = Choose a backup or enter an address first
welcome-restore-button = Use the code
welcome-restore-old-code = I have no newer code; restore the earlier state
welcome-restoring = Restoring…
welcome-restore-stopped = Restore from the same file again to get the rest.
welcome-restored-holds = It holds { $people }, { $reviews }, { $answers } and { $files }
welcome-restored = “{ $name }” is restored. You are { $me }, an owner
welcome-restored-files =
    { $n ->
        [one] { $n } attached file
       *[other] { $n } attached files
    }
welcome-restored-latest = The latest change in this copy is from { $time }
welcome-restored-missing =
    { $n ->
        [one] { $n } attached file isn't here yet
       *[other] { $n } attached files aren't here yet
    }
welcome-restored-missing-sync = Sync with a colleague, or restore another backup too
welcome-restored-missing-alone = If you have another backup, restore it too
welcome-restored-code = The same recovery code keeps working
welcome-restored-damaged = Some files in this copy can't be read, so the latest changes may be missing
welcome-restored-incomplete = Some changes are missing, because files in this copy are damaged or haven't arrived yet
welcome-restored-incomplete-next = Don't remove your earlier device before they are here, or they won't count
welcome-restored-locked = The newest changes are missing: this recovery code doesn't open them, so it has probably been replaced
welcome-restored-locked-next = If you have a newer code, restore again with that one
welcome-restored-next-alone = If your earlier device is lost, remove it in your row under “Assess with others”
welcome-restored-next = If your earlier device is lost, sync with your colleagues, then remove it in your row under “Collect”
welcome-example-being-made = Creating the example on this computer: about 30 seconds
welcome-recovered = The code is correct. You are an owner of “{ $name }”
welcome-restored-invited = Invite { $names } again: earlier invitations reach this computer only by email
welcome-restored-passphrase = If you had a passphrase, set it again
