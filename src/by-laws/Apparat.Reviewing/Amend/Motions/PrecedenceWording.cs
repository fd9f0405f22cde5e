using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>
/// The sentences that say how a new rule stands to the other clauses. Each is added only where the document has such a clause. They
/// cite none, and stay true if Apparat has misjudged one.
/// </summary>
internal sealed class PrecedenceWording(AmendableDocument text)
{
    private const string Prevails = "This majority applies despite any other clause that allows a smaller one";

    /// <summary>For a majority whose old words are not struck out, and may ask for more.</summary>
    public const string ForAddedMajority = $"{Prevails}, and lowers none.";

    /// <summary>For a majority that may differ from a rule for all votes.</summary>
    public string ForMajority =>
        text.Sentences.FindAll(s => text.Says(s, MotionPhrase.OrdinaryVotes)) is not [_, ..] general ? ""
        : general.Exists(text.MayAskMore) ? ForAddedMajority
        : $"{Prevails}.";

    /// <summary>For a rule that is added, or that takes the place of some sentences.</summary>
    public IEnumerable<string> For(Rule rule, IReadOnlyCollection<CitedSentence> struck)
    {
        var others = text.Sentences.Except(struck).ToList();
        if (rule.Decider is { } body && rule.TailOf<Threshold>() is not null && !BareMajorityThreshold.Includes(rule.By(body).Majority))
            yield return ForMajority;
        if (rule is HearsAppeals && (Any(MotionPhrase.LimitsMeeting) || Any(MotionPhrase.OrdinaryVotes)))
            yield return "This applies despite any other clause on the business or majority of a meeting.";
        if (rule is HearsAppeals && Any(MotionPhrase.Appeal))
            yield return "Any other right of appeal remains.";
        if (rule is NominateTogether)
            yield return "They shall give the name in writing to the person in charge of the election before voting opens. This applies despite any other clause on who may nominate, or by when.";
        if (rule is Dismisses && Any(MotionPhrase.LimitsMeeting))
            yield return "A meeting with such notice has this power despite any other clause.";
        if (rule is Dismisses && others.Exists(s => text.Says(s, MotionPhrase.SeatsOfOthers) && text.Says(s, MotionPhrase.Composition)))
            yield return "This applies only to the offices that the same voters fill in the ordinary way.";
        if (rule is Dismisses && Any(MotionPhrase.Vacancy))
            yield return "The office falls vacant at once, and is filled like any other vacancy.";
        if (rule is Dismisses && struck.Count == 0 && Any(MotionPhrase.Removal))
            yield return "Any other power of removal remains, with its own majority.";
        if (rule is Requisitions && Any(MotionPhrase.Calling))
            yield return "This applies despite any other clause on who may call a meeting, and takes no such right away.";
        if (rule is not (Quorum or AdjournedQuorum))
            yield break;
        if (struck.Any(s => text.Says(s, MotionPhrase.InPerson)))
            yield return "Only those who are present in person count towards it.";
        else if (struck.Any(s => text.Says(s, MotionPhrase.Present)))
            yield return "Only those who are present count towards it.";
        if (rule is Quorum && text.Sentences.Exists(s => text.Says(s, StepPhrase.AbsentVoters)))
            yield return "At least as many must take part in any decision that the same body takes without a meeting.";
        if (rule is Quorum && (Any(MotionPhrase.Quorum) || others.Exists(s => text.Says(s, StepPhrase.Turnout))) && struck.Count == 0)
            yield return "This does not lower a quorum that another clause sets.";

        bool Any(MotionPhrase entry) => others.Exists(s => text.Says(s, entry));
    }
}
