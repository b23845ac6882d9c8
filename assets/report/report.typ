// The pages of a report; it continues page.typ. All words come from report.json and are never read as markup.

#let warm-ink = rgb("#7a5200")

#set document(
  title: data.title + " · " + data.subtitle,
  date: datetime(year: input.date.at(0), month: input.date.at(1), day: input.date.at(2)),
)
#set text(font: "Inter", size: 9.5pt, fill: ink, lang: input.language, hyphenate: false)
#set par(leading: 0.62em, spacing: 0.95em)
#set list(indent: 0pt, body-indent: 6pt, spacing: 0.75em, marker: text(fill: accent)[•])

#let running = {
  set text(size: 8pt, fill: muted)
  if data.status_notice != none { text(fill: warm-ink, weight: 600, data.status_notice) }
  h(1fr)
  data.marking
}
#set page(
  paper: "a4",
  margin: (x: 20mm, top: 22mm, bottom: 20mm),
  header: running,
  footer: context {
    set text(size: 8pt, fill: muted)
    grid(
      columns: (1fr, auto),
      column-gutter: 12pt,
      unbroken(data.footer),
      [#counter(page).display() / #counter(page).final().first()],
    )
  },
)

#show heading: set text(weight: 600, fill: ink)

// A heading that looks as its place asks, whatever its level is.
#let titled(level, size, above, below, outlined, words) = {
  show heading: it => block(above: above, below: below, sticky: true, text(size: size, it.body))
  heading(level: level, outlined: outlined, bookmarked: true, words)
}

// A mark for each level of a scale, filled up to the one reached.
#let pips((index, count)) = if count <= 6 {
  for n in range(count) {
    box(width: 5.5pt, height: 5.5pt, radius: 1.2pt, fill: if n <= index { accent } else { hair })
    h(1.5pt)
  }
  h(2.5pt)
}

#let a-line((style, words)) = {
  if style.kind == "severity" { severity(style.content) }
  else if style.kind == "level" { pips(style.content) + words }
  else if style.kind == "strong" { text(weight: 600, words) }
  else if style.kind == "muted" { text(fill: muted, size: 0.93em, words) }
  else if style.kind == "advice" { text(fill: accent, words) }
  else if style.kind == "alert" { text(fill: alert, size: 0.93em, words) }
  else { words }
}

#let facts(all, width: 38mm) = table(
  columns: (width, 1fr),
  stroke: none,
  inset: (x: 0pt, y: 3.6pt),
  ..all.map(((label, value)) => (
    table.cell(breakable: is-long((value,)), inset: (right: 8pt), text(fill: muted, label)),
    table.cell(breakable: is-long((value,)), value),
  )).flatten(),
)

#let start(align-word) = if align-word == "end" { right } else { left }

#let a-table(it) = {
  if it.caption != "" { block(above: 12pt, below: 6pt, sticky: true, text(weight: 600, it.caption)) }
  set text(size: 8.6pt)
  set par(leading: 0.55em)
  show table.cell.where(y: 0): set text(fill: muted, size: 7.8pt)
  let last = it.columns.len() - 1
  let a-row(cells) = {
    let row = cells.map(cell => cell.lines)
    let breakable = row.any(cell => is-long(cell.map(line => line.last())))
    // A step that no one has planned takes the room of owner, date and cost.
    let span = if row.len() > 3 and row.slice(2).all(cell => cell == ()) { row.len() - 1 } else { 1 }
    row.slice(0, row.len() + 1 - span).enumerate().map(((x, cell)) => table.cell(
      breakable: breakable,
      colspan: if x == 1 { span } else { 1 },
      cell.map(a-line).join(linebreak()),
    ))
  }
  block(above: 6pt, below: 8pt, table(
    columns: it.columns.map(column => column.share * 1fr),
    align: (x, y) => start(it.columns.at(x).align) + top,
    stroke: (x, y) => (bottom: if y == 0 { 0.7pt + rgb("#b9b9b3") } else { 0.4pt + hair }),
    inset: (x, y) => (left: 0pt, right: if x == last { 0pt } else { 8pt }, y: if y == 0 { 4pt } else { 5.5pt }),
    table.header(..it.columns.map(column => column.title)),
    ..it.rows.map(a-row).flatten(),
  ))
}

#let a-finding(it) = block(
  width: 100%,
  above: 10pt,
  stroke: (top: 0.5pt + hair),
  inset: (top: 11pt),
  breakable: it.fields.map(field => field.photos.len()).sum(default: 0) > 2 or is-long(it.fields.map(field => field.text)),
  {
    block(sticky: true, below: 6pt, grid(
      columns: (1fr, auto),
      column-gutter: 12pt,
      row-gutter: 6pt,
      titled(2, 11pt, 0pt, 0pt, false, it.title), severity(it.severity),
      text(size: 8pt, fill: muted, it.reference),
    ))
    set text(size: 9pt)
    set block(spacing: 0pt)
    for field in it.fields {
      facts(((field.label, field.text),), width: 36mm)
      let photos = field.photos.map(photo => image(photo.path, alt: photo.name, width: photo.size.first() * 0.75pt))
      if photos != () { pad(left: 36mm, y: 4pt, grid(columns: (1fr, 1fr), gutter: 4pt, ..photos)) }
    }
  },
)

#let callout((lead, words)) = block(
  width: 100%,
  fill: rgb("#e9edfb"),
  radius: 5pt,
  inset: (x: 10pt, y: 8pt),
  above: 9pt,
  below: 8pt,
  breakable: false,
  text(size: 9pt, text(weight: 600, lead) + " " + words),
)

#let signatures(all) = for (n, it) in all.enumerate() {
  block(above: 28pt, sticky: n + 2 == all.len(), breakable: false, grid(
    columns: (1fr, 1fr, 32mm),
    column-gutter: 12pt,
    row-gutter: 4pt,
    line(length: 100%, stroke: 0.6pt + ink), line(length: 100%, stroke: 0.6pt + ink), line(length: 100%, stroke: 0.6pt + ink),
    ..(it + ": " + input.labels.name, input.labels.signature, input.labels.date).map(word => text(size: 8pt, fill: muted, word)),
  ))
}

#let a-block((kind, content)) = {
  if kind == "heading" { titled(2, 11pt, 15pt, 7pt, false, content) }
  else if kind == "text" { par(content) }
  else if kind == "callout" { callout(content) }
  else if kind == "list" { list(..content) }
  else if kind == "facts" { set text(size: 8.6pt); set par(leading: 0.55em); facts(content, width: 36mm) }
  else if kind == "aside" { par(text(size: 8.6pt, fill: muted, content)) }
  else if kind == "finding" { a-finding(content) }
  else if kind == "table" { a-table(content) }
  else if kind == "chart" { block(above: 10pt, below: 12pt, breakable: false, a-chart(content)) }
  else if kind == "signatures" { signatures(content) }
}

#let cover(it) = {
  let pale = rgb("#c9d3f5")
  // A long list of contents takes room from the coloured part.
  let is-crowded = data.sections.len() > 14
  let height = if is-crowded { 125mm } else { 160mm }
  let content = {
    block(width: 100%, height: height - 22mm, inset: (bottom: 16mm), {
      set text(fill: white)
      v(1fr)
      block(text(size: 15pt, fill: pale, it.client))
      block(above: 16pt, below: 18pt, title(text(size: if data.title.len() > 50 { 19pt } else { 30pt }, weight: 600, data.title)))
      block(text(size: 15pt, fill: pale, it.occasion))
      v(0.8fr)
      if it.result != "" { block(below: 12pt, text(size: if it.result.len() > 30 { 15pt } else { 22pt }, weight: 600, it.result)) }
      line-of(it.remark, size: 12pt, fill: pale)
    })
    v(6mm)
    show outline.entry: entry => block(
      width: 100%,
      spacing: 0pt,
      inset: (y: if is-crowded { 3.5pt } else { 6.5pt }),
      stroke: (bottom: 0.5pt + hair),
      link(entry.element.location(), entry.body() + h(1fr) + entry.page()),
    )
    grid(columns: (1.5fr, 1fr), column-gutter: 14mm, outline(title: none, depth: 1), {
      v(6.5pt)
      for (label, value) in it.facts { block(below: 14pt, text(fill: muted, label) + linebreak() + value) }
      if input.logo != none { image(input.logo, alt: input.labels.logo, width: 45mm, height: 16mm, fit: "contain") }
    })
  }
  page(header: none, footer: running, background: place(top, rect(width: 100%, height: height, fill: rgb("#162353"))), content)
}

#if data.cover != none { cover(data.cover) }

#page(
  margin: (x: 15mm, top: 15mm, bottom: 13mm),
  header: align(if data.cover == none { left } else { right }, box(width: if data.cover == none { 100% } else { 75% }, text(size: 9pt, fill: warm-ink, weight: 600, data.page.notice))),
  footer: context if data.cover == none and counter(page).final().first() > 1 {
    align(right, text(size: 8pt, fill: muted, counter(page).display("1 / 1", both: true)))
  },
  if data.cover == none { board-page(data.page) } else {
    // The page is full, so its heading stands in the margin.
    place(top + left, dy: -7mm, titled(1, 11pt, 0pt, 0pt, true, input.labels.summary))
    set heading(offset: 1)
    board-page(data.page)
  },
)

#let a-section(section) = {
  let heading = titled(1, 17pt, 0pt, 0pt, true, section.heading)
  block(above: 0pt, below: 13pt, sticky: true, if section.gauge == none { heading } else {
    grid(columns: (1fr, auto), column-gutter: 10pt, align: horizon, heading, a-chart(section.gauge))
  })
  let kinds = (..section.blocks.map(it => it.kind), "heading")
  for (n, it) in section.blocks.enumerate() {
    // A short text stays on the page of the table, list or signatures that it introduces.
    let introduces = it.kind == "text" and it.content.len() < 400 and kinds.at(n + 1) not in ("heading", "text")
    if introduces { block(sticky: true, below: 11pt, a-block(it)) } else { a-block(it) }
  }
}

#for section in data.sections {
  let body = a-section(section)
  // A section begins on a new page, unless the one before leaves room for a good part of it. The basis needs room for all.
  context {
    let is-basis = section.blocks.first().kind == "facts"
    let room = if is-basis { calc.min(measure(body, width: 170mm).height, 240mm) } else { 95mm }
    block(above: 28pt, below: 0pt, breakable: false, height: room)
    v(-room)
  }
  body
}
