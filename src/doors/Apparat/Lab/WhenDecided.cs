using Apparat.Vocabulary;

namespace Apparat;

/// <summary>When was it decided: the probability of an outcome as a run unfolds.</summary>
public static class WhenDecided
{
    private const int MonthsAway = 3;

    /// <summary>Which moves are searched, said once for all reports.</summary>
    public const string MovesSearched =
        "What if one person had acted differently from that month on? Apparat tested two kinds of moves. An office-holder gives up one or all powers of the office, or a contender withdraws from politics for three months or for good. It did not test single votes, alliances or speeches.";

    /// <summary>The same where <see cref="DecidedSizes.TriesDeeds"/> is set.</summary>
    public const string DeedsSearched =
        "What if one person had acted differently from that month on? Apparat tested deeds that hold for a year: supporting, opposing, staying neutral, offering an alliance, placing supporters and moving against a rival. It also tested giving up powers and withdrawing from politics. These two kinds are ranked separately.";

    /// <summary>Answers it.</summary>
    /// <param name="scenario">The scenario as read.</param>
    /// <param name="said">What is said of the last day.</param>
    /// <param name="run">The number of the simulated run to follow; null for the first.</param>
    /// <param name="seed">Seed of all chance.</param>
    /// <param name="sizes">How fine and how many.</param>
    /// <param name="runner">Runs the simulations; null for the threads of this machine.</param>
    /// <param name="progress">Told how far the runs have come.</param>
    /// <param name="cancel">When cancelled, the answer uses the finished runs and says so.</param>
    public static async Task<(Decided Answer, ImmutableDictionary<Turn, ImmutableArray<string>> Acts)> Run(
        Scenario scenario,
        Statement said,
        int? run,
        ulong seed,
        DecidedSizes sizes,
        IEnsembleRunner? runner = null,
        IProgress<EnsembleProgress>? progress = null,
        CancellationToken cancel = default
    )
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentNullException.ThrowIfNull(sizes);
        return await Run(scenario, said, run ?? 0, seed, sizes, new EnsembleSet(), runner ?? new LocalRunner(), progress, cancel)
            .ConfigureAwait(false);
    }

    /// <summary>The same beside runs that are there already.</summary>
    internal static async Task<(Decided Answer, ImmutableDictionary<Turn, ImmutableArray<string>> Acts)> Run(
        Scenario scenario,
        Statement said,
        int run,
        ulong seed,
        DecidedSizes sizes,
        EnsembleSet set,
        IEnsembleRunner runner,
        IProgress<EnsembleProgress>? progress,
        CancellationToken cancel
    )
    {
        var trace = Histories.Tell(scenario, seed, run);
        var study = new DecidedStudy(scenario, said, new PathOfHistory(seed, run), sizes, MovesAt);
        var answer = await Explain.Answer(study, set, runner, progress, cancel).ConfigureAwait(false);
        return (answer, SimulatedActs(scenario, trace, answer.TurningPoints));

        ImmutableArray<PossibleMove> MovesAt(TurningPoint at)
        {
            var holders = HoldersAt(trace, at.Turn);
            return
            [
                .. Moves(scenario, at, holders),
                .. sizes.TriesDeeds ? TurningPointMoves.At(scenario, said, at.Day, holders.Select(h => h.Person)) : [],
            ];
        }
    }

    // Who holds which organ when a month begins, of those who can be named.
    private static HashSet<(OrganId Organ, PersonId Person)> HoldersAt(Trace trace, Turn turn)
    {
        HashSet<(OrganId, PersonId)> holders = [.. trace.FirstSeats.Select(s => (s.Organ, s.Person))];
        foreach (var e in trace.Entries.Where(e => e.Turn < turn))
        {
            if (e.Kind == TraceKind.Placed)
                holders.Add((e.Organ, e.Person));
            else if (e.Kind == TraceKind.Left)
                holders.Remove((e.Organ, e.Person));
        }
        return holders;
    }

    private static ImmutableArray<PossibleMove> Moves(Scenario scenario, TurningPoint at, HashSet<(OrganId Organ, PersonId Person)> holders)
    {
        var moves = ImmutableArray.CreateBuilder<PossibleMove>();
        foreach (var contender in scenario.Cast.Contenders)
        {
            var name = scenario[contender].Name;
            foreach (var office in scenario.Charter.Organs.Where(o => (o.IsOffice || o.Seats == 1) && holders.Contains((o.Id, contender))))
            {
                var powers = OfficePowers.Of(scenario.Charter, office.Id);
                foreach (var power in powers)
                    moves.Add(new(name, $"gives up {power} as {office.Name}", new Strike([power], 0, at.Day)));
                if (powers.Length > 1)
                    moves.Add(new(name, $"gives up all powers as {office.Name}", new Strike(powers, 0, at.Day)));
            }
            if (scenario.Record.Tenures.Any(t => t.Person == contender) || !scenario[contender].Holds.IsEmpty)
            {
                var away = Event(new FallsIll(contender), at.Day, $"{name} withdraws");
                moves.Add(new(name, "withdraws from politics for good", new AddEvent(away, $"{name} withdraws on {at.Day:yyyy-MM-dd}")));
                moves.Add(
                    new(
                        name,
                        "withdraws from politics for three months",
                        new Together([
                            new AddEvent(away, $"{name} withdraws on {at.Day:yyyy-MM-dd}"),
                            new AddEvent(
                                Event(new Returns(contender), at.Day.AddMonths(MonthsAway), $"{name} comes back"),
                                $"{name} comes back {MonthsAway} months later"
                            ),
                        ])
                    )
                );
            }
        }
        return moves.ToImmutable();
    }

    private static HistoricalEvent Event(Happening happening, DateOnly day, string name) =>
        new(name, day, FactKind.Given, happening, Citation.None, SourceSpan.Nowhere);

    private static ImmutableDictionary<Turn, ImmutableArray<string>> SimulatedActs(
        Scenario scenario,
        Trace trace,
        ImmutableArray<TurningPoint> turning
    )
    {
        var lines = Chronicle.Of(trace).Entries;
        return turning.ToImmutableDictionary(
            t => t.Turn,
            t =>
                lines
                    .Where(l => l.Kind != "summary" && scenario.Calendar.At(l.Day) == t.Turn)
                    .Select(l => l.Text.TrimEnd('.'))
                    .ToImmutableArray()
        );
    }
}
