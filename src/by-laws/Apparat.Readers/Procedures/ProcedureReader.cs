namespace Apparat.Readers;

/// <summary>Reads what it takes to amend, remove, expel and force a meeting, besides the quorum and the majority.</summary>
internal sealed class ProcedureReader(DecisionSentences vote)
{
    private readonly RuleIndex _rules = vote.Rules;

    /// <param name="rules">The document.</param>
    /// <param name="drafts">What the built-in reader has found for each meeting.</param>
    /// <param name="book">The merged rulebook, which says who has which power.</param>
    public static IEnumerable<ProcedureRow> ReadAll(RuleIndex rules, Rulebook drafts, Rulebook book) =>
        from power in DecisionSentences.Voted.SelectMany(decision => DecidersOf(decision, book)).Concat(PowerToCall(book))
        let vote = new DecisionSentences(rules, drafts, book, power)
        where vote.HasOwnClause
        select new ProcedureReader(vote).Read();

    private static IEnumerable<PowerRow> DecidersOf(string decision, Rulebook book) =>
        book.Powers(decision)
            .Where((power, place) => power.Key.Body is BodyIds.Members or BodyIds.Board || DecidesAlone(power, isFirst: place == 0, book))
            .DistinctBy(power => power.Key)
            .OrderBy(power => (power.Key.Body != BodyIds.Members, power.Key.Body != BodyIds.Board));

    // An officer or a committee may only have a part in the decision of another body. A guessed link is asked about before it gets steps.
    private static bool DecidesAlone(PowerRow power, bool isFirst, Rulebook book) =>
        power.Key.Body != BodyIds.Automatic && (isFirst || !power.IsShared) && book.Find<FreeRow>(power) is not { IsSure: false };

    // The rule on how many members must ask for a meeting gives them the power to force one.
    private static PowerRow[] PowerToCall(Rulebook book) =>
        book.Meeting(BodyIds.Members).Request is { Sources: [_, ..] } request
            ? [new(new(BodyIds.Members, RuleIds.Call)) { Sources = request.Sources, Certainty = request.Certainty }]
            : [];

    private ProcedureRow Read()
    {
        var (deadlines, petition) = (new DecisionDeadlineReader(vote), FindPetition());
        var request = petition ?? (vote.Scope == ProcedureScope.Call || vote.OnlyMeeting == Subject.Special ? vote.Meeting.Request : null);
        List<ClauseDemand> demands =
        [
            .. OnQuorum(),
            .. OnMajority(),
            .. new HearingAndApprovalReader(vote, deadlines.All, request is { HasFigure: true }).Find(),
        ];
        var power = vote.Row with
        {
            Title = vote.Row.Id == RuleIds.Remove ? vote.Row.Title : Writing.Capital(new PowerWording(vote.Book).Deed(vote.Row)),
            Way = vote.Majority?.Id ?? vote.Row.Id,
            Caution = vote.IsOfThirdBody ? $"The clause says {UnexplainedWordsReader.Quote(vote.Power[0], StepPhrase.Decides)}." : "",
        };
        return new(power)
        {
            Request = petition?.Id,
            IsGuess = vote.Scope == ProcedureScope.Amend && !power.IsSure,
            IsNameGuessed = power.Key.Body == BodyIds.Members && !_rules.Page.BearsOut(_rules.Page.Names.Members),
            Kinds = [.. vote.Kinds.Select(kind => kind.AsMeeting())],
            IsTiedToKinds = vote.Meetings.Count > 0,
            IsByBallot = vote.IsByBallot,
            AlsoMeets = vote.AlsoMeets,
            NamesResolution = vote.Power[0].Subjects.Contains(Subject.Resolution),
            CoversOfficers = vote.CoversOfficers,
            Deadlines = [.. deadlines.All],
            ExemptFrom = [.. deadlines.FindExemptions()],
            Demands = [.. demands, .. new UnexplainedWordsReader(vote, deadlines, demands, request).Find()],
            Reading = [.. FindFurtherReading()],
        };
    }

    private RuleRow? FindPetition()
    {
        if (vote.IsSeated || vote.Scope == ProcedureScope.Call || vote.IsOfThirdBody)
            return null;
        var petitions =
            from figure in _rules.Requirements
            where figure is { Purpose: CountPurpose.Request, Count: not null } && figure.Holder.For(BodyIds.Members) >= 0
            where figure.Source.Says.Contains(StepPhrase.Petition) && figure.Of is not (MajorityBase.Present or MajorityBase.Voting)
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
