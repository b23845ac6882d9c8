# Bevor die Moderation Antworten einer blinden Runde vorzeitig liest.

early-title = Zuerst selbst antworten?
early-text =
    Dieser Durchgang ist blind, und Ihre Antworten sind noch nicht gesendet. Moderation und Leitung können schon lesen,
    was die anderen geantwortet haben. Wer das vorher liest, antwortet womöglich anders.
early-answer-first = Zuerst antworten
early-show = Antworten der anderen zeigen
