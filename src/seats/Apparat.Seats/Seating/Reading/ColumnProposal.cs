using static Apparat.Seats.SeatColumnRoles;

namespace Apparat.Seats;

/// <summary>Tells from their order what the dates under unknown headings are, and asks about them and the appointer at once.</summary>
internal sealed class ColumnProposal(PeopleTable table, DateOnly today)
{
    private const int RowsSampled = 400;
    private const int YoungestMember = 28;
    private const int AgeOfMajority = 18;
    private const int YearsAhead = 15;
    private const int MostAppointerColumns = 4;

    private readonly OrderedDictionary<string, PeopleColumn?> _dates = [];
    private readonly Dictionary<PeopleColumn, List<int?>> _years = [];

    /// <summary>In a row, the birth comes long before the start, and the start before the end.</summary>
    public void AddDates(List<PeopleColumn> unknown, PeopleColumn? start, bool needsStart, bool needsEnd)
    {
        if (unknown.Count == 0)
            return;
        if (needsStart && unknown.Find(column => table.IsMostly(column, DateCellReader.IsPeriod)) is { } periods)
        {
            _dates[Service] = periods;
            return;
        }
        var births = unknown.FindAll(column =>
            unknown.Count > 1
            && MayHaveBirths(column)
            && unknown.TrueForAll(other => other == column || YearsBetween(column, other) >= YoungestMember)
        );
        var dates = unknown.Except(births).ToList();
        // Of nomination and oath, which fall in one year, the later column is mostly the oath.
        if (needsStart)
            _dates[From] = start = dates.FindLast(column =>
                !HasFuture(column) && dates.TrueForAll(other => YearsBetween(other, column) <= 0)
            );
        if (!needsEnd)
            return;
        var ends = dates.FindAll(column => start is null || YearsBetween(start, column) > 0);
        _dates[TermEnds] = ends.Find(column => HasFuture(column) || Years(column).All(year => year is not null));
        if (ends.Find(column => column != _dates[TermEnds] && !HasFuture(column)) is { } left)
            _dates[Until] = left;
    }

    public bool MayHaveBirths(PeopleColumn column) => Years(column).Max() + AgeOfMajority < today.Year;

    /// <summary>Null if there is nothing to propose. Beside a proposed appointer, the other columns are offered too.</summary>
    public TableException? Question(List<PeopleColumn> appointers, List<PeopleColumn> others)
    {
        List<(string Role, PeopleColumn? Column)> dates = [.. _dates.Select(pair => (pair.Key, pair.Value))];
        var proposals = appointers
            .OrderByDescending(column => table.IsMostly(column, NonPersonRowWords.IsLikeAFullName))
            .Take(MostAppointerColumns)
            .Union(appointers is [] ? [] : others)
            .Append(null)
            .Select(column => appointers.Count == 0 ? dates : [(KnownColumnRoles.AppointedBy, column), .. dates])
            .ToList();
        var meanings = proposals[0]
            .Where(one => one.Column is not null)
            .Select(one => $"\"{one.Column!.Heading}\" as {Meaning(one.Role)}")
            .ToList();
        if (meanings.Count == 0)
            return null;
        proposals.Add(proposals[0].ConvertAll(one => (one.Role, (PeopleColumn?)null)));
        return new(
            $"{table.Source}: Apparat would read {Writing.List(meanings)}. Is that right?",
            [.. proposals.Select(Choice).Distinct()]
        );
    }

    private static string Meaning(string role) =>
        role switch
        {
            From => "the start",
            Until => "the day of leaving",
            TermEnds => "the end of the term",
            Service => "the time in office",
            _ => "the appointer",
        };

    private TableQuestionChoice Choice(List<(string Role, PeopleColumn? Column)> roles, int place)
    {
        var label =
            place == 0 ? "Yes"
            : roles.TrueForAll(one => one.Column is null) ? "Use none of them"
            : roles[0].Column is { } other ? $"The appointer is \"{other.Heading}\""
            : "No column has the appointer";
        return new(
            TableReadingOptions.Column,
            string.Join("; ", roles.Select(one => $"{one.Role}={(one.Column is null ? "" : table.NameOf(one.Column))}")),
            label
        );
    }

    private bool HasFuture(PeopleColumn column) => Years(column).Max() > today.Year + 1;

    private int YearsBetween(PeopleColumn earlier, PeopleColumn later)
    {
        var gaps = Years(earlier).Zip(Years(later), (first, second) => second - first).OfType<int>().Order().ToList();
        return gaps.ElementAtOrDefault(gaps.Count / 2);
    }

    private List<int?> Years(PeopleColumn column) =>
        _years.TryGetValue(column, out var years)
            ? years
            : _years[column] = [
                .. table
                    .Rows.Where((_, at) => at % (1 + (table.Rows.Count / RowsSampled)) == 0)
                    .Select(row => DateCellReader.YearIn(row[column], today.Year + YearsAhead)),
            ];
}
