using System.Globalization;

namespace Apparat.Seats;

/// <summary>Finds the proxies of a list. One counts if its giver is absent and its holder is a member who came.</summary>
internal sealed class ProxyCounter
{
    private readonly PeopleTable _table;
    private readonly List<ListedPerson> _people;
    private readonly List<PeopleColumn> _heldFor;
    private readonly List<PeopleColumn> _heldBy;
    private readonly Dictionary<ListedPerson, ListedPerson?> _holders = [];
    private readonly HashSet<ListedPerson> _withOutsiders = [];
    private readonly HashSet<ListedPerson> _withProxies = [];

    public ProxyCounter(PeopleTable table, List<ListedPerson> people, bool hasWeights)
    {
        (_table, _people) = (table, people);
        (_heldFor, _heldBy) = (table.Candidates(AttendanceColumnRoles.ProxyFor), table.Candidates(AttendanceColumnRoles.Proxy));
        foreach (var column in _heldFor.Concat(_heldBy))
            table.Use(column);
        AskAboutOtherNames();
        foreach (var holder in people)
            ReadHeld(holder, hasWeights);
        foreach (var giver in people.Where(person => !person.IsHere && !_holders.ContainsKey(person)))
            ReadGiven(giver);
        Represented = [.. _holders.Keys.Where(Counts)];
    }

    public List<ListedPerson> Represented { get; }

    /// <summary>Those of which the list gives only the number.</summary>
    public int Unnamed { get; private set; }

    public IEnumerable<string> Notes
    {
        get
        {
            var idle = _holders.Keys.Where(giver =>
                !Counts(giver) && !IsVoided(giver) && _holders[giver] is not { IsGuest: true, IsHere: true }
            );
            var guests = _holders
                .Values.OfType<ListedPerson>()
                .Union(_withProxies)
                .Where(holder => holder is { IsGuest: true, IsHere: true });
            yield return Note("Proxies not counted, because the giver is present or has no vote, or the holder is absent", idle);
            yield return Note(
                "Proxies not counted, because a guest holds them. If your rules allow that, add them to the proxies. Held by",
                guests
            );
            yield return Note("Proxies not counted, because a remark voids them", _holders.Keys.Where(IsVoided));
            yield return Note("Proxies counted, although their holder is not on the list", Represented.Where(_withOutsiders.Contains));
            yield return Note(
                "Marked both present and by proxy, and counted in person",
                _people.Where(person =>
                    person.VotesInPerson && Cells(person, _heldBy).Any(cell => MarkOf(cell) != AttendanceMark.No) && !IsHolder(person)
                )
            );
            var held = Represented.Select(giver => _holders[giver]).OfType<ListedPerson>().CountBy(holder => holder);
            if (held.DefaultIfEmpty().MaxBy(one => one.Value) is { Value: > 1 } most)
                yield return $"{most.Key.Row.Name} holds the most proxies: {most.Value}.";
        }
    }

    private ILookup<string, ListedPerson> ByName =>
        field ??= _people
            .SelectMany(person => person.Rows.Select(row => ListedPerson.KeyOf(row.Name)).Distinct(), (person, key) => (person, key))
            .ToLookup(one => one.key, one => one.person);

    private static string Note(string what, IEnumerable<ListedPerson> people) =>
        TableOmissions.Sentence(what, TableOmissions.Name(people.Select(person => person.Row)));

    private static IEnumerable<string> Cells(ListedPerson person, IEnumerable<PeopleColumn> columns) =>
        person.Rows.SelectMany(row => columns.Select(column => row[column])).Where(cell => cell.Length > 0).Distinct();

    private bool Counts(ListedPerson giver) =>
        giver is { IsGuest: false, IsHere: false } && _holders[giver] is null or { VotesInPerson: true } && !IsVoided(giver);

    private bool IsVoided(ListedPerson giver) =>
        Cells(giver, _table.Columns.Where(column => column.Role == AttendanceColumnRoles.Note))
            .Select(NonPersonRowWords.In)
            .Any(words =>
                words is [_] or ["proxy" or "form", ..]
                && !words.Contains("not")
                && words.Intersect(AttendanceMarkReader.VoidingWords.Split(' ')).Any()
            );

    private AttendanceMark? MarkOf(string cell) => AttendanceMarkReader.Usual(_table.Choices.MeaningOf(cell) ?? cell);

    private bool IsHolder(ListedPerson person) => _withProxies.Contains(person);

    private bool IsListed(string name) => ByName.Contains(ListedPerson.KeyOf(name));

    // Whatever its heading, a column in which only the absent name other members may have their proxies.
    private void AskAboutOtherNames()
    {
        if (_heldFor.Count + _heldBy.Count > 0 || _table.Choices.Columns.ContainsKey(AttendanceColumnRoles.Proxy))
            return;
        var columns = _table
            .Unused.Where(column =>
                !_people.Exists(person => person.IsHere && person.Row[column].Length > 0) && _table.IsMostly(column, IsListed)
            )
            .ToList();
        if (columns is [var first, ..])
            throw _table.AskForColumn(
                AttendanceColumnRoles.Proxy,
                $"Does \"{first.Heading}\" say who holds each proxy?",
                columns,
                TableQuestionChoice.NoColumn(AttendanceColumnRoles.Proxy, "No")
            );
    }

    // Under a bare "proxy", those who came name the absent, and the absent name their holder.
    private void ReadHeld(ListedPerson holder, bool hasWeights)
    {
        var bare = Cells(
            holder,
            _heldBy.Where(column => holder.IsHere && ColumnHeading.KeyOf(column.Heading) == AttendanceColumnRoles.Proxy)
        );
        var cells = Cells(holder, _heldFor)
            .Where(cell => MarkOf(cell) != AttendanceMark.No)
            .Concat(bare.Where(cell => MarkOf(cell) is null))
            .ToList();
        foreach (var cell in cells)
        {
            _withProxies.Add(holder);
            if (
                !int.TryParse(cell, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                || number >= _people.Count
                || hasWeights
            )
                AddGivers(holder, cell);
            else if (holder.VotesInPerson && cells.Count == 1)
                Unnamed += number;
        }
    }

    // A comma may stand within a name, or between two.
    private void AddGivers(ListedPerson holder, string cell)
    {
        const StringSplitOptions Tidy = StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries;
        var parts = IsListed(cell) ? [cell] : cell.Split([';', '\n'], Tidy);
        foreach (var name in parts.SelectMany(part => IsListed(part) ? [part] : part.Split([",", " and ", "&", "/", "+"], Tidy)))
        {
            if (!IsListed(name))
                throw new TableException(
                    $"{holder.Row.Place}: \"{name}\" gives a proxy, but is not on the list. Write the name as it stands in their own row."
                );
            foreach (
                var giver in ByName[ListedPerson.KeyOf(name)].Where(giver => !_holders.TryAdd(giver, holder) && _holders[giver] != holder)
            )
                throw new TableException(
                    $"{holder.Row.Place}: The proxy of {giver.Row.Name} is also held in line {_holders[giver]!.Row.Line}. Keep only one of them."
                );
        }
    }

    private void ReadGiven(ListedPerson giver)
    {
        var cells = Cells(giver, _heldBy).ToList();
        var isGiven = giver.Mark == AttendanceMark.Proxy || (cells.Count > 0 && !cells.Exists(cell => MarkOf(cell) == AttendanceMark.No));
        if (!isGiven && !IsGivenInANote(giver))
            return;
        var name = cells.Find(cell => MarkOf(cell) is null) ?? giver.Row.Cells.Select(HolderIn).FirstOrDefault(holder => holder.Length > 0);
        _holders[giver] = name is null ? null : ByName[ListedPerson.KeyOf(name)].FirstOrDefault();
        if (name is not null && _holders[giver] is null)
            _withOutsiders.Add(giver);
    }

    private bool IsGivenInANote(ListedPerson giver) =>
        _table.Use(
            _table.Columns.Find(column => column.Role == AttendanceColumnRoles.Note && MarkOf(giver.Row[column]) == AttendanceMark.Proxy)
        )
            is not null;

    // "Proxy to Jo Lee", "by proxy (Jo Lee)" or "Jo Lee (proxy)".
    private static string HolderIn(string cell) =>
        cell.Split(" (proxy)") is [var holder, ""] && NonPersonRowWords.IsLikeAFullName(holder) ? holder
        : AttendanceMarkReader.Usual(cell) == AttendanceMark.Proxy
            ? string.Join(
                ' ',
                NonPersonRowWords
                    .In(cell)
                    .SkipWhile(word => word != "proxy")
                    .SkipWhile(word => word is "proxy" or "to" or "held" or "given" or "by")
            )
        : "";
}
