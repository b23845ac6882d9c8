# Before a facilitator reads the answers of a blind review early.

early-title = Answer first?
early-text =
    This review is blind, and you have not sent your own answers yet. As a facilitator or owner you can already read
    what other people answered. Reading it first can influence your answers.
early-answer-first = Answer first
early-show = Show other people's answers
