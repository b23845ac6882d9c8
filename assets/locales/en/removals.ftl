removals-late-work = Work by { $name } arrived after a removal or a role change. It counts when an owner accepts it
removals-late-steps = { $more ->
    [0] It includes: { $steps }.
   *[other] It includes: { $steps }; and { $more } more.
}
removals-accept = Accept the work
removals-accepted = { $who } accepted late work by { $name }
removals-declined = { $who } declined late work by { $name }
removals-from-removed = This comes from a removed device of { $name }
removals-from-removed-means = Whoever has the device could have written it afterwards. Accepting can’t be undone, and gives nobody access.
removals-declines = The late work by { $name } won’t count
removals-declines-means = It won’t be offered again.
removals-undecided = Changes by owners contradict each other. Nothing can be changed here until you follow one of them:
removals-set-aside = Changes by owners contradict each other, so colleagues may see something else. This device has set aside:
removals-claim = { $what }, on the device “{ $device }”
removals-claim-lacks = { $what }, on the device “{ $device }”, which lacked the signed review “{ $review }”
removals-follow = Follow…
removals-follow-name = Follow: { $what }
removals-stay = Leave it aside
removals-follows = This will count on your device: { $what }
removals-follows-means = The owners on that side can then read what you write, and what was done only on another side is hidden. Ask a colleague in person first.
removals-chose-side = { $who } chose this side in a dispute between owners
removals-refusal-undecided = changes by owners contradict each other: choose which to follow first
removals-refusal-no-side = there is no such side on which you are a member
removals-refusal-late-work = accept or decline the work that is waiting first
