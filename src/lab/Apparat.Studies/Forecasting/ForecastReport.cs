using System.Globalization;

namespace Apparat.Studies;

/// <summary>Forecasts next to what happened.</summary>
internal static class ForecastReport
{
    private const int ShortestSeries = 3;

    private static readonly Paragraph Legend = new(
        "The error is the continuous ranked probability score (CRPS): how far off a forecast was, allowing for the doubt that it stated. For yes or no it is the Brier score. "
            + "\"No change\" keeps the first day's value. \"Last value\" repeats the previous observation, which the model is not told. \"Even odds\" finds every value equally likely. A dash: the guess does not cover every value."
    );

    /// <summary>The report of one scenario.</summary>
    public static Report Of(ForecastAnswer answer, string colophon)
    {
        var sources = answer.Predictions.Select(p => p.Target.Source).Where(s => s.Length > 0).Distinct().ToImmutableArray();
        Section[] sections =
        [
            new("forecasts", "Forecasts", [.. Forecasts(answer)]),
            new("scores", "Scores", answer.Scores.Any() ? [Scores([.. answer.Scores.Select(g => (Scale(g.Kind), g))]), Legend] : []),
            new("cautions", "Keep in mind", [.. Caution.AllFor(answer).Select(CautionsSection.CalloutOf)]),
            new("sources", "Sources of the observed values", sources.IsEmpty ? [] : [new Items(sources)]),
        ];
        return new($"Forecast: {answer.Title}", [.. Lead(answer)], [.. sections.Where(s => !s.Blocks.IsEmpty)], [colophon]);
    }

    /// <summary>One table over several scenarios, each under a short name, and their misses.</summary>
    public static Report Of(IReadOnlyList<(string Name, ForecastAnswer Answer)> cases, string colophon)
    {
        var groups = cases.SelectMany(c => c.Answer.Scores.Select(g => (Label: $"{c.Name}: {Scale(g.Kind)}", Group: g))).ToList();
        var misses = cases
            .Select(c => Rows(c.Name, c.Answer.Predictions.Where(p => p.IsMiss), withMeasure: true))
            .Where(t => !t.Rows.IsEmpty);
        return new(
            "Forecasts against what happened",
            [
                Coverage([.. groups.Select(g => g.Group)]),
                $"The model beats every simple guess in {groups.Count(g => g.Group.Score < g.Group.ScoreOf(g.Group.BestGuess))} of {groups.Count} rows.",
            ],
            [
                new("scores", "Scores", [Scores(groups), Legend]),
                new("misses", "Misses", [.. misses.DefaultIfEmpty<ReportBlock>(new Paragraph("None."))]),
            ],
            [colophon]
        );
    }

    internal static Table Rows(string caption, IEnumerable<Prediction> predictions, bool withMeasure)
    {
        TableColumn[] columns =
        [
            new("measure"),
            new("date", true),
            new("forecast", true),
            new("90% band", true),
            new("observed", true),
            new("in band"),
        ];
        var first = withMeasure ? 0 : 1;
        return new(caption, [.. columns[first..]], [.. predictions.Select(p => Row(p)[first..].ToImmutableArray())]);

        static Cell[] Row(Prediction p) =>
            [
                p.Target.Text,
                DateText.Iso(p.Target.Day),
                p.Target.Kind == TargetKind.YesOrNo
                    ? $"{Number(p.Mean, p.Mean is < 0.01 or > 0.99 ? "0.##%" : "0%")} yes"
                    : Value(p.Target, p.Quantile(0.5)),
                string.Join(
                    p.Target.Kind == TargetKind.YesOrNo ? " or " : " to ",
                    new[] { p.Band.Low, p.Band.High }.Select(v => Value(p.Target, v)).Distinct()
                ),
                p.Target.Observed is { } observed ? Value(p.Target, observed) : "",
                !p.IsScored ? ""
                : p.IsMiss ? "MISS"
                : "yes",
            ];
    }

    private static string Name(SimpleGuess guess) =>
        guess switch
        {
            SimpleGuess.NoChange => "no change",
            SimpleGuess.LastValue => "last value",
            SimpleGuess.EvenOdds => "even odds",
            _ => "your guess",
        };

    private static IEnumerable<string> Lead(ForecastAnswer answer)
    {
        yield return Coverage([.. answer.Scores]);
        foreach (var group in answer.Scores)
        {
            var best = group.ScoreOf(group.BestGuess);
            var (own, other) = (Error(group, group.Score), Error(group, best));
            var unit = group.Kind switch
            {
                TargetKind.Share => " percentage points",
                TargetKind.Date => " years",
                _ => "",
            };
            var verdict =
                own == other ? "as well as"
                : group.Score < best ? "better than"
                : "worse than";
            yield return $"On {Scale(group.Kind)} it does {verdict} the best simple guess, \"{Name(group.BestGuess)}\": an error of {own}{unit} against {other}.";
        }
        yield return $"The forecast is the median of {Figures.Count(answer.Runs)} runs from {(answer.Scenario.RealSeats is { } real ? $"the real seats of {Figures.Day(real.Until)}" : Figures.Day(answer.Scenario.Calendar.From))}. They know the scenario's events, but none of the observed values.";
        if (answer.Predictions.Count(p => !p.IsScored) is > 0 and var open && open < answer.Predictions.Length)
            yield return $"Not scored, because the value is missing or belongs to the first day: {open} of {answer.Predictions.Length}.";
    }

    private static string Coverage(List<ScoreGroup> groups)
    {
        if (groups.Count == 0)
            return "Nothing has been observed yet, so nothing is scored.";
        var all = groups.SelectMany(g => g.Predictions).ToList();
        var safe = all.Count(p => p is { Target.Kind: TargetKind.YesOrNo or TargetKind.Share, Band: (0, 1) });
        return $"The model's 90% bands hold {groups.Sum(g => g.Hits)} of {all.Count} observed values."
            + (safe > 0 ? $" For {safe} of them the band allows every answer." : "");
    }

    private static IEnumerable<ReportBlock> Forecasts(ForecastAnswer answer)
    {
        var series = answer
            .Predictions.GroupBy(p => p.Target.Text)
            .ToLookup(g => g.Count() >= ShortestSeries && g.First().Target.Kind is TargetKind.Share or TargetKind.Number);
        foreach (var points in series[true])
            yield return new ForecastBands([.. points.OrderBy(p => p.Target.Day)])
            {
                Title = points.Key,
                Alt = $"The model's bands over time. Observed values outside the 90% band: {points.Count(p => p.IsMiss)}.",
            };
        if (series.Contains(false))
            yield return Rows("Single values", series[false].SelectMany(g => g), withMeasure: true);
    }

    private static Table Scores(List<(string Label, ScoreGroup Group)> rows)
    {
        var guesses = Enum.GetValues<SimpleGuess>()
            .Where(g => rows.Exists(r => r.Group.Predictions.Any(p => p.ScoreOf(g) is not null)))
            .ToList();
        return new(
            "Mean error, in percentage points for shares and in years for dates; lower is better",
            [new("values"), new("in band", true), new("model", true), .. guesses.Select(g => new TableColumn(Name(g), true))],
            [.. rows.Select(r => Row(r.Label, r.Group))]
        );

        ImmutableArray<Cell> Row(string label, ScoreGroup group) =>
            [
                label,
                $"{group.Hits} of {group.Predictions.Length}",
                Error(group, group.Score),
                .. guesses.Select(g => Error(group, group.ScoreOf(g))),
            ];
    }

    private static string Scale(TargetKind kind) =>
        kind switch
        {
            TargetKind.Share => "shares",
            TargetKind.YesOrNo => "yes or no",
            TargetKind.Date => "dates",
            _ => "numbers",
        };

    private static string Error(ScoreGroup group, double? score) =>
        score is not { } error ? "-"
        : group.Kind == TargetKind.Share ? Number(100 * error, "0.0")
        : Number(error, "0.00");

    private static string Value(ForecastTarget target, double value) =>
        target.Kind switch
        {
            TargetKind.Share => Number(value, "0%"),
            TargetKind.YesOrNo => value == 1 ? "yes" : "no",
            TargetKind.Date => value > target.Day.DayNumber ? "not yet" : Figures.Month(DateOnly.FromDayNumber((int)value)),
            _ => Number(value, "#,0.##"),
        };

    private static string Number(double value, string format) => value.ToString(format, CultureInfo.InvariantCulture);
}
