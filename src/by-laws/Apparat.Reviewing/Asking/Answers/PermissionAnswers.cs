namespace Apparat.Reviewing.Asking;

/// <summary>Answers "may one …?" for the things in <c>permissions.txt</c>, if the sentences on them agree.</summary>
internal static class PermissionAnswers
{
    private const string Asks = "asks-";

    public static RuleAnswer? To(Inquiry inquiry, RuleIndex rules)
    {
        // In "If I attend the board meeting, can I vote?" the attending is only told.
        var start = Array.FindLastIndex(inquiry.Stems, stem => stem is "can" or "may" or "could");
        var things = PhraseList
            .Permissions.In(inquiry.Stems)
            .Where(found => found.End > start || found.Entry is PermissionPhrase.AsksOtherBusiness or PermissionPhrase.AsksCasting)
            .Select(found => found.Entry)
            .Distinct()
            .Where(thing =>
                (inquiry.IsMay || thing == PermissionPhrase.AsksPlurality) && thing.Name.StartsWith(Asks, StringComparison.Ordinal)
            );
        return things
            .Select(thing =>
                SentenceRuling.Together(
                    thing == PermissionPhrase.AsksTwoOffices ? DualOfficeRulings.RulingsOn(inquiry, rules) : On(thing, inquiry, rules)
                )
            )
            .FirstOrDefault(answer => answer is not null);
    }

    private static IEnumerable<SentenceRuling> On(PermissionPhrase thing, Inquiry inquiry, RuleIndex rules) =>
        from sentence in rules.Closest(inquiry, 0)
        where IsOfTheSame(thing, inquiry, sentence) && Says(thing, sentence.Stems) is not null
        select RulingOf(sentence, thing, inquiry);

    private static SentenceRuling RulingOf(RuleSentence sentence, PermissionPhrase thing, Inquiry inquiry)
    {
        var allows = Says(thing, sentence.Stems);
        if (thing == PermissionPhrase.AsksCasting && sentence.Excepted.Overlaps(inquiry.Subjects.Intersect(DecisionSubjects.All)))
            return new(sentence, false, "leaves out this case") { IsPlain = true };
        if (thing == PermissionPhrase.AsksCasting && MayLeaveOut(sentence, inquiry))
            return SentenceRuling.Of(sentence, allows: null);
        // The exception to "no other business" is the business of the notice, and the condition of a casting vote is the tie.
        if (thing is PermissionPhrase.AsksOtherBusiness or PermissionPhrase.AsksCasting or PermissionPhrase.AsksPlurality)
            return SentenceRuling.Of(sentence, allows);
        // "Directors serve without pay, except that they may be repaid" has two norms, and only one is on pay.
        if (Array.Find(sentence.Norms, norm => Says(thing, norm.Stems) is not null) is { } own)
            return SentenceRuling.Of(own, own.Force != Force.Forbids && Says(thing, own.Stems) == true, inquiry);
        return SentenceRuling.Of(sentence, sentence.Cues.Overlaps([Cue.Exception, Cue.Approval]) ? null : allows);
    }

    // The words that set a case apart run to the next comma. A ballot is mostly an election.
    private static bool MayLeaveOut(RuleSentence sentence, Inquiry inquiry)
    {
        if (PhraseList.Meetings.StartOf(MeetingPhrase.SetsApart, sentence.Stems) is not { } start)
            return false;
        string[] words = [.. sentence.Stems[start..].TakeWhile(stem => stem is not ("," or ";"))];
        var keys = PassageSearch.KeysIn(words);
        return !keys.Contains(PassageSearch.KeyOf(Subject.Tie))
            && (inquiry.Topics.Any(keys.Overlaps) || (words.Contains("ballot") && inquiry.Subjects.Contains(Subject.Elect)));
    }

    // The entries "forbids-x" and "allows-x" answer "asks-x". Forbidding wins.
    private static bool? Says(PermissionPhrase thing, string[] stems)
    {
        var found = PhraseList.Permissions.NamesIn(stems);
        return Has("forbids-") ? false
            : Has("allows-") ? true
            : null;

        bool Has(string prefix) => PermissionPhrase.Find(prefix + thing.Name[Asks.Length..]) is { } entry && found.Contains(entry);
    }

    // A sentence on the other body's meetings does not answer the question.
    private static bool IsOfTheSame(PermissionPhrase thing, Inquiry inquiry, RuleSentence sentence) =>
        thing switch
        {
            PermissionPhrase.AsksAttending => sentence.ForumScore < 0,
            PermissionPhrase.AsksNoCause => inquiry.Matter == Subject.Remove && inquiry.Forum == Forum.Unknown,
            _ => sentence.ForumScore * inquiry.ForumScore > -0.5,
        };
}
