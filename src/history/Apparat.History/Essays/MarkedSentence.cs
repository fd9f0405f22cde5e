namespace Apparat.Studies;

/// <summary>The verdict of a language model on a sentence of an essay. The built-in reader gives none.</summary>
public enum SentenceMark
{
    /// <summary>The record says otherwise.</summary>
    Contradicted,

    /// <summary>Sources or historians disagree.</summary>
    Contested,

    /// <summary>The record agrees.</summary>
    Supported,

    /// <summary>It was not judged, and may be right or wrong.</summary>
    Unknown,
}

/// <summary>A sentence with its verdict.</summary>
/// <param name="Text">As it was written.</param>
/// <param name="Mark">The verdict.</param>
/// <param name="Facts">What bears it out, what is right instead, or who holds what.</param>
/// <param name="Notes">What differs.</param>
public sealed record MarkedSentence(string Text, SentenceMark Mark, ImmutableArray<RecordedFact> Facts, ImmutableArray<string> Notes)
{
    /// <summary>Whom the built-in reader took its pronouns to mean.</summary>
    public ImmutableArray<string> Pronouns { get; init; } = [];

    /// <summary>It was doubted when a language model read the essay, but no row decides it.</summary>
    public bool IsDoubted { get; init; }

    /// <summary>A fact that it seems to be about has another date or number, or a language model doubts it.</summary>
    public bool NeedsChecking => IsDoubted || !Differences.IsEmpty;

    /// <summary>What stands beside it in the text; empty if it has no mark.</summary>
    public string Sign =>
        Mark switch
        {
            SentenceMark.Contradicted => "✗",
            SentenceMark.Contested => "≠",
            SentenceMark.Supported => "✓",
            _ => NeedsChecking ? "?" : "",
        };

    /// <summary>Its dates and numbers that the record gives otherwise. <see cref="Notes"/> and <see cref="Facts"/> tell them.</summary>
    internal ImmutableArray<FigureDifference> Differences { get; init; } = [];

    /// <summary>The fact that it seems to be about, unless its mark rests on that. It may agree with the sentence or not.</summary>
    internal ImmutableArray<RecordedFact> ToCompare { get; init; } = [];

    /// <summary>What it has to compare is the answer to a known myth.</summary>
    internal bool RepeatsMyth { get; init; }

    /// <summary>What differs, and who was taken to be meant.</summary>
    internal string[] Remarks => [.. Notes, .. Pronouns];

    /// <summary>What is shown beside it: the facts behind its mark, and the one to compare. Null if nothing is.</summary>
    internal SentenceNote? Note =>
        Sign.Length > 0 ? new(Sign, MarkedEssay.Word(Mark), Heading, Remarks, [.. Facts, .. ToCompare])
        : ToCompare.IsEmpty ? null
        : new(SentenceNote.CompareSign, "compare", "Compare", [.. Pronouns], ToCompare);

    /// <summary>Its sign in words.</summary>
    internal string Heading =>
        Mark switch
        {
            SentenceMark.Contradicted => "Wrong",
            SentenceMark.Contested => "Disputed",
            SentenceMark.Supported => "Agrees with the record",
            _ when IsDoubted => "Look this up",
            _ => NeedsChecking ? "Please check" : "",
        };

    /// <summary>A sentence as the built-in reader shows it: with no verdict.</summary>
    internal static MarkedSentence Of(string text, ReadSentence read, ImmutableArray<FigureDifference> differences) =>
        new(text, SentenceMark.Unknown, [.. differences.Select(d => d.Fact).Distinct()], [.. differences.Select(d => d.Told("essay"))])
        {
            Pronouns = [.. read.Pronouns],
            Differences = differences,
        };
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
