namespace Apparat.Seats;

/// <summary>Reads headings.txt, which has the usual headings of votes, seats and attendance.</summary>
internal static class UsualHeadings
{
    /// <summary>The roles of one section with their headings, in the order of the file.</summary>
    public static OrderedDictionary<string, string[]> Of(string section)
    {
        var lines = EmbeddedText.Of(typeof(UsualHeadings), "headings.txt").Replace("\n  ", " ").Split('\n');
        var roles = new OrderedDictionary<string, string[]>();
        for (var at = Array.IndexOf(lines, $"[{section}]") + 1; lines[at].Split(": ") is [var role, var headings]; at++)
            roles.Add(role, headings.Split(' '));
        return roles;
    }
}
