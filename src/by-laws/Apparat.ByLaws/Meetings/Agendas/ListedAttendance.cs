namespace Apparat.ByLaws;

/// <summary>What a person has typed, and what a list gives for the same field.</summary>
internal sealed record ListDifference(string Key, string Typed, string Listed)
{
    public bool IsOfNames => ListedAttendance.Names.Contains(Key);

    public bool IsReal => IsOfNames ? (OnlyTyped, OnlyListed) is not ([], []) : Typed != Listed;

    public string Sentence =>
        !IsOfNames
            ? $"For \"{Key}\" you typed {Typed}, and the list gives {Listed}."
            : VoteWording.Join(
                $"For \"{Key}\" the list differs from what you typed.",
                OnlyTyped is [] ? null : $"Only you have {NameList.InBrief(OnlyTyped)}.",
                OnlyListed is [] ? null : $"Only the list has {NameList.InBrief(OnlyListed)}."
            );

    private string[] OnlyTyped => NameList.Beyond(Typed, Listed);

    private string[] OnlyListed => NameList.Beyond(Listed, Typed);
}

/// <summary>Puts a list of attendance in the place of an earlier one, for the terminal and the site. What was typed outranks both.</summary>
internal static class ListedAttendance
{
    public const string FromTheList = "from the list";

    private const string Guests = "guests";
    private const string Members = "members";
    private const string Present = "present";
    private const string Apologies = "apologies";

    public static readonly ImmutableArray<string> Names = ["names", "guest names", Apologies];

    private static readonly string[] WeightsOfTheRoom = ["votes present", "votes by proxy"];

    /// <summary>The typed numbers and names that stay, although the list has others.</summary>
    public static ListDifference[] Differences(MeetingRecord meeting, Dictionary<string, string> listed) =>
        [
            .. from typed in TypedIn(meeting)
            join other in LikeTheTyped(meeting, listed) on typed.Key equals other.Key
            let difference = new ListDifference(typed.Key, typed.Value, other.Value)
            where difference.IsReal
            select difference,
        ];

    /// <summary>The keys of a list whose numbers a meeting does not take as they are.</summary>
    public static IEnumerable<string> Yielding(MeetingRecord meeting, Dictionary<string, string> listed) =>
        listed
            .Except(LikeTheTyped(meeting, listed))
            .Select(field => field.Key)
            .Union(Differences(meeting, listed).Select(kept => kept.Key));

    /// <summary>The fields of a list without those that were typed, and with empty ones for what ends with the earlier list.</summary>
    public static Dictionary<string, string> Replacing(MeetingRecord meeting, Dictionary<string, string> listed)
    {
        var fields = LikeTheTyped(meeting, listed);
        // A roll of members says nothing of who came.
        if (listed.ContainsKey(Present) || listed.ContainsKey("names"))
        {
            foreach (var key in Outdated(meeting, listed))
                fields.TryAdd(key, "");
        }
        var typed = TypedIn(meeting);
        fields = fields.Where(field => !typed.ContainsKey(field.Key)).ToDictionary();
        var filled = FilledIn(MeetingFields.Meeting.Set(meeting, fields));
        fields[FromTheList] = string.Join('\n', filled.Where(field => !typed.ContainsKey(field.Key)).Select(LineOf));
        return fields;
    }

    /// <summary>What <see cref="FromTheList"/> holds once a meeting has the numbers of a list, and not yet its names.</summary>
    public static string WithNumbersOf(MeetingRecord meeting, Dictionary<string, string> listed) =>
        string.Join('\n', meeting.FromTheList.Prepend(Replacing(meeting, listed)[FromTheList]));

    // A list's guests belong to its own head count. Taken from another that was typed, they would turn voters away.
    private static Dictionary<string, string> LikeTheTyped(MeetingRecord meeting, Dictionary<string, string> listed)
    {
        var (typed, fields) = (TypedIn(meeting), new Dictionary<string, string>(listed));
        var room = MeetingFields.Meeting.Set(new(), listed).Attendance;
        var hasAnotherCount = typed.TryGetValue(Present, out var present) && listed.GetValueOrDefault(Present, present) != present;
        if (hasAnotherCount && room.Guests > 0 && !typed.ContainsKey(Guests))
            (fields[Present], fields[Guests]) = (Invariant($"{room.Present - room.Guests}"), "0");
        if (typed.TryGetValue(Apologies, out var apologies))
            fields.TryAdd(Apologies, string.Join('\n', NameList.Beyond(apologies, listed.GetValueOrDefault("names", ""))));
        return fields;
    }

    private static IEnumerable<string> Outdated(MeetingRecord meeting, Dictionary<string, string> listed)
    {
        var (before, now) = (meeting.Attendance, MeetingFields.Meeting.Set(new(), listed).Attendance);
        // A sign-in sheet passes for a roll until somebody says that all on it came.
        var wasNoRoll = before.Members < now.Present - now.Guests || (!before.IsKnown && before.Members == now.Present - now.Guests);
        string[] totals =
            wasNoRoll || listed.ContainsKey(Members) ? [Members, "all votes"]
            : now.VotesPresent is null ? ["all votes"]
            : [];
        return [.. totals, .. WeightsOfTheRoom, .. Names];
    }

    private static Dictionary<string, string> TypedIn(MeetingRecord meeting) =>
        FilledIn(meeting).Where(field => !meeting.FromTheList.Contains(LineOf(field))).ToDictionary();

    // Apparat itself writes a zero where nobody has given a number.
    private static IEnumerable<KeyValuePair<string, string>> FilledIn(MeetingRecord meeting) =>
        MeetingFields
            .Meeting.Of(meeting)
            .IntersectBy([.. MeetingFields.Attendance.Keys, .. Names], field => field.Key)
            .Where(field => field.Value is not "0");

    private static string LineOf(KeyValuePair<string, string> field) =>
        $"{field.Key} {(Names.Contains(field.Key) ? MeetingFields.CodeOf(field.Value) : field.Value)}";
}
