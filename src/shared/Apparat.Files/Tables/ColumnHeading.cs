namespace Apparat.Files;

/// <summary>How columns are named and compared.</summary>
internal static class ColumnHeading
{
    /// <summary>What makes two headings the same: their letters and digits.</summary>
    public static string KeyOf(string heading) =>
        string.Concat(heading.Replace("#", "number", StringComparison.Ordinal).Where(char.IsLetterOrDigit)).ToLowerInvariant();

    /// <summary>A heading on one line, or "column C" if there is none.</summary>
    public static string Named(string heading, int at) =>
        heading.Length > 0
            ? string.Join(' ', heading.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries))
            : $"column {Letters(at)}";

    public static string Letters(int at) => $"{(at < 26 ? "" : Letters((at / 26) - 1))}{(char)('A' + (at % 26))}";
}
