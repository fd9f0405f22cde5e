using System.Diagnostics;
using System.Reflection;
using Apparat.Vocabulary;

namespace Apparat.Tests;

/// <summary>Rules and measures of another assembly work in every verb, of the program and of the library.</summary>
[Trait("Speed", "Slow")]
public sealed class OutsideWordsFacts : IDisposable
{
    private const string Text = """
        scenario: A board whose best known member presides
        from: 2020-01-01
        until: 2021-12-31
        organs:
          Board: {seats: 3, meets: quarterly, term: 1 year, source: declared}
          Chair: {office of: Board, term: until next Board, source: declared}
        people:
          Ann: {holds: [Board, Chair], source: declared}
          Bob: {holds: [Board], source: declared}
        contenders: {people: [Ann, Bob], source: declared}
        cadres: {number: 20, source: declared}
        clauses:
          1: Board coopts Board by majority [declared]
          2: the best known member of Board takes Chair [declared]
        outcomes:
          presides(X): X sits in Chair [declared]
        measures:
          - presence of each contender in Board
        question: {text: Who presides?, office: Chair, holder: Ann, decisive body: Board, prize: Chair, headline: presides}
        factors:
          The rule: {kind: rules, strike: "2"}
        """;

    private static readonly string Words = Path.Combine(
        Golden.Root,
        "tests",
        "OutsideWords",
        "bin",
        new DirectoryInfo(AppContext.BaseDirectory).Parent!.Name,
        new DirectoryInfo(AppContext.BaseDirectory).Name,
        "OutsideWords.dll"
    );

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("apparat-words-");

    public OutsideWordsFacts() => File.WriteAllText(Path.Combine(_folder.FullName, "board.yaml"), Text);

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void The_program_takes_them_in_every_command_that_reads_a_scenario()
    {
        Assert.Equal(ExitCode.BadInput, Program("check board.yaml").Code);
        foreach (
            var command in new[]
            {
                "check board.yaml",
                "read board.yaml",
                "fmt board.yaml",
                "lint board.yaml --exit-zero",
                "words BestKnown",
                "run board.yaml --runs 20 --out ran",
                "verify ran",
                "tell board.yaml --run 1",
                "compare board.yaml --strike 2 --runs 20",
                "explain board.yaml --runs 20 --html board.html",
                "reach board.yaml --who Bob --office Chair",
            }
        )
        {
            var (code, said) = Program($"{command} --words {Words}");
            Assert.True(code == ExitCode.Done, $"{command} exits with {code}:\n{said}");
        }
    }

    [Fact]
    public async Task So_does_the_library_without_having_been_told_of_them()
    {
        var lexicon = StandardLexicon.Instance.With(Lexicon.Of(Assembly.LoadFrom(Words)));
        var scenario = new ScenarioReader(lexicon).ReadText(Text).Scenario!;

        Assert.All(Lint.Run(scenario).Findings, f => Assert.NotEmpty(f.Message));
        var answer = await Explain.Run(scenario, seed: 1, new ExplainSizes().For(20));
        var report = TextRenderer.Render(ExplanationReport.Of(answer, new Frame("trial", "", Explain.Provisions(scenario))), 100);

        Assert.Contains("Ann", report, StringComparison.Ordinal);
    }

    private (int Code, string Said) Program(string command)
    {
        var start = new ProcessStartInfo("dotnet", [Path.Combine(AppContext.BaseDirectory, "Apparat.Cli.dll"), .. command.Split(' ')])
        {
            UseShellExecute = false,
            WorkingDirectory = _folder.FullName,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment["APPARAT_STORE"] = Path.Combine(_folder.FullName, "store");
        var said = Process.RunAndCaptureText(start);
        return (said.ExitStatus.ExitCode, said.StandardOutput + said.StandardError);
    }
}
