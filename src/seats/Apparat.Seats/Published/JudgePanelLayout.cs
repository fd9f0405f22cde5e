namespace Apparat.Seats;

/// <summary>Recognises a table as courts of appeal have it: a row for each case, with "Judge 1" and "Vote 1", "Judge 2" and "Vote 2".</summary>
internal static class JudgePanelLayout
{
    public static BallotList? In(BallotList table)
    {
        var places = Numbered(KnownColumnRoles.Name)
            .Join(Numbered(KnownColumnRoles.Side), NumberOf, NumberOf, (name, side) => (Name: name, Side: side))
            .ToList();
        if (places.Count < 2 || places.DistinctBy(place => NumberOf(place.Name)).Count() < places.Count)
            return null;
        var (size, count) = (places.Count, places.Count * table.Count);
        return new(
            table.Sheet,
            $"a row for each vote, with {size} pairs of columns such as \"{places[0].Name.Heading}\" and \"{places[0].Side.Heading}\"",
            count,
            i => table.LineOf(i / size)
        )
        {
            Columns =
            [
                .. table
                    .Columns.Except(places.SelectMany(place => new[] { place.Name, place.Side }))
                    .Select(c => new BallotColumnValues(c.Heading, count, i => c[i / size], ColumnSubject.Votes)),
            ],
            VoteOf = i => i / size,
            Taken =
            {
                [KnownColumnRoles.Name] = new("", count, i => places[i % size].Name[i / size]),
                [KnownColumnRoles.Side] = new("", count, i => places[i % size].Side[i / size]),
            },
        };

        IEnumerable<BallotColumnValues> Numbered(string role) =>
            table.Columns.Where(c =>
                NumberOf(c).Length > 0 && KnownColumnRoles.IsHeadingOf(role, string.Concat(c.Key.Where(char.IsLetter)))
            );
    }

    private static string NumberOf(BallotColumnValues column) => string.Concat(column.Key.Where(char.IsAsciiDigit));
}
