using Apparat.ByLaws.Questions.Model;
using Apparat.Importing;

namespace Apparat.Reviewing.Asking;

/// <summary>
/// Answers questions about one document. For a question in words, a learned model ranks the sentences, plain code works out the answers
/// that they could give, and a second model chooses one or none. A form needs neither model.
/// </summary>
internal sealed class Answerer(ScenarioDraft draft, CancellationToken cancel)
{
    private const int MostClauses = 3;

    public RuleIndex Rules { get; } = new(draft.Source, draft.Page, cancel);

    private InquiryCompleter Completion => field ??= new(draft, Rules);

    public RuleAnswer Answer(Inquiry inquiry)
    {
        if (inquiry.Stems is [])
            return Presented(Judge(HeuristicAnswers.To(Completion.Of(inquiry), Rules), Completion.Of(inquiry)), Completion.Of(inquiry));
        var (model, sentences) = (AskModel.Shipped, Sentences(inquiry));
        inquiry = inquiry.With(
            SentenceRelevance.Of(sentences.Select(choice => choice.Value), model.Ranking.Probabilities(sentences), Rules)
        );
        var proposals = Propose(inquiry);
        return Conclude(inquiry, proposals, model.Choosing.Probabilities(proposals));
    }

    /// <summary>The answer for a decision that the user chose by its id.</summary>
    /// <exception cref="ByLawException">There is no such decision.</exception>
    public RuleAnswer Answer(Inquiry inquiry, string decision)
    {
        var asked = Completion.WithSize(Completion.Picker.Choose(decision, inquiry));
        if (TallyAndDeadlineAnswers.To(asked, Rules) is { } tallied)
            return Presented(tallied, asked);
        var proposal = HeuristicAnswers.To(asked, Rules);
        return Presented(proposal.CountedBy is var (row, _) ? new PlannerAnswers(asked, Rules).By(row) : proposal, asked);
    }

    /// <summary>What to give a language model so that it reads a question.</summary>
    public QuestionRequest RequestFor(string question) => new(draft, Rules, question);

    /// <summary>The answer to a question, as a language model's reply reads it.</summary>
    /// <exception cref="Language.Files.ReplyException">The reply cannot be used.</exception>
    public RuleAnswer AnswerByReply(string question, string reply, DateOnly? meetingDay) =>
        new ModelAnswers(new(reply, RequestFor(question).Code), Rules).Read(meetingDay, Completion);

    /// <summary>What the first model chooses from.</summary>
    public List<ModelCandidate<RuleSentence?>> Sentences(Inquiry inquiry) => new RelevanceFeatures(Completion.Of(inquiry), Rules).Choices();

    /// <summary>What the second one chooses from, once the question has its ranks.</summary>
    public List<ModelCandidate<RuleAnswer>> Propose(Inquiry inquiry) => new AnswerCandidates(Completion.Of(inquiry), Rules).Choices();

    /// <summary>The answer that the user gets, once the second model has weighed the proposals.</summary>
    public RuleAnswer Conclude(Inquiry inquiry, List<ModelCandidate<RuleAnswer>> proposals, double[] probabilities)
    {
        var asked = Completion.Of(inquiry);
        return Presented(
            TallyAndDeadlineAnswers.To(asked, Rules)
                ?? Judge(ByListedRow(asked) ?? AnswerCandidates.Conclude(proposals, probabilities), asked),
            asked
        );
    }

    // A question that says no more than a form does leaves nothing to pick.
    private RuleAnswer? ByListedRow(Inquiry asked) =>
        asked is { IsPlain: true, Purpose: not null, Forum: not Forum.Unknown }
        && HeuristicAnswers.To(asked, Rules) is { CountedBy.Rule: { HasFigure: true } row } answer
        && Rules.Decisions(asked).Find(row.Id) is not null
            ? answer
            : null;

    // A proposal only picks the decision. The planner then counts by all of its rows.
    private RuleAnswer Judge(RuleAnswer proposal, Inquiry asked)
    {
        proposal = proposal.IsByBareNumber ? ByRowInstead(proposal, asked) : proposal;
        var answer = proposal.CountedBy is var (row, reading)
            ? CountBy(row, reading, proposal.Reservation) with
            {
                Understood = proposal.Understood,
            }
            : proposal;
        if (
            answer is { Verdict: null or RuleAnswer.Silent, CountedBy: null, Steps: [], Grounds: [] }
            && !DecisionSubjects.Grave.Contains(asked.Matter)
            && (asked.Kind == InquiryKind.Vote || asked.Cues.Contains(Cue.AskSteps))
        )
            answer = answer with { Choices = [.. Completion.Picker.Offer()] };
        var form = new QuestionForm(answer.CountedBy?.Asked ?? asked, Rules);
        return answer.Verdict is null ? answer with { Form = form.Offer(answer.CountedBy?.Rule) } : answer;
    }

    // Quorums, majorities, signatures and deadlines come from rows alone. A number in their sentence only points to the row.
    private RuleAnswer ByRowInstead(RuleAnswer bare, Inquiry asked)
    {
        var isOnTime =
            asked.Kind == InquiryKind.Notice
            || asked.AskedUnit is "hour" or "day" or "week" or "month"
            || asked.Measures.Any(measure => measure.IsTime);
        var isOnHeads = !isOnTime && asked.Measures.All(measure => measure.IsCount);
        var cited = Rules.Book.Meetings.SelectMany(one => one.Rows).Where(Cites);
        if (!(isOnHeads && asked.Purpose is not null) && !cited.Any(row => row.Part == MeetingRuleKind.Deadline ? isOnTime : isOnHeads))
            return bare;
        var (listed, meeting) = (HeuristicAnswers.FindRule(asked, Rules), Rules.Decisions(asked));
        var own = meeting.Rows.Prepend(listed).Concat(meeting.Unlisted).FirstOrDefault(row => row.Part == listed.Part && Cites(row));
        return (asked.NeedsFigure && own is not null ? new PlannerAnswers(asked, Rules).Propose(own) : null)
            ?? HeuristicAnswers.None(asked, Rules);

        bool Cites(RuleRow row) => row.Part != MeetingRuleKind.Tie && Rules.Of(row).Intersect(bare.Grounds).Any();
    }

    private RuleAnswer CountBy(RuleRow row, Inquiry asked, string? reservation)
    {
        List<RuleRow> others = [];
        if (!Rules.Book.IsReadByModel)
        {
            var special =
                asked.Kind == InquiryKind.Vote
                    ? RuleScopeChecker.FindSpecial(Rules.Decisions(asked).Find(RuleIds.Ordinary)!, asked, Rules)
                    : null;
            if (special is not null && (row.HasFigureOf(special) || RuleScopeChecker.FindSpecial(row, asked, Rules) is not null))
                (row, reservation) = (special, null);
            else if (RuleScopeChecker.IsForeign(row, asked, Rules))
                return WithoutMajority(row, asked);
            var settled = RuleScopeChecker.Settle(row, asked, Rules);
            if (settled is { Part: MeetingRuleKind.Majority, IsGiven: false } && !asked.IsPlain)
                others = [.. RuleScopeChecker.NamedBy(asked, settled, Rules).Append(row).Where(other => !settled.HasFigureOf(other))];
            row = settled;
        }
        // Where the question does not say who meets, the row does.
        var isOfBoard = row.Key.Body == BodyIds.Board || (!row.IsGiven && Rules.FiguresOf(row) is [{ ForumScore: < 0 }, ..]);
        var forum =
            asked.Forum != Forum.Unknown ? asked.Forum
            : isOfBoard ? Forum.Board
            : Forum.Members;
        asked = asked with { Forum = forum };
        if (row.Key.Body != Rules.Decisions(asked).Body && Rules.FiguresOf(row) is [var figure, ..])
            row = DecisionPicker.RowOf(figure, row.Part, asked, Rules.Decisions(asked)) ?? row;
        var answers = new PlannerAnswers(asked, Rules);
        var isUnnamed = row.Id == RuleIds.Ordinary && asked.Topics is not [] && others is [];
        return (
            isUnnamed ? answers.ByOrdinary(row, Completion.Picker.UncommonAt(Rules.Decisions(asked))) : answers.ByOneOf(row, others)
        ).Reserved(reservation);
    }

    private RuleAnswer WithoutMajority(RuleRow foreign, Inquiry asked)
    {
        var own = Rules
            .Closest(asked, double.Epsilon)
            .FirstOrDefault(p => RuleScopeChecker.NamesCase(p, asked, foreign, Rules), Rules.Of(foreign)[0]);
        return new($"Apparat found no majority for this decision. Read {own.Passage.Citation}.") { Grounds = [own] };
    }

    private RuleAnswer Presented(RuleAnswer answer, Inquiry asked)
    {
        // To "was it too late?", the yes of "yes, that is in time" would say the opposite.
        if (asked.IsTurned && answer.Verdict is RuleAnswer.Yes or RuleAnswer.No)
            answer = answer.Instead(answer.BareText);
        var ranked = answer.Grounds.Concat(Rules.Closest(asked, double.Epsilon));
        ImmutableArray<Excerpt> clauses = [.. ClauseQuoter.Of(ranked, Rules, Rules.Relevance(asked)).Take(MostClauses)];

        return answer with
        {
            Understood = answer.Understood.Length > 0 ? answer.Understood : InquiryWording.Of(asked, Rules),
            Caveats = answer.CaveatsWith(asked.Assumed),
            Clauses = clauses,
            Deciding = clauses.Count(clause => answer.Grounds.Any(p => p.Passage.Id == clause.Id)),
            Law = [.. Law(asked)],
        };
    }

    private IEnumerable<string> Law(Inquiry inquiry)
    {
        var subjects = inquiry
            .Subjects.Where(PhraseList.Subjects.IsMarked)
            .Concat(inquiry.Subjects.Intersect([Subject.Notice, Subject.Call]))
            .ToHashSet();
        if (inquiry is { Kind: InquiryKind.Signatures, Matter: null })
            subjects.Add(Subject.Call);
        return from clause in draft.Scenario.Charter.Clauses
            where clause is { DefaultOf: not null, Gist: not null } && !clause.Rules.IsEmpty
            where subjects.Overlaps(PhraseList.Subjects.NamesIn(ParsedText.Of(clause.Gist!).Stems))
            select $"{clause.Gist} [{DocumentIndex.CiteLaw(draft.Scenario, clause)}]";
    }
}
