using System.Collections.Frozen;
using System.Globalization;

namespace Apparat.Seats;

/// <summary>What the rows of one table share.</summary>
internal sealed record TableRowContext(TableText Text, FrozenDictionary<string, int> Columns, Diagnostics Diagnostics)
{
    /// <summary>A vote's date stands in each of its rows, and is read once.</summary>
    public Dictionary<(string Column, string Text), DayRange?> Days { get; } = [];

    public bool HasPeriods => Days.Values.Any(days => days?.First != days?.Last);
}

/// <summary>A day, or all the days of a month or a year.</summary>
internal readonly record struct DayRange(DateOnly First, DateOnly Last);

internal enum YesOrNo
{
    Yes,
    No,
}

/// <summary>A row with its cells by heading. A cell that cannot be read gives null and an error at its place.</summary>
internal sealed class TableRow(TableRowContext table, (int Line, string[] Cells) row)
{
    private const int LastYear = 2200;
    private const int LongestBlank = 5;

    public int Line => row.Line;

    public string FileAndLine => Invariant($"{table.Text.File}, line {Line}");

    /// <summary>Empty if the table has no such column. The apostrophe that keeps a cell from being a formula is left out.</summary>
    public string this[string column] =>
        (Place(column) is var at and >= 0 ? row.Cells[at] : "") switch
        {
            ['\'', '=' or '+' or '-' or '@', ..] text => text[1..],
            var text => text,
        };

    /// <summary>Whether somebody compared the row with its source. An empty cell means no.</summary>
    public bool IsChecked => Word<YesOrNo>("checked") == YesOrNo.Yes;

    /// <summary>Whether the table has such a column.</summary>
    public bool Has(string column) => Place(column) >= 0;

    public bool Lacks(string column) =>
        this[column] is var text && (text.Length == 0 || (text.Length <= LongestBlank && CellValueParser.IsMissing(text)));

    public string? Needed(string column)
    {
        if (this[column] is { Length: > 0 } text)
            return text;
        Error("APP880", column, $"This row has nothing under \"{column}\".", "Fill it in, or delete the row.");
        return null;
    }

    public DateOnly? Day(string column) => Needed(column) is null ? null : table.Text.Day(row, Place(column), table.Diagnostics);

    public DayRange? Days(string column)
    {
        if (Needed(column) is not { } text)
            return null;
        if (table.Days.TryGetValue((column, text), out var known))
            return known;
        // A spreadsheet's number for a day is no year.
        return table.Days[(column, text)] =
            DateText.Span(text) is var (first, last) && first != last && last.Year < LastYear ? new(first, last)
            : Day(column) is { } day ? new(day, day)
            : null;
    }

    /// <summary>How many votes somebody has; null without an error if the cell is empty.</summary>
    public decimal? Weight()
    {
        if (Lacks("weight") || table.Text.Number(row, Place("weight"), table.Diagnostics) is not { } text)
            return null;
        if (
            decimal.TryParse(text.TrimEnd('%', ' '), NumberStyles.Float, CultureInfo.InvariantCulture, out var weight)
            && weight is >= 0 and <= int.MaxValue
        )
            return weight;
        Error(
            "APP881",
            "weight",
            $"\"{this["weight"]}\" is not a number of votes.",
            "Write a number such as 3 or 12.5, or leave it empty for one vote."
        );
        return null;
    }

    public int? Count(string column)
    {
        if (Lacks(column) || table.Text.Number(row, Place(column), table.Diagnostics, isWhole: true) is not { } text)
            return null;
        // A spreadsheet writes 4.0, but 4.000 may be four thousand.
        if (
            !text.EndsWith(".000", StringComparison.Ordinal)
            && int.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var count)
        )
            return count;
        Error("APP881", column, $"\"{this[column]}\" is not a count.", "Write a whole number without separators, or leave it empty.");
        return null;
    }

    /// <summary>One of some words; null without an error if the cell is empty.</summary>
    public T? Word<T>(string column, Func<string, T?>? otherWords = null)
        where T : struct, Enum
    {
        var text = this[column];
        if (text.Length == 0)
            return null;
        if (text.All(char.IsLetter) && Enum.TryParse<T>(text, ignoreCase: true, out var named))
            return named;
        var word = otherWords?.Invoke(PlainText.Keyword(text));
        if (word is null && !Lacks(column))
            Error(
                "APP881",
                column,
                $"Apparat does not know \"{text}\" under \"{column}\".",
                $"Write one of: {string.Join(", ", Enum.GetNames<T>()).ToLowerInvariant()}."
            );
        return word;
    }

    public string[] List(string column) => this[column].Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Reports a name that stands nowhere else, with the nearest one that does.</summary>
    public void Unknown(string column, string message, IEnumerable<string> known, string repair) =>
        Error(
            "APP882",
            column,
            message,
            table.Diagnostics.MayGuess
            && (
                Nearest.To(this[column], known)
                ?? known.FirstOrDefault(name => name.Contains(this[column], StringComparison.OrdinalIgnoreCase))
            )
                is { } meant
                ? $"Did you mean {meant}?"
                : repair
        );

    public void Error(string code, string column, string message, string repair) =>
        table.Diagnostics.Error(code, table.Text.Place(row, Math.Max(0, Place(column))), message, repair: repair);

    private int Place(string column) => table.Columns.TryGetValue(column, out var place) ? place : -1;
}
