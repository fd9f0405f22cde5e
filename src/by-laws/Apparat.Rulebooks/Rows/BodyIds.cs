namespace Apparat.Rulebooks;

/// <summary>The ids that mean the same in every rulebook. A reading makes up those of other bodies.</summary>
internal static class BodyIds
{
    public const string Members = "members";
    public const string Board = "board";
    public const string Chair = "chair";

    // The roles of all other bodies. Each is also the id of such a body whose name is not known.
    public const string Officer = "officer";
    public const string Committee = "committee";
    public const string Deputy = "deputy";
    public const string Outside = "outside";

    /// <summary>Stands for a body where something happens without a decision.</summary>
    public const string Automatic = "automatic";

    /// <summary>The id of a body that has only a name.</summary>
    public static string For(string name) =>
        string.Join('-', name.ToLowerInvariant().Split([' ', '_'], StringSplitOptions.RemoveEmptyEntries));

    /// <summary>An id of letters, digits and hyphens for a further body, which means nothing else in a rulebook.</summary>
    public static string NewFor(string name, Func<string, bool> isTaken)
    {
        var plain = For(string.Concat(name.Select(sign => char.IsLetterOrDigit(sign) ? sign : ' ')));
        return Enumerable
            .Range(1, int.MaxValue)
            .Select(number => number == 1 ? plain : $"{plain}-{number}")
            .First(id => !IsReserved(id) && !isTaken(id));
    }

    private static bool IsReserved(string id) =>
        IsMain(id) || id is Automatic or Outside || id == SeatChooser.Unknown.Id || Enum.TryParse<MeetingKind>(id, ignoreCase: true, out _);

    public static bool IsMain(string id) => id is Members or Board or Chair;
}
