using System.IO.Compression;
using System.Text;

namespace Apparat.Tests;

/// <summary>Lists as JSON, web pages and OpenDocument spreadsheets.</summary>
public sealed class ListFormatFacts
{
    private const string Expected = "name,term ends|Ada & Co,2027-06-30|Bo,2027-06-30";
    private const string TwoRows = "<table><tr><th>name<th>end<tr><td>Al Orr<td>y<tr><td>Bo Garth<td>y";

    [Theory]
    [InlineData("""[{"name":"Ada & Co","term ends":"2027-06-30"},{"term ends":"2027-06-30","name":"Bo"}]""")]
    [InlineData("""{"count":2,"data":[{"name":"Ada & Co","term":{"ends":"2027-06-30"}},{"name":"Bo","term":{"ends":"2027-06-30"}}]}""")]
    [InlineData("{\"name\":\"Ada & Co\",\"term ends\":\"2027-06-30\"}\n{\"name\":\"Bo\",\"terms\":[{\"term ends\":\"2027-06-30\"}]}\n")]
    [InlineData("""{"columns":["name",{"id":"term ends"}],"data":[["Ada & Co","2027-06-30"],[["Bo",["/link"]],"2027-06-30"]]}""")]
    [InlineData(
        "<table><tr><th>name<th>term ends<tr><td rowspan=2>Ada & Co<td>2027-06-30<sup>1</sup><tr></tr><tr><td>Bo<td>2027-06-30<tr><td><s>Cy</s>"
    )]
    [InlineData("""[["name","term ends"],["Ada & Co","2027-06-30"],["Bo","2027-06-30"]]""")]
    [InlineData(
        "<table><tr><th>name<th>term ends<tr><td>Ada &amp;\n Co<td rowspan=2>2027-06-30<tr><td><a>Bo</a><sup class=reference>1</sup>"
    )]
    [InlineData(
        "<script>'<table><tr><td>a<tr><td>b'</script><TABLE><tr><td>name<td>term ends<tr><td>Ada & Co<td>2027-06-30"
            + "<tr><td><span style='display: none'><span>0</span>2</span>Bo<td>2027-06-30</TABLE>"
    )]
    public void Each_form_gives_the_same_cells(string text) => Assert.Equal(Expected, Cells(TableInputFile.Pasted(text)));

    [Theory]
    [InlineData("<tr><td> <p><s>Cy Lowe</s> (moved to Leeds)<td>x", "")]
    [InlineData("<tr><td><span style='text-decoration: line-through'>Cy Lowe</span> Resigned<td>x", "")]
    [InlineData("<tr><td>Councillor <s>Cy Lowe</s><td>x", "")]
    [InlineData("<style>#r9 td { text-decoration: line-through }</style><tr id=r8><td>Di<td>x<tr id=r9><td>Cy Lowe<td>x", "|Di,x")]
    [InlineData("<tr class=gone><td>Cy Lowe<td>x", "")]
    [InlineData("<tr><td><del>Cy Lowe</del> Di Marsh<td><s>2026</s> 2030", "|Di Marsh,2030")]
    [InlineData("<tr><td><b hidden>1</b><i class=key>2</i>Cy Lowe<td><input type=checkbox checked>", "|Cy Lowe,✓")]
    [InlineData("<tr><td><span class=key>2</span><span class=name>Cy</span><span class=key>3</span> Lowe<td>x", "|Cy Lowe,x")]
    [InlineData("<tr><td><span class=sortkey>Lowe</span>Cy Lowe<span class=reference>[1]</span><td>x", "|Cy Lowe,x")]
    [InlineData("<tr><td>Cy Lowe<div class=mw-editsection>edit</div><script>sort()</script><td>x", "|Cy Lowe,x")]
    [InlineData("<tr><td><table><tr><td><img><td>Cy Lowe</table><td>x", "|Cy Lowe,x")]
    [InlineData("<tbody><tr><td>Cy<td rowspan=0>x<tr><td>Di<tbody><tr><td>Ed<td>z", "|Cy,x|Di,x|Ed,z")]
    public void A_page_is_read_as_it_is_shown(string rows, string cells) =>
        Assert.Equal(
            $"name,end|Al Orr,y|Bo Garth,y{cells}",
            Cells(
                TableInputFile.Pasted(
                    $"<style>tr.gone td {{ text-decoration: line-through }} .key {{ display: none }}</style>{TwoRows}{rows}</table>"
                )
            )
        );

    [Fact]
    public void A_strike_that_cannot_be_followed_is_named() =>
        Assert.Contains(
            "crosses out words in a way that Apparat cannot follow",
            string.Concat(
                SeatLists
                    .CountOnly(
                        "<style>tr:nth-child(3) { text-decoration: line-through }</style><table><tr><th>Name<th>Appointed by<tr><td>Al<td>Holt<tr><td>Bo<td>Holt"
                    )
                    .Reading
            )
        );

    [Theory]
    [InlineData(
        "<tbl><tr><tc><p><r><t>Name</t></r></p></tc><tc><p><r><t>Appointed by</t></r></p></tc></tr>"
            + "<tr><tc><p><r><t>Ada Fenn</t></r></p></tc><tc><tcPr><vMerge w:val='restart'/></tcPr><p><r><t>Mayor</t></r></p></tc></tr>"
            + "<tr><tc><p><r><t>Bo Garth</t></r></p></tc><tc><tcPr><vMerge/></tcPr><p/></tc></tr></tbl>"
    )]
    [InlineData(
        "<p><pPr><outlineLvl w:val='0'/></pPr><r><t>Appointed by the Mayor</t></r></p><p><pPr><numPr/></pPr><r><t>Ada F</t></r><r><t>enn</t></r></p>"
            + "<p><pPr><numPr/></pPr><r><rPr><strike/></rPr><t>Cy Lowe</t></r></p><p><del><r><delText>Di Marsh</delText></r></del><r><t>Bo Garth</t></r></p>"
    )]
    [InlineData(
        "<tbl><tr><tc><p><r><t>Name</t></r></p></tc><tc><p><r><t>Town</t></r></p></tc><tc><p><r><t>Appointed by</t></r></p></tc></tr>"
            + "<tr><tc><p><r><t>Ada Fenn</t></r></p></tc><tc><p/></tc><tc><tcPr><vMerge w:val='restart'/></tcPr><p><r><t>Mayor</t></r></p></tc></tr>"
            + "<tr><tc><tcPr><gridSpan w:val='2'/></tcPr><p><r><t>Bo Garth</t></r></p></tc><tc><tcPr><vMerge/></tcPr><p/></tc></tr></tbl>"
    )]
    [InlineData(
        "<p><r><t>Appointed by the Mayor:</t></r></p><p><r><t>Ada Fenn</t></r><r><rPr><vertAlign w:val='superscript'/></rPr><t>a</t></r></p>"
            + "<p><pPr><pStyle w:val='Gone'/></pPr><r><t>Cy Lowe</t></r></p><p><pPr><pStyle w:val='Draft'/></pPr><r><t>Di Marsh</t></r></p>"
            + "<p><pPr><pStyle w:val='Gone'/></pPr><r><rPr><strike w:val='0'/></rPr><t>Bo Garth</t></r></p>"
    )]
    public void A_word_document_may_have_a_table_or_bullets(string body)
    {
        const string Main = "'http://schemas.openxmlformats.org/wordprocessingml/2006/main'";
        const string Styles =
            "<style w:styleId='Struck'><rPr><strike/></rPr></style><style w:styleId='Gone'><basedOn w:val='Struck'/></style>"
            + "<style w:styleId='Draft'><rPr><vanish/></rPr></style>";
        var file = Zipped(
            "list.docx",
            ("word/document.xml", $"<document xmlns={Main} xmlns:w={Main}><body>{body}</body></document>"),
            ("word/styles.xml", $"<styles xmlns={Main} xmlns:w={Main}>{Styles}</styles>")
        );

        Assert.Equal("Ada Fenn: Mayor|Bo Garth: Mayor", RosterFacts.Members(file));
    }

    [Fact]
    public void A_hidden_row_of_a_page_is_counted_and_named() =>
        Assert.Contains(
            "Counted although hidden: \"Bo\" in line 3.",
            SeatLists.CountOnly("<table><tr><th>Name<th>Appointed by<tr><td>Al<td>Holt<tr hidden><td>Bo<td>Holt").Reading
        );

    [Theory]
    [InlineData(" (moved)", "name|Al Orr")]
    [InlineData(" Di Marsh", "name|Al Orr|Di Marsh")]
    public void A_spreadsheet_may_cross_out_a_part_of_a_cell(string rest, string cells)
    {
        var open = Spreadsheet(
            "<table-row><table-cell><p>name</p></table-cell></table-row><table-row><table-cell><p>Al Orr</p></table-cell></table-row>"
                + $"<table-row><table-cell><p><span x:style-name='T1'>Cy Lowe</span>{rest}</p></table-cell></table-row>"
        );
        var excel = Excel($"<r><rPr><strike/></rPr><t>Cy Lowe</t></r><r><t xml:space='preserve'>{rest}</t></r>");

        Assert.Equal([cells, cells], [Cells(open), Cells(excel)]);
    }

    [Fact]
    public void A_date_that_is_shown_without_a_day_is_a_month()
    {
        var file = Spreadsheet(
            "<table-row><table-cell><p>name</p></table-cell><table-cell><p>term ends</p></table-cell></table-row><table-row>"
                + "<table-cell><p>Bo</p></table-cell><table-cell o:value-type='date' o:date-value='2027-06-01'><p>Jun 27</p></table-cell></table-row>"
        );

        Assert.Equal("2027-06", SeatLists.Count(file).Bodies[0].Members[0].TermEnds!.Iso);
    }

    [Fact]
    public void Entries_may_stand_under_keys_and_hold_their_members() =>
        Assert.Equal(
            "key,body,name|a,Parks,Ada|a,Parks,Bo|b,Port,Cy",
            Cells(
                TableInputFile.Pasted(
                    """{"a":{"name":"Parks","members":[{"name":"Ada"},{"name":"Bo"}]},"b":{"name":"Port","members":[{"name":"Cy"}]}}"""
                )
            )
        );

    [Fact]
    public void Two_rows_of_headings_on_a_page_are_one() =>
        Assert.Equal(
            "name,from,until|Bo,2001,2009",
            Cells(TableInputFile.Pasted("<table><tr><th rowspan=2>name<th colspan=2>term<tr><th>from<th>until<tr><th>Bo<td>2001<td>2009"))
        );

    [Fact]
    public void A_spreadsheet_gives_stored_dates_and_neither_comments_nor_empty_rows()
    {
        var file = Spreadsheet(
            """
            <table-row><table-cell><p>name</p></table-cell><table-cell><p>term<s/>ends</p></table-cell></table-row>
            <table-row><table-cell><annotation><p>new</p></annotation><p>Ada &amp; Co</p></table-cell>
            <table-cell o:value-type="date" o:date-value="2027-06-30" t:number-rows-spanned="2"><p>30. Juni</p></table-cell></table-row>
            <table-row><table-cell><p>Bo</p></table-cell><covered-table-cell/></table-row>
            <table-row t:number-rows-repeated="1048000"><table-cell t:number-columns-repeated="16384"/></table-row>
            """
        );

        Assert.Equal(Expected, Cells(file));
    }

    [Fact]
    public void Every_format_has_the_same_limits()
    {
        var rows = TableLimits.OfPeople.Rows + 1;

        Refused("500,000 rows", TableInputFile.Pasted($"[{Repeated("{},", rows)}]"));
        Refused("500,000 rows", TableInputFile.Pasted($"<table>{Repeated("<tr>", rows)}"));
        Refused("500,000 rows", Spreadsheet($"<table-row t:number-rows-repeated='{rows}'><table-cell><p>a</p></table-cell></table-row>"));
        Refused("20,000,000 cells", TableInputFile.Pasted($"<table><tr>{Repeated("<td colspan=1000>", 20_001)}"));
        Refused(
            "20,000,000 cells",
            Spreadsheet("<table-row><table-cell t:number-columns-repeated='9999999999'><p>a</p></table-cell></table-row>")
        );

        static string Repeated(string text, int times) => new StringBuilder().Insert(0, text, times).ToString();
    }

    [Fact]
    public void A_broken_file_is_refused_with_its_cause()
    {
        Refused("line 2: This is not valid JSON", TableInputFile.Pasted("[{\"name\":\n}]"));
        Refused("may be damaged", TableInputFile.Of("list.ods", [0x50, 0x4B, 3, 4, 1, 2, 3]));
        Refused("may be damaged", Spreadsheet("<table-row>"));
    }

    [Fact]
    public void A_corrected_cell_takes_the_place_of_the_files()
    {
        var file = TableInputFile.Pasted("name,term ends\nAda & Co,2027-06-30\nBo");

        Assert.Equal(Expected, Cells(file, new TableQuestionChoice("cell", "b3=2027-06-30")));
        Assert.Contains("outside", Assert.Throws<TableException>(() => Cells(file, new TableQuestionChoice("cell", "C3=x"))).Message);
    }

    [Fact]
    public void In_json_lines_a_row_has_the_number_of_its_line() =>
        Assert.Equal(
            "name|Al|Bo|Di",
            Cells(
                TableInputFile.Pasted("{\"name\":\"Ada\"}\n{\"name\":\"Bo\"}\n\n{\"name\":\"Cy\"}\n{\"name\":\"Di\"}\n"),
                new("leave-out", "4"),
                new("cell", "A1=Al")
            )
        );

    [Fact]
    public void The_headings_of_a_page_name_its_tables_and_its_chart()
    {
        const string Table = "<table><tr><th>Name<th>Appointed by<tr><td>Ada Fenn<td>Holt</table>";
        const string Page = $"<h1>Harbour Court</h1><h2>Nominees</h2>{Table}<h2>Current <i>bench</i>:</h2>{Table}";
        var options = SeatLists.Answered(Page, SeatLists.Usual);

        Assert.Equal([("tab", "Current bench")], options.Reading);
        Assert.Contains(">Harbour Court, on", SeatLists.Count(Page, options).ToSvg());
    }

    private static void Refused(string cause, TableInputFile file) =>
        Assert.Contains(cause, Assert.Throws<TableException>(() => Cells(file)).Message);

    private static string Cells(TableInputFile file, params TableQuestionChoice[] answers)
    {
        var table = PeopleTable.Read(
            file,
            heading => heading == "name" ? heading : null,
            new(answers),
            TestContext.Current.CancellationToken
        );
        var rows = table.Rows.Select(row => row.Cells).Prepend([.. table.Columns.Select(column => column.Heading)]);
        return string.Join('|', rows.Select(cells => string.Join(',', cells)));
    }

    private static TableInputFile Spreadsheet(string rows)
    {
        const string Oasis = "urn:oasis:names:tc:opendocument:xmlns";
        const string Spaces =
            $"xmlns:t='{Oasis}:table:1.0' xmlns:o='{Oasis}:office:1.0' xmlns:s='{Oasis}:style:1.0' xmlns:x='{Oasis}:text:1.0'";
        const string Struck = "<style s:name='T1'><text-properties s:text-line-through-style='solid'/></style>";
        return Zipped("list.ods", ("content.xml", $"<content {Spaces}>{Struck}<table t:name='Board'>{rows}</table></content>"));
    }

    // A heading and two names, among the shared texts as Excel saves them.
    private static TableInputFile Excel(string lastName)
    {
        const string Main = "xmlns='http://schemas.openxmlformats.org/spreadsheetml/2006/main'";
        const string Kinds = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
        var rows = Enumerable.Range(0, 3).Select(at => $"<row r='{at + 1}'><c r='A{at + 1}' t='s'><v>{at}</v></c></row>");
        return Zipped(
            "list.xlsx",
            (
                "xl/workbook.xml",
                $"<workbook {Main} xmlns:r='{Kinds}'><sheets><sheet name='Board' sheetId='1' r:id='a'/></sheets></workbook>"
            ),
            (
                "xl/_rels/workbook.xml.rels",
                "<Relationships xmlns='http://schemas.openxmlformats.org/package/2006/relationships'>"
                    + $"<Relationship Id='a' Type='{Kinds}/worksheet' Target='a.xml'/>"
                    + $"<Relationship Id='b' Type='{Kinds}/sharedStrings' Target='sharedStrings.xml'/></Relationships>"
            ),
            ("xl/sharedStrings.xml", $"<sst {Main}><si><t>name</t></si><si><t>Al Orr</t></si><si>{lastName}</si></sst>"),
            ("xl/a.xml", $"<worksheet {Main}><sheetData>{string.Concat(rows)}</sheetData></worksheet>")
        );
    }

    private static TableInputFile Zipped(string name, params (string Path, string Xml)[] parts)
    {
        using var bytes = new MemoryStream();
        using (var zip = new ZipArchive(bytes, ZipArchiveMode.Create))
        {
            foreach (var (path, xml) in parts)
            {
                using var content = new StreamWriter(zip.CreateEntry(path).Open());
                content.Write(xml);
            }
        }
        return TableInputFile.Of(name, bytes.ToArray());
    }
}
