# sites

sites-title = Sites
sites-subtitle = Each site sends a card with its result. Compare the cards side by side here.
sites-none = There are no cards yet. Send the code below to the sites.
sites-add = Add a card
sites-choose = Choose a site card
sites-site = Site
sites-tier = Tier
sites-no-tier = Not determined
sites-edition = { $title }, version { $version }
sites-details = { $answered } of { $of } answered, { $date }
sites-weakest = Weakest dimension, by number of sites out of { $n }: { $parts }
sites-weakest-at = { $title } { $n }
sites-changed = Since last time
sites-change = { $what } { $now }, before { $before }
sites-change-edition = the last card used version { $version } of the framework, so the figures can’t be compared
sites-remove = Delete the card of { $site }
sites-unreadable = A card can’t be read

sites-imported-title = Cards added
sites-imported = { $site }. Words to compare with the site: { $words }
sites-known-title = Nothing new
sites-known = { $site }: the card of { $date } was already added, so nothing changed
sites-older = { $site }: this card is older than the current one from { $date }, so nothing changed
sites-refused-title = Not every card was added
sites-refused = { $file }: { $why }
sites-refused-other-code = The card was written for another code
sites-refused-damaged = This is not a site card, or it was altered
sites-refused-newer = The card was written by a newer version of Muster
sites-refused-signature = The card was altered: its signature doesn’t match
sites-refused-many = There are too many cards or files
sites-rival = { $site }: several devices signed a card under this name. One has the words “{ $words }”
sites-rivals-title = Ask the site for its words, and delete the other card
sites-not-ready = The key for the cards isn’t ready yet. Try again

sites-code = Code for other sites
sites-code-about = Sites need this code to write their cards. Only this device can open them.
sites-copy = Copy

sites-own = Card of this organisation
sites-own-about = The card has the tier, the scores of the dimensions and the share of answered questions, now and last time. It has no answers and no names of people.
sites-own-code = Headquarters code
sites-own-code-first = Enter the headquarters code first
sites-own-name = Name of the site
sites-own-save = Save card
sites-own-saved = The card is in { $path }
sites-own-send = Send it to headquarters. Words to compare: { $words }
sites-own-not-saved = The card can’t be written
sites-own-no-result = Collecting hasn't ended in any review with answers yet, or some answers are sealed on this device
sites-own-review = Result of the review “{ $review }”
sites-own-bad-name = The name of the site is too long
sites-own-bad-code = This is not a device code. A code begins with “age1”
