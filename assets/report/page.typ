// The page for the board.
#let ink = rgb("#1d1e21")
#let muted = rgb("#60646b")
#let hair = rgb("#e2e2dd")
#let accent = rgb("#3454c5")
#let alert = rgb("#a3231a")

// Keeps words with hyphens on one line, such as the name of a tier or a fingerprint.
#let unbroken(body) = {
  show regex("\\b\\w{1,12}(-\\w{1,12}){1,3}\\b"): box
  body
}

#let input = json("report.json")
#let data = input.document

// The label of a severity; for `none`, that of a fixed finding.
#let severity(key) = {
  let (label, (fill, ink)) = input.badges.find(it => it.first() == key).last()
  box(fill: rgb(fill), radius: 7pt, inset: (x: 6pt), outset: (y: 3pt), text(fill: rgb(ink), size: 9pt, top-edge: "cap-height", bottom-edge: "baseline", label))
}

#let a-chart(it) = image(bytes(it.svg), format: "svg", alt: it.alt, width: calc.min(it.width * 0.75, 482) * 1pt)

#let line-of(words, ..style) = if words != "" { par(text(..style, words)) }

#let caption(words) = if words != "" { heading(depth: 1, outlined: false, bookmarked: true, words) }

#let marks = (
  cross: text(fill: alert, weight: 600, "×"),
  warning: text(fill: rgb("#a86b00"), weight: 600, h(1.5pt) + "!"),
  dash: text(fill: muted, "–"),
  tick: text(fill: rgb("#1c7a45"), weight: 600, "✓"),
)

#let paragraphs(all, gap) = for it in all {
  v(gap)
  par(text(weight: 600, fill: if it.is_alert { alert } else { ink }, it.lead) + " " + it.text)
}

#let marked-list(it) = {
  caption(it.heading)
  let lines = it.lines.map(((mark, words)) => (marks.at(mark), words))
  if it.more != "" { lines.push(([], text(fill: muted, it.more))) }
  block(above: 5pt, grid(columns: (14pt, 1fr), row-gutter: 3pt, ..lines.flatten()))
}

#let decision((label, first, rest)) = block(width: 100%, fill: rgb("#e9edfb"), radius: 5pt, inset: (x: 12pt, y: 7pt), above: 9pt, breakable: false, {
  line-of(label, size: 9pt, fill: accent)
  line-of(first, size: 11pt, weight: 600)
  line-of(rest, size: 10pt)
})

// Whether a text is too long to be kept on one page.
#let is-long(texts) = texts.map(it => it.len() + 60 * it.split("\n").len()).sum(default: 0) > 1800

#let open-rows(it) = {
  block(sticky: true, below: 4pt, grid(columns: (1fr, auto), align: bottom, caption(it.open_heading), text(fill: muted, it.total)))
  set text(size: 9pt)
  let has-cost = it.rows.any(row => row.cost != ("", ""))
  let warned((value, warning)) = {
    value
    if value != "" and warning != "" { " · " }
    text(fill: alert, warning)
  }
  for (nth, row) in it.rows.enumerate(start: 1) {
    // A second sheet has more than the footnote.
    block(width: 100%, spacing: 0pt, sticky: nth == it.rows.len(), stroke: (top: 0.5pt + hair), inset: (y: 4pt), breakable: is-long((row.text, ..row.work)), grid(
      columns: (52pt, 1fr),
      if row.severity != none { pad(top: 3pt, severity(row.severity)) } else { line-of(row.label, fill: muted) },
      {
        // A long remark takes a second line, and leaves the title its room.
        let side(pair, least) = context box(width: calc.min(calc.max(measure(warned(pair)).width + 1pt, least), 165pt), par(warned(pair)))
        grid(
          columns: (1fr, auto, auto),
          align: (left, right, right),
          pad(right: 10pt, line-of(row.title, weight: 600)),
          side(row.due, 0pt),
          if has-cost { pad(left: 10pt, side(row.cost, 46pt)) },
        )
        line-of(row.text)
        for work in row.work { line-of(work, fill: muted) }
      },
    ))
  }
}

#let board-page(it) = {
  set text(size: 9pt, top-edge: 0.99em, bottom-edge: -0.28em)
  set par(leading: 0pt, spacing: 0pt)
  show heading: it => block(spacing: 0pt, text(size: 11pt, it.body))
  let gap = v(10pt)

  if input.logo != none {
    block(width: 100%, below: 10pt, align(right, image(input.logo, alt: input.labels.logo, height: 9mm)))
  }
  grid(columns: (280pt, 1fr), column-gutter: 12pt, align: (left, right), ..it.head.map(text.with(size: 9pt, fill: muted)))
  v(8pt)
  block(title(text(size: if it.has_long_title { 16.5pt } else { 19pt }, weight: 600, top-edge: 0.95em, unbroken(it.title))))
  if it.summary != "" { v(6pt); line-of(it.summary, size: if it.summary.len() > 300 { 9.5pt } else { 11pt }) }
  if it.remark != "" { v(3pt); line-of(it.remark, fill: muted) }
  if it.decision != none { decision(it.decision) }
  gap
  let scores = {
    caption(it.scores.heading)
    if it.chart != none { block(above: 5pt, a-chart(it.chart)) }
    line-of(it.scores.more, size: 9pt, fill: muted)
  }
  if it.essentials.heading == "" { scores } else if it.scores.heading == "" { marked-list(it.essentials) } else {
    grid(columns: (1fr, 173pt), scores, marked-list(it.essentials))
  }
  v(3pt)
  paragraphs(it.above_rows, 2pt)
  if it.rows.len() > 0 { gap; open-rows(it) }
  if it.below_rows != () {
    block(width: 100%, spacing: 0pt, sticky: true, stroke: if it.rows != () { (top: 0.5pt + hair) }, paragraphs(it.below_rows, 4pt))
  }
  v(8pt)
  v(1fr)
  block(width: 100%, stroke: (top: 0.5pt + hair), inset: (top: 6pt), breakable: false, {
    set text(size: 8pt, fill: muted)
    line-of(it.footnote)
    unbroken(line-of(it.signature))
  })
}
