namespace Apparat.ByLaws;

/// <summary>Reads the file of a meeting, as Apparat or a person wrote it.</summary>
internal sealed class MeetingFileReader
{
    private const string HowItemsBegin = "Begin each item of the agenda with \"- motion:\", \"- election:\" or \"- report:\".";

    private static readonly string[] BesideVote = ["attendance", "recorded"];

    private readonly string[] _lines;
    private readonly List<string> _comments;

    private MeetingFileReader(YamlText file)
    {
        _lines = [.. file.Lines];
        _comments =
        [
            .. _lines
                .Select(line => line.Trim())
                .Where(line => line.StartsWith('#') && !line.StartsWith(MeetingFile.OwnComment, StringComparison.Ordinal)),
        ];
    }

    /// <exception cref="AnswersException">It has a mistake. The message gives the line.</exception>
    public static MeetingRecord Read(string name, byte[] bytes)
    {
        var diagnostics = new Diagnostics();
        var file = YamlText.Read(name, bytes, diagnostics);
        if (diagnostics.All.FirstOrDefault(one => one.Severity == Severity.Error) is { } error)
            throw new AnswersException($"{name}:{Math.Max(1, error.Span.Line)}: {error.Message} {error.Repair}".TrimEnd());
        return new MeetingFileReader(file).ReadMeeting(file.Root!);
    }

    private MeetingRecord ReadMeeting(Node root)
    {
        var format = Find(root, "format");
        if (format is { Text: not (MeetingFile.Format or FirstMeetingFormat.Number) })
            throw Mistake(
                format,
                $"This file has format {format.Text}, and this version of Apparat reads up to {MeetingFile.Format}. Install a newer one."
            );
        string[] ofRecord = [MeetingFile.CountedWith, MeetingFile.TextOfRules, MeetingFile.KeptRules];
        var meeting = Fill(MeetingFields.Meeting, new(), root, ["format", "agenda", .. ofRecord]);
        var agenda = Find(root, "agenda");
        if (agenda?.Items.Length > MeetingRecord.MostItems)
            throw Mistake(agenda, MeetingClerk.TooManyItems);
        var rules = ListIn(Find(root, MeetingFile.KeptRules), "Begin each rule with \"- id:\".");
        meeting = meeting with
        {
            Items = [.. ListIn(agenda, HowItemsBegin).Select(ReadItem)],
            CountedWith = Find(root, MeetingFile.CountedWith) is { } room
                ? Fill(MeetingFields.Attendance, new(), room)
                : meeting.Attendance,
            RulesOfTheDay = new(
                Find(root, MeetingFile.TextOfRules) is { IsEmpty: false } code ? code.Text : null,
                [.. rules.Select(rule => Fill(MeetingFields.Rule, new(), rule))]
            ),
            Comments = [.. _comments.Distinct()],
        };
        meeting = format?.Text == MeetingFile.Format ? meeting : FirstMeetingFormat.Upgrade(meeting);
        return meeting.WithEachVote((item, number) => WithoutOutdatedRecord(item[number]));
    }

    private static ItemVote WithoutOutdatedRecord(ItemVote vote) =>
        vote.ResultBeforeEdit is null ? vote : vote with { Recorded = null, Stands = false };

    private AgendaItem ReadItem(Node node)
    {
        if (node is { Kind: NodeKind.Text, IsEmpty: false })
            return ItemReader.Read(TextOf(node));
        var item = Fill(MeetingFields.Item, new(), node, [MeetingFile.EarlierVotes, .. BesideVote]);
        if (Enum.GetNames<ItemKind>().Count(kind => Find(node, kind.ToLowerInvariant()) is not null) != 1)
            throw Mistake(node, HowItemsBegin);
        if (Find(node, MeetingFields.Amendment) is { } amendment)
            throw Mistake(amendment, $"Put an amendment under \"{MeetingFile.EarlierVotes}:\", as the example in the file shows.");
        var earlier = ListIn(Find(node, MeetingFile.EarlierVotes), "Begin each earlier vote with \"- \".");
        if (earlier.Length >= AgendaItem.MostVotes)
            throw Mistake(node, Invariant($"An item takes at most {AgendaItem.MostVotes} votes."));
        return item with
        {
            Earlier = [.. earlier.Select(vote => WithRecord(Fill(MeetingFields.Vote, new(), vote, BesideVote), vote))],
            Vote = WithRecord(item.Vote, node),
        };
    }

    private ItemVote WithRecord(ItemVote vote, Node node)
    {
        if (Find(node, "attendance") is { } attendance)
            vote = vote with { Attendance = vote.Attendance.Or(Fill(MeetingFields.Attendance, new(), attendance)) };
        if (Find(node, "recorded") is not { IsEmpty: false } recorded)
            return vote;
        var result = Fill(MeetingFields.Recorded, new(), recorded, "check");
        // To edit the figures of a recorded vote is to change it.
        var isEdited = Find(recorded, "check") is { IsEmpty: false } check && check.Text != MeetingFields.CheckOf(vote);
        return vote with { Recorded = result, ResultBeforeEdit = isEdited ? result.Shown : null };
    }

    private static ImmutableArray<Node> ListIn(Node? list, string repair) =>
        list is { IsEmpty: false, Kind: not NodeKind.List } ? throw Mistake(list, repair) : list?.Items ?? [];

    private T Fill<T>(FieldTable<T> table, T owner, Node map, params string[] otherKeys)
    {
        if (map.Kind != NodeKind.Map)
            throw Mistake(map, "Write a key and its value on each line here, as in \"present: 30\".");
        if (map.Entries.Select(entry => entry.Key).GroupBy(KeyOf).FirstOrDefault(same => same.Count() > 1) is { } twice)
            throw Mistake(twice.Last(), $"\"{twice.Key}\" is given twice. Delete one.");
        foreach (var (key, value) in map.Entries.Where(entry => !otherKeys.Contains(KeyOf(entry.Key))))
        {
            var isRowOfNames = value.Kind == NodeKind.Text && MeetingFile.HoldsNames(KeyOf(key));
            var text = TextOf(value, KeyOf(key) is "candidates" or "exceptions" ? " = " : ": ");
            try
            {
                owner = table.Set(owner, KeyOf(key), isRowOfNames ? ItemReader.NamesIn(text) : text);
            }
            catch (ByLawException refusal)
            {
                throw Mistake(key, refusal.Message);
            }
        }
        return owner;
    }

    private string TextOf(Node node, string afterKey = ": ")
    {
        if (node.Kind != NodeKind.Text)
            return string.Join(
                '\n',
                node.Items.Select(one => TextOf(one, afterKey))
                    .Concat(node.Entries.Select(entry => $"{entry.Key.Text}{afterKey}{TextOf(entry.Value, afterKey)}"))
            );
        KeepCommentAfter(node);
        return node is { Quoted: false, Text: ['“', .. var inner, '”'] } && !inner.Contains('“') ? inner : node.Text;
    }

    // YAML would cut "Repair boat #3" short without a word.
    private void KeepCommentAfter(Node value)
    {
        var line = _lines.ElementAtOrDefault(value.Line - 1) ?? "";
        var rest = line[Math.Min(line.Length, value.Column - 1 + value.Text.Length + (value.Quoted ? 2 : 0))..].Trim();
        if (rest is ['#', not ' ', ..] or ['#', ' ', >= '0' and <= '9', ..] && !value.Quoted)
            throw Mistake(value, "A # begins a comment. Put the whole text in quotation marks, or the comment on a line of its own.");
        if (rest is ['#', ' ', ..] && !rest.EndsWith('"'))
            _comments.Add(rest);
    }

    private static Node? Find(Node map, string key) => map.Entries.FirstOrDefault(entry => KeyOf(entry.Key) == key).Value;

    private static string KeyOf(Node key) => key.Text.Trim().ToLowerInvariant().Replace('_', ' ').Replace('-', ' ');

    private static AnswersException Mistake(Node place, string problem) => new($"{place.File.Path}:{place.Line}: {problem}");
}
