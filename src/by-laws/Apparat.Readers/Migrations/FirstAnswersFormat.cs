namespace Apparat.Readers;

/// <summary>Format 1 of the file of answers had a rule twice: in full under "meetings", and as a short answer to the page.</summary>
internal static class FirstAnswersFormat
{
    public const string Number = "1";
    public const string MeetingsKey = "meetings";

    private const string AnswersKey = "answers";
    private const string RulesKey = "rules";

    private static readonly string AnnualQuorum = $"{new RuleKey(BodyIds.Members, RuleIds.Quorum, MeetingKind.Annual)}";
    private static readonly string GeneralQuorum = $"{RuleKey.Of(MembersQuorum)}";

    /// <summary>Whether a file needs converting. Without a section of meetings, both formats are the same.</summary>
    public static bool IsFormatOf(Node? root) => root?[MeetingsKey] is not null && root[RulesKey] is null;

    /// <summary>The answers with each rule once. Two halves that disagree both stay, for the user to settle.</summary>
    public static (ImmutableSortedDictionary<string, SavedAnswer> Confirmed, ImmutableSortedDictionary<string, SavedAnswer> Rules) Upgrade(
        ImmutableSortedDictionary<string, SavedAnswer> confirmed,
        ImmutableSortedDictionary<string, SavedAnswer> rules
    )
    {
        if (rules.TryGetValue(AnnualQuorum, out var quorum) && IsGeneral(quorum, confirmed) && !rules.ContainsKey(GeneralQuorum))
            rules = rules.Remove(AnnualQuorum).Add(GeneralQuorum, quorum);
        foreach (var question in RuleQuestion.All)
        {
            if (RuleKey.Of(question) is not { } key || !rules.TryGetValue($"{key}", out var full))
                continue;
            if (RuleGrammar.Read(key, full.Answer).Value is not { } row)
                continue;
            if (!confirmed.TryGetValue(question.Id, out var brief) && HadShortAnswer(row, full))
                rules = rules.Remove($"{key}").SetItem(SavedAnswer.Withdrawn + key, full);
            else if (brief?.Answer == row.AsAnswer([])!.Value.Text && AreOfOneTime(brief, full))
                confirmed = confirmed.Remove(question.Id);
        }
        return (confirmed, rules);
    }

    /// <summary>Edits the file to match the result of <see cref="Upgrade"/>. The comments and notes of a short answer move to its row.</summary>
    public static void Rewrite(CommentedYaml root, string[] confirmed, string[] rules, string[] fieldsOfAnAnswer)
    {
        if (!rules.Contains(AnnualQuorum))
            root.Open(MeetingsKey).Rename(AnnualQuorum, GeneralQuorum);
        foreach (var key in rules.Where(key => key.StartsWith(SavedAnswer.Withdrawn, StringComparison.Ordinal)))
            root.Open(MeetingsKey).Rename(key[SavedAnswer.Withdrawn.Length..], key);
        root.Rename(MeetingsKey, RulesKey);
        foreach (var question in RuleQuestion.All.Where(question => !confirmed.Contains(question.Id)))
        {
            if (RuleKey.Of(question) is { } key && rules.Contains($"{key}"))
                root.Open(AnswersKey).MergeInto(root.Open(RulesKey).Open($"{key}"), question.Id, fieldsOfAnAnswer);
        }
    }

    private static bool HadShortAnswer(RuleRow row, SavedAnswer full) =>
        !full.Quotes.IsEmpty && row is { Times: [{ Least.Kind: not DayKind.Months }] } or { Readings: [{ Tests: [_, ..] }, ..] };

    // The page could renew the short answer alone.
    private static bool AreOfOneTime(SavedAnswer brief, SavedAnswer full) =>
        brief.Quotes.SequenceEqual(full.Quotes, StringComparer.Ordinal)
        && (brief.Seen ?? []).SequenceEqual(full.Seen ?? [], StringComparer.Ordinal);

    // The general quorum was saved as that of the annual meeting. It got a short answer too, if it had a figure and a clause.
    private static bool IsGeneral(SavedAnswer quorum, ImmutableSortedDictionary<string, SavedAnswer> confirmed) =>
        confirmed.ContainsKey(MembersQuorum.Id) || quorum is { Quotes: [] } or { Answer: RowWording.None };
}
