namespace Apparat.ByLaws;

/// <summary>What a user confirms, as <c>ID[=WORDS][@CLAUSE]</c>: a rule, a line of the page, a name or a weak point.</summary>
/// <param name="Id">What it is about. A body or a kind of meeting may stand before the id of a rule.</param>
/// <param name="Words">The answer; null to take it as it stands.</param>
/// <param name="Clause">The number of its clause or some of its words; null to keep the clause.</param>
internal sealed record ConfirmedAnswerArgument(string Id, string? Words = null, string? Clause = null)
{
    /// <summary>The id of the body that meets, if that is neither the members nor the board.</summary>
    public string? Body { get; init; }

    /// <summary>The decision that is counted in the same breath. A new one with that name cannot have gone astray.</summary>
    public string? Decision { get; init; }

    private string? Name => Clause is null ? Words : $"{Words}@{Clause}";

    public static ConfirmedAnswerArgument Parse(string text)
    {
        var parts = text.Split('@', 2, StringSplitOptions.TrimEntries);
        var rule = parts[0].Split('=', 2, StringSplitOptions.TrimEntries);
        return new(rule[0], rule.ElementAtOrDefault(1), parts.ElementAtOrDefault(1));
    }

    /// <exception cref="ByLawException">There is no such question, answer or clause.</exception>
    public SavedAnswers AddTo(ByLawDocument byLaws, MeetingKind? meeting, CancellationToken cancel)
    {
        var document = byLaws.Reading;
        if (Id == TypedLink.Add && Clause is null && ChoiceMeant(byLaws, cancel) is { Rules: [var chosen] })
            return Parse(chosen).AddTo(byLaws, meeting, cancel);
        if (Id is TypedLink.Add or TypedLink.Delete)
            return new LinkConfirmer(document, byLaws.Index(cancel), cancel).Save(Name ?? "", isDeleted: Id == TypedLink.Delete);

        if (this is { Id: ChainAnswer.AllLikely, Words: null or SavedAnswer.Yes, Clause: null })
            return ClauseConfirmer.AcceptAll(document, cancel);
        if (ClauseConfirmer.For(document, Id, cancel) is { } onClause)
            return onClause.Save(Words, Clause is null ? [] : [.. byLaws.Index(cancel).At(Clause).Select(sentence => sentence.Excerpt)]);
        // "quorum=20; board quorum=5" gives two rules.
        if (Id != AnswersFile.TitleKey && Words?.Split('=', 2) is [var first, var second] && first.LastIndexOf(';') is > 0 and var end)
            return (this with { Id = first[(end + 1)..].Trim(), Words = second.Trim() }).AddTo(
                byLaws.Confirm(this with { Words = first[..end] }, meeting, cancel),
                meeting,
                cancel
            );
        if (this is { Id: DocumentChange.Id, Words: null or SavedAnswer.Yes, Clause: null })
            return document.Page.Saved.Versions.Accept();
        if (Id == AnswersFile.TitleKey)
            return document.Choices.Answers with { Title = Name is [_, ..] title ? title : null };
        // At a meeting, "proxies" is a deadline and "chair" may be an election.
        if (meeting is not null && !Id.AsSpan().ContainsAny('_', ':'))
            return SavedAnswersEditor.Row(document, AsRow(byLaws.Index(cancel), meeting).Read());
        if (AnswerRoles.Named.Contains(Id))
            return AddName(document);
        if (RuleQuestion.Find(Id) is { } question)
            return SavedAnswersEditor.Answer(document, Id, ReadAnswer(byLaws, document.Page[question], cancel));
        return !Id.Contains(':', StringComparison.Ordinal) && AsRow(byLaws.Index(cancel), meeting) is { IsRow: true } row
            ? SavedAnswersEditor.Row(document, row.Read())
            : AddVerdict(byLaws, cancel);
    }

    // "Yes", "no" and "nobody" answer the open question of the chain. Where that proposes an answer, it is the first choice.
    private ControlChoice? ChoiceMeant(ByLawDocument byLaws, CancellationToken cancel)
    {
        var word = Writing.Capital(Words?.TrimEnd('.').ToLowerInvariant() ?? "");
        if (word is not ("Yes" or "No" or "Nobody") || byLaws.Chain(cancel).Question is not { } question)
            return null;
        return word == "Yes" && question.IsProposal
            ? question.Choices[0]
            : question.Choices.FirstOrDefault(choice => choice.Label.Split(' ', ':')[0] == word);
    }

    private RowConfirmer AsRow(RuleIndex rules, MeetingKind? meeting) =>
        new(rules, Body is null ? rules.Decisions(meeting ?? MeetingKind.Annual) : rules.Book.Meeting(Body), new(Id, Words, Clause))
        {
            MayBeNew = Id == Decision,
        };

    private SavedAnswers AddName(DocumentRules document) =>
        Name is null
        || document.Page.NameChoices[Id].Contains(Name, StringComparer.Ordinal)
        || (Name.Length > 0 && document.Source.HasName(Name))
            ? SavedAnswersEditor.Name(document, Id, Name ?? document.Page.Names.Of(Id))
            : throw new ByLawException($"The document does not name \"{Name}\". Write the name as it stands there.");

    private SavedAnswers AddVerdict(ByLawDocument byLaws, CancellationToken cancel)
    {
        var review = byLaws.Review(cancel);
        var (open, verdict) = (review.Questions, Words?.ToLowerInvariant());
        var question = open.FirstOrDefault(q => q.Key.Equals(Id, StringComparison.OrdinalIgnoreCase));
        // An earlier release may have asked what is stated now, or no longer suspected.
        var isStated = review.WeakPoints.Any(point => point.Key.Equals(Id, StringComparison.OrdinalIgnoreCase));
        if (question is null && verdict == SavedAnswer.Yes && isStated)
            return byLaws.Reading.Choices.Answers;
        if (
            question is null
            && verdict == SavedAnswer.No
            && !isStated
            && SavedAnswersEditor.DenyUnasked(byLaws.Reading, byLaws.Draft.Scenario.Charter, Id) is { } denied
        )
            return denied;
        if (question is null)
            throw new ByLawException(
                $"There is no open question \"{Id}\". Use one of: {string.Join(", ", [.. open.Select(q => q.Key), .. AnswerRoles.Named, .. RuleQuestion.All.Select(q => q.Id)])}."
            );
        return verdict is SavedAnswer.Yes or SavedAnswer.No
            ? SavedAnswersEditor.Verdict(byLaws.Reading, question, verdict == SavedAnswer.Yes)
            : throw new ByLawException($"Answer {Id} with =yes or =no. {question.Question}");
    }

    private PageAnswer ReadAnswer(ByLawDocument byLaws, PageFact fact, CancellationToken cancel)
    {
        if (this is { Words: null, Clause: null })
            return fact.IsGiven ? fact.Answer : GuessIfSimple(byLaws.Index(cancel), fact);
        var words = Words ?? fact.Answer.Row?.Words ?? fact.Answer.Value.Text;
        var given = AnswerParser.Read(
            fact.Question,
            words,
            Clause is null ? fact.Answer.Passages : FindSentences(byLaws.Index(cancel), fact, Clause),
            byLaws.Reading.Page.Saved.Context,
            Clause
        )
            ?? throw new ByLawException(
                $"\"{words}\" is no answer for {Id}. Write {AnswerParser.FormOf(fact.Question)}{AnswerParser.OrInWords(fact.Question)}."
            );
        if (Clause is not null || given is { Value.IsSilent: true } or { Row.Sources: [_, ..] })
            return given;
        var offered = fact.Choices.Concat(fact.Others)
            .FirstOrDefault(one => given.Row is null && one.Value == given.Value && !one.Passages.IsEmpty)
            ?? throw new ByLawException(
                $"Which clause says so? Add its number or some of its words after @, as in {Id}={words}@{fact.Passages.FirstOrDefault()?.Id ?? "4.2"}"
            );
        return offered.Row is null ? offered : given;
    }

    // The page shows no guess, so its name alone confirms only what a simple clause plainly has.
    private PageAnswer GuessIfSimple(RuleIndex rules, PageFact fact)
    {
        if (fact.Answer.Value.IsSilent)
            throw new ByLawException(
                $"Nothing was saved. {fact.Question.Text} Write {Id}=ANSWER@CLAUSE, with {AnswerParser.FormOf(fact.Question)}. If your rules do not say:"
            )
            {
                Choices = [new("The rules are silent on this", $"{Id}={CanonicalAnswer.Silent.Text}")],
            };
        if (RuleKey.Of(fact.Question) is { } key && rules.Book.Meeting(key.Body, key.Case) is var meeting)
        {
            if (meeting.Find(key.Id) is { IsInherited: false } and ({ HasFigure: true } or { Candidates: not [] }) and var rule)
                RuleFormFiller.RequireSimple(rules, meeting, rule, $"{key}");
        }
        return fact.Answer;
    }

    // A number may stand for several sentences; the one that the reader finds likeliest decides.
    private static ImmutableArray<Passage> FindSentences(RuleIndex rules, PageFact fact, string place)
    {
        var sentences = rules.At(place);
        var passages = sentences.ConvertAll(sentence => sentence.Passage);
        return sentences[0].Sentence.Number == place ? [fact.Passages.Intersect(passages).FirstOrDefault(passages[0])] : [.. passages];
    }
}
