using System.Globalization;

namespace Apparat.Studies;

/// <summary>Reports on who was responsible for a vote.</summary>
internal static class ResponsibilityReport
{
    private const string Limits =
        "The degree of responsibility is 1 for a voter who decided the result alone. If two others would also have had to vote differently, it is 1/3, and so on (Chockler and Halpern 2004). Only the votes count here, not who proposed the motion or chose the voters. The last columns say whether the vote is a cause by two definitions: Halpern and Pearl (2005) and Halpern (2015).";

    private const int MostLines = 40;

    /// <summary>All divisions of a record.</summary>
    /// <param name="title">What they are of.</param>
    /// <param name="needed">Votes that carry, given those voting, where the record does not say.</param>
    /// <param name="rule">That rule in words.</param>
    /// <param name="frame">What the report says of itself.</param>
    public static Report OfRecord(string title, IReadOnlyList<RecordedDivision> divisions, Func<int, int> needed, string rule, Frame frame)
    {
        var known = divisions.Select(d => (Division: d, Answerability: d.Answerability(needed))).ToList();
        var counted = known.Where(k => k.Answerability is not null).ToList();
        var silent = known.Where(k => k.Answerability is null).Select(k => k.Division).ToList();
        return new Report(
            $"{title}: who was responsible for each vote",
            [
                counted.Count == 0
                    ? "The record gives no vote's result, so it cannot show who was responsible."
                    : Finding([
                        .. counted.Select(k =>
                            ($"the vote on {Figures.Day(k.Division.Date)} ({k.Division.Body}: {k.Division.Question})", k.Answerability!)
                        ),
                    ]),
                $"The record has {Writing.Count(divisions.Count, "vote")}, {counted.Count} with a result. It gives no names, so the answer holds for each voter on the winning side.",
            ],
            [
                new(
                    "divisions",
                    "The votes",
                    [
                        new Table(
                            $"Degree of responsibility of each voter on the winning side. Needed to pass: {rule}, unless the record says otherwise.",
                            [
                                new("date"),
                                new("body"),
                                new("question"),
                                new("for", true),
                                new("against", true),
                                new("needed", true),
                                new("others who must switch", true),
                                new("degree of responsibility", true),
                                new("confidence"),
                            ],
                            [
                                .. counted.Select(k =>
                                {
                                    var winner = k.Answerability!.Voters.MaxBy(v => v.Responsibility)!;
                                    return Cell.Row(
                                        DateText.Iso(k.Division.Date),
                                        k.Division.Body,
                                        k.Division.Question,
                                        Figures.Count(k.Answerability.For),
                                        Figures.Count(k.Answerability.Against),
                                        Figures.Count(k.Answerability.Needed),
                                        winner.Changes is { } c ? Figures.Count(c) : "-",
                                        Degree(winner.Responsibility),
                                        k.Division.Confidence
                                    );
                                }),
                            ]
                        ),
                        new Paragraph(Limits),
                    ]
                ),
                .. silent.Count == 0
                    ? ImmutableArray<Section>.Empty
                    :
                    [
                        new(
                            "silent",
                            "Votes without a recorded result",
                            [new Items([.. silent.Select(d => $"{Short(d)}{(d.Note.Length > 0 ? $" ({d.Note})" : "")}")])]
                        ),
                    ],
            ],
            Close(frame)
        );
    }

    /// <summary>One division of a record.</summary>
    public static Report OfRecorded(RecordedDivision division, Func<int, int> needed, string rule, Frame frame)
    {
        var verdict = division.Answerability(needed);
        return new Report(
            $"{DateText.Iso(division.Date)}, {division.Body}: {division.Question}",
            [
                verdict is null
                    ? $"The record does not give the full result{(division.Note.Length > 0 ? $": {division.Note}" : "")}. So nothing can be said about responsibility."
                    : $"{Finding(verdict)} {Count(verdict)}",
                .. division.Needed is null && verdict is not null
                    ? [$"The record does not say how many votes were needed. Apparat assumes {rule}."]
                    : Array.Empty<string>(),
            ],
            [
                .. verdict is null
                    ? ImmutableArray<Section>.Empty
                    : [Voters(verdict), Passports.Section([PassportOf(Short(division), verdict)])],
                new(
                    "record",
                    "The record",
                    [
                        new Items([
                            .. division.Note.Length > 0 ? [division.Note] : Array.Empty<string>(),
                            .. division.Abstained is { } a
                                ? [$"{Figures.Count(a)} abstained; they do not count as voting."]
                                : Array.Empty<string>(),
                            $"Source: {division.Source} (confidence: {division.Confidence}).",
                        ]),
                    ]
                ),
            ],
            Close(frame)
        );
    }

    /// <summary>All divisions of a simulated run.</summary>
    public static Report OfHistory(string title, int run, IReadOnlyList<SimulatedDivision> divisions, Frame frame) =>
        new Report(
            $"{title}: who was responsible for each vote of run {run}",
            [
                divisions.Count == 0
                    ? "There was no vote in this run."
                    : $"{Finding([.. divisions.Select(d => ($"vote {d.Number}", d.Answerability))])} To see one in detail, add --division and its number.",
            ],
            [
                new(
                    "divisions",
                    "The votes",
                    [
                        new Table(
                            "The votes, with how likely each motion was to pass (%) and the degree of responsibility of each voter on the winning side",
                            [
                                new("no.", true),
                                new("month"),
                                new("what"),
                                new("chance to pass", true),
                                new("degree of responsibility", true),
                            ],
                            [
                                .. divisions.Select(d =>
                                    Cell.Row(
                                        Figures.Count(d.Number),
                                        Figures.Month(d.Day),
                                        d.Text,
                                        (100 * d.Forecast).ToString("0", CultureInfo.InvariantCulture),
                                        Degree(d.Answerability.Most)
                                    )
                                ),
                            ]
                        ),
                        new Paragraph(Limits),
                    ]
                ),
            ],
            Close(frame)
        );

    /// <summary>One division of a simulated run.</summary>
    public static Report OfSimulated(int run, SimulatedDivision division, Frame frame) =>
        new Report(
            $"Run {run}, vote {division.Number}, {Figures.Month(division.Day)}",
            [Finding(division.Answerability), division.Text],
            [Voters(division.Answerability), Passports.Section([PassportOf(division.Text, division.Answerability)])],
            Close(frame)
        );

    private static Section Voters(Answerability verdict)
    {
        var lines = verdict.Voters.OrderByDescending(v => v.Responsibility).ThenBy(v => v.Group.Yes != verdict.IsCarried).ToList();
        // Unnamed people who voted alike share a row.
        var told = lines
            .GroupBy(v => (v.Group.CommonName ?? v.Group.Name, v.Group.Yes, v.Group.Weight))
            .Select(g => (First: g.First(), Name: g.Key.Item1, Count: g.Sum(v => v.Group.Count)))
            .ToList();
        return new(
            "voters",
            "The voters",
            [
                new Table(
                    "How far each voter is responsible for the result",
                    [
                        new("voter"),
                        new("number", true),
                        new("vote"),
                        new("others who must switch", true),
                        new("degree", true),
                        new("a cause? (2005 definition)"),
                        new("a cause? (2015 definition)"),
                    ],
                    [
                        .. told.Take(MostLines)
                            .Select(t =>
                                Cell.Row(
                                    t.Name,
                                    Figures.Count(t.Count),
                                    t.First.Group.Yes ? "yes" : "no",
                                    t.First.Changes is { } k ? Figures.Count(k) : "-",
                                    Degree(t.First.Responsibility),
                                    t.First.IsCause2005 ? "yes" : "no",
                                    t.First.SmallestCause switch
                                    {
                                        null => "no",
                                        1 => "yes, alone",
                                        var n => $"only together with {Figures.Count(n.Value - 1)} others",
                                    }
                                )
                            ),
                    ]
                ),
                .. told.Count > MostLines
                    ? [new Paragraph($"There are {told.Count - MostLines} more. To see them all, add --json.")]
                    : Array.Empty<ReportBlock>(),
                new Paragraph(Limits),
            ]
        );
    }

    /// <summary>The exact terms of the question of who was responsible for a vote.</summary>
    public static Passport PassportOf(string division, Answerability verdict) =>
        Passport.OfVote(division, verdict.IsCarried, verdict.Needed);

    private static string Finding(IReadOnlyList<(string Which, Answerability Verdict)> votes)
    {
        var (which, closest) = votes.MaxBy(v => v.Verdict.Most);
        if (votes.Count == 1)
            return $"{Finding(closest)} That is {which}.";
        if (closest.Most >= 1)
            return $"A single voter could have changed the result in {votes.Count(v => v.Verdict.Most >= 1)} of these {votes.Count} votes.";
        var none = $"No single voter could have changed the result in any of these {votes.Count} votes.";
        return closest.Most > 0 ? $"{none} At least {Switchers(closest)} would have had to change sides, as in {which}." : none;
    }

    private static string Finding(Answerability verdict) =>
        verdict.Voters.Where(v => v.Responsibility >= 1).Sum(v => v.Group.Count) switch
        {
            1 => "One voter could have changed the result alone, and so is fully responsible for it.",
            > 1 and var count =>
                $"Any one of {Figures.Count(count)} voters could have changed the result alone, so each is fully responsible for it.",
            _ when verdict.Most > 0 => $"No single voter decided this vote: at least {Switchers(verdict)} would have had to change sides.",
            _ => "No voter is responsible: the result would have been the same however they had voted.",
        };

    // A degree of 1/n means that this voter and n - 1 others must switch.
    private static string Switchers(Answerability verdict) => Figures.Count((long)Math.Round(1 / verdict.Most));

    private static string Count(Answerability v) =>
        $"It was {(v.IsCarried ? "carried" : "lost")} {Figures.Count(v.For)} to {Figures.Count(v.Against)}, with {Figures.Count(v.Needed)} needed.";

    /// <summary>A degree as the fraction it is: <c>1/6</c>.</summary>
    private static string Degree(double degree) =>
        degree <= 0 ? "0"
        : degree >= 1 ? "1"
        : $"1/{Figures.Count((long)Math.Round(1 / degree))}";

    private static string Short(RecordedDivision d) => $"{DateText.Iso(d.Date)}, {d.Body}: {d.Question}";

    private static ImmutableArray<string> Close(Frame frame) => [$"To repeat this: {frame.Command}", frame.Program];
}
