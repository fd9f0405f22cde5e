namespace Apparat.History;

/// <summary>What a lesson takes from the record of its case.</summary>
/// <param name="Claims">What is often said, judged.</param>
internal sealed record LessonMaterial(ImmutableArray<JudgedClaim> Claims)
{
    public ImmutableArray<SourceExtract> Extracts { get; init; } = [];

    /// <summary>Of claims, by their ids, and of the cards' facts, by their words.</summary>
    public ImmutableArray<ClassWording> Wordings { get; init; } = [];

    /// <summary>The names of the usual causes, the weightiest first.</summary>
    public ImmutableArray<string> Causes { get; init; } = [];

    public ImmutableArray<string> ModelParagraphs { get; init; } = [];

    /// <summary>The case has chapters that pupils can play.</summary>
    public bool HasChapters { get; init; }

    public ClassWording? WordingOf(string about) => Wordings.FirstOrDefault(wording => wording.About == about);
}

/// <summary>A few sentences from a source.</summary>
/// <param name="About">Who speaks, and when.</param>
/// <param name="Text">Their words.</param>
/// <param name="Credit">Where they are from, and why they are free to use.</param>
/// <param name="Question">For the pupils.</param>
/// <param name="Answer">For the teacher.</param>
internal sealed record SourceExtract(string About, string Text, string Credit, string Question, string Answer);

/// <summary>A claim or fact as pupils read it, with a key in plain sentences and the source of that.</summary>
internal sealed record ClassWording(string About, string Text, string Answer, string Credit);
