// The pages of a report. All words come from report.json and are never read as markup.

#let data = json("report.json")
#let ink = rgb("#1d1e21")
#let muted = rgb("#60646b")
#let hair = rgb("#e2e2dd")
#let accent = rgb("#3454c5")
#let warm = rgb("#fbf2dd")
#let warm-ink = rgb("#7a5200")

#set document(
  title: data.title + " · " + data.subtitle,
  date: datetime(year: data.date.at(0), month: data.date.at(1), day: data.date.at(2)),
)
#set text(font: "Inter", size: 9.5pt, fill: ink, lang: data.language, hyphenate: false)
#set par(leading: 0.62em, spacing: 0.95em)
#set list(indent: 0pt, body-indent: 6pt, spacing: 0.75em, marker: text(fill: accent)[•])

// Keeps words with hyphens on one line, such as the name of a tier or a fingerprint.
#let unbroken(body) = {
  show regex("\\b\\w{1,12}(-\\w{1,12}){1,3}\\b"): box
  body
}

#let running = {
  set text(size: 7.5pt, fill: muted)
  if data.draft != none { text(fill: warm-ink, weight: 600, data.draft) }
  if not data.one_page { h(1fr); data.marking }
}
#set page(
  paper: "a4",
  margin: (x: 20mm, top: 22mm, bottom: 20mm),
  header: running,
  footer: context {
    set text(size: 7.5pt, fill: muted)
    grid(
      columns: (1fr, auto),
      column-gutter: 12pt,
      unbroken(data.footer),
      [#counter(page).display() / #counter(page).final().first()],
    )
  },
  background: if data.draft != none {
    rotate(-35deg, text(size: 110pt, weight: 600, fill: rgb("#f3f3f1"), data.labels.draft))
  },
)

#show heading: set text(weight: 600, fill: ink)

// A heading that looks as its place asks, whatever its level is.
#let titled(level, size, above, below, outlined, words) = {
  show heading: it => block(above: above, below: below, sticky: true, text(size: size, it.body))
  heading(level: level, outlined: outlined, bookmarked: true, words)
}

#let chip(position, words) = box(
  fill: rgb(position.fill),
  radius: 2.5pt,
  inset: (x: 4.5pt),
  outset: (y: 2.6pt),
  text(fill: rgb(position.ink), weight: 600, size: 0.9em, words),
)

#let severity(it) = box(
  fill: rgb(it.fill),
  radius: 7pt,
  inset: (x: 6pt),
  outset: (y: 3pt),
  text(fill: rgb(it.ink), size: 8.6pt, it.label),
)

#let facts(all) = table(
  columns: (38mm, 1fr),
  stroke: none,
  inset: (x: 0pt, y: 3.2pt),
  ..all.map(it => (
    text(fill: muted, it.at(0)),
    // Hashes have no place to break.
    if it.at(1).len() > 60 and not it.at(1).contains(" ") { text(size: 8pt, it.at(1)) } else { it.at(1) },
  )).flatten(),
)

#let start(align-word) = if align-word == "end" { right } else { left }

#let a-table(it) = {
  if it.caption != "" { block(above: 12pt, below: 6pt, sticky: true, text(weight: 600, it.caption)) }
  set text(size: 8.6pt)
  show table.cell.where(y: 0): set text(fill: muted, size: 7.8pt)
  table(
    columns: it.columns.map(column => column.share * 1fr),
    align: (x, y) => start(it.columns.at(x).align) + top,
    stroke: (x, y) => (bottom: if y == 0 { 0.7pt + rgb("#b9b9b3") } else { 0.4pt + hair }),
    inset: (x: 6pt, y: 4.2pt),
    table.header(..it.columns.map(column => column.title)),
    ..it.rows.map(row => row.enumerate().map(((x, cell)) => {
      if cell.position != none { chip(cell.position, cell.text) }
      // Figures stand below each other. Hyphens would become as wide as digits, so words keep their own widths.
      else if it.columns.at(x).align == "end" { text(number-width: "tabular", cell.text) }
      else { cell.text }
    })).flatten(),
  )
}

// A table in which a bold first cell begins a group of rows. That cell also takes the empty cells after it.
#let grouped-table(it) = {
  set text(size: 8.6pt)
  set par(leading: 0.5em)
  show table.cell.where(y: 0): set text(fill: muted, size: 7.8pt)
  let begins(y) = y in (1, it.rows.len() + 1) or (y > 0 and it.rows.at(y - 1).first().emphasis != none)
  table(
    columns: it.columns.map(column => column.share * 1fr),
    align: (x, y) => start(it.columns.at(x).align) + top,
    stroke: (x, y) => if begins(y) { (top: 0.5pt + hair) },
    inset: (x, y) => (left: if x > 0 { 6pt } else { 0pt }, right: 0pt, top: if begins(y) { 6.5pt } else { 3.8pt }, bottom: if begins(y + 1) { 6.5pt } else { 3.8pt }),
    table.header(..it.columns.map(column => column.title)),
    ..it.rows.map(row => {
      let next = row.slice(1).position(cell => cell.text != "")
      let span = if row.first().emphasis == none or next == none { 1 } else { next + 1 }
      let body(cell) = if cell.emphasis == none { cell.text } else {
        text(weight: 600, fill: if cell.emphasis == "alert" { rgb("#a3231a") } else { ink }, cell.text)
        if cell.severity != none { h(5pt); severity(cell.severity) }
      }
      (table.cell(colspan: span, pad(left: if row.first().emphasis == none { 10pt } else { 0pt }, body(row.first()))), ..row.slice(span).map(body))
    }).flatten(),
  )
}

#let a-finding(it) = block(
  width: 100%,
  above: 16pt,
  stroke: (top: 0.5pt + hair),
  inset: (top: 13pt),
  breakable: it.fields.map(field => field.at(1).len() + 80 * field.at(1).split("\n").len()).sum(default: 0) > 2000,
  {
    block(sticky: true, below: 8pt, grid(
      columns: (1fr, auto),
      column-gutter: 12pt,
      titled(it.level, 11pt, 0pt, 0pt, false, it.title), severity(it.severity),
    ))
    if it.fields.len() > 0 {
      table(
        columns: (44mm, 1fr),
        stroke: none,
        inset: (x: 0pt, y: 5pt),
        ..it.fields.map(((label, value)) => (text(fill: muted, label), value)).flatten(),
      )
    }
  },
)

#let request(it) = block(width: 100%, fill: rgb("#e9edfb"), radius: 5pt, inset: (x: 14pt, y: 12pt), above: 14pt, below: 14pt, {
  set par(spacing: 7.5pt, leading: 0.5em)
  par(text(size: 9pt, weight: 600, fill: rgb("#2a449f"), it.label))
  par(text(size: if it.headline.len() > 160 { 10pt } else { 12pt }, weight: 600, it.headline))
  if it.text != "" { par(it.text) }
})

#let figures(all) = block(above: 14pt, below: 16pt, breakable: false, grid(
  columns: (1fr,) * calc.max(all.len(), 3),
  column-gutter: 14pt,
  ..all.map(((label, value, caption)) => block(width: 100%, stroke: (top: 1.4pt + accent), inset: (top: 8pt), {
    set par(spacing: 7.5pt, leading: 0.5em)
    par(text(size: 9pt, fill: muted, label))
    par(text(size: 15pt, weight: 600, value))
    // A count stays on one line with the word after it.
    show regex("\\b\\d+ \\w+"): box
    if caption != "" { par(text(size: 9pt, caption)) }
  })),
))

#let findings(all) = table(
  columns: (19mm, 1fr),
  stroke: (x, y) => if y > 0 { (top: 0.4pt + hair) },
  inset: (x: 0pt, y: 5.5pt),
  ..all.map(it => (
    severity(it.severity),
    table.cell(breakable: false, {
      text(weight: 600, it.title)
      text(" " + it.observation)
      for line in it.details { block(above: 5.5pt, below: 0pt, text(size: 9pt, fill: muted, line)) }
    }),
  )).flatten(),
)

#let side-by-side(all) = block(above: 11pt, below: 16pt, breakable: false, grid(
  columns: all.map(it => 1fr),
  column-gutter: 10pt,
  ..all.map(it => block(width: 100%, stroke: (top: 1.4pt + accent), inset: (top: 7pt), {
    show: unbroken
    text(weight: 600, it.heading)
    set text(size: 9pt)
    set par(leading: 0.5em)
    block(above: 7pt, if it.lines.len() > 1 { list(body-indent: 4pt, spacing: 6pt, tight: false, ..it.lines) } else { it.lines.join() })
  })),
))

#let note(words) = block(
  width: 100%,
  fill: warm,
  radius: 4pt,
  inset: (x: 9pt, y: 7pt),
  above: 8pt,
  below: 8pt,
  text(fill: warm-ink, words),
)

#let signatures(all) = for it in all {
  block(above: 34pt, breakable: false, grid(
    columns: (1fr, 1fr, 32mm),
    column-gutter: 12pt,
    row-gutter: 4pt,
    line(length: 100%, stroke: 0.6pt + ink), line(length: 100%, stroke: 0.6pt + ink), line(length: 100%, stroke: 0.6pt + ink),
    ..(it + ": " + data.labels.name, data.labels.signature, data.labels.date).map(word => text(size: 8pt, fill: muted, word)),
  ))
}

#let a-block(it) = {
  if it.kind == "heading" { titled(it.level, 11pt, 15pt, 7pt, false, it.text) }
  else if it.kind == "text" { par(it.text) }
  else if it.kind == "note" { note(it.text) }
  else if it.kind == "list" { list(..it.items) }
  else if it.kind == "facts" { facts(it.items) }
  else if it.kind == "headline" { block(above: 10pt, below: 11pt, text(size: 19pt, weight: 600, par(leading: 0.5em, unbroken(it.text)))) }
  else if it.kind == "aside" { par(text(size: 8.6pt, fill: muted, it.text)) }
  else if it.kind == "findings" { findings(it.items) }
  else if it.kind == "columns" { side-by-side(it.items) }
  else if it.kind == "finding" { a-finding(it) }
  else if it.kind == "request" { request(it) }
  else if it.kind == "figures" { figures(it.items) }
  else if it.kind == "table" and it.rows.any(row => row.any(cell => cell.emphasis != none)) { grouped-table(it) }
  else if it.kind == "table" { a-table(it) }
  else if it.kind == "chart" {
    block(above: 10pt, below: 12pt, breakable: false, image(bytes(it.svg), format: "svg", alt: it.alt, width: calc.min(it.width * 0.75, 482) * 1pt))
  }
  else if it.kind == "signatures" { signatures(it.items) }
}

// Shrinks `body` by up to 28 percent if it then fits on one page.
#let on-one-page(body) = context {
  let (width, height) = (page.width - 40mm, page.height - 42mm)
  let fits(factor) = measure(block(width: width / factor, body)).height * factor <= height
  let factor = (1, 0.96, 0.92, 0.88, 0.84, 0.8, 0.76, 0.72).find(fits)
  if factor in (1, none) { body } else {
    scale(factor * 100%, origin: top + left, reflow: true, block(width: width / factor, body))
  }
}
#show: if data.one_page { on-one-page } else { it => it }

// The first page, or the head of the only one.
#if data.logo != none {
  let logo = image(data.logo, alt: data.labels.logo, height: if data.one_page { 9mm } else { 16mm })
  if data.one_page { align(right, logo) } else { place(top + right, logo) }
}
#if data.one_page {
  set text(size: 8.6pt, fill: muted)
  grid(columns: (1fr, auto), column-gutter: 12pt, title(text(size: 8.6pt, weight: 400, data.page_head.at(0))), data.page_head.at(1))
  v(6pt)
} else {
  v(48mm)
  text(size: 11pt, fill: muted, data.workspace)
  block(above: 10pt, below: 10pt, title(text(size: 30pt, weight: 600, data.title)))
  text(size: 13pt, fill: muted, data.subtitle)
  block(above: 16pt, below: 18pt, line(length: 100%, stroke: 1.6pt + accent))
  facts(data.facts)
  v(14mm)
  show outline.entry: set block(above: 7pt)
  outline(title: none, depth: 1)
  pagebreak()
}

#for section in data.sections {
  let body = {
    if not data.one_page { titled(1, if section.is_summary { 11pt } else { 16pt }, 26pt, 12pt, true, section.title) }
    let kinds = ("heading", ..section.blocks.map(it => it.kind), "heading")
    for (n, it) in section.blocks.enumerate() {
      // A heading and its short introduction stay on the page of what they introduce.
      let introduces = it.kind in ("text", "aside") and it.text.len() < 400 and kinds.at(n) == "heading" and kinds.at(n + 2) != "heading"
      if introduces { block(sticky: true, a-block(it)) } else { a-block(it) }
    }
  }
  if section.is_summary and not data.one_page { on-one-page(body); pagebreak(weak: true) } else { body }
}
