using static Apparat.Tests.Importing.Samples;

namespace Apparat.Tests.Importing;

/// <summary>A rule and its number are the same however they are laid out.</summary>
public sealed class LayoutFacts
{
    private static readonly string[] Wrapped =
    [
        "1. The members shall elect the Board at",
        "the annual meeting.",
        "2. The Board may expel a member by a vote",
        "of two thirds.",
    ];
    private static readonly string[] UnderTopics =
    [
        "1 [Election of directors] The members shall elect the Board at the annual meeting.",
        "2 [Expulsion] The Board may expel a member by a vote of two thirds.",
    ];
    private static readonly string[] Topics = ["Election of", "directors", "Expulsion", ""];

    [Theory]
    [InlineData(50, 150)]
    [InlineData(350, 50)]
    public void Words_in_either_margin_are_headings(int margin, int text) =>
        Assert.Equal(UnderTopics, Read("pdf", At(margin, 600, Topics) + At(text, 600, Wrapped)).Cited());

    [Fact]
    public void So_are_those_in_text_that_is_laid_out_with_spaces() =>
        Assert.Equal(UnderTopics, Read("txt", string.Join('\n', Topics.Zip(Wrapped, (topic, line) => topic.PadRight(16) + line))).Cited());

    [Theory]
    [InlineData("The Board may expel a member by a vote of two", "thirds.", "The Board may expel a member by a vote of two thirds.")]
    [InlineData("Expulsion and Suspension of Members by the Board", "eBikers may be expelled.", "eBikers may be expelled.")]
    public void A_heading_whose_sentence_goes_on_is_no_heading(string heading, string next, string rule) =>
        Assert.Equal([rule], Read("md", $"## 2.1 {heading}\n\n{next}\n").Rules());

    [Fact]
    public void A_short_last_line_is_not_taken_for_the_margin()
    {
        const string Paragraph = "Minutes   The Secretary shall keep the minutes as is set out\nbelow.\n\n";

        Assert.All(Read("txt", Paragraph + Paragraph).Rules(), rule => Assert.EndsWith("set out below.", rule, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("txt", "Election of directors: GOOD", "")]
    [InlineData("txt", "Election of directors\tGOOD", "")]
    [InlineData("docx", "<tbl><tr><tc><p><r><t>Election of directors</t></r></p></tc><tc><p><r><t>GOOD</t></r></p></tc></tr></tbl>", "")]
    [InlineData("docx", "<p><r><t>Election of directors</t><tab/><t>4. GOOD</t></r></p>", "4")]
    [InlineData("html", "<table><tr><td>4<td>Election of directors<td>GOOD</table>", "4")]
    [InlineData(
        "odt",
        "<table-row><table-cell><p>Election of directors</p></table-cell><table-cell><p>GOOD</p></table-cell></table-row>",
        ""
    )]
    [InlineData("rtf", @"\trowd\intbl Election of directors\cell GOOD\cell\row", "")]
    public void A_topic_before_a_rule_is_its_heading(string format, string body, string number) =>
        Assert.Equal([$"{number} [Election of directors] {Good}"], Read(format, body).Cited());

    [Theory]
    [InlineData("In an emergency: GOOD")]
    [InlineData("Treasurer: Shall keep the accounts.")]
    [InlineData("Member: A person who has paid the fee.")]
    [InlineData("The Board shall give five [5] days of notice to let 20 m² of the shed.")]
    public void Words_that_a_rule_needs_stay_in_it(string text) => Assert.Equal([Filled(text)], Read("txt", text).Rules());

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public void Columns_are_read_one_after_the_other(int count)
    {
        var columns = Enumerable
            .Range(1, 4 * count)
            .SelectMany(n => new[] { $"{n}. Members may not", "vote by proxy at a", $"meeting in hall {n}." })
            .Chunk(12);

        Assert.Equal(
            Enumerable.Range(1, 4 * count).Select(n => $"{n} [] Members may not vote by proxy at a meeting in hall {n}."),
            Read("pdf", string.Concat(columns.Select((lines, i) => At(30 + (135 * i), 600, lines)))).Cited()
        );
    }

    [Theory]
    [InlineData(1.5)]
    [InlineData(-7)]
    [InlineData(20)]
    [InlineData(90)]
    [InlineData(180)]
    [InlineData(268)]
    public void Crooked_and_sideways_pages_are_read(double degrees)
    {
        var (sin, cos) = Math.SinCos(double.DegreesToRadians(degrees));

        Assert.Equal(Plain, Read("pdf", $"{cos:F5} {sin:F5} {-sin:F5} {cos:F5} 300 400 cm {At(-150, 0, Wrapped)}").Cited());
    }

    [Fact]
    public void A_watermark_stays_out() =>
        Assert.Equal(Plain, Read("pdf", $"{At(70, 600, Wrapped)} 3 3 -3 3 100 550 cm {At(0, 0, "DRAFT")}").Cited());

    [Fact]
    public void A_field_of_a_pdf_is_part_of_its_sentence()
    {
        var pdf = Pdf([At(70, 600, "The Board has ______ seats.")], "<< /Subtype /Widget /FT /Tx /V (nine) /Rect [154 597 190 611] >>");

        Assert.Equal(["The Board has nine seats."], DocumentReader.Read(pdf, "a.pdf").Rules());
    }

    [Theory]
    [InlineData("html", "<p>The Board has <input value=9> seats.")]
    [InlineData(
        "docx",
        "<p><r><t>The Board has </t><fldChar><ffData><ddList><listEntry val='9'/></ddList></ffData></fldChar><t> seats.</t></r></p>"
    )]
    [InlineData(
        "docx",
        "<p><r><t>The Board has 9</t></r><r><rPr><vertAlign val='superscript'/></rPr><t>1</t></r><r><t> seats.</t></r></p>"
    )]
    [InlineData("html", "<p>The Board has 9<span style='vertical-align:super'>1, 2</span> seats.<sup>a</sup>")]
    [InlineData("md", "The Board has 9<sup>1</sup> seats.")]
    [InlineData("txt", "The Board has 9¹ seats.")]
    [InlineData("odt", "<p>The Board has 9<span style-name='raised'>1</span> seats.</p>")]
    [InlineData("rtf", @"The Board has 9{\super 1} seats.")]
    [InlineData("tex", "The Board has 9$^1$ seats.")]
    [InlineData("pdf", "BT /F 10 Tf 70 600 Td (The Board has 9) Tj /F 6 Tf 4 Ts (1) Tj /F 10 Tf 0 Ts ( seats.) Tj ET")]
    public void A_number_is_read_from_a_field_and_without_its_note_mark(string format, string body) =>
        Assert.Equal(["The Board has 9 seats."], Read(format, body).Rules());

    [Fact]
    public void Marks_of_direction_do_not_join_the_words_of_a_PDF()
    {
        static string Mark(string code) => $"/Span<</ActualText <FEFF{code}> >> BDC ( ) Tj EMC";
        var words = "The ark has six oars.".Split(' ');
        var page = words.Select((word, at) => $"BT /F 10 Tf {70 + (24 * at)} 600 Td {Mark("202D")} 0 0 Td ({word}) Tj {Mark("202C")} ET ");

        Assert.Equal(["The ark has six oars."], Read("pdf", string.Concat(page)).Rules());
    }

    [Theory]
    [InlineData("<sup>2</sup>&frasl;<sub>3</sub>", "2/3")]
    [InlineData("²⁄₃", "2/3")]
    [InlineData("66<sup>2</sup>/<sub>3</sub>%", "66 2/3%")]
    [InlineData("66<sup>2/3</sup>%", "66 2/3%")]
    [InlineData("2/3<sup>r</sup><sup>ds</sup>", "2/3rds")]
    public void A_fraction_keeps_its_value(string written, string read) =>
        Assert.Equal([$"The quorum is {read} of all."], Read("html", $"<p>The quorum is {written} of all.").Rules());

    [Theory]
    [InlineData("txt", 1, "{0} {1}\n")]
    [InlineData("txt", 5, "{0,3} {1}\n")]
    [InlineData("txt", 1, "{1} {0}\n")]
    [InlineData("md", 1, "{0} {1}\n")]
    [InlineData("html", 1, "{0} {1}<br>")]
    public void Line_numbers_stay_out(string format, int step, string layout)
    {
        var lines = Enumerable
            .Range(1, 20)
            .Select(n => string.Format(null, layout, n % step == 0 ? n : null, n % 2 == 1 ? "The members shall" : "elect the Board."));

        Assert.Equal(Enumerable.Repeat(Good, 10), Read(format, string.Concat(lines)).Rules());
    }

    [Fact]
    public void So_does_the_only_line_number_of_a_last_page()
    {
        var lines = Enumerable
            .Range(1, 26)
            .Select(n => $"{(n % 5 == 0 ? $"{((n - 1) % 20) + 1}" : ""), -4}{(n % 2 == 1 ? "The members shall" : "elect the Board.")}\n");

        Assert.Equal(Enumerable.Repeat(Good, 13), Read("txt", string.Concat(lines)).Rules());
    }

    [Fact]
    public void A_heading_may_share_its_line_with_its_first_clause() =>
        Assert.Equal([$"4.1 [Officers] {Good}"], Read("txt", $"Article 4. Officers 4.1 {Good}").Cited());

    [Fact]
    public void A_bold_heading_that_breaks_off_goes_on() =>
        Assert.Equal(
            [$"8.1 [Amendment and Dissolution] {Good}"],
            Read("md", $"**Article 8. Amendment and**\n\n**Dissolution**\n\n8.1 {Good}").Cited()
        );

    [Fact]
    public void Dotted_contents_do_not_hide_that_a_text_is_wrapped()
    {
        var contents = string.Concat(new[] { "Size", "Terms", "Officers" }.Select(topic => $"{topic} {new string('.', 150)} 1\n"));
        const string Rule = "The Treasurer shall be chosen by the members of The Executive\nCommittee at their first meeting.";

        Assert.Equal([Rule.Replace('\n', ' ')], Read("txt", $"Contents\n{contents}1. {Rule}").Rules());
    }

    [Theory]
    [InlineData("6.", "6")]
    [InlineData("6)", "(6)")]
    [InlineData("4.2", "4.2")]
    [InlineData("6.A ", "6.A")]
    public void A_number_needs_no_space_after_it(string label, string number) =>
        Assert.Equal([$"{number} [] A majority is a quorum."], Read("txt", $"{label}A majority is a quorum.").Cited());

    [Theory]
    [InlineData("txt", "Section 1\nPart A\nGOOD\nPart B\nGOOD\nSection 2\nPart A\nGOOD", "1.A 1.B 2.A")]
    [InlineData("txt", "Part A\nSection 1\nGOOD\nSection 2\nGOOD\nPart B\nSection 1\nGOOD", "A.1 A.2 B.1")]
    [InlineData("txt", "**Article I. Members**\n\n**Section 1.** GOOD", "I.1")]
    [InlineData(
        "docx",
        "<p><r><t>Rule </t><instrText>AUTONUM</instrText><fldChar fldCharType='end'/><t>GOOD</t></r></p>"
            + "<p><r><t>Rule </t></r><fldSimple instr='AUTONUM'/><r><t>GOOD</t></r></p>",
        "1 2"
    )]
    [InlineData("rtf", @"{\field{\*\fldinst AUTONUM}{\fldrslt}}GOOD\par{\listtext (a)\tab}GOOD", "1 1(a)")]
    [InlineData(
        "odt",
        "<list style-name='rules'><list-item start-value='4'><p>GOOD</p><list><list-item><p>GOOD</p></list-item></list></list-item></list>"
            + "<list style-name='rules' continue-numbering='true'><list-item><p>GOOD</p></list-item></list>",
        "IV IV(a) V"
    )]
    [InlineData("tex", @"\section{Aims}\subsection{Boats}GOOD\section{Board}\begin{enumerate}[(i)]\item GOOD\end{enumerate}", "1.1 2(i)")]
    [InlineData("tex", @"\newcounter{n}\def\art{\par\refstepcounter{n}Article \Roman{n}. }\art GOOD\art GOOD", "I II")]
    [InlineData("rst", "Rules\n=====\n\n.. sectnum::\n\nAims\n----\n\nGOOD\n\nBoard\n-----\n\n3. GOOD\n#. GOOD", "1 2.3 2.4")]
    [InlineData("txt", "1 Members\n\n1.1 GOOD\n\nRights\n\n1.2 GOOD\n\n2 Board\n\nGOOD", "1.1 1.2 2")]
    public void Clauses_are_cited_as_printed(string format, string body, string numbers) =>
        Assert.Equal(numbers.Split(' ').Select(number => (number, Good)), Read(format, body).Clauses.Select(c => (c.Number, c.Text)));

    [Fact]
    public void A_plain_subheading_does_not_end_a_bold_numbered_heading() =>
        Assert.Equal(
            ["Elections / General", "Elections / Ballots", "Meetings"],
            Read("md", "**1 Elections**\n\nGeneral\n\n1.1 GOOD\n\nBallots\n\n1.2 GOOD\n\n**2 Meetings**\n\n2.1 GOOD")
                .Clauses.Select(c => string.Join(" / ", c.Headings))
        );

    [Fact]
    public void Words_that_open_a_list_do_so_in_the_style_of_a_heading_too() =>
        Assert.Equal(
            "At a Board Meeting:",
            Read("md", "## 5.4 At a Board Meeting:\n\n(a) five are a quorum.").Sentences.Last().LeadIn?.Text
        );

    [Fact]
    public void A_reference_at_the_start_of_a_line_is_no_number() =>
        Assert.Equal(["1 [] Votes are cast under section 10."], Read("txt", "1. Votes are cast under\nsection 10.").Cited());

    [Theory]
    [InlineData("txt", "== Article 1: Name\nGOOD\n\n== Article 2: Board ==\n\n=== Section 1: Size\n\nGOOD", "1", "2.1")]
    [InlineData("md", "## 12. Audit\n\nGOOD\n\n# 13. Rules\n\nGOOD\n\n## 14. Winding up\n\nGOOD", "12", "13", "14")]
    [InlineData("md", "# 3. Board\n\n* GOOD\n\n## 4. Meetings\n\n* GOOD\n\n## 5. Changes\n\n* GOOD", "3", "4", "5")]
    [InlineData("md", "# 3. Board\n\nGOOD\n\n### 5. Meetings\n\nGOOD", "3", "5")]
    [InlineData("md", "## 6. Board\n\nGOOD\n\n**7. Meetings**\n\nGOOD", "6", "7")]
    [InlineData("md", "# 1. Name\n\n## 1. Title\n\nGOOD\n\n# 2. Board\n\n## 1. Size\n\nGOOD", "1.1", "2.1")]
    [InlineData("html", "<h3><span>1</span> ARTICLE 1: NAME</h3><p>GOOD<h3><span>2</span> ARTICLE 2: BOARD</h3><p>GOOD", "1", "2")]
    [InlineData(
        "tex",
        @"\begin{enumerate}[label=4.\arabic*] \item GOOD \begin{enumerate}[label=\theenumi.\arabic*] \item GOOD \end{enumerate} \end{enumerate}",
        "4.1",
        "4.1.1"
    )]
    public void Clauses_have_the_numbers_that_a_reader_would_cite(string format, string text, params string[] numbers) =>
        Assert.Equal(numbers, Read(format, text).Clauses.Select(clause => clause.Number));

    private static string[] Plain => Read("txt", string.Join('\n', Wrapped)).Cited();
}
