"""Reads board slides with python-pptx: each has a title and notes, and consists of editable shapes that lie on it."""

import sys

from pptx import Presentation
from pptx.shapes.group import GroupShape

TYPE_SCALE = {10, 12, 15, 18, 24, 36}

for path in sys.argv[1:]:
    deck = Presentation(path)
    assert len(deck.slides) >= 6, f"{path}: there are {len(deck.slides)} slides"
    for number, slide in enumerate(deck.slides, 1):
        where = f"{path}, slide {number}"
        assert slide.shapes.title.text, f"{where} has no title"
        assert slide.notes_slide.notes_text_frame.text, f"{where} has no notes"
        charts = [it for it in slide.shapes if isinstance(it, GroupShape)]
        shapes = [*slide.shapes, *(it for chart in charts for it in chart.shapes)]
        assert len({it.shape_id for it in shapes}) == len(shapes), f"{where} uses an id twice"
        assert all(it.element.nvGrpSpPr.cNvPr.get("descr") for it in charts), f"{where}: a chart has no description"
        for it in shapes:
            if isinstance(it, GroupShape):
                continue
            assert it.has_text_frame, f"{where}: {it.name} can't be edited"
            assert 0 <= it.left <= deck.slide_width - it.width, f"{where}: “{it.text}” lies beside it"
            assert 0 <= it.top <= deck.slide_height - it.height, f"{where}: “{it.text}” lies above or below it"
            sizes = {run.font.size.pt for line in it.text_frame.paragraphs for run in line.runs if run.font.size}
            assert sizes <= TYPE_SCALE, f"{where}: “{it.text}” has the sizes {sizes}"
    print(f"{path}: {len(deck.slides)} slides")
