using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary><c>apparat substitute</c>: the office or the man.</summary>
public sealed class SubstituteFacts : AtTheConsole
{
    private static readonly string[] Chair = ["substitute", Board, "--office", "Chair", "--runs", "40", "--seed", "3"];

    [Fact]
    public async Task A_substitution_says_who_comes_out_by_who_sits_there_and_splits_it_exactly()
    {
        var said = await Run([.. Chair, "--offices", "Chair,Director", "--full"]);

        Assert.Equal(ExitCode.Done, said.Code);
        Golden.Holds(said.Out, "tests", "Cases", "cli", "substitute.txt");
    }

    [Fact]
    public async Task The_terminal_gets_two_screens_and_the_page_everything()
    {
        var said = await Run([.. Chair, "--html", Path("page.html")]);

        Assert.InRange(said.Out.Count(c => c == '\n'), 20, 60);
        Assert.Contains("add --full", said.Out, StringComparison.Ordinal);
        Assert.Contains("Does anyone win, and who?", await File.ReadAllTextAsync(Path("page.html")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task For_machines_every_cell_is_mean_and_office_and_person_and_fit()
    {
        var json = (await Run([.. Chair, "--json"])).Json;

        Assert.Equal("apparat/substitute/1", (string)json["schema"]!);
        foreach (var row in json["rows"]!.AsArray())
        {
            for (var c = 0; c < 3; c++)
                Assert.Equal(
                    Value(row!["cells"]![c]),
                    Value(json["mean"]) + Value(json["office_effects"]![c]) + Value(row["person"]) + Value(row["fit"]![c]),
                    12
                );
        }
        Assert.Equal("the median outsider", (string)json["newcomer"]!["name"]!);
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task Stored_worlds_give_the_same_answer_and_a_changed_scenario_is_not_taken_for_the_stored_one()
    {
        var fresh = await Run([.. Chair, "--json"]);

        Assert.Equal(fresh.Out, (await Run([.. Chair, "--json"])).Out);
        var changed = await Run([.. Chair, "--json", "--set", "B1/slate.share=0"]);
        Assert.NotEqual((string)fresh.Json["scenario_digest"]!, (string)changed.Json["scenario_digest"]!);
        Assert.Equal(changed.Out, (await Run([.. Chair, "--json", "--set", "B1/slate.share=0", "--fresh"])).Out);
    }

    [Theory]
    [InlineData("substitute", Board, "--runs", "5")]
    [InlineData("decided", Board, "--run", "5", "--runs", "5", "--step", "24", "--moves", "0")]
    [InlineData("robustness", Board, "--runs", "5")]
    [InlineData("responsible", Board, "--run", "3")]
    [Trait("Speed", "Slow")]
    public async Task Changes_may_stand_in_a_file(params string[] asked)
    {
        const string Change = "there are no alliances";
        var file = Write("changes.txt", $"# what is otherwise\n\n{Change}\n");

        var said = await Run([.. asked, "--with", file, "--json"]);

        Assert.Equal(ExitCode.Done, said.Code);
        Assert.Equal((await Run([.. asked, "--with", Change, "--json"])).Out, said.Out.Replace(file, Change, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("--office", "Throne", "no office")]
    [InlineData("--on", "wins", "no outcome")]
    [InlineData("--man", "Napoleon", "not a contender")]
    [InlineData("--offices", "Throne", "no office")]
    public async Task What_cannot_be_asked_is_said_with_what_can(string option, string value, string told)
    {
        var said = await Run("substitute", Board, option, value, "--runs", "5");

        Assert.Equal(ExitCode.WrongUse, said.Code);
        Assert.Contains(told, said.Error, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task Cancelled_it_keeps_the_worlds_that_are_finished()
    {
        using var cancel = new CancellationTokenSource();
        var said = await Run(["substitute", Board, "--runs", "300", "--progress", "json", "--json"], cancel.Token, line =>
        {
            if (line.StartsWith('{') && (int)JsonNode.Parse(line)!["number"]! == 3)
                cancel.Cancel();
        });

        Assert.Equal(ExitCode.Cancelled, said.Code);
        Assert.False((bool)said.Json["is_complete"]!);
        Assert.Equal(300, (int)said.Json["rows"]![0]!["with_powers"]!["he"]!["runs"]!);
    }

    private static double Value(JsonNode? estimate) => (double)estimate!["value"]!;
}
