namespace Apparat.Seats;

/// <summary>What a column of a list at the door can be for, and the headings under which people have it.</summary>
internal static class AttendanceColumnRoles
{
    public const string Present = "present";
    public const string Online = "online";
    public const string Absent = "absent";
    public const string ProxyFor = "proxy_for";
    public const string Proxy = "proxy";
    public const string Guest = "guest";
    public const string Status = "status";
    public const string MayVote = "may_vote";
    public const string NoVote = "no_vote";
    public const string Weight = "weight";
    public const string Holding = "holding";
    public const string Left = "left";
    public const string Day = "day";

    // These only lead to a question, or help with another column.
    public const string Reply = "reply";
    public const string Occasion = "occasion";
    public const string Departure = "departure";
    public const string Expiry = "expiry";
    public const string Dues = "dues";
    public const string Arrears = "arrears";
    public const string Size = "size";
    public const string Identity = "identity";
    public const string Call = "call";
    public const string Waiting = "waiting";
    public const string Note = "note";

    private const int LongestHeading = 7;

    private static readonly Dictionary<string, string> ByHeading = UsualHeadings
        .Of("attendance")
        .SelectMany(role => role.Value, (role, heading) => (heading, role.Key))
        .ToDictionary();

    private static readonly (string Role, string[] Words)[] ByWord =
    [
        .. UsualHeadings.Of("attendance by word").Select(role => (role.Key, Array.ConvertAll(role.Value, word => $"_{word}_"))),
    ];

    /// <summary>Those that the user may choose.</summary>
    public static string[] Chosen { get; } =
    [KnownColumnRoles.Name, Present, Online, Absent, ProxyFor, Proxy, Guest, Status, MayVote, NoVote, Weight, Holding, Left, Day];

    /// <summary>"Present (y/n)" is "present".</summary>
    public static string? Of(string heading)
    {
        if (ByHeading.TryGetValue(ColumnHeading.KeyOf(heading.Split('(')[0]), out var known))
            return known;
        var words = NonPersonRowWords.In(heading);
        var joined = $"_{string.Join('_', words)}_";
        if (words.Length <= LongestHeading && Array.Find(ByWord, one => Array.Exists(one.Words, joined.Contains)).Role is { } role)
            return role;
        if (heading is ['2', '0', _, _] || DateNormaliser.IsDay(heading))
            return Occasion;
        return heading.StartsWith('%') || heading.EndsWith(" %", StringComparison.Ordinal) ? Size : null;
    }
}
