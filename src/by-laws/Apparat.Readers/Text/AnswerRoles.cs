namespace Apparat.Readers;

/// <summary>The roles that an answer can name.</summary>
internal static class AnswerRoles
{
    public const string Members = BodyIds.Members;
    public const string Board = BodyIds.Board;
    public const string Chair = BodyIds.Chair;
    public const string Officer = BodyIds.Officer;
    public const string Committee = BodyIds.Committee;
    public const string Deputy = BodyIds.Deputy;
    public const string Outside = BodyIds.Outside;

    /// <summary>The roles that have one name in a document.</summary>
    public static readonly string[] Named = [Board, Members, Chair];

    public static string Of(this RoleNames names, string role) =>
        role switch
        {
            Board => names.Board,
            Members => names.Members,
            _ => names.Chair,
        };

    public static RoleNames NamesBy(Func<string, string> nameOf) => new(nameOf(Board), nameOf(Members), nameOf(Chair));

    public static bool IsCalled(this Body body, string name) => body.AllNames().Contains(name, StringComparer.OrdinalIgnoreCase);

    public static IEnumerable<string> AllNames(this Body body) => body.Also.Prepend(body.Name);
}
