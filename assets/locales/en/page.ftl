# page: the form on which people without Muster answer

page-name = Your name
page-not-applicable = Doesn’t apply
page-note = Comment (optional)
