using System.Globalization;

namespace Apparat.History;

internal sealed class OfficeEffectByBeliefReport(OfficeEffectByBelief table)
{
    public const string Title = "What you would have to believe";

    public IEnumerable<BeliefVersion> WithPowers => table.Versions.Where(v => v.HasPowers);

    public ImmutableArray<string> Lead =>
        [
            Tally(),
            $"It depends on two things that the record does not show: how many supported {table.Holder} before the office, "
                + $"and how far members went along with whatever the leaders proposed (deference). {WorldWithoutPowers()}",
        ];

    public ImmutableArray<string> Limits =>
        [
            "The model replays the recorded seats and the leaders' sides, and forecasts how the other members vote. Runs count more if they come closer to the record.",
            $"Votes are counted for {table.Votes.Count(v => v.IsCounted)} of the {Writing.Count(table.Votes.Length, "motion")}; of the rest only the result is used. Motions that {table.Holder} lost or did not back are left out.",
            "Later members and alliances were partly the work of the office, but are kept as they were. So this tests each vote by itself. Do not add the verdicts up.",
            "Newcomers are taken to be grateful to the leaders behind the list. No source says so for each of them.",
            $"\"Decided\" and \"not needed\" require a chance above 90% or below 10% in every version whose fit is within {Number(OfficeEffectByBelief.CloseFit)} of the best. Fewer than {OfficeEffectByBelief.LeastRuns} effective runs give no verdict.",
        ];

    public static string Support(double? support) => support is { } share ? Percent(share) : "as assumed";

    /// <summary>By what it does to somebody who would otherwise toss a coin.</summary>
    public static string Deference(double logOdds) =>
        logOdds == 0 ? "none" : $"{Number(logOdds)} ({Percent(StableMath.Logistic(logOdds))} of the undecided)";

    /// <summary>The report, with one version in detail.</summary>
    public Report Of(BeliefVersion chosen) =>
        new(
            Title,
            Lead,
            [
                new("beliefs", $"{Title}: where each verdict turns", [.. table.Starts.Select((_, start) => Turns(start))]),
                new(
                    "beliefs-version",
                    $"With support {Support(chosen.Support)} and deference {Deference(chosen.Deference)}",
                    [new Paragraph(HowItFits(chosen)), .. table.Starts.Select((_, start) => Chances(chosen, start))]
                ),
                new("beliefs-fits", "How well each version fits the recorded votes", [Fits()]),
                new("beliefs-limits", "What this test cannot show", [new Items(Limits)]),
            ],
            []
        );

    public string HowItFits(BeliefVersion version) =>
        $"Its fit to the record is {Number(version.Fit)}, and the best is {Number(table.Versions.Max(v => v.Fit))}; differences below 1 mean little. "
        + $"The same beliefs without any powers fit with {Number(Powerless(version).Fit)}. "
        + $"Its {Figures.Count(table.Runs)} runs amount to {Figures.Count(version.EffectiveRuns)} effective ones{(version.HasEnoughRuns ? "" : ", too few for a verdict")}.";

    public Table Chances(BeliefVersion version, int start) =>
        new(
            $"If the powers end on {DateText.Said(table.Starts[start])} (unweighted figures in brackets)",
            [new("vote"), new("the motion fails", true), new("yes votes, 90% interval", true), new("needed", true)],
            [
                .. Later(start)
                    .Select(
                        ImmutableArray<Cell> (v) =>
                        {
                            var (weighted, even) = version.Without[start][v];
                            return
                            [
                                Name(v),
                                $"{Percent(weighted.Fails)} ({Percent(even.Fails)})",
                                $"{weighted.Low} to {weighted.High} ({even.Low} to {even.High})",
                                Figures.Count(table.Votes[v].Needed),
                            ];
                        }
                    ),
            ]
        );

    public Table Turns(int start)
    {
        var byDeference = WithPowers.GroupBy(v => v.Deference).ToList();
        return new(
            $"If the powers end on {DateText.Said(table.Starts[start])}: at which of the tried levels of earlier support does the motion probably fail?",
            [
                new("vote"),
                new("verdict"),
                .. byDeference.Select(d => new TableColumn(d.Key == 0 ? "no deference" : $"deference {Number(d.Key)}")),
            ],
            [
                .. Later(start)
                    .Select(
                        ImmutableArray<Cell> (v) =>
                            [Name(v), Word(table.Verdict(start, v)), .. byDeference.Select(d => new Cell(Turn([.. d], start, v)))]
                    ),
            ]
        );
    }

    private static string Turn(List<BeliefVersion> bySupport, int start, int vote)
    {
        var known = bySupport.FindAll(v => v.HasEnoughRuns);
        var failing = known.FindAll(v => v.Fails(start, vote) > 0.5);
        var says =
            failing.Count == 0 ? "never"
            : failing.Count == known.Count ? "always"
            : failing is [{ Support: null }] ? "only as assumed"
            : failing is [.., { Support: { } most }] && failing.SequenceEqual(known.Take(failing.Count)) ? $"up to {Percent(most)}"
            : string.Join(", ", failing.Select(v => Support(v.Support)));
        return known.Count == 0 ? Word(BeliefVerdict.TooFewRuns)
            : known.Count < bySupport.Count ? $"{says}?"
            : says;
    }

    private static string Word(BeliefVerdict verdict) =>
        verdict switch
        {
            BeliefVerdict.Decided => "decided",
            BeliefVerdict.NotNeeded => "not needed",
            BeliefVerdict.CannotTell => "cannot tell",
            _ => "too few runs",
        };

    private static string Percent(double share) => Invariant($"{100 * share:0}%");

    private static string Number(double value) => value.ToString("0.#", CultureInfo.InvariantCulture);

    private Table Fits() =>
        new(
            $"The logarithm of the average likelihood: higher is better. In brackets, the effective runs out of {Figures.Count(table.Runs)}. A \"?\" above means that some had too few.",
            [new("support before the office"), new("deference"), new("with the powers", true), new("without any", true)],
            [.. WithPowers.Select(ImmutableArray<Cell> (v) => [Support(v.Support), Deference(v.Deference), Fit(v), Fit(Powerless(v))])]
        );

    private static string Fit(BeliefVersion v) => Invariant($"{v.Fit:0.0} ({v.EffectiveRuns:N0})");

    private BeliefVersion Powerless(BeliefVersion like) =>
        table.Versions.First(v => !v.HasPowers && v.Support == like.Support && v.Deference == like.Deference);

    private IEnumerable<int> Later(int start) =>
        Enumerable.Range(0, table.Votes.Length).Where(v => table.Votes[v].Date >= table.Starts[start]);

    private string Name(int vote) => $"{Figures.Month(table.Votes[vote].Date)} {table.Votes[vote].Title}";

    private string Tally()
    {
        var verdicts = Later(0).CountBy(v => table.Verdict(0, v)).OrderBy(v => v.Key);
        return string.Join(
            ' ',
            verdicts.Select(
                (v, i) => Says(v.Key, i == 0 ? $"{Votes(v.Value)} without the powers of the office" : Writing.Count(v.Value, "other"))
            )
        );

        string Votes(int count) =>
            count < table.Votes.Length ? $"{count} of these {table.Votes.Length} votes"
            : count == 1 ? "this vote"
            : $"these {count} votes";

        string Says(BeliefVerdict verdict, string votes) =>
            verdict switch
            {
                BeliefVerdict.Decided => $"In the model, {table.Holder} would have lost {votes}.",
                BeliefVerdict.NotNeeded => $"In the model, {table.Holder} would still have won {votes}.",
                BeliefVerdict.CannotTell => $"The model cannot tell how {table.Holder} would have done in {votes}.",
                _ => $"Too few runs match the record to say how {table.Holder} would have done in {votes}.",
            };
    }

    private string WorldWithoutPowers()
    {
        var best = table.Versions.Where(v => !v.HasPowers).MaxBy(v => v.Fit)!;
        return table.Fitting().Contains(best)
            ? "The recorded votes do not rule out that the office had no powers at all."
            : "An office with no powers at all fits the recorded votes clearly worse.";
    }
}
