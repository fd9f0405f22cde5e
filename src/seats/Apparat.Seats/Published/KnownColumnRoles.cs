namespace Apparat.Seats;

/// <summary>What a column can be for, named as in ballots.csv, and the headings under which publishers have it.</summary>
internal static class KnownColumnRoles
{
    public const string Vote = "vote";
    public const string Description = "description";
    public const string Date = "date";
    public const string Name = NameRoles.Name;
    public const string Side = "side";
    public const string Result = "result";
    public const string Body = "body";
    public const string Group = "group";
    public const string AppointedBy = "appointed_by";
    public const string Weight = "weight";
    public const string Majority = "majority";
    public const string Note = "note";
    public const string FirstName = NameRoles.FirstName;
    public const string LastName = NameRoles.LastName;
    public const string MemberId = "member_id";
    public const string Yes = "total_for";
    public const string No = "total_against";

    // Columns of a grid that are neither a member nor a vote.
    private const string Other = "other";

    private static readonly OrderedDictionary<string, string[]> Usual = UsualHeadings.Of("votes");
    private static readonly string[] Kinds = UsualHeadings.Of("motions")["kind"];
    private static readonly string[] Officers = ["casting_vote", "holder", "holder_side", "holder_group"];
    private static readonly Dictionary<string, string[]> Headings = Usual.ToDictionary(
        usual => usual.Key,
        usual =>
            usual.Key switch
            {
                Yes or No => Totals(usual.Value),
                Description => [.. usual.Value, .. Kinds],
                _ => usual.Value,
            }
    );
    private static readonly HashSet<string> Known = [.. Headings.Values.SelectMany(h => h)];

    /// <summary>Those that the user may choose. All but the id are columns of ballots.csv.</summary>
    public static ImmutableArray<string> Chosen { get; } =
    [Vote, Date, Name, MemberId, Side, Description, Result, Body, Group, AppointedBy, Weight, Majority, .. Officers, Note];

    /// <summary>In the order in which they take their columns.</summary>
    public static IEnumerable<string> All => Usual.Keys.Where(role => role != Other);

    public static bool IsKindOfMotion(BallotColumnValues column) => Kinds.Contains(column.Key);

    /// <summary>"Votes" may be those that a member has, those that they cast, or those that elected them.</summary>
    public static bool MayBeOfWeights(string heading) =>
        ColumnHeading.KeyOf(heading) is var key
        && (
            key is "votes" or "numberofvotes" or "seats" or "delegates" or "share" or "stimmen"
            || Array.Exists(["weight", "shares", "entitlement", "strength", "votingpower"], key.Contains)
        );

    public static bool IsKnown(string heading) => Known.Contains(ColumnHeading.KeyOf(heading));

    public static bool IsHeadingOf(string role, string heading) => Headings[role].Contains(ColumnHeading.KeyOf(heading));

    /// <summary>Whether a column may have a role, by what it tells of.</summary>
    public static bool Fits(string role, BallotColumnValues column) =>
        column.Subject == ColumnSubject.Anything
        || (role is Weight or Note && column.Subject == ColumnSubject.Members)
        || column.Subject == SubjectOf(role);

    /// <summary>The columns with a usual heading for a role, the best first.</summary>
    public static IEnumerable<BallotColumnValues> Candidates(string role, IEnumerable<BallotColumnValues> columns) =>
        columns.Where(c => Fits(role, c) && Headings[role].Contains(c.Key)).OrderBy(c => Array.IndexOf(Headings[role], c.Key));

    // "yes", "yes_count", "total_yes". "Vote no" is a number, so a single vote is not among them.
    private static string[] Totals(string[] sides) =>
        [
            .. from sum in (string[])["", "count", "counts", "votes", "total", "tally"]
            from side in sides
            from heading in new[] { side + sum, sum + side }
            select heading,
        ];

    private static ColumnSubject SubjectOf(string role) =>
        role switch
        {
            Side or Weight or Note or Other => ColumnSubject.Anything,
            Name or FirstName or LastName or MemberId or Group or AppointedBy => ColumnSubject.Members,
            _ => ColumnSubject.Votes,
        };
}
