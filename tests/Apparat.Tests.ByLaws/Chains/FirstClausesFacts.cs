using System.Text;

namespace Apparat.Tests;

/// <summary>The clauses that are shown while a document is still being read.</summary>
public sealed class FirstClausesFacts : AtTheConsole
{
    private const string Electing = "The members shall elect the directors for terms of one year.";

    [Fact]
    public void The_sentence_on_who_chooses_comes_first_with_its_citation()
    {
        var first = FirstClauses.Of(Sentences(Rowers.Text("Boats are washed after each outing.")), CancellationToken.None);

        Assert.Equal(("clause 3", Electing), (first.Clauses[0].Citation, first.Clauses[0].Quote));
        Assert.DoesNotContain(first.Clauses, clause => clause.Quote.StartsWith("Boats", StringComparison.Ordinal));
    }

    [Fact]
    public void A_circle_is_quoted_and_not_stated()
    {
        var first = FirstClauses.Of(
            Sentences(Rowers.Text().Replace(Electing, "The Chair appoints the directors.")),
            CancellationToken.None
        );

        Assert.Equal(["The Chair appoints the directors.", "The Board shall elect a Chair."], first.Clauses.Select(one => one.Quote));
        Assert.DoesNotContain("circle", string.Concat(first.Rows(80, 24)), StringComparison.Ordinal);
    }

    [Fact]
    public void A_text_in_which_nobody_is_chosen_shows_nothing() =>
        Assert.Empty(FirstClauses.Of(Sentences("Boats are washed after each outing. The shed is locked at night."), default).Rows(80, 24));

    [Fact]
    public void The_full_reading_does_not_read_the_links_again()
    {
        var sentences = Sentences(Rowers.Text());
        var links = sentences.Links.Read(null, CancellationToken.None);

        Assert.Same(links, ByLawDocument.Of(sentences, Rowers.NoChoices).Source.Links.Read(null, CancellationToken.None));
    }

    [Fact]
    public void A_long_clause_is_cut_short_and_fits_the_screen()
    {
        var first = new FirstClauses("Who?", [new("C1", "clause 1", string.Join(' ', Enumerable.Repeat("elect", 200)))]);

        var rows = first.Rows(40, 24);

        Assert.Equal(6, rows.Count);
        Assert.EndsWith("elect …”", rows[^1], StringComparison.Ordinal);
        Assert.Empty(first.Rows(40, 5));
        Assert.All(rows, row => Assert.InRange(row.Length, 1, 40));
    }

    [Fact]
    public async Task A_screen_shows_them_and_wipes_just_their_rows_before_the_same_review()
    {
        var file = Write("rules.md", Rowers.Text());
        await using var screen = new StringWriter { NewLine = "\n" };
        var terminal = new Terminal
        {
            Input = TextReader.Null,
            Output = screen,
            Error = screen,
            StoreFolder = Path("store"),
            OutputIsScreen = true,
            ErrorIsScreen = true,
            AllowsColour = true,
        };

        await new CommandLineRunner(terminal).Run(["lint", file], CancellationToken.None);

        var shown = $"{screen}".Split("\e[?7l")[1].Split("\e[?7h");
        Assert.StartsWith(
            $"Who chooses the governing body? These clauses may say.\n  Clause 3: “{Electing}”\n",
            shown[0],
            StringComparison.Ordinal
        );
        var plain = await Run("lint", file);
        Assert.Contains($"\r\e[{shown[0].Count('\n')}A\e[J{plain.Out}", shown[1], StringComparison.Ordinal);
        Assert.DoesNotContain("may say", plain.Out + plain.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_narrow_screen_breaks_the_lines_of_the_review_only_once()
    {
        ScreenWidth = 60;
        var clause = $"The Chair appoints the directors {string.Join(' ', Enumerable.Repeat("every year", 20))}.";

        var lines = (await Run("lint", Write("rules.md", Rowers.Text().Replace(Electing, clause)))).Out.Split('\n');

        var quoted = Array.FindAll(lines, line => line.Contains("every", StringComparison.Ordinal));
        Assert.All(quoted[..^1], line => Assert.InRange(line.Length, 50, 60));
    }

    private static ImportedDocument Sentences(string text) =>
        Import.ReadEnglishSentences([new("rules.md", Encoding.UTF8.GetBytes(text))], null, null, CancellationToken.None);
}
