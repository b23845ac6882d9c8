# What stands around every page: banners, status line, overlays, messages.

shell-muster = Muster
shell-back = Back
shell-workspace-menu = Organisation menu
shell-review-menu = Review menu
shell-show-review = Show { $title }
shell-my-devices = People and devices
shell-count = { $n } of { $of }
shell-step-left = { $n } left
shell-read-only = Open read-only: { $why }
shell-out = This device is no longer in the organisation. { $why }.
shell-removed = { $device } reports that this device was removed from the organisation. What you write here no longer reaches others.
shell-demo-status = You are { $name }. { $status }.
shell-demo-offline = { $name } is offline. Go online in both windows to merge their work.
shell-demo-go-offline = Go offline
shell-demo-go-online = Go online
shell-demo-open = Open window
shell-demo-failed = The colleague's window couldn't be shown
shell-example = This is the example: fictional people, none of your data.
shell-example-remove = Remove the example
shell-no-relay = Relay not connected
shell-status = Status: { $status }

shell-relay-address = Relay address
shell-relay-address-hint = https://relay.example.org
shell-relay-token = Token
shell-relay-token-keep = Leave empty to keep the current token
shell-relay-token-hint = If required
shell-relay-address-missing = Enter the address first
shell-relay-wrong = Invalid relay
shell-relay-open = The token can be read in transit

shell-recovery-dialog = Recovery code
shell-recovery-title = Your recovery code
shell-recovery-about = This code opens your backups from now on, and is shown only once. Keep it on paper, away from them.
shell-recovery-done = I have written it down
shell-recovery-save = Save as file
shell-recovery-saved = The recovery code is in { $path }
shell-recovery-saved-means = Move it off this device, to a safe place
shell-copy = Copy

shell-guides = Guides
shell-guides-back = Back to shortcuts
shell-keys-dialog = Help and shortcuts
shell-keys-title = { $page }: help and shortcuts
shell-keys-on = On { $page }
shell-keys-none = This page has no shortcuts.
shell-keys-tab = Tab moves to the next control; Space activates it.
shell-keys-anywhere = Anywhere
shell-keys-more = Every command is also in the palette. The command “muster util man” prints all of this.
shell-close = Close


shell-default-looks = Muster is using its default settings
shell-default-looks-why = Because { $why }. No work is affected
shell-not-closed = Muster didn't close properly last time
shell-not-closed-means = Your work is safe: everything shown as saved is on disk. You can save a support report in Settings
shell-stopped-why = the part of Muster that saves has stopped
shell-stopped = A part of Muster stopped unexpectedly
shell-stopped-remedy = Your work is safe up to the last “Saved here”. Restart Muster
shell-joined = { $name } joined
shell-asks-to-join = { $name } asks to join
shell-asks-remedy = Decide under Collect
shell-work-is-saved = Your work is saved
shell-copied = { $what } copied
shell-asked-changed = The question set has changed for everyone
shell-no-change = Nothing can be changed here
shell-not-now = { $what }: unavailable
shell-all-check-out = All { $n } changes are verified
shell-undone = Undone: { $what }
shell-redone = Redone: { $what }
shell-changed-text = { $question }: note and evidence reverted
shell-undone-answer = { $question }: back to { $value }
shell-redone-answer = { $question }: { $value } again
shell-undone-agreed = Undone: the agreed answer to { $question }
shell-redone-agreed = Redone: the agreed answer to { $question }
shell-again = { $keys } to redo
shell-nobody-reached = No device could be reached
shell-nothing-new = Nothing new on either side
shell-moved = { $received } changes received, { $sent } sent

shell-no-font = This computer has no font for some characters here
shell-no-font-remedy = They are kept and appear on other computers; install a font such as Noto to see them here

shell-find-read-as = Read as NIST CSF, ISO 27001 and others
shell-find-read-as-synonyms = crosswalk, mapping
shell-find-edit-review-synonyms = rename review, rename site, title, scope, due date
shell-find-remove-review-synonyms = delete review, remove review, trial, test run
shell-find-question = Question
shell-find-action = Action
shell-find-review = Review
shell-find-workspace = Organisation
shell-no-match = Nothing matches your search
shell-text-not-stored = Your unsaved text can't be kept on this device
shell-settings-not-saved = Your settings can't be saved
shell-not-stored-remedy = The changes will be lost when Muster closes. Check the free disk space and the permissions of the data folder
shell-history = History
