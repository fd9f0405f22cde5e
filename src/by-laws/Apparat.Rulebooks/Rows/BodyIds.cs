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

    public static bool IsMain(string id) => id is Members or Board or Chair;
}
