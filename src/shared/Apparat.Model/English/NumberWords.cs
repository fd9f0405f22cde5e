using System.Globalization;

namespace Apparat.Model;

/// <summary>Numbers and fractions in words.</summary>
internal static class NumberWords
{
    private static readonly string[] Small =
        "zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen seventeen eighteen nineteen".Split(
            ' '
        );
    private static readonly string[] Tens = "twenty thirty forty fifty sixty seventy eighty ninety".Split(' ');
    private static readonly string[] Ordinals = "first second third fourth fifth sixth seventh eighth ninth tenth".Split(' ');
    private static readonly Dictionary<string, int> Values = Enumerable.Range(0, 100).ToDictionary(Of, StringComparer.OrdinalIgnoreCase);
    private static readonly Dictionary<string, int> Places = Enumerable
        .Range(1, 99)
        .SelectMany(number => new[] { Of(number), Ordinal(number) }, KeyValuePair.Create)
        .ToDictionary(place => place.Value, place => place.Key, StringComparer.OrdinalIgnoreCase);

    /// <summary>From "zero" to "ninety-nine", and other numbers in figures.</summary>
    public static string Of(int number) =>
        number switch
        {
            < 0 or >= 100 => number.ToString(CultureInfo.InvariantCulture),
            < 20 => Small[number],
            _ => Tens[(number / 10) - 2] + (number % 10 == 0 ? "" : $"-{Small[number % 10]}"),
        };

    public static int? Value(string word) => Values.TryGetValue(word, out var value) ? value : null;

    /// <summary>A place in a list: 21 for "twenty-one" or "twenty-first". Null for other words.</summary>
    public static int? Place(string word) =>
        word.ToLowerInvariant().Replace("-and-", "-").Split("-hundred") switch
        {
            [var hundreds, "" or "th"] => 100 * Value(hundreds),
            [var hundreds, ['-', .. var rest]] => (100 * Value(hundreds)) + Place(rest),
            _ => Places.TryGetValue(word, out var value) ? value : null,
        };

    /// <summary>3 for "third" or "thirds"; 0 if the word names no part.</summary>
    public static int Denominator(string word) =>
        Inflection.Singular(word) switch
        {
            "half" or "halve" => 2,
            "quarter" => 4,
            "twentieth" => 20,
            var one => Array.IndexOf(Ordinals, one, 2) + 1,
        };

    /// <summary>"Half", "two thirds", "60%" or "4/7".</summary>
    public static string Share(int over, int under) =>
        (over, under) switch
        {
            (1, 2) => "half",
            (_, 3 or 4) => $"{Of(over)} {(under == 3 ? "third" : "quarter")}{(over == 1 ? "" : "s")}",
            _ when 1000 % under == 0 => FormattableString.Invariant($"{over * 100.0 / under}%"),
            _ => $"{over}/{under}",
        };

    private static string Ordinal(int number) =>
        number switch
        {
            <= 10 => Ordinals[number - 1],
            12 => "twelfth",
            < 20 => Of(number) + "th",
            _ => number % 10 == 0 ? Of(number)[..^1] + "ieth" : $"{Of(number / 10 * 10)}-{Ordinal(number % 10)}",
        };
}
