using static Apparat.Rulebooks.CountSense;

namespace Apparat.Rulebooks;

/// <summary>What a head count means as a quorum, a majority or a request, and which of its words that could not heed.</summary>
internal sealed class CountMeaning(CountPhrase phrase, MeetingRuleKind part)
{
    /// <summary>What a majority is a share of; null if the words leave that open. Of "all members present and voting", the narrowest word counts.</summary>
    public MeetingNumber? Base
    {
        get
        {
            if (Says(Voting) || Says(Present) || (IsOfThose && Says(AtMeeting)))
                return Says(WithAbstentions) || !(Says(Voting) || Says(WithoutAbstentions)) ? Attending : MeetingNumber.Cast;
            if (Says(AbsentToo) || Says(Seats))
                return Everybody;
            var namesPeople = Says(All) || Says(People) || Says(Others);
            if (Says(Unstated) || Says(AtMeeting) || (namesPeople && Says(MayBeNarrower) && !Says(All)))
                return null;
            if (namesPeople)
                return Everybody;
            if (Says(WithAbstentions))
                return Attending;
            return Says(WithoutAbstentions) || Says(Unanimous) || (Says(Votes) && !Says(MayBeNarrower)) ? MeetingNumber.Cast : null;
        }
    }

    /// <summary>Whether it has several readings that its writer did not ask for.</summary>
    public bool IsOpen => Says(EitherFigure) || (IsVote && IsShare && Base is null && !Says(Unstated));

    private bool IsOfThose => Says(Those) && !Says(People) && !Says(All);

    private bool IsVote => part == MeetingRuleKind.Majority;

    private bool IsShare => phrase.Count.Amount.IsShare;

    private MeetingNumber Attending => Says(InPerson) ? MeetingNumber.InPerson : MeetingNumber.Present;

    private MeetingNumber Everybody => Says(Seats) ? MeetingNumber.Seats : MeetingNumber.Members;

    /// <summary>The place of the first words that would be lost, or that have one of some further senses; null if there are none.</summary>
    public int? FirstUnheeded(params CountSense[] refused) =>
        phrase.Senses.Where(said => !Heeds(said.Key) || refused.Contains(said.Key)).Min(said => (int?)said.Value);

    /// <summary>One test for each way to take the words.</summary>
    public IEnumerable<CountTest> Tests(string body) =>
        from count in Says(EitherFigure) ? [phrase.Count with { TakesFewer = true }, phrase.Count] : new[] { phrase.Count }
        from whole in Bases(body)
        let counted = IsVote ? MeetingNumber.Yes
        : part == MeetingRuleKind.Quorum ? Attending
        : MeetingNumber.Signed
        select CountTest.From(count, counted, whole) with
        {
            // Somebody who has no vote is not among the votes cast anyway.
            LeavesOut = Says(Others) && IsShare && whole != MeetingNumber.Cast ? 1 : 0,
            CountsHeads = part == MeetingRuleKind.Quorum && !Says(Votes),
        };

    private bool Says(CountSense sense) => phrase.Says(sense);

    // A majority of nobody in particular is one of the votes cast or of those present. On a board it may also be one of all in office.
    private MeetingNumber[] Bases(string body) =>
        part switch
        {
            _ when !IsShare => [MeetingNumber.Members],
            MeetingRuleKind.Request when Says(Present) => [Attending],
            _ when !IsVote => [Everybody],
            _ when Base is { } stated => [stated],
            _ when body == BodyIds.Members && !Says(Absolute) && !Says(People) => [MeetingNumber.Cast, Attending],
            _ => [MeetingNumber.Cast, Attending, Everybody],
        };

    private bool Heeds(CountSense sense) =>
        sense switch
        {
            Voting or InFavour => IsVote,
            Signing => part == MeetingRuleKind.Request,
            Present when part == MeetingRuleKind.Quorum => !(IsOfThose && IsShare),
            Present => part != MeetingRuleKind.Request || IsShare,
            AbsentToo => !Says(Present) && !Says(Voting) && part != MeetingRuleKind.Quorum,
            Seats => IsShare && !Says(FilledSeatsOnly) && (part == MeetingRuleKind.Quorum || Base == MeetingNumber.Seats),
            Others => IsShare || IsVote,
            Unstated => !Says(Present) && !Says(Voting),
            InPerson => !Says(WithProxies) && (part == MeetingRuleKind.Quorum || (IsShare && Base == MeetingNumber.InPerson)),
            WithAbstentions when part == MeetingRuleKind.Quorum => true,
            WithAbstentions => IsVote && IsShare && Base is not null && !Says(WithoutAbstentions),
            WithoutAbstentions => IsVote && Base == MeetingNumber.Cast,
            _ => true,
        };
}
