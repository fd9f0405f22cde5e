using System.Numerics;

namespace Apparat.Studies;

/// <summary>How far one deed is responsible for the way a run ended.</summary>
/// <param name="Result">The deed, and what became of it.</param>
/// <param name="OthersToOmit">The fewest other deeds that must be left out before this one decides; null if no number tried is enough.</param>
internal sealed record DeedShare(DeedResult Result, int? OthersToOmit)
{
    /// <summary>The degree of responsibility (Chockler and Halpern 2004).</summary>
    public double Degree => 1.0 / (1 + OthersToOmit) ?? 0;
}

/// <summary>A run played again with one contender voting the other way.</summary>
/// <param name="Deed">The other vote.</param>
/// <param name="Vote">The same motion in that run; null if nobody moved it then.</param>
/// <param name="Holds">Whether the outcome holds at the end of that run.</param>
internal sealed record OtherVote(Intervention Deed, TraceEntry? Vote, bool Holds);

/// <summary>Which single decisions made the difference in one run: it is played again with other deeds and the same random draws.</summary>
internal sealed class DeedResponsibility
{
    /// <summary>Up to this many deeds, every combination is tried. Beyond it, each is only left out alone.</summary>
    public const int MostCombined = 8;

    private readonly Statement _said;
    private readonly SteeredRun _run;
    private readonly Trace _actual;

    /// <summary>Plays the run as it is.</summary>
    public DeedResponsibility(Scenario world, Statement said, ulong seed, int run)
    {
        (_said, _run, _actual) = (said, new SteeredRun(world with { Deeds = [] }), Histories.Tell(world, seed, run));
        Holds = HoldsWith(world.Deeds);
    }

    /// <summary>Whether the outcome holds at the end of the run.</summary>
    public bool Holds { get; }

    private Scenario World => _actual.Scenario;

    /// <summary>The share of each deed of the scenario in that result.</summary>
    public ImmutableArray<DeedShare> OfDeeds(CancellationToken cancel = default)
    {
        if (World.Deeds.Length > MostCombined)
            return [.. _actual.Deeds.Select(d => new DeedShare(d, HoldsWith(World.Deeds.Remove(d.Deed), cancel) == Holds ? null : 0))];
        // A bit for each deed that is left out.
        var sets = Enumerable.Range(0, 1 << World.Deeds.Length).ToList();
        var same = sets.ConvertAll(set => HoldsWith(World.Deeds.Where((_, i) => (set >> i & 1) == 0), cancel) == Holds);
        return
        [
            .. _actual.Deeds.Select(
                (d, i) =>
                    new DeedShare(
                        d,
                        sets.Where(s => d.Occasions > 0 && same[s] && !same[s | (1 << i)]).Min(s => (int?)BitOperations.PopCount((uint)s))
                    )
            ),
        ];
    }

    /// <summary>For a vote, numbered as by <c>apparat responsible</c>: what if each contender but its mover and targets had voted the other way?</summary>
    public ImmutableArray<OtherVote> OfVote(int number)
    {
        var vote = _actual.Entries.Where(IsDivision).ElementAt(number - 1);
        var day = World.Calendar.FirstDayOf(vote.Turn);
        return
        [
            .. vote.Roll!.Lines.Where(l =>
                    World.Cast.Contenders.Contains(l.Voter) && l.Voter != vote.By && !vote.Move.Struck.Contains(l.Voter)
                )
                .Select(l =>
                    Replay(new(l.Yes > 0 ? InterventionKind.VotesNo : InterventionKind.VotesYes, l.Voter, day, day) { Body = vote.Organ })
                ),
        ];

        OtherVote Replay(Intervention deed)
        {
            var holds = HoldsWith(World.Deeds.Add(deed));
            var again = _run.Entries.Where(e => e.Kind == TraceKind.Voted && e.Turn == vote.Turn && e.Move == vote.Move);
            return new(deed, again.Cast<TraceEntry?>().FirstOrDefault(), holds);
        }
    }

    private bool HoldsWith(IEnumerable<Intervention> deeds, CancellationToken cancel = default)
    {
        cancel.ThrowIfCancellationRequested();
        _run.Start(_actual.Seed, _actual.Number, deeds);
        _run.AdvanceThrough(World.Calendar.Until);
        var outcome = World.Outcomes.First(o => o.Name == _said.Outcome);
        var people = World.Cast.Contenders.Where(c => _said.Columns.Contains(ColumnName.Of(outcome, World[c])));
        return _said.All ? people.All(c => _run.Holds(outcome, c)) : people.Any(c => _run.Holds(outcome, c));
    }

    public static bool IsDivision(TraceEntry act) => act is { Kind: TraceKind.Voted, Roll.Lines.IsEmpty: false } && act.Yes + act.No > 0;
}
