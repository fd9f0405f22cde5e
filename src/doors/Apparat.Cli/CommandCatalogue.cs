namespace Apparat.Cli;

/// <summary>The groups of the whole help and of the manual, in their order.</summary>
internal enum CommandGroup
{
    ByLaws,
    Seats,
    Simulation,
    History,
    Lab,
    Tools,
}

/// <summary>A command with its group and its line in help. The short help lists only the common ones, below its three examples.</summary>
internal sealed record ListedCommand(CommandGroup Group, string Name, Func<Command> Make, string Summary, bool IsCommon = false)
{
    /// <summary>It is made when first needed: making all of them would delay every start.</summary>
    public Command Command => field ??= Make();
}

/// <summary>Every command. The short help and each group keep this order. A new one needs a line here and its <see cref="UsageExamples"/>.</summary>
internal static class CommandCatalogue
{
    public static IReadOnlyList<ListedCommand> Make(Terminal terminal) =>
        [
            new(
                CommandGroup.Tools,
                "open",
                () => new OpenCommand(terminal).Make(),
                "Check by-laws, play the game or teach, in your browser",
                IsCommon: true
            ),
            new(CommandGroup.ByLaws, "lint", () => new LintCommand(terminal).Make(), "Review by-laws or a scenario for weak points"),
            new(CommandGroup.Simulation, "explain", () => ExplainCommand.Make(terminal), "Say how far an office explains an outcome"),
            new(
                CommandGroup.Tools,
                "examples",
                () => new ExamplesCommand(terminal).Make(),
                "List the example scenarios, by-laws and votes",
                IsCommon: true
            ),
            new(
                CommandGroup.ByLaws,
                "rules",
                () => RulesCommand.Make(terminal),
                "Show your rules on one page, and confirm them",
                IsCommon: true
            ),
            new(
                CommandGroup.ByLaws,
                "ask",
                () => AskCommand.Make(terminal),
                "Answer a question on quorums, votes, notice or history",
                IsCommon: true
            ),
            new(
                CommandGroup.ByLaws,
                "meeting",
                () => MeetingCommand.Make(terminal),
                "Hold a meeting: deadlines, agenda, quorum, votes, minutes",
                IsCommon: true
            ),
            new(
                CommandGroup.ByLaws,
                "control",
                () => new ControlCommand(terminal).Make(),
                "Show who chooses whom, and how control could change",
                IsCommon: true
            ),
            new(
                CommandGroup.ByLaws,
                "compare",
                () => new CompareCommand(terminal).Make(),
                "Show what a proposal would change in by-laws or a scenario",
                IsCommon: true
            ),
            new(CommandGroup.ByLaws, "import", () => new ImportCommand(terminal).Make(), "Draft a scenario from your by-laws"),
            new(CommandGroup.ByLaws, "read", () => new ReadCommand(terminal).Make(), "Show how Apparat understood each clause"),
            new(
                CommandGroup.ByLaws,
                "amend",
                () => new AmendCommand(terminal).Make(),
                "Suggest the smallest changes that fix a weak point"
            ),
            new(CommandGroup.Lab, "reach", () => new ReachCommand(terminal).Make(), "Show whether and how a person can get an office"),
            new(CommandGroup.Simulation, "new", () => new NewCommand(terminal).Make(), "Create a small scenario to edit"),
            new(CommandGroup.Simulation, "check", () => new CheckCommand(terminal).Make(), "List the mistakes in a scenario, with repairs"),
            new(CommandGroup.Simulation, "fmt", () => new FormatCommand(terminal).Make(), "Format scenario files"),
            new(CommandGroup.Simulation, "words", () => new WordsCommand(terminal).Make(), "List the sentences that a scenario can use"),
            new(
                CommandGroup.Simulation,
                "schema",
                () => new SchemaCommand(terminal).Make(),
                "Print the JSON Schema of scenarios, for your editor"
            ),
            new(CommandGroup.Simulation, "run", () => new RunCommand(terminal).Make(), "Simulate many runs and count the outcomes"),
            new(CommandGroup.Simulation, "tell", () => new TellCommand(terminal).Make(), "Tell the story of one run"),
            new(
                CommandGroup.Simulation,
                "what-if",
                () => new WhatIfCommand(terminal).Make(),
                "Pick one change from a menu, and see who wins"
            ),
            new(
                CommandGroup.History,
                "play",
                () => PlayCommand.Make(terminal),
                "Hold the office, appoint people and count the votes",
                IsCommon: true
            ),
            new(
                CommandGroup.Lab,
                "substitute",
                () => new SubstituteCommand(terminal).Make(),
                "Put other people in the office: office or person?"
            ),
            new(CommandGroup.Lab, "decided", () => new DecidedCommand(terminal).Make(), "Show when the outcome was decided"),
            new(
                CommandGroup.Lab,
                "responsible",
                () => new ResponsibleCommand(terminal).Make(),
                "Show who was responsible for the result of a vote"
            ),
            new(CommandGroup.History, "cards", () => new CardsCommand(terminal).Make(), "Switch textbook explanations on and off"),
            new(
                CommandGroup.Seats,
                "seats",
                () => new SeatsCommand(terminal).Make(),
                "Count who appointed whom, and when that is a majority"
            ),
            new(
                CommandGroup.Seats,
                "recount",
                () => RecountCommand.Make(terminal),
                "Count real votes again without the new members",
                IsCommon: true
            ),
            new(
                CommandGroup.History,
                "beliefs",
                () => BeliefsCommand.Make(terminal),
                "Show what you must believe for an office to decide them"
            ),
            new(
                CommandGroup.History,
                "claims",
                () => new ClaimsCommand(terminal).Make(),
                "Check an essay or a statement against dated facts",
                IsCommon: true
            ),
            new(CommandGroup.Lab, "fit", () => FitCommand.Make(terminal), "Fit the model to what really happened"),
            new(
                CommandGroup.Lab,
                "robustness",
                () => new RobustnessCommand(terminal).Make(),
                "Repeat the main result under other model designs"
            ),
            new(
                CommandGroup.Lab,
                "sensitivity",
                () => new SensitivityCommand(terminal).Make(),
                "Show which inputs a result depends on most"
            ),
            new(
                CommandGroup.Lab,
                "forecast",
                () => new ForecastCommand(terminal).Make(),
                "Forecast a measure and compare it with what happened"
            ),
            new(CommandGroup.Lab, "score", () => new ScoreCommand(terminal).Make(), "Score anyone's probabilities against what happened"),
            new(CommandGroup.Lab, "power", () => new PowerCommand(terminal).Make(), "Show how often each voter decides the result"),
            new(
                CommandGroup.Lab,
                "coalitions",
                () => new CoalitionsCommand(terminal).Make(),
                "Show which coalitions win, and which are stable"
            ),
            new(
                CommandGroup.Tools,
                "mcp",
                () => new McpCommand(terminal).Make(),
                "Check the quotations and sums of your AI assistant",
                IsCommon: true
            ),
            new(CommandGroup.Tools, "site", () => new SiteCommand(terminal).Make(), "Save the web site for a web host or a USB stick"),
            new(CommandGroup.Tools, "merge", () => new MergeCommand(terminal).Make(), "Combine results that were simulated in slices"),
            new(CommandGroup.Tools, "verify", () => new VerifyCommand(terminal).Make(), "Repeat saved runs and check every number"),
            new(CommandGroup.Tools, "store", () => new StoreCommand(terminal).Make(), "Show or clear the stored runs"),
            new(
                CommandGroup.Tools,
                "completion",
                () => new CompletionCommand(terminal).Make(),
                "Let your shell complete commands with the Tab key"
            ),
            new(
                CommandGroup.Tools,
                "version",
                () => new VersionCommand(terminal).Make(),
                "Show the versions of program, model and results"
            ),
            new(CommandGroup.Tools, "help", () => new HelpCommand(terminal).Make(), "Explain a command or a lint rule"),
        ];
}
