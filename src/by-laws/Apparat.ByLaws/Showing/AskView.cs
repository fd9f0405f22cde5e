namespace Apparat.ByLaws;

/// <summary>A common question without any wording.</summary>
/// <param name="Kind">What is asked.</param>
/// <param name="Forum">Who meets.</param>
/// <param name="Numbers">The fields that are filled in.</param>
/// <param name="Matter">What is decided: see <see cref="FigureQuery.Matter"/>.</param>
/// <param name="Occasion">"annual" or "special".</param>
/// <param name="Sent">The day on which notice was given.</param>
/// <param name="Meeting">The day of the meeting.</param>
internal sealed record AskForm(
    InquiryKind Kind,
    Forum Forum,
    FormNumber[] Numbers,
    string? Matter = null,
    string? Occasion = null,
    DateOnly? Sent = null,
    DateOnly? Meeting = null
)
{
    public RuleAnswer PutTo(ByLawDocument byLaws, CancellationToken cancel) => byLaws.Ask(ToInquiry(), cancel);

    public Inquiry ToInquiry()
    {
        if (Array.Exists(Numbers, number => number.Value is < 0 or > Inquiry.MostPeople))
            throw new ByLawException($"Each number must be from 0 to {Inquiry.MostPeople}.");
        if (Sent is not null && !(Sent <= Meeting))
            throw new ByLawException("Give a day of the meeting that is not before the day of the notice.");
        var counts = Numbers.ToImmutableSortedDictionary(number => number.What, number => number.Value);
        return Inquiry.About(Kind, Forum, Subject.Find(Matter), Subject.Find(Occasion)) with
        {
            Counts = counts,
            MeetingDay = Meeting,
            Notice = Meeting?.DayNumber - Sent?.DayNumber is { } days ? new(days, DayKind.Plain) : null,
            WantsNumber = Kind switch
            {
                InquiryKind.Quorum => !counts.ContainsKey(NumberRole.Present),
                InquiryKind.Vote => !counts.ContainsKey(NumberRole.For),
                InquiryKind.Signatures => !counts.ContainsKey(NumberRole.Signed),
                _ => Sent is null,
            },
        };
    }
}

internal sealed record FormNumber(NumberRole What, int Value);

/// <summary>What people are shown of a <see cref="RuleAnswer"/>, in the terminal and on the site.</summary>
internal sealed record AskView(
    string Text,
    string Understood,
    string[] Arithmetic,
    StepView[] Steps,
    RuleChoiceView[] Choices,
    QuotedClause[] Deciding,
    OpenTopic[] Topics,
    string FurtherTitle,
    QuotedClause[] Further,
    string[] Law,
    string[] Caveats,
    MeetingForm? Form
)
{
    public static AskView Of(RuleAnswer answer)
    {
        var (deciding, title, further) = answer switch
        {
            { IsOpen: true } or { Steps: not [] } => (ImmutableArray<Excerpt>.Empty, "", ImmutableArray<Excerpt>.Empty),
            { Basis: [], NotCounted: [] } => (
                answer.Clauses[..answer.Deciding],
                answer.Deciding > 0 ? "Related passages" : "Closest passages",
                answer.Clauses[answer.Deciding..]
            ),
            { MeetsRule: true } => (answer.Basis, "Apparat has not counted this, which may ask for more", answer.NotCounted),
            _ => (answer.Basis, "Apparat has not counted this", answer.NotCounted),
        };
        return new(
            answer.IsOpen ? "" : answer.Text,
            answer.Steps.IsEmpty ? answer.Understood : "",
            answer.IsOpen || answer.RepeatsTheSum ? [] : [.. answer.Arithmetic],
            StepsOf(answer),
            ChoicesOf(answer),
            [.. deciding.Select(Quoted)],
            [.. answer.Topics],
            title,
            [.. further.Select(Quoted)],
            [.. answer.Law],
            [.. answer.Caveats],
            answer.Form
        );
    }

    public static StepView[] StepsOf(RuleAnswer answer) =>
        [.. answer.Steps.Select(step => new StepView(step.Text, [.. step.Clauses.Select(Quoted)], step.Due == StepTiming.Reading))];

    public static RuleChoiceView[] ChoicesOf(RuleAnswer answer) =>
        [.. answer.Choices.Select(choice => new RuleChoiceView(choice.Id, choice.Text))];

    private static QuotedClause Quoted(Excerpt clause) => new(clause.Id, Writing.Capital(clause.Citation), clause.Quote, IsVerbatim: true);
}

internal sealed record RuleChoiceView(string Id, string Text);

internal sealed record StepView(string Text, QuotedClause[] Clauses, bool IsReading);
