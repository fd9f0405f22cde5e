using Apparat.English;
using Apparat.Files.Tables;

namespace Apparat.Recounting.Seating;

/// <summary>What a page or chart is about and where it comes from: as the user says, as the lines around the list say, or by the file's name.</summary>
internal static class SeatCaption
{
    private const string SourceLabel = "Source:";

    /// <summary>Null if nothing names the body.</summary>
    public static string? Subject(SeatAnswer answer)
    {
        if (answer.Options.Title is { } given)
            return given;
        var whole = TitleLine(answer.List.Table) ?? answer.List.Table.Rows.FirstOrDefault()?.Block.Sheet.PageTitle;
        if (answer.Bodies is not [{ Name: [_, ..] body }])
            return whole;
        return whole is not null && answer.List.Bodies.Count > 1 ? $"{whole}, {body}" : body;
    }

    public static string Title(SeatAnswer answer) =>
        $"{Subject(answer) ?? Writing.Capital(Path.GetFileNameWithoutExtension(answer.List.File).Replace('_', ' ').Replace('-', ' '))}: who {(ShowsLeaders(answer) ? "joined under" : "owes a seat to")} whom";

    public static bool ShowsLeaders(SeatAnswer answer) =>
        answer.List.NamesLeaders || (!answer.LeadersAppoint && answer.Bodies.Any(body => body.Leaders.Count > 0));

    public static string Source(SeatAnswer answer)
    {
        var listed = answer
            .List.Table.Remarks.Select(Bare)
            .FirstOrDefault(line => line.StartsWith(SourceLabel, StringComparison.OrdinalIgnoreCase));
        return $"{SourceLabel} {(answer.Options.Source ?? listed?[SourceLabel.Length..] ?? answer.List.File).Trim(' ', '.', ',')}. Counted with Apparat.";
    }

    private static string Bare(string line) => CellTextReader.Plain(line.TrimStart('#'));

    private static string? TitleLine(PeopleTable table) =>
        table is { Remarks: [var first, ..], Rows: [var row, ..] }
        && first == row.Block.Sheet[0, 0]
        && Bare(first) is [_, ..] title
        && !NonPersonRowWords.IsRemark(title)
            ? title
            : null;
}
