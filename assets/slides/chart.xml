<p:grpSp>
  <p:nvGrpSpPr><p:cNvPr id="{{id}}" name="chart" descr="{{description}}"/><p:cNvGrpSpPr/><p:nvPr/></p:nvGrpSpPr>
  <p:grpSpPr><a:xfrm>{{position}}</a:xfrm></p:grpSpPr>
  {{shapes}}
</p:grpSp>
