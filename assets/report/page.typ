// The page for the board. `app/report/src/page/height.rs` estimates its height.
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

#let severity(it) = box(
  fill: rgb(it.fill),
  radius: 7pt,
  inset: (x: 6pt),
  outset: (y: 3pt),
  text(fill: rgb(it.ink), size: 9pt, top-edge: "cap-height", bottom-edge: "baseline", it.label),
)

#let line-of(words, ..style) = if words != "" { par(text(..style, words)) }

#let caption(words) = if words != "" { heading(depth: 1, outlined: false, bookmarked: true, words) }

#let marks = (
  cross: text(fill: alert, weight: 600, "×"),
  warning: text(fill: rgb("#a86b00"), weight: 600, h(1.5pt) + "!"),
  dash: text(fill: muted, "–"),
  tick: text(fill: rgb("#1c7a45"), weight: 600, "✓"),
)

#let remarks(lines) = for (lead, words) in lines { v(5pt); par(text(weight: 600, lead) + " " + words) }

#let marked-list(it) = {
  caption(it.heading)
  let lines = it.lines.map(((mark, words)) => (marks.at(mark), words))
  if it.more != "" { lines.push(([], text(fill: muted, it.more))) }
  block(above: 5pt, grid(columns: (14pt, 1fr), row-gutter: 3pt, ..lines.flatten()))
}

#let decision((label, first, rest)) = block(width: 100%, fill: rgb("#e9edfb"), radius: 5pt, inset: (x: 12pt, y: 9pt), above: 11pt, {
  line-of(label, size: 9pt, fill: accent)
  line-of(first, size: 12pt, weight: 600)
  line-of(rest, size: 10pt)
})

#let open-rows(it, severities) = {
  grid(columns: (1fr, auto), align: bottom, caption(it.open_heading), text(fill: muted, it.total))
  v(5pt)
  let has(key) = it.rows.any(row => row.at(key) not in (none, ("", "")))
  let warned((value, warning)) = { line-of(value); line-of(warning, fill: alert) }
  table(
    columns: (if has("severity") { 52pt } else { 0pt }, 1fr, 98pt, if has("cost") { 76pt } else { 0pt }),
    align: (left, left, if has("cost") { left } else { right }, right),
    stroke: (x, y) => (top: 0.5pt + hair),
    inset: (x: 0pt, y: 5pt),
    ..it.rows.map(row => (
      if row.severity != none { pad(top: 3.4pt, severity(severities.at(row.severity))) },
      pad(right: 8pt, {
        line-of(row.title, weight: if row.is_bold { 600 } else { 400 })
        line-of(row.detail)
        for work in row.work { line-of(work, size: 9pt, fill: muted) }
      }),
      warned(row.due),
      warned(row.cost),
    )).flatten(),
  )
  if it.below_rows.len() > 0 { line(length: 100%, stroke: 0.5pt + hair) }
}

#let board-page(data) = {
  let it = data.page
  set text(top-edge: 1.04em, bottom-edge: -0.31em)
  set par(leading: 0pt, spacing: 0pt)
  show heading: it => block(spacing: 0pt, text(size: 11pt, it.body))
  // The parts share some of the room that is left.
  let gap = { v(12pt); v(1fr) }

  if data.logo != none {
    block(width: 100%, below: 10pt, align(right, image(data.logo, alt: data.labels.logo, height: 9mm)))
  }
  grid(columns: (280pt, 1fr), column-gutter: 12pt, align: (left, right), ..it.head.map(text.with(size: 9pt, fill: muted)))
  v(8pt)
  block(title(text(size: if it.has_long_title { 16.5pt } else { 19pt }, weight: 600, top-edge: 0.95em, unbroken(it.title))))
  if it.summary != "" { v(6pt); line-of(it.summary, size: 11pt) }
  if it.remark != "" { v(3pt); line-of(it.remark, fill: muted) }
  if it.decision != none { decision(it.decision) }
  gap
  let scores = {
    caption(it.scores.heading)
    if data.chart != none {
      block(above: 5pt, image(bytes(data.chart.svg), format: "svg", alt: data.chart.alt, width: data.chart.width * 0.75pt))
    }
    line-of(it.scores.more, size: 9pt, fill: muted)
  }
  if it.essentials.heading == "" { scores } else if it.scores.heading == "" { marked-list(it.essentials) } else {
    grid(columns: (1fr, 173pt), scores, marked-list(it.essentials))
  }
  if it.rows.len() + it.below_rows.len() > 0 { gap }
  if it.rows.len() > 0 { open-rows(it, data.severities) }
  remarks(it.below_rows)
  for list in it.lists { gap; marked-list(list) }
  v(4pt)
  remarks(it.remarks)
  v(10pt)
  v(9fr)
  block(width: 100%, stroke: (top: 0.5pt + hair), inset: (top: 6pt), breakable: false, {
    set text(size: 8pt, fill: muted)
    line-of(it.footnote)
    unbroken(line-of(it.signature))
  })
}
