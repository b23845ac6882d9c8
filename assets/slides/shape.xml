<p:sp>
  <p:nvSpPr><p:cNvPr id="{{id}}" name="{{name}}"/><p:cNvSpPr/><p:nvPr/></p:nvSpPr>
  <p:spPr>
    <a:xfrm>{{position}}</a:xfrm>
    <a:prstGeom prst="{{geometry}}"><a:avLst/></a:prstGeom>{{fill}}<a:ln><a:noFill/></a:ln>
  </p:spPr>
  <p:txBody><a:bodyPr wrap="square" lIns="0" tIns="0" rIns="0" bIns="0" anchor="{{anchor}}"><a:noAutofit/></a:bodyPr><a:lstStyle/>{{paragraphs}}</p:txBody>
</p:sp>
