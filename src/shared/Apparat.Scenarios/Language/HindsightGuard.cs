namespace Apparat.Scenarios;

/// <summary>Tells which inputs a contemporary could not have had: later facts, and judgements made knowing the end.</summary>
internal static class HindsightGuard
{
    /// <summary>
    /// A warning for every datum that was not known on a day or is coded from the outcome; a note for given facts that lie ahead. Data of
    /// one line that are reported for one reason are reported once.
    /// </summary>
    public static ImmutableArray<Diagnostic> Check(ReadResult result, DateOnly asOf)
    {
        return
        [
            .. result
                .Data.Select(d => (Datum: d, Why: Judge(d, asOf)))
                .Where(x => x.Why is not null)
                .GroupBy(x => (x.Why!.Code, x.Why.Span.File, x.Why.Span.Line))
                .Select(g => (First: g.First().Why!, More: g.Skip(1).Select(x => x.Datum.What).ToList()))
                .Select(x =>
                    x.More.Count == 0
                        ? x.First
                        : x.First with
                        {
                            Message = $"{x.First.Message} The same is true of {string.Join(", ", x.More)} on this line.",
                        }
                ),
        ];
    }

    private static Diagnostic? Judge(Datum datum, DateOnly asOf)
    {
        var day = DateText.Iso(asOf);
        if (datum.Source.Interpretation)
            return new(
                "APP701",
                Severity.Warning,
                datum.Span,
                $"{datum.What} is a later interpretation{Coder(datum)}, not something known on {day}.",
                Repair: "Do not use it as an input. You can use it as something to explain, or in a historian's interpretation."
            );
        if (datum.Source.KnownFrom > asOf)
            return new(
                "APP702",
                Severity.Warning,
                datum.Span,
                $"{datum.What} was not known before {datum.Source.KnownFrom:yyyy-MM-dd}{Coder(datum)}.",
                Repair: $"Write what was known on {day}, or leave it out."
            );
        if (datum.Kind == FactKind.Recorded && datum.Day > asOf)
            return new(
                "APP703",
                Severity.Warning,
                datum.Span,
                $"{datum.What} was decided on {datum.Day:yyyy-MM-dd} by people whose decisions the model simulates.",
                Repair: "Add a clause from which it can follow, or say in your report that it is kept as it really happened."
            );
        return datum.Kind == FactKind.Given && datum.Day > asOf
            ? new(
                "APP704",
                Severity.Note,
                datum.Span,
                $"{datum.What} ({datum.Day:yyyy-MM-dd}) happens after {day}. It is the same in every run."
            )
            : null;
    }

    private static string Coder(Datum datum) => datum.Source.Coder is { } coder ? $" (coded by {coder})" : "";
}
