namespace Apparat.Readers;

/// <summary>Rules out a right of the members that its sentence does not give. The learned reader goes by words that mostly come with one.</summary>
internal sealed class MembersRightsFilter(DocumentRegister register, PassageIndex passages, LearnedReader learned) : IWitness
{
    private bool OnlyBoardAmends => !learned.On(BoardAmends)[0].Value.IsSilent && !passages.With(NamesMembers).Any(IsOnAmending);

    public IEnumerable<ProposedReading> Propose(ProposedReading likeliest, RowArbiter arbiter) => [];

    public bool RulesOut(ProposedReading proposal) =>
        proposal switch
        {
            { Question: MembersAmend, Sentence: { } sentence } => (!IsOnAmending(sentence) || OnlyAsksForConsent(sentence))
                && OnlyBoardAmends,
            { Question: MembersCallMeeting, Sentence: { } sentence } => IsOnMeetingOfBoard(sentence),
            { Question: AppealTo, Sentence: { } sentence } => RareWordings.DeniesAppeal(sentence.Tokens),
            _ => false,
        };

    private bool NamesMembers(Token[] words) => register.PartiesIn(words).Contains(BodyIds.Members);

    private static bool OnlyAsksForConsent(Passage sentence) =>
        !SpeaksOfVote(sentence) && ApprovalFinder.ApproversIn(sentence.Tokens).Any();

    private static bool SpeaksOfVote(Passage sentence) => sentence.Tokens.Has("vote", "majority", Token.Share);

    // That a notice must name any proposed amendment says nothing of who adopts it.
    private static bool IsOnAmending(Passage sentence)
    {
        if (ParsedText.Of(sentence.Heading).Find(PhraseList.Topics).Contains(TopicPhrase.AnyChange))
            return true;
        var stems = sentence.Words.Stems;
        var change = PhraseList.Topics.StartOf(TopicPhrase.AnyChange, stems);
        var isOnNotice = PhraseList.Subjects.StartOf(Subject.Notice, stems) < change && !SpeaksOfVote(sentence);
        return change is not null && !isOnNotice;
    }

    // Under the board's own heading, "its members" are the directors.
    private bool IsOnMeetingOfBoard(Passage sentence)
    {
        var (own, heading) = (RolesIn(sentence.Tokens), RolesIn(ParsedText.Of(sentence.Heading).Tokens));
        if (own.Has(ReaderTerm.GeneralMeeting) || heading.Has(ReaderTerm.GeneralMeeting, ReaderTerm.Members))
            return false;
        var countsOwnMembers = sentence.Words.Words.Zip(sentence.Words.Words.Skip(1)).Contains(("its", "members"));
        if (own.Has(ReaderTerm.BoardMeeting))
            return countsOwnMembers || !own.Has(ReaderTerm.Members);
        return heading.Has(ReaderTerm.BoardMeeting) || (heading.Has(ReaderTerm.Board, ReaderTerm.Directors) && countsOwnMembers);
    }

    private ReaderTerm[] RolesIn(Token[] words) => register.RolesBeside(words, register.MentionsIn(words));
}
