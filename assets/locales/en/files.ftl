# files

files-not-written = { $path } can't be written: { $why }
files-not-read = { $name } can't be read: { $why }
files-too-large = { $name } is larger than { $most } MB, so it can't be the expected file
files-save-title = Save file
files-no-dialog = This desktop has no file dialog. Enter the path here.
files-path = File path
files-folder = Folder path
files-path-first = Enter a path first
files-save = Save
files-open = Open
files-show = Show in folder
# Proposed names of files, without their extensions.
files-name-ticket = Invitation
files-name-bundle = Changes
files-name-bundle-from = Changes from { $name }
files-exists = { $path } already exists. Save again to replace it
files-is-folder = { $path } is a folder. Add a file name
files-no-file = There is no file { $path }
files-no-folder = There is no folder { $path }
files-not-opened = { $path } can't be opened: { $why }
files-not-opened-remedy = Open it from your file manager
files-no-opener = this desktop has no program that opens files (xdg-open)
files-task-failed = An internal error stopped this task. You can save a support report in Settings
files-reading = Reading { $name }…
files-reading-replies = Reading the replies…
files-name-answers-from = Answers from { $name }
files-name-changes-from = Changes from { $name }
