using System.Text.RegularExpressions;
using CsvHelper;

namespace Apparat.Files;

/// <summary>Splits a text, as <see cref="TextFile"/> reads it, into rows and cells.</summary>
internal static partial class CsvSplitter
{
    /// <summary>The separator of a table with one column. <see cref="TextFile"/> leaves no form feed in a text.</summary>
    public const char NoSeparator = '\f';

    // The library would skip every line that starts with #, also the rows. So remarks get a sign that no text has.
    private const string RemarkMark = "\v";

    public static bool CanSeparate(char sign) => char.IsAscii(sign) && sign != '"';

    /// <summary>Rows with the lines they start in. Text in quotes may run over several lines; spaces around cells and quotes do not count.</summary>
    public static IEnumerable<(int Line, string[] Cells, bool IsBroken)> Split(string text, char separator, bool hasRemarks = true)
    {
        if (hasRemarks)
            text = HashLine.Replace(text, line => IsRemark(line.ValueSpan, separator) ? RemarkMark + line.Value : line.Value);
        var options = new CsvReaderOptions
        {
            Separator = separator,
            HasHeader = false,
            DetectSeparatorHint = false,
            SkipLines = text.StartsWith("sep=", StringComparison.OrdinalIgnoreCase) ? 1 : 0,
            SkipEmptyLines = false,
            CommentPrefix = RemarkMark[0],
            TrimWhitespace = true,
            TrackLineNumbers = true,
            PoolStrings = true,
        };
        using var reader = CsvHelper.CsvReader.FromText(text, options);
        while (reader.Read())
            yield return ((int)reader.LineNumber, Array.ConvertAll(reader.Current.ToArray(), Cleaned), HasBrokenQuotes(reader));
    }

    [GeneratedRegex("#(?<=^#).*", RegexOptions.Multiline, Timeout.Infinite)]
    private static partial Regex HashLine { get; }

    // Exports of old programs fill cells up with zero bytes.
    private static string Cleaned(string cell) => cell.Replace(RemarkMark, "", StringComparison.Ordinal).Trim().TrimEnd('\0').Trim();

    // The library reports only the first fault of a row, so a harmless 5" would hide a quotation mark that is never closed.
    private static bool HasBrokenQuotes(CsvHelper.CsvReader row)
    {
        const byte Quote = (byte)'"';
        for (var i = 0; i < row.FieldCount; i++)
        {
            if (row.GetRawSpan(i).Trim(" \t"u8) is not [Quote, .. var rest])
                continue;
            if (rest is not [.. var inside, Quote] || inside.Count(Quote) != 2 * row.GetSpan(i).Count(Quote))
                return true;
        }
        return false;
    }

    // A line that starts with # is a remark, unless it is a row: a heading "#", a number "#1", or an error of a spreadsheet.
    private static bool IsRemark(ReadOnlySpan<char> line, char separator)
    {
        var end = line.IndexOf(separator);
        if (end < 0)
            return true;
        var cell = line[..end];
        var isNumber = cell.Length <= 1 || !cell[1..].ContainsAnyExceptInRange('0', '9');
        var isError = cell is "#N/A" || (cell is [.., '!' or '?'] && !cell.Contains(' '));
        return !isNumber && !isError;
    }
}
