namespace Apparat;

/// <summary>The text of an essay and its case, with the work on it that no reply changes.</summary>
internal sealed class EssayDocument
{
    public const int MostWords = 20_000;

    private readonly Claims _claims;
    private readonly string _scenario;
    private readonly IReadOnlyList<string> _notices;
    private MarkedEssay? _builtIn;

    /// <exception cref="DocumentException">The file cannot be read, or is too long.</exception>
    public EssayDocument(
        Claims claims,
        string scenario,
        DocumentSource file,
        IDocumentPrograms? programs,
        IProgress<double>? progress,
        CancellationToken cancel
    )
    {
        (_claims, _scenario) = (claims, scenario);
        (Paragraphs, _notices) = DocumentReader.ReadProse(file, programs, progress, cancel);
        if (Paragraphs.Sum(p => p.Count(' ') + 1) is > MostWords and var words)
            throw new DocumentException(
                DocumentProblem.TooLarge,
                $"{file.FileName} has {Writing.Count(words, "word")}, and Apparat checks at most {Writing.Count(MostWords, "word")} at once: check one chapter at a time."
            );
    }

    public IReadOnlyList<string> Paragraphs { get; }

    public EssayRequest Request => field ??= _claims.Request(Paragraphs);

    /// <exception cref="DocumentException">It cannot be read.</exception>
    public static string TextOf(DocumentSource file, IDocumentPrograms? programs, IProgress<double>? progress, CancellationToken cancel) =>
        string.Join('\n', DocumentReader.ReadProse(file, programs, progress, cancel).Paragraphs);

    /// <summary>The marks of the built-in reader.</summary>
    public MarkedEssay Mark(CancellationToken cancel) =>
        _builtIn ??= CauseRecountAnnotator.AddTo(_claims.Mark(Paragraphs, cancel), _scenario, _claims.Scenario, cancel) with
        {
            Notices = [.. _notices],
        };
}
