namespace Apparat.Reviewing;

/// <summary>The steps to a decision: those of its <see cref="DecisionCard"/>, and a line with the further clauses that bear on it.</summary>
/// <param name="Forum">Who decides.</param>
/// <param name="Grounds">The sentences that give the power.</param>
/// <param name="Steps">Empty if the rulebook has no such decision, or is not sure who amends.</param>
internal sealed record Procedure(Forum Forum, IReadOnlyList<RuleSentence> Grounds, ImmutableArray<ProcedureStep> Steps)
{
    /// <summary>What to ask in place of any step, where it is not sure who can change the rules; otherwise null.</summary>
    public string? Question { get; init; }

    /// <inheritdoc cref="DecisionCard.IsGiven"/>
    public bool IsGiven { get; init; }

    /// <summary>What stands in for steps from guessed rules: the whole clause on the decision first, then those that it and the steps cite.</summary>
    public ImmutableArray<CountedClause> Quotation { get; init; } = [];

    /// <summary>The steps for the members, or for the board if only the board can amend.</summary>
    /// <param name="rules">The document.</param>
    /// <param name="members">How many members there are, if that is known.</param>
    /// <param name="seats">How many sit on the board, if that is known.</param>
    /// <param name="meeting">The day of the meeting, if there is one.</param>
    public static Procedure ToAmend(RuleIndex rules, int? members = null, int? seats = null, DateOnly? meeting = null)
    {
        var asked = new DecisionPicker(rules).Settle(Inquiry.About(InquiryKind.Steps, Forum.Unknown, Subject.Amend));
        var size =
            asked.Holder.IsFurther ? null
            : asked.Body == BodyIds.Board ? seats
            : members;
        return For(rules, asked.Assuming(NumberRole.Members, size) with { MeetingDay = meeting });
    }

    public static Procedure For(RuleIndex rules, Inquiry inquiry)
    {
        var asked = inquiry.Way is null ? new DecisionPicker(rules).Settle(inquiry) : inquiry;
        if (asked.Way is not { } way)
            return new(asked.Forum, [], []);
        var card = DecisionCard.Of(rules.Book, way, asked.Occasion?.AsMeeting());
        if (card.IsGuess)
            return new(asked.Forum, rules.Of(way), [])
            {
                Question = $"Apparat is not sure who can change these rules. Read {new RuleCiter(rules).Cite(rules.Of(way)[0])}.",
                Quotation = Quote(way, [], rules),
            };
        var steps = CardSteps.Of(card, FormFor(card, asked)).ToList();
        var quotation = Quote(way, steps, rules);
        steps.Add(FurtherReadingStep.Of(rules, steps, card.Reading.IsEmpty ? SearchFor(way, rules) : card.Reading));
        return new(asked.Forum, rules.Of(way), [.. steps.Select(step => Cited(step, rules))])
        {
            IsGiven = card.IsGiven,
            Quotation = quotation,
        };
    }

    // Every body that may take the decision has its clause quoted, so that Apparat need not guess which does.
    private static ImmutableArray<CountedClause> Quote(PowerRow way, List<ProcedureStep> steps, RuleIndex rules)
    {
        var powers = rules.Book.Powers(way.Id).Prepend(way).SelectMany(power => rules.Of(power));
        var ofSteps = rules.Of(steps.SelectMany(step => step.Clauses)).ToList();
        var items = ofSteps.SelectMany(leadIn => rules.All.Where(item => item.Sentence.Sentence.LeadIn?.Id == leadIn.Sentence.Id));
        var sentences = WholeClause.WithCited(powers, rules).Union(ofSteps).Union(items).ToList();
        var figures = steps
            .Where(step => step is { Figures: [_, ..], Rule.Sources: [_, ..] })
            .ToLookup(step => step.Rule!.Sources[^1].Citation, step => step.Figures);
        return
        [
            .. ClauseQuoter.Together(sentences, rules).Select(words => new CountedClause(words, [.. figures[words.Citation].Distinct()])),
        ];
    }

    private static ImmutableArray<FurtherReading> SearchFor(PowerRow way, RuleIndex rules) =>
        [
            new(
                "another way to it",
                [
                    .. DecisionCard
                        .WaysIn(rules.Book)
                        .Where(other => other.Id == way.Id && other.Key.Body != way.Key.Body)
                        .SelectMany(other => other.Sources),
                ]
            ),
            new(
                "this decision",
                [
                    .. rules
                        .All.Where(p => !p.IsFragment && p.AboutMatter(Subject.Find(way.Id)) >= RuleSentence.Clearly)
                        .Select(p => p.Excerpt),
                ]
            ),
        ];

    private static MeetingForm FormFor(DecisionCard card, Inquiry asked)
    {
        var size = (asked.Forum == Forum.Board ? asked[NumberRole.Seats] : null) ?? asked[NumberRole.Members];
        return new(
            card.Meeting.Kind,
            card.Meeting.Body == (asked.Body ?? BodyIds.Members) ? new() { Members = size, Present = asked[NumberRole.Present] } : new(),
            [],
            MeetingPlanner.CanPlan(asked.MeetingDay) ? asked.MeetingDay : null
        );
    }

    // "#." is markup for the number of an item.
    private static ProcedureStep Cited(ProcedureStep step, RuleIndex rules)
    {
        ImmutableArray<Excerpt> clauses =
        [
            .. rules
                .Of(step.Clauses)
                .Distinct()
                .Select(p => new Excerpt(
                    p.Passage.Id,
                    new RuleCiter(rules).Cite(p),
                    p.Passage.Quote.Replace("#. ", "", StringComparison.Ordinal)
                )),
        ];
        var places = Writing.Capital(string.Join("; ", clauses.Select(clause => clause.Citation).Distinct()));
        return step with
        {
            Text = step.Due == StepTiming.Reading || clauses.IsEmpty ? step.Text : $"{step.Text} [{places}]",
            Clauses = clauses,
        };
    }
}
