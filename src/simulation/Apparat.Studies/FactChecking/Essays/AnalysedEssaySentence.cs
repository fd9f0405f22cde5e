namespace Apparat.Studies;

/// <summary>A sentence of an essay, as it was read and as it is marked.</summary>
internal sealed record AnalysedEssaySentence(int Paragraph, CheckedSentence Read, MarkedSentence Marked)
{
    /// <summary>It belongs to the title or question with which the essay opens.</summary>
    public bool IsTitle { get; private init; }

    public bool IsQuestion => Marked.Text.TrimEnd('"', '\'', '”', '’').EndsWith('?');

    /// <summary>It has a full stop, and no bullet.</summary>
    public bool IsProse =>
        EssaySentenceSplitter.WithoutLabel(Marked.Text) == Marked.Text && Marked.Text.TrimEnd('"', '\'', '”', '’', ')').EndsWith('.');

    /// <summary>The years of its dates; of a span, the last.</summary>
    public IEnumerable<int> Years =>
        Read.Tokens.Select(t => t.Time?.Days).OfType<Days>().Select(days => (days.Last ?? days.First).Until.Year);

    public bool HasFigure => Read.Tokens.Exists(t => t is { Number: > 10 } or { Time.Days: not null } or { Name.When: not null });

    // The writer may know a fact that the record lacks.
    public bool IsEvidence => Marked.Mark != SentenceMark.Contradicted && HasFigure;

    private string Stems => field ??= KeywordCue.StemsOf(EssaySentenceSplitter.WithoutLabel(Marked.Text));

    /// <summary>A title states a dispute on purpose, and earns a tick only for a figure that the writer gave.</summary>
    public AnalysedEssaySentence AsTitle(bool isTask) =>
        this with
        {
            IsTitle = true,
            Marked =
                Marked.Mark == SentenceMark.Contested
                || (Marked.Mark == SentenceMark.Supported && (isTask || !HasFigure || !Read.Tokens.Exists(t => t.IsFinite)))
                    ? new(Marked.Text, SentenceMark.Opinion, [], [])
                    : Marked,
        };

    public bool Has(KeywordCue cue) => cue.IsIn(Read.Tokens, Stems);

    /// <summary>Whether it has one of some words or phrases, in any form.</summary>
    public bool Says(IEnumerable<string> phrases) => phrases.Any(phrase => Stems.Contains(phrase, StringComparison.Ordinal));

    /// <summary>The same for its first words.</summary>
    public bool Begins(IEnumerable<string> phrases) => phrases.Any(phrase => Stems.StartsWith(phrase, StringComparison.Ordinal));

    /// <summary>Phrases, parted by commas, as <see cref="Says"/> takes them.</summary>
    public static string[] Phrases(string list) => Array.ConvertAll(list.Split(','), KeywordCue.StemsOf);
}
