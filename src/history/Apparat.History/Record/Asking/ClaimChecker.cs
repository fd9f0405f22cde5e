using Apparat.Vocabulary;

namespace Apparat.History;

/// <summary>Judges a line that has the form of an assertion. Other statements are read as in an essay, and open questions go to the search.</summary>
internal sealed class ClaimChecker(FactFinder finder, ClaimLanguage language, Ledger ledger, Lazy<RecordSearch> rows)
{
    private readonly SimilarClaimFinder _similar = new(ledger.Claims, language.Named);
    private readonly MythAnswerFinder _myths = new(finder);
    private readonly DifferenceFinder _differences = new(finder);
    private readonly MatchingFactFinder _facts = new(finder);

    /// <summary>Answers lines that follow one another.</summary>
    public ImmutableArray<Answer> Ask(IEnumerable<string> lines)
    {
        var reader = new SentenceSequenceReader(finder);
        return [.. lines.Select(line => Ask(line, reader))];
    }

    private Answer Ask(string line, SentenceSequenceReader reader)
    {
        if (!RecordQuestion.IsOne(line))
            return Check(line, line, reader);
        // A question for yes or no is a claim too, and programs rely on its verdict.
        var asClaim = QuestionAsStatement.OfYesOrNo(line) is { } statement ? Check(line, statement, reader) : null;
        if (asClaim is { Verdict: not (null or Verdict.NotInTheRecord) } or { Differences: [_, ..] })
            return asClaim;
        var found = FoundRows.Of(line, [rows.Value]);
        return new(line)
        {
            IsOpenQuestion = true,
            Nearest = [.. found.Rows.SelectMany(row => row.IsCause ? row.Evidence.Prepend(row) : [row]).Select(row => row.Shown)],
            Lead = found.Lead,
            Pronouns = found.Pronouns,
        };
    }

    private Answer Check(string line, string statement, SentenceSequenceReader reader)
    {
        List<ReadSentence> read = [.. EssaySentenceSplitter.Of(statement).Select(reader.Read)];
        var named = WithNames(statement, read);
        var saying = language.Read(named) ?? (statement == line ? null : WithoutDid(named));
        var answer = new Answer(line)
        {
            Saying = saying,
            Judged = saying is null ? null : JudgedReading.Of("", [(saying, Judge(saying, read))]),
            Matches = _similar.For(named),
            Pronouns = [.. read.SelectMany(s => s.Pronouns).Distinct()],
        };
        if (answer.Verdict is not (null or Verdict.NotInTheRecord))
            return answer;
        ImmutableArray<FigureDifference> differences = [.. read.SelectMany(sentence => _differences.In(sentence))];
        var facts = differences.IsEmpty
            ? Summaries(line, read).Concat(read.SelectMany(sentence => _facts.For(sentence)))
            : differences.Select(d => d.Fact);
        return answer with
        {
            Differences = differences,
            Nearest = facts.Distinct().ToList() is [_, ..] close ? [.. close] : Loosely(answer.Matches, read),
        };
    }

    // A question puts "did" before its verb, and assertions take a verb in any tense.
    private Saying? WithoutDid(string statement) =>
        language.Read(statement.Replace(" did ", " ", StringComparison.Ordinal)) is { } saying ? saying with { Text = statement } : null;

    // The rows behind a checked claim that has all the words of the line, or else any that share some.
    private ImmutableArray<RecordedFact> Loosely(ImmutableArray<ClaimMatch> matches, List<ReadSentence> read) =>
        matches is [{ Overlap: 1, Claim.Readings: var readings }, ..]
        && readings.SelectMany(r => r.For.Concat(r.Against)).Distinct().ToList() is [_, ..] rows
            ? [.. rows]
            : finder.Nearest([.. read.SelectMany(s => s.Tokens)]);

    private Judgement Judge(Saying saying, List<ReadSentence> read)
    {
        var exact = saying.Judge(finder.Record);
        if (exact.Truth != Truth.Fails || saying.IsDenied)
            return exact;
        if (HasOtherOccasion(saying, read))
            return Judgement.Nothing;
        // An office may be meant that has this name only in loose speech.
        var loosely = language
            .LooseNames.Select(name => language.Read(saying.Text.Replace(name.Alias, name.Name, StringComparison.OrdinalIgnoreCase)))
            .Select(other => other?.Judge(finder.Record))
            .FirstOrDefault(judgement => judgement?.Truth == Truth.Holds);
        return loosely is null ? exact : new(Truth.Disputed, loosely.For, exact.Against);
    }

    // The table of acts may have only one of the times that somebody was expelled.
    private bool HasOtherOccasion(Saying saying, List<ReadSentence> read) =>
        saying.Assertion is Underwent { Days: not null } act
        && (act with { Days = null }).Judge(finder.Record).Truth == Truth.Holds
        && read.Exists(_differences.FindsDateOf);

    // The answer to a myth that the line repeats, or else that of its topic.
    private IEnumerable<RecordedFact> Summaries(string line, List<ReadSentence> read) =>
        _myths.For([.. read.SelectMany(s => s.Tokens)], line) is [_, ..] answers
            ? answers
            : (rows.Value.TopicOf(line)?.Answers ?? []).Where(row => !row.IsCause).Select(row => row.Shown);

    // The checked claims say "he" for the person whom the case is about.
    private string WithNames(string line, List<ReadSentence> read) =>
        read.SelectMany(s => s.Tokens).FirstOrDefault(t => t is { IsReference: true, IsPerson: true, Lower: "he" or "she" or "him" })
            is { } pronoun
        && pronoun.Name != finder.Holder
            ? string.Join(' ', line.Split(' ').Select(word => word == pronoun.Text ? pronoun.Name!.Title : word))
            : line;
}
