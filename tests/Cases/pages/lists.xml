<w:p><w:pPr><w:pStyle w:val="Heading1"/></w:pPr><w:r><w:t>Harbour Trust</w:t></w:r></w:p>
<w:p><w:pPr><w:outlineLvl w:val="5"/></w:pPr><w:r><w:t>Trustees &amp; officers</w:t></w:r></w:p>
<w:p><w:pPr><w:outlineLvl w:val="6"/></w:pPr><w:r><w:t>Appointed by the Mayor:</w:t></w:r></w:p>
<w:p><w:pPr><w:numPr/></w:pPr><w:r><w:rPr><w:b/></w:rPr><w:t>Ada Fenn</w:t></w:r><w:r><w:tab/><w:t>Chair</w:t><w:br/><w:t>Term ends 2027</w:t></w:r></w:p>
<w:p><w:pPr><w:numPr><w:ilvl w:val="1"/></w:numPr></w:pPr><w:r><w:t>Audit Committee</w:t></w:r></w:p>
<w:p><w:pPr><w:numPr><w:ilvl w:val="0"/></w:numPr></w:pPr><w:r><w:t>Bo Garth</w:t><w:noBreakHyphen/><w:t>Hale</w:t></w:r><w:r><w:rPr><w:vertAlign w:val="superscript"/></w:rPr><w:t>*</w:t></w:r></w:p>
<w:p><w:r><w:t>Di Marsh</w:t></w:r><w:r><w:rPr><w:vertAlign w:val="superscript"/></w:rPr><w:t>1,2</w:t></w:r></w:p>
<w:p><w:r><w:t>Ed Nair</w:t></w:r><w:r><w:rPr><w:position w:val="6"/></w:rPr><w:t>3</w:t></w:r><w:r><w:rPr><w:position w:val="5"/></w:rPr><w:t>, Clerk</w:t></w:r></w:p>
<w:p><w:r><w:rPr><w:dstrike/></w:rPr><w:t>Cy Lowe</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Gone"/></w:pPr><w:r><w:t>Fay Orr</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Gone"/></w:pPr><w:r><w:rPr><w:strike w:val="0"/></w:rPr><w:t>Gil Park</w:t></w:r></w:p>
<w:p><w:r><w:rPr><w:vanish/></w:rPr><w:t>Hal Quinn</w:t></w:r></w:p>
<w:p><w:moveFrom><w:r><w:t>Ida Ross</w:t></w:r></w:moveFrom><w:ins><w:r><w:t>Jo Stone</w:t></w:r></w:ins></w:p>
