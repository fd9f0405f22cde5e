namespace Apparat.Sentences;

/// <summary>Part of a body leaves at each election: "One third of the directors retire each year".</summary>
internal sealed class RotationFrame() : RuleFrame("retire retiring reelection renewed elected expire expiring election divided")
{
    private static readonly TokenPattern Part = new([
        new(
            "rotation/share-retires",
            "One third of the directors retire each year.",
            "part=<share> [of ( who=<body> | seat|term|them )] ... "
                + "( retire|retiring|expire|expiring | be|being elected|renewed | up for reelection|election )"
        ),
        new(
            "rotation/renewed-by-share",
            "The Board is renewed annually by one third.",
            "who=<body> be|being renewed .. by|in part=<share>|third"
        ),
        new("rotation/classes", "The directors are divided into three classes.", "who=<body> be divided into part=<number> class|group"),
    ]);
    private static readonly TokenPattern Longest = new(
        "rotation/longest-in-office",
        "One third of the directors retire each year.\nThose longest in office retire first.",
        "longest in office | in office longest | served longest | longest serving"
    );
    private static readonly TokenPattern ByLot = new(
        "rotation/by-lot",
        "One third of the directors retire each year.\nThose to retire are chosen by lot.",
        "by [drawing] lot"
    );

    private static string? ShareOf(Token part) =>
        part switch
        {
            { Symbol: Token.Share } => part.Value * 2 <= part.Unit ? ScenarioPhraseWriter.Share(part) : null,
            { Symbol: "third" } or { Value: 3 } => "one third",
            { Value: 2 } => "half",
            _ => null,
        };

    protected override void Read(ParsedStatement s)
    {
        if (s.IsNegative)
            return;
        var isRegular = s.How.Rhythm.Length > 0 || Array.Exists(s.Main, t => t.Has("annual", "agm", "subsequent", "class"));
        if (isRegular && Part.Find(s.Main) is { } part && ShareOf(part["part"][0]) is { } share)
        {
            var body = s.SeatsIn(part["who"]).Concat(s.Context.Seats).FirstOrDefault() ?? s.Who.Governing;
            if (body is { IsCommittee: true } && (s.NamedForum ?? s.Who.GeneralMeeting ?? body) is var meeting)
                s.Say(
                    new(RuleTemplate.Retires, meeting, body, share),
                    part.Words,
                    sure: !s.How.Rhythm.Has("second", "other", Token.Length)
                );
        }
        if (!s.Main.Has("retire") || s.Context.Recent(RuleTemplate.Retires) is not [var rule])
            return;
        if (Longest.Find(s.Main) is { } longest)
            s.Say(rule.With(ConditionKinds.Order, "longest in office first"), [.. longest.Words, .. s.Main.Where(t => t.Symbol == "who")]);
        if (ByLot.Find(s.Main) is { } lot)
            s.Say(
                rule.With(ConditionKinds.Ties, "ties by lot"),
                [.. lot.Words, .. s.Conditions.Where(c => c.Has("same")).SelectMany(c => c)]
            );
    }
}
