namespace Apparat.Tests.Recounting;

/// <summary>
/// Votes with one letter for each member: y, n, a for an abstention, x for absent, u for an unknown side, or p for a presumed yes. The
/// Mayor's appointees have capitals.
/// </summary>
internal static class TypedVotes
{
    public static DateOnly Start => new(2000, 1, 1);

    public static AppointedByCriterion OfTheMayor => new(["Mayor"], []);

    /// <summary>From the start of one year to the end of another.</summary>
    public static Membership Seat(string name, int from = 2000, int to = 9999, string by = "") =>
        new(new(name), new(from, 1, 1), new(to, 12, 31), by);

    public static Roster RosterOf(string sides) =>
        new("", sides.Select((side, at) => Seat($"Member {(char)('A' + at)}", by: char.IsUpper(side) ? "Mayor" : "")));

    public static RecountedVote Recounted(string sides) => new(VoteOf(sides), OfTheMayor);

    public static VotingRecord RecordOf(params Vote[] votes) => new([.. votes], [.. votes.Select(vote => vote.Roster).Distinct()], []);

    public static Vote VoteOf(string sides) => VoteOf(RosterOf(sides), sides);

    /// <summary>The letters follow the order of the roster. A hyphen skips a seat.</summary>
    public static Vote VoteOf(Roster roster, string sides, int year = 0) =>
        new("Motion", Start.AddYears(year), roster, MajorityRule.Simple)
        {
            Holder = "Mayor",
            HolderSide = Side.For,
            Stances = [.. roster.Memberships.Zip(sides).Where(one => one.Second != '-').Select(one => StanceOf(one.First, one.Second))],
        };

    private static MemberStance StanceOf(Membership seat, char letter) =>
        new(seat, SideOf(letter), letter is 'p' or 'P' ? SideEvidenceKind.Presumed : SideEvidenceKind.Ballot, Weight: (int)seat.Weight);

    private static Side SideOf(char letter) =>
        char.ToLowerInvariant(letter) switch
        {
            'y' or 'p' => Side.For,
            'n' => Side.Against,
            'a' => Side.Abstain,
            'x' => Side.Absent,
            _ => Side.Unknown,
        };
}
