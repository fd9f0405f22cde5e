namespace Apparat.Files;

/// <summary>The roles of columns that every list of people has. All others are the caller's.</summary>
internal static class NameRoles
{
    public const string Name = "name";
    public const string FirstName = "first_name";
    public const string LastName = "last_name";
}
