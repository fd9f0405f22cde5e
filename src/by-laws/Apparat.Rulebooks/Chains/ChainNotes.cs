namespace Apparat.Rulebooks;

/// <summary>What qualifies the end of a chain: who can check a circle or an appointer, and what the leaders can do to their electors.</summary>
internal sealed class ChainNotes(Chain chain)
{
    private static readonly string[] OverSeats = [RuleIds.Nominate, RuleIds.Vet, RuleIds.Regulate, RuleIds.Remove, RuleIds.Add];
    private static readonly string[] OverMembers = [RuleIds.Admit, RuleIds.Expel];

    private readonly Rulebook _book = chain.Book;
    private readonly LinkWording _words = new(chain.Book);
    private readonly PowerWording _powers = new(chain.Book);

    private List<string> Bodies => [.. chain.Holdings.Select(holding => holding.Body.Id).Union(chain.Proof?.Start ?? [BodyIds.Board])];

    public IEnumerable<string> All(bool withPowersOfLeaders) =>
        chain.Ends switch
        {
            ChainEnd.Circle or ChainEnd.Appointer => [.. OnCoopting(), .. Consents(), .. Removals()],
            ChainEnd.Members or ChainEnd.Shared => [.. Consents(), .. OnNewMembers(), .. withPowersOfLeaders ? PowersOfLeaders() : []],
            _ => Consents(),
        };

    private IEnumerable<string> OnCoopting()
    {
        if (chain.MainLine is [{ From: BodyIds.Board, Kind: LinkKind.Chooses } link])
            yield return $"Many charities work this way. It means that nobody outside {_words.The(link.To)} elects {(_words.ShareOf(link) is null ? "" : "most of ")}{(_words.IsPlural(link.To) ? "them" : "it")}.";
    }

    private IEnumerable<string> OnNewMembers()
    {
        if (Bodies.Contains(BodyIds.Members) && _book.Powers(RuleIds.Admit).ToList() is [{ Key.Body: BodyIds.Members, IsSure: true } own])
            yield return $"The members choose their own new members{Citations.Of(own.Sources.Take(1))}.";
    }

    private IEnumerable<string> Consents() =>
        (
            from link in chain.Links
            from body in link
                .Rows.SelectMany(row => row.Conditions)
                .SelectMany(condition => condition.Bodies)
                .Append(link.Group?.Consent?.Id)
                .OfType<string>()
            select $"{Writing.Capital(_words.The(body))} must agree to the choice made by {_words.The(link.From)}{Citations.Of(link.Sources)}."
        ).Union(PossibleConsents());

    private IEnumerable<string> PossibleConsents() =>
        from link in chain.Links
        from power in link.Rows.OfType<PowerRow>()
        let consent = _book.LimitsOf(power).PossibleConsent
        where consent is not null
        select $"Others may have to agree before {_words.The(link.From)} can {_powers.Deed(power)}{Citations.Of(consent.Sources)}.";

    private IEnumerable<string> Removals() =>
        from body in Bodies
        from power in Stated(RuleIds.Remove, body)
        where !Bodies.Contains(power.Key.Body)
        select $"{Writing.Capital(_words.The(power.Key.Body))} can {Say(power)}.";

    private IEnumerable<string> PowersOfLeaders()
    {
        var known =
            from body in Bodies
            from decision in _book.IsElectorate(body) ? OverMembers : OverSeats
            from power in Stated(decision, body)
            where !chain.Links.Exists(link => link.From != link.To && (link.From, link.To) == (power.Key.Body, body))
            select (power.Key.Body, Deed: Say(power));

        // A reply makes up an id for a power that fits no row, so the search cannot weigh it.
        var others =
            from power in _book.Rows.OfType<PowerRow>()
            where _book.LimitsOf(power).IsAtWill && !_book.KnownDecisions.Contains(power.Id)
            select (power.Key.Body, Deed: Say(power));
        var appointments =
            from link in chain.MainLine
            where link.Kind == LinkKind.Chooses && _book.IsOnePerson(link.From) && _words.ShareOf(link) is not null
            select (Body: link.From, Deed: $"choose {_words.ShareOf(link)} of {_words.The(link.To)}{Citations.Of(link.Sources)}");
        return appointments
            .Concat(known)
            .Concat(others)
            .Where(power => !_book.IsElectorate(power.Body) && power.Body != BodyIds.Automatic)
            .GroupBy(power => power.Body, (body, own) => $"{_words.The(body)} can {Writing.List(own.Select(power => power.Deed))}.")
            .Select((sentence, at) => at == 0 ? $"But {sentence}" : Writing.Capital(sentence));
    }

    private IEnumerable<PowerRow> Stated(string decision, string body) =>
        _book
            .Powers(RuleIds.On(decision, body))
            .Where(power => power is { Certainty: not Certainty.PleaseCheck, IsShared: false, Key.Body: not BodyIds.Automatic })
            .OrderBy(power => _book.LimitsOf(power).IsLimited)
            .DistinctBy(power => power.Key);

    private string Say(PowerRow power)
    {
        var limits = _book.LimitsOf(power);
        var isNarrow = limits.IsLimited || limits.Consents.Any() || limits.Conditions.Any(one => one.Kind == ConditionKind.Limit);
        return $"{_powers.Deed(power)}{(isNarrow ? " within set limits" : "")}{Citations.Of(power.Sources.Take(1))}";
    }
}
