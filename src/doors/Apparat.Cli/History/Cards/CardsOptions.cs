namespace Apparat.Cli;

/// <summary>The options of <c>apparat cards</c>.</summary>
internal sealed class CardsOptions
{
    private readonly Argument<string> _scenario = SharedOptions.Scenario();
    private readonly Option<bool> _all = SharedOptions.Flag(
        "--all",
        "Simulate every combination of cards, so that all switches on the page work. Each card doubles the time."
    );
    private readonly Option<string[]> _compare = new("--compare")
    {
        Description = "Compare two cards by name: which mattered more, and why?",
        HelpName = "CARD CARD",
        Arity = new ArgumentArity(0, 2),
        AllowMultipleArgumentsPerToken = true,
    };
    private readonly Option<int> _runs = SharedOptions.Runs(
        1000,
        "Number of runs with all cards on, all off, one off or one on. Every other combination gets a quarter of it."
    );
    private readonly Option<ulong> _seed = SharedOptions.Seed();
    private readonly Option<int> _threads = SharedOptions.Threads();
    private readonly Option<bool> _fresh = SharedOptions.Fresh();
    private readonly Option<bool> _save = SharedOptions.Flag(
        "--save",
        "Save the results next to the scenario, so that nobody waits for them again."
    );
    private readonly Option<string?> _table = SharedOptions.Text(
        "--table",
        "FILE",
        "Create the page from results saved with --out, without simulating."
    );
    private readonly Option<string?> _out = SharedOptions.Text(
        "--out",
        "FILE",
        "Also save the results as JSON, to create the page from them later."
    );
    private readonly Option<string?> _html = SharedOptions.Text(
        "--html",
        "FILE",
        "Where to save the page; if you leave it out, <scenario>-cards.html in the current folder."
    );
    private readonly Option<string?> _forSite = SharedOptions.Text(
        "--for-site",
        "FILE",
        "Instead of a page, save the results that the web site is built with, as explain --save does."
    );
    private readonly Option<bool> _force = SharedOptions.Force();
    private readonly Option<bool> _full = SharedOptions.Flag("--full", "Also print the exact terms of each comparison.");
    private readonly Option<string?> _progress = SharedOptions.Progress();
    private readonly Option<bool> _json = SharedOptions.Json();

    public void AddTo(Command command)
    {
        command.Add(_scenario);
        command.AddOptions([
            _all,
            _compare,
            _runs,
            _seed,
            _threads,
            _fresh,
            _save,
            _table,
            _out,
            _html,
            _forSite,
            _force,
            _full,
            _progress,
            _json,
        ]);
    }

    public CardsRequest Read(ParseResult parse) =>
        new()
        {
            Scenario = parse.GetValue(_scenario)!,
            IsEveryCombination = parse.GetValue(_all),
            Compared = parse.GetValue(_compare) ?? [],
            Runs = parse.GetValue(_runs),
            Seed = parse.GetValue(_seed),
            Threads = parse.GetValue(_threads),
            IsFresh = parse.GetValue(_fresh),
            SavesBesideScenario = parse.GetValue(_save),
            TableToRead = parse.GetValue(_table),
            TableToSave = parse.GetValue(_out),
            Page = parse.GetValue(_html),
            SiteResults = parse.GetValue(_forSite),
            Force = parse.GetValue(_force),
            IsFull = parse.GetValue(_full),
            Progress = parse.GetValue(_progress),
            IsJson = parse.GetValue(_json),
        };
}
