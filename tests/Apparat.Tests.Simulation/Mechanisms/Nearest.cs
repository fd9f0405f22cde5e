namespace Apparat.Tests;

/// <summary>What a mechanism acts on directly, read from the trace of a run of <see cref="SmallParty"/>.</summary>
internal static class Nearest
{
    /// <summary>The party in which one leader moves against another in the second year, and nobody else moves anything.</summary>
    public static Scenario Duel(this Scenario party, string mover = "A", string target = "B") =>
        ScenarioFile.Amended(party.Set("nu", 0), [$"{mover} moves to remove {target} from Bureau from 2001-06"], []);

    /// <summary>The party in which a leader has a trait for certain.</summary>
    public static Scenario Where(this Scenario party, string leader, Trait trait, double value) =>
        party with
        {
            Cast = party.Cast with
            {
                People =
                [
                    .. party.Cast.People.Select(p => p.Name == leader ? p with { Traits = p.Traits.SetItem(trait, new Fixed(value)) } : p),
                ],
            },
        };

    public static double YesInTheDuel(Trace run) => Mean(Duels(run), Yes);

    public static double VotesForTheSideWithMoreLeaders(Trace run) =>
        Mean(Duels(run), v =>
            (Yes(v) - 0.5) * Math.Sign(v.Roll!.Lines.Where(l => run.Scenario.Cast.Heads.Contains(l.Voter)).Sum(l => l.Side))
        );

    public static double SizeOfMajorities(Trace run) => Mean(Sanctions(run), v => Math.Max(Yes(v), 1 - Yes(v)));

    public static double YesToThePoliciesOfA(Trace run) =>
        Mean(Motions(run).Where(v => v.Move.Kind == MoveKind.Policy && v.By == A(run)), Yes);

    public static double ShareMovedByA(Trace run) => Mean(Motions(run), v => v.By == A(run) ? 1 : 0);

    public static double ShareAimedAtA(Trace run) => Mean(Sanctions(run), v => v.Person == A(run) ? 1 : 0);

    public static double SanctionsMoved(Trace run) => Sanctions(run).Count;

    public static double SanctionsPassed(Trace run) => Sanctions(run).Count(v => v.Value > 0);

    public static double AnswersInKind(Trace run) => Replies(run, (first, reply) => first.Value == 0 && first.Turn == reply.Turn);

    public static double Revenges(Trace run) => Replies(run, (first, reply) => first.Turn < reply.Turn);

    public static double Become(Trace run, Standing standing) =>
        run.Entries.Count(e => e.Kind == TraceKind.Stood && (Standing)(int)e.Value == standing);

    public static double Departures(Trace run, OrganId from) => run.Entries.Count(e => e.Kind == TraceKind.Left && e.Organ == from);

    private static PersonId A(Trace run) => run.Scenario.Question!.Holder;

    private static IEnumerable<TraceEntry> Motions(Trace run) => run.Entries.Where(e => e is { Kind: TraceKind.Voted, By.IsNone: false });

    private static List<TraceEntry> Sanctions(Trace run) => [.. Motions(run).Where(v => v.Move.Kind == MoveKind.Removal)];

    private static IEnumerable<TraceEntry> Duels(Trace run) => Sanctions(run).Where(v => v.Clause.Text == "S8").Take(1);

    private static int Replies(Trace run, Func<TraceEntry, TraceEntry, bool> follows)
    {
        var all = Sanctions(run);
        return all.Count(reply => all.Exists(first => first.By == reply.Person && first.Person == reply.By && follows(first, reply)));
    }

    private static double Yes(TraceEntry vote) => (double)vote.Yes / (vote.Yes + vote.No);

    // Not a number if there was no such vote.
    private static double Mean(IEnumerable<TraceEntry> votes, Func<TraceEntry, double> of) =>
        votes.Select(of).DefaultIfEmpty(double.NaN).Average();
}
