using Apparat.Training.Chains;
using Apparat.Training.Stamps;

namespace Apparat.Training;

/// <summary>One of the files of weights for by-laws.</summary>
/// <param name="SourcePath">Where the shipped file is, from the root of the repository.</param>
/// <param name="ListLabels">The files in a folder that it learns from.</param>
/// <param name="DescribeFeatures">What its feature code makes of the sample document.</param>
internal sealed record WeightSet(
    string SourcePath,
    Func<string, IEnumerable<string>> ListLabels,
    Func<IEnumerable<string>> DescribeFeatures
)
{
    public static WeightSet Reader { get; } =
        new(
            "src/by-laws/Apparat.Sentences/Questions/Model/weights.gz",
            folder => [.. LabelRow.ListGold(folder), Path.Combine(folder, "labels.tsv")],
            SampleFeatures.DescribeReader
        );

    public static WeightSet Loopholes { get; } =
        new(
            "src/by-laws/Apparat.Sentences/Questions/Model/loopholes.gz",
            folder => [Path.Combine(folder, "loopholes.tsv"), Path.Combine(folder, "invented-loopholes.tsv")],
            SampleFeatures.DescribeLoopholes
        );

    public static WeightSet Chains { get; } =
        new(
            "src/by-laws/Apparat.Sentences/Clauses/chains.gz",
            folder =>
                [
                    Path.Combine(folder, LabelledChain.Table),
                    Path.Combine(folder, TypedChains.Table),
                    Path.Combine(folder, InventedClauses.Table),
                ],
            SampleFeatures.DescribeChains
        );

    public static WeightSet Procedures { get; } =
        new(
            "src/by-laws/Apparat.Readers/Figures/procedures.gz",
            folder =>
                [Path.Combine(folder, Duties.LabelledProcedures.Table), Path.Combine(folder, Duties.LabelledProcedures.InventedTable)],
            SampleFeatures.DescribeProcedures
        );

    public static WeightSet[] All { get; } = [Reader, Loopholes, Chains, Procedures];

    public string FileName => Path.GetFileName(SourcePath);

    /// <summary>Its file in a folder, or in the source if none is given.</summary>
    public string Locate(string? folder) => folder is null ? Path.Combine(SourceTree.Root, SourcePath) : Path.Combine(folder, FileName);

    /// <summary>Writes the weights, and their stamp beside them.</summary>
    public void Save(string file, Action<Stream> write, DocumentFolder[] folders, int documents)
    {
        using (var stream = File.Create(file))
            write(stream);
        Stamp.Take(this, folders.Select(folder => folder.Tables), documents).WriteBeside(file);
    }
}
