# Before a facilitator reads the answers of a blind review early.

early-title = Answer first?
early-text = Reading other people's answers can influence your own.
early-answer-first = Answer first
early-show = Show other people's answers
