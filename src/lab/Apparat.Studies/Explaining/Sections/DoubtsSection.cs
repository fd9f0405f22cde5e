namespace Apparat.Studies;

/// <summary>The cautions to read before any number: each kind once, the most serious first.</summary>
internal static class DoubtsSection
{
    private const int Gravest = 3;
    private const int Instances = 4;

    public static Section Of(ExplanationWording t) => new("doubts", "Before you read the numbers", [.. Blocks(t)]);

    // What is true of the accounts' model alone is said to be of it.
    private static IEnumerable<Warning> All(ExplanationWording t)
    {
        var own = t.Answer.Cautions.Concat(t.Frame.Companions?.Cautions ?? []).ToList();
        var said = own.Select(w => w.What).ToHashSet();
        return own.Concat(
            (t.Frame.Companions?.CautionsOfAccounts ?? [])
                .Where(w => !said.Contains(w.What))
                .Select(w => w with { What = $"{w.What} (This concerns the full model, which the interpretations use.)" })
        );
    }

    private static IEnumerable<ReportBlock> Blocks(ExplanationWording t)
    {
        ImmutableArray<Callout> cautions = [.. CautionsSection.ByKind(All(t).Where(w => !t.Answer.Scope.Contains(w.What)), Instances)];
        foreach (var caution in cautions.Take(Gravest))
            yield return caution;
        yield return new Callout(
            CalloutKind.Prior,
            $"All figures come from {Figures.Count(t.Answer.Histories + (t.Frame.Companions?.Histories ?? 0))} simulated runs. \"26% (21 to 30%)\" means 26% of those runs. The range is a 95% confidence interval for the model's own value, not for real history.",
            $"The main outcome: {t.Happens} on the last day.{(NamesTheOffice(t) ? $" It mentions {t.Office} itself, so part of the answer is true by definition." : "")}"
        );
        if (!t.Answer.Scope.IsEmpty)
            yield return new Callout(CalloutKind.Scope, string.Join(" ", t.Answer.Scope));
        if (cautions.Length > Gravest)
            yield return new Folded(
                $"{cautions.Length - Gravest} more cautions",
                [new Items([.. cautions.Skip(Gravest).Select(c => $"{c.Text} {c.More}")])],
                Printed: true
            );
        if (!t.Answer.Notes.IsEmpty)
            yield return new Folded(
                "What the sources say about the office, and what they leave open",
                [new Items(t.Answer.Notes)],
                Printed: true
            );
    }

    private static bool NamesTheOffice(ExplanationWording t) => t.Answer.HeadlineText.Contains(t.Answer.Office);
}
