using static Apparat.Tests.Importing.Samples;

namespace Apparat.Tests.Importing;

/// <summary>What prints is what is read. What prints inside a sentence and cannot be read is named.</summary>
public sealed class PrintedTextFacts
{
    private const string MathML =
        "<math><semantics><mfrac><mn>2</mn><mn>3</mn></mfrac><annotation>2 over 3</annotation></semantics></math>";
    private const string WordMath = "<oMath><f><fPr/><num><r><t>2</t></r></num><den><r><t>3</t></r></den></f></oMath>";
    private const string Begin = "<r><fldChar fldCharType='begin'/></r><r><instrText>";
    private const string End = "</instrText></r><r><fldChar fldCharType='end'/></r>";
    private const string RtfList =
        @"{\*\listtable{\list{\listlevel\levelnfc1\levelstartat3{\leveltext\'0aArticle \'00.;}}{\listlevel\levelnfc4{\leveltext\'03(\'01);}}\listid7}}"
        + @"{\*\listoverridetable{\listoverride\listid7\ls1}{\listoverride\listid7{\lfolevel\listoverridestartat\levelstartat9}\ls2}}";

    [Theory]
    [InlineData("odt", $"<frame><object>{MathML}</object></frame>", "2/3")]
    [InlineData("odt", "<variable-get>2/3</variable-get><variable-set display='none'>1/2</variable-set>", "2/3")]
    [InlineData("docx", WordMath, "2/3")]
    [InlineData("docx", $"<r><t>66</t></r>{WordMath}<r><t>%</t></r>", "66 2/3%")]
    [InlineData("docx", $@"{Begin} EQ \f(2,3) {End}", "2/3")]
    [InlineData("docx", @"<fldSimple instr='EQ \F(2;3)'/>", "2/3")]
    [InlineData("docx", "<fldSimple instr='REF share'><r/><r><t>2/3</t></r></fldSimple>", "2/3")]
    [InlineData("docx", $"{Begin}XE vote{End}<r><t>2/3</t></r>", "2/3")]
    [InlineData("rtf", @"{\field{\*\fldinst EQ \\f(2,3)}{\fldrslt}}", "2/3")]
    [InlineData("rtf", @"{\mmath{\*\moMath{\mf{\mfPr{\mtype lin}}{\mnum{\mr 2}}{\mden{\mr 3}}}}{\mmathPict{\pict 00}}}", "2/3")]
    [InlineData("html", MathML, "2/3")]
    [InlineData("html", @"\(\frac{2}{3}\)", "2/3")]
    [InlineData("md", @"$66\tfrac23\%$", "66 2/3%")]
    [InlineData("rst", @":math:`\frac{2}{3}`", "2/3")]
    public void A_value_that_is_a_formula_or_a_field_is_read(string format, string value, string words) =>
        IsRead(InSentence(format, value), $"The Board may act by a {words} vote.");

    [Theory]
    [InlineData("odt", "<frame anchor-type='as-char'><image/></frame>", "picture")]
    [InlineData("odt", "<frame><object-ole/></frame>", "embedded object")]
    [InlineData("odt", "<user-field-get name='share'/>", "field")]
    [InlineData("docx", "<r><drawing><inline/></drawing></r>", "picture")]
    [InlineData("docx", "<r><object/></r>", "embedded object")]
    [InlineData("docx", "<r><sym char='F0B3'/></r>", "symbol")]
    [InlineData("docx", $"{Begin}DOCPROPERTY share{End}", "field")]
    [InlineData("docx", "<oMath><rad><e><r><t>9</t></r></e></rad></oMath>", "formula")]
    [InlineData("rtf", @"{\*\shppict{\pict 00}}", "picture")]
    [InlineData("rtf", @"{\fonttbl{\f1\fcharset2 Symbol;}}{\f1\'b3}", "symbol")]
    [InlineData("rtf", @"{\field{\*\fldinst REF share}{\fldrslt}}", "field")]
    [InlineData("html", "<img src=share.png>", "picture")]
    [InlineData("html", "<math><msqrt><mn>9</mn></msqrt></math>", "formula")]
    [InlineData("md", "![](share.png)", "picture")]
    [InlineData("md", "\n![](share.png)\n", "picture")]
    [InlineData("rst", @":math:`\sqrt{9}`", "formula")]
    [InlineData("tex", @"\includegraphics[width=1em]{share}", "picture")]
    public void What_cannot_be_read_inside_a_sentence_is_named(string format, string value, string what)
    {
        var document = InSentence(format, value);

        Assert.Equal([$"The Board may act by a [{what}] vote."], document.Rules());
        Assert.StartsWith(
            $"The {what} after \"The Board may act by a\" was not read",
            Assert.Single(document.Unread).Notice,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("html", "<p><img src=logo.png> GOOD <img src=seal.png>")]
    [InlineData("md", "![](logo.png)\n\nGOOD")]
    [InlineData("docx", "<p><r><t>The members shall </t><drawing><anchor/></drawing><t>elect the Board.</t></r></p>")]
    [InlineData("docx", "<p><r><t>The members shall </t></r><r><rPr><vanish/></rPr><object/></r><r><t>elect the Board.</t></r></p>")]
    public void A_picture_beside_the_text_is_passed_over(string format, string body) => IsRead(Read(format, body), Good);

    [Theory]
    [InlineData("<p>GOOD<p hidden>BAD")]
    [InlineData("<div style='font-size:0'><p style='font-size:9pt'>GOOD<p style='font-size:0'>BAD</div>")]
    [InlineData("<p>GOOD <span style='DISPLAY: none !important'>BAD</span>")]
    [InlineData("<style>.old{visibility:hidden}</style><p>GOOD<div class=old><p>BAD</div>")]
    [InlineData("<style>@media print{.old{display:none}} @media (max-width:40em){p{display:none}}</style><p>GOOD<p class=old>BAD")]
    public void What_a_page_hides_is_left_out_with_a_notice(string page)
    {
        var document = Read("html", page);

        Assert.Equal([Good], document.Rules());
        Assert.Equal("Text that the page hides was left out: \"The President may remove any ...\".", Assert.Single(document.Notices));
    }

    [Theory]
    [InlineData("<style>body{display:none}</style><p>GOOD")]
    [InlineData("<div role=tabpanel hidden><p>GOOD</div>")]
    [InlineData("<body><template id=B:0></template><div hidden id=S:0><p>GOOD</div>")]
    [InlineData("<style>.fold{display:none}</style><a data-toggle=collapse href=#a></a><div id=a class=fold><p>GOOD</div>")]
    [InlineData("<p>GOOD<div hidden>Loading</div>")]
    public void What_a_click_unfolds_is_read(string page) => IsRead(Read("html", page), Good);

    [Theory]
    [InlineData("<hidden-text condition='ooow:a==1' is-hidden='false'>not </hidden-text>", "not ")]
    [InlineData("<hidden-text condition='ooow:0' string-value='not '/>", "not ")]
    [InlineData("<hidden-text condition='ooow:a==1' is-hidden='true'>not </hidden-text>", "")]
    [InlineData("<hidden-text condition='ooow:1'>not </hidden-text>", "")]
    [InlineData("<hidden-paragraph is-hidden='true'/><hidden-paragraph is-hidden='false'/>", "")]
    public void OpenDocument_text_is_hidden_only_if_its_condition_holds(string field, string shown) =>
        IsRead(Read("odt", $"<p>The Board may {field}expel a member.</p>"), $"The Board may {shown}expel a member.");

    [Fact]
    public void Hidden_paragraphs_and_sections_of_OpenDocument_take_no_number() =>
        Assert.Equal(
            [$"I [] {Good}"],
            Read(
                    "odt",
                    "<section display='condition' condition='ooow:1'><p>BAD</p></section><list style-name='rules'>"
                        + "<list-item><p><hidden-paragraph is-hidden='true'/>BAD</p></list-item><list-item><p>GOOD</p></list-item></list>"
                )
                .Cited()
        );

    [Theory]
    [InlineData("md", "GOOD {--BAD--}")]
    [InlineData("md", "GOOD\n\n{--BAD\n\nBAD--}")]
    [InlineData("md", "The {~~Board~>members~~} shall {++elect++} the {==Board==}{>>BAD<<}.")]
    [InlineData("txt", "The members shall [-appoint-]{+elect+} the Board.")]
    [InlineData("md", "The members shall [not ]{.deletion author=\"A\"}[elect]{.insertion} the Board.")]
    public void Changes_that_are_marked_in_text_are_accepted(string format, string text)
    {
        var document = Read(format, text);

        Assert.Equal([Good], document.Rules());
        Assert.Contains("tracked changes", Assert.Single(document.Notices), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("md", "GOOD\n\n{% comment %}\nBAD\n{% endcomment %}")]
    [InlineData("md", "GOOD {{/* BAD */}} {/* BAD */} {# BAD #}")]
    public void The_comments_of_site_generators_are_left_out(string format, string text) => IsRead(Read(format, text), Good);

    [Fact]
    public void A_field_that_names_the_type_of_a_text_makes_no_web_archive() =>
        Assert.Contains(Good, Read("rst", "PEP: 13\nContent-Type: text/x-rst\n\nGOOD").Rules());

    [Fact]
    public void A_stacked_fraction_in_a_PDF_is_read() =>
        IsRead(
            DocumentReader.Read(
                Pdf([
                    "BT /F 10 Tf 50 700 Td (The Board may act by a) Tj /F 7 Tf 139 4 Td (3) Tj 0 -7.5 Td (4) Tj /F 10 Tf 11 3.5 Td (vote.) Tj ET "
                        + "189 702.3 4.2 0.4 re f",
                ]),
                "rules.pdf",
                cancel: TestContext.Current.CancellationToken
            ),
            "The Board may act by a 3/4 vote."
        );

    [Fact]
    public void A_list_of_LaTeX_resumes_in_its_form() =>
        Assert.Equal(
            ["(c)", "(d)"],
            Latex(
                "",
                @"\begin{enumerate}[label=(\alph*),start=3]\item GOOD\end{enumerate}\begin{enumerate}[resume*]\item GOOD\end{enumerate}"
            )
                .Clauses.Select(c => c.Number)
        );

    [Theory]
    [InlineData("Date: Mon, 5 Jan 2026\nMIME-Version: 1.0\nContent-Type: multipart/related\n\n<p>GOOD</p>")]
    [InlineData("<?xml version='1.0'?>\n<?mso-application progid='Word.Document'?>\n<w:wordDocument><w:p>GOOD</w:p></w:wordDocument>")]
    [InlineData("<?xml version='1.0'?>\n<office:document><text:p>GOOD</text:p></office:document>")]
    [InlineData("{\"text\": \"GOOD\"}")]
    public void Another_format_under_a_known_name_is_refused_with_advice(string text)
    {
        var refusal = Assert.Throws<DocumentException>(() => Read("doc", text));

        Assert.Equal(DocumentProblem.OtherFormat, refusal.Problem);
        Assert.Contains("save it as .docx", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(@"See \url{https://example.org/a%20b}. GOOD", "See https://example.org/a%20b.")]
    [InlineData(@"See \href{https://example.org/a%20b#c}{the list}. GOOD", "See the list.")]
    [InlineData(@"Write \verb|50%|. GOOD", "Write 50%.")]
    public void No_comment_of_LaTeX_starts_in_an_address(string source, string first) => IsRead(Read("tex", source), first, Good);

    [Theory]
    [InlineData(@"\excludecomment{old}\includecomment{new}", @"\begin{old}BAD\end{old}\begin{new}GOOD\end{new}")]
    [InlineData(@"\includecomment{comment}", @"\begin{comment}GOOD\end{comment}")]
    [InlineData(@"\newenvironment{old}{\comment}{\endcomment}", @"\begin{old}BAD\end{old}GOOD")]
    [InlineData(@"\newif\ifold \ifold\includecomment{old}\else\excludecomment{old}\fi", @"\begin{old}BAD\end{old}GOOD")]
    [InlineData(@"\ifdefined\old\def\rule{BAD}\else\def\rule{GOOD}\fi", @"\rule")]
    [InlineData(@"\def\a{1}\def\b{2}\ifx\a\b\def\rule{BAD}\else\def\rule{GOOD}\fi", @"\rule")]
    [InlineData(@"\newboolean{new}\setboolean{new}{true}\ifthenelse{\boolean{new}}{\def\rule{GOOD}}{\def\rule{BAD}}", @"\rule")]
    [InlineData(@"\newtoggle{old}", @"\iftoggle{old}{BAD}{GOOD} \iffalse\iftoggle{old}{BAD}{BAD}\fi")]
    [InlineData(@"\ifxetex\usepackage{fontspec}\else\def\unused{BAD}\fi\IfFileExists{a.sty}{\usepackage{a}}{}", "GOOD")]
    [InlineData(@"\def\old{}", @"\ifx\old\empty GOOD\else BAD\fi \ifx a b BAD\fi")]
    [InlineData(@"\newif\ifold", @"\ifold\ifpdf{\bf Note.}\fi BAD\fi GOOD")]
    [InlineData(@"\newboolean{new}\setboolean{new}{True}", @"\ifthenelse{\boolean{new}}{GOOD}{BAD}")]
    public void What_LaTeX_does_not_print_is_left_out(string preamble, string body) => IsRead(Latex(preamble, body), Good);

    [Theory]
    [InlineData(@"\newif\ifold \ifnum\year<2020 \oldtrue\fi", @"\ifold BAD\fi GOOD", @"\ifnum")]
    [InlineData(@"\IfFileExists{a}{\def\rule{BAD}}{\def\rule{GOOD}}", @"\rule", @"\IfFileExists")]
    [InlineData("", @"\ifthenelse{\equal{a}{b}}{BAD}{GOOD}", @"\ifthenelse")]
    [InlineData(@"\NewEnviron{old}{}", @"\begin{old}BAD\end{old}", @"\begin{old}")]
    public void What_decides_in_LaTeX_and_is_not_followed_is_named(string preamble, string body, string name) =>
        Assert.Contains(name, Assert.Single(Latex(preamble, body).Notices), StringComparison.Ordinal);

    [Fact]
    public void An_empty_item_of_Rich_Text_takes_its_number() =>
        Assert.Equal(["III", "V"], Read("rtf", RtfList + @"\ls1 GOOD\par\par GOOD\par").Clauses.Select(c => c.Number));

    [Fact]
    public void The_paragraphs_of_DocBook_are_read() =>
        IsRead(Read("docbook", "<?xml version='1.0'?>\n<book><para>GOOD</para><para>GOOD</para></book>"), Good, Good);

    [Fact]
    public void A_hidden_rule_is_named_however_it_is_worded() =>
        Assert.Single(Read("html", "<p>GOOD<p hidden>The quorum is ten members.").Notices);

    [Fact]
    public void Rich_Text_lists_are_counted_where_their_numbers_are_not_spelt_out() =>
        Assert.Equal(
            ["III", "III(a)", "III(b)", "IV", "IX", "X"],
            Read("rtf", RtfList + @"\ls1 GOOD\par\ilvl1 GOOD\par GOOD\par\ilvl0 GOOD\par\ls2 GOOD\par GOOD\par")
                .Clauses.Select(c => c.Number)
        );

    [Theory]
    [InlineData(
        "rtf",
        @"{\fonttbl{\f0 Times;}{\f1\fcharset238 Times CE;}}The {\f1 \'a3\'f3d\'9f} club may sell cr\'e8me.",
        "The Łódź club may sell crème."
    )]
    [InlineData("rtf", @"The Board may\page expel a member.", "The Board may expel a member.")]
    [InlineData("rtf", @"The Board\u8217\rquote s term is a year.", "The Board’s term is a year.")]
    [InlineData("rst", ".. |share| unicode:: U+2154 .. two thirds\n\nThe quorum is |share| of all.", "The quorum is ⅔ of all.")]
    [InlineData("rst", ".. |to| unicode:: 8211\n   :trim:\n\nThe Board has 5 |to| 9 seats.", "The Board has 5–9 seats.")]
    public void Signs_are_read_as_they_print(string format, string body, string sentence) => IsRead(Read(format, body), sentence);

    [Theory]
    [InlineData(":start: 4", "4|4.1|5")]
    [InlineData(":prefix: 3.", "3.1|3.1.1|3.2")]
    [InlineData(":depth: 1", "1|1|2")]
    public void Sections_of_reStructuredText_are_numbered_as_its_options_say(string options, string numbers) =>
        Assert.Equal(
            numbers.Split('|'),
            Read("rst", $".. sectnum::\n   {options}\n\nAims\n====\n\nGOOD\n\nBoats\n-----\n\nGOOD\n\nBoard\n=====\n\nGOOD")
                .Clauses.Select(c => c.Number)
        );

    private static Document InSentence(string format, string value) =>
        Read(
            format,
            format switch
            {
                "docx" => $"<p><r><t>The Board may act by a </t></r>{value}<r><t> vote.</t></r></p>",
                "odt" or "html" => $"<p>The Board may act by a {value} vote.</p>",
                _ => $"The Board may act by a {value} vote.",
            }
        );

    private static Document Latex(string preamble, string body) =>
        Read("tex", $"\\documentclass{{article}}{preamble}\n\\begin{{document}}\n{body}\n\\end{{document}}");

    private static void IsRead(Document document, params string[] sentences)
    {
        Assert.Equal(sentences, document.Rules());
        Assert.Empty(document.Notices);
    }
}
