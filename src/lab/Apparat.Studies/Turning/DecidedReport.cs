namespace Apparat.Studies;

/// <summary>The report on when an outcome was decided.</summary>
internal static class DecidedReport
{
    private const double Settled = 0.9;
    private const int MostActs = 6;

    /// <summary>The report of an answer.</summary>
    /// <param name="acts">What happened in the months of the turning points.</param>
    /// <param name="moves">Which moves were searched, in words.</param>
    /// <param name="frame">What it says of itself.</param>
    public static Report Of(Decided answer, IReadOnlyDictionary<Turn, ImmutableArray<string>> acts, string moves, Frame frame) =>
        new Report(
            answer.Title,
            [.. Lead(answer)],
            [
                new("path", "Month by month", [.. Path(answer)]),
                new("turning", "Turning points", [.. Turning(answer, acts)]),
                .. answer.Moves.IsEmpty
                    ? ImmutableArray<Section>.Empty
                    :
                    [
                        new(
                            "moves",
                            "What each person could still have changed",
                            [.. Moves(answer, moves, ImmutableDictionary<string, string>.Empty)]
                        ),
                        Passports.Section([.. answer.Moves.Select(m => m.Passport)]),
                    ],
                .. CautionsSection.Of(answer.Cautions),
            ],
            [
                $"To repeat this: {frame.Command}",
                frame.Program,
                Invariant(
                    $"{answer.Worlds.Sum(w => w.Runs)} runs of {answer.Worlds.Length} versions; fingerprint {Fingerprint.Combine(answer.Worlds.Select(w => w.Fingerprint))}."
                ),
            ]
        );

    /// <summary>The same as one section of a larger report, whose doubts stand elsewhere.</summary>
    /// <param name="acts">What happened in the months of the turning points.</param>
    /// <param name="moves">Which moves were searched, in words.</param>
    /// <param name="provisions">The sentence of each provision, by name.</param>
    internal static Section Section(
        Decided answer,
        IReadOnlyDictionary<Turn, ImmutableArray<string>> acts,
        string moves,
        IReadOnlyDictionary<string, string> provisions
    ) =>
        new(
            "decided",
            "When was it decided?",
            [
                // If no month stands out, the part on turning points says so.
                .. Lead(answer).SkipLast(1).Where(l => answer.Largest is not null || l != Turn(answer)).Select(l => new Paragraph(l)),
                .. Path(answer),
                .. answer.Points.IsEmpty ? [] : Turning(answer, acts),
                .. answer.Moves.IsEmpty
                    ? []
                    : Moves(answer, moves, provisions)
                        .Append(Passports.Rows("What exactly was compared for these moves", [.. answer.Moves.Select(m => m.Passport)])),
            ]
        );

    private static string Inputs(Decided a) =>
        a.Scenario.Sample is not null
            ? "Every date uses the same inputs, fitted to the record."
            : "These results follow from assumed inputs; the model has not been fitted to real data.";

    private static IEnumerable<string> Lead(Decided a)
    {
        if (a.Points.IsEmpty)
        {
            yield return "Nothing was finished.";
            yield break;
        }
        yield return Finding(a);
        if (Turn(a) is { } turn)
            yield return turn;
        yield return $"Apparat restarts {a.Path.Name} from many dates to see how likely the outcome still was. From the first day, it happens {Figures.InHundredNamed(a.Points[0].Value)}. From the last, {Figures.InHundred(a.Points[^1].Value)}. {Inputs(a)}";
    }

    private static string Finding(Decided a)
    {
        if (a.Settled(Settled) is not { } settled)
            return $"In the model, it stays open to the end whether {a.Sentence}. The chance never settles above 90% or below 10%.";
        var day = $"{(settled.Day == a.Points[0].Day ? "from the start, on" : "by")} {Figures.Day(settled.Day)}";
        return $"In the model, the outcome is decided {day}. From then on, {a.Sentence} at the end in {(settled.Holds ? "at least 90%" : "at most 10%")} of runs.";
    }

    /// <summary>The largest turn in a sentence, or that no month stands out; null if none was looked at.</summary>
    public static string? Turn(Decided answer)
    {
        var months = answer.Measured;
        return answer.Largest is { } largest
                ? $"The biggest turning point is {DateText.MonthOf(largest.Day)}: what happened in that month {(largest.Jump.Change.Value < 0 ? "lowers" : "raises")} the chance by {Figures.OfHundred(Figures.Size(largest.Jump.Change))}."
            : months > 0
                ? $"No single month stands out as a turning point. {(months == 1 ? "The month that seemed" : $"The {Figures.Count(months)} months that seemed")} to matter most made no more difference than chance when tested with new random draws."
            : null;
    }

    private static IEnumerable<ReportBlock> Path(Decided a)
    {
        yield return new Paragraph(
            "For each point, the run is kept as it was until that day. From then on it continues with new random draws."
        );
        if (a.Points.IsEmpty)
            yield break;
        yield return new LinesOverTime([new Line("how often it happens", [.. a.Points.Select(p => (p.Day, p.Value))])], [.. Marks(a)])
        {
            Title = $"How often {a.Sentence} at the end, continuing {a.Path.Name} from each date (% of runs)",
            Alt =
                $"A line of {a.Points.Length} points. At first it happens {Figures.InHundred(a.Points[0].Value)}, at the end {Figures.InHundred(a.Points[^1].Value)}.",
            TableEvery = 1,
        };
    }

    // By rank, in the order of days.
    private static IEnumerable<Mark> Marks(Decided a) =>
        a
            .TurningPoints.Where(t => t.IsToldApart)
            .Select((t, i) => new Mark(t.Day, $"turning point {i + 1}: {Figures.Month(t.Day)}"))
            .OrderBy(m => m.Day);

    private static IEnumerable<ReportBlock> Turning(Decided a, IReadOnlyDictionary<Turn, ImmutableArray<string>> acts)
    {
        yield return new Paragraph(
            "These months change the result most. Apparat finds them with one set of random draws and measures them with another, because the biggest of many changes is partly chance."
        );
        if (Turn(a) is { } turn && a.Largest is null)
            yield return new Paragraph(turn);
        if (a.TurningPoints.IsEmpty)
            yield break;
        yield return new Table(
            $"Turning points (% of {Figures.Count(a.TurningPoints[0].Jump.Counts.Runs)} runs; the change in percentage points, with 95% interval)",
            [new("month"), new("before", true), new("after", true), new("change", true), new("what happened")],
            [
                .. a.TurningPoints.Select(t =>
                    Cell.Row(
                        Figures.Month(t.Day),
                        t.Jump.Second,
                        t.Jump.First,
                        t.Jump.Change,
                        acts.TryGetValue(t.Turn, out var told) && !told.IsEmpty
                            ? string.Join("; ", told.Take(MostActs))
                                + (told.Length > MostActs ? $"; and {told.Length - MostActs} more" : "")
                            : "no notable event"
                    )
                ),
            ]
        );
        if (a.Largest is not null && a.TurningPoints.Any(t => !t.IsToldApart))
            yield return new Paragraph("If a range includes 0, the change may be chance.");
        if (a.TurningPoints.Length < a.Measured)
            yield return new Paragraph(
                $"{(a.Measured - a.TurningPoints.Length == 1 ? "One more month was" : $"{Figures.Count(a.Measured - a.TurningPoints.Length)} more months were")} tested and changed no run at all."
            );
    }

    private static IEnumerable<ReportBlock> Moves(Decided a, string moves, IReadOnlyDictionary<string, string> provisions)
    {
        yield return new Paragraph($"{moves} The table shows the move with the biggest effect for each person.");
        if (a.Moves.Any(Changes))
            yield return new Table(
                "The most effective single moves (% of runs; the effect in percentage points)",
                [
                    new("from"),
                    new("person"),
                    new("move"),
                    new("without it", true),
                    new("with it", true),
                    new("effect", true),
                    new("tried", true),
                ],
                [
                    .. a
                        .Moves.Where(Changes)
                        .Select(m =>
                            Cell.Row(
                                Figures.Month(m.At.Day),
                                m.Move.Actor,
                                m.Move.Change is Strike { Provisions: [var power] } && provisions.TryGetValue(power, out var sentence)
                                    ? $"{m.Move.Text} (\"{sentence}\")"
                                    : m.Move.Text,
                                m.Effect.Second,
                                m.Effect.First,
                                m.Effect.Change,
                                Figures.Count(m.Searched)
                            )
                        ),
                ]
            );
        foreach (
            var month in a
                .Moves.Where(m => !a.Moves.Any(o => o.At.Day == m.At.Day && o.Move.Actor == m.Move.Actor && Changes(o)))
                .GroupBy(m => m.At.Day)
        )
            yield return new Paragraph(
                $"From {Figures.Month(month.Key)} on, none of the {Figures.Count(month.Sum(m => (long)m.Searched))} moves tested for {Writing.List(month.Select(m => m.Move.Actor).Distinct())} changed a single run."
            );
    }

    private static bool Changes(BestMove m) => m.Effect.Counts.OnlyFirst + m.Effect.Counts.OnlySecond > 0;
}
