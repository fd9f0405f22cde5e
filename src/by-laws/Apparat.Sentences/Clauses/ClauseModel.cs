using System.IO.Compression;

namespace Apparat.Sentences;

/// <summary>All that is learned about who chooses the board. Apparat.Training makes it.</summary>
/// <param name="Finding">Scores whether a sentence bears on that at all.</param>
/// <param name="Ranking">Scores a bearing sentence for each of <see cref="ClauseScores.Columns"/>.</param>
/// <param name="Answering">Chooses the answer on each topic.</param>
/// <param name="Naming">Chooses the body that an answer means.</param>
internal sealed record ClauseModel(Weights Finding, Weights Ranking, Weights Answering, Weights Naming)
{
    private static readonly Lazy<ClauseModel> Embedded = new(() =>
        Read(typeof(ClauseModel).Assembly.GetManifestResourceStream("chains.gz")!)
    );

    /// <summary>Takes the place of the shipped weights for the code that sets it. Only Apparat.Training does.</summary>
    public static AsyncLocal<ClauseModel?> Substitute { get; } = new();

    public static ClauseModel Shipped => Substitute.Value ?? Embedded.Value;

    public static ClauseModel Read(Stream stream)
    {
        using var file = new BinaryReader(new GZipStream(stream, CompressionMode.Decompress));
        return new(Weights.Read(file), Weights.Read(file), Weights.Read(file), Weights.Read(file));
    }

    public void Write(Stream stream)
    {
        using var file = new BinaryWriter(new GZipStream(stream, CompressionLevel.SmallestSize));
        foreach (var weights in new[] { Finding, Ranking, Answering, Naming })
            weights.Write(file);
    }
}
