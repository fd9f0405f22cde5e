namespace Apparat.Seats;

/// <summary>One body as both a list and its by-laws have it.</summary>
/// <param name="Listed">Its members.</param>
/// <param name="Id">Its id in the rules.</param>
/// <param name="Name">Its name there.</param>
/// <param name="Day">The day counted.</param>
/// <param name="Posts">The titles and bodies that the list gives to each appointer who is in it.</param>
internal sealed record RuledBody(ListedBody Listed, string Id, string Name, DateOnly Day, ILookup<string, string> Posts)
{
    // Terms run from one annual meeting to another, whose days vary.
    private const int MonthsOfPlay = 3;

    private readonly List<HeldSeat> _sitting = Listed.SittingOn(Day);
    private readonly Dictionary<string, SeatGroup?> _groups = [];

    public SeatRow? Seats { get; init; }

    public SizeRow? Size { get; init; }

    public TermRow? Term { get; init; }

    public string Account =>
        TableOmissions.Join(
            Term?.Months is { } months
                ? $"By the rules, a term in {Name} is {Length(months)}{Term.Cited}."
                : $"No length of a term in {Name} is known from the rules.",
            Seats is null
                ? "Who fills its seats is not known from them: confirm that with apparat rules."
                : $"Who fills its seats is taken from them{Seats.Cited}."
        );

    // Rules may name one chooser twice, for officers and for other seats. A list cannot tell those apart.
    private ImmutableArray<SeatGroup> Groups =>
        [
            .. (Seats?.Groups ?? []).GroupBy(
                group => group.By,
                (by, same) => new SeatGroup(by, same.Max(one => one.Amount), same.Sum(one => one.Seats))
            ),
        ];

    private int? StatedSize => Size?.Least == Size?.Most ? Size?.Most : null;

    // A group of seats is more easily missed than a stated number is misread.
    private int? Total => StatedSize ?? Seats?.Sum;

    private Row? SourceOfSize => StatedSize is null && Seats?.Sum is not null ? Seats : Size;

    private int? Least => Total ?? Size?.Least;

    private bool IsSizeGuessed => Size?.Certainty == Certainty.PleaseCheck;

    private IEnumerable<string> Fillers => _sitting.Select(seat => seat.AppointedBy).Concat(Listed.Vacancies.Select(seat => seat.FilledBy));

    /// <summary>With the appointers and the empty seats that only the rules show.</summary>
    public ListedBody Completed()
    {
        var unnamed = GroupOf("") is { } rest ? AsListed(rest.By.Name) : "";
        var missing = Math.Clamp((Least ?? 0) - Fillers.Count(), 0, AppointmentReader.MostRows);
        var open = Groups
            .SelectMany(group => Enumerable.Repeat(AsListed(group.By.Name), Math.Max(0, SeatsOf(group) - CountOf(group) ?? 0)))
            .Take(missing + 1)
            .ToList();
        var empty = (open.Count == missing ? open : Enumerable.Repeat("", missing)).Select(by => new EmptySeat("", by));
        return new(
            Listed.Name,
            Listed.Appointments.ConvertAll(seat => seat.AppointedBy.Length > 0 ? seat : seat with { AppointedBy = unnamed }),
            [.. Listed.Vacancies.Select(seat => seat.FilledBy.Length > 0 ? seat : seat with { FilledBy = unnamed }), .. empty]
        )
        {
            IsSizeRuled = Least >= Fillers.Count() ? Total is not null && !IsSizeGuessed : null,
        };

        string AsListed(string chooser) => Listed.Appointers.FirstOrDefault(name => IsSame(name, chooser), chooser);
    }

    /// <summary>The appointers who fill one group of seats hold one office.</summary>
    public IEnumerable<(string Appointer, string Office)> Offices() =>
        from name in Listed.Appointers.Union(Groups.Select(one => one.By.Name))
        let chooser = GroupOf(name)?.By
        where
            chooser is not null
            && (!AppointerNameClassifier.IsPerson(name) || MayBeOnePerson(chooser) || IsSame(name, chooser.Name))
            && !AppointerNameClassifier.HasSharedTitle(name)
        select (name, chooser.Name);

    public IEnumerable<SittingTerm> Terms()
    {
        var held = _sitting.Select(seat => (By: seat.AppointedBy, seat.Name, Days: seat.FreeFrom(Day)?.First.DayNumber - Day.DayNumber));
        return from seat in held.Concat(Completed().Vacancies.Select(empty => (By: empty.FilledBy, Name: "", Days: (int?)0)))
            let filled = GroupOf(seat.By)
            where filled is not null
            group seat by filled.By into same
            from pair in same.Zip(PlacesOf(same.Key))
            select new SittingTerm(Id, pair.Second, pair.First.Name, pair.First.Days < 0 ? 0 : pair.First.Days);

        IEnumerable<int> PlacesOf(SeatChooser by) =>
            Seats!
                .Groups.Index()
                .Where(group => group.Item.By == by)
                .OrderBy(group => group.Item.Amount)
                .SelectMany(group =>
                    Enumerable.Repeat(group.Index, group.Item.Amount <= SeatCountQualifier.AtMost ? group.Item.Seats : int.MaxValue)
                );
    }

    public IEnumerable<string> UnusedTerms() =>
        _sitting.FindAll(seat => GroupOf(seat.AppointedBy) is null || seat.FreeFrom(Day) is null) is [_, ..] unknown
            ? [$"The list does not show when or by whom the seats of {Names(unknown)} are next filled, so their ends are assumed."]
            : [];

    public IEnumerable<string> Disagreements()
    {
        var (count, least, most) = (Fillers.Count(), Least, Total ?? Size?.Most);
        if (count < least || count > most)
        {
            var bound =
                least == most ? $"{most}"
                : count < least ? $"at least {least}"
                : $"at most {most}";
            var give = IsSizeGuessed ? "seem to give" : "give";
            yield return $"The rules {give} {Name} {bound} seats{SourceOfSize?.Cited}, but the list has {count}.{(count < least ? " The others count as empty." : "")}";
            if (IsSizeGuessed)
                yield return $"If that number is misread, give the right one. The rules say: \"{Size!.Sources[0].Quote}\"";
        }
        foreach (
            var group in Groups.Where(group => CountOf(group) > (group.Amount == SeatCountQualifier.AtMost ? group.Seats : SeatsOf(group)))
        )
            yield return $"The rules give {group.By.Name} {Writing.Count(SeatsOf(group) ?? group.Seats, "seat")} to fill in {Name}{Seats!.Cited}, but the list has {CountOf(group)}.";
        if (Seats is not null && Fillers.Distinct().Where(name => name.Length > 0 && GroupOf(name) is null).ToList() is [_, ..] strangers)
            yield return $"The list has appointees of {OutlookWording.Some(strangers)}, but the rules name only {Writing.List(Groups.Select(group => group.By.Name).Distinct())}{Seats.Cited}.";
        if (Term?.Months is > 0 and var months && _sitting.FindAll(seat => HasAnotherTerm(seat, months)) is [_, ..] others)
            yield return $"The rules set a term of {Length(months)}{Term.Cited}, which does not fit the dates of {Names(others)}. The list's dates count.";
    }

    private static string Names(List<HeldSeat> seats) => OutlookWording.Some(seats.ConvertAll(seat => seat.Name));

    public static string Length(int months) => months % 12 == 0 ? Writing.Count(months / 12, "year") : Writing.Count(months, "month");

    private static int MonthsBetween(DateOnly first, DateOnly last) => (12 * (last.Year - first.Year)) + last.Month - first.Month;

    private static bool IsSame(string one, string other) => SeatFillers.KeyOf(one) == SeatFillers.KeyOf(other);

    // "Mayor Holt" and "Mayor", or "Council" and "City Council".
    private static bool Overlap(string one, string other)
    {
        if (AppointerNameClassifier.IsDeputy(one) != AppointerNameClassifier.IsDeputy(other))
            return false;
        var (words, others) = (NonPersonRowWords.In(one).Except(["the"]).ToHashSet(), NonPersonRowWords.In(other).Except(["the"]).ToList());
        return words.IsSubsetOf(others)
            || words.IsSupersetOf(others)
            || (AppointerNameClassifier.OfficeIn(one) is { } office && office == AppointerNameClassifier.OfficeIn(other));
    }

    private static bool MayBeOnePerson(SeatChooser by) =>
        by.Role is BodyIds.Chair or BodyIds.Officer or BodyIds.Deputy or BodyIds.Outside && !CellTextReader.NamesBody(by.Name);

    // A start may be that of a first term, so any whole number of terms fits.
    private bool HasAnotherTerm(HeldSeat seat, int months) =>
        seat.TermEnds is { } end
        && (
            MonthsBetween(Day, end.First) > months + MonthsOfPlay
            || (
                seat.From is { } start
                && start.IsYear == end.IsYear
                && (MonthsBetween(start.First, end.First) + MonthsOfPlay) % months > 2 * MonthsOfPlay
            )
        );

    private int? SeatsOf(SeatGroup group) =>
        group.Amount switch
        {
            SeatCountQualifier.Exactly => group.Seats,
            SeatCountQualifier.Rest
                when Groups.Remove(group) is var others && others.All(other => other.Amount == SeatCountQualifier.Exactly) => Total
                - others.Sum(other => other.Seats),
            _ => null,
        };

    private int CountOf(SeatGroup group) => Fillers.Count(name => GroupOf(name) == group);

    private SeatGroup? GroupOf(string appointer) =>
        _groups.TryGetValue(appointer, out var group) ? group : _groups[appointer] = FindGroup(appointer);

    private SeatGroup? FindGroup(string name)
    {
        if (name.Length == 0)
            return Only(_ => true)
                ?? Only(group => !(Fillers.Count(other => other.Length > 0 && GroupOf(other) == group) >= SeatsOf(group)));
        if ((Only(group => IsSame(group.By.Name, name)) ?? Only(group => Overlap(group.By.Name, name))) is { } named)
            return named;
        if (!AppointerNameClassifier.Appoints(name))
            return Only(group =>
                SeatColumnRoles.Has(name, "officio virtue") ? group.By == SeatChooser.ByOffice : group.By.Role == BodyIds.Members
            );
        if (!AppointerNameClassifier.IsPerson(name) || AppointerNameClassifier.OfficeIn(name) is not null)
            return null;
        return Only(group => MayBeOnePerson(group.By) && Posts[name].Any(post => IsSame(post, group.By.Name)))
            ?? Only(group => MayBeOnePerson(group.By));

        SeatGroup? Only(Func<SeatGroup, bool> fits) => Groups.Where(fits).ToList() is [var only] ? only : null;
    }
}
