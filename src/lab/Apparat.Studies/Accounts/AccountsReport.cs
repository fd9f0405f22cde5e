using System.Globalization;

namespace Apparat.Studies;

/// <summary>The report on historians' interpretations: first the main outcome under each, then their fit to the record.</summary>
internal static class AccountsReport
{
    /// <summary>The report.</summary>
    /// <param name="colophon">Program and command.</param>
    public static Report Of(AccountsAnswer answer, string colophon) =>
        new(
            answer.Title,
            [.. Lead(answer)],
            [
                Predictive(answer),
                .. answer.Confusion is null ? ImmutableArray<Section>.Empty : [Fit(answer, answer.Confusion)],
                Switches(answer),
                .. Doubts(answer),
                Passports.Section(PassportsOf(answer)),
            ],
            [$"Seed {answer.Seed}, {Figures.Count(answer.Runs)} runs of each interpretation. {colophon}"]
        );

    /// <summary>The same as one section of a larger report, whose doubts stand elsewhere.</summary>
    internal static Section Section(AccountsAnswer answer) =>
        new(
            "accounts",
            "Which historian's interpretation fits best?",
            [
                .. Lead(answer).Select(l => new Paragraph(l)),
                NoLikelihood,
                .. Predictive(answer).Blocks,
                .. answer.Confusion is null ? [] : Fit(answer, answer.Confusion).Blocks,
                .. Switches(answer).Blocks,
                Passports.Rows("What exactly was compared", PassportsOf(answer)),
                new Paragraph(
                    $"These results rest on only {Figures.Count(answer.Runs)} runs of each interpretation. The command apparat accounts uses more, and can add an interpretation of your own."
                ),
            ]
        );

    private static Callout NoLikelihood { get; } =
        new(
            CalloutKind.Caution,
            "The recorded facts are correlated, so the scores do not show how probable each interpretation is.",
            "Only the table of correct and wrong attributions shows how reliable the choice is. It assumes that one of these interpretations is true."
        );

    private static IEnumerable<string> Lead(AccountsAnswer answer)
    {
        yield return Finding(answer);
        if (answer.Confusion is { } confusion)
            yield return Worth(answer, confusion);
        yield return $"In the full model, before any comparison with the record, {answer.Sentence} {Figures.InHundredNamed(answer.Model.Headline)}.";
        if (answer.Accounts.Any(a => a.Predictive.Headline.IsDefined))
        {
            var least = answer.Accounts.Where(a => a.Predictive.Headline.IsDefined).MinBy(a => a.Predictive.Headline.Value)!;
            var most = answer.Accounts.Where(a => a.Predictive.Headline.IsDefined).MaxBy(a => a.Predictive.Headline.Value)!;
            yield return Hundred(least.Predictive.Headline) == Hundred(most.Predictive.Headline)
                ? $"Under every interpretation it is {Hundred(most.Predictive.Headline)}%."
                : $"Under the different interpretations it ranges from {Hundred(least.Predictive.Headline)}% for {Named(least)} to {Hundred(most.Predictive.Headline)}% for {Named(most)}.";
        }
        if (answer.Confusion is not null)
            yield return "These results follow from assumed inputs; no interpretation has been fitted to real data.";
    }

    private static string Finding(AccountsAnswer answer)
    {
        if (answer.Confusion is null)
            return "There is no record to test the interpretations on.";
        if (!answer.CanBeToldApart)
            return "The recorded facts cannot show which interpretation is right.";
        var best = answer
            .Accounts.Where((a, i) => i == answer.Best || a.Score?.Value >= answer.Accounts[answer.Best].Score?.Value)
            .Select(Named)
            .ToList();
        return best.Count > 1
            ? $"The recorded facts cannot show which interpretation is right: {Writing.List(best)} fit them equally well."
            : $"The interpretation {best[0]} fits the recorded facts best.";
    }

    private static string Worth(AccountsAnswer answer, ConfusionMatrix confusion)
    {
        var tested =
            $"In tests on simulated runs, this method picked the right interpretation {Hundred(confusion.Recovered)}% of the time.";
        if (!answer.CanBeToldApart)
            return $"{tested} Apparat names a best one only from {Percent(ConfusionMatrix.Enough)}%.";
        var (id, itself) = (answer.Accounts[answer.Best].Account.Id, confusion.MadeBy(answer.Best)[answer.Best]);
        return $"{tested} {(double.IsNaN(itself) ? $"It never picked {id}." : $"When it picked {id}, it was right {Percent(itself)}% of the time.")}";
    }

    private static Section Predictive(AccountsAnswer answer) =>
        new(
            "prior-predictive",
            "The main outcome, before any comparison with the record",
            [
                new Table(
                    $"How often {answer.Sentence} under each interpretation (% of runs, with 95% interval; differences in percentage points)",
                    [
                        new("interpretation"),
                        new("% of runs", IsNumber: true),
                        new("anyone", IsNumber: true),
                        new("compared with the full model", IsNumber: true),
                        new("change that matters most"),
                        new("input that matters most"),
                    ],
                    [
                        Row(answer.Model.Name, answer.Model, null, ""),
                        .. answer.Forms.Select(f => Row(f.Name, f, null, "")),
                        .. answer.Accounts.Select(a => Row($"{a.Account.Id} {a.Account.Title}", a.Predictive, a.Change.Change, MovedBy(a))),
                    ]
                ),
                .. Meanings(answer),
            ]
        );

    private static ImmutableArray<Cell> Row(string name, PriorPredictive p, Estimate? change, string moved) =>
        [
            name,
            p.Headline,
            p.Someone,
            change is null ? new Cell("") : change,
            moved,
            p.Prior is { } prior ? $"{prior.Parameter}: {Figures.Hundredths(prior.Difference)}" : "",
        ];

    // The parameters named in the table, by what they mean.
    private static IEnumerable<ReportBlock> Meanings(AccountsAnswer answer)
    {
        var named = answer
            .Forms.Prepend(answer.Model)
            .Concat(answer.Accounts.Select(a => a.Predictive))
            .Select(p => p.Prior?.Parameter)
            .OfType<string>()
            .Distinct()
            .Select(name => answer.Scenario.Parameters.FirstOrDefault(p => p.Name == name))
            .Where(p => p is { Meaning.Length: > 0 })
            .Select(p => (p!.Name, Meaning: InText.Meaning(answer.Scenario, p)))
            .Select(p => $"{p.Name} is {char.ToLowerInvariant(p.Meaning[0])}{p.Meaning[1..]}")
            .ToList();
        if (named.Count > 0)
            yield return new Paragraph(
                $"Inputs in the last column: {string.Join("; ", named)}. The number compares the upper half of the input's range with the lower half."
            );
    }

    private static string MovedBy(AccountFit account) =>
        account.Switches.IsEmpty
            ? ""
            : $"\u201C{account.Switches[0].Switch.Sentence}\u201D: {Figures.Hundredths(account.Switches[0].Change.Change)}";

    private static Section Fit(AccountsAnswer answer, ConfusionMatrix confusion) =>
        new(
            "fit",
            "Compared with the record",
            [
                Scores(answer),
                new Table(
                    "Correct and wrong attributions in tests (%). Rows: the interpretation that produced the runs. Columns: the interpretation to which they were attributed.",
                    [new("produced by"), .. confusion.Accounts.Select(a => new TableColumn(a, IsNumber: true))],
                    [
                        .. confusion.Accounts.Select(
                            (a, i) =>
                                Cell.Row([a, .. confusion.Accounts.Select((_, k) => (Cell)Figures.HundredthsShort(confusion.Chosen(i, k)))])
                        ),
                    ]
                ),
                new Folded(
                    $"The {answer.Observables.Length} recorded facts, and how likely each interpretation makes them",
                    [
                        new Table(
                            "Probability of the recorded fact (%)",
                            [new("fact"), new("on record"), .. answer.Accounts.Select(a => new TableColumn(a.Account.Id, IsNumber: true))],
                            [
                                .. answer.Observables.Select(o =>
                                    Cell.Row([o.Name, o.Recorded, .. o.Probabilities.Select(p => (Cell)Percent(p))])
                                ),
                            ]
                        ),
                    ]
                ),
            ]
        );

    // An order, or a distance from the first, would name a best one too.
    private static Table Scores(AccountsAnswer answer)
    {
        var isRanked = answer.CanBeToldApart;
        var accounts = isRanked ? [.. answer.Accounts.OrderByDescending(a => a.Score?.Value ?? double.NegativeInfinity)] : answer.Accounts;
        return new(
            $"How well each interpretation predicts {answer.Observables.Length} recorded facts (average log score with 95% interval; 0 is perfect)",
            [
                new("interpretation"),
                new("supported by"),
                new("score", IsNumber: true),
                .. isRanked ? new TableColumn[] { new("compared with the best", IsNumber: true) } : [],
            ],
            [.. accounts.Select(RowOf)]
        );

        ImmutableArray<Cell> RowOf(AccountFit one)
        {
            var row = Cell.Row($"{one.Account.Id} {one.Account.Title}", string.Join(", ", one.Account.HeldBy), Score(one.Score));
            return isRanked ? row.Add(Number((one.Score?.Value ?? double.NaN) - (accounts[0].Score?.Value ?? double.NaN))) : row;
        }
    }

    private static Section Switches(AccountsAnswer answer) =>
        new(
            "switches",
            "What each interpretation changes",
            [
                .. answer.Accounts.Select(a => new Folded(
                    $"{a.Account.Id} {a.Account.Title}: {a.Account.About}",
                    [
                        new Table(
                            $"The effect of each change of {a.Account.Id} alone, in the full model (percentage points)",
                            [new("change"), new("why"), new("difference", IsNumber: true)],
                            [.. a.Switches.Select(s => Cell.Row(s.Switch.Sentence, s.Switch.Why, s.Change.Change))]
                        ),
                    ]
                )),
            ]
        );

    private static ImmutableArray<Passport> PassportsOf(AccountsAnswer answer) => [.. answer.Accounts.SelectMany(a => a.Passports)];

    private static IEnumerable<Section> Doubts(AccountsAnswer answer)
    {
        var warnings = Caution.AllFor(answer);
        yield return new("cautions", "Keep in mind", [NoLikelihood, .. warnings.Select(CautionsSection.CalloutOf)]);
    }

    private static string Named(AccountFit account) => $"\"{account.Account.Title}\" ({account.Account.Id})";

    private static string Hundred(Estimate value) => value.IsDefined ? Percent(value.Value) : "not defined";

    private static string Percent(double value) =>
        value is > 0 and < 0.01
            ? (100 * value).ToString("0.0", CultureInfo.InvariantCulture)
            : (100 * value).ToString("0", CultureInfo.InvariantCulture);

    private static Cell Score(Estimate? value) =>
        value is { IsDefined: true }
            ? new Cell(Invariant($"{value.Value:0.000} ({value.Low:0.000} to {value.High:0.000})"), value)
            : new Cell("not defined");

    private static string Number(double value) => double.IsNaN(value) ? "" : value.ToString("0.000", CultureInfo.InvariantCulture);
}
