using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>A scenario drafted from a document and the user's choices. Each sentence is one clause of it.</summary>
/// <param name="Source">The document.</param>
/// <param name="Choices">What the user decided.</param>
/// <param name="Bodies">Its bodies and offices.</param>
/// <param name="Sentences">All its sentences in order.</param>
/// <param name="Law">The id of the law that applies where the document is silent; null for none.</param>
/// <param name="Scenario">The scenario, whose places point into the document.</param>
internal sealed record ScenarioDraft(
    ImportedDocument Source,
    ImportChoices Choices,
    ImmutableArray<DraftBody> Bodies,
    ImmutableArray<DraftSentence> Sentences,
    string? Law,
    Scenario Scenario
)
{
    /// <summary>What the user should know of how the document was read.</summary>
    public ImmutableArray<string> Notices { get; init; } = [];

    /// <summary>What it was drafted from. The scenario agrees with it.</summary>
    internal DocumentRules Reading
    {
        get => field ??= DocumentRules.Read(Source, Choices, CancellationToken.None);
        init;
    }

    internal RulesPage Page => Reading.Page;

    /// <summary>The scenario as a file. It is written each time this is asked for.</summary>
    public string Yaml => $"{LackingArrows}{DraftYamlWriter.Write(Source, Choices, Bodies, Sentences, Law, Scenario.Checks)}";

    // A comment for the top of the file; mostly empty.
    private string LackingArrows =>
        string.Concat(
            new DraftedChain(Scenario, DocumentChain.WithoutFix(Reading, CancellationToken.None), CancellationToken.None).Lacking.Select(
                link => $"# This draft lacks an arrow of the document: {link.Sentence.ReplaceLineEndings(" ")}.\n"
            )
        );

    /// <summary>The scenario as <c>apparat fmt</c> lays it out, which is how it is saved.</summary>
    public string FormattedYaml => new ScenarioFormatter(ActiveLexicon.Lexicon).Format(Yaml, ScenarioReader.MainFile, Choices.Open).Text;

    /// <summary>Why the law was proposed, or the question which one applies; empty if the user chose it.</summary>
    public string LawReason =>
        Choices.Law is not null || Choices.HasEditedLaw ? ""
        : Law is not null ? Source.ProposedLaw!.Reason
        : "Apparat found no sentence that puts the organisation under a law that it knows. Which law applies to you?";

    /// <summary>What a review needs in order to quote the document.</summary>
    public ReviewSource ReviewSource => new ReviewedDocument(Reading, Scenario.Charter).Source with { LawReason = LawReason };

    /// <summary>How many sentences have a status.</summary>
    public int Count(SentenceStatus status) => Sentences.Count(s => s.Status == status);
}
