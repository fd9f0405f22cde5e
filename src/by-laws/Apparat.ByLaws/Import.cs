namespace Apparat.ByLaws;

/// <summary>Drafts a scenario from by-laws, in memory: read a document once, then draft as often as the choices change.</summary>
internal static class Import
{
    /// <summary>Reads a document, finds its bodies and reads each sentence. This is the slow step.</summary>
    /// <exception cref="DocumentException">It cannot be read, or holds no by-laws in English.</exception>
    public static ImportedDocument Read(
        byte[] bytes,
        string fileName,
        IProgress<double>? progress = null,
        CancellationToken cancel = default
    ) => ReadAll([new(fileName, bytes)], programs: null, progress, cancel);

    /// <summary>Reads one or more files as one set of rules. Scans and .doc files need the other programs.</summary>
    /// <exception cref="DocumentException">One cannot be read, or they hold no by-laws in English.</exception>
    public static ImportedDocument ReadAll(
        IReadOnlyList<DocumentSource> files,
        IDocumentPrograms? programs = null,
        IProgress<double>? progress = null,
        CancellationToken cancel = default
    ) => ReadRules(ReadEnglishSentences(files, programs, progress, cancel), cancel);

    /// <summary>Reads only the sentences, for <see cref="ReadRules"/>.</summary>
    /// <exception cref="DocumentException">A file cannot be read, or is not in English.</exception>
    internal static ImportedDocument ReadEnglishSentences(
        IReadOnlyList<DocumentSource> files,
        IDocumentPrograms? programs,
        IProgress<double>? progress,
        CancellationToken cancel
    ) => ImportedDocument.Of(DocumentReader.ReadAll(files, programs, progress, cancel: cancel));

    /// <summary>A usable scenario. A reading that it cannot take leaves its sentence open, with the reason.</summary>
    /// <exception cref="ScenarioException">A choice cannot be used, such as a law that does not exist.</exception>
    public static ScenarioDraft Draft(ImportedDocument document, ImportChoices choices, CancellationToken cancel = default) =>
        Drafter.Draft(DocumentRules.Read(document, choices, cancel), cancel);

    /// <summary>The sentences that differ between two versions of a document.</summary>
    public static ImmutableArray<SentenceChange> Changes(IEnumerable<SentenceVersion> before, IEnumerable<ImportedSentence> after) =>
        SentenceChange.Between([.. before], [.. after.Select(s => s.Version)]);

    /// <summary>Runs the built-in reader.</summary>
    /// <exception cref="DocumentException">The document is not in English, or it finds no rule.</exception>
    internal static ImportedDocument ReadRules(ImportedDocument sentences, CancellationToken cancel)
    {
        if (sentences.Document.LanguageProblem is { } foreign)
            throw new DocumentException(DocumentProblem.OtherLanguage, foreign);
        var imported = sentences.WithBuiltInReading(cancel);
        if (!imported.HasRules(cancel))
            throw imported.Document.Unread is [_, ..] unread
                ? new DocumentException(
                    DocumentProblem.Scan,
                    $"{string.Join(' ', unread.Select(part => part.Notice))} Apparat found no rule in the rest."
                )
                : new DocumentException(
                    DocumentProblem.NoByLaws,
                    $"{imported.Document.FileName} does not seem to hold by-laws: Apparat found no rule on who elects, appoints, removes or decides"
                        + (SketchView.IsOne(imported) ? $"; {JottedRules.Example}." : ".")
                );
        return imported;
    }

    /// <summary>Reads only the sentences, in any language, of a document whose rules a language model gives.</summary>
    internal static ImportedDocument ReadSentences(
        IReadOnlyList<DocumentSource> files,
        IDocumentPrograms? programs,
        IProgress<double>? progress,
        CancellationToken cancel
    )
    {
        var imported = ImportedDocument.Of(DocumentReader.ReadAll(files, programs, progress, inAnyLanguage: true, cancel));
        return imported.Sources is []
            ? throw new DocumentException(
                DocumentProblem.NoByLaws,
                $"{imported.Document.FileName} has no sentence that could be a rule: choose another file."
            )
            : imported;
    }
}
