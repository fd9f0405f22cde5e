namespace Apparat.Studies;

/// <summary>The verdict on a sentence of an essay.</summary>
public enum SentenceMark
{
    /// <summary>The record says otherwise.</summary>
    Contradicted,

    /// <summary>Sources or historians disagree.</summary>
    Contested,

    /// <summary>The record agrees.</summary>
    Supported,

    /// <summary>It is the writer's own judgement.</summary>
    Opinion,

    /// <summary>It was not judged, and may be right or wrong.</summary>
    Unknown,
}

/// <summary>A sentence with its verdict.</summary>
/// <param name="Text">As it was written.</param>
/// <param name="Mark">The verdict.</param>
/// <param name="Facts">What bears it out, what is right instead, or who holds what.</param>
/// <param name="Notes">What differs, and what was not checked.</param>
public sealed record MarkedSentence(string Text, SentenceMark Mark, ImmutableArray<RecordedFact> Facts, ImmutableArray<string> Notes)
{
    private const int MostFacts = 4;
    private const double LeastToShowInEssay = 0.5;

    /// <summary>Whom the built-in reader took its pronouns to mean.</summary>
    public ImmutableArray<string> Pronouns { get; init; } = [];

    /// <summary>It was doubted when a language model read the essay, but no row decides it.</summary>
    public bool IsDoubted { get; init; }

    /// <summary>The record has a fact that may differ, but cannot be sure.</summary>
    public bool NeedsChecking { get; init; }

    /// <summary>What stands beside it in the text; empty if Apparat cannot judge it.</summary>
    public string Sign =>
        Mark switch
        {
            SentenceMark.Contradicted => "✗",
            SentenceMark.Contested => "≠",
            SentenceMark.Supported => "✓",
            _ => IsDoubted ? "?" : "",
        };

    /// <summary>The fact that it seems to be about, unless its mark rests on that. It may agree with the sentence or not.</summary>
    internal ImmutableArray<RecordedFact> ToCompare { get; init; } = [];

    /// <summary>What it has to compare is the answer to a known myth.</summary>
    internal bool RepeatsMyth { get; init; }

    /// <summary>What is shown beside it: the facts behind its mark, and the one to compare. Null if nothing is.</summary>
    internal SentenceNote? Note =>
        Sign.Length > 0 ? new(Sign, MarkedEssay.Word(Mark), Heading, [.. Pronouns, .. Notes], [.. Facts, .. ToCompare])
        : ToCompare.IsEmpty ? null
        : new(SentenceNote.CompareSign, "compare", "Compare", [], ToCompare);

    /// <summary>Its sign in words.</summary>
    internal string Heading =>
        Mark switch
        {
            SentenceMark.Contradicted => "Wrong",
            SentenceMark.Contested => "Disputed",
            SentenceMark.Supported => "Agrees with the record",
            _ => IsDoubted ? "Look this up" : "",
        };

    internal static MarkedSentence Of(string text, CheckedSentence read, bool isInEssay = true)
    {
        var mark = MarkOf(text, read);
        // An essay on the case means its years. Its writer sees the tick, and may never open the fact behind it.
        if (isInEssay && mark == SentenceMark.Supported && read.Findings.Any(f => f.IsOutOfPeriod))
            mark = SentenceMark.Unknown;
        var doubts =
            mark == SentenceMark.Unknown
                ? read
                    .Findings.Where(f => f is { Truth: Truth.Unknown, IsFaint: false, Similarity: >= ClauseFinding.CloseSimilarity })
                    .ToList()
                : [];
        var leastToShow = isInEssay ? LeastToShowInEssay : ClauseFinding.CloseSimilarity;
        var shown = mark switch
        {
            SentenceMark.Contradicted => Fewest(read.Findings.Where(f => f.Truth == Truth.Fails)),
            SentenceMark.Contested =>
            [
                .. read
                    .Findings.Where(f => f.Truth == Truth.Disputed && !f.IsFaint)
                    .OrderByDescending(f => (f.Against.IsEmpty, f.Similarity))
                    .Take(1),
            ],
            _ when text.EndsWith('?') => [],
            SentenceMark.Supported => Fewest(TickRule.Grounds(read)),
            _ => Fewest(read.Findings.Where(f => f.Bears && f.Similarity >= leastToShow).Concat(doubts)),
        };
        return new(text, mark, [.. shown.SelectMany(f => f.Rows.Take(MostFacts)).Distinct()], [.. NotesOn(mark, read, shown)])
        {
            Pronouns = mark == SentenceMark.Opinion && shown.Count == 0 ? [] : [.. read.Pronouns],
            NeedsChecking = read.IsAmbiguous || shown.Exists(f => doubts.Contains(f) || f.IsOutOfPeriod),
        };
    }

    private static SentenceMark MarkOf(string text, CheckedSentence read)
    {
        if (text.EndsWith('?'))
            return SentenceMark.Unknown;
        if (read is { IsAsserted: true, IsAmbiguous: false } && read.Has(Truth.Fails))
            return SentenceMark.Contradicted;
        if (read.IsDisputed && !read.Tokens.Exists(t => t.Lower == "whether" || (t.FirstWord is "i" or "my" && t.Means("opinion"))))
            return SentenceMark.Contested;
        var open = read.Unchecked;
        if (open.Exists(t => t.Means("opinion")) || read.Tokens.Exists(t => !t.IsContent && t.Means("opinion")))
            return SentenceMark.Opinion;
        if (TickRule.IsMetBy(read))
            return SentenceMark.Supported;
        var judges = open.Exists(t => t.Means("praise of") || t.Lower is "should" or "must" or "might");
        return judges && !open.Exists(t => t.Kind is TokenKind.Time or TokenKind.Number) ? SentenceMark.Opinion : SentenceMark.Unknown;
    }

    // Several rows often say the same. A finding is shown only if it accounts for a word that those before it do not.
    private static List<ClauseFinding> Fewest(IEnumerable<ClauseFinding> findings)
    {
        var shown = new List<ClauseFinding>();
        foreach (
            var finding in findings
                .OrderBy(f => f.Truth)
                .ThenByDescending(f => f.ErrorChance)
                .ThenByDescending(f => (f.IsLookedUp, f.Similarity))
        )
        {
            if (finding.Core.Concat(finding.Also.Where(t => t.Kind != TokenKind.Word)).Any(t => !shown.Exists(s => s.Covers(t))))
                shown.Add(finding);
        }
        return shown;
    }

    private static IEnumerable<string> NotesOn(SentenceMark mark, CheckedSentence read, List<ClauseFinding> shown)
    {
        static string Quoted(IEnumerable<SentenceToken> tokens) => Writing.List(tokens.Select(t => $"\"{t.Text}\"").Distinct());
        if (mark == SentenceMark.Contradicted && shown.Select(f => f.Differs).OfType<SentenceToken>().ToList() is [_, ..] wrong)
            yield return $"Look again at {Quoted(wrong)}.";
        if (read.IsAmbiguous)
            yield return "Please check who is meant, and write the name: it would be wrong of the person named before.";
        if (shown.Exists(f => f.Truth == Truth.Unknown))
            yield return shown.Exists(f => !f.Rows.Any(r => r.Grounds.IsChecked))
                ? "Please check: the record has this only from memory."
                : "Please check: the record has something else, but it may be about another occasion.";
        if (
            mark == SentenceMark.Unknown
            && shown.Count > 0
            && read.Unchecked.FindAll(t => !t.IsReference && !t.IsCarried && !shown.Exists(f => f.Covers(t))) is [_, ..] open
        )
            yield return $"Not checked: {Quoted(open)}.";
        foreach (var remark in shown.Select(f => f.Remark).OfType<string>().Distinct())
            yield return remark;
    }
}

/// <summary>What a reader sees beside a sentence.</summary>
/// <param name="Sign">Stands in the text.</param>
/// <param name="Style">The class by which pages colour it.</param>
/// <param name="Heading">The sign in words.</param>
/// <param name="Remarks">Who was taken to be meant, and what differs.</param>
/// <param name="Facts">The rows to read.</param>
internal sealed record SentenceNote(string Sign, string Style, string Heading, string[] Remarks, ImmutableArray<RecordedFact> Facts)
{
    public const string CompareSign = "→";

    public string Explanation => string.Join(' ', [$"{Heading}.", .. Remarks]);
}
