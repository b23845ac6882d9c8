# The end of an assessment: its content destroyed on every device.
destroyed-title = Retention
destroyed-not-yet = Answers can be destroyed once all reviews of their assessment are finished or removed.
destroyed-what-it-does =
    All reviews of these assessments are finished. You can destroy an assessment's answers, agreed answers, comments and
    plan on every device. The record of who did what and when, and who signed which result, is kept.
destroyed-button = Destroy the content of “{ $title }”
destroyed-by =
    { $n ->
        [one] { $n } review, destroyed by { $who } on { $day }
       *[other] { $n } reviews, destroyed by { $who } on { $day }
    }
destroyed-signed = { $review } was signed by { $who } on { $day } ({ $tier })
destroyed-signed-untold = { $review } was signed by { $who } on { $day }
destroyed-dialog = Destroy content
destroyed-dialog-title = Destroy the content of “{ $title }”?
destroyed-dialog-type = Type its title to confirm
destroyed-type-first = Type the title first
destroyed-do = Destroy forever
destroyed-keep = Cancel
destroyed-first = First these are exported to a folder: the record of each review with all names but no interview notes, a signed machine-readable copy, and the evidence on this device.
destroyed-secret = Answers never shown to all: { $titles }. Unless you show them first, the export has only your own answers from there.
destroyed-folder = Folder
destroyed-folder-hint = /home/ana/security-2026
destroyed-choose = Choose a folder
destroyed-choosing = The folder dialog is open
destroyed-without = Skip the export
destroyed-where-first = Choose a folder first, or skip the export
destroyed-underway = Export in progress
destroyed-writing = Exporting: { $file }
destroyed-written = Exported to { $folder }
destroyed-done = The content of “{ $title }” is destroyed on this device
destroyed-partly = The content of “{ $title }” is not completely destroyed yet
destroyed-in-folder = The content is still in { $path }, until Muster can use that folder again
destroyed-others = Each device hides its copy when the order arrives, and erases it 14 days after telling its user. Backups are erased when their users agree
destroyed-reached = The order to destroy has reached { $reached } of { $n } { $n ->
    [one] other device
   *[other] other devices
}
destroyed-pending-assessment = { $who } destroyed the content of “{ $title }”.
destroyed-pending-member = { $who } erased the words of the person now shown as “{ $name }”.
destroyed-pending-own = Texts of { $who } were erased from a device that is revoked or not approved.
destroyed-pending-recorded = { $who } erased texts of a guest or an interview.
destroyed-pending-device = This device keeps a hidden copy until { $day }.
destroyed-pending-both = This device keeps a hidden copy until { $day }, and your backup keeps one until you agree.
destroyed-pending-backup = Your backup keeps a copy until you agree.
destroyed-pending-decide = Decide…
destroyed-pending-title = Erase your copy too?
destroyed-pending-means = Erasing your copy can't be undone.
destroyed-pending-confirm = Erase my copy now
destroyed-pending-cancel = Bring it back for all
destroyed-confirmed = Your copy is erased from this device
destroyed-cancelled = The erasure is cancelled. Other devices follow as they sync
destroyed-cancelled-missing = Some content is still missing here. Connect your backup, or sync with a device that has it
destroyed-in-waiting-backup = Your backup may keep the content until you have decided on the erasures from other devices
destroyed-pending-more = Other content was erased too.
