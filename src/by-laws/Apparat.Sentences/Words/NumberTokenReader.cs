using System.Globalization;

namespace Apparat.Sentences;

/// <summary>Reads numbers, shares and lengths of time: "twenty-one (21) clear days", "two-thirds", "66 2/3%", "3:1".</summary>
internal static class NumberTokenReader
{
    public const int Year = 365;
    public const int Month = 30;

    private const int LongestMonth = 31;

    private static readonly HashSet<string> KindsOfDay = WordScanner.Set(
        "clear calendar business working full consecutive successive continuous fiscal financial academic"
    );
    private static readonly HashSet<string> Cited = WordScanner.Set(
        "section article rule clause paragraph subsection subrule subclause schedule"
    );

    public static Token[] Fold(Token[] words)
    {
        var tokens = new List<Token>(words.Length);
        for (var at = 0; at < words.Length; )
        {
            var token = Cited.Contains(words.At(at - 1)) ? null : WithAHalf(words, at) ?? Quantity(words, at);
            tokens.Add(token ?? words[at]);
            at += token?.Parts.Length ?? 1;
        }
        return [.. tokens];
    }

    /// <summary>The value of a word that multiplies the number before it.</summary>
    public static int? Multiple(string word) =>
        word switch
        {
            "dozen" => 12,
            "hundred" => 100,
            "thousand" => 1000,
            _ => null,
        };

    // "Two and a half weeks" and "a year and a half", in a smaller unit and rounded up.
    private static Token? WithAHalf(Token[] words, int at)
    {
        if ((words.At(at) == "a" ? (1, at + 1) : Whole(words, at)) is not var (whole, end))
            return null;
        var (noun, half) = words.At(end) == "and" ? (end + 3, end) : (end, end + 1);
        if (
            (words.At(half), words.At(half + 1), words.At(half + 2)) is not ("and", "a" or "one", "half")
            || Days(words.At(noun)) is not (> 1 and var days)
        )
            return null;
        var (token, halves) = (Token.Join(Token.Length, words[at..(end + 4)]), (2 * whole) + 1);
        (token.Value, token.Unit) = days == Year ? (6 * halves, Month) : (((halves * (days == Month ? LongestMonth : days)) + 1) / 2, 1);
        return token;
    }

    private static Token? Quantity(Token[] words, int at)
    {
        if (Amount(words, at) is not var (value, unit, end))
            return null;
        // "Ten (10%)" is one figure, but in "six (2/3)" and "9 out of 10 (90%)" the brackets hold another.
        if (
            words.At(end) == "<open>"
            && Amount(words, end + 1) is { } again
            && words.At(again.End) == "<close>"
            && (again.Unit == 0 || unit > 0 || (again.Unit == 1000 && words.At(at - 2) != "out"))
        )
        {
            // Where words and figures differ, neither is counted.
            if (again.Unit == unit ? again.Value != value : unit == 0 && again.Value != 10 * value)
                return Join(Token.Unclear, words[at..(again.End + 1)], Days(words.At(FindNoun(again.End + 1))) > 0 ? 0 : value, unit);
            end = again.End + 1;
            if (unit == 0 && (words.At(end) == "percent" || again.Unit > 0))
                (value, unit, end) = (value * 10, 1000, words.At(end) == "percent" ? end + 1 : end);
        }
        if (value == 0 || (unit > 0 && value > unit))
            return null;
        var symbol = unit > 0 ? Token.Share : Token.Number;
        var noun = FindNoun(end);
        if (unit == 0 && words.At(noun) == "fortnight")
            (symbol, value, unit, end) = (Token.Length, 2 * value, Days("week"), noun + 1);
        else if (unit == 0 && Days(words.At(noun)) is > 0 and var days)
            (symbol, unit, end) = (Token.Length, days, noun + 1);
        else if (unit == 0 && words.At(noun) == "hour" && value % 24 == 0)
            (symbol, value, unit, end) = (Token.Length, value / 24, 1, noun + 1);
        return Join(symbol, words[at..end], value, unit);

        int FindNoun(int from) => from + words.Skip(from).TakeWhile(word => KindsOfDay.Contains(word.Symbol)).Count();
    }

    private static Token Join(string symbol, Token[] words, int value, int unit)
    {
        var token = Token.Join(symbol, words);
        (token.Value, token.Unit) = (value, unit);
        return token;
    }

    private static (int Value, int Unit, int End)? Amount(Token[] words, int at)
    {
        var word = words.At(at);
        if (word == "half" && (words.At(at + 1) == "a" ? at + 2 : at + 1) is var dozen && words.At(dozen) == "dozen")
            return (6, 0, dozen + 1);
        if (word == "half" && words.At(at + 1) is not ("yearly" or "year" or "an"))
            return (1, 2, at + 1);
        if (word == "a" && words.At(at + 2) == "of" && NumberWords.Denominator(words.At(at + 1)) is > 0 and var one)
            return (1, one, at + 2);
        // A hyphen at the end of a line gets lost.
        if (word is "onethird" or "twothird")
            return (InWords(word[..3]), 3, at + 1);
        if (word is [>= '0' and <= '9', ..] && InFigures(words, at) is { } share)
            return share;
        if (Whole(words, at) is not var (value, end))
            return null;
        if (NumberWords.Denominator(words.At(end)) is var part && value < part)
            return (value, part, end + 1);
        if (
            words.At(end) == "in"
            && Whole(words, end + 1) is (<= 100 and var all, var last)
            && value < all
            && words.At(last) is "of" or "member"
        )
            return (value, all, last);
        if ((value, words.At(end)) is (66, "2/3") or (33, "1/3") && AfterPercent(words, end + 1) is { } thirds)
            return (value / 33, 3, thirds);
        return AfterPercent(words, end) is { } after ? (value * 10, 1000, after) : (value, 0, end);
    }

    private static (int, int, int)? InFigures(Token[] words, int at)
    {
        var word = words[at].Symbol.TrimEnd('r', 'd', 't', 'h');
        if (word.Split('/') is [var top, var bottom] && Figure(top) is { } over && Figure(bottom) is > 0 and <= 100 and var under)
            return (over, under, at + 1);
        if (word.Split(':') is [var ayes, "1"] && Figure(ayes) is > 1 and < 10 and var odds)
            return (odds, odds + 1, at + 1);
        return word.Split('.') is [var whole, [_] tenth] && Figure(whole + tenth) is { } tenths && AfterPercent(words, at + 1) is { } end
            ? (tenths, 1000, end)
            : null;
    }

    private static (int Value, int End)? Whole(Token[] words, int at)
    {
        if (words.At(at) is [>= '0' and <= '9', ..] digits)
            return Figure(digits) is { } figure ? (figure, at + 1) : null;
        if (words.At(at - 1) == "no" || InWords(words.At(at++)) is not (> 0 and var value))
            return null;
        if (value < 10 && Multiple(words.At(at)) is { } multiple)
        {
            (value, at) = (value * multiple, at + 1);
            var next = words.At(at) == "and" ? at + 1 : at;
            return InWords(words.At(next)) > 0 && Whole(words[next..Math.Min(words.Length, next + 5)], 0) is { } rest
                ? (value + rest.Value, next + rest.End)
                : (value, at);
        }
        return value >= 20 && InWords(words.At(at)) is > 0 and < 10 and var ones ? (value + ones, at + 1) : (value, at);
    }

    private static int InWords(string word) => Multiple(word) ?? NumberWords.Value(word) ?? 0;

    private static int? AfterPercent(Token[] words, int at) =>
        words.At(at) is "percent" or "percentage" ? at + 1
        : words.At(at) == "per" && words.At(at + 1) == "cent" ? at + 2
        : null;

    private static int? Figure(string word) =>
        int.TryParse(word, NumberStyles.AllowThousands, CultureInfo.InvariantCulture, out var number) && number < 100_000 ? number : null;

    private static int Days(string unit) =>
        unit switch
        {
            "day" => 1,
            "week" => 7,
            "fortnight" => 14,
            "month" => Month,
            "year" => Year,
            _ => 0,
        };
}
