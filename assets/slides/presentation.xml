<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<p:presentation xmlns:a="http://schemas.openxmlformats.org/drawingml/2006/main" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships" xmlns:p="http://schemas.openxmlformats.org/presentationml/2006/main">
  <p:sldMasterIdLst>{{masters}}</p:sldMasterIdLst>
  <p:notesMasterIdLst><p:notesMasterId r:id="notes"/></p:notesMasterIdLst>
  <p:sldIdLst>{{slides}}</p:sldIdLst>
  <p:sldSz cx="{{width}}" cy="{{height}}"/>
  <p:notesSz cx="6858000" cy="9144000"/>
  <p:defaultTextStyle><a:defPPr><a:defRPr lang="{{language}}"/></a:defPPr></p:defaultTextStyle>
</p:presentation>
