namespace Apparat.Rulebooks;

/// <summary>Those to whom a fix hands a power: the ordinary members, or else an independent body.</summary>
/// <param name="Id">That of their body.</param>
/// <param name="Words">"the members".</param>
/// <param name="Rows">What a rulebook must say of them.</param>
internal sealed record Counterweight(string Id, string Words, params ImmutableArray<Row> Rows)
{
    private const string Outsiders = "independent-body";
    private const string RankAndFile = "ordinary-members";

    public bool IsIndependent => Id == Outsiders;

    private static Counterweight Independent => new(Outsiders, "an independent body", new OutsideRow(Outsiders, IsOutside: true));

    public static Counterweight In(Organisation rules)
    {
        var book = rules.Book;
        if (book.Find<OutsideRow>(Outsiders) is not null)
            return Independent;
        if (rules.HasMembers && !AreMembersGuessed(book))
            return new(BodyIds.Members, new LinkWording(book).The(BodyIds.Members));
        if (book.Rows.OfType<ElectorateRow>().FirstOrDefault(row => row.IsElectorate) is { } voters)
            return new(voters.Body, rules.The(voters.Body));
        if (book.Find<BodyRow>(BodyIds.Members) is not { IsSpokenOf: true } && !HasDelegates(rules.Chain))
            return Independent;
        return rules.Members.IsMembers
            ? new(BodyIds.Members, "the members", new BodyRow(BodyIds.Members, "Members"))
            : new(RankAndFile, "the ordinary members", new ElectorateRow(RankAndFile, IsElectorate: true));
    }

    // Rules with tiers between the leaders and their electors have members, even if they do not mention them.
    private static bool HasDelegates(Chain chain) =>
        chain is { Ends: ChainEnd.Circle, MainLine.Count: > 2 }
        && chain.Book.Find<BodyRow>(BodyIds.Members) is not ({ Exists: false } and ({ IsConfirmed: true } or { Sources: [_, ..] }));

    private static bool AreMembersGuessed(Rulebook book) =>
        book.Find<BodyRow>(BodyIds.Members) is { Certainty: Certainty.PleaseCheck }
        && !book.Rows.OfType<PowerRow>().Any(power => power.Key.Body == BodyIds.Members)
        && !book.Rows.OfType<SeatRow>().SelectMany(seats => seats.Choosers).Any(by => by.Id == BodyIds.Members);
}
