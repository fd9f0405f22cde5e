using System.Globalization;

namespace Apparat.Cli;

/// <summary><c>apparat beliefs</c>: the recorded votes, replayed with and without the powers of the office.</summary>
internal sealed class BeliefsCommand(Terminal terminal)
{
    private readonly Argument<string> _scenario = SharedOptions.Scenario();
    private readonly Option<string?> _support = SharedOptions.Text(
        "--support",
        "SHARE",
        "The share of members who supported the holder before the office, from 0 to 1. By default what the scenario assumes."
    );
    private readonly Option<string?> _deference = SharedOptions.Text(
        "--deference",
        "LOG-ODDS",
        "How far everybody leans to the leadership's motion: 1 makes 73% of the undecided vote yes, 2 makes 88%. By default 0."
    );
    private readonly Option<int> _runs = SharedOptions.Runs(BeliefOrder.UsualRuns, "Number of runs for each version.");
    private readonly Option<ulong> _seed = SharedOptions.Seed();
    private readonly Option<int> _threads = SharedOptions.Threads();
    private readonly Option<bool> _save = SharedOptions.Flag("--save", "Save the result next to the scenario, where explain finds it.");
    private readonly Option<bool> _force = SharedOptions.Force();
    private readonly Option<string?> _progress = SharedOptions.Progress();
    private readonly Option<bool> _json = SharedOptions.Json();

    public static Command Make(Terminal terminal) => new BeliefsCommand(terminal).Build();

    private static double? Number(ParseResult parse, Option<string?> option, double most) =>
        parse.GetValue(option) is not { } text ? null
        : double.TryParse(text, CultureInfo.InvariantCulture, out var number) && number >= 0 && number <= most ? number
        : throw new UsageException($"{option.Name} takes a number from 0 to {most}, such as 0.3, not \"{text}\".");

    private Command Build()
    {
        var command = new Command(
            "beliefs",
            "Replay the recorded votes without the powers of the office, and show what you would have to believe for it to have decided them."
        )
        {
            _scenario,
            _support,
            _deference,
            _runs,
            _seed,
            _threads,
            _save,
            _force,
            _progress,
            _json,
        };
        command.SetAction((parse, cancel) => Task.FromResult(Run(parse, cancel)));
        return command;
    }

    private int Run(ParseResult parse, CancellationToken cancel)
    {
        var (name, order) = (parse.GetValue(_scenario)!, Order(parse));
        var path = parse.GetValue(_save) ? terminal.Files.EnsureWritable(BeliefFile.PathOf(name), parse.GetValue(_force), false) : null;
        var answer = Replay(name, order, parse.GetValue(_progress), cancel);
        if (answer.Notice is { } notice)
            terminal.Say(notice);
        terminal.Data(parse.GetValue(_json) ? answer.ToJson() : terminal.Render(answer.Report));
        var files = new OutputFiles(terminal, true);
        if (path is not null && files.Write(path, () => answer.ToJson(indented: false), parse.GetValue(_force)) is { } written)
            terminal.Say($"Saved: {written}");
        return files.End(ExitCode.Done);
    }

    private BeliefOrder Order(ParseResult parse)
    {
        var order = new BeliefOrder
        {
            Support = Number(parse, _support, 1),
            Deference = Number(parse, _deference, BeliefOrder.MostDeference) ?? 0,
            Threads = parse.GetValue(_threads),
        };
        if (parse.GetValue(_runs) > BeliefOrder.MostRuns)
            throw new UsageException($"--runs can be at most {Figures.Count(BeliefOrder.MostRuns)} here.");
        var needsNewRuns = parse.GetValue(_save) || IsGiven(_runs) || IsGiven(_seed);
        return needsNewRuns ? order with { Runs = parse.GetValue(_runs), Seed = parse.GetValue(_seed) } : order;

        bool IsGiven(Option option) => parse.GetResult(option) is { Implicit: false };
    }

    private BeliefAnswer Replay(string name, BeliefOrder order, string? progress, CancellationToken cancel)
    {
        try
        {
            using var teller = RunProgressDisplay.Of(terminal, progress);
            return Beliefs.About(name, order, teller.Now, cancel);
        }
        catch (VoteChoiceException e)
        {
            throw new UsageException(e.Message);
        }
    }
}
