using Apparat.Reviewing.Asking;
using Apparat.Reviewing.Page;

namespace Apparat.Reviewing.Meetings;

/// <summary>Reads what it takes to amend, remove, expel and force a meeting, besides the quorum and the majority.</summary>
internal sealed class ProcedureReader(DecisionSentences vote)
{
    private static readonly (RuleQuestion Question, Subject Matter, Forum Forum)[] Powers =
    [
        (MembersAmend, Subject.Amend, Forum.Members),
        (BoardAmends, Subject.Amend, Forum.Board),
        (MembersRemove, Subject.Remove, Forum.Members),
        (BoardRemoves, Subject.Remove, Forum.Board),
        (ChairRemovedBy, Subject.Remove, Forum.Members),
        (ChairRemovedBy, Subject.Remove, Forum.Board),
        (ExpelledBy, Subject.Expel, Forum.Members),
        (ExpelledBy, Subject.Expel, Forum.Board),
        (MembersCallMeeting, Subject.Call, Forum.Members),
    ];

    private readonly RuleIndex _rules = vote.Rules;

    // A guessed name may be that of other people.
    private string Decider =>
        vote.IsOfThirdBody ? vote.Who(vote.Fact.Question, "or")
        : vote.Forum == Forum.Members && !PageWording.SheetOf(_rules.Page).BearsOut(_rules.Page.Names.Members) ? "the members"
        : _rules.NameOf(vote.Forum);

    /// <param name="rules">The document.</param>
    /// <param name="drafts">What the built-in reader has found for each meeting.</param>
    public static IEnumerable<ProcedureRow> ReadAll(RuleIndex rules, Rulebook drafts) =>
        from power in Powers
        let vote = new DecisionSentences(rules, drafts, rules.Page[power.Question], power.Matter, power.Forum)
        where vote.IsAWay
        select new ProcedureReader(vote).Read();

    private ProcedureRow Read()
    {
        var body = vote.IsOfThirdBody ? AnswerParser.RolesIn(vote.Fact.Answer.Value).First() : vote.Forum.BodyId;
        var id = vote.Fact.Question == ChairRemovedBy ? RuleIds.RemoveChair : vote.Matter.Name;
        var (deadlines, petition) = (new DecisionDeadlineReader(vote), FindPetition());
        var request = petition ?? (vote.Scope == ProcedureScope.Call || vote.OnlyMeeting == Subject.Special ? vote.Meeting.Request : null);
        List<ClauseDemand> demands =
        [
            .. OnQuorum(),
            .. OnMajority(),
            .. new HearingAndApprovalReader(vote, deadlines.All, request is { HasFigure: true }).Find(),
        ];
        return new(new(body, id))
        {
            Title =
                id == RuleIds.RemoveChair
                    ? $"Remove {Model.Organ.WithArticle(_rules.Page.Names.Chair)}"
                    : English.Writing.Capital(InquiryWording.Aim(vote.Matter)!),
            Sources = [.. vote.Power.Select(p => p.Excerpt)],
            Certainty = vote.Fact.Certainty,
            IsDraft = true,
            Decider = Decider,
            Way = vote.Majority?.Id ?? id,
            Request = petition?.Id,
            IsGuess = vote.Scope == ProcedureScope.Amend && !vote.Fact.IsRoughlySure,
            Kinds = [.. vote.Kinds.Select(kind => kind.AsMeeting())],
            IsTiedToKinds = vote.Meetings.Count > 0,
            IsByBallot = vote.IsByBallot,
            AlsoMeets = vote.Forums.Length > 1 ? vote.OtherForum.BodyId : null,
            NamesResolution = vote.Power[0].Subjects.Contains(Subject.Resolution),
            CoversOfficers = vote.CoversOfficers,
            Caution = vote.IsOfThirdBody ? $"The clause says {UnexplainedWordsReader.Quote(vote.Power[0], StepPhrase.Decides)}." : "",
            Deadlines = [.. deadlines.All],
            ExemptFrom = [.. deadlines.FindExemptions()],
            Demands = [.. demands, .. new UnexplainedWordsReader(vote, deadlines, demands, request).Find()],
            Reading = [.. FindFurtherReading()],
        };
    }

    private RuleRow? FindPetition()
    {
        if (vote.Forum != Forum.Members || vote.Scope == ProcedureScope.Call || vote.IsOfThirdBody)
            return null;
        var petitions =
            from figure in _rules.Requirements
            where figure is { Purpose: CountPurpose.Request, Source.IsOfCommittee: false, ForumScore: >= 0, Count: not null }
            where
                figure.Source.Says.Contains(StepPhrase.Petition)
                && figure.Of is not (Model.MajorityBase.Present or Model.MajorityBase.Voting)
            where !(vote.Power.Contains(figure.Source) && vote.Majority?.States(figure.Count!) == true)
            where vote.Proposers.Contains(figure.Source) || vote.Find(Duty.Propose).Contains(figure.Source)
            from row in vote.Meeting.RestingOn(figure, MeetingRuleKind.Request)
            select row;
        return petitions.FirstOrDefault();
    }

    // "Twice the size of the committee" has no figure to find, and a figure is not all of it where officers must be present.
    private IEnumerable<ClauseDemand> OnQuorum()
    {
        if (vote.IsOfThirdBody || _rules.Of(vote.Quorum) is not [var clause, ..])
            yield break;
        if (clause.Excepted.Contains(vote.Matter))
            yield return Remark(StepKind.Quorum, "Its clause makes an exception for this vote.", clause.Excerpt);
        else if (!vote.Quorum.HasFigure || vote.Quorum.NeedsCertainPeople || ByLawTopic.OfficersNeeded.IsIn(clause.Text))
            yield return Remark(
                StepKind.Quorum,
                $"The clause says {UnexplainedWordsReader.Quote(clause, StepPhrase.OwnQuorum, StepPhrase.Turnout)}.",
                clause.Excerpt
            );
    }

    private ClauseDemand[] OnMajority() =>
        vote is { TakesBothBodies: true, SecondVote: null }
            ? [Remark(StepKind.Vote, "Another body may have a say too.", vote.Power[0].Excerpt)]
            : [];

    private static ClauseDemand Remark(StepKind on, string text, Excerpt source) => new(StepTiming.AtTheVote, text, source) { Kind = on };

    private FurtherReading[] FindFurtherReading()
    {
        var own = On("this decision", vote.Bearing);
        if (vote.IsOfThirdBody)
            return [own];
        var general = _rules
            .All.Where(p => vote.FitToMeeting(p) >= DutyReader.Possible)
            .ToLookup(p => Enum.GetValues<Duty>().MaxBy(duty => _rules.Duties[p][duty]) is Duty.Vote or Duty.Voting);
        return
        [
            own,
            On("the meeting", general[false]),
            On("voting", general[true]),
            On("rules of order", _rules.All.Where(p => p.Says.Contains(StepPhrase.RulesOfOrder) && !p.IsFragment).Take(1)),
        ];

        static FurtherReading On(string subject, IEnumerable<RuleSentence> sentences) =>
            new(subject, [.. sentences.Distinct().Select(p => p.Excerpt)]);
    }
}
