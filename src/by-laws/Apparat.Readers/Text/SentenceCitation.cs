namespace Apparat.Readers;

/// <summary>How a sentence is cited: by the number of its clause, or else by its heading, its page or its place.</summary>
internal static class SentenceCitation
{
    public static string Of(string id, string number, string heading, int page) =>
        IsByHeading(number, heading) || number.Contains(' ', StringComparison.Ordinal) ? $"“{number}”"
        : number.Length > 0 ? $"clause {number}"
        : heading.Length > 0 ? $"the section “{heading}”"
        : page > 0 ? Invariant($"page {page}")
        : $"sentence {PlaceOf(id)}";

    /// <summary>Whether the heading of a clause serves as its number.</summary>
    public static bool IsByHeading(string number, string heading) =>
        heading.Length > 0 && number.StartsWith(heading.TrimEnd('?'), StringComparison.Ordinal);

    // Sentences without a number or a heading have the ids "Text", "Text-2" and so on.
    private static string PlaceOf(string id) => id.Split('-') is [_, .., var last] && last.All(char.IsAsciiDigit) ? last : "1";
}
