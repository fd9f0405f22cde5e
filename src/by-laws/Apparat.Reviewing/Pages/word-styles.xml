<w:styles xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">
  <w:docDefaults>
    <w:rPrDefault>
      <w:rPr>
        <w:rFonts w:ascii="Arial" w:hAnsi="Arial" w:cs="Arial" />
        <w:sz w:val="21" />
      </w:rPr>
    </w:rPrDefault>
    <w:pPrDefault>
      <w:pPr>
        <w:spacing w:before="60" w:after="100" w:line="264" w:lineRule="auto" />
      </w:pPr>
    </w:pPrDefault>
  </w:docDefaults>
  <w:style w:type="paragraph" w:default="1" w:styleId="Normal">
    <w:name w:val="Normal" />
    <w:qFormat />
  </w:style>
  <w:style w:type="paragraph" w:styleId="Title">
    <w:name w:val="Title" />
    <w:basedOn w:val="Normal" />
    <w:qFormat />
    <w:pPr>
      <w:spacing w:after="60" />
    </w:pPr>
    <w:rPr>
      <w:b />
      <w:sz w:val="40" />
    </w:rPr>
  </w:style>
  <w:style w:type="paragraph" w:styleId="Subtitle">
    <w:name w:val="Subtitle" />
    <w:basedOn w:val="Normal" />
    <w:qFormat />
    <w:pPr>
      <w:spacing w:after="300" />
    </w:pPr>
    <w:rPr>
      <w:sz w:val="26" />
    </w:rPr>
  </w:style>
  <w:style w:type="paragraph" w:styleId="Heading1">
    <w:name w:val="heading 1" />
    <w:basedOn w:val="Normal" />
    <w:qFormat />
    <w:pPr>
      <w:keepNext />
      <w:spacing w:before="400" />
      <w:outlineLvl w:val="0" />
    </w:pPr>
    <w:rPr>
      <w:b />
      <w:sz w:val="28" />
    </w:rPr>
  </w:style>
  <w:style w:type="paragraph" w:styleId="Heading2">
    <w:name w:val="heading 2" />
    <w:basedOn w:val="Normal" />
    <w:qFormat />
    <w:pPr>
      <w:keepNext />
      <w:spacing w:before="200" />
      <w:outlineLvl w:val="1" />
    </w:pPr>
    <w:rPr>
      <w:b />
    </w:rPr>
  </w:style>
  <w:style w:type="paragraph" w:customStyle="1" w:styleId="Motion">
    <w:name w:val="Motion" />
    <w:basedOn w:val="Normal" />
    <w:qFormat />
    <w:pPr>
      <w:keepNext />
      <w:keepLines />
      <w:ind w:left="400" w:right="400" />
    </w:pPr>
  </w:style>
  <w:style w:type="paragraph" w:customStyle="1" w:styleId="Resolution">
    <w:name w:val="Resolution" />
    <w:basedOn w:val="Normal" />
    <w:qFormat />
    <w:pPr>
      <w:ind w:left="400" w:right="400" />
    </w:pPr>
  </w:style>
  <w:style w:type="paragraph" w:customStyle="1" w:styleId="Reason">
    <w:name w:val="Reason" />
    <w:basedOn w:val="Normal" />
    <w:qFormat />
    <w:pPr>
      <w:keepNext />
    </w:pPr>
  </w:style>
  <w:style w:type="paragraph" w:customStyle="1" w:styleId="Blank">
    <w:name w:val="Blank" />
    <w:basedOn w:val="Normal" />
    <w:qFormat />
    <w:pPr>
      <w:keepLines />
      <w:spacing w:before="240" />
    </w:pPr>
  </w:style>
  <w:style w:type="paragraph" w:customStyle="1" w:styleId="Step">
    <w:name w:val="Step" />
    <w:basedOn w:val="Normal" />
    <w:qFormat />
    <w:pPr>
      <w:ind w:left="360" w:hanging="240" />
    </w:pPr>
  </w:style>
  <w:style w:type="paragraph" w:customStyle="1" w:styleId="NewPage">
    <w:name w:val="New Page" />
    <w:basedOn w:val="Normal" />
    <w:qFormat />
    <w:pPr>
      <w:keepNext />
      <w:pageBreakBefore />
      <w:outlineLvl w:val="0" />
    </w:pPr>
    <w:rPr>
      <w:b />
      <w:sz w:val="28" />
    </w:rPr>
  </w:style>
</w:styles>
