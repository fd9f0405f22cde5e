namespace Apparat.Studies;

/// <summary>
/// What a teacher would ask of an essay: the two most pressing repairs, and then a judgement. An argument can be put in any words, so
/// a cause is asked for only if the text has no trace of it.
/// </summary>
internal sealed class EssayAdviceWriter(
    EssayStructure essay,
    ImmutableArray<CauseTreatmentInEssay> causes,
    List<RecordedDefeatOfRivals> defeats,
    ClauseFactChecker finder
)
{
    private const int MostRepairs = 2;
    private const int WordsOfSentence = 50;
    private const int WordsOfOpening = 8;

    private static readonly string[] Starting = AnalysedEssaySentence.Phrases("after,since,from");

    private static readonly string[] AskingWhy = AnalysedEssaySentence.Phrases("why");

    private static readonly string[] Hedging = AnalysedEssaySentence.Phrases(
        "claim,some say,some people,some argue,some think,some believe,some feel,some would,historian,according,allegedly,supposedly,apparently,may have,might,possibly,probably,perhaps,maintain,is said,whether,suggest,could say,be argued"
    );

    private string Winner => finder.Holder?.Title ?? "the winner";

    private bool IsUndated =>
        !essay
            .Body.Where(l => l.IsEvidence)
            .SelectMany(l => l.Years)
            .Any(year => year >= finder.Period.From.Year && year <= finder.Period.Until.Year);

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
        string?[] repairs =
        [
            .. Correct(),
            KeepToPeriod(),
            IsOnWholeStruggle ? NameMainCause() : null,
            AskForEvidence() ?? AskForDates(),
            IsOnWholeStruggle ? AskForRivals() ?? AskForCause() : null,
            Attribute(),
        ];
        return [.. repairs.OfType<string>().Take(MostRepairs).Concat(causes.IsEmpty ? [] : [Conclude()])];
    }

    // A text with one error mostly has more than Apparat finds.
    private IEnumerable<string> Correct()
    {
        var errors = essay.Lines.FindAll(l => l.Marked.Mark == SentenceMark.Contradicted);
        var rest =
            $" Then {(errors.Count > MostRepairs ? "correct the rest marked ✗, and " : "")}check your other facts against your textbook.";
        return errors.Take(MostRepairs).Select((error, at) => Correct(error) + (at + 1 == Math.Min(MostRepairs, errors.Count) ? rest : ""));
    }

    private string Correct(AnalysedEssaySentence error)
    {
        var fact = Corrections(error) is [_, ..] rows ? $" The record says: {string.Join(' ', rows.Select(ClaimPhrases.InASentence))}" : "";
        var what =
            essay.Lines.IndexOf(error) is > 0 and var at && essay.Lines[at - 1].IsQuestion && !error.IsProse
                ? $"your answer to {Quote(essay.Lines[at - 1])}"
                : Quote(error);
        return $"Correct {what}.{fact}";
    }

    // A row of facts.csv is a whole sentence, and reads better than one of the tables. A wrong title needs a row on each holder.
    private static List<RecordedFact> Corrections(AnalysedEssaySentence error)
    {
        var facts = error.Marked.Facts.Concat(error.Read.Findings.Where(f => f.Truth == Truth.Fails).SelectMany(f => f.Rows));
        var bearer = WrongOfficeCorrector.Bearer(error.Read);
        return
        [
            .. from fact in facts
            group fact by bearer is not null && fact.IsAbout(bearer) into alike
            orderby alike.Key descending
            select alike.MinBy(f => !f.Text.EndsWith('.'))!,
        ];
    }

    // One look ahead does no harm, and neither do those of a text that knows its years.
    private string? KeepToPeriod() =>
        IsUndated
        && !essay.Title.Exists(IsLater)
        && essay
            .Points.Where(p => !causes.Any(c => c.WeightIn(p) > 2))
            .SelectMany(p => p.Where(l => IsLater(l) && l.Marked.Mark != SentenceMark.Contradicted).Take(1))
            .ToList()
            is [var first, _, ..]
            ? $"Keep to the years up to {finder.Period.Until:yyyy}. What came later cannot explain how {Winner} won, so cut passages such as {Quote(first, 2 * WordsOfOpening)}."
            : null;

    private bool IsLater(AnalysedEssaySentence line) =>
        line.Years.Any(year => year > finder.Period.Until.Year)
        || (
            line.Read.Findings.Where(f => !f.IsFaint).SelectMany(f => f.Rows).ToList() is [_, ..] facts
            && facts.TrueForAll(f => f.When?.From > finder.Period.Until)
        );

    private string? NameMainCause() =>
        causes is [{ HasProperName: true, Mentions: [] } main, ..]
            ? $"Name {main.Phrase}, and show it at work. {main.Cause.Prompt}".TrimEnd()
            : null;

    private string? AskForDates() =>
        !IsUndated ? null
        : causes.FirstOrDefault(c => c is { Mentions: [_, ..], Card.Evidence: [_, ..] }) is { } cause
            ? $"Give each of your points a dated fact, and say what it proves. Here is one on {PhraseOf(cause)}: {Say(cause.Card!.Evidence[0])}"
        : "Give each of your points a dated fact, and say what it proves.";

    private string? AskForEvidence() =>
        (
            from paragraph in essay.Points
            where !essay.IsStory && !paragraph.Exists(l => l.HasFigure)
            from cause in RankIn(paragraph).Take(1)
            where cause.WeightIn(paragraph) > 2 && paragraph.Take(2).Any(cause.Traces.Contains)
            from fact in Offer(cause, paragraph).Take(1)
            orderby causes.IndexOf(cause)
            let opening = Quote(paragraph[0], WordsOfOpening)
            select IsUndated
                ? $"Give each paragraph a dated fact, and say what it proves. Here is one for {opening}: {fact}"
                : $"Give the paragraph that begins {opening} a dated fact, and say what it proves. Here is one: {fact}"
        ).FirstOrDefault();

    private string? AskForRivals() =>
        Asked.FindAll(d => !essay.Body.Exists(d.IsNamedIn)) is [.., var last] untold
            ? $"Test your argument on the defeat of {string.Join(", then of ", untold.Select(d => d.Rivals))}: does it explain that as well? A date to use: {last.Fact}"
            : null;

    // The table has the weightiest causes first. Without hints, nothing shows that a cause is absent.
    private string? AskForCause() =>
        causes
            .Skip(NameMainCause() is null ? 0 : 1)
            .FirstOrDefault(c => c.Cause is { Hints: [_, ..], Prompt: [_, ..] } && c.WeightIn(essay.Body) == 0)
            is { } cause
            ? $"Develop a full point on {PhraseOf(cause)}. {cause.Cause.Prompt} Then say whether that changes your answer."
            : null;

    // Where sources differ on whether something happened, it needs a witness. An interpretation is the writer's own.
    private string? Attribute() =>
        essay.Body.Find(l =>
            l.Marked.Mark == SentenceMark.Contested
            && l.Read.Findings.Any(f => f is { IsLookedUp: false, Against: [_, ..] })
            && !l.Says(Hedging)
        )
            is { } line
            ? $"You state {Quote(line)} as a fact, but the sources disagree. Read its note (≠), and say whose account you follow."
            : null;

    private string Conclude()
    {
        if (essay.AreNotes)
            return $"Use your notes to test each reason: could {Winner} have won without it? Pick the dated event that best shows your answer.";
        var relied = causes
            .Where(c => c.Cause.Objection.Length > 0 && c.Mentions.Count > 0 && c.WeightIn(essay.Body) > 3)
            .MinBy(c => !essay.Conclusion.TakeLast(2).Any(c.Traces.Contains));
        if (essay is { HasJudgement: true, IsAssured: true } && relied is not null && IsOnWholeStruggle)
            return $"Take your argument on {PhraseOf(relied)} one step further. {relied.Cause.Objection}";
        if (essay is { HasVerdict: true, HasEvidence: true })
            return "Test your conclusion: what is the strongest argument against it that you have not yet met? Answer that with one precise piece of evidence.";
        if ((essay.HasVerdict && !essay.IsOneBlock) || !IsOnWholeStruggle)
            return "Strengthen your ending: pick the one event that best supports your answer to the question, and explain how it does.";
        var answer = essay.TestsAView ? "answer your question by saying how far, and why" : "say which reason mattered most, and why";
        if (essay.IsOneBlock || essay.IsStory)
            return $"{(essay.IsStory ? "Turn your story into an explanation" : "Break up your text")}: give each reason a paragraph, and end it by saying how that helped {Winner} to win. In a conclusion, {answer}.";

        return
            RankIn(essay.Title)
                .Union(RankIn(essay.Body))
                .Where(c => c.Use != CauseUse.Omitted || c.Mentions.Exists(l => l.IsTitle))
                .ToList()
                is [var one, var other, ..]
            ? $"End by weighing {PhraseOf(one)} against {PhraseOf(other)}: could {Winner} have won with only one of the two? Then {answer}."
            : $"End by weighing your reasons: without which of them would {Winner} have lost? Then {answer}.";
    }

    private IEnumerable<CauseTreatmentInEssay> RankIn(List<AnalysedEssaySentence> lines) =>
        causes.Where(cause => cause.WeightIn(lines) > 0).OrderByDescending(cause => cause.WeightIn(lines));

    private string PhraseOf(CauseTreatmentInEssay cause) =>
        Asked is [var only] ? cause.Phrase.Replace($"{Winner}'s rivals", only.Rivals, StringComparison.Ordinal) : cause.Phrase;

    // A fact must share a named thing, or about half of its words, with the paragraph. One whose figure the writer has is used up.
    private IEnumerable<string> Offer(CauseTreatmentInEssay cause, List<AnalysedEssaySentence> paragraph) =>
        from fact in (cause.Card?.Evidence ?? []).Select(Say).Concat(cause.Fact is { } own ? [ClaimPhrases.InASentence(own)] : [])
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

    private static string Quote(AnalysedEssaySentence line, int mostWords = WordsOfSentence) =>
        EssaySentenceSplitter.Quoted(line.Marked.Text, mostWords);
}
