using System.Globalization;

namespace Apparat.Studies;

/// <summary>
/// Comparison details: the exact terms of a counterfactual, so that a reader can challenge it. They say what is changed and asked, what
/// replaces it, what stays the same, what the number estimates, how runs are paired and how to check it elsewhere.
/// </summary>
/// <param name="Comparison">Its name, the same as of the number it belongs to.</param>
/// <param name="Antecedent">What is supposed to be otherwise.</param>
/// <param name="Consequent">What is asked.</param>
/// <param name="Replacements">What stands in the place of what was taken away, one line each.</param>
/// <param name="Minimal">What stays the same.</param>
/// <param name="AlsoTrue">What else must be true with it.</param>
/// <param name="Estimand">What the number estimates.</param>
/// <param name="Coupling">How the runs of the two versions are paired.</param>
/// <param name="Checkable">What it predicts that could be checked in other places or years; nothing if no measure differs.</param>
public sealed record Passport(
    string Comparison,
    string Antecedent,
    string Consequent,
    ImmutableArray<string> Replacements,
    string Minimal,
    ImmutableArray<string> AlsoTrue,
    string Estimand,
    string Coupling,
    ImmutableArray<string> Checkable
)
{
    private const int MostChecks = 3;

    /// <summary>Whether the change is made in the first version, and not in the second as it mostly is.</summary>
    public bool IsInFirst { get; init; }

    /// <summary>The passport of a comparison that was simulated.</summary>
    /// <param name="consequent">What is asked, in words.</param>
    /// <param name="first">The version to compare with, usually the current rules.</param>
    /// <param name="second">The version in which something is otherwise.</param>
    /// <param name="ensembles">The runs, for what could be checked.</param>
    /// <param name="both">What is otherwise in both versions, in words; null to name every change.</param>
    internal static Passport Of(
        string name,
        string consequent,
        EnsemblePlan first,
        EnsemblePlan second,
        EnsembleSet ensembles,
        string? both = null
    )
    {
        var (a, b) = Rows.Paired(ensembles.Rows(first), ensembles.Rows(second));
        return Of(name, consequent, first, second, MeanDifference.All(first.Scenario, a, b), both);
    }

    /// <summary>The passport of a comparison.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="consequent">What is asked, in words.</param>
    /// <param name="first">One version.</param>
    /// <param name="second">The other; what is otherwise in one of them alone is what is supposed.</param>
    /// <param name="measures">Measures of both versions, for what could be checked; none if none were read.</param>
    /// <param name="both">What is otherwise in both versions, in words; null to name every change.</param>
    public static Passport Of(
        string name,
        string consequent,
        EnsemblePlan first,
        EnsemblePlan second,
        IEnumerable<MeanDifference> measures,
        string? both = null
    )
    {
        ArgumentNullException.ThrowIfNull(first);
        ArgumentNullException.ThrowIfNull(second);
        var scenario = first.Scenario;
        // By what they say, as versions are known.
        var (one, other) = (Named(first), Named(second));
        var common = one.Where(c => other.ContainsKey(c.Key)).Select(c => c.Value).ToList();
        var given = one.Where(c => !other.ContainsKey(c.Key)).Select(c => c.Value).ToList();
        var taken = other.Where(c => !one.ContainsKey(c.Key)).Select(c => c.Value).ToList();
        var rewrites = given.Concat(taken).Select(c => ChangeDescription.Of(c, scenario)).ToList();
        var from = given.Concat(taken).OfType<Strike>().Select(s => s.From).FirstOrDefault(d => d is not null);
        both ??= common.Count == 0 ? "" : $"In both versions: {Told(common)}.";
        return new(
            name,
            (given.Count, taken.Count) switch
            {
                (0, 0) => "Nothing is changed.",
                (0, _) => $"The second version: {Told(taken)}.",
                (_, 0) => $"The first version: {Told(given)}.",
                _ => $"The first version: {Told(given)}. The second version: {Told(taken)}.",
            },
            $"How often is this true on {DateText.Iso(scenario.Calendar.Until)}: {consequent}?",
            [.. rewrites.SelectMany(r => r.Replaces).Distinct()],
            string.Join(" ", rewrites.Select(r => r.Leaves).Distinct()),
            [
                .. both.Length == 0 ? Array.Empty<string>() : [both],
                .. rewrites.SelectMany(r => r.AlsoTrue).Distinct(),
                .. scenario.Events.Any(e => e.Kind == FactKind.Recorded)
                    ? ["Recorded decisions, such as the sizes of bodies and the dates of meetings, stay as they were."]
                    : Array.Empty<string>(),
            ],
            $"How often it is true in the first version minus how often in the second, averaged over all assumed ranges. {(first.World.ReplayUntil is { } day ? $"Until {DateText.Iso(day)} the seats are as recorded" : first.World.Continued is { } c ? $"Both versions continue run {c.Run} from {DateText.Iso(c.From)}" : from is { } later ? $"The versions differ from {DateText.Iso(later)} on" : "The versions differ from the first day")}. Runs need not resemble real history.",
            "Both versions use the same random draw for the same decision by the same person in the same month. Necessity and sufficiency depend on this pairing. Percentages, their differences and the bounds do not.",
            [.. Checks(measures, inFirst: taken.Count == 0 && given.Count > 0)]
        )
        {
            IsInFirst = taken.Count == 0 && given.Count > 0,
        };

        OrderedDictionary<string, Amendment> Named(EnsemblePlan plan) =>
            new(
                AmendmentListFlattener
                    .Flat(plan.Change)
                    .DistinctBy(c => c.Describe(scenario))
                    .Select(c => KeyValuePair.Create(c.Describe(scenario), c))
            );

        string Told(List<Amendment> changes) => string.Join(", ", changes.Select(c => c.InWords(scenario)));
    }

    /// <summary>The passport of a charter amended: what the charter itself would be, with no history simulated.</summary>
    /// <param name="finding">What is to be mended.</param>
    /// <param name="goal">What is to hold afterwards.</param>
    /// <param name="changes">The changes.</param>
    /// <param name="instead">What stands in the place of what is struck.</param>
    /// <param name="losers">Who loses a power by it.</param>
    /// <param name="candidates">How many changes were tried.</param>
    /// <param name="together">How many at once, in every combination.</param>
    public static Passport OfAmendment(
        string finding,
        string goal,
        ImmutableArray<string> changes,
        ImmutableArray<string> instead,
        ImmutableArray<string> losers,
        int candidates,
        int together
    ) =>
        new(
            finding,
            $"The changes: {string.Join("; ", changes)}.",
            $"Is this true afterwards: {goal}?",
            instead.IsEmpty ? changes : instead,
            Invariant(
                $"Only these clauses change. Apparat tried {candidates} changes{(together > 1 ? $", in every combination of up to {together}," : "")} and found nothing smaller that works."
            ),
            losers.IsEmpty ? ["Nobody loses power."] : [$"Who loses power: {string.Join(", ", losers)}."],
            "What the rules make possible before and after the amendment, not how often it happens.",
            "None: Apparat compares the rules without simulating them.",
            ["apparat compare --with this amendment shows its effect on an outcome."]
        );

    /// <summary>The terms of the question of who was responsible for a vote. Nothing is simulated for it.</summary>
    /// <param name="name">Which vote.</param>
    /// <param name="carried">Whether the motion was carried.</param>
    /// <param name="needed">Votes that carry it.</param>
    public static Passport OfVote(string name, bool carried, int needed) =>
        new(
            name,
            "One voter votes the other way, together with as few others as it takes.",
            $"Would the motion still have been {(carried ? "carried" : "lost")}?",
            ["the opposite vote, for this voter and the others who must change"],
            "All other votes. \"Others who must switch\" is the smallest number that makes the difference.",
            [Invariant($"The motion still needs {needed} votes."), "Nobody changes their vote because others do."],
            "The degree of responsibility of one voter: 1/(1 + others who must switch). It is not a probability (Chockler and Halpern 2004).",
            "Nothing is simulated, so there are no random draws.",
            ["A list of who voted how would show who could have changed the result, not only how many."]
        );

    // Measures that differ most clearly: what the change would leave traces in, wherever it was made.
    private static IEnumerable<string> Checks(IEnumerable<MeanDifference> measures, bool inFirst) =>
        measures
            .Where(m => m.Change is { IsDefined: true, StandardError: > 0 } c && (c.Low > 0 || c.High < 0))
            .OrderByDescending(m => Math.Abs(m.Change.Value / m.Change.StandardError))
            .Take(MostChecks)
            .Select(m =>
                $"{(m.Body.Length > 0 ? $"{m.Body}: " : "")}{m.Meaning} ({(m.Subject.Length > 0 ? $"{m.Subject}, " : "")}at the end): {Two(m.First.Value, m.Second.Value)}, so it should be {(m.Change.Value > 0 == inFirst ? "higher" : "lower")} wherever this change applies."
            );

    // As many digits as it takes to see that they differ.
    private static string Two(double first, double second)
    {
        var form =
            first.ToString("0.00", CultureInfo.InvariantCulture) == second.ToString("0.00", CultureInfo.InvariantCulture)
                ? "0.0000"
                : "0.00";
        return $"{first.ToString(form, CultureInfo.InvariantCulture)} in the first version, {second.ToString(form, CultureInfo.InvariantCulture)} in the second";
    }

    // One amendment as a rewrite of the model: what it puts in, what it leaves, what follows with it.
    private sealed record ChangeDescription(ImmutableArray<string> Replaces, string Leaves, ImmutableArray<string> AlsoTrue)
    {
        public static ChangeDescription Of(Amendment change, Scenario s) =>
            change switch
            {
                Strike strike => new(
                    [.. strike.Provisions.Select(p => $"{p}: {ReferenceOf(s, p, strike.Reference)}")],
                    "Title, seat, rank, people and all other rules.",
                    [
                        "The people who held these powers keep their posts without them, and everyone knows this when they vote.",
                        .. strike.From is { } day ? [$"What the powers did before {DateText.Iso(day)} stays done."] : Array.Empty<string>(),
                    ]
                ),
                ChangeHolder { Change: var c } => new(
                    [
                        c.OneOf.IsEmpty
                            ? $"{s.Charter[c.Office].Name}: nobody"
                            : $"{s.Charter[c.Office].Name}: {string.Join(" or ", c.OneOf.Select(p => s[p].Name))}{(c.OneOf.Length > 1 ? ", mixed evenly" : "")}",
                    ],
                    "Everyone's qualities, loyalties and other seats.",
                    ["The earlier holder keeps their other seats.", "Later holders are chosen by the rules, as always."]
                ),
                SeatNewcomer n => new(
                    [$"{s.Charter[n.Office].Name}: {SeatNewcomer.Of(s).Name}"],
                    "Everyone's qualities, loyalties and other seats. One person is added.",
                    ["There is one more contender."]
                ),
                SetParameter set => new(
                    [
                        $"{set.Parameter}: {set.Prior.Notation} instead of {(s.Parameters.FirstOrDefault(p => p.Name == set.Parameter) is { } p ? s.PriorOf(p).Notation : "its assumed range")}",
                    ],
                    "All other numbers.",
                    []
                ),
                ChangeEvent e => new(
                    [e.LaterByMonths is { } months ? $"{e.Event}: {months} months later" : $"{e.Event}: did not happen"],
                    "Everything before the day of this event.",
                    ["Other dated events stay on their dates."]
                ),
                ChangeQualities { Change: var q } => new(
                    [
                        $"{s[q.Person].Name}: {(q.FromAnother ? "the qualities of another contender, mixed evenly" : "each quality at the contenders' median")}",
                    ],
                    "Seats, loyalties and powers stay with the person.",
                    []
                ),
                ChangeFirstTies => new([change.Describe(s)], "Everything but the loyalties from before the first day.", []),
                ChangeBehaviour or ChangeAlliances => new(
                    [change.Describe(s)],
                    "The written rules, the people and all numbers. Only one rule of behaviour in the model changes.",
                    []
                ),
                AddEvent or Intervention or OmitDeed => new(
                    [change.Describe(s)],
                    "Everything before that day.",
                    ["Everyone else reacts as they do in the model."]
                ),
                OpenPool => new([change.Describe(s)], "Who chooses, and how. Only the people who can be chosen change.", []),
                KeepFirstSizes or KeepSizesFrom => new(
                    [change.Describe(s)],
                    "Powers, people and loyalties. Only the sizes of bodies and their meeting dates change.",
                    []
                ),
                _ => new([change.Describe(s)], "Everything else.", []),
            };

        private static string ReferenceOf(Scenario s, string provision, int reference) =>
            s.Charter.Provisions.FirstOrDefault(p => p.Name == provision).Provision?.Alternatives.ElementAtOrDefault(reference)?.Name
            ?? "no replacement";
    }
}
