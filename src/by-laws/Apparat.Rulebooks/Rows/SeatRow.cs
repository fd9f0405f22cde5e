using System.Text.Json.Serialization;

namespace Apparat.Rulebooks;

/// <summary>Who fills some seats: a role of the page, and its name in the document.</summary>
internal sealed record SeatChooser(string Role, string Name)
{
    /// <summary>Those who sit because they hold another office.</summary>
    public static SeatChooser ByOffice { get; } = new("ex officio", "ex officio");

    /// <summary>Somebody whom the document does not name.</summary>
    public static SeatChooser Unknown { get; } = new("unknown", "unknown");

    [JsonIgnore]
    public bool IsBody => this != ByOffice && this != Unknown;

    /// <summary>That of its body.</summary>
    public string Id { get; init; } = BodyIds.IsMain(Role) ? Role : BodyIds.For(Name);

    /// <summary>Whether it is one of those who govern.</summary>
    public bool IsInsider => Role is BodyIds.Board or BodyIds.Chair or BodyIds.Officer;
}

/// <summary>How the number of a group of seats is meant.</summary>
internal enum SeatCountQualifier
{
    Exactly,
    AtMost,

    /// <summary>All that no other group has.</summary>
    Rest,

    /// <summary>It is not known.</summary>
    Some,

    /// <summary>More than half.</summary>
    Most,

    /// <summary>At most half.</summary>
    Few,
}

/// <summary>The voting seats that one body fills. Its number counts only if it is exact or a limit.</summary>
internal sealed record SeatGroup(SeatChooser By, SeatCountQualifier Amount, int Seats = 0)
{
    /// <summary>The <see cref="Verb"/> where the choosers take the seats themselves.</summary>
    public const string VerbOfSitters = "supply";

    /// <summary>Who must confirm its choice, if anybody.</summary>
    public SeatChooser? Consent { get; init; }

    /// <summary>What these seats are called, such as "the officers"; mostly empty.</summary>
    public string Label { get; init; } = "";

    /// <summary>Its own sentence, if that is known.</summary>
    public Excerpt? Source { get; init; }

    /// <summary>"elect" or "appoint", if the document is known to say so.</summary>
    public string? Verb { get; init; }

    /// <summary>Null unless each branch fills its own seats.</summary>
    public BranchSeats? PerBranch { get; init; }

    /// <summary>Their term, where the seats of other choosers have another.</summary>
    public int? Months { get; init; }

    [JsonIgnore]
    public bool IsCounted => Amount is SeatCountQualifier.Exactly or SeatCountQualifier.AtMost;
}

/// <summary>How many seats one branch fills, and what a branch is called.</summary>
internal sealed record BranchSeats(int Seats, string Name);

/// <summary>Who fills the seats of a body.</summary>
internal sealed record SeatRow(string Body, ImmutableArray<SeatGroup> Groups) : Row(new RuleKey(Body, RuleIds.Seats))
{
    /// <summary>The name of the board's row in the file of answers.</summary>
    public const string OfBoard = "board seats";

    /// <summary>If a person's row cites nothing, the sentence whose reading it replaces. A scenario puts its rule there.</summary>
    [JsonIgnore]
    public Excerpt? Overruled { get; init; }

    /// <summary>The sentences on these seats that its own sets aside, since that holds "despite anything else". Mostly none.</summary>
    [JsonIgnore]
    public ImmutableArray<Excerpt> Overridden { get; init; } = [];

    /// <summary>The seats of all groups, if each has an exact number.</summary>
    public int? Sum => Groups.All(group => group.Amount == SeatCountQualifier.Exactly) ? Groups.Sum(group => group.Seats) : null;

    /// <summary>All who choose somebody.</summary>
    [JsonIgnore]
    public IEnumerable<SeatChooser> Choosers => Groups.Select(group => group.By).Where(by => by.IsBody);
}
