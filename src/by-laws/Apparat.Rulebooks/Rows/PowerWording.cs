namespace Apparat.Rulebooks;

/// <summary>A power in words, for every command. <see cref="RowLimits"/> words its conditions.</summary>
internal sealed class PowerWording(Rulebook book)
{
    private readonly LinkWording _names = new(book);

    // A person may name a body that has no row of its own.
    private List<string> Bodies =>
        field ??= [
            .. new[] { BodyIds.Members, BodyIds.Board, BodyIds.Chair }
                .Union(book.Rows.Select(row => row.Key.Body))
                .Union(book.Rows.OfType<SeatRow>().SelectMany(seats => seats.Choosers, (_, by) => by.Id)),
        ];

    /// <summary>"The Board can expel a member".</summary>
    public string Say(PowerRow power) =>
        (power.Key.Body, power.Id) switch
        {
            (BodyIds.Automatic, RuleIds.Admit) => "Anyone who qualifies becomes a member, without a decision",
            (BodyIds.Automatic, _) => $"No decision is needed to {Deed(power)}",
            _ => $"{Writing.Capital(Holder(power.Key.Body))} can {Deed(power)}",
        };

    /// <summary>"the Board". A reader may know only what sort of body it is.</summary>
    public string Holder(string body) =>
        (body, book.Find<BodyRow>(body)) switch
        {
            (BodyIds.Officer, null) => "another officer",
            (BodyIds.Committee, null) => "another body of the organisation",
            (BodyIds.Deputy, null) => "the deputy",
            (BodyIds.Outside, null) => "somebody outside the organisation",
            _ => _names.The(body),
        };

    /// <summary>"expel a member". Only its title tells what a decision is whose id a reading has made up.</summary>
    public string Deed(PowerRow power) => KnownDeed(power.Id, power.Key.Body) ?? Uncapitalised(power.Title);

    /// <summary>The same by the ids of a decision and, if it is known, of its holder.</summary>
    public string Deed(string id, string? holder = null) => KnownDeed(id, holder) ?? Uncapitalised(RuleIds.TitleOf(id));

    private static string Uncapitalised(string title) => title is [var first, .. var rest] ? char.ToLowerInvariant(first) + rest : "";

    private string? KnownDeed(string id, string? holder) =>
        id switch
        {
            RuleIds.Amend => "change the rules",
            RuleIds.Dissolve => "dissolve the organisation",
            RuleIds.Suspend => "suspend a member",
            RuleIds.Call => holder == BodyIds.Members ? "force a meeting" : "call a meeting of the members",
            _ => (
                from body in Bodies
                from decision in RuleIds.OnBodies
                where RuleIds.On(decision, body) == id
                select DeedOn(body, decision, isOwn: body == holder)
            ).FirstOrDefault(),
        };

    private string DeedOn(string body, string decision, bool isOwn)
    {
        var (whom, own, isOne) = (_names.The(body), _names.IsPlural(body) ? "their own" : "its own", book.IsOnePerson(body));
        return (decision, body) switch
        {
            (RuleIds.Elect, _) => isOne ? $"choose {whom}" : $"fill the seats on {whom}",
            (RuleIds.Nominate, _) => $"put up candidates for {(isOwn ? $"{own} seats" : whom)}",
            (RuleIds.Vet, _) => $"bar candidates for {whom}",
            (RuleIds.Regulate, _) => $"set the rules for electing {whom}",
            (RuleIds.Vacancy, _) when isOne => $"choose a successor to {whom}",
            (RuleIds.Vacancy, _) => isOwn ? $"fill {own} vacancies" : $"fill vacancies on {whom}",
            (RuleIds.Admit, BodyIds.Members) => "admit or refuse new members",
            (RuleIds.Add, BodyIds.Board) => "fill extra seats",
            (RuleIds.Admit or RuleIds.Add, _) => $"add people to {whom}",
            (RuleIds.Appeal, _) => "hear an appeal against an expulsion",
            (RuleIds.Expel, BodyIds.Members) => "expel a member",
            _ when isOne => $"remove {whom}",
            (RuleIds.Expel, _) => $"expel somebody from {whom}",
            _ => isOwn ? $"remove one of {own}" : $"remove somebody from {whom}",
        };
    }
}
