namespace Apparat.Studies;

/// <summary>Judges statements as the sentences of an essay, and by the checked claims. Open questions go to the search.</summary>
internal sealed class ClaimChecker(ClauseFactChecker finder, ClaimLanguage language, Ledger ledger, Lazy<RecordSearch> rows)
{
    private readonly SimilarClaimFinder _search = new(ledger.Claims, language.Named);
    private readonly MythAnswerFinder _myths = new(finder);

    /// <summary>Answers lines that follow one another.</summary>
    public ImmutableArray<Answer> Ask(IEnumerable<string> lines)
    {
        var reader = new SentenceSequenceChecker(finder);
        return [.. lines.Select(line => Ask(line, reader))];
    }

    private Answer Ask(string line, SentenceSequenceChecker reader)
    {
        if (!RecordQuestion.IsOne(line))
            return Check(line, line, reader);
        // A question for yes or no is a claim too, and programs rely on its verdict.
        var asClaim = QuestionAsStatement.OfYesOrNo(line) is { } statement ? Check(line, statement, reader) : null;
        if (asClaim is { Verdict: not (null or Verdict.NotInTheRecord) })
            return asClaim;
        var found = FoundRows.Of(line, [rows.Value]);
        return new(line, null, null, [])
        {
            IsOpenQuestion = true,
            Nearest = [.. found.Rows.SelectMany(row => row.IsCause ? row.Evidence.Prepend(row) : [row]).Select(row => row.Shown)],
            Lead = found.Lead,
        };
    }

    private Answer Check(string line, string statement, SentenceSequenceChecker reader)
    {
        List<CheckedSentence> read = [.. EssaySentenceSplitter.Of(statement).Select(reader.Read).Select(ErrorCertaintyThreshold.Alone)];
        var named = WithNames(line, read);
        var answer = _search.Ask(named, language.Read(named), finder.Record);
        answer = answer with
        {
            Line = line,
            Matches = [.. answer.Matches.Select(m => m with { IsMeant = m.IsMeant && HasSameRoles(named, m.Claim.Claim) })],
            Pronouns = [.. read.SelectMany(s => s.Pronouns).Distinct()],
        };
        // A contested claim knows of several ways to understand the line; looking it up would take only one.
        if (
            Judge(read) is { } judged
            && judged.Verdict != answer.Judged?.Verdict
            && !(answer is { Judged: null, Verdict: Verdict.Contested })
            && (
                judged.Verdict != Verdict.NotInTheRecord
                || answer.Saying is null
                || answer.Verdict != Verdict.Supported
                || read.Exists(s => s.Has(Truth.Unknown))
            )
        )
            answer = answer with { Judged = judged };
        return answer.Verdict is null or Verdict.NotInTheRecord
            ? answer with
            {
                Nearest =
                [
                    .. Summaries(line, read),
                    .. finder.Nearest([
                        .. read.SelectMany(s => s.Tokens).DefaultIfEmpty().OfType<SentenceToken>(),
                        .. finder.Lexer.Read(line),
                    ]),
                ],
            }
            : answer;
    }

    // The answer to a myth that the line repeats, or else that of its topic.
    private IEnumerable<RecordedFact> Summaries(string line, List<CheckedSentence> read) =>
        _myths.For([.. read.SelectMany(s => s.Tokens)], line) is [_, ..] answers
            ? answers
            : (rows.Value.TopicOf(line)?.Answers ?? []).Where(row => !row.IsCause).Select(row => row.Shown);

    private static JudgedReading? Judge(List<CheckedSentence> sentences)
    {
        ImmutableArray<(Saying, Judgement)> parts =
        [
            .. from sentence in sentences
            let marked = MarkedSentence.Of("", sentence, isInEssay: false)
            where !marked.Facts.IsEmpty
            let found = marked.Mark switch
            {
                SentenceMark.Supported => Judgement.Holding(marked.Facts),
                SentenceMark.Contradicted => Judgement.Failing(marked.Facts),
                SentenceMark.Contested => new(
                    Truth.Disputed,
                    [.. marked.Facts.Except(sentence.Findings.SelectMany(f => f.Against))],
                    [.. sentence.Findings.SelectMany(f => f.Against).Distinct()]
                ),
                _ => Judgement.Nothing,
            }
            select (
                new Saying(
                    new AlreadyJudgedAssertion(found),
                    false,
                    string.Join(
                        ' ',
                        sentence.Tokens.Where(t => char.IsLetterOrDigit(t.Text[0])).Select(t => t.IsReference ? t.Name!.Title : t.Text)
                    )
                ),
                found
            ),
        ];
        if (parts.IsEmpty)
            return null;
        var reading = JudgedReading.Of("", parts);
        return reading.Verdict == Verdict.Supported && parts.Length < sentences.Count
            ? reading with
            {
                Verdict = Verdict.NotInTheRecord,
            }
            : reading;
    }

    // The checked claims say "he" for the person whom the case is about.
    private string WithNames(string line, List<CheckedSentence> read) =>
        read.SelectMany(s => s.Tokens).FirstOrDefault(t => t is { IsReference: true, IsPerson: true, Lower: "he" or "she" or "him" })
            is { } pronoun
        && pronoun.Name != finder.Holder
            ? string.Join(' ', line.Split(' ').Select(word => word == pronoun.Text ? pronoun.Name!.Title : word))
            : line;

    // Counting words cannot tell who did it to whom, "from" a year from "until" it, or a statement from a question about it.
    private bool HasSameRoles(string line, Claim claim) =>
        claim
            .Also.Prepend(claim.Words)
            .Any(wording =>
                People(wording).SequenceEqual(People(line))
                && WordScanner
                    .Words(line)
                    .Where(s => s is "until" or "from" or "by" or "only" or "who" or "why" or "how" or "when" or "what")
                    .All(WordScanner.Words(wording).Contains)
            );

    private IEnumerable<NamedEntity> People(string text) =>
        finder.Lexer.Read(language.Named(text)).Where(t => t.IsPerson).Select(t => t.Name!).Distinct();

    /// <summary>What a sentence in ordinary words asserts, already looked up.</summary>
    private sealed record AlreadyJudgedAssertion(Judgement Judgement) : Assertion
    {
        protected override Judgement Look(DatedRecord record) => Judgement;
    }
}
