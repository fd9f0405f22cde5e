namespace Apparat.Reviewing.Asking;

/// <summary>The right to hold office, vote or join, by its entries in <c>permissions.txt</c>.</summary>
/// <param name="Wants">Finds the question.</param>
/// <param name="Governs">Finds the sentences on the right.</param>
/// <param name="Denies">Finds the words that deny it, if the list has any.</param>
internal sealed record MemberRight(PermissionPhrase Wants, PermissionPhrase Governs, PermissionPhrase? Denies = null)
{
    public static readonly MemberRight Office = new(
        PermissionPhrase.WantsOffice,
        PermissionPhrase.GovernsOffice,
        PermissionPhrase.DeniesOffice
    );
    public static readonly MemberRight Vote = new(PermissionPhrase.WantsVote, PermissionPhrase.GovernsVote, PermissionPhrase.DeniesVote);
    public static readonly MemberRight Join = new(PermissionPhrase.WantsJoin, PermissionPhrase.GovernsJoin);

    /// <summary>The one that a question asks for, if any.</summary>
    public static MemberRight? In(Inquiry inquiry)
    {
        var found = PhraseList.Permissions.NamesIn(inquiry.Asking);
        return Array.Find([Office, Vote, Join], right => found.Contains(right.Wants));
    }

    public bool IsGovernedBy(string[] stems) => PhraseList.Permissions.NamesIn(stems).Contains(Governs);
}
