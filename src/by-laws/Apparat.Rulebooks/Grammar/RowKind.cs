namespace Apparat.Rulebooks;

/// <summary>A kind of row that is no rule of a meeting: the size of a body, or whether a power can be used at will.</summary>
/// <param name="Name">Its id. For a decision it is the end of the id, as in "remove-free".</param>
/// <param name="Title">What it is for.</param>
/// <param name="Examples">What can be chosen or typed.</param>
internal sealed record RowKind(string Name, string Title, params string[] Examples)
{
    public static ImmutableArray<RowKind> OfBodies { get; } =
    [
        new("size", "Number of seats", "7", "5 to 9"),
        new(RuleIds.Seats, "Who fills the seats", "5 by the chair; 4 by the members", "up to 2 by the board; the rest by the members"),
        new("term", "Term", "1 year", "2 years", "3 years", RowWording.None),
        new("limit", "Limit on terms", "2 terms", "3 terms", RowWording.None),
        new(RuleIds.Retire, "Seats that come up each year", "one third", "half", "2"),
        new(RuleIds.Sits, "Whether its holder has a seat on the governing body", "yes", "no", "elected"),
        new("method", "Method of election", "majority", "proportional"),
        new("lead", "Time from election to office", RowWording.None, "1 year"),
        new("wait", "Time before new members vote", RowWording.None, "30 days", "6 months"),
        new("meets", "Time between regular meetings", "1 month", "3 months", "1 year"),
        new("proxies", "Proxies", "yes", "no", "at most 2 each"),
        new("delivery", "Delivery", "2 days", RowWording.None),
        new(RuleIds.Name, "Name", "Regional Council"),
        new("outside", "Whether nobody under these rules chooses it", "yes", "no"),
        new("electorate", "Whether they are ordinary members or voters", "yes", "no"),
        new("handover", "Whether its first period is over", "yes", "no"),
        new("unread", "Powers over it in the sentences that were not understood", RowWording.None),
    ];

    public static ImmutableArray<RowKind> OfDecisions { get; } =
    [
        new("by", "Who decides", "members", "board", "members or board", "nobody"),
        new("needs", "Who must agree", "nobody", "members", "board"),
        new("free", "Whether it can be used at will", "yes", "no"),
        new("of", "Whose seats it reaches", "all", "members", "board"),
        new("at", "The meetings that can decide it", "any", "annual", "annual or special"),
        new("meetings", "How many meetings must pass it", "1", "2"),
        new("within", "Time from request to meeting", "21 days", "6 weeks"),
    ];

    /// <summary>Null for a rule of a meeting.</summary>
    public static RowKind? Of(RuleKey key) =>
        key.Case is not null
            ? null
            : OfBodies.FirstOrDefault(kind => kind.Name == key.Id)
                ?? OfDecisions.FirstOrDefault(kind => key.Id.EndsWith($"-{kind.Name}", StringComparison.Ordinal));
}
