namespace Apparat.Sentences;

/// <summary>Reads the vote that a decision needs: "by the affirmative vote of two thirds of the directors present".</summary>
internal static class MajorityReader
{
    private const string Vote =
        "{positive|affirmative|favourable|favorable|recorded|formal|postal|mail|electronic|direct|referendum} "
        + "vote|resolution|decision|approval|consent|agreement|motion|action|ballot|support|assent|concurrence";
    private const string Voters =
        "of|by|among|from [all [of]] [non abstaining] {agreement of "
        + "| ( [valid|total|authorised|authorized|necessary] vote|ballot|number|strength|quorum | voting power|right ) [cast] "
        + "of|by} ( [valid] who=<body> vote &!in|to|for | who=WHO | those [who=<body>] | {valid|total|eligible|outstanding} "
        + "vote|ballot|share [then] | [necessary|required] quorum ) {[and] ( PRESENT | ENTITLED | [who] "
        + "voting|cast|vote|expressed [in person or by proxy] | [then|currently] ( in office | holding office | serving ) )}";

    public static TokenPattern Phrase { get; } =
        new([
            new(
                "majority/share-of-voters",
                "The Board may remove the Chair by a vote of two thirds of the directors present.",
                $"[by|with|on|through] [holder of] [{Vote} ( of | passed|adopted|approved|carried|supported by|with )] "
                    + "[majority [vote] of] size=( PART | unanimous|unanimously|unanimity|plurality ) "
                    + $"[or more|greater] [majority] [[who=<body>] {Vote}] [{Voters}] [in who=<body> vote]"
            ),
            new(
                "majority/special-resolution",
                "The members may remove the Chair by special resolution.",
                $"[by|with|on] [passing] sort=special|ordinary resolution|vote [passed !by|with] [{Voters}]"
            ),
            new(
                "majority/by-vote",
                "The Chair may be removed by a vote of the Board.",
                $"by [passing] [standard] [who=<body>] {Vote} [to do so | of no confidence] [{Voters}]"
            ),
            new("majority/needs-vote-of", "A loan requires a resolution of the Board.", "resolution|decision|approval|vote of who=WHO &$"),
        ]);

    /// <summary>Whether the phrase is about a vote, unlike "one third of the Board retires".</summary>
    public static bool IsVote(PatternMatch match, Token[] words) =>
        !match.Has("size") && !match.Has("sort") && match.Words[0].Symbol != "by"
            ? words.At(match.Start - 1) is "require" or "need"
            : match.Start == 0
                || (words.At(match.End) == "shall" && words.At(match.End + 1) is "vote" or "agree" or "approve")
                || match.Words.Has("by", "with", "majority", "vote", "resolution", "unanimous", "unanimously", "approval", "consent")
                || words.At(match.Start - 1)
                    is "require"
                        or "need"
                        or "if"
                        or "unless"
                        or "provided"
                        or "receive"
                        or "received"
                        or "receiving"
                        or "obtain";

    /// <summary>The majority as a scenario writes it; null if the phrase names none.</summary>
    public static string? Of(PatternMatch match, ReadingContext context)
    {
        if (match["sort"] is [var sort])
            return context.Resolutions.GetValueOrDefault(sort.Symbol)
                ?? (sort.Symbol == "special" ? DraftCondition.SpecialResolution.Text : "by majority");
        var size = match["size"];
        if (size.Length == 0)
            return null;
        if (size.Has("plurality"))
            return "by plurality";
        if (size.Find(Token.Share) is { } share && share.Value * 2 < share.Unit)
            return null;
        if (size.LastOrDefault(t => t.Count is not null)?.Count is not { } count)
            return "by majority";
        var name = count.Amount switch
        {
            { Number: 1, OutOf: 1 } => "unanimity",
            { Number: 1, OutOf: 2, MoreThan: true } => "majority",
            { MoreThan: true } => count.InWords,
            { Number: 3, OutOf: 5 } => "three fifths",
            { Number: 4, OutOf: 5 } => "four fifths",
            { OutOf: 3 or 4 } => NumberWords.Share(count.Amount.Number, count.Amount.OutOf),
            _ => $"at least {NumberWords.Share(count.Amount.Number, count.Amount.OutOf)}",
        };
        return count.Base switch
        {
            MajorityBase.Present => $"by {name} of those present",
            MajorityBase.Members => $"by {name} of all members",
            _ => $"by {name}",
        };
    }
}
