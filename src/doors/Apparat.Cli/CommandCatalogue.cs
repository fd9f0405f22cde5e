namespace Apparat.Cli;

/// <summary>A command with its group and its line in help. The short help lists only the common ones, below its three examples.</summary>
internal sealed record ListedCommand(string Group, string Name, Func<Command> Make, string Summary, bool IsCommon = false)
{
    /// <summary>It is made when first needed: making all of them would delay every start.</summary>
    public Command Command => field ??= Make();
}

/// <summary>Every command, in the order of help. A new one needs a line here and its <see cref="UsageExamples"/>.</summary>
internal static class CommandCatalogue
{
    public static IReadOnlyList<ListedCommand> Make(Terminal terminal) =>
        [
            new(
                "Start",
                "open",
                () => new OpenCommand(terminal).Make(),
                "Check by-laws, play the game or teach, in your browser",
                IsCommon: true
            ),
            new("Start", "lint", () => new LintCommand(terminal).Make(), "Review by-laws or a scenario for weak points"),
            new("Start", "explain", () => ExplainCommand.Make(terminal), "Say how far an office explains an outcome"),
            new(
                "Start",
                "examples",
                () => new ExamplesCommand(terminal).Make(),
                "List the example scenarios, by-laws and votes",
                IsCommon: true
            ),
            new("By-laws", "rules", () => RulesCommand.Make(terminal), "Show your rules on one page, and confirm them", IsCommon: true),
            new(
                "By-laws",
                "ask",
                () => AskCommand.Make(terminal),
                "Answer a question on quorums, votes, notice or history",
                IsCommon: true
            ),
            new(
                "By-laws",
                "meeting",
                () => MeetingCommand.Make(terminal),
                "Hold a meeting: deadlines, agenda, quorum, votes, minutes",
                IsCommon: true
            ),
            new(
                "By-laws",
                "control",
                () => new ControlCommand(terminal).Make(),
                "Show who chooses whom, and how control could change",
                IsCommon: true
            ),
            new(
                "By-laws",
                "compare",
                () => new CompareCommand(terminal).Make(),
                "Show what a proposal would change in by-laws or a scenario",
                IsCommon: true
            ),
            new("By-laws", "import", () => new ImportCommand(terminal).Make(), "Draft a scenario from your by-laws"),
            new("By-laws", "read", () => new ReadCommand(terminal).Make(), "Show how Apparat understood each clause"),
            new("By-laws", "amend", () => new AmendCommand(terminal).Make(), "Suggest the smallest changes that fix a weak point"),
            new("By-laws", "reach", () => new ReachCommand(terminal).Make(), "Show whether and how a person can get an office"),
            new("Scenarios", "new", () => new NewCommand(terminal).Make(), "Create a small scenario to edit"),
            new("Scenarios", "check", () => new CheckCommand(terminal).Make(), "List the mistakes in a scenario, with repairs"),
            new("Scenarios", "fmt", () => new FormatCommand(terminal).Make(), "Format scenario files"),
            new("Scenarios", "words", () => new WordsCommand(terminal).Make(), "List the sentences that a scenario can use"),
            new("Scenarios", "schema", () => new SchemaCommand(terminal).Make(), "Print the JSON Schema of scenarios, for your editor"),
            new("Simulate", "run", () => new RunCommand(terminal).Make(), "Simulate many runs and count the outcomes"),
            new("Simulate", "tell", () => new TellCommand(terminal).Make(), "Tell the story of one run"),
            new("Simulate", "what-if", () => new WhatIfCommand(terminal).Make(), "Pick one change from a menu, and see who wins"),
            new(
                "Simulate",
                "play",
                () => PlayCommand.Make(terminal),
                "Hold the office, appoint people and count the votes",
                IsCommon: true
            ),
            new("Ask why", "substitute", () => new SubstituteCommand(terminal).Make(), "Put other people in the office: office or person?"),
            new("Ask why", "decided", () => new DecidedCommand(terminal).Make(), "Show when the outcome was decided"),
            new(
                "Ask why",
                "responsible",
                () => new ResponsibleCommand(terminal).Make(),
                "Show who was responsible for the result of a vote"
            ),
            new("Ask why", "cards", () => new CardsCommand(terminal).Make(), "Switch textbook explanations on and off"),
            new("Evidence", "seats", () => new SeatsCommand(terminal).Make(), "Count who appointed whom, and when that is a majority"),
            new(
                "Evidence",
                "recount",
                () => RecountCommand.Make(terminal),
                "Count real votes again without the new members",
                IsCommon: true
            ),
            new("Evidence", "beliefs", () => BeliefsCommand.Make(terminal), "Show what you must believe for an office to decide them"),
            new(
                "Evidence",
                "claims",
                () => new ClaimsCommand(terminal).Make(),
                "Check an essay or a statement against dated facts",
                IsCommon: true
            ),
            new("Evidence", "fit", () => FitCommand.Make(terminal), "Fit the model to what really happened"),
            new("Evidence", "robustness", () => new RobustnessCommand(terminal).Make(), "Repeat the main result under other model designs"),
            new("Evidence", "sensitivity", () => new SensitivityCommand(terminal).Make(), "Show which inputs a result depends on most"),
            new("Evidence", "forecast", () => new ForecastCommand(terminal).Make(), "Forecast a measure and compare it with what happened"),
            new("Evidence", "score", () => new ScoreCommand(terminal).Make(), "Score anyone's probabilities against what happened"),
            new("Voting", "power", () => new PowerCommand(terminal).Make(), "Show how often each voter decides the result"),
            new("Voting", "coalitions", () => new CoalitionsCommand(terminal).Make(), "Show which coalitions win, and which are stable"),
            new(
                "Tools",
                "mcp",
                () => new McpCommand(terminal).Make(),
                "Check the quotations and sums of your AI assistant",
                IsCommon: true
            ),
            new("Tools", "site", () => new SiteCommand(terminal).Make(), "Save the web site for a web host or a USB stick"),
            new("Tools", "merge", () => new MergeCommand(terminal).Make(), "Combine results that were simulated in slices"),
            new("Tools", "verify", () => new VerifyCommand(terminal).Make(), "Repeat saved runs and check every number"),
            new("Tools", "store", () => new StoreCommand(terminal).Make(), "Show or clear the stored runs"),
            new("Tools", "completion", () => new CompletionCommand(terminal).Make(), "Let your shell complete commands with the Tab key"),
            new("Tools", "version", () => new VersionCommand(terminal).Make(), "Show the versions of program, model and results"),
            new("Tools", "help", () => new HelpCommand(terminal).Make(), "Explain a command or a lint rule"),
        ];
}
