namespace Apparat.ByLaws;

/// <summary>A rule as it stood on the day of a meeting.</summary>
/// <param name="Id">"quorum", "amend".</param>
/// <param name="Words">As <c>--confirm</c> takes them.</param>
/// <param name="Clauses">Where it was read.</param>
/// <param name="IsConfirmed">Whether a person had confirmed it.</param>
/// <param name="IsUsed">Whether a vote was checked by it.</param>
internal sealed record KeptRule(string Id = "", string Words = "", string Clauses = "", bool IsConfirmed = false, bool IsUsed = false)
{
    /// <summary>The sentences of <see cref="RuleRow.NotCounted"/>; mostly empty.</summary>
    public string NotCounted { get; init; } = "";
}

/// <summary>
/// The rules by which a meeting counts, from its first recorded vote on. Once the by-laws are amended, all of them stay as they were.
/// Until then a person may still correct how they were read, unless a vote was checked by a rule that they had confirmed.
/// </summary>
/// <param name="TextCode">See <see cref="PreparedMeeting.TextCode"/>. Null if it is not known.</param>
/// <param name="Rules">The quorums, the majorities, the notice and the rule on ties.</param>
internal sealed record RulesOfTheDay(string? TextCode, KeptRule[] Rules)
{
    public static RulesOfTheDay None { get; } = new(null, []);

    /// <summary>The rules of today, with those of the day in the place of any that have changed.</summary>
    public PreparedMeeting Over(PreparedMeeting today)
    {
        if (Rules is [])
            return today;
        var isAmended = TextCode != today.TextCode;
        var rules = isAmended ? today.Rules with { Rows = today.Rules.Rows.RemoveAll(IsNewQuorum) } : today.Rules;
        var differences = new List<string>();
        // A decision without a quorum of its own follows the general one, so that comes first.
        foreach (var kept in Rules.Where(rule => isAmended || rule is { IsConfirmed: true, IsUsed: true }).OrderBy(IsOwnQuorum))
        {
            var now = rules.FindAny(kept.Id) ?? (IsOwnQuorum(kept) ? rules.Quorum : null);
            if (now is not null && IsReadingOf(now, kept))
            {
                now = kept.IsConfirmed ? now with { Certainty = Certainty.Confirmed } : now;
                rules = now.Id == kept.Id ? rules.With(isAmended ? WithClauseOfItsDay(now, kept) : now) : rules;
            }
            else if (RowOf(kept, rules.Body, now) is { } then)
            {
                rules = rules.With(WithClauseOfItsDay(then, kept));
                var (was, isNow) = (kept.IsConfirmed ? $"“{kept.Words}”" : "the rule of its day", now?.View.Words ?? RowWording.None);
                differences.Add(
                    $"{then.Title}: this meeting keeps {was}, and today's rule is {(now is { IsGiven: false } ? isNow : $"“{isNow}”")}."
                );
            }
        }
        // The saved rules were those of its day, whatever has been amended since.
        return today with
        {
            Rules = rules,
            Change = isAmended ? null : today.Change,
            TextCode = isAmended && (differences is not [] || today.Change is not null) ? TextCode ?? "" : today.TextCode,
            ChangedSince = [.. differences],
        };
    }

    /// <summary>What a meeting keeps of the rules that it counts by, once votes on these decisions are recorded.</summary>
    public RulesOfTheDay After(PreparedMeeting rules, IEnumerable<string> decisions)
    {
        var used = decisions
            .SelectMany(id => new[] { id, RuleIds.QuorumOf(id), RuleIds.Quorum })
            .Concat(Rules.Where(rule => rule.IsUsed).Select(rule => rule.Id))
            .ToHashSet();
        var kept =
            from row in rules.Rules.Rows
            where row.Part is MeetingRuleKind.Quorum or MeetingRuleKind.Majority or MeetingRuleKind.Tie || row.Id == RuleIds.Notice
            where row.HasFigure || row.IsConfirmed
            let clauses = row.IsCorrected ? "" : Writing.List(row.Sources.Select(clause => clause.Citation).Distinct())
            select new KeptRule(row.Id, row.Words, clauses, row.IsConfirmed, used.Contains(row.Id))
            {
                NotCounted = string.Join(' ', row.NotCounted.Select(sentence => sentence.Quote)),
            };
        return new(rules.TextCode.Length > 0 ? rules.TextCode : null, [.. kept]);
    }

    private static bool IsOwnQuorum(KeptRule rule) => rule.Id.EndsWith(RuleIds.QuorumOf(""), StringComparison.Ordinal);

    // Today's clause says nothing of that day, so nobody is asked what else it needs.
    private static RuleRow WithClauseOfItsDay(RuleRow row, KeptRule kept) =>
        row with
        {
            NotCounted = kept.NotCounted.Length > 0 ? [new Excerpt("", kept.Clauses, kept.NotCounted)] : [],
            IsOfEarlierDay = true,
        };

    private bool IsNewQuorum(RuleRow row) =>
        Array.Exists(Rules, rule => RuleIds.QuorumOf(rule.Id) == row.Id) && !Array.Exists(Rules, rule => rule.Id == row.Id);

    // To choose one reading of a rule, or to say whether proxies count, does not change it.
    private static bool IsReadingOf(RuleRow row, KeptRule kept) =>
        row.Words == kept.Words
        || kept.Words.Split(RowWording.Or)
            .Any(reading => row.Words == reading || row.Words.StartsWith($"{reading}, in person", StringComparison.Ordinal));

    private static RuleRow? RowOf(KeptRule kept, string body, RuleRow? today) =>
        RuleGrammar.Read(new(body, kept.Id), kept.Words).Value is { } row
            ? row with
            {
                Title = today?.Id == kept.Id ? today.Title : row.Title,
                Certainty = kept.IsConfirmed ? Certainty.Confirmed : Certainty.PleaseCheck,
                Sources = kept.Clauses.Length > 0 ? [new Excerpt("", kept.Clauses, "")] : [],
            }
            : null;
}
