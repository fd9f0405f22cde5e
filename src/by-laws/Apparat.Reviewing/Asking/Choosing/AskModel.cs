using System.IO.Compression;
using Apparat.ByLaws.Questions.Model;

namespace Apparat.Reviewing.Asking;

/// <summary>What was learned from members' questions. Apparat.Training makes it.</summary>
/// <param name="Ranking">Scores the choices of <see cref="Asking.RelevanceFeatures"/>.</param>
/// <param name="Choosing">Scores those of <see cref="AnswerCandidates"/>.</param>
internal sealed record AskModel(Weights Ranking, Weights Choosing)
{
    /// <summary>Takes the place of the shipped weights for the code that sets it. Only Apparat.Training does.</summary>
    public static AsyncLocal<AskModel?> Substitute { get; } = new();

    public static AskModel Shipped =>
        Substitute.Value ?? (field ??= Read(typeof(AskModel).Assembly.GetManifestResourceStream("asking.gz")!));

    public static AskModel Read(Stream stream)
    {
        using var file = new BinaryReader(new GZipStream(stream, CompressionMode.Decompress));
        return new(Weights.Read(file), Weights.Read(file));
    }

    public void Write(Stream stream)
    {
        using var file = new BinaryWriter(new GZipStream(stream, CompressionLevel.SmallestSize));
        Ranking.Write(file);
        Choosing.Write(file);
    }
}
