namespace Apparat.History;

internal enum CauseUse
{
    /// <summary>The essay argues it, with a date or figure close by.</summary>
    Weighed,

    /// <summary>The essay argues it without evidence.</summary>
    Asserted,
    Omitted,
}

/// <summary>One of the usual causes, and what the essay does with it.</summary>
/// <param name="Cause">Its row in the record.</param>
/// <param name="Use">What the essay does with it.</param>
/// <param name="Sentences">Where it is argued, counted from 1.</param>
/// <param name="Views">What historians hold.</param>
/// <param name="Material">What the scenario has on it.</param>
internal sealed record CauseTreatmentInEssay(
    StandardExplanation Cause,
    CauseUse Use,
    ImmutableArray<int> Sentences,
    ImmutableArray<RecordedFact> Views,
    CauseMaterial Material
)
{
    public string Name => Cause.Name;

    public RecordedFact? Fact => Cause.Fact;

    /// <summary>Its name within a sentence.</summary>
    public string Phrase => Cause.Phrase.Length > 0 ? Cause.Phrase : $"“{Name}”";

    /// <summary>The recount's figure, in words.</summary>
    public string? Recount => Material.Recount;

    /// <summary>The sentences that name it, argued or not.</summary>
    public List<AnalysedEssaySentence> Mentions { get; init; } = [];

    /// <summary>Those and the sentences that may touch on it in other words.</summary>
    public List<AnalysedEssaySentence> Traces { get; init; } = [];

    /// <summary>Its first cue is a name, so a text can hardly argue it unnoticed.</summary>
    public bool HasProperName { get; init; }

    /// <summary>How much of some sentences is about it. One that names it counts twice.</summary>
    public int WeightIn(IEnumerable<AnalysedEssaySentence> lines) => lines.Count(Mentions.Contains) + lines.Count(Traces.Contains);

    public string Status =>
        Use switch
        {
            CauseUse.Weighed => "noticed in your text, with a date or figure close by",
            CauseUse.Asserted => "noticed in your text",
            _ => "not noticed, but you may have it in other words",
        };
}
