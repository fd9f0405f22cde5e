using System.Text;

namespace Apparat.Files;

/// <summary>The text of cells, in one form for all formats.</summary>
internal static class CellText
{
    /// <summary>With single spaces, and without empty lines.</summary>
    public static string Of(string text) =>
        text.AsSpan().ContainsAnyExceptInRange(' ', '~') || text.Contains("  ", StringComparison.Ordinal)
            ? string.Join('\n', text.Split('\n').Select(OneLine).Where(line => line.Length > 0))
            : text.Trim();

    private static string OneLine(string text) =>
        string.Join(' ', PlainText.Of(text).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    /// <summary>Rows as messages quote them, each in its own line.</summary>
    public static string Lines(List<(int Line, string[] Cells)> rows)
    {
        var (text, at) = (new StringBuilder(), 1);
        foreach (var (line, cells) in rows)
        {
            text.Append('\n', line - at).AppendJoin(',', cells.Select(OneLine));
            at = line;
        }
        return text.ToString();
    }
}
