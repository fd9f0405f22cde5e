namespace Apparat.Studies;

/// <summary>What replaces each power and each factor when it is removed.</summary>
internal static class PowerReplacementsSection
{
    public static Section Of(ExplanationWording t) => new("worlds", "What was compared", [.. Blocks(t)]);

    private static IEnumerable<ReportBlock> Blocks(ExplanationWording t)
    {
        yield return new Paragraph(
            "When a clause is removed, something else applies. The first replacement is normally what the other rules would give. The second is a draw by lot or a stricter reading. If the answer differs between them, it depends on the replacement as much as on the office."
        );
        var references = t.Answer.References.ToDictionary(r => r.Subject, r => r.References);
        yield return new Table(
            "The powers of the office, and what replaces each",
            [new("power"), new("first replacement"), new("second replacement")],
            [
                .. t
                    .Answer.Powers.GroupBy(p => (Words: t.Frame.Provisions.GetValueOrDefault(p, p), First: Nth(p, 0), Second: Nth(p, 1)))
                    .Select(g => Cell.Row(string.Join("; ", t.Words(g)), g.Key.First, g.Key.Second)),
            ]
        );
        if (!t.Answer.Scenario.Factors.IsEmpty)
            yield return new Table(
                "The factors, and what replaces each",
                [new("factor"), new("type"), new("what is removed"), new("first replacement"), new("second replacement")],
                [
                    .. t.Answer.Scenario.Factors.Select(f =>
                        Cell.Row(
                            Writing.Capital(f.Name),
                            f.Kind.ToString().ToLowerInvariant(),
                            f.References[0].Change is Strike strike ? string.Join("; ", t.Words(strike.Provisions)) : "",
                            Replacement(t, f, 0),
                            Replacement(t, f, 1)
                        )
                    ),
                ]
            );

        string Nth(string subject, int i) => references.TryGetValue(subject, out var names) ? names.ElementAtOrDefault(i) ?? "" : "";
    }

    private static string Replacement(ExplanationWording t, Factor factor, int i)
    {
        if (i >= factor.References.Length)
            return "";
        var (name, change) = factor.References[i];
        if (change is not Strike strike)
            return change switch
            {
                ChangeEvent { LaterByMonths: { } months } => $"{months} months later",
                ChangeEvent => "it does not happen",
                SetParameter set when t.Answer.Scenario.Parameters.FirstOrDefault(p => p.Name == set.Parameter) is { } parameter =>
                    $"{parameter.Meaning} is {set.Prior.Notation} ({parameter.Name})",
                ChangeAlliances alliances => alliances.Name,
                ChangeQualities { Change.FromAnother: true } => "another contender's qualities",
                ChangeQualities => "the contenders' median qualities",
                _ => name,
            };
        var provisions = t.Answer.Scenario.Charter.Provisions.Where(p => strike.Provisions.Contains(p.Name));
        return string.Join(
            "; ",
            provisions.Select(p => p.Provision.Alternatives.ElementAtOrDefault(strike.Reference)?.Name).OfType<string>().Distinct()
        );
    }
}
