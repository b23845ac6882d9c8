// The preview of a slide. Colours and placeholders follow assets/slides/template.

#let data = json("slide.json")
#let inks = (Text: rgb("#1d1e21"), Muted: rgb("#60646b"), Accent: rgb("#3454c5"), Deep: rgb("#162353"))
#let paint(ink) = {
  if type(ink) == str { inks.at(ink) }
  else if "Tint" in ink { inks.Accent.transparentize(100% - ink.Tint * 1%) }
  else if "Grey" in ink { inks.Text.transparentize(100% - ink.Grey * 1%) }
  else { rgb(ink.Fixed) }
}
// A point of the slide. The picture is as wide as that of an A4 page.
#let point = 0.62pt

#set page(width: 960 * point, height: 540 * point, margin: 0pt, fill: if data.is_cover { inks.Deep } else { white })
#set text(font: "Inter", top-edge: 1em, bottom-edge: -0.3em)
#set par(leading: 0pt, spacing: 0pt)

#let paragraph(it) = for line in it.text.split("\n") {
  let fill = if data.is_cover { white } else { paint(it.ink) }
  v(it.space_above * point)
  // Inter is wider than the font of the slides.
  block(text(size: it.points * 0.9 * point, fill: fill, weight: if it.is_bold { "bold" } else { "regular" }, line))
}

#for shape in data.shapes {
  let (x, y, width, height) = shape.frame.map(it => it / 12700 * point)
  let size = (width: width, height: height)
  place(top + left, dx: x, dy: y, if shape.kind == "logo" {
    image(read("logo", encoding: none), ..size)
  } else if shape.fill != none {
    let rounding = (ellipse: 1 / 2, roundRect: 1 / 6).at(shape.kind, default: 0)
    rect(..size, fill: paint(shape.fill), radius: calc.min(width, height) * rounding)
  } else {
    let across = (ctr: center, r: right).at(shape.align, default: left)
    let down = if shape.kind == "ctrTitle" { bottom } else if shape.anchor == "ctr" { horizon } else { top }
    box(..size, align(across + down, for it in shape.paragraphs { paragraph(it) }))
  })
}
