# Bundles: writing one, taking one in.

bundles-packed-members = Only members' devices and the recovery code can open it.
bundles-packed-for = Send it to { $name }. It has only what { $name } is missing, and only members can open it.
bundles-nothing-changed = Nothing was changed.
bundles-bundle = File
bundles-cant = This file can't be used
bundles-packing = Preparing the file
bundles-saved = { $file } was saved
bundles-another-place = Choose another location
bundles-being-saved = Saving the file
bundles-save = Save file
bundles-not-here = This organisation isn't on this computer yet
bundles-not-here-remedy = On a new computer, reply to the email and ask for a new invitation. An owner or their successor uses this file with the recovery code.
bundles-cover = { $file } · for { $name } · created { $when }
bundles-locked = This file is protected by a passphrase
bundles-turned-away = Rejected: { $sentence }
bundles-take = Import
bundles-taking = Importing the file
bundles-stopped = The import was stopped
bundles-stopped-remedy = Open the file again to import the rest.
bundles-taken = The file was imported
bundles-taken-into = Saved to { $name } on this device.

bundles-nothing-new = This file has nothing new
bundles-n-answers =
    { $n ->
        [one] { $n } answer
       *[other] { $n } answers
    }
bundles-n-people =
    { $n ->
        [one] { $n } person
       *[other] { $n } people
    }
bundles-n-reviews =
    { $n ->
        [one] { $n } review
       *[other] { $n } reviews
    }
bundles-n-decisions =
    { $n ->
        [one] { $n } update to the discussion or plan
       *[other] { $n } updates to the discussion or plan
    }
bundles-n-conflicts =
    { $n ->
        [one] { $n } conflict
       *[other] { $n } conflicts
    }
bundles-n-changes =
    { $n ->
        [one] { $n } change
       *[other] { $n } changes
    }
bundles-new-people = New people: { $names }
bundles-new-reviews = New reviews: { $names }
bundles-unread = Changes that can't be read here yet: { $n }
bundles-is-request = This file comes from an invited person. Choose “Open a file”.
bundles-saved-without = { $file } was saved without { $n ->
    [one] one attachment
   *[other] { $n } attachments
}
bundles-saved-without-remedy = One file can't hold them all. Sync directly or pass on a backup folder, and keep your copy until then.
