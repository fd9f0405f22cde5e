using System.Globalization;
using Apparat.English;
using Apparat.Language.Files;
using Apparat.Model;
using Apparat.Recounting.Evidence;
using Apparat.Recounting.Published;
using Apparat.Recounting.Tables;
using Apparat.Reviewing.Convening;
using Apparat.Tallying;

namespace Apparat.Convening;

/// <summary>Counts a list of members from a spreadsheet: who is present, holds a proxy or is a guest, and with what weight.</summary>
internal sealed class MemberList
{
    private const int MostNamed = 3;
    private const int MostKinds = 8;

    private static readonly Dictionary<string, Field> Headings = Words(
        (
            Field.Name,
            "name fullname member membername owner ownername delegate director attendee person surname lastname familyname firstname forename givenname"
        ),
        (
            Field.Present,
            "present attendance attending attended attend came arrived turnedup showedup atmeeting inattendance here inperson signedin checkedin checkin ispresent"
        ),
        (Field.ProxyFor, "proxyfor holdsproxyfor holdsproxy proxiesfor proxiesheld proxies represents representing votesfor"),
        (Field.Proxy, "proxy byproxy proxyholder proxyto proxygivento proxyheldby representedby"),
        (Field.Guest, "guest isguest visitor nonvoting"),
        (Field.Status, "status type role category membership membertype membershiptype"),
        (Field.Votes, "voting votingmember eligible eligibletovote mayvote canvote entitledtovote goodstanding ingoodstanding paid paidup"),
        (
            Field.Weight,
            "weight weights votingweight voteweight votes numberofvotes shares share votingpower entitlement unitentitlement interest"
        )
    );

    private static readonly Dictionary<string, Mark> Marks = Words(
        (Mark.Yes, "yes y true 1 x ✓ ✔ ☑ ✅ √ p present here inperson attended attending online remote zoom late"),
        (Mark.No, "no n false 0 a absent away apologies apology excused notpresent na ☐"),
        (Mark.Proxy, "proxy byproxy represented"),
        (Mark.Guest, "guest visitor observer nonvoting nonmember")
    );

    private readonly Sheet _sheet;
    private readonly TableText _table;
    private readonly ILookup<Field, int> _columns;
    private readonly TableFolder _folder;

    private MemberList(VoteFile file, CancellationToken cancel)
    {
        _folder = new([file], [], cancel);
        var sheets = Sheet.In(file, _folder);
        ThrowIfBroken();
        var (sheet, at) = sheets
            .Where(one => one.Rows.Count > 1)
            .Select(one => (Sheet: one, Row: one.HeadingRow(cell => FieldOf(cell) is not null)))
            .OrderByDescending(one => one.Sheet.Rows[one.Row].Cells.Count(cell => FieldOf(cell) is not null))
            .FirstOrDefault();
        if (sheet is null || !sheet.Rows[at].Cells.Any(cell => FieldOf(cell) is not null))
            throw new MeetingException(
                $"{file.Name} has no list of members. Give it a row of headings, such as: name, present, proxy for, guest, weight."
            );
        var headings = Enumerable.Range(0, sheet.Width).Select(column => sheet[at, column]).ToList();
        var rows = Enumerable
            .Range(at + 1, sheet.Rows.Count - at - 1)
            .Select(row => (sheet.Rows[row].Line, Cells: headings.Select((_, column) => sheet[row, column]).ToArray()));
        // A long list repeats its headings, and may end on a sum.
        rows = rows.Where(row =>
            !row.Cells.SequenceEqual(headings)
            && KeyOf(Array.Find(row.Cells, cell => cell.Length > 0)!) is not ("total" or "totals" or "sum" or "grandtotal")
        );
        (_sheet, _table) = (sheet, TableText.Of(file.Name, sheet.Text(), [.. headings], rows));
        _columns = headings
            .Index()
            .Where(heading => FieldOf(heading.Item) is not null)
            .ToLookup(heading => FieldOf(heading.Item)!.Value, heading => heading.Index);
        var used = _columns.SelectMany(same => same.Key == Field.Name ? same : same.Take(1)).Select(column => headings[column]).ToList();
        var unused = headings.Except([.. used, ""]).ToList();
        Notes.Add($"Columns used: {string.Join(", ", used)}.{(unused.Count > 0 ? $" Not used: {string.Join(", ", unused)}." : "")}");
    }

    private enum Field
    {
        Name,
        Present,
        ProxyFor,
        Proxy,
        Guest,
        Status,
        Votes,
        Weight,
    }

    private enum Mark
    {
        No,
        Yes,
        Proxy,
        Guest,
    }

    private List<string> Notes { get; } = [];

    /// <summary>The numbers, and what the user should know of how they were reached.</summary>
    /// <exception cref="MeetingException">The file is no such list, or a cell is not understood.</exception>
    public static (MeetingTally Tally, string[] Notes) Count(VoteFile file, CancellationToken cancel) =>
        new MemberList(file, cancel) is var list ? (list.Count(), [.. list.Notes]) : default;

    private MeetingTally Count()
    {
        var people = _table.Rows.Select(Read).ToList();
        // Unticked boxes may run on below the last name.
        if (
            people.Exists(person => person.Name.Length > 0)
            && people.RemoveAll(person => person is { Name: "", Mark: Mark.No }) is > 0 and var blank
        )
            Notes.Add($"Left out: {Writing.Count(blank, "row")} without a name.");
        ThrowIfBroken();
        var members = people.FindAll(person => !person.IsGuest);
        var (represented, unnamed) = FindProxies(people);
        Note(
            "Listed twice, and counted twice",
            members.Where(m => m.Name.Length > 0).GroupBy(m => NameKey(m.Name)).Where(same => same.Count() > 1).Select(same => same.First())
        );
        var (here, hasAttendance) = (
            members.FindAll(member => member.Mark == Mark.Yes),
            _columns.Contains(Field.Present) || members.Exists(member => member.Mark == Mark.Yes)
        );
        if (
            members
                .Select(member => member.Status)
                .Where(status => MarkOf(status) is null)
                .Distinct(StringComparer.OrdinalIgnoreCase)
                .ToList()
            is [_, _, ..] kinds
        )
            Notes.Add(
                $"All of these are counted as having a vote: {string.Join(", ", kinds.Take(MostKinds))}. If some have none, add a column \"may vote\"."
            );
        if (!hasAttendance)
            Notes.Add("No column says who is present. Add one headed \"present\", or give the number.");
        else if (here.Count == members.Count)
            Notes.Add("Everybody on the list is present. If it leaves out the absent, give the number of members.");
        var guests = people.Count(person => person is { IsGuest: true, Mark: Mark.Yes });
        return new()
        {
            Members = members.Count,
            Present = hasAttendance ? here.Count + guests : null,
            Guests = hasAttendance ? guests : 0,
            Proxies = represented.Count + unnamed,
            Weights = _columns.Contains(Field.Weight)
                ? new(members.Sum(m => m.Weight), hasAttendance ? here.Sum(m => m.Weight) : null, represented.Sum(m => m.Weight))
                : null,
        };
    }

    private Person Read((int Line, string[] Cells) row)
    {
        string Cell(Field field) => _columns[field].Select(column => row.Cells[column]).FirstOrDefault("");
        Mark Marked(Field field) =>
            MarkOf(Cell(field))
            ?? throw Refuse(
                row.Line,
                $"\"{Cell(field)}\" under \"{_table.Headings[_columns[field].First()]}\" is not understood. Write yes or no."
            );
        var (name, status) = (
            string.Join(' ', _columns[Field.Name].Select(column => row.Cells[column])).Trim(),
            MarkOf(Cell(Field.Status))
        );
        var mark = _columns.Contains(Field.Present) ? Marked(Field.Present) : status ?? Mark.No;
        var isGuest =
            mark == Mark.Guest
            || status == Mark.Guest
            || Marked(Field.Guest) != Mark.No
            || (_columns.Contains(Field.Votes) && Marked(Field.Votes) == Mark.No);
        var weight = 0m;
        if (
            _columns.Contains(Field.Weight)
            && !isGuest
            && (name.Length > 0 || mark != Mark.No)
            && _table.Number(row, _columns[Field.Weight].First(), _folder.Diagnostics) is { } text
        )
        {
            if (
                !decimal.TryParse(text.TrimEnd('%', ' '), NumberStyles.Float, CultureInfo.InvariantCulture, out weight)
                || weight is < 0 or > int.MaxValue
            )
                throw Refuse(row.Line, $"\"{Cell(Field.Weight)}\" is no weight. Write the number of votes, such as 1 or 2.5.");
        }
        var isHere = mark is Mark.Yes or Mark.Guest;
        // Under a bare "proxy", those who came name the absent, and the absent name their holder.
        var holds =
            Cell(Field.ProxyFor) is ""
            && isHere
            && MarkOf(Cell(Field.Proxy)) is null
            && KeyOf(_table.Headings[_columns[Field.Proxy].First()]) == "proxy"
                ? Cell(Field.Proxy)
                : Cell(Field.ProxyFor);
        return new(
            row.Line,
            name,
            isHere ? Mark.Yes : mark,
            isGuest,
            Math.Round(weight, 8),
            holds,
            isHere ? "" : Cell(Field.Proxy),
            Cell(Field.Status)
        );
    }

    // A proxy counts if its giver is absent and its holder is a member who came.
    private (HashSet<Person> Represented, int Unnamed) FindProxies(List<Person> people)
    {
        var byName = people.ToLookup(person => NameKey(person.Name));
        var (holders, unnamed) = (new Dictionary<Person, Person?>(), 0);
        foreach (var holder in people.Where(person => person.Holds.Length > 0))
        {
            if (
                int.TryParse(holder.Holds, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                && number < people.Count
                && !_columns.Contains(Field.Weight)
            )
                unnamed += holder is { Mark: Mark.Yes, IsGuest: false } ? number : 0;
            else if (MarkOf(holder.Holds) != Mark.No)
            {
                foreach (var giver in Named(holder, byName).Where(giver => !holders.TryAdd(giver, holder) && holders[giver] != holder))
                    throw Refuse(
                        holder.Line,
                        $"The proxy of {giver.Name} is also held in line {holders[giver]!.Line}. Keep only one of them."
                    );
            }
        }
        foreach (var giver in people.Where(person => person.Mark == Mark.Proxy || MarkOf(person.HeldBy) != Mark.No))
            holders.TryAdd(giver, MarkOf(giver.HeldBy) is null ? byName[NameKey(giver.HeldBy)].FirstOrDefault() : null);
        var counts = holders.Keys.ToLookup(giver =>
            giver is { IsGuest: false, Mark: not Mark.Yes } && holders[giver] is null or { Mark: Mark.Yes, IsGuest: false }
        );
        Note(
            "Proxies not counted, because the giver is present or has no vote, or the holder is absent",
            counts[false].Where(giver => holders[giver] is not { IsGuest: true, Mark: Mark.Yes })
        );
        Note(
            "Proxies not counted, because a guest holds them. If your rules allow that, add them to the proxies. Held by",
            holders
                .Values.OfType<Person>()
                .Union(people.Where(p => MarkOf(p.Holds) != Mark.No))
                .Where(p => p is { IsGuest: true, Mark: Mark.Yes })
        );
        Note(
            "Proxies counted, although their holder is not on the list",
            counts[true].Where(giver => holders[giver] is null && MarkOf(giver.HeldBy) is null)
        );
        if (
            counts[true]
                .Select(giver => holders[giver])
                .OfType<Person>()
                .CountBy(holder => holder)
                .DefaultIfEmpty()
                .MaxBy(held => held.Value) is
            { Value: > 1 } most
        )
            Notes.Add($"{most.Key.Name} holds the most proxies: {most.Value}.");
        return ([.. counts[true]], unnamed);
    }

    // A comma may stand within a name, or between two.
    private IEnumerable<Person> Named(Person holder, ILookup<string, Person> byName) =>
        from part in byName.Contains(NameKey(holder.Holds))
            ? [holder.Holds]
            : holder.Holds.Split([';', '\n'], StringSplitOptions.RemoveEmptyEntries)
        from name in byName.Contains(NameKey(part))
            ? [part]
            : part.Split([",", " and ", "&", "/", "+"], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
        from giver in byName.Contains(NameKey(name))
            ? byName[NameKey(name)]
            : throw Refuse(holder.Line, $"\"{name}\" gives a proxy, but is not on the list. Write the name as it stands in their own row.")
        select giver;

    private void Note(string what, IEnumerable<Person> people)
    {
        if (people.ToList() is [_, ..] all)
            Notes.Add(
                $"{what}: {string.Join(", ", all.Take(MostNamed).Select(p => $"{p.Name} (line {p.Line})"))}{(all.Count > MostNamed ? $" and {all.Count - MostNamed} more" : "")}."
            );
    }

    private MeetingException Refuse(int line, string problem) => new($"{_sheet.Said}, line {line}: {problem}");

    private void ThrowIfBroken()
    {
        if (_folder.Diagnostics.All.FirstOrDefault(d => d.Severity == Severity.Error) is { } error)
            throw new MeetingException($"{error.Span.File}, line {error.Span.Line}: {error.Message} {error.Repair}".TrimEnd());
    }

    // "Present (y/n)" is "present".
    private static Field? FieldOf(string heading) => Headings.TryGetValue(KeyOf(heading.Split('(')[0]), out var field) ? field : null;

    private static Mark? MarkOf(string cell) =>
        CellValue.IsMissing(cell) ? Mark.No
        : Marks.TryGetValue(KeyOf(Column.Code(cell)), out var mark) ? mark
        : null;

    private static string KeyOf(string text) =>
        string.Concat(
                text.Where(c =>
                    char.IsLetterOrDigit(c) || char.GetUnicodeCategory(c) is UnicodeCategory.OtherSymbol or UnicodeCategory.MathSymbol
                )
            )
            .ToLowerInvariant();

    // The surname may stand first.
    private static string NameKey(string name) =>
        string.Join(' ', name.Split([' ', ','], StringSplitOptions.RemoveEmptyEntries).Select(KeyOf).Order(StringComparer.Ordinal));

    private static Dictionary<string, T> Words<T>(params (T Meaning, string Words)[] all) =>
        all.SelectMany(one => Scanner.Set(one.Words), (one, word) => (word, one.Meaning)).ToDictionary();

    private sealed record Person(
        int Line,
        string Name,
        Mark Mark,
        bool IsGuest,
        decimal Weight,
        string Holds,
        string HeldBy,
        string Status
    );
}
