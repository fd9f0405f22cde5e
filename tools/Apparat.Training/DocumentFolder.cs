using System.Collections.Concurrent;

namespace Apparat.Training;

/// <summary>A folder with documents in "docs". Every trainer gets them from here, and none gets one of the test part.</summary>
internal sealed class DocumentFolder
{
    /// <summary>The year decides how many days lie between two dates. A fixed one keeps training and scores repeatable.</summary>
    public static readonly DateOnly Today = new(2027, 1, 1);

    private static readonly string[] LabelNames =
    [
        "gold",
        "labels.tsv",
        "asked.tsv",
        "loopholes.tsv",
        Chains.LabelledChain.Table,
        Duties.LabelledProcedures.Table,
    ];

    private readonly ConcurrentDictionary<string, ImportedDocument?> _read = new();

    public DocumentFolder(string location)
    {
        Location = location;
        Tables = LabelNames.Any(name => Path.Exists(Path.Combine(location, name))) ? location : SourceTree.Corpus;
        Listed = ListedDocument.In(Tables);
    }

    public string Location { get; }

    public string Docs => Path.Combine(Location, "docs");

    /// <summary>Where its labels and sources.tsv are: in the folder itself if it has labels, and otherwise in the project's corpus.</summary>
    public string Tables { get; }

    /// <summary>Empty if it has no sources.tsv.</summary>
    public List<ListedDocument> Listed { get; }

    /// <summary>A folder whose documents are already there.</summary>
    public static DocumentFolder Open(string location) =>
        Directory.Exists(Path.Combine(location, "docs"))
            ? new(location)
            : throw new InputException(
                $"{location} has no folder docs. Put the documents there and their labels beside it, or run: fetch {location}"
            );

    /// <summary>The test part, or all documents if there is no list of parts.</summary>
    public IEnumerable<string> ListForScoring(Func<string, bool> hasLabels) =>
        ListFiles(name => hasLabels(name) && (Listed.Count == 0 || Listed.Exists(listed => listed.IsTest && listed.Name == name)));

    /// <summary>Makes something of each document outside the test part. A file is read once, however many trainers ask for it.</summary>
    public List<T> ReadForTraining<T>(Func<string, bool> hasLabels, Func<string, ImportedDocument, TextWriter, T> make, TextWriter log)
        where T : class
    {
        // The corpus's test part also stays out if it was copied to another folder.
        var kept = Listed
            .Concat(ListedDocument.In(SourceTree.Corpus))
            .Where(listed => listed.IsTest)
            .Select(listed => listed.Name)
            .ToHashSet();
        return [.. Cores.Map(ListFiles(name => hasLabels(name) && !kept.Contains(name)), Make, log).OfType<T>()];

        // A document remembers the learned reader's answers. A new one forgets those that earlier weights gave.
        T? Make(string file, TextWriter own) =>
            _read.GetOrAdd(file, Read, own) is { } read
                ? make(
                    Path.GetFileNameWithoutExtension(file),
                    new(read.Document, read.Reading, read.Sentences, read.ProposedLaw, new(read.Sources)),
                    own
                )
                : null;
    }

    private IEnumerable<string> ListFiles(Func<string, bool> isWanted) =>
        Directory.GetFiles(Docs).Where(file => isWanted(Path.GetFileNameWithoutExtension(file))).Order(StringComparer.Ordinal);

    private static ImportedDocument? Read(string file, TextWriter log)
    {
        try
        {
            return ImportedDocument.Of(DocumentReader.Read(File.ReadAllBytes(file), file)).WithBuiltInReading(default);
        }
        catch (DocumentException e)
        {
            log.WriteLine($"Left out: {e.Message}");
            return null;
        }
    }
}
