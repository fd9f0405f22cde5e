using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>Finds the words of a document that a new rule would contradict. A false match only costs a motion, so the search is broad.</summary>
internal static class ContradictionRemover
{
    /// <summary>Strikes out the words that would contradict a rule. Gives the first sentence where that cannot safely be done, if any.</summary>
    /// <param name="rule">The new rule.</param>
    /// <param name="text">The document.</param>
    /// <param name="edits">Takes the words to strike out.</param>
    /// <param name="amended">The sentences that the rule joins.</param>
    /// <param name="words">The words of the rule, which show what an appeal is against.</param>
    public static CitedSentence? Clear(
        Rule rule,
        AmendableDocument text,
        MotionEdits edits,
        IReadOnlyCollection<CitedSentence> amended,
        string words = ""
    )
    {
        var clause = amended.SelectMany(text.ClauseOf).ToHashSet();
        var measure = ParsedText.Join(words).Find(PhraseList.Motions).Contains(MotionPhrase.Admission)
            ? MotionPhrase.Admission
            : MotionPhrase.Discipline;
        var section = clause.Union(amended.SelectMany(text.Around).Where(s => text.IsUnder(s, measure))).ToHashSet();
        foreach (var sentence in text.Sentences)
        {
            if (rule is HearsAppeals && section.Contains(sentence) && StrikeOutPatterns.FinalDecision.IsMatch(sentence.Text))
                edits.Replace(sentence, "");
            else if (
                rule is Amends
                && amended.Contains(sentence)
                && StrikeOutPatterns.WithoutMembers.Match(sentence.Text) is { Success: true } without
            )
                edits.Replace(sentence, without.Index, without.Length, "");
            else if (new ContradictionChecker(text, sentence, clause.Contains(sentence)).Contradicts(rule, measure))
                return sentence;
        }
        return null;
    }

    /// <summary>Another sentence that says when a body can decide. It counts unless it is plainly about another body.</summary>
    public static CitedSentence? OnQuorum(AmendableDocument text, bool ofMembers, IReadOnlyCollection<CitedSentence> own) =>
        text
            .Sentences.Except(own)
            .Where(s => SaysWhoCanDecide(text, s) && !text.Answers(s, ofMembers ? BoardQuorum : MembersQuorum))
            .FirstOrDefault(s =>
                ofMembers != (!text.IsOnMembersMeeting(s) && (text.Says(s, MotionPhrase.Board) || text.IsUnder(s, MotionPhrase.Board)))
            );

    private static bool SaysWhoCanDecide(AmendableDocument text, CitedSentence sentence) =>
        text.Says(sentence, MotionPhrase.CanDecide) || text.IsOnLaterMeeting(sentence);

    /// <summary>A sentence, other than those that set the quorum, by which a lower quorum would also make a grave vote easier.</summary>
    public static CitedSentence? CountsFromQuorum(AmendableDocument text, IReadOnlyCollection<CitedSentence> own) =>
        text.Sentences.Find(s => !own.Contains(s) && CountsFromQuorum(text, s));

    public static bool CountsFromQuorum(AmendableDocument text, CitedSentence sentence) =>
        text.Says(sentence, MotionPhrase.FromQuorum) && text.Says(sentence, MotionPhrase.Grave);
}
