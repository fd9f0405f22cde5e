using Apparat.Reviewing.Page;

namespace Apparat.Reviewing.Replies;

/// <summary>Turns the rows "filled" of a model's rulebook into the seats of the board.</summary>
internal static class ReplySeats
{
    /// <summary>Null if it has no such row, or one that cannot be read.</summary>
    public static SeatRow? Of(ParsedModelRulebook reading)
    {
        if (reading.Body(AnswerRoles.Board) is not { } board || board["filled"].ToList() is not [_, ..] rows)
            return null;
        var groups = rows.ConvertAll(row => row.Sources.IsEmpty ? null : SeatRowTextFormat.Read(row.Value, FillerOf));
        foreach (var (row, _) in rows.Zip(groups).Where(pair => pair.Second is null))
            reading.LeaveOut(board, row, "it needs a number, \"by\", an id and its sentence");
        return groups.Contains(null)
            ? null
            : new([.. groups.SelectMany(some => some!)], Certainty.ReadByModel)
            {
                Sources = [.. rows.SelectMany(row => row.Sources).Distinct()],
            };

        SeatChooser FillerOf(string words)
        {
            var id = words.Split(' ')[0].ToLowerInvariant();
            return new(reading.RoleOf(id), reading.NameOf(id));
        }
    }
}
