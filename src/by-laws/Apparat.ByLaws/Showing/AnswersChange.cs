namespace Apparat.ByLaws;

/// <summary>The file as <c>apparat rules</c> saves it, and what to say of the parts of a reply that were left out.</summary>
internal sealed record SavedAnswersFileView(string File, string[] Refused)
{
    /// <summary>What must be chosen before the change can be made; the file is then as it was.</summary>
    public RuleMenu? Question { get; init; }
}

internal sealed record RuleMenu(string Text, RuleMenuItem[] Choices);

internal sealed record RuleMenuItem(string Label, GivenRule Rule);

/// <summary>A change to the saved answers. Exactly one property is set.</summary>
internal sealed record AnswersChange
{
    /// <summary>Who is who, in the order of <see cref="AnswerRoles.Named"/>.</summary>
    public string[]? Names { get; init; }

    public GivenAnswer? Answer { get; init; }

    public GivenVerdict? Verdict { get; init; }

    public GivenRule? Rule { get; init; }

    /// <summary>Several rows as <c>--confirm</c> takes them.</summary>
    public string[]? Rows { get; init; }

    /// <summary>The id of a question whose confirmed answer is taken back.</summary>
    public string? Forget { get; init; }

    /// <summary>Leaves out the answers that would hide a change from a comparison.</summary>
    public bool? ForComparison { get; init; }

    /// <summary>A file of answers, which replaces the present ones.</summary>
    public GivenAnswersFile? File { get; init; }

    /// <summary>The reply of a language model.</summary>
    public string? Reply { get; init; }

    /// <summary>For a caller that keeps the file itself, and may have the review already.</summary>
    public SavedAnswersFileView ToFile(ByLawDocument byLaws, Func<ByLawReview> review, CancellationToken cancel)
    {
        try
        {
            var (answers, remarks) = Apply(byLaws, review, cancel);
            return new(AnswersFile.Write(answers), [.. remarks]);
        }
        catch (ByLawException question) when (question.Choices is not [])
        {
            var items =
                from choice in question.Choices
                let rule = ConfirmedAnswerArgument.Parse(choice.Rule)
                select new RuleMenuItem(Writing.Capital(choice.Label), new(Rule?.Kind, rule.Id, rule.Words, rule.Clause));
            return new(byLaws.Answers, []) { Question = new(question.Message, [.. items]) };
        }
    }

    private (SavedAnswers Answers, ImmutableArray<string> Remarks) Apply(
        ByLawDocument byLaws,
        Func<ByLawReview> review,
        CancellationToken cancel
    )
    {
        var (document, saved) = (byLaws.Reading, byLaws.Reading.Choices.Answers);
        if (Reply is not null)
            return ModelReplyImporter.Take(document.Source, saved, Reply, model: "", cancel);
        var changed = this switch
        {
            { Names: [_, _, _] names } => saved with
            {
                Names = AnswerRoles.Named.Zip(names).ToImmutableDictionary(role => role.First, role => Named(document, role.Second)),
                SuggestedNames = null,
            },
            { Answer: { } given } => SavedAnswersEditor.Answer(document, given.Id, given.In(document)),
            { Verdict: { } given } => SavedAnswersEditor.Verdict(document, given.Among(review()), given.IsThere),
            { Rule: { } given } => new ConfirmedAnswerArgument(given.Id, given.Words, given.Clause).AddTo(byLaws, given.Kind, cancel),
            { Rows: { } rows } => rows.Aggregate(byLaws, (sofar, row) => sofar.Confirm(row, cancel: cancel)).Reading.Choices.Answers,
            { Forget: { } id } => saved.Without(document.Page[id].Question),
            { ForComparison: true } => document.Page.Saved.Versions.WithoutOutdated(),
            { File: { } file } => AnswersFile.Read(file.Name, file.Bytes),
            _ => saved,
        };
        return (changed, []);
    }

    private static string Named(DocumentRules document, string typed) =>
        typed.Trim() is [_, ..] name
        && (document.Page.NameChoices.Values.Any(names => names.Contains(name)) || document.Source.HasName(name))
            ? name
            : throw new ByLawException($"The document does not name “{typed}”. Write the name as it stands there.");
}

internal sealed record GivenAnswersFile(string Name, byte[] Bytes);

/// <summary>A <see cref="ConfirmedAnswerArgument"/>, with the meeting whose rule it is, if any.</summary>
internal sealed record GivenRule(MeetingKind? Kind, string Id, string? Words = null, string? Clause = null);

/// <summary>An answer to a question of the page, with the ids of the sentences that give it.</summary>
internal sealed record GivenAnswer(string Id, string Answer, string[] Sentences)
{
    public PageAnswer In(DocumentRules document)
    {
        var question = document.Page[Id].Question;
        var answer = AnswerParser.Read(
            question,
            Answer,
            [.. Sentences.Select(new PassageIndex(document.Source).WithId).OfType<Passage>()],
            document.Page.Saved.Context,
            Sentences.FirstOrDefault()
        )
            ?? throw new ByLawException(
                $"Apparat cannot use “{Answer}” here. It needs this: {AnswerForm.Of(question, document.Page.Names).Figure}."
            );
        if (answer.Row is { Sources: [_, ..] })
            return answer;
        return answer.Value.IsSilent || !answer.Passages.IsEmpty
            ? document
                .Page[Id]
                .Choices.FirstOrDefault(shown => shown.Value == answer.Value && shown.Passages.SequenceEqual(answer.Passages), answer)
            : throw new ByLawException("Choose the clause that says so. A note or a comment does not count as one.");
    }
}

/// <summary>Whether the weak point behind the question with this key is there.</summary>
internal sealed record GivenVerdict(string Key, bool IsThere)
{
    public WeakPoint Among(ByLawReview review) =>
        review.Questions.FirstOrDefault(open => open.Key == Key) ?? throw new ByLawException("This question is no longer open.");
}
