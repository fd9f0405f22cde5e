using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>
/// The folder of an import: scenario.yaml, which the user may edit, and import.json, which has the choices and the scenario as it was written.
/// </summary>
internal sealed class ImportFolder
{
    private const string RecordName = "import.json";
    private const string Schema = "apparat/import-record/1";

    private readonly string folder;
    private readonly ImportRecord? record;

    /// <summary>Opens a folder, which need not exist yet.</summary>
    /// <exception cref="IOException">Its import.json cannot be read.</exception>
    public ImportFolder(string folder)
    {
        this.folder = folder;
        var path = Path.Combine(folder, RecordName);
        if (!File.Exists(path))
            return;
        try
        {
            record = JsonSerializer.Deserialize(File.ReadAllText(path), ImportRecordJson.Default.ImportRecord) is { Schema: Schema } known
                ? known
                : throw new JsonException();
        }
        catch (JsonException e)
        {
            throw new IOException(
                $"{path} is damaged, or was not written by this version of Apparat. Restore it, or move the folder away to start again.",
                e
            );
        }
    }

    /// <summary>The name that the folder of a document gets, unless the user gives one.</summary>
    public static string NameFor(string document) =>
        Path.GetFileNameWithoutExtension(document) + (Path.HasExtension(document) ? "" : "-scenario");

    /// <summary>The folder of that name, here or beside the document, if the document was imported into it.</summary>
    public static ImportFolder? FindFor(string document) =>
        new[] { "", Path.GetDirectoryName(document)! }
            .Select(parent => new ImportFolder(Path.Combine(parent, NameFor(document))))
            .Where(folder => folder.DocumentName == Path.GetFileName(document))
            .MinBy(folder => !folder.DocumentPaths.Contains(Path.GetFullPath(document)));

    /// <summary>The path of its scenario file.</summary>
    public string ScenarioPath => Path.Combine(folder, ScenarioReader.MainFile);

    /// <summary>The paths of the files that hold its choices.</summary>
    internal string[] Paths => [Path.Combine(folder, RecordName), ScenarioPath];

    /// <summary>The file name of the document that was imported last; null if none was.</summary>
    public string? DocumentName => record?.Document;

    /// <summary>The full paths of the files that were imported. Older records have only a name, which is looked for here and one folder up.</summary>
    public string[] DocumentPaths =>
        record is null ? []
        : record.Files is { } files ? [.. files.Select(file => FullPath(file.Path))]
        : [.. new[] { record.Document, $"../{record.Document}" }.Select(FullPath).Where(File.Exists).Take(1)];

    /// <summary>Whether some files are those that were imported, to the last byte.</summary>
    public bool WasImportedFrom(IEnumerable<string> paths) =>
        record?.Files?.Select(file => file.Sha256).SequenceEqual(paths.Select(DigestOf)) == true;

    /// <summary>Whether an older record, which cannot compare bytes, differs from a document only in headings and numbers.</summary>
    public bool WasOnlyReadDifferently(ImportedDocument document) =>
        record is { Files: null } && ReimportMatcher.FormerIds(Sentences, document) is not null;

    /// <summary>The sentences of that document.</summary>
    public ImmutableArray<SentenceVersion> Sentences => record?.Sentences ?? [];

    /// <summary>Whether a document is a version of the one imported last: a quarter of the sentences or nearly all words are the same.</summary>
    public bool IsVersionOf(ImportedDocument document) =>
        record is not null
        && (
            4 * Sentences.IntersectBy(document.Sentences.Select(s => s.Key), s => s.Key).Count() >= Sentences.Length
            || ReimportMatcher.HasSameWords(Sentences, document)
        );

    /// <summary>The choices made so far, including those made by editing the scenario, and the parts whose edits are not among them.</summary>
    /// <exception cref="ScenarioException">The scenario file is no longer YAML.</exception>
    public (ImportChoices Choices, ImmutableArray<string> NotKept) Choices(DateOnly today)
    {
        var choices = new ImportChoices(today);
        if (record is null)
            return (choices, []);
        choices = choices with
        {
            Sentences = record.Choices.ToImmutableDictionary(),
            Law = record.Law,
            Sizes = record.Sizes.ToImmutableDictionary(),
            Turnout = record.Turnout,
            Edits = choices.Edits.AddRange(record.Edits),
            Earlier = Sentences,
            Open = InputFile.Beside(Path.GetFullPath(folder)),
        };
        return IsEdited()
            ? HandEdits.AddTo(
                choices,
                Parse(Encoding.UTF8.GetBytes(string.Join('\n', record.Written))),
                Parse(InputFile.Read(ScenarioPath)),
                Sentences
            )
            : (choices, []);
    }

    /// <summary>What to record of some files as they are now.</summary>
    public ImportedFile[] Describe(IEnumerable<string> paths) =>
        [.. paths.Select(path => new ImportedFile(Path.GetRelativePath(folder, path).Replace('\\', '/'), DigestOf(path)))];

    /// <summary>Writes a draft, and records the files that it was read from.</summary>
    public string? Save(ScenarioDraft draft, ImportedFile[]? files)
    {
        var (yaml, diagnostics) = new ScenarioFormatter(ActiveLexicon.Lexicon).Format(
            draft.Yaml,
            ScenarioReader.MainFile,
            draft.Choices.Open
        );
        if (diagnostics.Any(d => d.Severity == Severity.Error))
            throw Unreadable(diagnostics.Where(d => d.Severity == Severity.Error));
        Directory.CreateDirectory(folder);
        var copy = IsEdited()
            ? Enumerable
                .Range(1, int.MaxValue)
                .Select(n => FormattableString.Invariant($"{ScenarioPath}.{n}.bak"))
                .First(path => !Path.Exists(path))
            : null;
        if (copy is not null)
            File.Copy(ScenarioPath, copy);
        var choices = draft.Choices;
        var next = new ImportRecord(
            Schema,
            draft.Source.Document.FileName,
            choices.Law,
            choices.Turnout,
            new(choices.Sizes, StringComparer.Ordinal),
            new(choices.Sentences, StringComparer.Ordinal),
            new(choices.Edits, StringComparer.Ordinal),
            [.. draft.Source.Sentences.Select(s => s.Version)],
            yaml.Split('\n'),
            files
        );
        WholeFile.Write(ScenarioPath, yaml);
        WholeFile.Write(Path.Combine(folder, RecordName), JsonSerializer.Serialize(next, ImportRecordJson.Default.ImportRecord) + "\n");
        return copy;
    }

    private static ScenarioException Unreadable(IEnumerable<Diagnostic> errors) =>
        new(new(null, [.. errors], ImmutableDictionary<string, ImmutableArray<string>>.Empty, []));

    private static string DigestOf(string path) =>
        Convert.ToHexStringLower(SHA256.HashData(InputFile.ReadShared(path, DocumentReader.MostBytes)));

    private string FullPath(string path) => Path.GetFullPath(Path.Combine(folder, path));

    /// <summary>Whether somebody has changed its scenario by hand.</summary>
    public bool IsEdited() =>
        File.Exists(ScenarioPath)
        && !File.ReadAllText(ScenarioPath).ReplaceLineEndings("\n").Split('\n').SequenceEqual(record?.Written ?? []);

    private Node Parse(byte[] bytes)
    {
        var diagnostics = new Diagnostics();
        return YamlText.Read(ScenarioPath, bytes, diagnostics).Root is { } root && !diagnostics.HasErrors
            ? root
            : throw Unreadable(diagnostics.All);
    }
}

internal sealed record ImportRecord(
    string Schema,
    string Document,
    string? Law,
    double? Turnout,
    SortedDictionary<string, int> Sizes,
    SortedDictionary<string, ImmutableArray<string>> Choices,
    SortedDictionary<string, string> Edits,
    ImmutableArray<SentenceVersion> Sentences,
    string[] Written,
    ImportedFile[]? Files = null
);

/// <summary>A file that was imported, with its path from the folder of the import.</summary>
internal sealed record ImportedFile(string Path, string Sha256);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    WriteIndented = true,
    NewLine = "\n",
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(ImportRecord))]
internal sealed partial class ImportRecordJson : JsonSerializerContext;
