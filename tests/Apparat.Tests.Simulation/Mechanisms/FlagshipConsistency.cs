namespace Apparat.Tests;

/// <summary>What no run of the flagship may show, whoever wins it.</summary>
[Trait("Speed", "Slow")]
public sealed class FlagshipConsistency
{
    private const int OneCountry = 1;
    private const int Plan = 2;

    [Fact]
    public void Posts_follow_a_fall_and_leaders_keep_their_recorded_views()
    {
        var run = new SteeredRun(ScenarioFile.Load("history/bolshevik-party/scenario.yaml") with { Measures = [] });
        var found = new List<string>();
        foreach (var number in Enumerable.Range(0, 1000))
        {
            for (run.Start(1922, number); !run.IsOver; )
            {
                run.Advance();
                found.AddRange(PostsWithoutSeat(run).Select(fault => $"run {number}: {fault}"));
            }
            found.AddRange(
                PostsAfterFall(run).Concat(ViewsReversed(run)).Concat(ExpelledFromTheTop(run)).Select(fault => $"run {number}: {fault}")
            );
        }

        Assert.True(found.Count == 0, string.Join('\n', found.Distinct()));
    }

    internal static IEnumerable<string> PostsWithoutSeat(SteeredRun run) =>
        from post in run.Scenario.Charter.Organs
        where post.IsOffice
        from leader in run.Scenario.Cast.Heads
        where run.View.Sits(leader, post.Id) && !run.View.Sits(leader, run.Scenario.Question!.DecisiveBody)
        select $"{run.Scenario[leader].Name} is {post.Name} outside the committee";

    internal static IEnumerable<string> PostsAfterFall(SteeredRun run) =>
        from fall in run.Entries
        where fall.Kind == TraceKind.Left && fall.Organ == run.Scenario.Question!.Prize && !run.View.Sits(fall.Person, fall.Organ)
        from post in run.Scenario.Charter.Organs
        where post.IsOffice && run.Scenario.Cast.Heads.Contains(fall.Person) && run.View.Sits(fall.Person, post.Id)
        select $"{run.Scenario[fall.Person].Name} is {post.Name} after his fall";

    internal static IEnumerable<string> ExpelledFromTheTop(SteeredRun run) =>
        from fall in run.Entries
        where fall is { Kind: TraceKind.Left, Clause.Text: "C15" } && fall.Organ == run.Scenario.Question!.Prize
        select $"{run.Scenario[fall.Person].Name} is expelled from his seat at the top";

    // Those who were expelled may have recanted.
    internal static IEnumerable<string> ViewsReversed(SteeredRun run, PersonId? player = null) =>
        from vote in run.Entries
        where vote is { Kind: TraceKind.Voted, Move.Kind: MoveKind.Policy } && vote.By != player
        let day = run.Scenario.Calendar.FirstDayOf(vote.Turn)
        let isUp = vote.Asks?.Parts.Any(part => part is (_, "up"))
        from leader in vote.Roll!.Lines.Where(line => line.Side > 0).Select(line => line.Voter).Intersect(run.Scenario.Cast.Heads)
        where leader != player && StoodForUp(run.Scenario[leader].Name, vote.Move.Object, day) != isUp
        where !run.Entries.Any(e => e.Kind == TraceKind.Stood && e.Person == leader && e.Turn < vote.Turn)
        select $"{day:O} {run.Scenario[leader].Name} backs {run.Scenario[vote.By].Name} on issue {vote.Move.Object}, up: {isUp}";

    private static bool? StoodForUp(string leader, int issue, DateOnly day) =>
        (issue, leader) switch
        {
            (OneCountry, _) => leader is "Stalin" or "Bukharin" or "Rykov" or "Tomsky",
            (Plan, "Stalin") => day.Year >= 1928,
            (Plan, "Zinoviev" or "Kamenev") => day >= new DateOnly(1925, 9, 1),
            (Plan, _) => leader is "Trotsky" or "Pyatakov",
            _ => null,
        };
}
