# history

history-same = { $n ->
    [one] { $n } question is the same.
   *[other] { $n } questions are the same.
}
history-tier-higher = The tier is higher than before.
history-tier-lower = The tier is lower than before.
history-tier-same = The tier is the same.
history-tier-now = The tier is now determined; previously it was not.
history-tier-gone = The tier is no longer determined.
history-way-improved = Improved
history-way-worse = Worse
history-way-same = Same
history-way-new = No score before
history-way-not-reconfirmed = Not re-confirmed
history-way-no-longer = No longer applies
history-way-removed = Removed
