namespace Apparat.Reviewing;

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
        var name = rest.TakeWhile(stem => stem is "the" or "." || PassageSearch.IsTelling(stem) || StemTokenizer.Number(stem) is not null)
            .ToList();
        var isAlone = rest.ElementAtOrDefault(name.Count) is not ("or" or "and" or "of") && !rest.Contains(StemTokenizer.Stem("unless"));
        string[] words = [.. name.Where(PassageSearch.IsTelling)];
        if (
            !isAlone
            || words is not [.., var last]
            || asked.Stems.Count(last.Equals) != 1
            || PhraseList.Meetings.NamesIn(asked.Story).Contains(MeetingPhrase.Unsettled)
        )
            return null;
        // "The Sheriff" may be the County Sheriff, but "the student council" is not the National Council.
        var at = Array.IndexOf(asked.Stems, last);
        var before = asked.Stems.ElementAtOrDefault(at - 1) ?? "";
        if (PassageSearch.IsTelling(before) && !words.Contains(before))
            return null;
        var told = PhraseList.Meetings.NamesAround(asked.Stems, at);
        return told.Contains(MeetingPhrase.Refused) ? false
            : told.Contains(MeetingPhrase.Agreed) ? true
            : null;
    }
}
