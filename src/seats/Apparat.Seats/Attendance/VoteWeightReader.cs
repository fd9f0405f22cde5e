namespace Apparat.Seats;

/// <summary>Finds the column that says how many votes each member has, and adds them up.</summary>
internal sealed class VoteWeightReader(PeopleTable table)
{
    private const int Decimals = 8;
    private const int MostParts = 10_000;

    /// <summary>A spreadsheet keeps 15 digits of a third, so a smaller difference than this is none.</summary>
    private const decimal Noise = 1e-13m;

    /// <summary>Null if each member has one vote.</summary>
    public PeopleColumn? Column { get; } = table.Use(Choose(table));

    public VoteWeights? Sum(IEnumerable<ListedPerson> members, IEnumerable<ListedPerson>? here, IEnumerable<ListedPerson> represented)
    {
        if (Column is null)
            return null;
        // Beside a plain 250, the zeros of 1,500 are no decimals.
        var areWhole =
            table.Values(Column).Any(cell => cell.All(char.IsAsciiDigit))
            && table.Values(Column).Any(cell => cell is [not '0', .., ',', _, _, '0'])
            && !table.Rows[0].Block.Sheet.HasSemicolons;
        var weights = members.ToDictionary(member => member, member => Of(member, areWhole));
        var sums = Rounded([weights.Values.Sum(), here?.Sum(member => weights[member]) ?? 0, represented.Sum(member => weights[member])]);
        return new(sums[0], here is null ? null : sums[1], sums[2]);
    }

    private static PeopleColumn? Choose(PeopleTable table)
    {
        if (table.Choices.Columns.ContainsKey(AttendanceColumnRoles.Weight))
            return table.Take(AttendanceColumnRoles.Weight, "has each member's votes");
        var (weights, sizes) = (WithFigures(AttendanceColumnRoles.Weight), WithFigures(AttendanceColumnRoles.Size));
        if (weights.Count == 1 || weights.Count + sizes.Count == 0)
            return weights.FirstOrDefault();
        throw table.AskForColumn(
            AttendanceColumnRoles.Weight,
            "Which column, if any, says how many votes each member has?",
            [.. weights, .. sizes],
            TableQuestionChoice.NoColumn(AttendanceColumnRoles.Weight, "One vote each")
        );

        List<PeopleColumn> WithFigures(string role) =>
            table.Candidates(role).FindAll(column => table.IsMostly(column, cell => cell.Any(char.IsAsciiDigit) || CellError.Is(cell)));
    }

    // A count has eight decimals. Rounded one by one, a third of the votes would fall short of a third. So the sums are cut into
    // equal parts where they can be, and only the part is rounded.
    private static decimal[] Rounded(decimal[] sums)
    {
        var all = sums[0];
        var areExact = Array.TrueForAll(sums, sum => Math.Abs(sum - Math.Round(sum, Decimals)) <= Noise * all);
        var parts = areExact ? 0 : Enumerable.Range(1, MostParts).FirstOrDefault(CutsEvenly);
        if (parts == 0)
            return Array.ConvertAll(sums, sum => Math.Round(sum, Decimals));
        var part = Math.Round(all / parts * (1 - Noise), Decimals, MidpointRounding.ToPositiveInfinity);
        return Array.ConvertAll(sums, sum => Math.Round(sum / all * parts) * part);

        bool CutsEvenly(int count) =>
            Array.TrueForAll(sums, sum => Math.Abs((sum / all * count) - Math.Round(sum / all * count)) <= Noise * count);
    }

    private decimal Of(ListedPerson member, bool areWhole)
    {
        var rows = member.Rows.Where(row => row[Column].Length > 0).DistinctBy(row => row[Column]).DefaultIfEmpty(member.Row).ToList();
        if (rows is not [var row])
            throw new TableException(
                $"{table.Source}: {TableOmissions.Name(rows)} count as one member, but differ under \"{Column!.Heading}\". Give their votes in one row."
            );
        var cell = row[Column];
        var weight =
            cell.Contains('/') && QuantitySyntax.PartOfWhole(cell) is var (part, whole)
                ? (decimal)part / whole
                : table.Number(row, Column!, areWhole);
        if (weight is >= 0 and <= int.MaxValue)
            return weight.Value;
        var problem =
            cell.Length > 0 ? $"\"{cell}\" is no weight" : $"{TableOmissions.Quote(row.Label)} has nothing under \"{Column!.Heading}\"";
        throw new TableException(
            $"{row.Place}: {problem}. Write the number of votes, such as 1 or 2.5, or do without it.",
            new(
                TableReadingOptions.LeaveOut,
                TableReadingOptions.Spell(table.Rows.Where(other => other[Column] == cell)),
                "Leave out such rows"
            ),
            TableQuestionChoice.NoColumn(AttendanceColumnRoles.Weight, "One vote each")
        );
    }
}
