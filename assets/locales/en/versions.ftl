# Data of other versions of Muster.

versions-needs-newer = this needs a newer Muster
versions-review-newer = “{ $review }” needs a newer Muster
versions-review-newer-remedy = Update Muster on this device to open it.
versions-unreadable-invalid = { $n ->
    [one] { $n } entry by { $by } has invalid content, which doesn't count
   *[other] { $n } entries by { $by } have invalid content, which doesn't count
}
versions-older = { $what } is from an older version of Muster and can't be opened with this one
versions-newer = { $what } is from a newer version of Muster, so update Muster to open it
versions-workspace = An organisation on this device
versions-copy = This folder
versions-file = This file
versions-invitation = This invitation
