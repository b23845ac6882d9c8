# assign

assign-title = Assign dimensions
assign-subtitle = Choose who answers what. Assign several people to a dimension to see where they disagree.
assign-no-framework = The framework hasn't synced to this device yet.
assign-invite = Invite people
assign-look = This page is read-only
assign-person = Person
assign-respondents = Respondents
assign-questions = { $n ->
    [one] { $n } question
   *[other] { $n } questions
}
assign-none = None
assign-all = All
assign-none-for = None for { $name }
assign-all-for = All for { $name }

assign-nobody = Nobody is assigned yet.
assign-nobody-for = Nobody is assigned to { $titles }.
assign-one = { $titles }: only one respondent, so nothing to compare.
