namespace Apparat.Rulebooks;

/// <summary>The bodies and links of one rulebook in words.</summary>
internal sealed class LinkWording(Rulebook book)
{
    /// <summary>The name on its box. A meeting of the ordinary members stands for them.</summary>
    public string Name(string body) =>
        body == BodyIds.Members && book.IsElectorate(body) && !NamesPeople(book.NameOf(body))
            ? "Members"
            : Writing.Capital(book.NameOf(body));

    /// <summary>"the Committee", "the members", "Ada".</summary>
    public string The(string body) =>
        book.Find<BodyRow>(body) is { IsProperName: true } ? Name(body)
        : book.IsElectorate(body) && Name(body) is var name && !name[1..].Any(char.IsUpper) ? $"the {name.ToLowerInvariant()}"
        : Organ.WithArticle(Name(body));

    public bool IsPlural(string body) => book.Find<BodyRow>(body) is not { IsProperName: true } && Inflection.IsPlural(Name(body));

    /// <summary>"most of the Committee", but "the Mayor": an office has no seats.</summary>
    public string MostOf(string body) => book.IsPerson(body) ? The(body) : $"most of {The(body)}";

    /// <summary>"on the Committee", "among the Trustees".</summary>
    public string Among(string body) => $"{(IsPlural(body) ? "among" : "on")} {The(body)}";

    /// <summary>"five on the Committee", "five Trustees".</summary>
    public string Counted(string number, string body) => IsPlural(body) ? $"{number} {Name(body)}" : $"{number} on {The(body)}";

    /// <summary>"elects" for a committee, "elect" for trustees.</summary>
    public string Verb(string body, string verb) => IsPlural(body) ? verb : Inflection.Plural(verb);

    /// <summary>"the Committee elects".</summary>
    public string Does(string body, string verb) => $"{The(body)} {Verb(body, verb)}";

    /// <summary>The words between the two names.</summary>
    /// <param name="hidesOthers">Whether the other choosers of that body are not shown, so that "the rest" would mean nothing.</param>
    public string Deed(Link link, bool hidesOthers = false) =>
        link.Kind switch
        {
            LinkKind.Chooses when hidesOthers && AmountOf(link) == SeatCountQualifier.Rest => $"{Verb(link.From, VerbOf(link))} most of",
            LinkKind.Chooses => Verb(link.From, VerbOf(link)) + (ShareOf(link) is { } share ? $" {share} of" : ""),
            LinkKind.Nominates => $"alone {Verb(link.From, "nominate")} for{ReachOf(link)}",
            LinkKind.Vets => $"can bar candidates for{ReachOf(link)}",
            LinkKind.Replaces when !Has(link, RuleIds.Vacancy) => $"can remove{ReachOf(link)}",
            LinkKind.Replaces => Has(link, RuleIds.Remove) ? $"can replace{ReachOf(link)}" : $"{Verb(link.From, "fill")} vacancies of",
            _ when Has(link, RuleIds.Admit) => Verb(link.From, "admit") + (Has(link, RuleIds.Expel) ? " and can expel" : ""),
            _ => Has(link, RuleIds.Expel) ? "can expel" : $"{Verb(link.From, "hear")} appeals of",
        };

    /// <summary>" seven of" for a power over so many seats; mostly empty.</summary>
    public string ReachOf(Link link) =>
        link.Rows.OfType<PowerRow>().Min(power => book.Find<FreeRow>(power)?.MostSeats) is { } seats ? $" {NumberWords.Of(seats)} of" : "";

    /// <summary>"the Chair appoints the Board".</summary>
    public string Clause(Link link) => $"{The(link.From)} {Deed(link)} {The(link.To)}";

    /// <summary>"five", "up to two", "most" or "the rest"; null if the link is for all seats.</summary>
    public string? ShareOf(Link link) =>
        AmountOf(link) switch
        {
            null => null,
            SeatCountQualifier.Exactly => NumberWords.Of(SeatsOf(link)!.Value),
            SeatCountQualifier.AtMost => $"up to {NumberWords.Of(SeatsOf(link)!.Value)}",
            SeatCountQualifier.Most => "most",
            SeatCountQualifier.Rest => "the rest",
            _ => "some",
        };

    /// <summary>That of all its groups together; null if the link is for all seats.</summary>
    public SeatCountQualifier? AmountOf(Link link) =>
        GroupsOf(link) switch
        {
            [] => null,
            var own when own.TrueForAll(group => group.Amount == SeatCountQualifier.Exactly) => SeatCountQualifier.Exactly,
            var own when own.TrueForAll(group => group.IsCounted) => SeatCountQualifier.AtMost,
            var own when own.Exists(group => group.Amount == SeatCountQualifier.Most) => SeatCountQualifier.Most,
            var own when own.Exists(group => group.Amount == SeatCountQualifier.Rest) => SeatCountQualifier.Rest,
            _ => SeatCountQualifier.Some,
        };

    /// <summary>Null if they are not counted, or are all.</summary>
    public int? SeatsOf(Link link) =>
        GroupsOf(link) is [_, ..] own && own.TrueForAll(group => group.IsCounted) ? own.Sum(group => group.Seats) : null;

    private static bool NamesPeople(string name) =>
        Inflection.IsPlural(name) || name is "Staff" or "Congregation" or "Faculty" or "Crew" or "Workforce";

    private static bool Has(Link link, string decision) => link.Rows.Any(row => row.Id == RuleIds.On(decision, link.To));

    // None unless the chooser shares the body with others.
    private List<SeatGroup> GroupsOf(Link link)
    {
        var all = link.Rows is [SeatRow seats] ? new SeatSplit(seats.Groups, book.Find<SizeRow>(link.To)).Groups : [];
        var rest =
            book.Find<SizeRow>(link.To) is { Least: { } size, Certainty: not Certainty.PleaseCheck } stated
            && stated.Most == size
            && all.Count(group => group.Amount != SeatCountQualifier.Exactly) == 1
                ? size - all.Sum(group => group.Seats)
                : 0;
        var own = all.Where(group => group.By.Id == link.From)
            .Select(group => !group.IsCounted && rest > 0 ? group with { Amount = SeatCountQualifier.Exactly, Seats = rest } : group);
        return all.All(group => group.By.Id == link.From) ? [] : [.. own];
    }

    private string VerbOf(Link link) =>
        link.Group?.Verb
        ?? (
            book.IsElectorate(link.From) ? "elect"
            : book.IsOnePerson(link.From) ? "appoint"
            : "choose"
        );
}
