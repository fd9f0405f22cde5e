using System.CommandLine.Parsing;
using System.Text.RegularExpressions;

namespace Apparat.Tests;

/// <summary>Reports whose figures no other quick test reads, kept whole in tests/Cases/outputs.</summary>
public sealed class WholeOutputs : AtTheConsole
{
    [Theory]
    [InlineData("power", "power \"[6; 4, 3, 2, 1]\" --pairs --yes 0.6")]
    [InlineData("power-json", "power \"[6; 4, 3, 2]\" --exact --json")]
    [InlineData("power-council", "power games/un-security-council --exact")]
    [InlineData("coalitions", "coalitions \"[12; 3, 4, 5, 10]\"")]
    [InlineData("coalitions-council", "coalitions games/un-security-council")]
    [InlineData("words", "words elects")]
    [InlineData("read", $"read {Board}")]
    [InlineData("explain", $"explain {Board} --everything --full --runs 20 --html PAGE")]
    [InlineData("forecast", "forecast governance/federal-reserve-board/1953 --runs 20")]
    [InlineData("seats", "seats seats/us-supreme-court --on 1990-01-15 --json")]
    [InlineData("recount", "recount history/bolshevik-party")]
    [InlineData("what-if", $"what-if {Board} 1 --runs 40")]
    public async Task A_command_prints_what_it_did(string name, string command) => Holds(name, (await Typed(command)).Out);

    [Fact]
    public async Task A_forecast_draws_what_it_did()
    {
        await Typed("forecast governance/federal-reserve-board/1953 --runs 20 --html PAGE");

        HoldsPictures("forecast-pictures", await File.ReadAllTextAsync(Path("page.html")));
    }

    [Fact]
    public void So_does_a_list_of_seats() =>
        HoldsPictures("seats-pictures", CountSeats.In("seats/us-supreme-court", new(new(2026, 1, 15))).ToHtml());

    private static void HoldsPictures(string name, string page)
    {
        var pictures = Regex.Matches(page, "(?s)<svg.*?</svg>", RegexOptions.NonBacktracking);
        Holds(name, string.Concat(pictures.Select(picture => $"{picture.Value.Replace("><", ">\n<")}\n")));
    }

    private static void Holds(string name, string text)
    {
        Assert.NotEmpty(text);
        Golden.Holds(text.Replace(ProgramVersion.Program, "VERSION"), "tests", "Cases", "outputs", $"{name}.txt");
    }

    private Task<Said> Typed(string command) =>
        Run([.. CommandLineParser.SplitCommandLine(command).Select(word => word == "PAGE" ? Path("page.html") : word)]);
}
