# details

details-said = What you said
details-agreed = What was agreed
details-counts = Counts · { $when } · { $from }
details-nothing = Nothing yet.
details-no-effect = { $when } · no effect: { $why }
