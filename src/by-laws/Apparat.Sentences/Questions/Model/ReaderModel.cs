using System.IO.Compression;

namespace Apparat.Sentences;

/// <summary>All that the reader has learned. Apparat.Training makes it.</summary>
/// <param name="Naming">Chooses the names of the board, the members and the chair.</param>
/// <param name="Ranking">Scores a sentence for each question.</param>
/// <param name="Choosing">Chooses among the answers that the best sentences propose.</param>
/// <param name="Weighing">Weighs each answer again, knowing the others.</param>
/// <param name="SureFrom">When an answer counts as sure.</param>
internal sealed record ReaderModel(Weights Naming, Weights Ranking, Weights Choosing, Weights Weighing, ConfidenceThresholds SureFrom)
{
    private static readonly Lazy<ReaderModel> Embedded = new(() =>
        Read(typeof(ReaderModel).Assembly.GetManifestResourceStream("weights.gz")!)
    );

    /// <summary>Takes the place of the shipped weights for the code that sets it. Only Apparat.Training does.</summary>
    public static AsyncLocal<ReaderModel?> Substitute { get; } = new();

    public static ReaderModel Shipped => Substitute.Value ?? Embedded.Value;

    public static ReaderModel Read(Stream stream)
    {
        using var file = new BinaryReader(new GZipStream(stream, CompressionMode.Decompress));
        return new(
            Weights.Read(file),
            Weights.Read(file),
            Weights.Read(file),
            Weights.Read(file),
            new(file.ReadDouble(), file.ReadDouble())
        );
    }

    public void Write(Stream stream)
    {
        using var file = new BinaryWriter(new GZipStream(stream, CompressionLevel.SmallestSize));
        foreach (var weights in new[] { Naming, Ranking, Choosing, Weighing })
            weights.Write(file);
        file.Write(SureFrom.Main);
        file.Write(SureFrom.Further);
    }
}
