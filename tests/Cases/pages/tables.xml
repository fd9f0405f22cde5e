<w:tbl>
<w:tr>
  <w:tc><w:p><w:r><w:t>Post</w:t></w:r></w:p></w:tc>
  <w:tc><w:p><w:r><w:t>Name</w:t></w:r></w:p></w:tc>
  <w:tc><w:p><w:r><w:t>Appointed by</w:t></w:r></w:p></w:tc>
</w:tr>
<w:tr>
  <w:tc><w:p><w:r><w:t>Chair</w:t></w:r></w:p></w:tc>
  <w:tc><w:p><w:r><w:t>Ada Fenn</w:t></w:r></w:p></w:tc>
  <w:tc><w:tcPr><w:vMerge w:val="restart"/></w:tcPr><w:p><w:r><w:t>Mayor</w:t></w:r></w:p></w:tc>
</w:tr>
<w:tr><w:trPr><w:del/></w:trPr>
  <w:tc><w:p><w:r><w:t>Clerk</w:t></w:r></w:p></w:tc>
  <w:tc><w:p><w:r><w:t>Cy Lowe</w:t></w:r></w:p></w:tc>
  <w:tc><w:p><w:r><w:t>Council</w:t></w:r></w:p></w:tc>
</w:tr>
<w:tr><w:trPr><w:gridBefore w:val="1"/></w:trPr>
  <w:tc><w:p><w:r><w:t>Bo Garth</w:t></w:r></w:p></w:tc>
  <w:tc><w:tcPr><w:vMerge/></w:tcPr><w:p/></w:tc>
</w:tr>
<w:tr><w:trPr><w:gridBefore w:val="0"/></w:trPr>
  <w:tc><w:tcPr><w:gridSpan w:val="2"/></w:tcPr><w:p><w:r><w:t>Vacant</w:t></w:r></w:p></w:tc>
  <w:tc><w:tcPr><w:vMerge/></w:tcPr><w:p/></w:tc>
</w:tr>
<w:tr>
  <w:tc><w:tcPr><w:vMerge w:val="restart"/></w:tcPr><w:p><w:r><w:t>Trustee</w:t></w:r></w:p></w:tc>
  <w:tc><w:p><w:r><w:t>Di Marsh</w:t></w:r></w:p></w:tc>
  <w:tc><w:tcPr><w:vMerge w:val="restart"/></w:tcPr><w:p><w:r><w:t>Council</w:t></w:r></w:p></w:tc>
</w:tr>
<w:tr>
  <w:tc><w:tcPr><w:vMerge/></w:tcPr><w:p/></w:tc>
  <w:tc><w:p><w:r><w:t>Ed Nair</w:t></w:r></w:p></w:tc>
  <w:tc><w:p><w:r><w:t>Staff</w:t></w:r></w:p></w:tc>
</w:tr>
</w:tbl>
