using System.IO.Compression;

namespace Apparat.Sentences;

/// <summary>All that is learned about loopholes. Apparat.Training makes it.</summary>
/// <param name="Ranking">Scores a sentence for each of <see cref="LoopholeScorer.All"/>.</param>
/// <param name="Gravities">For each, how often it is the worst weak point of a document that has it.</param>
internal sealed record LoopholeSentenceModel(Weights Ranking, double[] Gravities)
{
    private static readonly Lazy<LoopholeSentenceModel> Embedded = new(() =>
        Read(typeof(LoopholeSentenceModel).Assembly.GetManifestResourceStream("loopholes.gz")!)
    );

    /// <summary>Takes the place of the shipped weights for the code that sets it. Only Apparat.Training does.</summary>
    public static AsyncLocal<LoopholeSentenceModel?> Substitute { get; } = new();

    public static LoopholeSentenceModel Shipped => Substitute.Value ?? Embedded.Value;

    public static LoopholeSentenceModel Read(Stream stream)
    {
        using var file = new BinaryReader(new GZipStream(stream, CompressionMode.Decompress));
        return new(Weights.Read(file), [.. LoopholeScorer.All.Select(_ => file.ReadDouble())]);
    }

    public void Write(Stream stream)
    {
        using var file = new BinaryWriter(new GZipStream(stream, CompressionLevel.SmallestSize));
        Ranking.Write(file);
        Array.ForEach(Gravities, file.Write);
    }
}
