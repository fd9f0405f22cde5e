using System.Security.Cryptography;
using System.Text;

namespace Apparat.Cli;

/// <summary>The documents that were read last. The id of each is a hash of its path and content.</summary>
internal sealed class DocumentCache(Terminal terminal, AllowedFolders folders)
{
    private const string Prefix = "doc-";

    private readonly RecentResultCache<QuotableDocument> _kept = new(12);

    public AllowedFolders Folders => folders;

    /// <summary>By its id or its path.</summary>
    public QuotableDocument Find(string name, ToolCallProgress work)
    {
        if (name.StartsWith(Prefix, StringComparison.Ordinal) && !Path.HasExtension(name))
            return Unchanged(
                _kept.Find(name) ?? throw new ToolException("document: this id is not known, or no longer. Call read_document again.")
            );
        var file = folders.Find(name);
        return Read(new(Path.GetFileName(file), DocumentLoader.Bytes(file)), file, work);
    }

    public QuotableDocument Paste(string text, ToolCallProgress work) => Read(new("by-laws.txt", Encoding.UTF8.GetBytes(text)), null, work);

    /// <summary>The document with the answers that lie beside it now.</summary>
    public static ByLawDocument WithAnswers(QuotableDocument document, CancellationToken cancel) =>
        document.File is not { } file ? document.Unaided
        : !HasLinkedAnswers(file) ? ByLawDocument.Open(document.Draft.Source, file, null, new(), cancel)
        : throw new ToolException("The file of answers is a link, which may lead out of the folders. Ask the user to copy it there.");

    /// <summary>The same; null if there are none.</summary>
    public static ByLawDocument? IfAnswered(QuotableDocument document, CancellationToken cancel) =>
        document.File is { } file && File.Exists(ByLawDocument.AnswersPathFor(file)) ? WithAnswers(document, cancel) : null;

    private static bool HasLinkedAnswers(string file) => new FileInfo(ByLawDocument.AnswersPathFor(file)).LinkTarget is not null;

    private static string IdOf(string? file, byte[] bytes) =>
        Prefix + Convert.ToHexStringLower(SHA256.HashData([.. Encoding.UTF8.GetBytes($"{file}\0"), .. bytes]))[..10];

    private QuotableDocument Unchanged(QuotableDocument kept) =>
        kept.File is null || IdOf(kept.File, DocumentLoader.Bytes(folders.Find(kept.File))) == kept.Id
            ? kept
            : throw new ToolException("document: its file has changed since you read it. Call read_document again.");

    private QuotableDocument Read(DocumentSource source, string? file, ToolCallProgress work)
    {
        var id = IdOf(file, source.Bytes);
        return _kept.Find(id) ?? _kept.Add(id, new DocumentLoader(terminal).Watched([source], Parse, work.Cancel));

        // A single clause will do, so this does not ask that Apparat itself finds a rule.
        QuotableDocument Parse(DocumentSource[] sources, IProgress<double> watch, CancellationToken cancel)
        {
            work.Report(0);
            var printed = Import.ReadSentences(sources, new ExternalConverters(), new PageProgress(watch, work), cancel);
            work.Report(PageProgress.Share);
            return new(id, file, ByLawDocument.OfAnyText(printed, file is null || HasLinkedAnswers(file) ? null : file, cancel), cancel);
        }
    }

    private sealed class PageProgress(IProgress<double> watch, ToolCallProgress work) : IProgress<double>
    {
        public const double Share = 0.7;

        public void Report(double value)
        {
            watch.Report(value);
            work.Report(Share * value);
        }
    }
}
