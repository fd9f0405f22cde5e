namespace Apparat.Tests;

/// <summary>Names as organisations have them, and names that are hard to tell apart.</summary>
public sealed class ReaderOfNames
{
    [Fact]
    public void Two_organs_that_only_an_article_holds_apart_are_told_and_those_after_them_keep_their_names()
    {
        var read = With("the Board", "Council", "Board elects Council");

        Assert.Contains("the Board", read.ShouldSay("APP203").Message);
        Assert.Single(read.Diagnostics, d => d.Severity == Severity.Error);
        Assert.Contains(read.Sentences, s => s.Canonical == "Board elects Council");
    }

    [Fact]
    public void Two_documents_that_only_an_article_holds_apart_are_told() =>
        Reading
            .Text(
                Reading.Club
                    + "\ndocuments:\n  Letter: {audiences: Board, source: declared}\n  the Letter: {audiences: Board, source: declared}\n"
            )
            .ShouldSay("APP210");

    [Theory]
    [InlineData("Finance, Audit and Risk Committee")]
    [InlineData("Acme Inc.")]
    [InlineData("Audit  Committee")]
    public void A_sentence_may_speak_of_a_body_whatever_signs_its_name_holds(string name)
    {
        var read = With(name, "Council", $"{name} elects Council", $"Board elects {name}", $"Board elects {name} by majority");

        read.ShouldRead();
        Assert.Equal(3, read.Scenario!.Charter.Clauses.Length);
    }

    [Theory]
    [InlineData("Workers' Council", "Workers\u2019 Council")]
    [InlineData("Vice-Chair", "Vice\u2011Chair")]
    public void Word_processors_bend_apostrophes_and_lengthen_hyphens(string typed, string printed)
    {
        With(typed, "Council", $"Board elects {printed}").ShouldRead();
        With(printed, "Council", $"Board elects {typed}").ShouldRead();
    }

    [Theory]
    [InlineData("Se\u00E1n O\u2019Brien")]
    [InlineData("SE\u00C1N O'BRIEN")]
    [InlineData("Sean  O'Brien")]
    [InlineData("Dr. Se\u00E1n O'Brien")]
    [InlineData("\"O'Brien, Se\u00E1n\"")]
    public void A_table_may_write_a_person_as_lists_do(string name)
    {
        var read = Reading.With(
            Reading.Club.Replace("Anna", "Se\u00E1n O'Brien", StringComparison.Ordinal) + "\ntables: {record: record.csv}",
            ("record.csv", $"person,organ,from,until,source\n{name},Board,2020-01-01,,declared\n")
        );

        read.ShouldRead();
        Assert.Equal(0, Assert.Single(read.Scenario!.Record.Tenures).Person.Index);
    }

    [Fact]
    public void Two_people_whom_only_an_accent_holds_apart_stay_two()
    {
        var read = Reading.With(
            Reading.Club.Replace("Anna", "Ren\u00E9 Roy", StringComparison.Ordinal).Replace("Bert", "Rene Roy", StringComparison.Ordinal)
                + "\ntables: {record: record.csv}",
            ("record.csv", "person,organ,from,until,source\nRene Roy,Board,2020-01-01,,declared\nRENE ROY,Board,2020-01-01,,declared\n")
        );

        Assert.Equal([1, PersonId.None.Index], read.Scenario!.Record.Tenures.Select(t => t.Person.Index));
    }

    private static ReadResult With(string first, string second, params string[] sentences) =>
        Reading.Text(
            Reading
                .Club[..Reading.Club.IndexOf("clauses:", StringComparison.Ordinal)]
                .Replace(
                    "\npeople:",
                    $"\n  {first}: {{seats: 3, source: declared}}\n  {second}: {{seats: 3, source: declared}}\npeople:",
                    StringComparison.Ordinal
                )
                + "clauses:\n"
                + string.Concat(sentences.Select((s, i) => $"  {i + 1}: {s} [declared]\n"))
        );
}
