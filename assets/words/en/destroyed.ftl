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
destroyed-others = Each device destroys its copy as soon as it receives the order
destroyed-reached = The order to destroy has reached { $reached } of { $n } { $n ->
    [one] other device
   *[other] other devices
}
