namespace Apparat.Seats;

/// <summary>Reads what a row says of a vote as a whole, and fills in the rest from the user's choices.</summary>
internal sealed class VoteDetailsReader(RecountFileLoader folder, RosterReader rosters, VoteReadingOptions choices)
{
    /// <summary>They may stand in votes.csv or beside the ballots.</summary>
    public static readonly string[] Columns =
    [
        "description",
        "result",
        "majority",
        "casting_vote",
        "holder",
        "holder_side",
        "holder_group",
    ];

    private readonly HashSet<string> _unreadRules = [];

    /// <summary>What an earlier row has said stays.</summary>
    public void Read(TableRow row, VoteDraft draft)
    {
        if (draft.Vote.Description.Length == 0 && row["description"].Length > 0)
            draft.Vote = draft.Vote with { Description = row["description"] };
        if (draft.Result.Length == 0 && !row.Lacks("result"))
        {
            draft.Result = row["result"];
            draft.Vote = WithResult(draft.Vote, draft.Result);
        }
        if (draft.Stated is null && !row.Lacks("majority"))
        {
            draft.Stated = (RuleIn(row), row);
            draft.Vote = draft.Vote with { RuleStatedIn = row.FileAndLine };
        }
        if (draft.Vote is { Chair: null, CastingVote: null } && !row.Lacks("casting_vote"))
            draft.Vote = VoteWords.SideOf(row["casting_vote"]) is (Side.For or Side.Against) and var side
                ? draft.Vote with
                {
                    CastingVote = side,
                }
                : draft.Vote with
                {
                    Chair = rosters.Named(row["casting_vote"], row, "casting_vote"),
                };
        if (draft.Vote.Holder.Length == 0 && !row.Lacks("holder"))
            draft.Vote = draft.Vote with { Holder = row["holder"] };
        if (draft.Vote.HolderGroup.Length == 0 && !row.Lacks("holder_group"))
            draft.Vote = draft.Vote with { HolderGroup = row["holder_group"] };
        if (draft.Vote.HolderSide is null && !row.Lacks("holder_side"))
            draft.Vote = draft.Vote with { HolderSide = row.Word<Side>("holder_side", VoteWords.SideOf) };
    }

    /// <summary>Gives each vote its rule, once all rows are read.</summary>
    /// <exception cref="VoteChoiceException">A rule of the user's names words or a group that no vote has.</exception>
    public void Settle(IReadOnlyCollection<VoteDraft> drafts)
    {
        foreach (var (words, _) in choices.Rules)
        {
            if (drafts.Count > 0 && !drafts.SelectMany(Texts).Any(text => text.Contains(words, StringComparison.OrdinalIgnoreCase)))
                throw new VoteChoiceException($"No vote has \"{words}\" in its name, description or result.");
        }
        foreach (var draft in drafts)
            draft.Vote = draft.Vote with { Rule = WithItsGroup(draft.Stated?.Rule ?? choices.RuleFor(Texts(draft)), draft) };
        if (drafts.FirstOrDefault(Overrules) is { } first)
            folder.Notices.Add(
                $"Where a table gives a vote's majority, as in {first.Vote.RuleStatedIn}, that comes before the one that you gave."
            );

        bool Overrules(VoteDraft draft) =>
            draft.Stated is var (stated, _)
            && choices.RuleFor(Texts(draft)) is var given
            && given != stated
            && given != MajorityRule.Simple;
    }

    private static string[] Texts(VoteDraft draft) =>
        [draft.Vote.Title, draft.Vote.Description, draft.Vote.Note, draft.Result, draft.Stated?.Row["majority"] ?? ""];

    // The user explains a result by the side that won.
    private Vote WithResult(Vote vote, string result)
    {
        if (VoteWords.IsCarried(result) is { } carried)
            return vote with { RecordedAsCarried = carried };
        if (choices.Sides.TryGetValue(result, out var winner))
            return vote with { RecordedAsCarried = winner is Side.For or Side.Against ? winner == Side.For : null };
        return VoteWords.IsOnlyAScore(result) ? vote : vote with { UnclearResult = result };
    }

    private MajorityRule RuleIn(TableRow row)
    {
        var words = row["majority"];
        var rule = choices.Rules.FirstOrDefault(given => given.Words.Equals(words, StringComparison.OrdinalIgnoreCase)).Rule
            ?? MajorityRule.Read(words);
        if (rule is null && _unreadRules.Add(words))
            row.Error(
                "APP881",
                "majority",
                $"Apparat cannot read the majority \"{words}\".",
                $"Write it like one of these: {MajorityRule.Examples}. Or say what it means, as in:{ShellOption.Typed("majority", $"{words}=two thirds")}"
            );
        return rule ?? MajorityRule.Simple;
    }

    private static MajorityRule WithItsGroup(MajorityRule rule, VoteDraft draft)
    {
        if (rule.Also is not { Group.Length: > 0 } second)
            return rule;
        if (draft.Vote.Roster.Memberships.Select(m => m.Group).Distinct().FirstOrDefault(second.IsOf) is { } group)
            return rule with { Also = second with { Group = group } };
        var (message, repair) = (
            $"No member is in the group \"{second.Group}\".",
            $"Name it in a column \"group\" of {RecountFileLoader.Members}."
        );
        (draft.Stated?.Row ?? throw new VoteChoiceException($"{message} {repair}")).Error("APP882", "majority", message, repair);
        return rule;
    }
}
