# details

details-said = Eigene Antworten
details-agreed = Vereinbarte Antworten
details-late = Zu spät, zählt nicht · { $when } · { $from }
details-counts = Zählt · { $when } · { $from }
details-nothing = Noch nichts.
details-no-effect = { $when } · ohne Wirkung: { $why }
