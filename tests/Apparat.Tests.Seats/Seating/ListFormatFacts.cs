using System.IO.Compression;
using System.Text;
using Apparat.Files.Tables;

namespace Apparat.Tests;

/// <summary>Lists as JSON, web pages and OpenDocument spreadsheets.</summary>
public sealed class ListFormatFacts
{
    private const string Expected = "name,term ends|Ada & Co,2027-06-30|Bo,2027-06-30";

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
        Refused("OpenDocument", TableInputFile.Of("list.ods", [1, 2, 3]));
        Refused("OpenDocument", Spreadsheet("<table-row>"));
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
        Assert.Contains("<title>Harbour Court:", SeatLists.Count(Page, options).ToSvg());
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
        using var bytes = new MemoryStream();
        using (var zip = new ZipArchive(bytes, ZipArchiveMode.Create))
        using (var content = new StreamWriter(zip.CreateEntry("content.xml").Open()))
            content.Write(
                $"<content xmlns:t='{Oasis}:table:1.0' xmlns:o='{Oasis}:office:1.0'><table t:name='Board'>{rows}</table></content>"
            );
        return TableInputFile.Of("list.ods", bytes.ToArray());
    }
}
