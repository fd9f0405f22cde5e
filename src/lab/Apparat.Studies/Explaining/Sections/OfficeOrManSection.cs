namespace Apparat.Studies;

/// <summary>Every contender in the office, with its powers and without.</summary>
internal static class OfficeOrManSection
{
    /// <summary>The columns of the matrix in plain words.</summary>
    public static readonly ImmutableArray<string> Columns =
    [
        "holds the office, with its powers",
        "holds the office, without them",
        "another holds it, with its powers",
    ];

    public static Section Of(ExplanationWording t) => new("man", "Office or person?", [.. Blocks(t)]);

    private static IEnumerable<ReportBlock> Blocks(ExplanationWording t)
    {
        var m = t.Answer.Matrix;
        var beside = t.Frame.Companions?.Substitution;
        yield return new Paragraph(
            $"Each contender in turn becomes {InText.The(m.Office)}. Nobody else moves, and nobody's qualities change. The table shows how often the contender in each row wins, that is, {t.SaidOf("the contender")}. If the first column is high for many, the office explains more than the person. If one row stands out in every column, the person explains more."
        );
        yield return new Matrix(
            Columns,
            [
                .. m.Rows.Select(r =>
                    (
                        r.Contender,
                        ImmutableArray.Create(r.InOfficeWithPowers, r.InOfficeWithout, r.AnotherInOffice),
                        r.Contender == t.Answer.Holder
                    )
                ),
                .. beside is null
                    ? []
                    : new (string, ImmutableArray<Estimate>, bool)[]
                    {
                        (beside.NewcomerName, [beside.Newcomer.Subject, beside.NewcomerWithout.Subject, Estimate.Undefined(0)], false),
                    },
            ]
        )
        {
            Title = $"How often each contender wins, by who holds the office (% of {Figures.Count(m.Runs)} runs)",
            Alt =
                $"A table of {m.Rows.Length} contenders by three ways of filling the office. {string.Join(" ", m.Rows.Select(r => $"{r.Contender}: {string.Join(", ", new[] { r.InOfficeWithPowers, r.InOfficeWithout, r.AnotherInOffice }.Select(Figures.Hundredths))}."))}",
        };
        if (beside is not null)
            yield return new Paragraph(SubstitutionReport.OfNewcomer(beside));
        yield return new Folded(
            "How often anyone wins, by who holds the office",
            [SubstitutionReport.Someone([.. m.Rows.Select((r, i) => (r.Contender, m.WithPowers[i], m.Without[i]))])]
        );
        yield return new Folded(
            "The table split into average, office, person and interaction",
            [
                new Paragraph(
                    "Each number in the table is the average, plus the effect of the column, plus the effect of the row, plus the interaction. The interaction is the extra effect of this person in this office."
                ),
                SubstitutionReport.Split(m, "Effects (percentage points)", "average of the table"),
            ]
        );
        if (beside is { Elsewhere.IsEmpty: false })
        {
            foreach (var block in SubstitutionReport.Elsewhere(beside, t.Words))
                yield return block;
        }
    }
}
