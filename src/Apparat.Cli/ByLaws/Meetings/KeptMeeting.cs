using Apparat.Agendas;
using Apparat.Cli.Importing;
using Apparat.Reviewing.Page;
using Apparat.Simulation.Storage;

namespace Apparat.Cli.Meetings;

/// <summary>A meeting in its file. Each change starts from the file as it is then, and is saved at once.</summary>
/// <param name="file">Null for a new meeting, which is named after its kind and its day.</param>
/// <param name="documents">Its by-laws.</param>
/// <param name="clerk">Makes the changes.</param>
internal sealed class KeptMeeting(string? file, string[] documents, MeetingClerk clerk)
{
    private readonly bool _isNew = file is null;
    private string? _file = file;

    public MeetingClerk Clerk => clerk;

    public MeetingRecord Record { get; private set; } = Read(file);

    public string FilePath => _file ?? FreeName(MeetingFile.Ending);

    private string Folder => Path.GetDirectoryName(_file ?? documents[0])!;

    public static MeetingRecord Read(string? file) => File.Exists(file) ? MeetingFileReader.Read(file, DocumentLoader.Bytes(file)) : new();

    /// <summary>The files beside a document whose meetings fit. Of several, those that are not finished.</summary>
    /// <remarks>A file with a mistake stops the search, unless there is a way to warn of it.</remarks>
    public static string[] FindBeside(string document, Func<MeetingRecord, bool> fits, Action<string>? warn = null)
    {
        var folder = new FileInfo(document).Directory!;
        var found = (
            from info in folder.Exists ? folder.GetFiles($"*{MeetingFile.Ending}") : []
            let path = Path.Combine(Path.GetDirectoryName(document)!, info.Name)
            let meeting = ReadOrWarn(path)
            where
                meeting is not null
                && fits(meeting)
                && (meeting.Rules is [] || Path.GetFileNameWithoutExtension(meeting.Rules[0]) == Path.GetFileNameWithoutExtension(document))
            select (Path: path, meeting.IsFinished)
        ).ToLookup(one => one.IsFinished, one => one.Path);
        return [.. found[!found.Contains(false)].Order(StringComparer.Ordinal)];

        MeetingRecord? ReadOrWarn(string path)
        {
            try
            {
                return Read(path);
            }
            catch (AnswersException mistake) when (warn is not null)
            {
                warn($"{mistake.Message} That meeting is left out.");
                return null;
            }
        }
    }

    public ItemCount Count(int number) => clerk.Count(Record, Record[number]);

    /// <summary>Fills in a field of an item, or with 0 one of the meeting.</summary>
    public void Set(int number, string key, string value) => Apply(new MeetingEdit(MeetingAction.Set, number, new() { [key] = value }));

    public void Apply(params IEnumerable<MeetingEdit> edits)
    {
        var isThere = File.Exists(_file);
        var before = isThere ? Read(_file) : Record;
        var home = Path.GetFullPath(Path.Combine(Folder, "."));
        Record = clerk.Apply(before, edits) with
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

    /// <summary>A name beside it that no file has, such as annual-2027-04-20-minutes.docx.</summary>
    public string FreeName(string ending) =>
        Enumerable
            .InfiniteSequence(1, 1)
            .Select(number => Path.Combine(Folder, $"{MeetingFile.StemOf(Record)}{(number > 1 ? $"-{number}" : "")}{ending}"))
            .First(name => !Path.Exists(name));
}
