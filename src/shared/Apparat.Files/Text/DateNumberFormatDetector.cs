namespace Apparat.Files;

/// <summary>Infers the date and number format of a column or file, so that clear values settle ambiguous ones.</summary>
/// <param name="where">As messages name it: "the column born", "this file".</param>
/// <param name="said">What the file says of itself.</param>
/// <param name="values">All that stands there, with their lines.</param>
/// <param name="others">The other columns of the table, which settle what no value here does.</param>
/// <param name="hasSemicolons">
/// Whether semicolons part its cells: spreadsheets write them where a comma stands before the decimals, so that 1.234 may be a thousand.
/// </param>
internal sealed class DateNumberFormatDetector(
    string where,
    ImmutableArray<string> said,
    Func<IEnumerable<(string Text, int Line)>> values,
    Func<IEnumerable<DateNumberFormatDetector>>? others = null,
    bool hasSemicolons = false
)
{
    private (Evidence? DayFirst, Evidence? MonthFirst)? _days;
    private (Evidence? Comma, Evidence? Point)? _numbers;
    private bool _told;

    private sealed record Evidence(string Text, int Line);

    /// <summary>A day; null, with a diagnostic, if it is none or if nothing settles which.</summary>
    public DateOnly? Day(string text, SourceSpan place, Diagnostics diagnostics)
    {
        if (DateText.Read(text) is not { } read)
        {
            diagnostics.Error(
                "APP120",
                place,
                $"\"{text}\" is not a date.",
                "yyyy-mm-dd, for example 1922-04-03",
                DateText.HasShortYear(text) ? "Write the year with four digits."
                    : DateText.Meant(text) is { } meant ? $"Did you mean {meant:yyyy-MM-dd}?"
                    : null
            );
            return null;
        }
        if (read is not ({ } dayFirst, { } monthFirst))
            return read.DayFirst ?? read.MonthFirst;
        if (dayFirst == monthFirst)
            return dayFirst;
        if (Settled(f => f.Days) is var (isDayFirst, how, shown))
        {
            Tell(
                place,
                diagnostics,
                $"In {where} the {(isDayFirst ? "day" : "month")} comes first, as {how} shows ({shown}): \"{text}\" is {DateText.Said(isDayFirst ? dayFirst : monthFirst)}."
            );
            return isDayFirst ? dayFirst : monthFirst;
        }
        return
            ReadingChoices.Current.Settle(
                new(
                    place,
                    $"\"{text}\" can mean two different days, and nothing in {where} shows which.",
                    [new(ReadingChoices.DayFirst, DateText.Said(dayFirst)), new(ReadingChoices.MonthFirst, DateText.Said(monthFirst))]
                ),
                said,
                diagnostics
            )
                is { } chosen
            ? chosen == ReadingChoices.DayFirst
                ? dayFirst
                : monthFirst
            : null;
    }

    /// <summary>A number as the rest of the program reads it; what is no number stays as it is. Null, with a diagnostic, if nothing settles which it is.</summary>
    /// <param name="text">As it is written.</param>
    /// <param name="place">Where.</param>
    /// <param name="diagnostics">For what is open.</param>
    /// <param name="isWhole">Whether it has no decimals, so that 1,234 is a thousand.</param>
    public string? Number(string text, SourceSpan place, Diagnostics diagnostics, bool isWhole = false)
    {
        switch (NumberText.Shows(text))
        {
            case NumberText.SeparatorKind.Comma:
                return NumberText.Plain(text, decimalComma: true);
            case NumberText.SeparatorKind.OpenComma when isWhole:
            case NumberText.SeparatorKind.None or NumberText.SeparatorKind.Point:
                return NumberText.Plain(text, decimalComma: false);
            // The point before decimals is the usual way: only commas elsewhere make it one between thousands.
            case NumberText.SeparatorKind.OpenPoint
                when Settled(f => f.Numbers) is var settled && (settled is (false, _, _) || (settled is null && !hasSemicolons)):
                return text;
        }
        if (Settled(f => f.Numbers) is var (isComma, how, shown))
        {
            var plain = NumberText.Plain(text, isComma);
            Tell(
                place,
                diagnostics,
                $"In {where} a {(isComma ? "comma" : "point")} comes before the decimals, as {how} shows ({shown}): \"{text}\" is {plain}."
            );
            return plain;
        }
        var (comma, point) = (NumberText.Plain(text, decimalComma: true), NumberText.Plain(text, decimalComma: false));
        return
            ReadingChoices.Current.Settle(
                new(
                    place,
                    $"\"{text}\" can mean two different numbers, and nothing in {where} shows which.",
                    [new(ReadingChoices.DecimalComma, comma), new(ReadingChoices.DecimalPoint, point)]
                ),
                said,
                diagnostics
            )
                is { } chosen
            ? chosen == ReadingChoices.DecimalComma
                ? comma
                : point
            : null;
    }

    // Days that can be read in one order only.
    private (Evidence? First, Evidence? Second) Days =>
        _days ??= Seen(text =>
            DateText.Read(text) switch
            {
                ({ }, null) => true,
                (null, { }) => false,
                _ => null,
            }
        );

    private (Evidence? First, Evidence? Second) Numbers =>
        _numbers ??= Seen(text =>
            NumberText.Shows(text) switch
            {
                NumberText.SeparatorKind.Comma => true,
                NumberText.SeparatorKind.Point => false,
                _ => null,
            }
        );

    private (Evidence? First, Evidence? Second) Seen(Func<string, bool?> isFirst)
    {
        Evidence? first = null;
        Evidence? second = null;
        foreach (var (text, line) in values())
        {
            var shown = isFirst(text);
            if (shown == true)
                first ??= new(text, line);
            else if (shown == false)
                second ??= new(text, line);
        }
        return (first, second);
    }

    // What this column shows, or all other columns that show anything; null if they disagree or show nothing.
    private (bool IsFirst, string How, string Shown)? Settled(Func<DateNumberFormatDetector, (Evidence? First, Evidence? Second)> of)
    {
        if (Alone(of(this)) is var (isFirst, own))
            return (isFirst, Invariant($"line {own.Line}"), $"\"{own.Text}\"");
        if (of(this) is not (null, null))
            return null;
        var shown = (others?.Invoke() ?? []).Where(f => f != this).Select(of).Where(e => e is not (null, null)).ToList();
        return
            shown.Count > 0
            && shown.TrueForAll(e => Alone(e) is var (same, _) && same == (shown[0].First is not null))
            && Alone(shown[0]) is var (all, first)
            ? (all, Invariant($"line {first.Line}"), $"\"{first.Text}\"")
            : null;
    }

    private static (bool IsFirst, Evidence Evidence)? Alone((Evidence? First, Evidence? Second) seen) =>
        seen switch
        {
            ({ } first, null) => (true, first),
            (null, { } second) => (false, second),
            _ => null,
        };

    private void Tell(SourceSpan place, Diagnostics diagnostics, string message)
    {
        if (!_told)
            ReadingChoices.Current.Tell(place, message, diagnostics);
        _told = true;
    }
}
