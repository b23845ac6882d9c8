# The English sentences of errors are their `Display` texts in the code: see `tr_or!`.
