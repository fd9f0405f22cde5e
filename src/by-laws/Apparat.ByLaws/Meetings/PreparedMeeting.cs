namespace Apparat.ByLaws;

/// <summary>One kind of meeting under some by-laws, ready for any form. It holds only values, so it can be stored.</summary>
/// <param name="FileName">That of the document.</param>
/// <param name="Notices">What to tell the user of how the document was read.</param>
/// <param name="UsesImport">Whether the choices of an earlier import went into it.</param>
/// <param name="SavedSize">How many members or seats the user gave earlier, if any.</param>
/// <param name="Rules">Its deadlines, quorum and decisions.</param>
internal sealed record PreparedMeeting(string FileName, string[] Notices, bool UsesImport, int? SavedSize, ResolvedMeetingRules Rules)
{
    /// <summary>The name of the body, if it was chosen by its name.</summary>
    public string? BodyName { get; init; }

    /// <summary>Its id then.</summary>
    public string? BodyId => BodyName is null ? null : Rules.Body;

    /// <inheritdoc cref="MeetingView.Change"/>
    public DocumentChange? Change { get; init; }

    /// <summary>A short code of the words of the document, by which a meeting knows that they were amended.</summary>
    public string TextCode { get; init; } = "";

    /// <summary>Whether the document speaks of "Ron" and of re-opening nominations, so that Ron on a ballot is no person.</summary>
    public bool ReopensNominations { get; init; }

    /// <summary>For the rules of an earlier day, a sentence on each that is another today.</summary>
    public string[] ChangedSince { get; init; } = [];

    /// <summary>The meeting with what it must know of the words of its document.</summary>
    public PreparedMeeting Under(Document document)
    {
        var text = string.Join('\n', document.Sentences.Select(sentence => sentence.Text));
        return this with
        {
            TextCode = MeetingFields.CodeOf(text),
            ReopensNominations =
                text.Replace("-", "").Contains("reopen nomination", StringComparison.OrdinalIgnoreCase)
                && ItemReader.Match(text, @"\bron\b").Success,
        };
    }

    /// <summary>The meeting with any change of the document. A meeting shows that itself, and not among its notices.</summary>
    public PreparedMeeting After(SavedVersions versions) =>
        versions.Change is { } change ? this with { Change = change, Notices = [.. Notices.Except([$"{change}"])] } : this;

    /// <summary>For a vote that left nothing open on its day. Words that were amended or found since then raise no question about it.</summary>
    public PreparedMeeting WithoutLaterQuestions(string decision, bool hasAnswers) =>
        Rules.Find(decision) switch
        {
            { IsOfEarlierDay: true } kept => this with { Rules = Rules.With(Unreserved(kept)) },
            { } same when !hasAnswers => this with
            {
                Rules = Rules.With(
                    same with
                    {
                        OtherLimits = [],
                        Reservations = same.Reservations.RemoveAll(open => open.OnlyWith is not null),
                    }
                ),
            },
            _ => this,
        };

    /// <summary>For one motion. As ordinary business, it is asked only about the limits that its words leave possible.</summary>
    public PreparedMeeting For(MotionSubject motion)
    {
        if (motion.NamesNoSubject)
            return this;
        var ordinary = Rules.Find(RuleIds.Ordinary)!;
        var limits = ordinary
            .OtherLimits.Except(ordinary.LimitsOnSomeMotions)
            .Concat(ordinary.LimitsOnSomeMotions.Where(motion.MayFallUnder));
        return this with { Rules = Rules.With(ordinary with { OtherLimits = [.. limits] }) };
    }

    /// <exception cref="ByLawException">The day, the decision or the numbers cannot be right.</exception>
    public MeetingView WorkOut(MeetingForm form)
    {
        var meeting = PlannerFor(form).WorkOut() with { Change = Change };
        return BodyName is null ? meeting : meeting with { Name = $"{BodyName} meeting" };
    }

    /// <summary>Only the count of a form whose numbers fit, if the majority of its decision is the one that holds.</summary>
    public CountView Count(MeetingForm form) =>
        PlannerFor(form).Count(Rules.WithEach(Gate.WithoutGuess).Complete(Gate.WithoutGuess(Unreserved(Rules.FindAny(form.Decision!)!))));

    /// <summary>A form that counts people and leaves out how many there are takes the saved size.</summary>
    public MeetingForm WithSavedSize(MeetingForm form)
    {
        var needsSize = form.Tally is { Members: null } and not { Present: null, Signed: null, Yes: null, Candidates: [] };
        if (!needsSize || SavedSize is not { } size)
            return form;
        var tally = form.Tally with { Members = size - form.Tally.Vacancies };
        // More may have joined since.
        return tally.FindContradiction() is null ? form with { Tally = tally } : form;
    }

    private MeetingPlanner PlannerFor(MeetingForm form) =>
        new(
            (form.Motion is { } words ? For(new(words)) : this).Rules.WithEach(Gate.WithoutGuess),
            WithSavedSize(form with { Tally = ReopensNominations ? WithRon(form.Tally) : form.Tally, AsksConditions = true })
        );

    private static RuleRow Unreserved(RuleRow majority) => majority with { Reservations = [], Unassigned = [], OtherLimits = [] };

    private static MeetingTally WithRon(MeetingTally tally) =>
        tally with
        {
            Candidates = [.. tally.Candidates.Select(one => one.Name is "Ron" or "ron" ? one with { Name = "RON" } : one)],
        };
}
