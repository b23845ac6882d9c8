# Data and devices of other versions of Muster.

versions-needs-upgrade = an owner has to upgrade this organisation before this version of Muster can change it
versions-newcomer-reads-notes = A new member can read the notes that were written with Muster 0.1.0, also those of interviews.
versions-needs-newer = this needs a newer Muster
versions-notice-upgrade = This organisation is from an older Muster. It is read-only here until you upgrade it.
versions-notice-wait = This organisation is from an older Muster. It is read-only here until an owner updates Muster and upgrades it.
versions-notice-newer = This organisation needs a newer Muster. It is read-only here until you update.
versions-review-newer = “{ $review }” needs a newer Muster
versions-review-newer-remedy = Update Muster on this device to open it.
versions-upgrade = Upgrade…
versions-upgrade-caution = After the upgrade, all members need this version of Muster
versions-upgrade-means = Older versions receive nothing new. What people enter there is kept, and signatures stay valid. The upgrade can't be undone.
versions-upgraded = { $who } upgraded the organisation
versions-outdated = Last seen with an older Muster: { $names }. They have to update to receive changes.
versions-unreadable-newer = { $n ->
    [one] { $n } entry by { $by } needs a newer Muster
   *[other] { $n } entries by { $by } need a newer Muster
}
versions-unreadable-records = { $n ->
    [one] { $n } change that has arrived needs a newer Muster
   *[other] { $n } changes that have arrived need a newer Muster
}
versions-unreadable-invalid = { $n ->
    [one] { $n } entry by { $by } has invalid content, which doesn't count
   *[other] { $n } entries by { $by } have invalid content, which doesn't count
}
