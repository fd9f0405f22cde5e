namespace Apparat.Runs;

/// <summary>Plays a run, and gives each of its months the weightiest entry of its chronicle.</summary>
/// <param name="machine">What is watched.</param>
/// <param name="rename">Gives things the names that a story has for them.</param>
/// <param name="alliances">Those with a name.</param>
internal sealed class MonthTeller(Machine machine, Func<Trace, Trace> rename, NamedAlliance[] alliances)
{
    // In letters. An entry gives up its reason if the notes on the dots would not fit beside it.
    private const int RoomOnAPhone = 230;

    private enum Weight
    {
        Fall,
        Document,
        Congress,
        Expulsion,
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
        var (captions, followed) = (new SeatCaptions(machine, seats), VoteFollower.Of(trace)?.Find());
        RunMonth[] months = [.. seats.Months.Select((month, at) => month with { Event = EventOf(at) })];
        return new(plan.WorldName, run, months, [.. seats.Spells], [.. seats.Assemblies], captions.Ending(trace))
        {
            Followed = followed is { Vote: var removal }
                ? new(
                    followed.Voter.Index,
                    machine.MonthOf(followed.Appointment.Turn),
                    machine.MonthOf(removal.Turn),
                    phrases.Asks(removal)
                )
                : null,
            Fingerprint = trace.Fingerprint.ToString(),
            Fingerprints = [.. seats.Fingerprints],
        };

        MonthEvent? EventOf(int month)
        {
            var main = lines[month]
                .Where(line => !IsArrival(line))
                .MinBy(line => (Weigh(line), IsOtherVote: line.Act != followed?.Vote, IsRejected(line)));
            string[] notes =
            [
                .. lines[month].Where(IsArrival).Select(line => line.Text),
                captions.Dissent(trace, month),
                captions.AfterCongress(month),
                captions.ChangeInSeats(month),
            ];
            var more = Sentences(notes);
            var told = main is null
                ? null
                : Told(main.WithReason.Length + more.Length > RoomOnAPhone && more.Length > 0 ? main.Text : main.WithReason, main, month);
            if (more.Length == 0)
                return told;
            return new(Sentences(told?.Text ?? "", more), IsTurningPoint: true, IsReal: false, told?.Vote);
        }

        MonthEvent Told(string text, ChronicleLine line, int month) =>
            new(
                Sentences(text, Weigh(line) == Weight.Congress ? Brought(trace, line.Act!.Value) : "", OtherFalls(line, lines[month])),
                Weigh(line) <= Weight.Expulsion,
                IsReal(line),
                line.Act is { Kind: TraceKind.Voted, Roll: { } roll } vote && BodyOf(vote.Organ) is >= 0 and var body
                    ? new(
                        body,
                        Scenario.Charter[vote.Organ].Name,
                        phrases.Asks(vote),
                        vote.Yes,
                        vote.No,
                        BallotsOf(roll, seats.Followings[roll]),
                        [.. Scenario.Cast.Heads.Select(leader => PublicStand.Of(leader, vote))]
                    )
                    : null
            );
    }

    private static string Sentences(params string[] sentences) => string.Join(' ', sentences.Where(sentence => sentence.Length > 0));

    private bool IsArrival(ChronicleLine line) => line.Act is { } e && CareerWording.IsRealAppointment(Scenario, e);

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
        return Sentences([.. falls.Where(line => LeadersHit(line).Except(LeadersHit(told)).Any()).Select(Brief)]);

        string Brief(ChronicleLine fall) =>
            fall.Act is { Kind: TraceKind.Voted } vote && LeadersHit(fall).Select(Name).ToList() is var names
                ? Invariant($"Another vote, of {vote.Yes} to {vote.No}, brings down {Writing.List(names)}.")
                : fall.Text;
    }

    private IEnumerable<PersonId> LeadersHit(ChronicleLine line) =>
        line.Act is { } e ? Scenario.Cast.Heads.Intersect([e.Person, e.Second, e.Third]) : [];

    private static bool IsPassing(ChronicleLine line) => line is { Act: null, IsMinor: true } or { Kind: "parted" };

    // The count that leads from the bosses to the congress.
    private string Brought(Trace trace, TraceEntry met) =>
        trace.Entries.FirstOrDefault(e => (e.Kind, e.Turn, e.Organ, e.Person) == (TraceKind.Sent, met.Turn, met.Organ, machine.Holder))
            is { Yes: > 0 } sent
            ? Invariant($"Loyal bosses brought {sent.Yes} of {Name(machine.Holder)}'s {sent.Yes + sent.No}.")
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
            { Kind: TraceKind.Voted } e when HighlightPicker.IsAboutDocument(e) => Weight.Document,
            { Kind: TraceKind.Met } e when machine.Bodies.Contains(e.Organ) => Weight.Congress,
            { Kind: TraceKind.Voted, Move.Kind: MoveKind.Removal } e when line.ChangesStanding && HitsALeader(e) => Weight.Expulsion,
            { Kind: TraceKind.Voted, Move.Kind: MoveKind.Removal } e when HitsALeader(e) => Weight.Sanction,
            { } e when line.ChangesStanding && HitsALeader(e) => Weight.Sanction,
            _ when line.IsBreak => Weight.Break,
            { Kind: TraceKind.Voted } => Weight.Vote,
            _ => Weight.Other,
        };

    private bool HitsALeader(TraceEntry e) => new[] { e.Person, e.Second, e.Third }.Any(Scenario.Cast.Heads.Contains);

    private bool IsAtTheTop(OrganId seats) => (Scenario.Charter[seats].PartOf ?? seats) == machine.Top || seats == machine.Office;

    private string Name(PersonId person) => InText.Person(Scenario[person].Name);
}
