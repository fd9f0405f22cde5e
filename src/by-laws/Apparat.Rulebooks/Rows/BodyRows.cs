namespace Apparat.Rulebooks;

/// <summary>A body or an office, with its name in the document. The row has the id of the body.</summary>
internal sealed record BodyRow(string Body, string Name) : Row(new RuleKey(Body, Body))
{
    /// <summary>False where the row says that there is no such body.</summary>
    public bool Exists { get; init; } = true;

    /// <summary>Where the members are only guessed, whether some sentence shows that there are any. They may have no vote.</summary>
    public bool IsSpokenOf { get; init; }

    /// <summary>One of <see cref="BodyIds"/>: what sort of body it is.</summary>
    public string Role { get; init; } = Body;

    /// <summary>Whether its name takes no article, as that of a person does.</summary>
    public bool IsProperName { get; init; }

    /// <summary>Whether its title is that of one person, even if it is no office under these rules, as with a mayor.</summary>
    public bool IsPerson { get; init; }

    /// <summary>Whether it is a conference of delegates that meets where other rules have a general meeting.</summary>
    public bool HoldsGeneralMeeting { get; init; }

    /// <summary>Whether the rules for any committee hold where it has none of its own.</summary>
    public bool IsCommittee { get; init; }

    /// <summary>Whether the rules say that it meets and votes as the board does.</summary>
    public bool FollowsBoard { get; init; }
}

/// <summary>The fewest and the most seats of a body; null where there is no bound.</summary>
internal sealed record SizeRow(string Body, int? Least, int? Most) : Row(new RuleKey(Body, "size"));

/// <summary>How long a seat is held; null if no length is set.</summary>
internal sealed record TermRow(string Body, int? Months) : Row(new RuleKey(Body, RuleIds.Term))
{
    public bool IsForLife { get; init; }
}

/// <summary>Whether the number of terms is limited, and to how many if that is known.</summary>
internal sealed record TermLimitRow(string Body, bool IsLimited, int? Terms = null) : Row(new RuleKey(Body, "limit"))
{
    /// <summary>The limit, where it is a length of service.</summary>
    public int? Months { get; init; }
}

/// <summary>How many seats of each group come up at a time: a number or a share.</summary>
internal sealed record RetirementRow(string Body, Quantity Yearly) : Row(new RuleKey(Body, RuleIds.Retire))
{
    /// <summary>The years from one such round to the next.</summary>
    public int Every { get; init; } = 1;
}

internal enum HolderSeat
{
    None,

    /// <summary>The rules do not say whose seat it is.</summary>
    Any,

    /// <summary>One that others fill.</summary>
    Elected,
}

/// <summary>Whether the holder of an office has a voting seat on the governing body.</summary>
internal sealed record OwnSeatRow(string Body, HolderSeat Seat) : Row(new RuleKey(Body, RuleIds.Sits));

/// <summary>Whether the members' elections give a minority its share of the seats.</summary>
internal sealed record MethodRow(string Body, bool IsProportional) : Row(new RuleKey(Body, "method"));

/// <summary>A row that is one length of time. Of a range it has the low end.</summary>
internal interface IPeriodRow
{
    NoticeLength Length { get; }
}

/// <summary>The time from an election until its winners take office.</summary>
internal sealed record LeadRow(string Body, NoticeLength Length) : Row(new RuleKey(Body, "lead")), IPeriodRow;

/// <summary>The time before a new member may vote.</summary>
internal sealed record WaitRow(string Body, NoticeLength Length) : Row(new RuleKey(Body, RuleIds.Wait)), IPeriodRow;

/// <summary>The time between regular meetings; zero if there are none, not even an annual one.</summary>
internal sealed record IntervalRow(string Body, NoticeLength Length) : Row(new RuleKey(Body, "meets")), IPeriodRow;

/// <summary>Whether the absent may vote by proxy, and for how many one person may vote. Each is null if it is not known.</summary>
internal sealed record ProxyRow(string Body, bool? AreAllowed, int? MostHeld = null) : Row(new RuleKey(Body, "proxies"))
{
    /// <summary>A sentence that limits them in a way that was not read.</summary>
    public Excerpt? Limit { get; init; }
}

/// <summary>How long the slowest way to send a notice takes until it counts as given; null if no length is named.</summary>
internal sealed record DeliveryRow(string Body, NoticeLength? Delay) : Row(new RuleKey(Body, "delivery"));

/// <summary>Its sentence sets the month of the annual meeting.</summary>
internal sealed record MonthRow(string Body) : Row(new RuleKey(Body, "month"));

/// <summary>Whether some changes of the rules are forbidden, or harder than others.</summary>
internal sealed record EntrenchmentRow(bool IsEntrenched) : Row(new RuleKey(BodyIds.Members, "entrenchment"));

/// <summary>Says that the document has no row with this key. A reading that merely lacks a row does not say so.</summary>
internal sealed record GapRow(RuleKey Key) : Row(Key);
