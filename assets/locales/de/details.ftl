# details

details-said = Eigene Antworten
details-agreed = Vereinbarte Antworten
details-counts = Zählt · { $when } · { $from }
details-nothing = Noch nichts.
details-no-effect = { $when } · ohne Wirkung: { $why }
