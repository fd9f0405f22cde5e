using System.IO.Compression;

namespace Apparat.Tests;

/// <summary>The commands follow what was set on the site, in a copy that the site saved.</summary>
public sealed class SavedCopyFacts : AtTheConsole
{
    public SavedCopyFacts() => ZipFile.ExtractToDirectory($"{Golden.Root}/tests/pages/site/copy-format-1.zip", Path("."));

    [Fact]
    public async Task A_corrected_cell_counts_until_an_option_replaces_it()
    {
        Write("seats.json", File.ReadAllText(Path("seats.json")).Replace("true", "false", StringComparison.Ordinal));

        var saved = await Run("seats", "--on", "2030-01-01", "--cell", "A2=Zoe Fenn", "--", Path("seats/board.csv"));
        var typed = await Run("seats", Path("seats/board.csv"), "--on", "2030-01-01", "--cell", "B4=Holt");

        Assert.Contains("--cell=B4=Imrie", saved.Error);
        Assert.Matches("Imrie.* (all 3|3 of)", saved.Out);
        Assert.Matches("Imrie.* 2 of", typed.Out);
    }

    [Fact]
    public async Task A_typed_answer_about_a_row_overrules_the_saved_one()
    {
        Write("seats.json", """{"usesByLaws": false, "reading": [{"option": "keep", "value": "4"}]}""");

        Assert.Contains("Holt", (await Run("seats", Path("seats/board.csv"), "--on", "2030-01-01")).Out);
        Assert.DoesNotContain("Holt", (await Run("seats", Path("seats/board.csv"), "--on", "2030-01-01", "--leave-out", "4")).Out);
    }

    [Fact]
    public async Task Votes_are_read_with_the_words_that_were_explained()
    {
        Directory.CreateDirectory(Path("votes"));
        var votes = Write(
            "votes/council.csv",
            "Motion,Date,Name,Vote\nFees,2020-01-05,Ada,Up\nFees,2020-01-05,Bo,Up\nFees,2020-01-05,Cy,Down\n"
        );
        var typed = await Run("recount", votes, "--json", "--side", "Up=for,Down=against", "--majority", "3/4");
        Write("votes.json", """{"sides": {"Up": "for", "Down": "against"}, "majority": "3/4", "since": "", "by": []}""");

        var saved = await Run("recount", votes, "--json");

        Assert.Equal((ExitCode.Done, typed.Out), (saved.Code, saved.Out));
    }

    [Fact]
    public void The_law_and_the_sizes_hold_until_an_option_replaces_them()
    {
        var law = Laws.All[0].Id;
        Write("apparat.json", $$"""{"format": 1, "documents": ["Règles.md"], "choices": {"sizes": {"Members": 77}, "law": "{{law}}"} }""");

        var choices = ByLawDocument.Open([Path("Règles.md")]).Draft.Choices;

        Assert.Equal((law, 77), (choices.Law, choices.Sizes["Members"]));
        Assert.Equal(50, ByLawDocument.Open([Path("Règles.md")], new() { Members = 50 }).Draft.Choices.Sizes["Members"]);
        Assert.Null(SavedCopy.Of(Path("other.md")));
    }

    [Fact]
    public async Task A_size_that_no_body_can_have_is_refused_in_plain_words()
    {
        var rules = Write(
            "kites.md",
            "1. The President appoints the Board for three years.\n2. The Board elects the President every year."
        );
        Write("apparat.json", """{"format": 1, "documents": ["kites.md"], "choices": {"sizes": {"Board": 2000000000} } }""");

        var said = await Run("lint", rules);

        Assert.Equal(ExitCode.WrongUse, said.Code);
        Assert.Contains("The size given for Board is too large. Give at most 100,000 seats.", said.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("{")]
    [InlineData("""{"reading": [{"option": "html", "value": "page.html"}]}""")]
    public async Task Settings_that_the_site_did_not_write_are_refused(string settings)
    {
        Write("seats.json", settings);

        var said = await Run("seats", Path("seats/board.csv"));

        Assert.Equal(ExitCode.BadInput, said.Code);
        Assert.Contains("seats.json is damaged", said.Error);
    }
}
