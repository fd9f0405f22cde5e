namespace Apparat.Cli;

/// <summary>How a game is named on the command line; <c>power</c> and <c>coalitions</c> share it.</summary>
internal sealed class VotingGameOptions(Terminal terminal)
{
    public Argument<string> Game { get; } =
        new("game")
        {
            Description =
                "A game file (.yaml or .csv: docs/reference/game-files.md), a game that comes with Apparat, as in the examples, \"[51; 50, 49, 1]\", or with --body a scenario.",
        };

    public Option<string?> Wins { get; } =
        SharedOptions.Text("--wins", "RULE", "The rule for winning, such as \"votes > half\", instead of the one in the file.");

    public Option<string?> Body { get; } = SharedOptions.Text("--body", "NAME", "Use this body of a scenario: its seats are the players.");

    public Option<string?> Clause { get; } = SharedOptions.Text("--clause", "C5", "With --body: only votes under this clause.");

    public Option<int?> Present { get; } = SharedOptions.Value<int?>("--present", "N", "With --body: the number of votes present.");

    public void AddTo(Command command)
    {
        command.Arguments.Add(Game);
        command.AddOptions(Wins, Body, Clause, Present);
    }

    /// <summary>The games asked for: one, or one for each majority by which a body decides.</summary>
    public ImmutableArray<(VotingGame Game, ImmutableArray<ClauseId> Clauses)> Read(ParseResult parse)
    {
        var name = parse.GetValue(Game)!;
        var clause = parse.GetValue(Clause);
        if (parse.GetValue(Body) is not { } body)
        {
            if (clause is not null || parse.GetValue(Present) is not null)
                throw new UsageException("--clause and --present need a body of a scenario. Add --body NAME.");
            return Guarded(() => ImmutableArray.Create((GameFile.Load(name, parse.GetValue(Wins)), ImmutableArray<ClauseId>.Empty)));
        }
        if (parse.GetValue(Wins) is not null)
            terminal.Say(
                "Apparat ignores --wins, because the clauses of the scenario say how the body decides. Choose one of them with --clause."
            );
        var games = Guarded(() => GameFile.OfBody(name, body, parse.GetValue(Present)));
        var asked = clause is null ? games : [.. games.Where(g => g.Clauses.Any(c => c.Text == clause))];
        if (asked.IsEmpty)
            throw new UsageException(
                $"{body} makes no decisions under {clause}. Use one of {string.Join(", ", games.SelectMany(g => g.Clauses))}."
            );
        return [.. asked.Select(g => (g.Game, g.Clauses))];
    }

    /// <summary>What the domain refuses is wrong use here, in its own words.</summary>
    public static T Guarded<T>(Func<T> ask)
    {
        try
        {
            return ask();
        }
        catch (ArgumentException e)
        {
            // Without the name of the parameter, which only a programmer needs.
            throw new UsageException(e.ParamName is null ? e.Message : e.Message.Replace($" (Parameter '{e.ParamName}')", ""));
        }
    }
}
