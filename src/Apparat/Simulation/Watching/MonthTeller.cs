namespace Apparat;

/// <summary>Plays a run, and gives each of its months the weightiest entry of its chronicle.</summary>
/// <param name="machine">What is watched.</param>
/// <param name="rename">Gives things the names that a story has for them.</param>
/// <param name="alliances">Those with a name.</param>
internal sealed class MonthTeller(Machine machine, Func<Trace, Trace> rename, NamedAlliance[] alliances)
{
    private enum Weight
    {
        Fall,
        Congress,
        Sanction,
        Break,
        Vote,
        Other,
    }

    private Scenario Scenario => machine.Scenario;

    public RunRecord Record(EnsemblePlan plan, int run)
    {
        var world = plan.World;
        var seats = new SeatRecorder(machine, world);
        var trace = rename(Histories.TellObserved(world, plan.Seed, run, seats));
        var phrases = new TraceEntryWording(trace);
        var lines = new ChronicleShortener(trace, phrases) { Alliances = alliances, IsBrief = true }
            .Lines()
            .Where(line => !line.When.StartsWith("During", StringComparison.Ordinal) && !IsPassing(line))
            .ToLookup(line => line.Act is { } act ? machine.MonthOf(act.Turn) : machine.MonthOf(line.Day));
        RunMonth[] months =
        [
            .. seats.Months.Select(
                (month, at) =>
                    month with
                    {
                        Event = lines[at].MinBy(line => (Weigh(line), IsRejected(line))) is { } line ? Told(line, lines[at]) : null,
                    }
            ),
        ];
        return new(plan.WorldName, run, months, [.. seats.Spells], [.. seats.Assemblies], Ending(trace, seats))
        {
            Fingerprint = trace.Fingerprint.ToString(),
            Fingerprints = [.. seats.Fingerprints],
        };

        MonthEvent Told(ChronicleLine line, IEnumerable<ChronicleLine> month) =>
            new(
                line.WithReason + (Weigh(line) == Weight.Congress ? Brought(trace, line.Act!.Value) : "") + OtherFalls(line, month),
                Weigh(line) <= Weight.Congress,
                IsReal(line),
                line.Act is { Kind: TraceKind.Voted, Roll: { } roll } vote && BodyOf(vote.Organ) is >= 0 and var body
                    ? new(
                        body,
                        Scenario.Charter[vote.Organ].Name,
                        phrases.Asks(vote),
                        vote.Yes,
                        vote.No,
                        BallotsOf(roll, seats.Followings[roll])
                    )
                    : null
            );
    }

    private static Ballots BallotsOf(Roll roll, int[] follows)
    {
        var ballots = new Ballots(new int[follows.Length], follows, new int[follows.Length], new int[follows.Length]);
        var lines = roll.Lines.AsSpan();
        for (var row = 0; row < lines.Length; row++)
        {
            ballots.Person[row] = lines[row].Voter.Index;
            ballots.Yes[row] = lines[row].Yes;
            ballots.No[row] = lines[row].No;
        }
        return ballots;
    }

    private static bool IsRejected(ChronicleLine line) => line.Act is { Kind: TraceKind.Voted, Value: 0 };

    private bool IsReal(ChronicleLine line) =>
        line.Reason == ReasonWording.FromTheRecord
        || (line.Event is { } told && Chronicle.RealEventsOf(Scenario).Any(real => (real.Name, real.Date) == (told.Name, told.Date)));

    // A month has room for one entry, but no leader may leave the top without a word.
    private string OtherFalls(ChronicleLine told, IEnumerable<ChronicleLine> month)
    {
        var falls = month.Where(line => line.Act is { Kind: TraceKind.Voted or TraceKind.Left } && Weigh(line) == Weight.Fall);
        var others = falls.SelectMany(LeadersHit).Except(LeadersHit(told)).Select(Name).ToList();
        return others.Count == 0 ? "" : $" {Writing.Capital(Writing.List(others))} {(others.Count == 1 ? "falls" : "fall")} too.";
    }

    private IEnumerable<PersonId> LeadersHit(ChronicleLine line) =>
        line.Act is { } e ? Scenario.Cast.Heads.Intersect([e.Person, e.Second, e.Third]) : [];

    private static bool IsPassing(ChronicleLine line) => line is { Act: null, IsMinor: true } or { Kind: "parted" };

    // The count that leads from the bosses to the congress.
    private string Brought(Trace trace, TraceEntry met) =>
        trace.Entries.FirstOrDefault(e => (e.Kind, e.Turn, e.Organ, e.Person) == (TraceKind.Sent, met.Turn, met.Organ, machine.Holder))
            is { Yes: > 0 } sent
            ? Invariant($" Bosses loyal to {Name(machine.Holder)} brought {sent.Yes} of {Name(machine.Holder)}'s {sent.Yes + sent.No}.")
            : "";

    // A joint meeting is drawn where its first part sits.
    private int BodyOf(OrganId meeting) =>
        Scenario.Charter[meeting].Joins.Prepend(meeting).Select(part => machine.Bodies.IndexOf(part)).FirstOrDefault(body => body >= 0, -1);

    private Weight Weigh(ChronicleLine line) =>
        line.Act switch
        {
            { Kind: TraceKind.Voted or TraceKind.Left } e when HitsALeader(e) && line.Seats.Any(IsAtTheTop) => Weight.Fall,
            { Kind: TraceKind.Stood, Value: (int)Standing.Dead } e when HitsALeader(e) => Weight.Fall,
            _ when line.Event?.Happening is IStandingChange { IsDeath: true } gone && Scenario.Cast.Heads.Contains(gone.Person) =>
                Weight.Fall,
            { Kind: TraceKind.Met } e when machine.Bodies.Contains(e.Organ) => Weight.Congress,
            { Kind: TraceKind.Voted, Move.Kind: MoveKind.Removal } e when HitsALeader(e) => Weight.Sanction,
            { } e when line.ChangesStanding && HitsALeader(e) => Weight.Sanction,
            _ when line.IsBreak => Weight.Break,
            { Kind: TraceKind.Voted } => Weight.Vote,
            _ => Weight.Other,
        };

    private bool HitsALeader(TraceEntry e) => new[] { e.Person, e.Second, e.Third }.Any(Scenario.Cast.Heads.Contains);

    private bool IsAtTheTop(OrganId seats) => (Scenario.Charter[seats].PartOf ?? seats) == machine.Top || seats == machine.Office;

    private string Ending(Trace trace, SeatRecorder seats)
    {
        var (last, top) = (seats.Months.Count - 1, machine.Bodies.Length - 1);
        var sitting = seats.Spells.Where(spell => spell.Until == last && spell.Body == top).Select(spell => new PersonId(spell.Person));
        var left = Scenario.Cast.Contenders.Intersect(sitting).Select(Name).ToList();
        var body = Scenario.Charter[machine.Top].NameInText;
        var who = left switch
        {
            [] => $"No contender is left in {body}.",
            [var only] => $"{Writing.Capital(only)} is the only contender left in {body}.",
            _ => $"{Writing.Capital(Writing.List(left))} still sit in {body}.",
        };
        if (Scenario.Question is not { } question || trace.Values.IsEmpty)
            return who;
        var end = trace.Values[^1].Turn;
        var winners = trace
            .Values.Where(v => v.Turn == end && v.Name == question.Headline && v.Value > 0)
            .Select(v => Name(v.Subject))
            .ToList();
        return $"{(winners.Count == 0 ? "Nobody" : Writing.Capital(Writing.List(winners)))} {(winners.Count > 1 ? "win" : "wins")} this run. {who}";
    }

    private string Name(PersonId person) => InText.Person(Scenario[person].Name);
}
