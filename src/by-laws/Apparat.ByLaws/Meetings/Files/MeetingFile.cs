using System.Text;

namespace Apparat.ByLaws;

/// <summary>Names and writes the file of a meeting: YAML for people. <see cref="MeetingFileReader"/> reads it.</summary>
internal static class MeetingFile
{
    public const string Ending = ".meeting.yaml";
    public const string Format = "2";

    // The keys that hold more than a field.
    public const string EarlierVotes = "earlier votes";
    public const string CountedWith = "counted with";
    public const string TextOfRules = "text of the rules";
    public const string KeptRules = "rules of the day";

    /// <summary>Begins Apparat's own comments, which each save writes again.</summary>
    public const string OwnComment = "#:";

    private const string Help = """
        #: You may edit this file. Then give it to "apparat meeting", which counts and records the new votes. For example:
        #:  - motion: That the accounts be approved
        #:    moved by: Ada Lee
        #:    seconded by: Bo Chen
        #:    for: 25
        #:    against: 2
        #:    result: carried as amended
        #:    earlier votes:
        #:      - { amendment: Leave out the bar, for: 18, against: 9 }
        #:  - election: Treasurer
        #:    candidates: [Ada Lee = 16, Bo Chen = 14]
        #:  - report: Treasurer's report
        #: "result" is what the chair declared, in your own words. Without it, Apparat proposes one from the figures.
        #: An item also takes: wording, note, decision, abstain, present (for that vote), postal, places, none of these, by lot,
        #: casting vote, elected, counted by. A recorded vote is counted again only if you edit its own result or figures.
        """;

    private static readonly string[] AlwaysShown =
    [
        "day",
        "time",
        "place",
        "chair",
        "secretary",
        "members",
        "present",
        "apologies",
        "closed",
    ];
    private static readonly string[] ListsOfNames = ["candidates", "elected", "by lot"];

    public static bool HasItsEnding(string file) => file.EndsWith(Ending, StringComparison.OrdinalIgnoreCase);

    /// <summary>Whether a file is that of a meeting, whatever it has been renamed to: it has an agenda under its format or its rules.</summary>
    public static bool IsOne(string name, byte[] bytes)
    {
        if (HasItsEnding(name))
            return true;
        var isPdfOrOffice = bytes.AsSpan().StartsWith("%PDF"u8) || bytes.AsSpan().StartsWith("PK"u8);
        var lines = $"\n{(isPdfOrOffice ? "" : YamlText.Decode(name, bytes, new()))}";
        return HasKey("agenda") && (HasKey("format") || HasKey("rules") || lines.Contains("- motion:", StringComparison.Ordinal));

        bool HasKey(string key) => lines.Contains($"\n{key}:", StringComparison.Ordinal);
    }

    public static bool HoldsNames(string key) => ListsOfNames.Contains(key);

    /// <summary>"annual-2027-04-20", for its file and its papers.</summary>
    public static string StemOf(MeetingRecord meeting) =>
        $"{meeting.Kind.ToString().ToLowerInvariant()}{(meeting.Day is { } day ? $"-{DateText.Iso(day)}" : "")}";

    /// <summary>The summary is its first line, so that a list of meetings need not read the by-laws.</summary>
    public static string Write(MeetingRecord meeting, string summary)
    {
        var text = new StringBuilder().AppendJoin('\n', [$"{OwnComment} {summary}", .. meeting.Comments, $"format: {Format}\n"]);
        var filled = MeetingFields.Meeting.Of(meeting);
        foreach (var key in MeetingFields.Meeting.Keys.Where(key => filled.ContainsKey(key) || AlwaysShown.Contains(key)))
            text.Append(Entry("", key, filled.GetValueOrDefault(key, "")));
        text.Append($"\n{Help.ReplaceLineEndings("\n")}\nagenda:\n");
        text.AppendJoin('\n', meeting.Items.Select(Write));
        if (!meeting.Votes.Any(vote => vote.Recorded is not null) && meeting.RulesOfTheDay.Rules is [])
            return text.ToString();
        text.Append($"\n{OwnComment} What the recorded votes were checked by.\n{CountedWith}: {InOneLine(meeting.CountedWith)}\n");
        text.Append(Entry("", TextOfRules, meeting.RulesOfTheDay.TextCode ?? "")).Append($"{KeptRules}:\n");
        var rules = meeting.RulesOfTheDay.Rules.Select(rule => AsListed("  ", Entries("    ", MeetingFields.Rule.Of(rule))));
        return text.AppendJoin("", rules).ToString();
    }

    private static string Write(AgendaItem item)
    {
        var words = Entries("    ", MeetingFields.Item.Of(item with { Vote = new() }));
        var earlier = string.Concat(item.Earlier.Select(vote => AsListed("      ", Write("        ", vote))));
        return AsListed("  ", words) + (earlier.Length > 0 ? $"    {EarlierVotes}:\n{earlier}" : "") + Write("    ", item.Vote);
    }

    private static string Write(string indent, ItemVote vote) =>
        vote.Recorded is not { } recorded
            ? Entries(indent, MeetingFields.Vote.Of(vote))
            : Entries(indent, MeetingFields.Vote.Of(vote with { Attendance = new() }))
                + $"{indent}attendance: {InOneLine(vote.Attendance)}\n"
                + $"{indent}recorded:\n{Entries($"{indent}  ", MeetingFields.Recorded.Of(recorded))}"
                + $"{indent}  check: \"{MeetingFields.CheckOf(vote)}\"\n";

    private static string AsListed(string indent, string entries) => $"{indent}- {(entries.Length > 0 ? entries.TrimStart() : "{}\n")}";

    private static string InOneLine(Headcount room) =>
        $"{{ {string.Join(", ", MeetingFields.Attendance.Of(room).Select(one => $"{one.Key}: {one.Value}"))} }}";

    private static string Entries(string indent, Dictionary<string, string> fields) =>
        string.Concat(fields.Select(one => Entry(indent, one.Key, one.Value)));

    private static string Entry(string indent, string key, string value) =>
        value.Length == 0 ? $"{indent}{key}:\n"
        : value.Contains('\n') || HoldsNames(key)
            ? $"{indent}{key}:\n{string.Concat(value.Split('\n').Select(line => $"{indent}  - {Scalar(line.Trim())}\n"))}"
        : $"{indent}{key}: {Scalar(value)}\n";

    private static string Scalar(string text) =>
        char.IsLetterOrDigit(text[0]) && !text.AsSpan().ContainsAny(':', '#') ? text : YamlScalar.Quoted(text);
}
