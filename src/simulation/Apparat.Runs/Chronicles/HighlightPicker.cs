namespace Apparat.Runs;

/// <summary>Picks the lines of a chronicle that fit on one page, the weightiest first.</summary>
internal sealed class HighlightPicker(Scenario scenario)
{
    // A chronicle as short as this keeps its routine.
    private const int FewWords = 500;

    // Rivals who count no more than this part of a following are gravely wrong.
    private const double GraveError = 0.6;

    private enum Weight
    {
        Outcome,
        TurningPoint,
        Cause,
        Setting,
        Aftermath,
        Skirmish,
        Routine,
    }

    /// <summary>Whether the last events give up their reasons, where one of the holder's ways to gain would otherwise find no room.</summary>
    public bool MayDropReasons { get; init; }

    public ImmutableArray<ChronicleLine> Of(ImmutableArray<ChronicleLine> lines, int room)
    {
        if (lines.Sum(Words) <= Math.Min(room, FewWords))
            return lines;
        var seen = new HashSet<string>(StringComparer.Ordinal);
        var examples = Examples(lines).ToHashSet();
        var weighed = lines
            .Select(
                (line, place) =>
                    (Place: place, Weight: examples.Contains(line) ? Weight.TurningPoint : Weigh(line, seen.Add(Subject(line))))
            )
            .Where(line => line.Weight != Weight.Routine || scenario.Question is null)
            .OrderBy(line => line.Weight)
            .ToList();
        if (MayDropReasons)
        {
            var upToLastExample = weighed[..(weighed.FindLastIndex(line => examples.Contains(lines[line.Place])) + 1)];
            lines = WithFewerReasons(lines, upToLastExample.ConvertAll(line => line.Place), room);
        }
        var picked = new SortedSet<int>();
        foreach (var (place, _) in weighed)
        {
            if (Words(lines[place]) <= room && picked.Add(place))
                room -= Words(lines[place]);
        }
        return [.. picked.Select(place => lines[place])];
    }

    // The latest go first. The reason of an aside is its whole point.
    private static ImmutableArray<ChronicleLine> WithFewerReasons(ImmutableArray<ChronicleLine> lines, List<int> needed, int room)
    {
        foreach (var last in needed.Where(place => lines[place].Aside is null).OrderDescending())
        {
            if (needed.Sum(place => Words(lines[place])) > room)
                lines = lines.SetItem(last, lines[last] with { Reason = null });
        }
        return lines;
    }

    private static int Words(ChronicleLine line) => OnePage.Words($"{line.When} {line.WithReason}");

    // Each way in which the holder gains is shown once, where it is plainest.
    private IEnumerable<ChronicleLine> Examples(ImmutableArray<ChronicleLine> lines)
    {
        var holders = lines.Where(line => line.Aside?.Person == scenario.Question?.Holder).ToList();
        ChronicleLine?[] examples =
        [
            holders.Find(line => line.Aside is Bedside),
            holders.Where(line => line.Aside is YearOfWork).Take(3).MaxBy(line => ((YearOfWork)line.Aside!).Dismissed),
            holders
                .Where(line => line.Aside is Surprise)
                .MinBy(line => Math.Max(GraveError, ((Surprise)line.Aside!).Believed / ((Surprise)line.Aside!).Real)),
            holders
                .Where(line => line.Aside is Swing { To: var to, From: var from } && to > from)
                .MaxBy(line => (((Swing)line.Aside!).Why.Each is [{ Kind: CauseKind.Seats }], Change(line.Aside))),
            lines.FirstOrDefault(line => line.Aside is FactionCharge),
            lines.FirstOrDefault(line => line.Act?.Kind == TraceKind.Policed),
            lines.FirstOrDefault(line => line.IsAboutTitle),
            lines.FirstOrDefault(line => line.Act is { } e && IsPromotion(e)),
        ];
        return examples.OfType<ChronicleLine>();
    }

    private static double Change(Aside? aside) => aside is Swing swing ? swing.To - swing.From : 0;

    // Lines with the same subject tell the same kind of thing about the same person or issue.
    private static string Subject(ChronicleLine line) =>
        line.Act switch
        {
            { Kind: TraceKind.Voted, Move.Kind: MoveKind.Policy } vote => $"{vote.Value > 0} {vote.Asks?.Parts.LastOrDefault()}",
            { Kind: TraceKind.Voted } vote => $"{line.Person} {vote.Value > 0} {vote.By.IsNone} {line.Seats.IsEmpty}",
            _ => $"{line.Kind} {line.Person} {line.Organ} {(line.Aside as Swing)?.Why.Causes.First().Kind}",
        };

    // Somebody who is no leader gets to the top thanks to one.
    private bool IsPromotion(TraceEntry e) =>
        e is { Kind: TraceKind.Placed, By.IsNone: false } && e.Organ == scenario.Question?.Prize && !IsLeader(e.Person);

    private Weight Weigh(ChronicleLine line, bool isFirst) =>
        line.Act switch
        {
            _ when line.IsMinor => Weight.Routine,
            null when line.Aside is { } aside => Weigh(aside, isFirst),
            null when line.IsNewFront => line.IsBreak ? Weight.TurningPoint : Weight.Setting,
            _ when line.IsOverturned => Weight.TurningPoint,
            { } e when RejectsTheNews(e) => Weight.TurningPoint,
            { Kind: TraceKind.Placed } when isFirst && line.Seats.Any(seat => seat == scenario.Question?.Office) => Weight.Outcome,
            { } e when IsLeader(e.Person) && line.Seats.Any(IsTop) => Weight.Outcome,
            { } e when line.ChangesStanding && IsLeader(e.Person) => Weight.Outcome,
            { } e when IsReading(e) || IsForcedVote(e) || IsAboutDocument(e) => Weight.TurningPoint,
            { } e when CareerWording.IsRealAppointment(scenario, e) => Weight.Cause,
            _ when line.IsAboutTitle => Weight.Setting,
            { } e
                when IsLeader(e.Person)
                    && line.Seats.Any(seat => scenario.Charter[seat] is { IsOffice: true } or { LeadsBranches: true }) => Weight.Setting,
            { Kind: TraceKind.Voted } vote => Weigh(vote, isFirst, costsSeat: !line.Seats.IsEmpty),
            { } e when IsPromotion(e) => Weight.Skirmish,
            { Kind: TraceKind.Placed } e when IsTop(e.Organ) && isFirst && scenario.Cast.Branches.IsEmpty => Weight.Skirmish,
            { Kind: TraceKind.Happened } e => Weigh(scenario.Events[(int)e.Value]),
            { Kind: TraceKind.Stood } e when IsLeader(e.Person) => Weight.Outcome,
            { Kind: TraceKind.Policed } => Weight.Skirmish,
            { Kind: TraceKind.Vetoed } => Weight.Outcome,
            { Kind: TraceKind.Appended } => Weight.TurningPoint,
            { Kind: TraceKind.Met } e when scenario.Charter[e.Organ].Counted => Weight.Aftermath,
            _ => Weight.Routine,
        };

    private Weight Weigh(Aside aside, bool isFirst)
    {
        if (aside is not Swing swing)
            return Weight.Routine;
        var isOfHolder = swing.Person == scenario.Question?.Holder;
        if (isOfHolder && Change(swing) < 0)
            return Weight.TurningPoint;
        return isFirst && (isOfHolder || swing.To > 0.4) ? Weight.Aftermath : Weight.Routine;
    }

    private Weight Weigh(TraceEntry vote, bool isFirst, bool costsSeat) =>
        (vote.Move.Kind, IsCarried: vote.Value > 0) switch
        {
            (MoveKind.Policy, true) when isFirst && vote.By == scenario.Question?.Holder => Weight.Aftermath,
            (MoveKind.Other, true) => Weight.Aftermath,
            (MoveKind.Removal, true) when costsSeat => isFirst ? Weight.Setting : Weight.Aftermath,
            (MoveKind.Removal, false) when IsTop(new(vote.Move.Object)) && isFirst && !vote.By.IsNone => Weight.Setting,
            (MoveKind.Removal, true) when isFirst => Weight.Skirmish,
            _ => Weight.Routine,
        };

    // Of a leader's illnesses and returns, only the last two events matter.
    private Weight Weigh(HistoricalEvent dated) =>
        dated.Happening switch
        {
            IStandingChange { Person: var who } when !IsLeader(who) => Weight.Routine,
            IStandingChange { Person: var who } => scenario.Events.Count(e =>
                e.Date > dated.Date && (e.Happening as IStandingChange)?.Person == who
            ) switch
            {
                0 => Weight.Outcome,
                1 => Weight.Skirmish,
                _ => Weight.Routine,
            },
            _ => dated.Happening.Actor == scenario.Question?.Holder ? Weight.TurningPoint : Weight.Cause,
        };

    // Without this vote, a dated proposal would read as if it had passed.
    private bool RejectsTheNews(TraceEntry vote) =>
        vote is { Kind: TraceKind.Voted, Move.Kind: MoveKind.Policy, Value: 0 }
        && scenario.Events.Any(dated =>
            dated.Happening is INewsOnAnIssue news && news.Issue.Index == vote.Move.Object && scenario.Calendar.At(dated.Date) == vote.Turn
        );

    private bool IsReading(TraceEntry e) => e.Kind == TraceKind.Heard && e.Organ == scenario.Documents[(int)e.Value].Audiences[^1];

    public static bool IsAboutDocument(TraceEntry e) => e.Asks?.Parts.Any(part => part.What is DocumentId) == true;

    // A vote that a document asks for has no mover.
    private static bool IsForcedVote(TraceEntry e) =>
        e is { Kind: TraceKind.Voted, Move.Kind: MoveKind.Removal, By.IsNone: true } && !TraceEntryWording.IsResignation(e);

    private bool IsLeader(PersonId person) => scenario.Cast.Heads.Contains(person);

    private bool IsTop(OrganId seats) =>
        scenario.Question is not { } question || (scenario.Charter[seats].PartOf ?? seats) == question.Prize || seats == question.Office;
}
