using System.Security.Cryptography;
using System.Text;
using Apparat.Cli.Converting;
using Apparat.Cli.Importing;
using Apparat.Documents;
using Apparat.Importing;
using Apparat.Site;

namespace Apparat.Cli.Assisting;

/// <summary>The documents that were read last. The id of each is a hash of its path and content.</summary>
internal sealed class OpenDocuments(Terminal terminal, Folders folders)
{
    private const string Prefix = "doc-";

    private readonly Recent<QuotedDocument> _kept = new(12);

    public Folders Folders => folders;

    /// <summary>By its id or its path.</summary>
    public QuotedDocument Find(string name, Work work)
    {
        if (name.StartsWith(Prefix, StringComparison.Ordinal) && !Path.HasExtension(name))
            return _kept.Find(name) ?? throw new ToolException("document: this id is not known, or no longer. Call read_document again.");
        var file = folders.Find(name);
        return Read(new(Path.GetFileName(file), DocumentFile.Bytes(file)), file, work);
    }

    public QuotedDocument Paste(string text, Work work) => Read(new("by-laws.txt", Encoding.UTF8.GetBytes(text)), null, work);

    private QuotedDocument Read(DocumentSource source, string? file, Work work)
    {
        var id = Prefix + Convert.ToHexStringLower(SHA256.HashData([.. Encoding.UTF8.GetBytes($"{file}\0"), .. source.Bytes]))[..10];
        return _kept.Find(id) ?? _kept.Add(id, new DocumentFile(terminal).Watched([source], Parse, work.Cancel));

        // A single clause will do, so this does not ask that Apparat itself finds a rule.
        QuotedDocument Parse(DocumentSource[] sources, IProgress<double> watch, CancellationToken cancel)
        {
            work.Report(0);
            var printed = DocumentReader.ReadAll(sources, new InstalledPrograms(), new Pages(watch, work), cancel);
            work.Report(Pages.Share);
            var draft = Import.Draft(ImportedDocument.Of(printed, cancel), new(DateOnly.FromDateTime(DateTime.Now)), cancel);
            return new(id, file, draft, cancel);
        }
    }

    private sealed class Pages(IProgress<double> watch, Work work) : IProgress<double>
    {
        public const double Share = 0.7;

        public void Report(double value)
        {
            watch.Report(value);
            work.Report(Share * value);
        }
    }
}
