namespace Apparat.Tests;

/// <summary>What a table's text is split into, where a reader of plain RFC 4180 would go wrong.</summary>
public sealed class CsvSplitting
{
    [Theory]
    [InlineData("Ada, \"Chair, Board\" ,1", "1:Ada|Chair, Board|1")]
    [InlineData("\"two\nlines\",a\nb,c", "1:two\nlines|a", "3:b|c")]
    [InlineData("5\" nail,\"a \"\"b\"\"\"", "1:5\" nail|a \"b\"")]
    [InlineData("sep=,\nAda\0\0,1", "2:Ada|1")]
    [InlineData("# From Smith, \"Minutes\nAda,1", "2:Ada|1")]
    [InlineData("#,name\n#1,Ada\n#N/A,Bo\n#REF!,Cy", "1:#|name", "2:#1|Ada", "3:#N/A|Bo", "4:#REF!|Cy")]
    [InlineData("\"a\n# no remark\",b", "1:a\n# no remark|b")]
    public void Rows_keep_their_cells_and_lines(string text, params string[] expected)
    {
        var rows = CsvSplitter.Split(text, ',').ToList();

        Assert.Equal(expected, rows.Select(row => $"{row.Line}:{string.Join('|', row.Cells)}"));
        Assert.DoesNotContain(rows, row => row.IsBroken);
    }

    [Theory]
    [InlineData("Ada,\"Chair\nBo,Clerk")]
    [InlineData("Ada,\"Chair\"\"")]
    [InlineData("Ada,\"Chair\" and \"Clerk\"")]
    [InlineData("5\" nail,\"Chair\nBo,Clerk")]
    public void A_misplaced_quotation_mark_breaks_its_row(string text) => Assert.True(CsvSplitter.Split(text, ',').First().IsBroken);
}
