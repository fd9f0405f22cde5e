namespace Apparat.Reviewing;

/// <summary>A row as a person names it.</summary>
/// <param name="Body">Null unless they named a body or a kind of meeting.</param>
/// <param name="Case">The kind of meeting that they named, if any.</param>
internal sealed record RowName(string Id, string? Body = null, MeetingKind? Case = null)
{
    /// <summary>Whether no rulebook has a place for it yet.</summary>
    public bool IsUnknown { get; init; }
}

/// <summary>Finds the row that a name means: "board quorum", "notice of the AGM", "rule changes".</summary>
/// <param name="book">The rulebook.</param>
/// <param name="context">The names of its bodies.</param>
/// <param name="meeting">The meeting at which it is given.</param>
/// <param name="typed">Its words tell the deadline "amendments" from the majority for them.</param>
internal sealed class RowNameResolver(Rulebook book, RowContext context, ResolvedMeetingRules meeting, TypedRow typed)
{
    private readonly bool _isPeriod =
        RuleGrammar.Read(new(meeting.Body, RuleIds.Notice), typed.Words ?? "") is { Value.HasFigure: true } or { Beginning: not null };

    /// <summary>Whether the person has said that it is a new one, as in "new budget".</summary>
    public bool IsCalledNew => typed.Name.StartsWith("new ", StringComparison.OrdinalIgnoreCase);

    public RowName Resolve()
    {
        var name = IsCalledNew ? typed.Name["new ".Length..].Trim() : typed.Name;
        var exact =
            RuleKey.Parse(name) is { } key && context.Bodies.Any(body => body.Id == key.Body)
                ? new RowName(key.Id, key.Body, key.Case)
                : new(name);
        return Listed(exact)
            ?? (IsCalledNew ? null : InWords(name) ?? Mistyped(exact) ?? OnlyOwner(name))
            ?? exact with
            {
                Id = BodyIds.For(exact.Id),
                IsUnknown = true,
            };
    }

    private RowName? Listed(RowName name)
    {
        var (rules, id) = (name.Body is null ? meeting : book.Meeting(name.Body, name.Case), BodyIds.For(name.Id));
        if (rules.Find(id) is { } row)
            return row.Part != MeetingRuleKind.Deadline || id == "proxies" || !IsMajority(row.Key) || id == RuleIds.Notice
                ? name with
                {
                    Id = row.Id,
                }
                : null;
        var decisions = book
            .KnownDecisions.Concat(rules[MeetingRuleKind.Majority].Select(one => one.Id))
            .Concat(book.Rows.OfType<PowerRow>().Select(power => power.Way));
        var ids = decisions.SelectMany(IdsOf).Concat(RowKind.OfBodies.Select(kind => kind.Name)).Append(RuleIds.Tie);
        return ids.Contains(id) ? name with { Id = id } : null;
    }

    private bool IsMajority(RuleKey key) =>
        !_isPeriod && RuleGrammar.Read(key, MeetingRuleKind.Majority, typed.Words ?? "", context).Value is { HasFigure: true };

    private IEnumerable<string> IdsOf(string decision) =>
        [
            decision,
            RuleIds.QuorumOf(decision),
            RuleIds.RequestOf(decision),
            RuleIds.ConsentTo(decision),
            .. RowKind.OfDecisions.Select(kind => $"{decision}-{kind.Name}"),
            .. _isPeriod || typed.Words == RowWording.None ? [RuleIds.NoticeOf(decision), RuleIds.NoticeOf(null)] : Array.Empty<string>(),
        ];

    private RowName? InWords(string name)
    {
        var words = new WordCursor(name);
        words.Take("the");
        return words.Try(() => NameFirst(words)) ?? OwnerFirst(words);
    }

    private static RowName? Mistyped(RowName name) => RuleNames.MistypedAs(name.Id) is { } id ? name with { Id = id } : null;

    private RowName? OnlyOwner(string name)
    {
        var words = new WordCursor(name);
        return TakeOwner(words) is { Body: BodyIds.Members or BodyIds.Board } owner && words.Rest.Length == 0
            ? owner with
            {
                IsUnknown = true,
            }
            : null;
    }

    private RowName? NameFirst(WordCursor words) =>
        TakeId(words) is not { } id ? null
        : words.Rest.Length == 0 ? new(id)
        : words.Take("for|of|at|( [the|a|an]") && TakeOwner(words) is { } owner && words.Rest.Length == 0 ? Of(owner, id)
        : null;

    private RowName? OwnerFirst(WordCursor words)
    {
        if (TakeOwner(words) is not { } owner)
            return null;
        return Listed(owner with { Id = words.Rest.TrimStart('-') })
            ?? (TakeId(words) is { } id && words.Rest.Length == 0 ? Of(owner, id) : null);
    }

    // A "committee election" is not one by the committee, and a "special majority" not that of a special meeting.
    private static RowName? Of(RowName owner, string id) =>
        (id, owner.Case) is (RuleIds.Elect or RuleIds.Remove or RuleIds.Expel, null) or (RuleIds.Ordinary, MeetingKind.Special) ? null
        : id is RuleIds.Request or "proxies" ? new(id, owner.Body)
        : owner with { Id = id };

    private RowName? TakeOwner(WordCursor words)
    {
        if (words.TakeKindOfMeeting() is { } kind)
            return new("", BodyIds.Members, kind);
        var body = words.Take("general")
            ? BodyIds.Members
            : words.TakeKnownBody(context)?.Id ?? (words.Take(NameGrammar.BoardWords) ? BodyIds.Board : null);
        words.Take("meeting");
        return body is null ? null : new("", body);
    }

    // Two names make one in "amendment notice" and "quorum for dissolution".
    private string? TakeId(WordCursor words)
    {
        if (RuleNames.Take(words) is not { } first)
            return null;
        var both = words.Try(() =>
        {
            words.Take("for|of|to [a|the]");
            return RuleNames.Take(words) is { } second ? PartOf(first, second) ?? PartOf(second, first) : null;
        });
        return both ?? (_isPeriod && first is not (RuleIds.Elect or RuleIds.Ordinary) ? PartOf(first, RuleIds.Notice) : null) ?? first;
    }

    private static string? PartOf(string decision, string part) =>
        (decision, part) switch
        {
            (RuleIds.Ordinary, RuleIds.Notice) => RuleIds.NoticeOf(null),
            _ when !RuleIds.KnownDecisions.Contains(decision) => null,
            (_, RuleIds.Quorum) => RuleIds.QuorumOf(decision),
            (_, RuleIds.Notice) => RuleIds.NoticeOf(decision),
            (_, RuleIds.Request) => RuleIds.RequestOf(decision),
            (_, RuleIds.Ordinary) => decision,
            _ => null,
        };
}
