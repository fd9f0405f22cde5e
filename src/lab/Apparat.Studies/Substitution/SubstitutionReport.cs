namespace Apparat.Studies;

/// <summary>
/// The office-or-person report: who wins with whom in the office, the split into effects, and one person in other offices.
/// </summary>
internal static class SubstitutionReport
{
    /// <summary>The report of a substitution.</summary>
    public static Report Of(Substitution answer, Frame frame) =>
        new Report(
            answer.Title,
            [.. Lead(answer)],
            [
                new("man", "How often each contender wins, by who holds the office", [.. Matrix(answer)]),
                new("someone", "Does anyone win, and who?", [.. WhetherAndWho(answer)]),
                new(
                    "split",
                    "Office, person and their interaction",
                    [new Folded("How much each of them adds", [Split(answer.Matrix)], Printed: true)]
                ),
                .. answer.Elsewhere.IsEmpty
                    ? ImmutableArray<Section>.Empty
                    : [new("elsewhere", $"{answer.Man} in another office", [.. Elsewhere(answer)])],
                .. answer.Passports.IsEmpty ? ImmutableArray<Section>.Empty : [Passports.Section(answer.Passports)],
                .. CautionsSection.Of(answer.Cautions),
            ],
            [
                $"To repeat this: {frame.Command}",
                frame.Program,
                Invariant(
                    $"Seed {answer.Seed}; {answer.Worlds.Sum(w => w.Runs)} runs of {answer.Worlds.Length} versions; fingerprint {Fingerprint.Combine(answer.Worlds.Select(w => w.Fingerprint))}."
                ),
                $"Scenario \"{answer.Scenario.Name}\"{(answer.Scenario.Digest.Length > 0 ? $", digest {answer.Scenario.Digest}" : "")}.",
            ]
        );

    private static IEnumerable<string> Lead(Substitution a)
    {
        var m = a.Matrix;
        yield return m.Mean.IsDefined ? $"{OfPowers(a)} {OfPeople(m)}" : "There are too few runs to compare the office with the person.";
        if (a.PowersFor.FirstOrDefault(p => p.Who == a.Holder) is { Who: not null } holder)
            yield return $"As {m.Office} with the powers, {InText.Say(a.Outcome, a.Scenario, a.Holder!)} {Figures.InHundredNamed(holder.Difference.First)}. Without the powers, it happens {Figures.InHundred(holder.Difference.Second)}.";
        var others = m.Rows.Where(r => r.Contender != a.Holder).ToList();
        if (others.MaxBy(r => r.InOfficeWithPowers.Value)?.InOfficeWithPowers is { IsDefined: true } best)
        {
            var names = others.Where(r => r.InOfficeWithPowers.Value >= best.Value).Select(r => r.Contender).ToList();
            var rivals =
                best.Value <= 0
                    ? "None of the others wins a single run in the office."
                    : $"Of the others, {Writing.List(names)} {(names.Count == 1 ? "does best in the office and" : "do best in the office, and each")} wins {Figures.InHundred(best)}.";
            yield return $"{rivals} {Writing.Capital(a.NewcomerName)}, who has no supporters, wins {Figures.InHundred(a.Newcomer.Subject)}.";
        }
        yield return "These results follow from assumed inputs; the model has not been fitted to real data.";
    }

    private static string OfPowers(Substitution a)
    {
        if (a.Powers.IsEmpty)
            return "The rules give this office no powers.";
        var effect = Between(a.Matrix.OfficeEffects[0], a.Matrix.OfficeEffects[1]);
        var chance = $"the chance that {InText.Say(a.Outcome, a.Scenario, "the holder")}";
        return effect.Low > 0 || effect.High < 0
            ? $"In the model, the powers of the office matter. On average they {(effect.Value > 0 ? "raise" : "lower")} {chance} by {Figures.OfHundred(Figures.Size(effect))}."
            : $"These runs do not show that the powers of the office matter. On average they change {chance} by {Figures.OfHundred(effect)}.";
    }

    private static string OfPeople(OfficeOrManMatrix m)
    {
        var (low, high) = (m.Rows.MinBy(r => r.Person.Value)!, m.Rows.MaxBy(r => r.Person.Value)!);
        return high.Person.Low > 0 || low.Person.High < 0
            ? $"The person matters: {high.Contender} is above the average contender by {Figures.OfHundred(high.Person)}, and {low.Contender} below by {Figures.OfHundred(Figures.Size(low.Person))}."
            : "Which contender holds it makes no clear difference.";
    }

    private static IEnumerable<ReportBlock> Matrix(Substitution a)
    {
        var m = a.Matrix;
        yield return new Paragraph(
            $"Each person in turn is {m.Office} from the first day. Nothing else changes. The table shows how often the person in each row wins, that is, {InText.Say(a.Outcome, a.Scenario, "that person")}. {(a.Powers.IsEmpty ? $"The rules give no powers to {m.Office}, so the first two columns are the same." : $"The powers of the office are in clauses {string.Join(", ", a.Powers)}.")}"
        );
        yield return new Matrix(
            OfficeOrManSection.Columns,
            [
                .. m.Rows.Select(
                    (r, i) =>
                        (
                            r.Contender,
                            ImmutableArray.Create(m.WithPowers[i].Subject, m.Without[i].Subject, r.AnotherInOffice),
                            r.Contender == a.Holder
                        )
                ),
                (a.NewcomerName, [a.Newcomer.Subject, a.NewcomerWithout.Subject, Estimate.Undefined(0)], false),
            ]
        )
        {
            Title = $"How often each person wins (% of {Figures.Count(m.Runs)} runs, with 95% interval)",
            Alt =
                $"A table of {m.Rows.Length} contenders and a newcomer by three ways of filling the office. {string.Join(" ", m.Rows.Select(r => $"{r.Contender}: {Figures.Hundredths(r.InOfficeWithPowers)} with the powers, {Figures.Hundredths(r.InOfficeWithout)} without."))}",
        };
        yield return new Paragraph(OfNewcomer(a));
    }

    private static IEnumerable<ReportBlock> WhetherAndWho(Substitution a)
    {
        yield return new Paragraph(
            "Rules can explain why there is a single winner without explaining who it is. \"Anyone\" shows how often any contender wins. The next columns show how often the office-holder wins, and how many of all wins that is."
        );
        var someone = Someone([
            .. a.Matrix.Rows.Select((r, i) => (r.Contender, a.Matrix.WithPowers[i], a.Matrix.Without[i])),
            (a.NewcomerName, a.Newcomer, a.NewcomerWithout),
        ]);
        yield return new Folded("With and without the powers", [someone], Printed: true);
        yield return new Folded(
            "Who wins when someone else holds the office",
            [
                new Table(
                    "Rows: who holds the office, with its powers. Columns: who wins (% of runs)",
                    [new(""), .. a.Matrix.Rows.Select(r => new TableColumn(r.Contender, IsNumber: true))],
                    [
                        .. a.Matrix.Rows.Select(
                            (r, i) => Cell.Row([new Cell(r.Contender), .. a.Matrix.WithPowers[i].Contenders.Select(c => (Cell)c.Value)])
                        ),
                        Cell.Row([new Cell(a.NewcomerName), .. a.Newcomer.Contenders.SkipLast(1).Select(c => (Cell)c.Value)]),
                    ]
                ),
            ]
        );
    }

    /// <summary>Whether anyone wins, and whether it is the office-holder, with and without the powers.</summary>
    internal static Table Someone(ImmutableArray<(string Who, WhetherAndWho With, WhetherAndWho Without)> rows) =>
        new(
            "How often anyone wins, and how often the office-holder does (% of runs)",
            [
                new("office-holder"),
                new("anyone, with the powers", true),
                new("the holder", true),
                new("% of wins", true),
                new("anyone, without", true),
                new("the holder", true),
                new("% of wins", true),
            ],
            [
                .. rows.Select(r =>
                    Cell.Row(
                        r.Who,
                        r.With.Someone,
                        r.With.Subject,
                        r.With.SubjectGivenSomeone,
                        r.Without.Someone,
                        r.Without.Subject,
                        r.Without.SubjectGivenSomeone
                    )
                ),
            ]
        );

    private static Table Split(OfficeOrManMatrix m) =>
        Split(
            m,
            $"Each number in the first table is the average plus these effects (percentage points, {Figures.Count(m.Runs)} runs per version)",
            "average"
        );

    /// <param name="average">What the row of the average is called.</param>
    internal static Table Split(OfficeOrManMatrix m, string title, string average) =>
        new(
            title,
            [new(""), new("effect", true), .. OfficeOrManSection.Columns.Select(c => new TableColumn($"interaction: {c}", IsNumber: true))],
            [
                [new(average), m.Mean, "", "", ""],
                .. m.OfficeEffects.Select((e, i) => Cell.Row($"office: {OfficeOrManSection.Columns[i]}", e, "", "", "")),
                .. m.Rows.Select(r => Cell.Row($"person: {r.Contender}", r.Person, r.Fit[0], r.Fit[1], r.Fit[2])),
            ]
        );

    internal static string OfNewcomer(Substitution a) =>
        $"{Writing.Capital(a.NewcomerName)} has average qualities and no supporters, and takes part only when holding the office. So the third column has no number for them.";

    /// <summary>The same person in one office after another.</summary>
    /// <param name="a">The answer.</param>
    /// <param name="words">Puts powers into words; by their numbers unless given.</param>
    internal static IEnumerable<ReportBlock> Elsewhere(Substitution a, Func<IEnumerable<string>, IEnumerable<string>>? words = null)
    {
        yield return new Paragraph(
            $"{a.Man} holds one of these offices at a time. Any other office that {a.Man} held goes to another contender. \"Gain\" shows how much more often {a.Man} wins than with none of these offices (percentage points)."
        );
        yield return new Table(
            $"How often {a.Man} wins in each office (% of runs)",
            [new("office"), new("with its powers", true), new("without", true), new("anyone, with", true), new("gain", true)],
            [
                .. a.Elsewhere.Select(e =>
                    Cell.Row(
                        e.IsHis ? $"{e.Office} (held on the first day)" : e.Office,
                        e.With.Subject,
                        e.Without.Subject,
                        e.With.Someone,
                        e.Worth.Change
                    )
                ),
            ]
        );
        yield return new Folded(
            "The powers of each office",
            [
                new Items([
                    .. a.Elsewhere.Select(e =>
                        $"{e.Office}: {(e.Powers.IsEmpty ? "none" : words is null ? string.Join(", ", e.Powers) : string.Join("; ", words(e.Powers)))}."
                    ),
                ]),
            ]
        );
    }

    // The two effects are means over the same runs; without their covariance the interval is the wider of what it can be.
    private static Estimate Between(Estimate first, Estimate second) =>
        Estimate.OfProportions(first.Value - second.Value, first.StandardError + second.StandardError, first.Runs);
}
