# history

history-two-needed = A comparison needs two reviews with results. It appears here after the next review.
history-two-different = Choose two different reviews.
history-before = Before
history-before-name = Earlier review
history-after = After
history-after-name = Later review
history-choose = Choose a review
history-tier-before = Tier before
history-tier-after = Tier after
history-dimensions = Dimensions
history-group = { $n ->
    [one] { $way }: { $n } question
   *[other] { $way }: { $n } questions
}
history-not-determined = Not determined
history-why = Why the tier changed
history-was = Before: { $what }
history-is = After: { $what }
history-no-condition = there was no such condition
history-value = value { $n }
history-limit = threshold { $n }
