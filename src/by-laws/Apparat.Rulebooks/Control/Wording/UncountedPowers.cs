namespace Apparat.Rulebooks;

/// <summary>The powers that bear on control and that no route uses.</summary>
internal sealed class UncountedPowers(Organisation organisation)
{
    private static readonly string[] OverOtherBodies =
    [
        RuleIds.Vet,
        RuleIds.Remove,
        RuleIds.Vacancy,
        RuleIds.Add,
        RuleIds.Admit,
        RuleIds.Expel,
    ];

    private readonly Rulebook _book = organisation.Book;

    /// <summary>Those that cannot be used at will.</summary>
    public IEnumerable<ControlStep> Limited() =>
        Powers().Select(one => one.Power).Where(IsLimited).Select(power => Step(power, SayLimited(power)));

    /// <summary>Those that may give control in a way that the search does not try.</summary>
    public IEnumerable<ControlStep> Unweighed()
    {
        var known = Powers().Where(one => !IsLimited(one.Power) && !IsSearched(one)).Select(one => Step(one.Power, SayUnweighed(one)));
        // A reply makes up an id for a power that fits no row.
        var others =
            from power in _book.Rows.OfType<PowerRow>()
            where _book.LimitsOf(power).IsAtWill && power.Key.Body != BodyIds.Automatic
            where !_book.KnownDecisions.Contains(power.Id) && Powers().All(one => one.Power.Id != power.Id)
            select Step(power, organisation.Powers.Say(power));
        return known.Concat(others);
    }

    /// <summary>The review warns of these powers of the board, so a reader must learn why they make no route.</summary>
    public IEnumerable<ControlStep> NotEnough()
    {
        if (OwnPower(RuleIds.Admit) is { } admission)
            yield return But(admission, "that counts as control only where it also has the last word on expulsions");
        else if (OwnPower(RuleIds.Expel) is { } expulsion)
            yield return But(expulsion, "that counts as control only where it also admits the members");
        if (OwnPower(RuleIds.Add) is { } addition && organisation.Board is { Room: { } room, Size: var size } && room <= size)
            yield return But(addition, $"it has at most {Writing.Count(size + room, "seat")}");

        PowerRow? OwnPower(string id) => organisation.Ways(id).FirstOrDefault(way => way.Body.IsBoard && !way.Consents.Any())?.Power;
        ControlStep But(PowerRow power, string limit) =>
            new($"{organisation.Powers.Say(power)}, but {limit}", [.. power.Sources.Take(1)], []);
    }

    private IEnumerable<PowerOn> Powers()
    {
        var usual = _book
            .Rows.OfType<PowerRow>()
            .Where(power => Organisation.Discretionary.Contains(power.Id))
            .Select(power => new PowerOn(power, power.Id, organisation.Board));
        var further =
            from body in organisation.Bodies
            from decision in OverOtherBodies.Append(RuleIds.Regulate)
            from power in _book.Powers(RuleIds.On(decision, body.Id))
            where power.Key.Body != BodyIds.Automatic || decision == RuleIds.Admit
            select new PowerOn(power, decision, body);
        return usual.UnionBy(further, one => (one.Power.Key, one.Power.Way));
    }

    private bool IsSearched(PowerOn one) =>
        Organisation.Discretionary.Contains(one.Power.Id)
        || (one.Decision is RuleIds.Vet or RuleIds.Remove or RuleIds.Vacancy && organisation.IsUsable(one.Power));

    private bool IsLimited(PowerRow power) => _book.LimitsOf(power).IsLimited;

    private string SayLimited(PowerRow power) =>
        power.Key.Body != BodyIds.Automatic ? $"{organisation.Powers.Say(power)}, but only within limits"
        : power.Id == RuleIds.Admit ? "Not everybody who wants to can join"
        : $"In set cases, the rules themselves {organisation.Powers.Deed(power)}";

    private string SayUnweighed(PowerOn one) =>
        one.Power.Key.Body == BodyIds.Automatic
            ? $"People can join {organisation.The(one.Body.Id)} without being chosen"
            : organisation.Powers.Say(one.Power);

    private ControlStep Step(PowerRow power, string text) =>
        new(text, [.. power.Sources.Take(1).Union(_book.Find<FreeRow>(power)?.Sources ?? [])], [.. StepWriter.ConditionsOf(_book, power)]);

    private sealed record PowerOn(PowerRow Power, string Decision, SeatedBody Body);
}
