using System.Globalization;

namespace Apparat.History;

/// <summary>A row as a request showed it. A saved reply keeps those that it cites, to find them again in a record that has changed.</summary>
internal sealed record CitedRow(int Number, string Id, Stretch? When, string Text)
{
    private const string Key = "row";

    public string Line =>
        FormattableString.Invariant(
            $"{Key}|{Number}|{Id}|{(When is { } days ? $"{DateText.Iso(days.From)}..{DateText.Iso(days.Until)}" : "")}|{Text}"
        );

    public static CitedRow Of(RecordRow row, int index) =>
        new(index + 1, EssayRequest.AsField(row.Id), row.Fact.When, EssayRequest.AsField(row.Text));

    /// <summary>Null for any other line.</summary>
    public static CitedRow? Read(string line) =>
        line.TrimEnd('\r').Split('|') is [Key, var number, var id, var days, var text]
        && int.TryParse(number, CultureInfo.InvariantCulture, out var at)
            ? new(at, id, Array.ConvertAll(days.Split(".."), Day) is [{ } from, { } until] ? new Stretch(from, until) : null, text)
            : null;

    /// <summary>Today's row with the same id and statement, and the nearest days. Null if it is gone or says something else.</summary>
    public RecordRow? FindIn(IEnumerable<RecordRow> rows) =>
        rows.Where(row => EssayRequest.AsField(row.Id) == Id && (row.Fact.When == When || SharesDaysWith(row)) && StatesTheSame(row))
            .MaxBy(row => (row.Fact.When == When, row.Fact.When?.From == When?.From));

    /// <summary>Whether today's row answers otherwise for some days: that it began, lasted or ended then.</summary>
    public bool DiffersOn(Stretch days, RecordRow today) =>
        (When, today.Fact.When) is ({ } old, { } now)
        && (
            days.Meets(old) != days.Meets(now)
            || days.Meets(Stretch.Of(old.From)) != days.Meets(Stretch.Of(now.From))
            || (old.Until < DateOnly.MaxValue && days.Meets(Stretch.Of(old.Until)) != days.Meets(Stretch.Of(now.Until)))
        );

    private bool SharesDaysWith(RecordRow row) => When is { } days && row.Fact.When?.Meets(days) == true;

    // A text is "Statement (days). (note)". A note may have been added since, but not changed.
    private bool StatesTheSame(RecordRow row)
    {
        var bare = row with { Fact = new(null, row.Fact.Text, row.Fact.Grounds with { Note = "" }) };
        var statement = EssayRequest.AsField(bare.Text)[..^1];
        return Text.StartsWith(statement, StringComparison.Ordinal)
            && Text[statement.Length..].Split('.', 2) is ["" or [' ', '(', .., ')'], var note]
            && (note.Length == 0 || note == EssayRequest.AsField($" ({row.Fact.Grounds.Note})"));
    }

    private static DateOnly? Day(string text) =>
        DateOnly.TryParseExact(text, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day) ? day : null;
}
