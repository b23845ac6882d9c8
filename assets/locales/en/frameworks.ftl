# frameworks

frameworks-others-fine = The others are not affected.
frameworks-being-read = Loading imported frameworks
frameworks-look = View questions
frameworks-about = About this framework

frameworks-version = Version { $version }
frameworks-licence-none = Licence: not stated
frameworks-licence = Licence: { $licence }
frameworks-source = Source: { $source }
frameworks-size = { $n ->
    [one] { $n } question
   *[other] { $n } questions
} in { $dimensions ->
    [one] { $dimensions } dimension
   *[other] { $dimensions } dimensions
} · { $time } for one person to answer all
frameworks-minutes = about { $n } minutes
frameworks-hour = about { $n } hour
frameworks-hours = about { $n } hours
frameworks-tiers-none = No tiers: figures only
frameworks-tiers = Tiers: { $names }
frameworks-takes-share = Answered with a percentage
frameworks-takes-number = Answered with a number
frameworks-takes-words = Answered in free text

frameworks-column-guidance = Guidance
frameworks-column-level-text = Level description
frameworks-column-weight = Weight
frameworks-no-folder = There is no folder to save it in
frameworks-import = Import a framework
frameworks-kept = { $title } is saved on this device
frameworks-kept-remedy = You can choose it when you start a review
frameworks-crosswalk = Crosswalk
frameworks-crosswalk-remedy = Use it to map a review to another framework
frameworks-crosswalk-between = From { $from } to { $to }
frameworks-crosswalk-relations = { $n ->
    [one] { $n } relation between requirements
   *[other] { $n } relations between requirements
}
frameworks-import-subtitle = Nothing is stored until you choose to keep it.
frameworks-nothing-stored = Nothing was stored.
frameworks-reading = Reading the source
frameworks-first-questions = First questions
frameworks-found-assessable = { $n } to assess
frameworks-found-questions = { $n ->
    [one] { $n } question of its own
   *[other] { $n } questions of its own
}
frameworks-found-choices = { $n ->
    [one] { $n } choice
   *[other] { $n } choices
}
frameworks-found-withdrawn = { $n } withdrawn
frameworks-found-groups = { $n ->
    [one] { $n } group
   *[other] { $n } groups
}
frameworks-found = Found: { $what }
frameworks-copyright-none = Copyright: not stated in the source; make sure that you may use it
frameworks-copyright = Copyright: { $copyright }
frameworks-writing = Saving the framework
frameworks-keep = Keep on this device
frameworks-not-written = the framework can't be written: { $why }
frameworks-notes = Assumptions and omissions: { $n }
frameworks-more = Show { $n } more
frameworks-problems = { $n ->
    [one] This can't be imported: { $n } problem
   *[other] This can't be imported: { $n } problems
}
frameworks-line = { $path }, line { $line }

frameworks-groups-detect = Detect and report the result
frameworks-groups-as-written = Each group contains only its own items
frameworks-groups-add-up = Each group includes all earlier groups
frameworks-worded-wrong = Check that the source matches the framework and version.
frameworks-groups = How groups combine
frameworks-own = A separate framework
frameworks-words-for = Use its text as
frameworks-beside = Wording for the questions of { $title }
frameworks-worded = { $n ->
    [one] { $n } part gets the source text alongside its own
   *[other] { $n } parts get the source text alongside their own
}
frameworks-without = Questions without source text
frameworks-unused = Unused in the source
frameworks-names-none = { $what }: none
frameworks-names = { $what }: { $n } ({ $names })
frameworks-names-more = { $what }: { $n } ({ $names } and { $more } more)

frameworks-too-large = { $name } is larger than { $most } MB in total

frameworks-format-list = list
frameworks-format-tree = tree
frameworks-is-folder = { $name } is a folder
frameworks-is-folder-remedy = Import one file, such as a list of questions in CSV or XLSX; OWASP SAMM already comes with Muster
frameworks-confidential = This framework stays in this organisation, because its table may contain findings
frameworks-confidential-remedy = To share it, import a copy of the table with only the questions
frameworks-share = Offer in all organisations on this device
