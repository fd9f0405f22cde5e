namespace Apparat.History;

/// <summary>
/// What a teacher would ask of an essay: two questions on its points, and one on its judgement. An argument can be put in any words, so
/// no step says that something is wrong or missing.
/// </summary>
internal sealed class EssayAdviceWriter(
    EssayStructure essay,
    ImmutableArray<CauseTreatmentInEssay> causes,
    List<RecordedDefeatOfRivals> defeats,
    FactFinder finder
)
{
    private const int MostOnPoints = 2;
    private const int WordsOfOpening = 8;

    private static readonly string[] Starting = AnalysedEssaySentence.Phrases("after,since,from");

    private static readonly string[] AskingWhy = AnalysedEssaySentence.Phrases("why");

    private string Winner => finder.Holder?.Title ?? "the winner";

    private bool IsUndated =>
        !essay.Body.SelectMany(l => l.Years).Any(year => year >= finder.Period.From.Year && year <= finder.Period.Until.Year);

    // A title that names some rivals asks only about them, and one that ends early only about those who had fallen by then.
    private List<RecordedDefeatOfRivals> Asked =>
        field ??=
            defeats.FindAll(d => essay.Title.Exists(d.IsNamedIn)) is [_, ..] named ? named
            : defeats.FindAll(d => essay.Title.Where(l => !l.Says(Starting)).SelectMany(l => l.Years).Any(year => d.Year <= year + 1))
                is [_, ..] early
                ? early
            : defeats;

    // Further causes and rivals belong only in an answer on the whole struggle. Its first stage often stands for that.
    private bool IsOnWholeStruggle =>
        !essay.IsNarrow
        && !essay.Title.Exists(l =>
            defeats.Skip(1).Any(d => d.IsNamedIn(l)) || l.Read.Tokens.Exists(t => t.Name?.Kind is "faction" or "alliance")
        )
        && (essay.TestsAView || !essay.Title.Exists(l => l.Says(AskingWhy) && causes.Any(c => c.Mentions.Contains(l) && c.HasProperName)));

    public ImmutableArray<string> All()
    {
        string?[] questions =
        [
            KeepToPeriod(),
            IsOnWholeStruggle ? NameMainCause() : null,
            AskForEvidence() ?? AskForDates(),
            IsOnWholeStruggle ? AskForRivals() ?? AskForCause() : null,
        ];
        return [.. questions.OfType<string>().Take(MostOnPoints).Concat(causes.IsEmpty ? [] : [Conclude()])];
    }

    // One look ahead does no harm, and neither do those of a text that knows its years.
    private string? KeepToPeriod() =>
        IsUndated
        && !essay.Title.Exists(IsLater)
        && essay.Points.Where(p => !causes.Any(c => c.WeightIn(p) > 2)).SelectMany(p => p.Where(IsLater).Take(1)).ToList()
            is [var first, _, ..]
            ? $"Does each point help to explain how {Winner} had won by {finder.Period.Until:yyyy}? Try that question on {Quote(first, 2 * WordsOfOpening)}."
            : null;

    private bool IsLater(AnalysedEssaySentence line) =>
        line.Years.Any(year => year > finder.Period.Until.Year)
        || (line.Marked.ToCompare is [_, ..] facts && facts.All(fact => fact.When?.From > finder.Period.Until));

    private string? NameMainCause() =>
        causes is [{ HasProperName: true, Mentions: [] } main, ..]
            ? $"Where do you show {main.Phrase} at work? {main.Cause.Prompt}".TrimEnd()
            : null;

    private string? AskForDates() =>
        !IsUndated ? null
        : causes.FirstOrDefault(c => c is { Mentions: [_, ..], Material.Evidence: [_, ..] }) is { } cause
            ? $"Which dated fact proves each of your points? Here is one on {PhraseOf(cause)}: {Say(cause.Material.Evidence[0])}"
        : "Which dated fact proves each of your points?";

    private string? AskForEvidence() =>
        (
            from paragraph in essay.Points
            where !essay.IsStory && !paragraph.Exists(l => l.HasFigure)
            from cause in RankIn(paragraph).Take(1)
            where cause.WeightIn(paragraph) > 2 && paragraph.Take(2).Any(cause.Traces.Contains)
            from fact in Offer(cause, paragraph).Take(1)
            orderby causes.IndexOf(cause)
            select $"Which dated fact best proves the paragraph that begins {Quote(paragraph[0], WordsOfOpening)}? Here is one: {fact}"
        ).FirstOrDefault();

    private string? AskForRivals() =>
        Asked.FindAll(d => !essay.Body.Exists(d.IsNamedIn)) is [.., var last] untold
            ? $"Does your argument also explain the defeat of {string.Join(", then of ", untold.Select(d => d.Rivals))}? A date to use: {last.Fact}"
            : null;

    // The table has the weightiest causes first. Without hints, nothing shows that a cause is absent.
    private string? AskForCause() =>
        causes
            .Skip(NameMainCause() is null ? 0 : 1)
            .FirstOrDefault(c => c.Cause is { Hints: [_, ..], Prompt: [_, ..] } && c.WeightIn(essay.Body) == 0)
            is { } cause
            ? $"What part does your answer give to {PhraseOf(cause)}? {cause.Cause.Prompt}"
            : null;

    private string Conclude()
    {
        if (essay.AreNotes)
            return $"Take each reason in turn: could {Winner} have won without it? Which dated event best shows your answer?";
        var relied = causes
            .Where(c => c.Cause.Objection.Length > 0 && c.Mentions.Count > 0 && c.WeightIn(essay.Body) > 3)
            .MinBy(c => !essay.Conclusion.TakeLast(2).Any(c.Traces.Contains));
        if (essay is { HasJudgement: true, HasEvidence: true } && relied is not null && IsOnWholeStruggle)
            return $"Can you take your argument on {PhraseOf(relied)} one step further? {relied.Cause.Objection}";
        if (essay is { HasVerdict: true, HasEvidence: true })
            return "What is the strongest argument against your conclusion? Which piece of evidence answers it?";
        if ((essay.HasVerdict && !essay.IsOneBlock) || !IsOnWholeStruggle)
            return "Which one event best supports your answer to the question, and how does it?";
        var answer = essay.TestsAView
            ? "Does your ending say how far you agree, and why?"
            : "Does your ending say which reason mattered most, and why?";
        if (essay.IsOneBlock || essay.IsStory)
            return $"Does each reason have its own paragraph, which says how it helped {Winner} to win? {answer}";

        return
            RankIn(essay.Title)
                .Union(RankIn(essay.Body))
                .Where(c => c.Use != CauseUse.Omitted || c.Mentions.Exists(l => l.IsTitle))
                .ToList()
                is [var one, var other, ..]
            ? $"How do you weigh {PhraseOf(one)} against {PhraseOf(other)}: could {Winner} have won with only one of the two? {answer}"
            : $"Without which of your reasons would {Winner} have lost? {answer}";
    }

    private IEnumerable<CauseTreatmentInEssay> RankIn(List<AnalysedEssaySentence> lines) =>
        causes.Where(cause => cause.WeightIn(lines) > 0).OrderByDescending(cause => cause.WeightIn(lines));

    private string PhraseOf(CauseTreatmentInEssay cause) =>
        Asked is [var only] ? cause.Phrase.Replace($"{Winner}'s rivals", only.Rivals, StringComparison.Ordinal) : cause.Phrase;

    // A fact must share a named thing, or about half of its words, with the paragraph. One whose figure the writer has is used up.
    private IEnumerable<string> Offer(CauseTreatmentInEssay cause, List<AnalysedEssaySentence> paragraph) =>
        from fact in cause.Material.Evidence.Select(Say).Concat(cause.Fact is { } own ? [ClaimPhrases.InASentence(own)] : [])
        let words = finder
            .Lexer.Read(fact)
            .FindAll(t => t is { IsContent: true, IsPossessive: false, Time: null } && t.Name?.Title != Winner)
        where !words.Exists(t => t.Number > 99 && Has(essay.Body, t))
        let shared = words.FindAll(t => !t.IsPerson && Has(paragraph, t))
        where
            (shared.Count > 1 && 2 * shared.Count >= words.Count(t => t.Kind != TokenKind.Number) - 1)
            || shared.Exists(t => t.Name is { IsOffice: false })
        orderby shared.Count / (double)words.Count descending
        select fact;

    private static string Say(CardFact fact) => $"{fact.Text.TrimEnd('.')} ({ClaimPhrases.When(fact.When)}).";

    private static bool Has(List<AnalysedEssaySentence> lines, SentenceToken word) =>
        lines.Exists(l => l.Read.Tokens.Exists(t => t.Lower == word.Lower || t.Keys.Intersect(word.Keys).Any()));

    private static string Quote(AnalysedEssaySentence line, int mostWords) => EssaySentenceSplitter.Quoted(line.Marked.Text, mostWords);
}
