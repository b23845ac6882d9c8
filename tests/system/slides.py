"""Reads board slides with python-pptx: every slide has a title and notes, and one has a chart with its workbook."""

import io
import sys
import zipfile

from pptx import Presentation

for path in sys.argv[1:]:
    slides = list(Presentation(path).slides)
    for slide in slides:
        assert slide.shapes.title.text, f"{path}: a slide has no title"
        assert slide.notes_slide.notes_text_frame.text, f"{path}: a slide has no notes"
    charts = [shape.chart for slide in slides for shape in slide.shapes if shape.has_chart]
    assert len(charts) == 1, f"{path}: there are {len(charts)} charts"
    assert all(any(it.values) for it in charts[0].plots[0].series), f"{path}: the chart has no figures"
    workbook = zipfile.ZipFile(io.BytesIO(charts[0].part.chart_workbook.xlsx_part.blob))
    assert "xl/worksheets/sheet1.xml" in workbook.namelist(), f"{path}: the chart can't be edited"
    print(f"{path}: {len(slides)} slides, {len(charts[0].plots[0].series)} series in the chart")
