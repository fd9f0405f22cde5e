using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>A sentence of the document, and the new rules that it would contradict.</summary>
/// <param name="text">The document.</param>
/// <param name="isInAmendedClause">Whether it stands in the clause that takes the new rule.</param>
internal sealed class ContradictionChecker(AmendableDocument text, CitedSentence sentence, bool isInAmendedClause)
{
    /// <summary>Whether the two cannot both hold.</summary>
    /// <param name="rule">The new rule.</param>
    /// <param name="appealed">For an appeal, what it is against: admission or discipline.</param>
    public bool Contradicts(Rule rule, MotionPhrase appealed) =>
        rule switch
        {
            HearsAppeals => GivesSecondLook || MakesFinal(appealed),
            Dismisses => LimitsHowMembersVote || PrescribesRemoval,
            Amends => LetsAmendmentsTakeEffectAtOnce,
            Requisitions => SaysWhoCallsMeetings,
            AdjournedQuorum => text.IsOnLaterMeeting(sentence) || ContradictionRemover.CountsFromQuorum(text, sentence),
            NominateTogether => ClosesNominations,
            WaitingPeriod => GivesNewcomersRights,
            SelectionRule when rule.TailOf<Threshold>() is not null => FillsSeatsWithoutVote,
            _ => false,
        };

    private bool GivesSecondLook => isInAmendedClause && Says(MotionPhrase.SecondLook);

    private bool LimitsHowMembersVote => Says(MotionPhrase.ClassesVote) || (Says(MotionPhrase.OnlyByBallot) && !Says(MotionPhrase.Board));

    private bool PrescribesRemoval =>
        (Says(MotionPhrase.Exclusive) || Says(MotionPhrase.SetWay))
        && Says(MotionPhrase.Removal)
        && !Says(MotionPhrase.FromMembership)
        && IsOn(MotionPhrase.Official);

    private bool LetsAmendmentsTakeEffectAtOnce => Says(MotionPhrase.AtOnce) && IsOnAmendments;

    // The word alone is not enough: a change of the dues or of the assets is no amendment.
    private bool IsOnAmendments =>
        isInAmendedClause
        || text.IsUnder(sentence, MotionPhrase.Amending)
        || (Says(MotionPhrase.Amending) && (ByLawTopic.Amendment.IsIn(sentence) || ByLawTopic.MayAmend.IsIn(sentence)));

    private bool SaysWhoCallsMeetings =>
        (Says(MotionPhrase.Calling) && IsOn(MotionPhrase.SpecialMeeting)) || (Says(MotionPhrase.CalledBy) && IsOn(MotionPhrase.Removal));

    // With a period, the sentence only sets a deadline.
    private bool ClosesNominations =>
        Says(MotionPhrase.ClosedList)
        && IsOn(MotionPhrase.Nomination)
        && ParsedText.Of(sentence.Text).Tokens.All(token => token.Period is null);

    private bool GivesNewcomersRights =>
        Says(MotionPhrase.AutomaticMember) || Says(MotionPhrase.NewcomersVote) || Says(MotionPhrase.NewcomersSeat);

    private bool FillsSeatsWithoutVote => Says(MotionPhrase.Unopposed) || Says(MotionPhrase.SeatsByRight);

    // "Conclusive evidence" makes no decision final, unless the sentence also speaks of an appeal.
    private bool MakesFinal(MotionPhrase measure)
    {
        if (!Says(MotionPhrase.Final) || (Says(MotionPhrase.Evidence) && !Says(MotionPhrase.Appeal)))
            return false;
        return IsOn(measure) || text.ClauseOf(sentence).Exists(s => text.Says(s, measure)) || text.IsUnder(sentence, MotionPhrase.Appeal);
    }

    private bool Says(MotionPhrase entry) => text.Says(sentence, entry);

    // In the amended clause the subject need not be named. Elsewhere it may stand in a heading.
    private bool IsOn(MotionPhrase subject) => isInAmendedClause || Says(subject) || text.IsUnder(sentence, subject);
}
