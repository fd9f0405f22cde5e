using System.Globalization;
using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>apparat power</c>: how much power each voter has, by which measure, and how that was found.</summary>
internal sealed class PowerCommand(Terminal terminal)
{
    private const int MostPairs = 2000;

    public Command Make()
    {
        var game = new VotingGameOptions(terminal);
        var (json, seed) = (SharedOptions.Json(), SharedOptions.Seed());
        var exact = SharedOptions.Flag("--exact", "Show every value as an exact fraction.");
        var all = SharedOptions.Flag("--all", "Calculate every index, even those that must go through all coalitions and can take long.");
        var index = new Option<string[]>("--index")
        {
            Description = $"Show only these: {string.Join(", ", Ids)}.",
            HelpName = "ID",
            AllowMultipleArgumentsPerToken = true,
        };
        var yes = SharedOptions.Texts(
            "--yes",
            "P|NAME=P",
            "How likely voters are to say yes: everyone (0.7) or one of them (Anna=0.9). Adds behavioural power to the answer."
        );
        var pairs = SharedOptions.Flag("--pairs", "Also show which pairs of voters need each other, and which can replace each other.");
        var precision = new Option<double>("--precision")
        {
            Description =
                "For games too large to calculate exactly: the margin of error (95% interval) that the least certain value may have.",
            DefaultValueFactory = _ => 0.001,
            HelpName = "X",
        };
        var samples = new Option<long>("--samples")
        {
            Description = "For games too large to calculate exactly: the largest sample, in pairs of voting orders.",
            DefaultValueFactory = _ => 1_000_000,
            HelpName = "N",
        };
        var sample = SharedOptions.Flag("--sample", "Estimate from a sample even if an exact answer is possible, to compare the two.");
        var csv = SharedOptions.Flag("--csv", "Print a CSV table with one row for each entry of players.");
        var command = new Command(
            "power",
            "Show the voting power of each voter: how often their vote decides the result. Offers Shapley-Shubik, Banzhaf, Coleman, Johnston, Deegan-Packel, Holler-Packel, Owen and Banzhaf-Owen (with factions), and behavioural power."
        );
        game.AddTo(command);
        command.AddOptions(exact, all, index, yes, pairs, precision, samples, sample, seed, csv, json);
        command.SetAction(
            (parse, cancel) =>
            {
                ImmutableArray<string> shown = [.. parse.GetValue(index) ?? []];
                if (shown.FirstOrDefault(i => !Ids.Contains(i)) is { } unknown)
                    throw new UsageException($"There is no index \"{unknown}\". Use one of {string.Join(", ", Ids)}.");
                var request = new PowerRequest
                {
                    Exact = parse.GetValue(exact),
                    EveryIndex = parse.GetValue(all) || shown.Any(i => PowerIndex.OfCensus.Any(c => c.Id == i)),
                    HalfWidth = parse.GetValue(precision),
                    MostSamples = parse.GetValue(samples),
                    Seed = parse.GetValue(seed),
                    Sample = parse.GetValue(sample),
                };
                if (!(request.HalfWidth > 0) || request.MostSamples < 1)
                    throw new UsageException("--precision and --samples must be above 0.");
                var found = new List<PowerFindings>();
                foreach (var (voting, clauses) in game.Read(parse))
                    found.Add(
                        VotingGameOptions.Guarded(() =>
                            Find(voting, clauses, request, parse.GetValue(yes) ?? [], parse.GetValue(pairs), cancel)
                        )
                    );
                // With --all, every index found is shown.
                if (shown.IsEmpty && parse.GetValue(all))
                    shown = [.. Ids];
                if (parse.GetValue(json))
                    terminal.Write(found.Count == 1 ? PowerReport.ToJson(found[0]) : JsonArrays.Of(found, f => PowerReport.ToJson(f)));
                else if (parse.GetValue(csv))
                    terminal.Data(string.Join('\n', found.Select(PowerReport.ToCsv)));
                else
                    found.ForEach(f => terminal.Show(PowerReport.Of(f, shown, request.Exact)));
                return Task.FromResult(found.Exists(f => f.Power.Method.MissedBy > 0) ? ExitCode.Imprecise : ExitCode.Done);
            }
        );
        return command;
    }

    private static IEnumerable<string> Ids => PowerIndex.OfSwings.Cast<PowerIndex>().Concat(PowerIndex.OfCensus).Select(i => i.Id);

    private PowerFindings Find(
        VotingGame game,
        ImmutableArray<ClauseId> clauses,
        PowerRequest request,
        string[] yes,
        bool pairs,
        CancellationToken cancel
    )
    {
        var chances = Chances(game, yes);
        using var teller = new PercentProgressDisplay(terminal);
        var power = VotingPower.Of(game, request, teller, cancel);
        return new(
            power,
            game.Factions.IsEmpty ? [] : [.. PowerIndex.OfUnions.Zip(FactionPower.Of(game, PowerIndex.OfUnions, cancel))],
            chances.IsEmpty ? null : BehaviouralPower.Of(game, chances, cancel),
            chances,
            pairs ? Pairs(game, power, cancel) : [],
            clauses
        );
    }

    // Pairs of kinds of players: identical players interact alike.
    private static ImmutableArray<(int First, int Second, VoterInteraction Value)> Pairs(
        VotingGame game,
        PowerAnswer power,
        CancellationToken cancel
    )
    {
        var heads = power.Simple.Classes.Select(c => (c.Members, c.Count)).ToArray();
        var pairs =
            from a in Enumerable.Range(0, heads.Length)
            from b in Enumerable.Range(a, heads.Length - a)
            where a != b || heads[a].Count > 1
            select (First: heads[a].Members[0], Second: a != b ? heads[b].Members[0] : heads[a].Members[^1]);
        if (heads.Length * (heads.Length + 1) / 2 > MostPairs)
            throw new UsageException(
                $"This game has more than {MostPairs} different pairs of voters, too many for --pairs. Leave --pairs out."
            );
        return
        [
            .. pairs
                .Select(p => (p.First, p.Second, Value: VoterInteraction.Of(game, [p.First, p.Second], cancel)))
                .OrderByDescending(p => Math.Abs(p.Value.Shapley.ToDouble()))
                .ThenBy(p => p.First)
                .ThenBy(p => p.Second),
        ];
    }

    private static ImmutableArray<double> Chances(VotingGame game, string[] yes)
    {
        if (yes.Length == 0 && game.Players.All(p => p.Yes is null))
            return [];
        double[] chances = [.. game.Players.Select(p => p.Yes ?? 0.5)];
        // What is said of everyone first, so that it does not undo what is said of one.
        foreach (var text in yes.OrderBy(y => y.Contains('=')))
        {
            var cut = text.LastIndexOf('=');
            var number = text[(cut + 1)..].Trim();
            if (
                !double.TryParse(number.TrimEnd('%'), NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var chance)
                || (chance /= number.EndsWith('%') ? 100 : 1) > 1
            )
                throw new UsageException($"\"{number}\" is not a probability. Write for example 0.7 or 70%.");
            if (cut < 0)
            {
                for (var i = 0; i < chances.Length; i++)
                    chances[i] = game.Players[i].Yes ?? chance;
                continue;
            }
            var name = text[..cut].Trim();
            var place = game
                .Players.Select((p, i) => (p, i))
                .FirstOrDefault(x => string.Equals(x.p.Name, name, StringComparison.OrdinalIgnoreCase), (null!, -1))
                .i;
            if (place < 0)
                throw new UsageException(
                    $"No player is called \"{name}\". The players are {string.Join(", ", game.Players.Take(12).Select(p => p.Name))}{(game.Players.Length > 12 ? ", ..." : "")}."
                );
            chances[place] = chance;
        }
        return [.. chances];
    }
}
