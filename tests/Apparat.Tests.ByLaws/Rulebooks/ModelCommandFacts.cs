namespace Apparat.Tests;

/// <summary>A reading reaches the commands by copy and paste, or from a model that the user names.</summary>
public sealed class ModelCommandFacts : AtTheConsole
{
    private string Document => field ??= Write("kites.md", KiteClub.Text);

    [Fact]
    public async Task A_pasted_reply_serves_every_later_command()
    {
        var request = await Run("rules", Document, "--request");
        await Run("rules", Document, "--reply", Write("reply.txt", KiteClub.ReplyTo(request.Out)));

        var review = await Run("lint", Document);
        var count = await Run("meeting", Document, "--present", "30", "--decision", "amend", "--for", "21", "--against", "9");
        var answered = await Run(
            "meeting",
            Document,
            "--present",
            "30",
            "--decision",
            "amend",
            "--for",
            "21",
            "--against",
            "9",
            "--exception",
            "amend-a=no",
            "--json"
        );

        Assert.Contains("block reform (read by a language model)", review.Out);
        Assert.DoesNotContain("--request", review.Error);
        Assert.Contains("--exception amend-a=yes", count.Out);
        Assert.Equal("carried", (string?)answered.Json["count"]!["verdict"]);
    }

    [Fact]
    public async Task Without_a_model_the_full_review_says_how_to_get_one() =>
        Assert.Contains("--request", (await Run("lint", Document, "--all")).Error);

    [Fact]
    public async Task A_named_model_gets_an_unchanged_document_once()
    {
        using var model = new StandInModel(request => KiteClub.ReplyTo(request));
        Variables = model.Variables;

        var first = await Run("lint", Document, "--llm", "ollama/any");
        var again = await Run("meeting", Document, "--members", "40", "--llm", "ollama/any", "--json");
        await File.AppendAllTextAsync(Document, "13. The Committee may fill a vacancy.\n");
        await Run("meeting", Document, "--llm", "ollama/any");

        Assert.Contains(model.Authority, first.Error);
        Assert.Contains("The quorum is 12", again.Out);
        Assert.Equal(2, model.Requests.Count);
    }

    [Fact]
    public async Task A_cut_off_reply_saves_nothing()
    {
        using var model = new StandInModel(request => KiteClub.ReplyTo(request)[..^3]);
        Variables = model.Variables;

        var said = await Run("rules", Document, "--llm", "ollama/any");

        Assert.Equal(ExitCode.BadInput, said.Code);
        Assert.False(File.Exists(Path("kites.answers.yaml")));
    }

    [Fact]
    public async Task The_weak_points_of_a_model_set_no_exit_code()
    {
        var request = (await Run("rules", Document, "--request")).Out;
        var (with, without) = (KiteClub.Lines, KiteClub.Lines[..KiteClub.Lines.IndexOf("WEAK", StringComparison.Ordinal)]);

        Assert.Equal(await FindingsWith(without), await FindingsWith(with));

        async Task<(int, string)> FindingsWith(string rulebook)
        {
            await Run("rules", Document, "--reply", Write("reply.txt", KiteClub.ReplyTo(request, rulebook)));
            var said = await Run("lint", Document, "--json", "--fail-on", "note");
            return (said.Code, $"{said.Json["charters"]![0]!["findings"]}");
        }
    }
}
