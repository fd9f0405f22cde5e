namespace Apparat.Studies;

/// <summary>Free runs as wins, stalemates and defeats, with control of the deciding body next to them.</summary>
internal static class EndingsSection
{
    public static Section Of(ExplanationWording t)
    {
        var a = t.Answer;
        var body = a.Scenario.Charter[a.Scenario.Question!.DecisiveBody].NameInText;
        var hasControl = a.Endings.Any(e => e.With.Control is not null);
        var fall = a.Scenario.Outcomes.FirstOrDefault(o => o.Name == a.Scenario.Question.Fall);
        var table = new Table(
            $"% of runs, with 95% interval. Defeat: {(fall is null ? "" : $"{t.SaidOfOutcome(fall, a.Holder)}, or ")}a rival wins."
                + (hasControl ? $" Control: more than half of {body} supports {InText.Person(a.Holder)} at the end." : ""),
            [
                new(""),
                new("powers"),
                new("win", true),
                new("stalemate", true),
                new("defeat", true),
                .. hasControl ? [new("control", true)] : Array.Empty<TableColumn>(),
            ],
            [
                .. a
                    .Windows.Zip(a.Endings)
                    .Reverse()
                    .SelectMany(w => new[] { Row(w.First, "with", w.Second.With), Row(w.First, "without", w.Second.Without) }),
            ]
        );
        ReportBlock[] support = StartWording.UntestedSupport(a.Scenario) is { Length: > 0 } assumed
            ? [new Paragraph($"{assumed} To try that: apparat robustness.")]
            : [];
        return new("endings", "In a computer model: wins, stalemates and defeats", [table, .. support]);
    }

    private static ImmutableArray<Cell> Row(WindowAnswer window, string powers, RunEndings e) =>
        [
            PowersEffectByWindowSection.Name(window),
            powers,
            e.Wins,
            e.Stalemates,
            e.Defeats,
            .. e.Control is { } control ? [control] : Array.Empty<Cell>(),
        ];
}
