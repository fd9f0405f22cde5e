using System.Globalization;

namespace Apparat.Linting;

/// <summary>Builds the finding for a selection loop: its strength, the seats needed for control, and the smallest fix.</summary>
internal static class LoopFindingBuilder
{
    private const int Shown = 4;
    private const int MostCircles = 100;
    private const long MostWork = 100_000_000;

    /// <summary>The finding on the circles among some nodes.</summary>
    public static Finding Of(
        LintRule rule,
        LintContext charter,
        IReadOnlySet<int> nodes,
        IReadOnlyList<InfluenceEdge> edges,
        string message
    )
    {
        if (charter.Only is { } only)
            return Sketch(rule, charter, nodes, message, only);
        // Of nodes with the same gain, one with an office of its own, or the smallest, since a captor starts from one seat.
        var hub = nodes
            .OrderByDescending(n => Math.Round(charter.Gains.AtMeans(n), 9))
            .ThenByDescending(n => charter.Graph.Nodes[n].Organs.Length)
            .ThenBy(n => charter.Graph.Nodes[n].Organs.Min(o => charter.Charter[o].Voters))
            .ThenBy(n => n)
            .First();
        var gain = charter.Gains.Of(hub);
        var cost = charter.CostOf(nodes);
        var circles = charter.Graph.CirclesOf(edges, MostCircles);
        var names = circles.OrderByDescending(c => c.Length).SelectMany(c => c.Steps).Select(s => s.Provision).Distinct().ToList();
        var evidence = charter.Said(names);
        // Among equally small fixes, prefer the one after which control takes the most seats.
        var cut = CircleCut.Of(charter.Graph, edges).OrderByDescending(c => SeatsWithout(charter, nodes, c.ToHashSet())).FirstOrDefault();
        var cure = cut.IsDefaultOrEmpty ? null : Cure(charter, nodes, hub, gain.AtMeans, cost, [.. cut]);
        return new Finding
        {
            Rule = rule,
            Severity = SeverityOf(rule, gain.AtMeans),
            Message = message,
            Organs = [.. nodes.Select(n => charter.Graph.Nodes[n].Name)],
            Evidence = evidence,
            Circles = [.. circles.Select(c => c.Steps.Select(s => names.IndexOf(s.Provision)).ToImmutableArray())],
            Measured = $"control takes {Seats(cost)}, loop strength {Range(gain)}",
            Notes = [.. Notes(charter, nodes, hub, gain.AtMeans, cost, circles, names, cure)],
            Story = InsiderStory.Of(charter, cost),
            Cure = cure is not null && MakesEasier(charter, nodes, cost, cut) ? null : cure,
            Measures = Measures(Robustness.Of(charter, nodes, hub), gain, BodyTimes.Of(charter, nodes, hub), nodes.Count > 1),
        };
    }

    private static Finding Sketch(LintRule rule, LintContext charter, IReadOnlySet<int> nodes, string message, IReadOnlySet<string> only)
    {
        var measures = ImmutableSortedDictionary<string, double>.Empty;
        if (only.Contains("loop_gain"))
            measures = measures.SetItem("loop_gain", nodes.Max(charter.Gains.AtMeans));
        if (only.Contains("capture_cost") && charter.CostOf(nodes).Size is { } size)
            measures = measures.SetItem("capture_cost", size);
        return new Finding
        {
            Rule = rule,
            Severity = SeverityOf(rule, nodes.Max(charter.Gains.AtMeans)),
            Message = message,
            Organs = [.. nodes.Select(n => charter.Graph.Nodes[n].Name)],
            Evidence = [],
            Measures = measures,
        };
    }

    // An error if the question "who chose the chooser?" comes back more likely than not.
    private static Severity SeverityOf(LintRule rule, double gain) => gain > 0.5 ? Severity.Error : rule.Severity;

    public static string Seats(CaptureSets cost) =>
        cost.Size is not { } size ? "none"
        : cost.IsExact || cost.AtLeast == size ? Writing.Count(size, "seat")
        : $"{cost.AtLeast} to {size} seats";

    private static string Range(LoopGainRange gain) =>
        gain.High - gain.Low < 0.005
            ? Invariant($"{gain.AtMeans:0.00}")
            : Invariant($"{gain.AtMeans:0.00} ({gain.Low:0.00} to {gain.High:0.00})");

    private static IEnumerable<string> Notes(
        LintContext charter,
        IReadOnlySet<int> nodes,
        int hub,
        double gain,
        CaptureSets cost,
        ImmutableArray<Circle> circles,
        List<string> names,
        Strikeout? cure
    )
    {
        if (circles.Length > 1)
        {
            var shown = circles.OrderBy(c => c.Length).Take(Shown).Select(c => string.Join(" then ", c.Steps.Select(s => s.Provision)));
            yield return $"{(circles.Length < MostCircles ? "" : "At least ")}{Number(circles.Length)} selection loops run through these clauses: {string.Join("; ", shown)}{(circles.Length > Shown ? "; and others" : "")}.";
        }
        if (cost.AtLeast < cost.Size)
            yield return $"Apparat cut the search for the fewest seats short. It found that {Writing.Count(cost.Size.Value, "seat")} are enough, but fewer may do.";
        yield return cure?.Effect ?? "Removing any six clauses would still leave a selection loop.";
        // Where hundreds choose one another, or only some of the circles are known, no single provision is worth telling.
        if (circles.Length == MostCircles || names.Count * charter.Gains.WorkOf(hub) > MostWork)
            names = [];
        // The strongest single strike, where it does not cut all.
        if (cure is not { Strike.Length: 1 })
        {
            // Among removals that leave the same loop strength, prefer the one after which control takes the most seats.
            var best = names.GroupBy(n => Math.Round(GainWithout(charter, hub, [n]), 9)).MinBy(g => g.Key);
            if (best is not null && best.Key < gain - 0.005)
            {
                var strike = best.MaxBy(n => SeatsWithout(charter, nodes, [n]))!;
                yield return $"With only clause {strike} removed, {Change(charter, nodes, gain, best.Key, cost, [strike])}.";
            }
        }
        var steepest = ShareEffects.Of(charter.Graph, hub, charter.Gains, charter.PriorOf, names).FirstOrDefault(e => e.Slope > 0.005);
        if (steepest.Provision is { } most && names.Count > 1)
        {
            // Not a tenth of the slope: near a closed circle that is steeper than the gain can fall.
            var less = gain - charter.Gains.With(hub, [most], share => Math.Max(0, share - 0.1));
            yield return Invariant(
                $"The loop depends most on clause {most}. If it is followed 10 percentage points less often, loop strength falls by {less:0.00}."
            );
        }
        if (BodyTimes.Of(charter, nodes, hub) is { } times)
            yield return times.Text;
        if (nodes.Count > 1)
        {
            var months = CaptureTime.Months(charter.Gains.Matrix, ImmutableHashSet.Create(hub), nodes, charter.Mean, charter.UsualTurnover);
            yield return months is { } m
                ? $"Starting with {charter.Graph.Nodes[hub].Name} alone, one group can have a majority in every body of the loop after {m} months on average."
                : $"Starting with {charter.Graph.Nodes[hub].Name} alone, one group would not have a majority in every body of the loop within 100 years.";
        }
    }

    // Where one search had to be given up, a hundred more would take minutes and decide nothing.
    private static int SeatsWithout(LintContext charter, IReadOnlySet<int> nodes, HashSet<string> struck) =>
        charter.CostOf(nodes).IsExact ? charter.CostOf(nodes, struck).Size ?? int.MaxValue : 0;

    private static Strikeout Cure(LintContext charter, IReadOnlySet<int> nodes, int hub, double gain, CaptureSets cost, HashSet<string> cut)
    {
        var list = cut.ToImmutableArray();
        var clauses = $"{(list.Length == 1 ? "clause" : "clauses")} {LintContext.And([.. list])}";
        var change = Change(charter, nodes, gain, GainWithout(charter, hub, cut), cost, cut);
        return new Strikeout(
            list,
            MakesEasier(charter, nodes, cost, list)
                ? $"Removing {clauses} is no fix: {change}."
                : $"Smallest fix: remove {clauses}. No selection loop is left: {change}."
        );
    }

    private static bool MakesEasier(LintContext charter, IReadOnlySet<int> nodes, CaptureSets cost, ImmutableArray<string> cut) =>
        charter.CostOf(nodes, cut.ToHashSet()).Size < cost.AtLeast;

    private static string Change(
        LintContext charter,
        IReadOnlySet<int> nodes,
        double gain,
        double after,
        CaptureSets cost,
        HashSet<string> struck
    )
    {
        var then = charter.CostOf(nodes, struck);
        var costs =
            then.Size is not { } size ? "and nobody inside can take control any more"
            : !cost.IsExact ? $"and control takes {Seats(then)}"
            : size == cost.Size ? $"but other clauses still give control with {Seats(then)}"
            : $"and control takes {Seats(then)} instead of {cost.Size}";
        return Invariant($"loop strength falls from {gain:0.00} to {after:0.00}, {costs}");
    }

    private static double GainWithout(LintContext charter, int hub, HashSet<string> struck) => charter.Gains.With(hub, struck, _ => 0);

    private static ImmutableSortedDictionary<string, double> Measures(
        Robustness robustness,
        LoopGainRange gain,
        BodyTimes? times,
        bool several
    )
    {
        var measures = ImmutableSortedDictionary.CreateBuilder<string, double>(StringComparer.Ordinal);
        measures["loop_gain"] = gain.AtMeans;
        measures["loop_gain_low"] = gain.Low;
        measures["loop_gain_high"] = gain.High;
        measures["outside_influence"] = robustness.OutsideInfluence;
        measures["root_paths"] = robustness.RootPaths;
        if (robustness.CaptureCost is { } cost)
        {
            measures["capture_cost"] = cost;
            measures["capture_cost_share"] = robustness.CostShare;
        }
        if (times?.ByTerms is { } terms)
            measures["months_by_terms"] = terms;
        if (times?.OneByOne is { } oneByOne)
            measures["months_one_by_one"] = oneByOne;
        if (times is not null && double.IsFinite(times.Refills))
            measures["refills_by_imitation"] = times.Refills;
        if (several && robustness.MonthsFromOneSeat is { } months)
            measures["months_from_one_seat"] = months;
        if (several)
            measures["recovery_in_5_years"] = robustness.Recovery;
        return measures.ToImmutable();
    }

    private static string Number(int n) =>
        n is >= 2 and <= 6 ? Writing.Capital(NumberWords.Of(n)) : n.ToString(CultureInfo.InvariantCulture);
}
