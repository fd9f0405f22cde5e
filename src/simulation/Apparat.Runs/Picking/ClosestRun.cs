namespace Apparat.Runs;

/// <summary>
/// Finds the run that best illustrates the record. First, it must have the most of its case's scenes. Then the contenders must leave the
/// body that is fought over in their real order, and it must have the most details. Then it must show the most causes at work, and the
/// holder's known supporters must stay as loyal as possible. Among such runs, that body has most nearly its real members, turn by turn.
/// </summary>
internal static class ClosestRun
{
    private const int Never = int.MaxValue;

    // Telling a run costs far more than looking for its scenes.
    private const int MostTold = 1000;

    /// <summary>Its number, among as many runs as the list of scenes asks for, and how it stands to those scenes.</summary>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    public static (int Run, SceneSearch Search) ByScenes(
        EnsemblePlan plan,
        SceneList list,
        IProgress<EnsembleProgress>? progress,
        CancellationToken cancel
    )
    {
        var done = 0;
        int[] numbers = [.. list.Also.Union(Enumerable.Range(0, list.Runs))];
        var fullest = SceneSearch.Fullest(plan.World, plan.Seed, list.Scenes, numbers, Report, cancel);
        var (run, departures) = WithMostDetails(
            plan with
            {
                Numbers = [.. numbers.Where(fullest.ContainsKey).Take(MostTold)],
            },
            list,
            cancel
        );
        var alike = fullest.Keys.Count(number => number < list.Runs);
        return (run, new(list.Runs, alike, list.Scenes.Length, list.Scenes.Length - fullest[run].Length, departures));

        void Report() => progress?.Report(new(++done, numbers.Length, "the search for the scenes"));
    }

    /// <summary>Its number, among the runs of a plan and whatever their scenes; the lowest of equals.</summary>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    public static int Among(EnsemblePlan plan, CancellationToken cancel) => MostTelling(plan, InBestOrder(plan, cancel), cancel);

    /// <summary>The pairs of contenders of whom one really fell first, but in the run falls later or never. They may fall together.</summary>
    public static int PairsOutOfOrder(Trace trace)
    {
        var (scenario, prize) = (trace.Scenario, trace.Scenario.Question!.Prize);
        var falls = (
            from seat in scenario.Record.Tenures
            where seat.Organ == prize && scenario.Cast.Contenders.Contains(seat.Person)
            group seat.Until <= scenario.Calendar.Until ? scenario.Calendar.At(seat.Until.Value).Index : Never by seat.Person into real
            let last = trace.Entries.LastOrDefault(e =>
                e.Person == real.Key && e.Organ == prize && e.Kind is TraceKind.Placed or TraceKind.Left
            )
            select (Real: real.Max(), Simulated: last.Kind == TraceKind.Left ? last.Turn.Index : Never)
        ).ToList();
        return falls.Sum(first =>
            falls.Count(second => first.Real < second.Real && (first.Simulated > second.Simulated || first.Simulated == Never))
        );
    }

    /// <summary>Votes on removals in which somebody with a given tie to the holder goes against the holder's side. Leaders are not counted.</summary>
    public static int Desertions(Trace trace)
    {
        var (cast, holder) = (trace.Scenario.Cast, trace.Scenario.Question!.Holder);
        var loyal = cast
            .Ties.Where(tie => tie.To == holder && tie.Strength.Mean > 0)
            .Select(tie => tie.From)
            .Except(cast.Heads)
            .ToHashSet();
        return trace
            .Entries.Where(entry => entry is { Kind: TraceKind.Voted, Move.Kind: MoveKind.Removal })
            .SelectMany(vote => VotersAgainst(holder, vote))
            .Count(loyal.Contains);
    }

    /// <summary>Those who vote against the side that a leader takes; none if that leader has no vote.</summary>
    public static IEnumerable<PersonId> VotersAgainst(PersonId leader, TraceEntry vote)
    {
        var lines = vote.Roll?.Lines ?? [];
        var side = lines.FirstOrDefault(line => line.Voter == leader).Side;
        return lines.Where(line => side * (line.Yes - line.No) < 0).Select(line => line.Voter);
    }

    /// <summary>How many of these the run lacks: an underrated holder, the police, an exile, and a vote that leads back to a named branch.</summary>
    public static int Unseen(Trace trace)
    {
        bool[] seen =
        [
            trace.Asides.Any(aside => aside is Surprise && aside.Person == trace.Scenario.Question!.Holder),
            trace.Entries.Any(e => e.Kind == TraceKind.Policed),
            trace.Entries.Any(e => e is { Kind: TraceKind.Stood, Value: (int)Standing.Exiled }),
            VoteFollower.Of(trace)?.Find() is { Congress: not null } followed && followed.IsFromNamedBranch(trace.Scenario),
        ];
        return seen.Count(isSeen => !isSeen);
    }

    /// <summary>Summed over the turns: those who sit only in the run, and those who sat only in the record.</summary>
    public static int Distance(Trace trace)
    {
        var (scenario, prize) = (trace.Scenario, trace.Scenario.Question!.Prize);
        var tenures = scenario.Record.Tenures.Where(seat => seat.Organ == prize).ToList();
        var changes = trace
            .Entries.Where(e => e.Organ == prize && e.Kind is TraceKind.Placed or TraceKind.Left)
            .ToLookup(e => e.Turn.Index);
        var sitting = trace.FirstSeats.Where(seat => seat.Organ == prize).Select(seat => seat.Person).ToHashSet();
        var distance = 0;
        for (var turn = 0; turn < scenario.Calendar.Turns; turn++)
        {
            foreach (var change in changes[turn])
                _ = change.Kind == TraceKind.Placed ? sitting.Add(change.Person) : sitting.Remove(change.Person);
            var lastDay = scenario.Calendar.FirstDayOf(new Turn(turn + 1)).AddDays(-1);
            var real = tenures.FindAll(seat => seat.From <= lastDay && !(seat.Until <= lastDay));
            distance += sitting.Count + real.Count - (2 * real.Count(seat => sitting.Contains(seat.Person)));
        }
        return distance;
    }

    private static (int Run, Departure[] Departures) WithMostDetails(EnsemblePlan plan, SceneList list, CancellationToken cancel)
    {
        var inBestOrder = InBestOrder(plan, cancel);
        var mostDetailed = SceneSearch.Fullest(plan.World, plan.Seed, list.Details, inBestOrder, afterRun: null, cancel).Keys;
        var run = MostTelling(plan, mostDetailed, cancel);
        return (run, new SceneWatcher(new(plan.World), [.. list.Scenes, .. list.Details], () => int.MaxValue).DeparturesIn(plan.Seed, run));
    }

    private static int[] InBestOrder(EnsemblePlan plan, CancellationToken cancel) =>
        [
            .. Histories
                .Tell(plan.World, plan.Seed, plan.Numbers)
                .GroupBy(trace => PairsOutOfOrder(UnlessCancelled(trace, cancel)), trace => trace.Number)
                .MinBy(alike => alike.Key)!,
        ];

    private static int MostTelling(EnsemblePlan plan, IEnumerable<int> numbers, CancellationToken cancel) =>
        numbers
            .Select(number => UnlessCancelled(Histories.TellWithReasons(plan.World, plan.Seed, number), cancel))
            .Min(trace => (Unseen(trace), Desertions(trace), Distance(trace), trace.Number))
            .Number;

    private static Trace UnlessCancelled(Trace trace, CancellationToken cancel)
    {
        cancel.ThrowIfCancellationRequested();
        return trace;
    }
}
