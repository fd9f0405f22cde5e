namespace Apparat.Studies;

/// <summary>What rules, people, events and chance contribute to the outcome.</summary>
internal static class FactorSharesSection
{
    private const int MostPairs = 6;

    public static Section Of(ExplanationWording t) => new("shares", "What each factor contributes", [.. Blocks(t)]);

    /// <summary>The shares as a chart; families and parts in the order of the bar.</summary>
    public static Attribution Chart(Shares s) =>
        new(
            [.. Families(s)],
            [
                new Part("Happens anyway", PartKind.Baseline, s.Baseline.Value),
                .. s.Factors.Select(f => new Part(Writing.Capital(f.Name), ExplanationWording.KindOf(f, s), f.Value)).OrderBy(p => p.Kind),
                new Part("Chance", PartKind.Luck, s.Luck.Value),
            ]
        )
        {
            Title =
                $"What each factor contributes to the outcome (adds up to 100%; each removed factor takes its {(s.Reference == 0 ? "first" : "second")} replacement)",
            Alt =
                $"One bar. {string.Join(", ", Families(s).Select(f => $"{f.Name} {Figures.Percent(f.Value)}"))}. Below it a dot with its interval for each part.",
        };

    private static IEnumerable<Part> Families(Shares s) =>
        new[] { new Part("Happens anyway", PartKind.Baseline, s.Baseline.Value) }
            .Concat(s.Kinds.Select(k => new Part(Writing.Capital(k.Name), ExplanationWording.KindOf(k, s), k.Value)).OrderBy(p => p.Kind))
            .Append(new Part("Chance", PartKind.Luck, s.Luck.Value));

    private static IEnumerable<ReportBlock> Blocks(ExplanationWording t)
    {
        var a = t.Answer;
        if (a.Shares.IsEmpty)
        {
            yield return new Paragraph("The scenario names no factors.");
            yield break;
        }
        yield return new Paragraph(
            "The outcome is divided into parts that add up to 100%. \"Happens anyway\" is how often it happens with every named factor removed. Each factor then adds its contribution, and chance is the rest. Rules, people and events are divided first and then split into their factors, so an office does not gain weight by having more clauses. A number below 0 means that the factor worked against the outcome (Owen values, an extension of Shapley values)."
        );
        foreach (var s in a.Shares)
        {
            yield return Chart(s);
            yield return new Paragraph(
                (s.OfOffice is { } office ? $"The powers of the office together contribute {Figures.Percent(office.Value)}. " : "")
                    + (
                        s.Counted > s.Runs
                            ? $"Chance is measured on {Figures.Count(s.Counted)} runs with the current rules. Apparat studied {Figures.Count(s.Runs)} of them closely, adding the factors in one order and then in reverse: "
                            : $"Apparat studied {Figures.Count(s.Runs)} runs closely, {(s.Exact ? "with every combination of the factors" : "adding the factors in one order and then in reverse")}: "
                    )
                    + $"{Figures.Count(s.Histories)} runs in all.{(s.Counted > s.Runs ? " It picked more runs with the outcome than a random sample would, and weighted them to make up for it." : "")}"
            );
        }
        var tables = a.Shares.Select(Pairs).OfType<Table>().ToImmutableArray();
        if (!tables.IsEmpty)
            yield return new Folded("Which factors need each other, and which can replace each other", [.. tables]);
    }

    private static Table? Pairs(Shares shares)
    {
        var strongest = shares
            .Interactions.Where(x => x.Index.IsDefined)
            .OrderByDescending(x => Math.Abs(x.Index.Value))
            .Take(MostPairs)
            .ToList();
        return strongest.Count == 0
            ? null
            : new(
                $"The strongest pairs, {(shares.Reference == 0 ? "first" : "second")} replacements (percentage points, Shapley interaction index). Below 0, one can replace the other. Above 0, they need each other.",
                [new("first"), new("second"), new("index", true), new("meaning")],
                [.. strongest.Select(x => Cell.Row(Writing.Capital(x.First), x.Second, x.Index, x.Word))]
            );
    }
}
