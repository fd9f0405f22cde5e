using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary>The options and output shared by commands that simulate to answer a question.</summary>
/// <param name="standard">The default number of runs per version.</param>
/// <param name="what">What the runs are.</param>
internal sealed class StudyOptions(Terminal terminal, int standard, string what)
{
    private readonly Option<bool> _fresh = SharedOptions.Fresh();
    private readonly Option<int> _threads = SharedOptions.Threads();
    private readonly Option<string[]> _set = SharedOptions.Set();
    private readonly Option<string[]> _with = SharedOptions.With();
    private readonly Option<string?> _account = AccountOption.Make();
    private readonly Option<string?> _progress = SharedOptions.Progress();

    public Option<bool> Json { get; } = SharedOptions.Json();

    public Option<string?> Html { get; } = SharedOptions.Text("--html", "FILE", "Also save the answer as a web page.");

    public Option<bool> Force { get; } = SharedOptions.Flag("--force", "Replace an existing page, even an edited one.");

    public Argument<string> Scenario { get; } = SharedOptions.Scenario();

    public Option<int> Runs { get; } = SharedOptions.Runs(standard, what);

    public Option<ulong> Seed { get; } = SharedOptions.Seed();

    /// <summary>For the commands that add these options too.</summary>
    public ClusterOptions Cluster { get; } = new(terminal);

    /// <summary>Whether, without a number of runs, the command makes only <see cref="EnoughRuns"/>.</summary>
    public bool CanStopEarly { get; init; }

    public bool StopsEarly(ParseResult parse) => CanStopEarly && parse.GetResult(Runs) is null or { Implicit: true };

    public void AddTo(Command command)
    {
        command.Arguments.Add(Scenario);
        command.AddOptions(_account, _with, _set, Runs, Seed, _threads, _fresh, Html, Force, _progress, Json);
    }

    /// <summary>The scenario as read, or the model of the account asked for, and what that account switches.</summary>
    public (Scenario Scenario, ImmutableArray<string> Switches) Read(ParseResult parse, string? name = null)
    {
        var (model, switches) = StudyInput.Find(name ?? parse.GetValue(Scenario)!, parse.GetValue(_account), terminal.Say);
        return (ScenarioFile.Load(model), switches);
    }

    /// <summary>Changes asked for, as they were written: in words, or the file they stand in.</summary>
    public string[] With(ParseResult parse) => parse.GetValue(_with) ?? [];

    /// <summary>Parameters and switches asked for.</summary>
    public string[] Set(ParseResult parse) => parse.GetValue(_set) ?? [];

    /// <summary>The options that change the scenario.</summary>
    public Option[] Changes => [_account, _with, _set];

    /// <summary>Whether the scenario is a file and no option changes it.</summary>
    public bool IsAsFiled(ParseResult parse) =>
        parse.GetValue(Scenario) != ScenarioFile.StandardInput && Array.TrueForAll(Changes, o => parse.GetResult(o) is null);

    public bool Forces(ParseResult parse) => parse.GetValue(Force);

    /// <summary>The scenario, or another that is named, changed as asked for.</summary>
    public Scenario Load(ParseResult parse, string? name = null)
    {
        var (scenario, switches) = Read(parse, name);
        var change = ScenarioFile.Change(scenario, switches.Concat(ScenarioFile.Changes(With(parse))), Set(parse));
        return StudyInput.Amend(scenario, change, terminal.Say);
    }

    /// <summary>Simulates what a question needs; refuses before anything is simulated a page that may not be written.</summary>
    public async Task<T> Ask<T>(ParseResult parse, Func<IEnsembleRunner, IProgress<EnsembleProgress>, Task<T>> ask)
    {
        if (parse.GetValue(Html) is { } page)
            terminal.Files.EnsureWritable(page, parse.GetValue(Force));
        var runner = StudyOptions.Storing(terminal, Cluster.Runner(parse.GetValue(_threads)), parse.GetValue(_fresh));
        using var teller = RunProgressDisplay.Of(terminal, parse.GetValue(_progress));
        try
        {
            return await ask(runner, teller);
        }
        catch (ArgumentException e) when (e.ParamName is null)
        {
            throw new UsageException(e.Message);
        }
    }

    /// <summary>Prints the answer in the requested format and returns the exit code.</summary>
    /// <remarks>The terminal gets <paramref name="shortened"/> if there is one; a saved page is always whole.</remarks>
    public int Tell(ParseResult parse, Report report, Func<JsonObject> json, bool isComplete, Report? shortened = null) =>
        Tell(parse, report, shortened ?? report, () => terminal.Write(json()), isComplete);

    /// <summary>The same of an answer whose report is all that machines need.</summary>
    public int Tell(ParseResult parse, Report report, bool isComplete) =>
        Tell(parse, report, report, () => terminal.Data(JsonRenderer.Render(report)), isComplete);

    private int Tell(ParseResult parse, Report report, Report shown, Action json, bool isComplete)
    {
        if (parse.GetValue(Json))
            json();
        else
            terminal.Show(shown);
        var files = new OutputFiles(terminal, isComplete);
        if (parse.GetValue(Html) is { } file && files.Write(file, () => HtmlRenderer.Render(report), parse.GetValue(Force)) is { } written)
            terminal.Say($"Written: {written}");
        if (isComplete)
            return files.End(ExitCode.Done);
        return terminal.Stopped();
    }

    /// <summary>The command that gives the same answer again; where a page goes or how many threads play is not part of it.</summary>
    public string CommandOf(ParseResult parse, string verb, params IEnumerable<string> more) =>
        string.Join(
            ' ',
            [
                "apparat",
                verb,
                parse.GetValue(Scenario)!,
                .. more,
                .. StopsEarly(parse) ? [] : new[] { "--runs", $"{parse.GetValue(Runs)}" },
                "--seed",
                $"{parse.GetValue(Seed)}",
                .. parse.GetValue(_account) is { } account ? new[] { "--account", account } : [],
                .. StudyInput.Repeating(With(parse), Set(parse)),
            ]
        );

    public static JsonArray ToJson(IEnumerable<Warning> cautions) =>
        new([
            .. cautions.Select(w => new JsonObject
            {
                ["id"] = w.Id,
                ["where"] = w.Where,
                ["what"] = w.What,
                ["why"] = w.Why,
                ["do"] = w.Do,
                ["details"] = new JsonArray([.. w.Details]),
            }),
        ]);

    public static StoringRunner Storing(Terminal terminal, IEnsembleRunner runner, bool fresh) =>
        new(runner, Explain.Store(terminal.StoreFolder), fresh);
}
