using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace Apparat.Files;

internal enum NumeralStyle
{
    Bullet,
    Decimal,
    LowerLetter,
    UpperLetter,
    LowerRoman,
    UpperRoman,
    Word,
}

/// <summary>The ways to write the number of a clause.</summary>
internal static partial class ClauseNumerals
{
    /// <summary>The words that mark a later insertion: "Article 4 bis" stands between 4 and 5.</summary>
    public const string Latin = "(?i:bis|ter|quater|quinquies|sexies|septies)";

    private const int Largest = 399;
    private const int LargestWord = 99;

    private static readonly (int Value, string Signs)[] RomanSigns =
    [
        (100, "C"),
        (90, "XC"),
        (50, "L"),
        (40, "XL"),
        (10, "X"),
        (9, "IX"),
        (5, "V"),
        (4, "IV"),
        (1, "I"),
    ];

    private static readonly Dictionary<string, int> Romans = Enumerable
        .Range(1, Largest)
        .ToDictionary(Roman, StringComparer.OrdinalIgnoreCase);

    [GeneratedRegex(@"\.|[-–:](?=[0-9])|(?<=^[A-Z])(?=[0-9])", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Joint { get; }

    [GeneratedRegex(
        $"((?<=[0-9])(?!(st|nd|rd|th)$)[A-Za-z]{{1,2}}|(?<=^[IVX]+)[ABEa-e]|-[A-Za-z]|[- ]?{Latin}| ?½)$",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Insertion { get; }

    /// <summary>The numerals that a number joins: 4, 2 and a in "4-2.a", or C and 21 in "C21".</summary>
    public static string[] Split(string number) => Joint.Split(number);

    /// <summary>The "4." of "4.2"; empty for a single numeral.</summary>
    public static string PrefixOf(string number) => number[..^Split(number)[^1].Length];

    /// <summary>What marks a number as inserted later, such as the "-A" of "III-A"; otherwise empty.</summary>
    public static string InsertionIn(string number) => Insertion.Match(number).Value;

    public static string Write(int value, NumeralStyle style) =>
        (value is >= 1 and <= Largest ? style : NumeralStyle.Decimal) switch
        {
            NumeralStyle.LowerLetter => Letters('a', value),
            NumeralStyle.UpperLetter => Letters('A', value),
            NumeralStyle.LowerRoman => Roman(value).ToLowerInvariant(),
            NumeralStyle.UpperRoman => Roman(value),
            NumeralStyle.Word when value <= LargestWord => Writing.Capital(NumberWords.Of(value)),
            _ => value.ToString(CultureInfo.InvariantCulture),
        };

    public static int? Whole(string? digits) =>
        int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    /// <summary>The style whose first numeral this is.</summary>
    public static NumeralStyle StyleOf(string? first) =>
        first switch
        {
            "a" => NumeralStyle.LowerLetter,
            "A" => NumeralStyle.UpperLetter,
            "i" => NumeralStyle.LowerRoman,
            "I" => NumeralStyle.UpperRoman,
            _ => NumeralStyle.Decimal,
        };

    /// <summary>Everything a numeral can mean: "i" is the first Roman number or the ninth letter.</summary>
    public static IEnumerable<(NumeralStyle Style, int Value)> Read(string numeral)
    {
        numeral = numeral[..^InsertionIn(numeral).Length];
        if (numeral.Length == 0)
            yield break;
        if (char.IsAsciiDigit(numeral[0]))
        {
            yield return (
                NumeralStyle.Decimal,
                int.Parse(string.Concat(numeral.TakeWhile(char.IsAsciiDigit)), CultureInfo.InvariantCulture)
            );
            yield break;
        }
        var isLower = char.IsLower(numeral[0]);
        if (numeral.Length <= 2 && numeral[0] == numeral[^1])
            yield return (
                isLower ? NumeralStyle.LowerLetter : NumeralStyle.UpperLetter,
                char.ToLowerInvariant(numeral[0]) - 'a' + 1 + (26 * (numeral.Length - 1))
            );
        if (Romans.TryGetValue(numeral, out var value) && isLower == char.IsLower(numeral[^1]))
            yield return (isLower ? NumeralStyle.LowerRoman : NumeralStyle.UpperRoman, value);
        if (NumberWords.Place(numeral.Replace(' ', '-')) is { } word)
            yield return (NumeralStyle.Word, word);
    }

    private static string Letters(char first, int value) => new((char)(first + ((value - 1) % 26)), ((value - 1) / 26) + 1);

    private static string Roman(int value)
    {
        var text = new StringBuilder();
        foreach (var (worth, signs) in RomanSigns)
        {
            for (; value >= worth; value -= worth)
                text.Append(signs);
        }
        return text.ToString();
    }
}
