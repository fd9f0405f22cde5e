namespace Apparat.Reviewing;

/// <summary>The seats of the board in words, with the names that the page uses.</summary>
internal static class SeatRowTextFormat
{
    public static string Of(SeatRow row, RoleNames names) => FactWording.Of(row, chooser => NameOf(chooser, names));

    /// <summary>"the Chair".</summary>
    public static string NameOf(SeatChooser filler, RoleNames names) =>
        Organ.WithArticle(AnswerRoles.Named.Contains(filler.Role, StringComparer.Ordinal) ? names.Of(filler.Role) : filler.Name);
}
