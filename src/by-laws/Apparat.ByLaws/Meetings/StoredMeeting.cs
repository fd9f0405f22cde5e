using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Apparat.ByLaws;

/// <summary>
/// The place in the store for one kind of meeting under by-laws that have saved answers, so that a count need not read them again.
/// It is a cache: an entry counts only for the same bytes of program, documents, answers and import.
/// </summary>
internal sealed class StoredMeeting
{
    private const int MostKept = 100;

    /// <summary>A type of each assembly that has a part in reading a document.</summary>
    public static readonly ImmutableArray<Type> Readers =
    [
        typeof(ByLawDocument),
        typeof(ScenarioDraft),
        typeof(DocumentRules),
        typeof(Rulebook),
        typeof(ByLawReader),
        typeof(DocumentReader),
        typeof(Writing),
        typeof(ScenarioReader),
        typeof(CharterLinter),
        typeof(VoteHoldings),
        typeof(Chance),
        typeof(WholeFile),
        typeof(Scenario),
    ];

    private readonly string _store;
    private readonly string[] _documents;
    private readonly MeetingKind _kind;
    private readonly string _name;
    private readonly string? _sourcesAtStart;

    /// <summary>Make it before the documents are opened, so that it can tell whether they change meanwhile.</summary>
    public StoredMeeting(string store, string[] documents, MeetingKind kind)
    {
        (_store, _documents, _kind) = (store, documents, kind);
        _name = DigestOf([$"{kind}", .. documents.Select(Path.GetFullPath)]);
        _sourcesAtStart = DigestOfSources();
    }

    private string AnswersPath => AnswersFile.PathFor(_documents[0]);

    public static int CountIn(string store) => CacheIn(store).ListFiles().Length;

    /// <summary>Removes every stored meeting; other files in the store stay.</summary>
    public static void Clear(string store) => CacheIn(store).Clear();

    /// <summary>Null if none was stored, if it is damaged, or if anything that it came from has changed.</summary>
    public PreparedMeeting? Find()
    {
        if (_sourcesAtStart is null || TryRead(AnswersPath) is not { } answers)
            return null;
        return CacheIn(_store)
            .Read(_name, OriginWith(answers), stream => JsonSerializer.Deserialize(stream, PreparedMeetingJson.Default.PreparedMeeting));
    }

    /// <summary>Stores the meeting of these documents as they were opened, if their files still say the same.</summary>
    public void Keep(ByLawDocument byLaws)
    {
        // Pages that could not be read may be read next time, once another program is installed.
        if (byLaws.Source.Document.Unread is not [])
            return;
        if (_sourcesAtStart is null || TryRead(AnswersPath) is not { } answers || DigestOfSources() != _sourcesAtStart)
            return;
        try
        {
            if (AnswersFile.Write(AnswersFile.Read(AnswersPath, answers)) != byLaws.Answers)
                return;
            var meeting = byLaws.PrepareMeeting(_kind);
            var json = JsonSerializer.SerializeToUtf8Bytes(meeting, PreparedMeetingJson.Default.PreparedMeeting);
            MakePrivateFolder(FolderIn(_store));
            var cache = CacheIn(_store);
            cache.Write(_name, OriginWith(answers), stream => stream.Write(json));
            cache.Prune(MostKept, _ => 1);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or AnswersException)
        {
            // Without an entry the next count is only slower.
        }
    }

    private static string FolderIn(string store) => Path.Combine(store, "meetings");

    private static SealedCache CacheIn(string store) => new(FolderIn(store), ".meeting");

    // Entries quote clauses, which other users of the computer may have no right to read.
    private static void MakePrivateFolder(string folder)
    {
        if (OperatingSystem.IsWindows())
            Directory.CreateDirectory(folder);
        else
            Directory.CreateDirectory(folder, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
    }

    private string OriginWith(byte[] answers) => _sourcesAtStart + DigestOf(answers);

    // Of the program, the documents and their import. Null if a change to them could go unnoticed.
    private string? DigestOfSources()
    {
        var documents = Array.ConvertAll(_documents, TryRead);
        if (Array.Exists(documents, bytes => bytes is null))
            return null;
        var import = ImportFolder.FindFor(_documents[0]);
        // A scenario that was edited by hand may draw on any other file.
        if (import?.IsEdited() == true)
            return null;
        var choices = import?.Paths ?? (SavedCopy.Of(_documents[0]) is { } copy ? [copy.IndexPath] : []);
        return DigestOf([
            .. Readers.Select(type => $"{type.Module.ModuleVersionId}"),
            .. documents.Concat(choices.Select(TryRead)).Select(bytes => DigestOf(bytes ?? [])),
        ]);
    }

    // A pipe has no length, and reading it would use it up.
    private static byte[]? TryRead(string file)
    {
        try
        {
            if (file == AnswersFileStore.NoFile || !File.Exists(file) || WholeFile.IsDevice(file))
                return null;
            var target = File.ResolveLinkTarget(Path.GetFullPath(file), returnFinalTarget: true) ?? new FileInfo(file);
            return target is FileInfo { Exists: true, Length: > 0 } ? ByLawDocument.ReadFile(file) : null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static string DigestOf(string[] texts) => DigestOf(Encoding.UTF8.GetBytes(string.Join('\0', texts)));

    private static string DigestOf(byte[] bytes) => Convert.ToHexStringLower(SHA256.HashData(bytes));
}

[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata, IgnoreReadOnlyProperties = true)]
[JsonSerializable(typeof(PreparedMeeting))]
internal sealed partial class PreparedMeetingJson : JsonSerializerContext;
