namespace Apparat.Studies;

/// <summary>How it was done: the road from charter to answer, the parameters with their sources, what each answer cost.</summary>
internal static class MethodSection
{
    public static Section Of(ExplanationWording t) => new("method", "How it was done", [.. Blocks(t)]);

    private static IEnumerable<ReportBlock> Blocks(ExplanationWording t)
    {
        var s = t.Answer.Scenario;
        yield return new Paragraph(
            $"Apparat simulated the rules, the people and the dated events {s.Calendar.Step.Unit} by {s.Calendar.Step.Unit} from {Figures.Day(s.Calendar.From)} to {Figures.Day(s.Calendar.Until)}, many times over. Each run draws its inputs from {(t.Answer.IsCalibrated ? "the fitted sample" : "their assumed ranges")}. Two versions of the rules use the same random draws, so they differ only by the change and its consequences. Ranges are 95% intervals: Wilson's for percentages, normal ones for differences and averages."
        );
        yield return new Table(
            t.Frame.Companions is null
                ? "How many runs each answer used (answers share runs, so these do not add up)"
                : "How many runs each answer used (the first answers share runs, so these do not add up; the others list only their extra runs)",
            [new("answer"), new("versions", true), new("runs", true)],
            [
                .. t
                    .Answer.Costs.Concat(t.Frame.Companions?.Costs ?? [])
                    .Select(c => Cell.Row(c.Answer, Figures.Count(c.Worlds), Figures.Count(c.Histories))),
            ]
        );
        var all = s.Parameters.ToList();
        var parameters = all.Where(p => s.PriorOf(p) is not Fixed { Value: 1 }).ToList();
        if (parameters.Count > 0)
            yield return new Folded(
                $"The {parameters.Count} inputs, their assumed ranges and sources{(all.Count > parameters.Count ? $" ({all.Count - parameters.Count} more rules are always followed)" : "")}",
                [
                    new Table(
                        "Assumed ranges (priors), chosen before looking at the case. Set your own with --set NAME=VALUE.",
                        [new("name"), new("meaning"), new("assumed range"), new("unit"), new("source")],
                        [
                            .. parameters.Select(p =>
                                Cell.Row(
                                    p.Name,
                                    InText.Meaning(s, p),
                                    s.PriorOf(p).Notation,
                                    p.Unit,
                                    s.Settings.TryGetValue(p.Name, out var setting) && !setting.Source.Keys.IsEmpty
                                        ? string.Join(", ", setting.Source.Keys)
                                        : p.Source
                                )
                            ),
                        ]
                    ),
                ]
            );
    }
}
