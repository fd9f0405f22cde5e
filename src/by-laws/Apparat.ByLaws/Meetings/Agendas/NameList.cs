namespace Apparat.ByLaws;

/// <summary>The names in one field of a meeting: one on each line, or all in a row.</summary>
internal static class NameList
{
    private const int MostShown = 8;

    public static string[] In(string text)
    {
        string[] separators =
            text.Contains('\n') ? ["\n"]
            : text.Contains(';') ? [";"]
            : [",", " and "];
        return text.Split(separators, StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
    }

    /// <summary>Null where the text may not name them one by one, as in "Ada and twenty others" or "Lee, Ada".</summary>
    public static int? Count(string text) =>
        In(text) is var names && (text.Contains('\n') || (names.Length > 1 && Array.TrueForAll(names, IsFullName))) ? names.Length : null;

    /// <summary>Those of one text that another lacks.</summary>
    public static string[] Beyond(string text, string other) =>
        // A single name may have a comma in it.
        other.Split('\n').Contains(text)
            ? []
            : [.. In(text).Except(In(other), StringComparer.OrdinalIgnoreCase)];

    /// <summary>"Ada, Bo and 12 more".</summary>
    public static string InBrief(string[] names) =>
        Writing.List(names.Length <= MostShown ? names : [.. names[..(MostShown - 1)], Invariant($"{names.Length - MostShown + 1} more")]);

    private static bool IsFullName(string name) =>
        name.Split(' ') is [[var first, ..], .., [var last, ..]] && char.IsUpper(first) && char.IsUpper(last);
}
