using System.Globalization;

namespace Apparat.Files;

/// <summary>
/// Number text: numbers as reports print them, the same in every language and place: how often something happens in percent, differences
/// in percentage points.
/// </summary>
internal static class Figures
{
    private static readonly string[] Formats = ["0", "0.0", "0.00"];

    /// <summary>
    /// A number of a table whose heading says percent or percentage points, with its interval: <c>26 (21 to 30)</c>. It has as many decimals as its
    /// interval is worth: none if that is wider than 2, one if wider than 0.2, else two.
    /// </summary>
    public static string Hundredths(Estimate value)
    {
        var (number, interval) = HundredthsApart(value);
        return interval is null ? number : $"{number} ({interval})";
    }

    /// <summary>The number and its interval separately; an exact or undefined number has no interval.</summary>
    internal static (string Value, string? Interval) HundredthsApart(Estimate value)
    {
        if (!value.IsDefined)
            return ("not defined", null);
        var format = Format(value);
        return (
            Number(value.Value, format),
            value.Kind == IntervalKind.Exact ? null : $"{Number(value.Low, format)} to {Number(value.High, format)}"
        );
    }

    /// <summary>
    /// How often something happens, in a sentence: <c>in 26% of runs (21 to 30%)</c>; where it always or never did, the plain count.
    /// </summary>
    public static string InHundred(Estimate value) => $"in {Runs(value)}";

    /// <summary>The same where it is the first range of a text: <c>in 26% of runs (95% interval 21 to 30%)</c>.</summary>
    public static string InHundredNamed(Estimate value) => $"in {Runs(value, "95% interval ")}";

    /// <summary>The same without "in": <c>26% of runs (21 to 30%)</c>.</summary>
    public static string Runs(Estimate value, string interval = "")
    {
        if (!value.IsDefined)
            return "an unknown part of the runs";
        if (value.Kind == IntervalKind.Wilson && value.Value <= 0)
            return $"0 of {Count(value.Runs)} runs (at most {AtMost(value.High)}%)";
        if (value.Kind == IntervalKind.Wilson && value.Value >= 1)
            return $"all {Count(value.Runs)} runs (at least {AtLeast(value.Low)}%)";
        var format = Format(value);
        return value.Kind == IntervalKind.Exact
            ? $"{Number(value.Value, format)}% of runs"
            : $"{Number(value.Value, format)}% of runs ({interval}{Number(value.Low, format)} to {Number(value.High, format)}%)";
    }

    /// <summary>A difference of two probabilities in a sentence: <c>26 percentage points (21 to 30)</c>.</summary>
    public static string OfHundred(Estimate value)
    {
        if (!value.IsDefined)
            return "not defined";
        var format = Format(value);
        var points = Number(value.Value, format);
        return $"{points} percentage {(points is "1" or "-1" ? "point" : "points")} ({Number(value.Low, format)} to {Number(value.High, format)})";
    }

    /// <summary>A difference without its sign, for a sentence that gives the direction in words.</summary>
    internal static Estimate Size(Estimate e) => e.Value >= 0 ? e : e with { Value = -e.Value, Low = -e.High, High = -e.Low };

    /// <summary>A part of a whole in a sentence: <c>26% (21 to 30%)</c>.</summary>
    public static string Percent(Estimate value)
    {
        if (!value.IsDefined)
            return "not defined";
        var format = Format(value);
        return value.Kind == IntervalKind.Exact
            ? $"{Number(value.Value, format)}%"
            : $"{Number(value.Value, format)}% ({Number(value.Low, format)} to {Number(value.High, format)}%)";
    }

    /// <summary>A whole number with its thousands set apart.</summary>
    public static string Count(long value) => value.ToString("N0", CultureInfo.InvariantCulture);

    /// <summary>A day in words: <c>3 April 1922</c>.</summary>
    public static string Day(DateOnly day) => DateText.Said(day);

    /// <summary>A month: <c>1922-04</c>.</summary>
    public static string Month(DateOnly day) => day.ToString("yyyy-MM", CultureInfo.InvariantCulture);

    // A proportion seen at least once is never printed as none, one missed at least once never as all.
    private static string Format(Estimate value)
    {
        var half = value.Kind == IntervalKind.Exact ? 0.01 : Math.Max(value.High - value.Value, value.Value - value.Low);
        var decimals =
            half >= 0.0095 || (value.Kind == IntervalKind.Normal && value.StandardError == 0) ? 0
            : half >= 0.00095 ? 1
            : 2;
        while (
            decimals < 2
            && value is { Kind: IntervalKind.Wilson, Value: > 0 and < 1 }
            && Math.Round(100 * value.Value, decimals) is 0 or 100
        )
            decimals++;
        return Formats[decimals];
    }

    // Bounds are rounded outwards.
    private static string AtMost(double value) =>
        value >= 0.0095 ? Number(Math.Ceiling(100 * value) / 100, "0") : Number(Math.Ceiling(1000 * value) / 1000, "0.0");

    private static string AtLeast(double value) =>
        value <= 0.9905 ? Number(Math.Floor(100 * value) / 100, "0") : Number(Math.Floor(1000 * value) / 1000, "0.0");

    // A minus only where something is left after rounding.
    private static string Number(double value, string format)
    {
        var text = (100 * value).ToString(format, CultureInfo.InvariantCulture);
        return text.TrimStart('-').Trim('0', '.').Length == 0 ? text.TrimStart('-') : text;
    }
}
