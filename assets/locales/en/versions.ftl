# Data of other versions of Muster.

versions-needs-newer = this needs a newer Muster
versions-review-newer = “{ $review }” needs a newer Muster
versions-review-newer-remedy = Update Muster on this device to open it.
versions-older = { $what } is from an older version of Muster and can't be opened with this one
versions-newer = { $what } is from a newer version of Muster, so update Muster to open it
versions-workspace = An organisation on this device
versions-copy = This folder
versions-file = This file
versions-invitation = This invitation
versions-as-signed = as signed
versions-signed-as = Signed as { $signed }. This version of Muster calculates { $calculated }
versions-recorded-as = Recorded as { $signed }. This version of Muster calculates { $calculated }
versions-no-result = “no result”
versions-other-figures = This version of Muster calculates other figures for: { $names }
versions-overall = the overall result
versions-other-details = Details are recalculated, and some differ from the signed ones
versions-other-fingerprint = This version of Muster calculates another fingerprint
versions-other-summary = This version of Muster would pass on another trend to later reviews
versions-sign-other-means = You would sign the stored result. If in doubt, ask the person who finished the review.
versions-recalculated = recalculated: { $calculated }
versions-other-edition = { $name } has another version of Muster, so the questions open after the first sync. To start now, ask for the invitation as a file.
versions-still-running = An older version of Muster is still running
versions-still-running-remedy = Quit it, and start this one again
versions-they-update = { $n ->
    [one] { $names } needs to update Muster
   *[other] { $names } need to update Muster
}
versions-they-update-means = Their version can't sync with yours, so please tell them. No work is lost.
versions-you-update = Update Muster to sync with { $names }
versions-you-update-means = Your work is kept when you update.
versions-device-older = Older Muster
versions-device-newer = Newer Muster
versions-update-to-sign = update Muster to sign this review, because { $name } has used a newer version
versions-unreadable = { $n ->
    [one] { $n } entry by { $by } needs a newer Muster, and is kept for it
   *[other] { $n } entries by { $by } need a newer Muster, and are kept for it
}
versions-signed-stands = The signed result stands. Versions of Muster can differ in their rules; if it was signed with this version, ask the signer.
versions-they-may-update = { $n ->
    [one] { $names } may need to update Muster
   *[other] { $names } may need to update Muster
}
versions-they-may-update-means = At your last contact they had an older version, which can't sync with yours. No work is lost.
versions-download = download: { $url }
versions-device-of = { $name } ({ $device })
versions-older-devices = Last seen with an older Muster: { $names }
versions-older-devices-means = An older Muster won't learn of this step, and its latest work may be missing here.
versions-email = Write the email
