# page

page-name = Ihr Name
page-not-applicable = Trifft nicht zu
page-note = Kommentar (freiwillig)
