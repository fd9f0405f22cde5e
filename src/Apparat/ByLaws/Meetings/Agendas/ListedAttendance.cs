namespace Apparat;

/// <summary>Puts a list of attendance in the place of what a meeting said before.</summary>
internal static class ListedAttendance
{
    private const string Apologies = "apologies";

    private static readonly string[] Weights = ["all votes", "votes present", "votes by proxy"];
    private static readonly string[] Names = ["names", "guest names", Apologies];

    /// <summary>The fields of a list, with empty ones for all that an earlier list gave and this one lacks.</summary>
    public static Dictionary<string, string> Replacing(MeetingRecord meeting, Dictionary<string, string> listed)
    {
        var fields = new Dictionary<string, string>(listed);
        // A roll of members says nothing of who came.
        if (!listed.ContainsKey("present"))
            return fields;
        var hadList = meeting.OnTheList is not [];
        foreach (var key in hadList ? [.. Weights, .. Names] : Weights)
            fields.TryAdd(key, "");
        if (meeting.Apologies is { } typed)
            fields.TryAdd(Apologies, WithoutThoseWhoCame(typed, listed.GetValueOrDefault("names", "").Split('\n')));
        return fields;
    }

    private static string WithoutThoseWhoCame(string apologies, string[] present)
    {
        var names = apologies.Split(apologies.Contains('\n') ? ['\n'] : [',', ';'], StringSplitOptions.TrimEntries);
        var absent = Array.FindAll(names, name => !present.Contains(name, StringComparer.OrdinalIgnoreCase));
        return absent.Length == names.Length ? apologies : string.Join('\n', absent);
    }
}
