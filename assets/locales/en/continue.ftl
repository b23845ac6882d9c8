# Continuing in a new organisation, and the reviews that were copied there.

continue-title = Continue in a new organisation
continue-offer = Continue in a new organisation…
continue-no-code = No code? Continue in a new organisation…
continue-about = You become the owner of a copy with the finished reviews, the findings and the plan.
continue-name = Name of the new organisation
continue-suggested-name = { $name } (continued)
continue-button = Create and copy
continue-copying = Copying the reviews…
continue-nothing = There are no reviews or actions to copy
continue-words-stay = Notes, comments, written answers, email addresses and attached files aren't copied. They stay in “{ $name }”, which doesn't change
continue-unfinished = “{ $title }” isn't copied: it isn't finished
continue-incomplete = “{ $title }” isn't copied: this device can't read all of it
continue-lacks-changes = Some changes haven't reached this device. Sync first if you can
continue-done = You are the owner of “{ $name }”
continue-copied =
    { $reviews ->
        [one] 1 review
       *[other] { $reviews } reviews
    } and { $actions ->
        [one] 1 action
       *[other] { $actions } actions
    } were copied
continue-guests = The other people are guests there, and have no access until you invite them
continue-invite = Invite { $name }
continue-differs = The result of “{ $title }” differs from the original
continue-origin = { $by } copied this review from “{ $name }” on { $day }. The original has the fingerprint { $code }
continue-origin-signed = It was signed by { $signers }; signatures can be checked only on the original
continue-origin-unsigned = It had no valid signature
continue-signer = { $name } ({ $day })
continue-mark = Unsigned copy from “{ $name }”
