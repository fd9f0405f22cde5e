namespace Apparat.Seats;

/// <summary>Joins the rows that stand for one vote: a name that is listed again, and joint owners.</summary>
internal sealed class DuplicateRowMerger(PeopleTable table, PeopleColumn? weight, bool isOfACall)
{
    private const string SameName = "same name";
    private const string OnePerson = "one person";
    private const string TwoPeople = "two people";

    private static readonly HashSet<string> Senders = WordScanner.Set(
        "branch club organisation organization company union affiliate chapter society country delegation family address"
    );

    private readonly List<PeopleColumn> _identities = table.Columns.FindAll(column =>
        column.Role is AttendanceColumnRoles.Identity or AttendanceColumnRoles.Holding
    );
    private readonly HashSet<ListedPerson> _absorbed = [];
    private readonly List<(string What, PersonRow Row)> _noted = [];

    public IEnumerable<string> Notes =>
        _noted.GroupBy(one => one.What, one => one.Row).Select(same => TableOmissions.Sentence(same.Key, TableOmissions.Name(same)));

    public void JoinIn(List<ListedPerson> people)
    {
        foreach (var same in Repeated(people.Where(person => person.Row.Name.Length > 0), NameOf))
            JoinNamesakes(same);
        if (weight is not null)
        {
            foreach (var same in Repeated(Members(), person => (person.Row.Block, person.Row.FirstLineOf(weight))))
                Join(same, "Sharing a merged cell of votes with the row above");
        }
        if (
            (table.Candidates(AttendanceColumnRoles.Holding).FirstOrDefault() ?? table.Unused.FirstOrDefault(IsOfDelegations)) is
            { } holding
        )
        {
            foreach (
                var same in Repeated(Members().Where(person => person.Row[holding].Length > 0), person =>
                    (person.Row.Section, person.Row[holding])
                )
            )
                JoinOwners(same, holding);
        }
        foreach (var column in _identities.Where(column => column.Role == AttendanceColumnRoles.Identity))
        {
            var sharing = Repeated(Members().Where(person => person.Row[column].Length > 0), person => person.Row[column]);
            _noted.AddRange(
                sharing
                    .SelectMany(same => same)
                    .Select(person => ($"Each counted, although they share their \"{column.Heading}\"", person.Row))
            );
        }
        people.RemoveAll(_absorbed.Contains);

        IEnumerable<ListedPerson> Members() => people.Where(person => !person.IsGuest && !_absorbed.Contains(person));
    }

    private static List<List<ListedPerson>> Repeated<TKey>(IEnumerable<ListedPerson> people, Func<ListedPerson, TKey> key) =>
        [.. people.GroupBy(key).Where(same => same.Count() > 1).Select(same => same.ToList())];

    // The votes of a branch may stand beside each of its delegates.
    private bool IsOfDelegations(PeopleColumn column) =>
        weight is not null
        && !table.Choices.Columns.ContainsKey(AttendanceColumnRoles.Holding)
        && NonPersonRowWords.In(column.Heading).Any(Senders.Contains)
        && table
            .Rows.Where(row => row[weight].Length > 0)
            .GroupBy(row => row[column], row => row[weight])
            .All(votes => votes.Distinct().Count() == 1);

    private string? OnSeveralHoldings { get; } =
        weight is null
        && table.Candidates(AttendanceColumnRoles.Holding) is [var holding, ..]
        && ListLegendReader.GivesAVoteToEach(table, holding) == false
            ? OnePerson
            : null;

    // In a call, one address may join under two names, and a name gains remarks such as "(Host)".
    private string NameOf(ListedPerson person)
    {
        if (!isOfACall)
            return ListedPerson.KeyOf(person.Row.Name);
        var name = AddressOf(person.Row) is [_, ..] address ? FirstNames[address] : person.Row.Name;
        return ListedPerson.KeyOf(name.Split(" (")[0]);
    }

    private Dictionary<string, string> FirstNames => field ??= table.Rows.DistinctBy(AddressOf).ToDictionary(AddressOf, row => row.Name);

    private string AddressOf(PersonRow row) => row[_identities.FirstOrDefault()].ToLowerInvariant();

    private void JoinNamesakes(List<ListedPerson> same)
    {
        var said = table.Choices.MeaningOf(SameName) ?? OnSeveralHoldings;
        var telling = _identities.FindAll(column => same.TrueForAll(person => person.Row[column].Length > 0));
        var apart = same.GroupBy(
                person => string.Join('\n', telling.Select(column => person.Row[column])),
                StringComparer.OrdinalIgnoreCase
            )
            .ToList();
        if (
            said == TwoPeople
            || (said != OnePerson && apart.Count == same.Count)
            || same.TrueForAll(person => person.IsGuest && !isOfACall)
        )
        {
            _noted.AddRange(same.Skip(1).Select(person => ("The same name again, and counted again", person.Row)));
            return;
        }
        foreach (var one in said == OnePerson ? [same] : apart.Select(group => group.ToList()))
        {
            if (said != OnePerson && !isOfACall && !Agree(one))
                throw new TableException(
                    $"{table.Source}: {TableOmissions.Name(one.Select(person => person.Row))} have the same name. Are they one person, who is present if any row says so?",
                    new(TableReadingOptions.Means, $"{SameName}={OnePerson}", "One person"),
                    new(TableReadingOptions.Means, $"{SameName}={TwoPeople}", "Different people")
                );
            Join(one, "Listed again, and counted once");
        }
    }

    // Another list may add a mark or a proxy to a name. Within one list, only a row that says the same is a repeat.
    private bool Agree(List<ListedPerson> same)
    {
        if (same.Count(person => person.Row[weight].Length > 0) > 1)
            return false;
        if (same.DistinctBy(person => (person.Row.Block.Label, person.Row.Section)).Count() == same.Count)
            return !same.Exists(person => person.IsHere) || !same.Exists(person => person.Mark == AttendanceMark.No);
        return same.DistinctBy(person => (person.Mark, person.IsGuest, string.Join('\n', OtherWords(person.Row)))).Count() == 1;

        IEnumerable<string> OtherWords(PersonRow row) =>
            table
                .Columns.Where(column => column.Role == AttendanceColumnRoles.Status || table.Unused.Contains(column))
                .Select(column => row[column])
                .Where(cell => !cell.Any(char.IsDigit));
    }

    private void JoinOwners(List<ListedPerson> same, PeopleColumn holding)
    {
        var hasOneWeight = same.Count(person => person.Row[weight].Length > 0) == 1;
        if (
            !hasOneWeight
            && ListLegendReader.GivesAVoteToEach(table, holding) != true
            && !table.Choices.Columns.ContainsKey(AttendanceColumnRoles.Holding)
        )
            throw new TableException(
                $"{table.Source}: {TableOmissions.Name(same.Select(person => person.Row))} have the same \"{holding.Heading}\". Do they share one vote?",
                new(TableReadingOptions.Column, $"{AttendanceColumnRoles.Holding}={table.NameOf(holding)}", "They count once"),
                TableQuestionChoice.NoColumn(AttendanceColumnRoles.Holding, "Each of them counts")
            );
        table.Use(holding);
        Join(same, $"Counted once with the others of their \"{holding.Heading}\"");
    }

    private void Join(List<ListedPerson> same, string note)
    {
        foreach (var other in same.Skip(1))
        {
            same[0].Absorb(other);
            _absorbed.Add(other);
            _noted.Add((note, other.Row));
        }
    }
}
