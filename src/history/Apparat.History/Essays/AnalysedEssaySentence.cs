namespace Apparat.History;

/// <summary>A sentence of an essay, as it was read and as it is marked.</summary>
internal sealed record AnalysedEssaySentence(int Paragraph, ReadSentence Read, MarkedSentence Marked)
{
    /// <summary>It belongs to the title or question with which the essay opens.</summary>
    public bool IsTitle { get; init; }

    public bool IsQuestion => Marked.Text.TrimEnd('"', '\'', '”', '’').EndsWith('?');

    /// <summary>It has a full stop, and no bullet.</summary>
    public bool IsProse =>
        EssaySentenceSplitter.WithoutLabel(Marked.Text) == Marked.Text && Marked.Text.TrimEnd('"', '\'', '”', '’', ')').EndsWith('.');

    /// <summary>The years of its dates; of a span, the last.</summary>
    public IEnumerable<int> Years =>
        Read.Tokens.Select(t => t.Time?.Days).OfType<Days>().Select(days => (days.Last ?? days.First).Until.Year);

    public bool HasFigure => Read.Tokens.Exists(t => t is { Number: > 10 } or { Time.Days: not null } or { Name.When: not null });

    private string Stems => field ??= KeywordCue.StemsOf(EssaySentenceSplitter.WithoutLabel(Marked.Text));

    public bool Has(KeywordCue cue) => cue.IsIn(Read.Tokens, Stems);

    /// <summary>Whether it has one of some words or phrases, in any form.</summary>
    public bool Says(IEnumerable<string> phrases) => phrases.Any(phrase => Stems.Contains(phrase, StringComparison.Ordinal));

    /// <summary>The same for its first words.</summary>
    public bool Begins(IEnumerable<string> phrases) => phrases.Any(phrase => Stems.StartsWith(phrase, StringComparison.Ordinal));

    /// <summary>Phrases, parted by commas, as <see cref="Says"/> takes them.</summary>
    public static string[] Phrases(string list) => Array.ConvertAll(list.Split(','), KeywordCue.StemsOf);
}
