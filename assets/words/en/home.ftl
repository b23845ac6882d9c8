# Home: every workspace on this device, and those that can't be opened.

home-title = Organisations
home-about = Each has its own people and reviews. They share no data.
home-new = New organisation
home-join = Join
home-join-hint = With an invitation
home-frameworks = Frameworks
home-frameworks-hint = Browse or import frameworks
home-empty = No organisation on this device yet. Add one, or join one with an invitation.
home-begin = Add an organisation
home-reading = { $n ->
    [one] Loading an organisation…
   *[other] Loading { $n } organisations…
}
home-reading-about = Muster checks all data after an update or an unexpected shutdown.
home-damaged = An organisation's data can't be opened: { $why }
home-damaged-remedy =
    Its folder is untouched: { $path }. To get the data back, remove it, and then restore a backup or join with a new invitation.
home-locked = Organisation protected by a passphrase
home-locked-about = Its name appears once it is unlocked. Folder: { $folder }
home-unlock = Unlock
home-passphrase-title = Enter the passphrase
home-passphrase-about = The key file on this device is protected by a passphrase. A lost passphrase can't be recovered.
home-passphrase = Passphrase
home-passphrase-missing = Enter the passphrase first
home-remove-dialog = Remove from this device
home-remove-title = Remove { $name } from this device?
home-remove-unopened = Remove this organisation's data from this device?
home-remove-unopened-about =
    It can't be opened, so Muster can't tell which changes exist only here. They would be lost permanently.
home-remove = Remove
home-keep = Cancel
home-remove-button = Remove { $name } from this device
home-open = Open { $name }
home-example = Example
home-my-questions = My questions
home-no-review = No review yet
home-changed = Last change { $ago }
home-waiting = Waiting for an owner
home-open-review = Collecting
home-revealed = Discussing
home-closed = Finished
home-read-only = Read-only
home-lost-example = This is the example. It contains none of your data.
home-lost-nothing = Other members have all your changes. To rejoin, you need a new invitation.
home-remove-everywhere = To delete answers on all devices, open Result, “More details…”, “Retention”.
home-lost-folder = Its backup or shared folder stays as it is, and may be the only complete copy. To come back, you need the recovery code or a new invitation.
home-lost-changes = { $n ->
    [one] { $n } change of yours exists only here and would be lost permanently.
   *[other] { $n } changes of yours exist only here and would be lost permanently.
}
