# The pages, what going there is called, and every other command of the palette.

command-page-welcome = Welcome
command-page-home = Home
command-page-join = Join
command-page-overview = Collect
command-page-new-review = New review
command-page-answer = My answers
command-page-agree = Discuss
command-page-conflicts = Conflicts
command-page-results = Result
command-page-plan = Plan
command-page-exchange = Sync and backup
command-page-settings = Settings

command-go-home = Home: all organisations
command-go-overview = Collect answers
command-go-answer = Go to my answers
command-go-agree = Discuss answers
command-go-conflicts = Resolve conflicts
command-go-results = Show the result
command-go-plan = Plan actions
command-go-report = Share the result as a file
command-go-settings = Open settings

command-why-workspace-first = Open an organisation first
command-why-no-conflicts = There are no conflicts
command-why-review-first = Start a review first
command-why-question-first = Open a question on My answers or Discuss first
command-why-closed-since = The last change is in a review that has since been finished

command-do-palette = Find a command
command-do-find = Filter this list
command-do-keys = Show help and shortcuts
command-do-details = History of this question
command-do-undo = Undo
command-do-redo = Redo
command-do-sync-now = Sync now
command-do-larger = Larger text
command-do-smaller = Smaller text
command-do-normal-size = Normal text size
command-do-follow-system = Appearance: system
command-do-light = Appearance: light
command-do-dark = Appearance: dark
command-do-contrast = Toggle high contrast
command-do-verify = Check every signature
command-do-quit = Quit Muster

command-why-read-only = Open read-only
command-why-nothing-to-undo = Nothing to undo
command-why-nothing-to-redo = Nothing to redo
command-why-network-off = Sync is off for this organisation
command-why-largest = Already at maximum
command-why-smallest = Already at minimum
command-why-size-normal = Already at normal size
command-why-already = Already selected

command-key-ctrl = Ctrl
command-key-shift = Shift
command-key-alt = Alt

# Words that commands are also found by.

command-find-welcome = start, begin, new organisation, create, restore a backup
command-find-home = organisations, clients, switch, rename, remove, delete organisation, overdue, reminders
command-find-join = code, import invitation
command-find-overview = add people, invite, invitation, colleague, assign dimensions, who answers what, ask by email, reminder, interview, guest, someone without Muster, import replies, status, progress, end collecting, show answers, deadline, members, users, devices, rename person, rename device, roles, remove person, add my other device
command-find-new-review = assessment, round, survey, frameworks, standard, catalogue, ISO, NIST, OSCAL
command-find-answer = questions, questionnaire, evidence, attach, send
command-find-agree = workshop, meeting, consensus, decide, presentation, disagreement, differences, heat map
command-find-conflicts = merge, duplicates, several values
command-find-results = score, tier, maturity, fingerprint, sign, finish, benchmark, chart
command-find-plan = actions, tasks, measures, board, export, calendar, CSV, goals, baseline, gap analysis, short form
command-find-report = export, PDF, Word, Excel, CSV, JSON, print, save, download
command-find-exchange = status, shared folder, OneDrive, SharePoint, Dropbox, Nextcloud, network, export sync file, USB, recovery code, passphrase, write a backup
command-find-settings = preferences, options, language, theme, font size, German, English
command-find-do-find = search, filter
command-find-do-keys = guides, keys, hotkeys
command-find-do-details = panel, sidebar
command-find-do-undo = take back, revert
command-find-do-redo = again, repeat
command-find-do-sync-now = refresh, exchange, update
command-find-do-larger = zoom in, font size
command-find-do-smaller = zoom out, font size
command-find-do-normal-size = reset zoom, 100 %
command-find-do-follow-system = theme, automatic
command-find-do-light = theme, day, white
command-find-do-dark = theme, night, black
command-find-do-contrast = accessibility, readable
command-find-do-verify = integrity, tampering, check organisation
command-find-do-import-review = last year, workbook, Excel, spreadsheet, trend
command-find-do-quit = exit, close window
command-do-open-file = Open a file
command-find-do-open-file = import sync file, request, reply, USB
