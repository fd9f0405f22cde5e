using Apparat.Reviewing.Page;

namespace Apparat.Reviewing.Rulebooks;

/// <summary>Who fills some seats: a role of the page, and its name in the document.</summary>
internal sealed record SeatChooser(string Role, string Name)
{
    /// <summary>Those who sit because they hold another office.</summary>
    public static SeatChooser ByOffice { get; } = new("ex officio", "ex officio");

    /// <summary>Whether it is one of those who govern.</summary>
    public bool IsInsider => Role is AnswerRoles.Board or AnswerRoles.Chair or AnswerRoles.Officer;

    /// <summary>The names of the roles that have none on the page.</summary>
    public static ImmutableDictionary<string, string> NamesOf(IEnumerable<SeatChooser> all) =>
        all.Where(one => !AnswerRoles.Named.Contains(one.Role, StringComparer.Ordinal))
            .DistinctBy(one => one.Role)
            .ToImmutableDictionary(one => one.Role, one => one.Name);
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
}

/// <summary>The voting seats that one body fills. Its number counts only if it is exact or a limit.</summary>
internal sealed record SeatGroup(SeatChooser By, SeatCountQualifier Amount, int Seats = 0)
{
    /// <summary>Who must confirm its choice, if anybody.</summary>
    public SeatChooser? Consent { get; init; }
}

/// <summary>Who fills the seats of the board.</summary>
internal sealed record SeatRow(ImmutableArray<SeatGroup> Groups, Certainty Certainty)
{
    /// <summary>As <c>--confirm</c> takes it.</summary>
    public const string Id = "seats";

    /// <summary>Its name in the file of answers.</summary>
    public const string Key = "board seats";

    public ImmutableArray<Passage> Sources { get; init; } = [];

    /// <summary>As a line of the page; null if the page has no answer for it.</summary>
    public PageAnswer? AsAnswer =>
        Groups.Select(group => group.By).Where(by => by != SeatChooser.ByOffice).ToList() is [_, ..] fillers && !Sources.IsEmpty
            ? new(AnswerParser.Of(BoardChosenBy, string.Join('+', fillers.Select(by => by.Role))), Sources)
            {
                Named = SeatChooser.NamesOf(fillers),
                Seats = this,
            }
            : null;

    /// <summary>The seats of all groups, if each has an exact number.</summary>
    public int? Sum => Groups.All(group => group.Amount == SeatCountQualifier.Exactly) ? Groups.Sum(group => group.Seats) : null;
}
