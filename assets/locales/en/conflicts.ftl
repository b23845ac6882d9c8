# conflicts

conflicts-title = Conflicts
conflicts-subtitle =
    These values were edited on two devices at the same time. The first value counts until one is chosen; the others
    stay in the history.
conflicts-overview = Go to Collect
conflicts-keep-this = Keep this
conflicts-keep-that = Keep that
conflicts-anew = Rewrite
conflicts-anew-what = Rewrite: { $question }
conflicts-anew-hint = A new value replaces all of these
conflicts-later = Later
conflicts-later-what = Later: { $question }
conflicts-from-counts = { $from } · counts until one is chosen
conflicts-put-off = { $n } postponed
conflicts-show-again = Show them again
conflicts-settled = Resolved here
conflicts-undo = { $keys } undoes the last choice.
conflicts-kept = Kept: { $what }
conflicts-not-kept = Not kept: { $what }

conflicts-none = There are no conflicts. Values edited on two devices at the same time appear here.
conflicts-none-left = You postponed all remaining conflicts. In each, the first value counts until one is chosen.
conflicts-mine = Your answer: edited on two of your devices at the same time
conflicts-theirs = { $name }’s answer: edited on two of their devices at the same time
conflicts-guest = { $name }’s answer: two people recorded it at the same time
conflicts-agreed = The agreed answer: two people recorded it at the same time
conflicts-hidden =
    { $name } gave different answers to the same question in “{ $title }” on several devices. Only { $name } can choose, until
    collecting ends.
conflicts-fixed =
    { $name } gave different answers to { $questions } in “{ $title }” before collecting ended. It is too late to choose
    between them: the current one counts unless the group agrees on an answer.
conflicts-you = You
conflicts-unknown = Unknown person
conflicts-this-device = this device
conflicts-no-device = a removed device
conflicts-dissents = { $name } disagrees: “{ $what }”
conflicts-action = { $field } of “{ $title }”
conflicts-action-torn = Two people changed this at the same time
