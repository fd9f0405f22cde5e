namespace Apparat.History;

/// <summary>The text of an essay and its case, with the work on it that no reply changes.</summary>
internal sealed class EssayDocument
{
    public const int MostWords = 20_000;

    private readonly EssayCase _case;
    private readonly IReadOnlyList<string> _notices;
    private MarkedEssay? _builtIn;

    /// <exception cref="DocumentException">The file cannot be read, or is too long.</exception>
    public EssayDocument(
        EssayCase onCase,
        DocumentSource file,
        IDocumentPrograms? programs,
        IProgress<double>? progress,
        CancellationToken cancel
    )
    {
        _case = onCase;
        (Paragraphs, _notices) = DocumentReader.ReadProse(file, programs, progress, cancel);
        if (Paragraphs.Sum(p => p.Count(' ') + 1) is > MostWords and var words)
            throw new DocumentException(
                DocumentProblem.TooLarge,
                $"{file.FileName} has {Writing.Count(words, "word")}, and Apparat checks at most {Writing.Count(MostWords, "word")} at once: check one chapter at a time."
            );
    }

    public IReadOnlyList<string> Paragraphs { get; }

    public EssayRequest Request => field ??= _case.Request(Paragraphs);

    /// <exception cref="DocumentException">It cannot be read.</exception>
    public static string TextOf(DocumentSource file, IDocumentPrograms? programs, IProgress<double>? progress, CancellationToken cancel) =>
        string.Join('\n', DocumentReader.ReadProse(file, programs, progress, cancel).Paragraphs);

    /// <summary>The marks of the built-in reader.</summary>
    public MarkedEssay Mark(CancellationToken cancel) => _builtIn ??= _case.Mark(Paragraphs, cancel) with { Notices = [.. _notices] };
}
