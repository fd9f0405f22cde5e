namespace Apparat.ByLaws;

/// <summary>A document with its review, as the page draws it.</summary>
internal sealed record CheckView(
    string Title,
    string[] Alerts,
    RulesView Rules,
    ChainView Chain,
    string Opening,
    string NoPoint,
    SeatingView? Seats,
    bool IsReadByModel,
    ReviewPointView[] Points,
    ReviewPointView[] OtherModelPoints,
    string Rest,
    FindingView[] Findings,
    QuestionView[] Questions,
    string CommonGaps,
    string[] Basis,
    string[] Notices,
    string NoLegalAdvice,
    string Version,
    ClauseView[] Clauses,
    SettingsView Settings,
    ControlView? Control,
    InterviewView Interview
)
{
    /// <summary>Null for whole by-laws.</summary>
    public SketchView? Sketch { get; init; }

    /// <param name="draft">The document.</param>
    /// <param name="scenario">Its scenario, with any motions that are being tried.</param>
    /// <param name="source">The document after those motions.</param>
    /// <param name="review">The review of that scenario.</param>
    /// <param name="clauses">Its paragraphs.</param>
    public static CheckView Of(
        ScenarioDraft draft,
        Scenario scenario,
        ReviewSource source,
        ByLawReview review,
        ClauseView[] clauses,
        CancellationToken cancel
    )
    {
        var chain = review.Chain ?? source.Chain([], cancel)!;
        var ring = ChainView.Of(chain, new PassageIndex(draft.Source).SectionOf) with
        {
            Mended = MendedChain.Of(chain, source, cancel),
            CanBePlayed = GameMatchesRing(chain, scenario, cancel),
        };
        var sketch = SketchView.Of(draft, review, cancel);
        return Of(draft, scenario, sketch is null ? review : SketchView.WithoutGaps(review), ring, clauses, cancel) with
        {
            Sketch = sketch,
        };
    }

    /// <summary>Whether a game on a drafted scenario plays the ring that is shown, with a player in its office.</summary>
    private static bool GameMatchesRing(ChainAnswer chain, Scenario scenario, CancellationToken cancel)
    {
        if (chain.Years is not { } years || PlayedRules.MainBody(scenario.Charter) is not { } body)
            return false;
        var drafted = new DraftedChain(scenario, chain, cancel);
        var seatsHolder =
            years.Holder is null || (PlayedRules.OfficeOf(scenario.Charter, body) is { } office && drafted.Find(years.Holder) == office.Id);
        return seatsHolder && drafted.Find(years.Body) == body.Id && drafted.IsTheSame;
    }

    private static CheckView Of(
        ScenarioDraft draft,
        Scenario scenario,
        ByLawReview review,
        ChainView chain,
        ClauseView[] clauses,
        CancellationToken cancel
    ) =>
        new(
            review.Title,
            [
                .. review
                    .Alerts.Except(draft.Page.Notices)
                    .Select(alert =>
                        alert.Replace(
                            "with: apparat rules",
                            "under “Questions for you”, in the rest of the review.",
                            StringComparison.Ordinal
                        )
                    ),
            ],
            RulesView.Of(draft),
            chain,
            review.Opening,
            review.NoPoint,
            review.Seats is { } seats ? new([.. seats.Drawn], seats.Words, seats.Question, [.. seats.Clauses], seats.Certainty) : null,
            review.IsReadByModel,
            [.. review.Top.Select(ReviewPointView.Of)],
            [
                .. review
                    .ModelPoints.ExceptBy(review.Top.Select(point => point.Statement), point => point.Statement)
                    .Select(ReviewPointView.Of),
            ],
            review.Rest,
            [.. review.WeakPoints.Select(FindingView.Of)],
            [.. review.Questions.DistinctBy(open => open.Key).Select(open => new QuestionView(open.Key, open.Question))],
            review.CommonFindings.Aggregate(review.CommonGaps, (text, gap) => text.Replace($" [{gap.Rule.Id}]", "")),
            [.. review.Basis],
            [.. draft.Notices.Except(draft.Scenario.Unread).Except(draft.Page.Notices)],
            ByLawReview.NoLegalAdvice,
            ProgramVersion.Line,
            clauses,
            SettingsView.Of(draft, new(scenario, draft.ReviewSource, cancel)),
            ControlView.Of(review.Control),
            InterviewView.Of(draft, review, cancel)
        );
}

/// <summary>The questions that the weak points turn on, and those that the routes to control need.</summary>
internal sealed record InterviewView(ControlQuestion[] Review, ControlQuestion[] Control)
{
    // A likely point has its own buttons for yes and no.
    public static InterviewView Of(ScenarioDraft draft, ByLawReview review, CancellationToken cancel) =>
        new(
            [.. new ReviewQuestions(draft, review, cancel).Ask().ExceptBy(review.Top.Select(point => point.Key), question => question.Id)],
            DocumentControl.TryStudy(draft.Reading, cancel) is { Missing: [_, ..] } open
                ? [.. DocumentControl.Answer(draft.Reading, open).Questions]
                : []
        );
}

/// <summary>A <see cref="BoardSeating"/> with the shares to draw.</summary>
internal sealed record SeatingView(SeatShare[] Shares, string Words, string Question, QuotedClause[] Clauses, string Certainty);

/// <summary>A <see cref="WeakPoint"/> in brief, with its story. It is open while it rests on a guess that a person can accept or dismiss.</summary>
internal sealed record ReviewPointView(string Key, string Statement, QuotedClause[] Clauses, bool IsOpen, string Fix, StoryStep[] Steps)
{
    public static ReviewPointView Of(WeakPoint point) =>
        new(
            point.Key,
            point.Statement,
            [.. point.ClausesInBrief],
            point.Check.Length > 0,
            point.IsInOpening ? "" : point.Fix,
            [.. point.Steps]
        );
}

/// <summary>A <see cref="WeakPoint"/> without the linter's workings.</summary>
internal sealed record FindingView(
    string Key,
    Severity Severity,
    string Level,
    string Title,
    StoryStep[] Steps,
    QuotedClause[] Clauses,
    FindingDetailView[] Details,
    bool CanFix
)
{
    public static FindingView Of(WeakPoint point) =>
        new(
            point.Key,
            point.Severity,
            point.Level,
            point.Statement,
            [.. point.Steps],
            [.. point.Clauses],
            [.. point.Details.Select(d => new FindingDetailView(d.Label, d.Text))],
            CanFix: !point.LacksWording
        );
}

internal sealed record FindingDetailView(string Label, string Text);

/// <summary>The motions against a finding, or why there is none.</summary>
internal sealed record MotionsView(MotionView[] Drafted, string WhyNone)
{
    /// <summary>Whether the cure of the circle answers the finding, so that the page should open its worksheet.</summary>
    public bool IsCured { get; init; }
}

/// <summary>A <see cref="DraftMotion"/>. The page sends it back among its choices to try it.</summary>
internal sealed record MotionView(string Wording, string[] Changes, string Needs, string Blockers, string Text)
{
    /// <summary>Absent from the choices that earlier versions saved.</summary>
    public AmendedClause[]? Clauses { get; init; }

    /// <summary>What stands above those clauses. Absent likewise.</summary>
    public string? Preamble { get; init; }

    /// <summary>The clauses to read, a line for each. Absent likewise.</summary>
    public string? AlsoRead { get; init; }

    /// <summary>What it takes to pass, step by step. Absent likewise.</summary>
    public string[]? Steps { get; init; }

    /// <summary>Its <see cref="DraftMotion.Safeguard"/>. Absent likewise.</summary>
    public string? Safeguard { get; init; }

    /// <summary>The routes to control that it moves. Absent likewise.</summary>
    public string? Routes { get; init; }

    public static MotionView Of(DraftMotion motion, ByLawReview review, WeakPoint point) =>
        new(motion.Wording, [.. motion.Changes], motion.Needs, motion.Blockers, motion.Paper(review.Title, point))
        {
            Clauses = [.. motion.Redline],
            Preamble = motion.Preamble,
            Safeguard = motion.Safeguard,
            Routes = motion.Routes,
            Steps = motion.Steps[^1].Instead.IsEmpty ? [.. motion.Steps.Where(step => !step.IsReading).Select(step => step.Text)] : [],
            AlsoRead = motion.Steps[^1] is { Instead: [_, ..] clauses }
                ? string.Join('\n', clauses)
                : motion.Steps.FirstOrDefault(step => step.IsReading)?.Text,
        };
}
