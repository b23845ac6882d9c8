# Correcting names and due dates, removing a review, taking back answers

correct-workspace = Rename organisation
correct-member = Correct name
correct-device = Rename device
correct-review = Edit review
correct-name = Name
correct-title = Title
correct-due = Due date (optional)
correct-due-wrong = Enter a due date, or leave the field empty.
correct-assessment = Assessment
correct-assessment-title = Title of the assessment
correct-scope = Scope (optional)
correct-means = Reports created from now on use the new name. The history keeps the old one.
correct-save = Save
correct-remove = Remove review…
correct-remove-title = Remove “{ $title }”?
correct-remove-means = The review disappears from all devices; actions stay, and so do targets unless it was imported. You can undo this with { $keys }.
correct-remove-now = Remove
correct-clear = Withdraw all my answers
correct-clear-title = Withdraw all answers?
correct-clear-guest = Withdraw all of { $name }’s answers
correct-clear-now = Withdraw
correct-device-name = Rename { $device }
correct-workspace-name = Rename { $name }
