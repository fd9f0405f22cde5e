using Apparat.Readers;

namespace Apparat.Cli;

/// <summary>Reads a document from a file or from standard input.</summary>
internal sealed class DocumentLoader(Terminal terminal)
{
    public const string Formats = ".docx, .doc, .odt, .rtf, .pdf, .html, .md, .rst, .tex, .txt";

    private const string Pasted = "by-laws.txt";
    private const int Width = 112;
    private const int MostMinutes = 3;
    private const long MostMemory = 2L << 30;

    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(250);

    /// <summary>Whether a language model is about to read the document, which may then be in any language.</summary>
    public bool IsForModel { get; init; }

    /// <summary>Whether the clauses on who chooses the governing body are on the screen while the rest is read.</summary>
    public bool ShowsFirstClauses { get; init; }

    public static string FolderFor(string file) => ImportFolder.NameFor(NameOf(file));

    /// <summary>Opens files as one set of rules, with all that the user has saved about them.</summary>
    public ByLawDocument Open(string[] files, ByLawOptions options, CancellationToken cancel)
    {
        var set = LintTarget.OfDocuments(files);
        return Open(Read(set, cancel), set, options, cancel);
    }

    public ByLawDocument Open(ImportedDocument document, LintTarget set, ByLawOptions options, CancellationToken cancel)
    {
        var import = set.EarlierImportOf(document);
        SayUsing(import);
        if (SavedCopy.Of(set.Files[0]) is { } copy && copy.Documents.Length > set.Files.Length)
            terminal.Say($"The site read these together: {string.Join(' ', copy.Documents.Select(ImportSummary.Typed))} --together");
        return ByLawDocument.Open(document, set.Files[0], import, options, cancel);
    }

    /// <summary>Says which earlier import is used, if any.</summary>
    public void SayUsing(ImportFolder? import)
    {
        if (import is not null)
            terminal.Say($"Using your choices from {ScenarioFile.FromHere(import.ScenarioPath)}.");
    }

    /// <summary>Saves new answers. If that fails, it says so and goes on with them, since the work at hand needs them.</summary>
    public ByLawDocument TrySave(ByLawDocument byLaws, CancellationToken cancel)
    {
        try
        {
            return byLaws.Save(terminal.Say, cancel);
        }
        catch (IOException failure)
        {
            terminal.Say(failure.Message);
            return byLaws;
        }
    }

    /// <summary>Saves what the user has added. A model's reading that could not be saved is not tried again by itself.</summary>
    public ByLawDocument SaveChanges(ByLawDocument before, ByLawDocument after, CancellationToken cancel) =>
        before == after ? after : after.Save(terminal.Say, cancel);

    /// <summary>Says where the answers went, if there are new ones.</summary>
    public void SaySaved(ByLawDocument before, ByLawDocument after)
    {
        if (before == after)
            return;
        if (after.AnswersPath is null)
            terminal.Say("The answers were not saved, because the document has no file.");
        else if (!after.HasUnsavedAnswers)
            terminal.Say($"Saved the answers: {after.AnswersPath}");
    }

    /// <summary>Reads files as one set of rules. Each is named by its path from the folder of the first.</summary>
    public ImportedDocument Read(string[] files, CancellationToken cancel) =>
        IsForModel || ByLawDocument.HasSavedReply(files[0]) ? Read(files, Pasted, AsSentences, cancel)
        : ShowsFirstClauses ? ReadFirstClausesFirst(Sources(files), cancel)
        : Read(Sources(files), cancel);

    public ImportedDocument Read(LintTarget set, CancellationToken cancel) =>
        set.Words is { } words ? Read([JottedRules.AsDocument(words)], cancel) : Read(set.Files, cancel);

    public ImportedDocument Read(DocumentSource[] sources, CancellationToken cancel) => Watched(sources, AsRules, cancel);

    /// <summary>Reads files in any way, within limits of time and memory. Standard input gets the name <paramref name="pasted"/>.</summary>
    public T Read<T>(
        string[] files,
        string pasted,
        Func<DocumentSource[], IProgress<double>, CancellationToken, T> read,
        CancellationToken cancel
    ) => Watched(Sources(files, pasted), read, cancel);

    /// <summary>The bytes of some files. Each is named by its path from the folder of the first.</summary>
    public static DocumentSource[] Sources(string[] files, string pasted = Pasted)
    {
        var contents = Array.ConvertAll(files, Bytes);
        var home = Path.GetDirectoryName(Path.GetFullPath(files[0]))!;
        return
        [
            .. files.Zip(contents, (file, bytes) =>
                new DocumentSource(file == ScenarioFile.StandardInput ? pasted : Path.GetRelativePath(home, file).Replace('\\', '/'), bytes)
            ),
        ];
    }

    private ImportedDocument ReadFirstClausesFirst(DocumentSource[] sources, CancellationToken cancel)
    {
        var sentences = Watched(
            sources,
            (_, progress, stop) => Import.ReadEnglishSentences(sources, new ExternalConverters(), progress, stop),
            cancel
        );
        var first = Watched(sources, (_, _, stop) => FirstClauses.Of(sentences, stop), cancel);
        // The last row is the cursor's.
        terminal.SayInPassing(first.Rows(terminal.Fit(Width), terminal.Rows - 1));
        return Watched(sources, (_, _, stop) => Import.ReadRules(sentences, stop), cancel);
    }

    private static ImportedDocument AsSentences(DocumentSource[] sources, IProgress<double> progress, CancellationToken cancel) =>
        Import.ReadSentences(sources, new ExternalConverters(), progress, cancel);

    private static ImportedDocument AsRules(DocumentSource[] sources, IProgress<double> progress, CancellationToken cancel) =>
        Import.ReadAll(sources, new ExternalConverters(), progress, cancel);

    /// <summary>The same for files that are in memory already.</summary>
    public T Watched<T>(
        DocumentSource[] sources,
        Func<DocumentSource[], IProgress<double>, CancellationToken, T> read,
        CancellationToken cancel
    )
    {
        var (share, seen) = (0.0, 0.0);
        using var progress = RunProgressDisplay.Of(terminal, null);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        // The parsers of PDF, HTML and Markdown cannot be interrupted at every step, so a crafted file is watched from outside.
        var reading = Task.Run(() => read(sources, new Progress<double>(done => share = done), stop.Token), cancel);
        var memoryBefore = GC.GetTotalMemory(forceFullCollection: false);
        try
        {
            for (var stalled = TimeSpan.Zero; Task.WaitAny([reading], (int)Tick.TotalMilliseconds, cancel) < 0; )
            {
                (stalled, seen) = (share > seen ? TimeSpan.Zero : stalled + Tick, share);
                if (stalled.TotalMinutes > MostMinutes || GC.GetTotalMemory(forceFullCollection: false) - memoryBefore > MostMemory)
                    throw new DocumentException(
                        DocumentProblem.TooLarge,
                        $"{string.Join(" with ", sources.Select(s => s.FileName))} takes more than {MostMinutes} minutes or {MostMemory >> 30} GB to read: save it as plain text."
                    );
                progress.Now(share > 0 ? $"Reading the document ({100 * share:0}%)" : "Reading the document");
            }
            return reading.GetAwaiter().GetResult();
        }
        finally
        {
            // Other programs get a moment to end, and their temporary files to be removed.
            stop.Cancel();
            Task.WaitAny([reading], TimeSpan.FromSeconds(1));
        }
    }

    private static string NameOf(string file) => file == ScenarioFile.StandardInput ? Pasted : Path.GetFileName(file);

    public static byte[] Bytes(string file)
    {
        if (file != ScenarioFile.StandardInput && !File.Exists(file))
            throw new UsageException(
                Directory.Exists(file)
                    ? $"\"{file}\" is a folder. Name the document in it, such as by-laws.docx."
                    : $"There is no file \"{file}\"."
            );
        if (file != ScenarioFile.StandardInput)
            return ByLawDocument.ReadFile(file);
        using var input = Console.OpenStandardInput();
        return InputFile.Read(input, DocumentReader.MostBytes);
    }
}
