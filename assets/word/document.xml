<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships" xmlns:wp="http://schemas.openxmlformats.org/drawingml/2006/wordprocessingDrawing"><w:body>{{body}}<w:sectPr>
  {{margins}}
  <w:pgSz w:w="11906" w:h="16838"/>
  <w:pgMar w:top="1020" w:right="1134" w:bottom="900" w:left="1134" w:header="600" w:footer="480" w:gutter="0"/>
  <w:titlePg/>
</w:sectPr></w:body></w:document>
