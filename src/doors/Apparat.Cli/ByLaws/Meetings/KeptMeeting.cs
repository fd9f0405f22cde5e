using Apparat.Readers;

namespace Apparat.Cli;

/// <summary>A meeting in its file. Each change starts from the file as it is then, and is saved at once. Other commands wait meanwhile.</summary>
/// <param name="file">Null for a new meeting, which is named after its kind and its day.</param>
/// <param name="documents">Its by-laws.</param>
/// <param name="clerk">Makes the changes.</param>
/// <param name="cancel">Stops the wait for another command.</param>
internal sealed class KeptMeeting(string? file, string[] documents, MeetingClerk clerk, CancellationToken cancel)
{
    private string? _file = file;
    private bool _isNew = file is null;

    public MeetingClerk Clerk => clerk;

    /// <summary>As it was last read or saved.</summary>
    public required MeetingRecord Record { get; set; }

    /// <summary>For a new meeting, finds the file if another command has started it since this one looked.</summary>
    public Func<string?> FindStarted { get; init; } = () => null;

    public string FilePath => _file ?? FreeName(MeetingFile.Ending);

    private string Folder => Path.GetDirectoryName(_file ?? documents[0])!;

    public static MeetingRecord Read(string? file) => File.Exists(file) ? MeetingFileReader.Read(file, DocumentLoader.Bytes(file)) : new();

    /// <summary>Whether a word names the file of a meeting. A pipe has no length, and reading it would use it up.</summary>
    public static bool IsOne(string file) =>
        MeetingFile.HasItsEnding(file)
        || (
            SafeFileSaver.IsThere(file)
            && SafeFileSaver.Target(file).Length is > 0 and <= YamlText.MostBytes
            && MeetingFile.IsOne(file, DocumentLoader.Bytes(file))
        );

    /// <summary>The meetings beside a document that are held by it. Hidden files are passed over, and so are copies of a file that is there.</summary>
    /// <remarks>A file with a mistake stops the search, unless there is a way to warn of it.</remarks>
    public static List<(string Path, MeetingRecord Meeting)> Beside(string document, Action<string>? warn = null)
    {
        var folder = new FileInfo(document).Directory!;
        var found = (
            from info in folder.Exists ? folder.GetFiles("*.y*ml*") : []
            let path = Path.Combine(Path.GetDirectoryName(document)!, info.Name)
            where info.Name is not ['.' or '~', ..] && Path.GetExtension(path) is ".yaml" or ".yml" or ".txt" && IsOne(path)
            let meeting = ReadOrWarn(path)
            where
                meeting is { Rules: [] }
                || Path.GetFileNameWithoutExtension(meeting?.Rules[0]) == Path.GetFileNameWithoutExtension(document)
            orderby path
            select (Path: path, Meeting: meeting)
        ).ToList();
        var named = found.Where(one => MeetingFile.HasItsEnding(one.Path)).Select(one => MeetingFile.StemOf(one.Meeting)).ToHashSet();
        return found.FindAll(one => MeetingFile.HasItsEnding(one.Path) || !named.Contains(MeetingFile.StemOf(one.Meeting)));

        MeetingRecord? ReadOrWarn(string path)
        {
            try
            {
                return Read(path);
            }
            catch (AnswersException mistake) when (warn is not null || !MeetingFile.HasItsEnding(path))
            {
                warn?.Invoke($"{mistake.Message} That meeting is left out.");
                return null;
            }
        }
    }

    public VoteCheck Check(int number, int vote = 0) => clerk.Check(Record, Record[number], vote);

    /// <summary>Fills in a field of an item, or with 0 one of the meeting.</summary>
    public void Set(int number, string key, string value) => Apply(new MeetingEdit(MeetingAction.Set, number, new() { [key] = value }));

    public void Apply(params IEnumerable<MeetingEdit> edits) => Apply(_ => edits);

    /// <summary>The same with edits that depend on the meeting as it is then.</summary>
    public void Apply(Func<MeetingRecord, IEnumerable<MeetingEdit>> edits)
    {
        var home = Path.GetFullPath(Path.Combine(Folder, "."));
        using var turn = FileLock.ForMeetingsIn(home, cancel);
        if (_file is null && FindStarted() is { } started)
            (_file, _isNew) = (started, false);
        var isThere = File.Exists(_file);
        var before = isThere ? Read(_file) : Record;
        Record = clerk.Apply(before, edits(before)) with
        {
            Rules = Array.ConvertAll(documents, one => Path.GetRelativePath(home, one).Replace('\\', '/')),
        };
        var text = clerk.Write(Record);
        _file = FilePath;
        if (!isThere || text != clerk.Write(before))
            WholeFile.Write(_file, text);
        if (_isNew && isThere && Record.Day != before.Day)
            File.Move(_file, _file = FreeName(MeetingFile.Ending));
    }

    /// <summary>The usual name of a paper beside it, such as annual-2027-04-20-minutes.docx.</summary>
    public string NameOf(string ending) => Path.Combine(Folder, MeetingFile.StemOf(Record) + ending);

    /// <summary>The same with a number, if a file has that name.</summary>
    public string FreeName(string ending) =>
        Enumerable
            .InfiniteSequence(1, 1)
            .Select(number => NameOf(number > 1 ? $"-{number}{ending}" : ending))
            .First(name => !Path.Exists(name));
}
