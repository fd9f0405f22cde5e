namespace Apparat.Sentences;

/// <summary>One body uses the powers of another, because they were handed to it or because the other is not in session.</summary>
internal sealed class DelegationFrame() : RuleFrame("delegate between behalf ratification")
{
    private const string Receiver = "to [COUNT] [person|individual or | <body> ,] to=<body>";

    private static readonly TokenPattern Hands = new(
        "delegation/delegates",
        "The Board may delegate its powers to the Finance Committee.",
        "( ^ | or|and ) delegate "
            + $"( .. power|authority|function|decision|management .. {Receiver} | {Receiver} .. power|authority|function )"
    );
    private static readonly TokenPattern Between = new([
        new("delegation/between-meetings", "The Finance Committee acts between meetings of the Board.", "between [their] of=<meeting>"),
        new("delegation/on-behalf", "The Finance Committee may act on behalf of the Board.", "act on behalf of of=<body>"),
    ]);

    protected override void Read(ParsedStatement s)
    {
        if (
            s.How.Of(ConditionKinds.Consent).FirstOrDefault() is ({ Body: { } above }, var words)
            && s.Context.Recent(RuleTemplate.ActsFor) is [var acting]
            && acting.Target == above
        )
            s.Say(acting.With(ConditionKinds.Until, $"until {above.Name} confirms"), words);
        if (s.IsNegative || s.Actor is not { } actor)
            return;
        if (Hands.Find(s.Predicate) is { } hands && hands.Body("to") is { HasSeats: true } receiver && receiver != actor)
            s.Say(new(RuleTemplate.Delegates, actor, receiver), hands.Words);
        if (
            !actor.IsCommittee
            || Between.Find(s.Main) is not { } between
            || !s.Predicate.Has("act", "power", "authority", "affair", "business", "governing", "highest", "responsibility")
        )
            return;
        var principal = between["of"][0].IsVague ? s.Predicate.Where(t => !t.IsVague).Bodies().FirstOrDefault() : between.Body("of");
        if (principal is { IsOffice: false } && principal != actor)
            s.Say(new(RuleTemplate.ActsFor, actor, principal), between.Words);
    }
}
