# Bevor die Moderation Antworten einer blinden Runde vorzeitig liest.

early-title = Zuerst selbst antworten?
early-text = Die Antworten der anderen können Ihre eigenen beeinflussen.
early-answer-first = Zuerst antworten
early-show = Antworten der anderen zeigen
