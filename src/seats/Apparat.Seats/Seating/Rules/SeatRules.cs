namespace Apparat.Seats;

/// <summary>Lays by-laws beside a list. They supply the terms and appointers that it lacks. Where the two disagree, that is said.</summary>
internal sealed class SeatRules(Rulebook book)
{
    private readonly ILookup<string, BodyRow> _bodies = book.Bodies.ToLookup(body => SeatFillers.KeyOf(body.Name));

    public int? TermMonths(string body) => Known<TermRow>(IdOf(body))?.Months is > 0 and <= 1200 and var months ? months : null;

    /// <summary>Even a guessed number of seats is better than the length of the list, so it is used and quoted unless the user gives one.</summary>
    public AppointmentList Apply(AppointmentList list, SeatOptions options)
    {
        var matches = Match(list, options.Day)
            .ConvertAll(match =>
                match.Size is null
                && match.Seats?.Sum is null
                && options.Seats is null
                && book.Find<SizeRow>(match.Id) is { Sources: [_, ..] } guess
                    ? match with
                    {
                        Size = guess,
                    }
                    : match
            );
        var completed = matches.ToDictionary(match => match.Listed.Name, match => match.Completed());
        var offices = matches.SelectMany(match => match.Offices()).DistinctBy(one => one.Appointer).ToList();
        var electors =
            from one in offices
            let groups = Known<SeatRow>(IdOf(one.Office))?.Groups ?? []
            from match in matches
            where groups is [var only] && match.Id == IdOf(only.By.Name)
            select (one.Appointer, match.Listed.Name);
        return list with
        {
            Bodies = list.Bodies.ConvertAll(body => completed.GetValueOrDefault(body.Name, body)),
            Offices = offices.ToDictionary(),
            Electors = electors.DistinctBy(one => one.Appointer).ToDictionary(),
            Disagreements = [.. matches.SelectMany(match => match.Disagreements())],
            Notes = [.. list.Notes, .. matches.Select(match => match.Account), .. Unmatched(list)],
        };
    }

    /// <summary>When each seat really comes up, for the search of routes to control.</summary>
    public SittingTerms Terms(AppointmentList list, DateOnly day)
    {
        var matches = Match(list, day);
        return new(day, [.. matches.SelectMany(match => match.Terms())])
        {
            Notes = [.. matches.SelectMany(match => match.Disagreements().Concat(match.UnusedTerms())), .. Unmatched(list)],
        };
    }

    private string? IdOf(string body)
    {
        var key = SeatFillers.KeyOf(body);
        var found = _bodies[key].MaxBy(one => one.Name.Equals(body, StringComparison.OrdinalIgnoreCase));
        return found?.Id ?? (key is "" or BodyIds.Board ? BodyIds.Board : null);
    }

    // A guess of the built-in reader must not change who fills a seat, or when.
    private T? Known<T>(string? body)
        where T : Row => body is not null && book.Find<T>(body) is { Certainty: >= Certainty.Sure } row ? row : null;

    private IEnumerable<string> Unmatched(AppointmentList list) =>
        list.Bodies.Select(body => body.Name).Where(name => IdOf(name) is null).ToList() is [_, ..] names
            ? [$"Not found in the rules: {OutlookWording.Some(names)}."]
            : [];

    private List<RuledBody> Match(AppointmentList list, DateOnly day)
    {
        var posts = (
            from body in list.Bodies
            from seat in body.Appointments
            where seat.AsAppointer is not null
            from post in new[] { seat.Title, body.Name }
            select (Person: seat.AsAppointer!, post)
        ).ToLookup(one => one.Person, one => one.post);
        List<RuledBody> matches =
        [
            .. from body in list.Bodies
            let id = IdOf(body.Name)
            where id is not null
            select new RuledBody(body, id, book.NameOf(id), day, posts)
            {
                Seats = Known<SeatRow>(id),
                Size = Known<SizeRow>(id),
                Term = Known<TermRow>(id),
            },
        ];
        return matches.Count > 0
            ? matches
            : throw new TableException(
                $"The rules have none of the bodies in {list.File}. Name them as the rules do, such as \"{book.NameOf(BodyIds.Board)}\".",
                TableQuestionChoice.NoColumn(KnownColumnRoles.Body, "The whole list is the governing body")
            );
    }
}
