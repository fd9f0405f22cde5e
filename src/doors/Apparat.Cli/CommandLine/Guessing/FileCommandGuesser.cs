namespace Apparat.Cli;

/// <summary>Sends a file to the job for its kind.</summary>
internal sealed class FileCommandGuesser(Terminal terminal, IReadOnlyList<ShippedExample> examples, CancellationToken cancel)
{
    // An essay names its people every few sentences. The rules of a society that is called after one of them do not.
    private const int MostWordsBetweenNames = 50;

    /// <summary>A file that is missing counts too, so that its job can say so.</summary>
    public static bool IsFile(string word) => File.Exists(word) || DocumentReader.IsDocument(word) || TableInputFile.At(word).IsTable;

    /// <summary>A pipe has no length, and can be read only once.</summary>
    public static bool IsListOfMembers(string word, CancellationToken cancel) =>
        FileKinds.MayBeList(word)
        && SafeFileSaver.IsThere(word)
        && SafeFileSaver.Target(word).Length is > 0 and <= DocumentReader.MostBytes
        && FileKinds.Of(word, File.ReadAllBytes(word), cancel) == FileKind.ListOfMembers;

    /// <summary>The job for some files, by the kind of the first.</summary>
    public List<GuessedCommandLine> For(string[] files)
    {
        if (
            files is [var document]
            && ScenarioSearch.IsDocument(document)
            && !ByLawFileFinder.IsSure(document)
            && CasesIfEssay(document) is [_, ..] cases
        )
            return cases.ConvertAll(history => EssayCheck(history, document));
        if (files is [var list] && IsListOfMembers(list, cancel))
            return [new([InputKind.Members.Command, list])];
        var isTable = TableInputFile.At(files[0]).IsTable && !DocumentReader.IsDocument(files[0]);
        return [new([isTable ? InputKind.Votes.Command : InputKind.ByLaws.Command, .. files])];
    }

    /// <summary>The cases whose people an essay names most, or else all that have a record.</summary>
    public List<ShippedExample> CasesOf(string essay) =>
        ExampleSearch.MostNamed(WordsOf(essay, new ExternalConverters()), Cases).ToList() is [_, ..] named ? named : [.. Cases];

    /// <summary>The cases of the first essay in a folder. None for the folder of a scenario.</summary>
    public List<ShippedExample> CasesOfFolder(string folder) =>
        Directory.Exists(folder) && !File.Exists(Path.Combine(folder, ScenarioFile.MainFile))
            ? EssayFolderMarker.EssaysIn(folder).Select(CasesIfEssay).FirstOrDefault(cases => cases is [_, ..], [])
            : [];

    public static GuessedCommandLine EssayCheck(ShippedExample history, string essay) =>
        new(["claims", history.Name, "--essay", essay], history.Title);

    private IEnumerable<ShippedExample> Cases => examples.Where(example => example.HasRecord);

    private List<ShippedExample> CasesIfEssay(string file)
    {
        try
        {
            // Without other programs, so that no scan is recognised twice.
            var words = WordsOf(file, programs: null);
            return
            [
                .. from history in ExampleSearch.MostNamed(words, Cases)
                where ExampleSearch.TimesNamed(history, words) * MostWordsBetweenNames >= words.Length
                select history,
            ];
        }
        catch (DocumentException)
        {
            // The review reads it, or says why it cannot.
            return [];
        }
    }

    private string[] WordsOf(string file, IDocumentPrograms? programs)
    {
        var text = new DocumentLoader(terminal).Read(
            [file],
            file,
            (sources, progress, stop) => EssayDocument.TextOf(sources[0], programs, progress, stop),
            cancel
        );
        return ExampleSearch.WordsOf(text);
    }
}
