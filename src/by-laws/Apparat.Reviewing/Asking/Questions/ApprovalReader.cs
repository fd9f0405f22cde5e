namespace Apparat.Reviewing.Asking;

/// <summary>What a question tells of somebody whom a vote needs by name, as in "subject to approval by the Sheriff".</summary>
internal static class ApprovalReader
{
    /// <summary>True if they agreed, and false if they refused; null if its sentence names nobody, or the question does not say.</summary>
    public static bool? In(Inquiry asked, RuleRow vote, RuleIndex rules)
    {
        if (
            vote.Part != MeetingRuleKind.Majority
            || rules.Of(vote) is not [{ Stems: var clause }, ..]
            || PhraseList.Meetings.Words(MeetingPhrase.NeedsApprovalOf, clause).ToList() is not [var lead]
        )
            return null;
        var rest = clause[(clause.AsSpan().IndexOf(lead) + lead.Length)..];
        var name = rest.TakeWhile(stem => stem is "the" or "." || PassageSearch.IsTelling(stem));
        if (
            name.LastOrDefault(PassageSearch.IsTelling) is not { } who
            || rest.Any(stem => stem is "or" or "and" or "unles")
            || asked.Stems.Count(who.Equals) != 1
        )
            return null;
        var told = PhraseList.Meetings.NamesAround(asked.Stems, Array.IndexOf(asked.Stems, who));
        return told.Contains(MeetingPhrase.Refused) ? false
            : told.Contains(MeetingPhrase.Agreed) ? true
            : null;
    }
}
