using System.Globalization;

namespace Apparat.Sentences;

/// <summary>An answer to a <see cref="RuleQuestion"/> in its one spelling, so that equal answers compare equal.</summary>
internal readonly record struct CanonicalAnswer
{
    public const int MostDays = 3650;
    public const int MostMonths = 1200;
    public const int MostSeats = 10_000;

    /// <summary>The roles that an answer of the kind <see cref="AnswerKind.Who"/> can name, in the order in which it names them.</summary>
    public static readonly string[] Roles = ["members", "board", "chair", "officer", "committee", "outside"];

    internal CanonicalAnswer(string text) => Text = text;

    /// <summary>The document gives no such rule or power, or the question does not arise.</summary>
    public static CanonicalAnswer Silent { get; } = new("silent");

    public string Text { get; }

    public bool IsSilent => this == Silent;

    /// <summary>Null if the text is no answer to that question. Capitals, spaces and the order of roles do not matter.</summary>
    public static CanonicalAnswer? Parse(RuleQuestion question, string text)
    {
        text = string.Concat(text.Where(c => !char.IsWhiteSpace(c))).ToLowerInvariant();
        var spelt = question.Kind switch
        {
            _ when text == Silent.Text || text == question.OwnWord => text,
            AnswerKind.YesNo => text is "yes" or "no" ? text : null,
            AnswerKind.Who => text.Split('+') is var named && named.All(Roles.Contains) ? string.Join('+', Roles.Intersect(named)) : null,
            AnswerKind.Vote => text is "yes" or "special" ? text : ShareIn(text),
            AnswerKind.Amount => text == "any" ? text : People(text) ?? ShareIn(text) ?? PairIn(text),
            AnswerKind.Seats => Seats(text) ?? RangeIn(text),
            AnswerKind.Months => Whole(text, 1, MostMonths),
            _ => Whole(text, 0, MostDays),
        };
        return spelt is null ? null : new(spelt);
    }

    public static CanonicalAnswer Of(int number) => new(number.ToString(CultureInfo.InvariantCulture));

    /// <summary>Thirds and three quarters are fractions, 51% is a majority, and other shares are percentages where that is exact.</summary>
    public static CanonicalAnswer Share(int over, int under) =>
        new(
            (1000L * over / under) switch
            {
                >= 1000 => "all",
                > 500 and <= 510 => "majority",
                >= 333 and <= 334 => "1/3",
                >= 666 and <= 667 => "2/3",
                var thousandths when 1000L * over % under == 0 => FormattableString.Invariant($"{thousandths / 10m}%") switch
                {
                    "25%" => "1/4",
                    "50%" => "1/2",
                    "75%" => "3/4",
                    var percent => percent,
                },
                _ => FormattableString.Invariant($"{over}/{under}"),
            }
        );

    /// <summary>A number or a share; null for any other answer.</summary>
    public static Quantity? QuantityIn(string text) =>
        text switch
        {
            "majority" => Quantity.Majority,
            "all" => new Quantity(1, 1),
            "any" => new Quantity(1),
            [.. var figure, '%'] => Reduced((int)(10 * decimal.Parse(figure, CultureInfo.InvariantCulture)), 1000),
            _ when text.Split('/') is [var over, var under] && Number(over) is { } a && Number(under) is { } b => Reduced(a, b),
            _ => Number(text) is { } number ? new Quantity(number) : null,
        };

    public bool Names(string role) => Text.Split('+').Contains(role);

    public override string ToString() => Text;

    public static Quantity Reduced(int over, int under) =>
        (int)System.Numerics.BigInteger.GreatestCommonDivisor(over, under) is var common ? new(over / common, under / common) : default;

    public static int? Number(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number < 1_000_000 ? number : null;

    private static string? Whole(string text, int least, int most) =>
        Number(text) is { } number && number >= least && number <= most ? Of(number).Text : null;

    private static string? People(string text) => Whole(text, 1, int.MaxValue);

    private static string? Seats(string text) => Whole(text, 1, MostSeats);

    private static string? ShareIn(string text)
    {
        if (text is "majority" or "all")
            return text;
        if (text.Split('/') is [var top, var bottom] && Number(top) is > 0 and { } over && Number(bottom) is { } under && over <= under)
            return Share(over, under).Text;
        return
            text is [.. var figure, '%']
            && decimal.TryParse(figure, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var percent)
            && percent is >= 0.1m and <= 100
            ? Share((int)(percent * 10), 1000).Text
            : null;
    }

    private static string? PairIn(string text)
    {
        if (text.Split('(', ',', ')') is not [("min" or "max") and var which, var a, var b, ""])
            return null;
        var (number, share) = People(a) is null ? (People(b), ShareIn(a)) : (People(a), ShareIn(b));
        return number is null || share is null ? null : $"{which}({number},{share})";
    }

    private static string? RangeIn(string text) =>
        text.Split('-') switch
        {
            [var least, ""] when Seats(least) is { } fewest => $"{fewest}-",
            ["", var most] when Seats(most) is { } to => $"-{to}",
            [var least, var most] when Number(least) < Number(most) && Seats(most) is { } to => $"{Number(least)}-{to}",
            _ => null,
        };
}
