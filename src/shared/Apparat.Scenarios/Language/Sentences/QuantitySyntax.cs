using System.Collections.Concurrent;
using System.Globalization;
using System.Reflection;

namespace Apparat.Scenarios;

/// <summary>Numbers, parts, lengths of time and choices as people write them.</summary>
internal static class QuantitySyntax
{
    private static readonly ConcurrentDictionary<Enum, string> Spelt = new();

    /// <summary>A whole number in digits or, below a hundred, in words.</summary>
    public static bool TryWhole(string text, out int number)
    {
        if (int.TryParse(text, NumberStyles.AllowThousands, CultureInfo.InvariantCulture, out number))
            return Array.TrueForAll(text.Split(',')[1..], digits => digits.Length == 3);
        number = NumberWords.Value(text) ?? -1;
        return number >= 0;
    }

    /// <summary>
    /// A quantity that starts at a token and the token after it: ten, 25, a third, 2/3, two-thirds, 33%, a majority, more than half,
    /// whoever is present.
    /// </summary>
    public static (Quantity? Quantity, int End) ReadQuantity(List<ScenarioToken> tokens, int at)
    {
        string Word(int i) => at + i < tokens.Count ? tokens[at + i].Text.ToLowerInvariant() : "";
        if (Word(0) == "whoever" && Word(1) == "is" && Word(2) == "present")
            return (Quantity.WhoeverIsPresent, at + 3);
        if (Word(0) == "more" && Word(1) == "than" && ReadQuantity(tokens, at + 2) is ({ IsShare: true, MoreThan: false } share, var end))
            return (share with { MoreThan = true }, end);
        if (Word(0) == "a" && Word(1) == "majority")
            return (Quantity.Majority, at + 2);
        if (Word(0) == "majority")
            return (Quantity.Majority, at + 1);
        if (Word(0) == "half")
            return (Share(1, 2), at + 1);
        if (Word(0) is "a" or "one" && NumberWords.Denominator(Word(1)) is var one and > 0)
            return (Share(1, one), at + 2);
        if (
            Word(0).Split('-') is [var over, var under]
            && TryWhole(over, out var n)
            && NumberWords.Denominator(under) is var of and > 0
            && n > 0
            && n <= of
        )
            return (Share(n, of), at + 1);
        if (
            Word(0).Split('/') is [var top, var bottom]
            && TryWhole(top, out n)
            && TryWhole(bottom, out of)
            && n > 0
            && n <= of
            && of <= 10_000
        )
            return (Share(n, of), at + 1);
        if (TryPercent(Word(0), out var percent))
            return (percent, at + 1);
        var figure = TryWhole(Word(0), out n) ? Whole(n) : Word(0);
        if (Word(1) is "%" or "percent" && TryPercent(figure + "%", out percent))
            return (percent, at + 2);
        if (Word(1) == "per" && Word(2) == "cent" && TryPercent(figure + "%", out percent))
            return (percent, at + 3);
        if (!TryWhole(Word(0), out n))
            return (null, at);
        if (NumberWords.Denominator(Word(1)) is var part and > 0 && n > 0 && n <= part)
            return (Share(n, part), at + 2);
        return n > 0 && n <= 10_000_000 ? (new Quantity(n), at + 1) : (null, at);
    }

    /// <summary>A quantity as the canonical form writes it.</summary>
    public static string Of(Quantity quantity)
    {
        if (quantity == Quantity.WhoeverIsPresent)
            return "whoever is present";
        if (!quantity.IsShare)
            return Whole(quantity.Number);
        if (quantity == Quantity.Majority)
            return "a majority";
        var text = NumberWords.Share(quantity.Number, quantity.OutOf);
        return quantity.MoreThan ? $"more than {text}" : text;
    }

    /// <summary>A length of time that starts at a token and the token after it: 90 days, one year, three-year.</summary>
    public static (Period? Period, int End) ReadPeriod(List<ScenarioToken> tokens, int at)
    {
        if (at < tokens.Count && tokens[at].Text.Split('-') is [var many, var of])
            return ReadPeriod([new(many, 0), new(of, 0)], 0).Period is { } joined ? (joined, at + 1) : (null, at);
        if (at + 1 >= tokens.Count || !TryWhole(tokens[at].Text, out var length) || length is 0 or > 100_000)
            return (null, at);
        foreach (var unit in Enum.GetValues<TimeUnit>())
        {
            var word = Of(unit);
            if (tokens[at + 1].Text == word || tokens[at + 1].Text == word[..^1])
                return (new Period(length, unit), at + 2);
        }
        return (null, at);
    }

    /// <summary>A length of time as the canonical form writes it.</summary>
    public static string Of(Period period) => $"{Whole(period.Length)} {(period.Length == 1 ? Of(period.Unit)[..^1] : Of(period.Unit))}";

    /// <summary>A whole number as the canonical form writes it.</summary>
    public static string Whole(int number) => number.ToString(CultureInfo.InvariantCulture);

    /// <summary>A choice as a sentence spells it: <c>OfThoseVoting</c> is "of those voting".</summary>
    public static string Of(Enum choice) =>
        Spelt.GetOrAdd(choice, _ =>
            Other(choice)?.Instead
            ?? string.Concat(
                choice.ToString().Select((c, i) => char.IsUpper(c) ? $"{(i == 0 ? "" : " ")}{char.ToLowerInvariant(c)}" : c.ToString())
            )
        );

    public static IEnumerable<Enum> Choices(Type type) =>
        Enum.GetValuesAsUnderlyingType(type).Cast<object>().Select(value => (Enum)Enum.ToObject(type, value));

    /// <summary>Every way to spell a choice, the canonical one first.</summary>
    public static ImmutableArray<string> All(Enum choice) => [Of(choice), .. Other(choice)?.Spellings ?? []];

    /// <summary>What a text leaves to a definition elsewhere, and what is taken for it: "special resolution" and three quarters.</summary>
    public static IEnumerable<(string Said, string Choice)> Assumed(Word word, string text) =>
        from part in word is Rule rule ? rule.Tails.Prepend<Word>(rule) : [word]
        from property in part.GetType().GetProperties()
        where property.PropertyType.IsEnum && property.GetIndexParameters().Length == 0
        let choice = (Enum)property.GetValue(part)!
        where Other(choice) is { IsAssumed: true }
        from said in Other(choice)!.Spellings
        where text.Contains(said, StringComparison.OrdinalIgnoreCase)
        select (said, Of(choice));

    private static SpeltAttribute? Other(Enum choice) => choice.GetType().GetField(choice.ToString())?.GetCustomAttribute<SpeltAttribute>();

    private static bool TryPercent(string text, out Quantity quantity)
    {
        quantity = default;
        if (
            text.Length < 2
            || text[^1] != '%'
            || !decimal.TryParse(text[..^1], NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var percent)
            || percent is <= 0 or > 100
        )
            return false;
        var tenths = percent * 10;
        if (tenths != decimal.Truncate(tenths))
            return false;
        quantity = Share((int)tenths, 1000);
        return true;
    }

    private static Quantity Share(int number, int of)
    {
        var (a, b) = (number, of);
        while (b != 0)
            (a, b) = (b, a % b);
        return new(number / a, of / a);
    }

    /// <summary>"4 of 7", "4 out of 7" or "4/7".</summary>
    public static (int Part, int Whole)? PartOfWhole(string text) =>
        PlainText.Keyword(text).Split(["out of", "of", "/"], StringSplitOptions.TrimEntries) is [var first, var second]
        && TryWhole(first, out var part)
        && TryWhole(second, out var whole)
        && whole >= Math.Max(1, part)
            ? (part, whole)
            : null;
}
