using System.Text;

namespace Apparat.History;

/// <summary>A case as the check of an essay needs it. Each part is made when it is first used.</summary>
/// <param name="question">The subject of an essay that has none of its own.</param>
/// <param name="finder">Searches the same tables.</param>
/// <param name="open">Gives the bytes of a file beside the scenario, or null.</param>
internal sealed class EssayCase(
    CaseTables tables,
    string question,
    Lazy<FactFinder> finder,
    Func<CancellationToken, EssayMaterial> makeMaterial,
    Func<string, byte[]?> open
)
{
    private EssayMaterial? _material;

    public CaseTables Tables => tables;

    public string Question => question;

    public FactFinder Finder => finder.Value;

    private NumberedRecord Rows =>
        field ??= new(RecordRowLister.Of(tables.Record, tables.Textbook), () =>
            Encoding.UTF8.GetString(open(NumberedRecord.EarlierFile) ?? [])
        );

    public EssayMaterial Material(CancellationToken cancel) => _material ??= makeMaterial(cancel);

    /// <summary>Sets the record beside each sentence of an essay, and finds the causes that it weighs.</summary>
    public MarkedEssay Mark(IReadOnlyList<string> paragraphs, CancellationToken cancel) =>
        EssayMarker.Mark(Finder, Material(cancel), paragraphs, cancel);

    /// <summary>What a language model is asked about an essay.</summary>
    public EssayRequest Request(IReadOnlyList<string> paragraphs) => new(tables, question, Rows, paragraphs);
}
