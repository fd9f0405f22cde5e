using System.Globalization;
using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>apparat coalitions</c>: which coalitions just win, whether majorities run in circles, and who is left if members expel one another.</summary>
internal sealed class CoalitionsCommand(Terminal terminal)
{
    public Command Make()
    {
        var game = new VotingGameOptions(terminal);
        var json = SharedOptions.Json();
        var power = SharedOptions.Text(
            "--power",
            "ATTRIBUTE",
            "The column that says how much power each member has. If you leave it out, votes; without such a column everyone counts the same."
        );
        var alpha = new Option<string>("--alpha")
        {
            Description = "A group can expel the others if it has more than this part of all power, from 1/2 up to below 1.",
            DefaultValueFactory = _ => "1/2",
            HelpName = "A/B",
        };
        var limit = SharedOptions.Number("--limit", 1, 20, "List at most this number of coalitions of each kind.");
        var command = new Command(
            "coalitions",
            "Show which coalitions just win, whether majorities can go in circles (Nakamura number, core), and which group would remain if members could expel one another (ultimate ruling coalition)."
        );
        game.AddTo(command);
        command.AddOptions(power, alpha, limit, json);
        command.SetAction(
            (parse, cancel) =>
            {
                var share = Share(parse.GetValue(alpha)!);
                var listed = parse.GetValue(limit);
                var found = game.Read(parse)
                    .Select(g => VotingGameOptions.Guarded(() => Find(g.Game, parse.GetValue(power), share, listed, cancel)))
                    .ToList();
                if (parse.GetValue(json))
                    terminal.Write(
                        found.Count == 1
                            ? CoalitionReport.ToJson(found[0], listed)
                            : JsonArrays.Of(found, f => CoalitionReport.ToJson(f, listed))
                    );
                else
                    found.ForEach(f => terminal.Show(CoalitionReport.Of(f, listed)));
                return Task.FromResult(ExitCode.Done);
            }
        );
        return command;
    }

    private static CoalitionFindings Find(VotingGame game, string? power, Supermajority alpha, int listed, CancellationToken cancel)
    {
        var simple = SimpleGame.Of(game);
        var boundary = BoundaryCoalitions.Of(simple, cancel);
        var from = power ?? (game.Attributes.ContainsKey("votes") ? "votes" : null);
        if (from is not null && !game.Attributes.ContainsKey(from))
            throw new UsageException(
                $"The players have no column \"{from}\". Their columns are {string.Join(", ", game.Attributes.Keys)}."
            );
        var powers = game.Players.SelectMany((p, i) => Enumerable.Repeat(from is null ? 1 : game.Attributes[from][i], p.Count)).ToArray();
        // Whole numbers are compared exactly: the decimal point goes.
        var scale = powers.Select(p => p.Scale).DefaultIfEmpty((byte)0).Max();
        for (var digit = 0; digit < scale; digit++)
            powers = [.. powers.Select(p => p * 10)];
        var alike = powers.Distinct().Count() == 1;
        return new(
            game,
            simple,
            boundary,
            boundary is null ? null : NakamuraNumber.Of(simple, boundary.MinimalWinning, cancel),
            Dimension.Of(game, cancel),
            from ?? "one for each",
            [.. game.Players.SelectMany(p => Enumerable.Range(1, p.Count).Select(k => p.Count == 1 ? p.Name : $"{p.Name} {k}"))],
            alike || powers.Length > UltimateRulingCoalition.MostMembers
                ? null
                : RulingCoalitions.Of([.. powers.Select(p => (double)p)], alpha, listed),
            alike ? RulingCoalitions.SizeAmongEquals(powers.Length, alpha) : null,
            alpha
        );
    }

    private static Supermajority Share(string text)
    {
        var parts = text.Split('/');
        if (
            parts.Length == 2
            && long.TryParse(parts[0], CultureInfo.InvariantCulture, out var above)
            && long.TryParse(parts[1], CultureInfo.InvariantCulture, out var below)
            && below > 0
            && above < below
            && 2 * above >= below
        )
            return new(above, below);
        throw new UsageException($"\"{text}\" does not work here. Write a fraction from 1/2 up to below 1, such as 2/3.");
    }
}
