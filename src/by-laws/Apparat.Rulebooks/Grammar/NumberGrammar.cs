using System.Globalization;
using System.Numerics;

namespace Apparat.Rulebooks;

/// <summary>Numbers and shares, in digits or in words: "twenty-one (21)", "2/3rds", "66⅔%", "one in ten".</summary>
internal static class NumberGrammar
{
    private const int Largest = 10_000_000;
    private const int FinestShare = 10_000;

    public static bool TakeAtLeast(this WordCursor words) =>
        words.Take("at least", "no|not less|fewer than", "[a] minimum|min [.] [of]", ">=");

    public static bool TakeAtMost(this WordCursor words) =>
        words.Take("at most", "no|not|nor|never more than", "[up] [to] [a] maximum|max [.] [of]", "up to", "capped at");

    /// <summary>A whole number, which may be repeated in brackets.</summary>
    public static int? TakeNumber(this WordCursor words)
    {
        var number = words.Try(() => Whole(words));
        words.Try(() => number is not null && words.Take("(") && Whole(words) == number && words.Take(")"));
        return number;
    }

    /// <summary>A share above 0 and up to the whole, which may be repeated in brackets.</summary>
    public static Quantity? TakeShare(this WordCursor words)
    {
        var share = Share(words);
        words.Try(() => share is not null && words.Take("(") && Share(words) == share && words.Take(")"));
        return share;
    }

    private static Quantity? Share(WordCursor words) =>
        words.Try(() => Percentage(words)) ?? words.Try(() => InDigits(words)) ?? words.Try(() => InWords(words));

    private static Quantity? Percentage(WordCursor words)
    {
        if (words.Next.Split('.') is [var whole, { Length: 1 or 2 } part] && Digits(whole + part.PadRight(2, '0')) is { } hundredths)
        {
            words.At++;
            return TakePercent(words) ? Reduced(hundredths, FinestShare) : null;
        }
        if (words.TakeNumber() is not (<= 100 and var number))
            return null;
        // "Ten (10%)" and "ten (10%) per cent".
        if (words.Try(() => words.Take("(") && Whole(words) == number && words.Take("% ) [percent] [per] [cent]")))
            return Reduced(number, 100);
        words.Take("and|-");
        var rest = words.Try(() => InDigits(words)) ?? words.Try(() => InWords(words)) ?? new(0, 1);
        return TakePercent(words) ? Reduced((number * rest.OutOf) + rest.Number, 100 * rest.OutOf) : null;
    }

    private static bool TakePercent(WordCursor words) => words.Take("%|percent|pc", "per cent");

    private static Quantity? InDigits(WordCursor words)
    {
        var share =
            words.Next.Split('/') is [var top, var bottom] ? Reduced(Digits(top), Digits(bottom))
            : words.Next.Split(':') is [var ayes, "1"] && Digits(ayes) is > 1 and var odds ? Reduced(odds, odds + 1)
            : null;
        words.At++;
        words.Take("rd|th|s");
        return share;
    }

    private static Quantity? InWords(WordCursor words)
    {
        if (words.Sees("half [a] dozen"))
            return null;
        var over = words.Take("a|an") || words.Sees("half|third|quarter") ? 1 : words.TakeNumber();
        if (words.Take("out of [the|every]", "in [every]"))
            return Reduced(over, words.TakeNumber());
        var under = NumberWords.Denominator(words.Next);
        words.At++;
        return Reduced(over, under);
    }

    private static Quantity? Reduced(int? over, int? under)
    {
        if (over is not (> 0 and var top) || under is not { } bottom || top > bottom)
            return null;
        var common = (int)BigInteger.GreatestCommonDivisor(top, bottom);
        return bottom / common <= FinestShare ? new(top / common, bottom / common) : null;
    }

    private static int? Whole(WordCursor words)
    {
        if (Digits(words.Next) is { } digits)
        {
            words.At++;
            return digits;
        }
        return words.Take("half [a] dozen") ? 6 : Multiple(words, "thousand", 1000, Hundreds);

        int? Hundreds() => Multiple(words, "hundred", 100, () => Multiple(words, "dozen", 12, () => BelowAHundred(words)));
    }

    private static int? Multiple(WordCursor words, string unit, int size, Func<int?> smaller)
    {
        // "Dozens" does not say how many.
        var times = words.Sees($"[a] {unit}") && words.Next != $"{unit}s" ? 1 : smaller();
        if (times is null || !words.Take($"[a] {unit}"))
            return times;
        return (times * size) + (words.Try(Remainder) ?? 0);

        int? Remainder()
        {
            words.Take("and");
            return smaller() is { } rest && rest < size && NumberWords.Denominator(words.Next) == 0 ? rest : null;
        }
    }

    private static int? BelowAHundred(WordCursor words)
    {
        if (NumberWords.Value(words.Next) is not { } number)
            return null;
        words.At++;
        if (number < 20 || NumberWords.Value(words.Next) is not (> 0 and < 10 and var ones))
            return number;
        words.At++;
        return number + ones;
    }

    private static int? Digits(string word) =>
        int.TryParse(word, NumberStyles.AllowThousands, CultureInfo.InvariantCulture, out var number) && number <= Largest ? number : null;
}
