namespace Apparat;

/// <summary>Counts recorded votes again: did the members who came in later make the majority?</summary>
public sealed class Recount
{
    private const string Subfolder = "recount";

    private Recount(Scenario? scenario, VotingRecord record) => (Scenario, Record) = (scenario, record);

    /// <summary>Null for a folder of tables alone.</summary>
    internal Scenario? Scenario { get; }

    internal VotingRecord Record { get; }

    /// <summary>A scenario asks about those who came after its first day.</summary>
    internal NewMemberCriterion UsualNewcomers =>
        Scenario is null ? NewMemberCriterion.ByDefault(Record) : new CameAfterCriterion(Scenario.Calendar.From);

    /// <summary>Reads the votes and counts them again, as <c>apparat recount</c> does.</summary>
    /// <param name="name">A file of votes (CSV or Excel), a folder with such files, or a scenario with a folder "recount" next to it.</param>
    /// <param name="order">Who counts as new, and what the files do not say.</param>
    /// <param name="progress">Is told when each part of the work begins.</param>
    /// <param name="cancel">Ends the work.</param>
    /// <exception cref="FileNotFoundException">There are no such tables.</exception>
    /// <exception cref="ScenarioException">They have errors, or it is not clear how to read them.</exception>
    /// <exception cref="VoteChoiceException">The order does not fit the votes.</exception>
    public static RecountAnswer Run(
        string name,
        RecountOrder? order = null,
        Action<string>? progress = null,
        CancellationToken cancel = default
    )
    {
        ArgumentNullException.ThrowIfNull(name);
        order ??= new();
        progress?.Invoke("reading the tables");
        var recount = Load(name, order.ToChoices(), order.Members, cancel);
        progress?.Invoke("counting");
        var answer = recount.Count(recount.NewcomersOf(order), order.Vote);
        cancel.ThrowIfCancellationRequested();
        return answer;
    }

    /// <summary>Reads a file of votes (CSV or Excel), a folder with such files, or a scenario with a folder "recount" next to it.</summary>
    /// <exception cref="FileNotFoundException">There are no such tables.</exception>
    /// <exception cref="ScenarioException">They have errors, or it is not clear how to read them.</exception>
    internal static Recount Load(string name, CancellationToken cancel = default)
    {
        try
        {
            return Load(name, VoteReadingOptions.None, null, cancel);
        }
        catch (VoteChoiceException e)
        {
            throw ScenarioException.Of([new("APP887", Severity.Error, new(name, 1, 1, 1), e.Message)]);
        }
    }

    /// <summary>The answer with its tables and pictures.</summary>
    /// <param name="since">Members who came after this day are new; null for the day that <c>apparat recount</c> takes.</param>
    internal Report Report(DateOnly? since = null) => Count(since is { } day ? new CameAfterCriterion(day) : UsualNewcomers).Report;

    /// <summary>Counts all votes, or those with some words in their name. A scenario's question is answered only from all.</summary>
    internal RecountAnswer Count(NewMemberCriterion newcomers, string? only = null)
    {
        var recounted = new RecountResults(only is null ? Record : Record with { Votes = VotesNamed(only) }, newcomers);
        return new(recounted, OfficeHolderVotes.Of(recounted, only is null ? Scenario : null));
    }

    /// <summary>The recount of a scenario that is already read; null if it has no recorded votes.</summary>
    internal static Recount? Of(string name, Scenario scenario, CancellationToken cancel = default) =>
        FolderOfVotes(name) is { } folder ? Read(folder, TableInputFile.In(folder), scenario, VoteReadingOptions.None, cancel) : null;

    /// <param name="name">A file, a folder or a scenario.</param>
    /// <param name="choices">What the user says about the votes.</param>
    /// <param name="members">A file to take as members.csv.</param>
    /// <exception cref="VoteChoiceException">A choice does not fit the votes.</exception>
    internal static Recount Load(string name, VoteReadingOptions choices, string? members, CancellationToken cancel)
    {
        var (folder, files, scenario) = Locate(name);
        if (members is not null && !File.Exists(members))
            throw new FileNotFoundException($"There is no file \"{members}\". To start one, use --write-members.");
        if (members is not null)
        {
            var given = TableInputFile.At(members) with { Name = Path.GetRelativePath(folder, members), Table = RecountFileLoader.Members };
            files = [.. files.Where(file => file.Name != given.Name && !file.Is(RecountFileLoader.Members)), given];
        }
        // Subfolders may hold old copies, so they count only if the folder's own files do not do.
        var own = files.Where(file => !file.Table.Contains('/')).ToList();
        try
        {
            return Read(folder, own, scenario, choices, cancel);
        }
        catch (Exception e) when (e is ScenarioException or VoteChoiceException && files.Count() > own.Count)
        {
            return Read(folder, files, scenario, choices, cancel);
        }
    }

    internal static ScenarioException Errors(RecountFileLoader tables, string folder) =>
        new(
            new(null, [.. tables.Diagnostics.All], tables.Lines.ToImmutableDictionary(StringComparer.Ordinal), [])
            {
                Folder = $"{ScenarioFile.FromHere(folder).TrimEnd('/')}/",
            }
        );

    /// <summary>Any of a recount's own tables stands for all of them.</summary>
    internal static bool StandsForItsFolder(string file) =>
        VoteFilesImporter.IsOwnTable(TableInputFile.At(file)) && HasBallots(Path.GetDirectoryName(Path.GetFullPath(file))!);

    private static bool HasBallots(string folder) => TableInputFile.In(folder).Any(file => file.Is(RecountFileLoader.Ballots));

    private static string? FolderOfVotes(string scenario) =>
        scenario != ScenarioFile.StandardInput
        && Path.Combine(ScenarioFile.FolderOf(ScenarioFile.Find(scenario)), Subfolder) is var folder
        && HasBallots(folder)
            ? folder
            : null;

    private static (string Folder, IEnumerable<TableInputFile> Files, Scenario? Scenario) Locate(string name)
    {
        var folder = Directory.Exists(name)
            ? name
            : ScenarioFile.Shelves().Select(shelf => Path.Combine(shelf, name)).FirstOrDefault(Directory.Exists);
        if (File.Exists(name) && Path.GetExtension(name).ToLowerInvariant() is not (".yaml" or ".yml" or ".json"))
        {
            var (file, beside) = (TableInputFile.At(name), Path.GetDirectoryName(Path.GetFullPath(name))!);
            return (
                beside,
                StandsForItsFolder(name) ? TableInputFile.In(beside) : VoteFilesImporter.Around(file.Name, TableInputFile.In(beside)),
                null
            );
        }
        if (folder is null && TableInputFile.At(name).IsTable)
            throw new FileNotFoundException($"There is no file \"{name}\".");
        var files = folder is null ? [] : (HasBallots(folder) ? TableInputFile.In(folder) : RecountFileLoader.FilesBelow(folder)).ToList();
        var isScenario =
            files.Exists(file => file.Is(ScenarioReader.MainFile))
            && !(HasBallots(folder!) && files.Exists(file => file.Is(RecountFileLoader.Members)));
        if (folder is not null && !isScenario)
            return files.Exists(file => file.IsTable && !file.Is(RecountFileLoader.Members))
                ? (folder, files, null)
                : throw new FileNotFoundException(
                    $"There is no file of votes in \"{folder}\". A recount needs a CSV or Excel file, such as {RecountFileLoader.Ballots} (vote, date, name, side). "
                        + "For an example: apparat recount votes/legal-tender"
                );
        var scenario = ScenarioFile.Load(name);
        return FolderOfVotes(name) is { } votes
            ? (votes, TableInputFile.In(votes), scenario)
            : throw new FileNotFoundException(
                $"The scenario \"{name}\" has no recorded votes. Put {RecountFileLoader.Ballots} (vote, date, body, name, side) into a folder \"{Subfolder}\" next to it."
            );
    }

    private static Recount Read(
        string folder,
        IEnumerable<TableInputFile> files,
        Scenario? scenario,
        VoteReadingOptions choices,
        CancellationToken cancel
    )
    {
        var (record, earlier) = (RecordIn(folder, files, choices), Path.Combine(folder, RecountFileLoader.Before));
        var hasEarlier = (scenario is not null || !record.Renewals.IsEmpty) && HasBallots(earlier);
        return new(
            scenario,
            record with
            {
                Before = hasEarlier ? RecordIn(earlier, TableInputFile.In(earlier), choices.ForOtherVotes) : null,
            }
        );

        VotingRecord RecordIn(string path, IEnumerable<TableInputFile> some, VoteReadingOptions said)
        {
            var tables = new RecountFileLoader(some, scenario?.Sources ?? [], cancel)
            {
                Encoding = said.Encoding,
                MembersReading = said.MembersReading,
            };
            return new VoteFilesImporter(tables, said).Read(scenario) ?? throw Errors(tables, path);
        }
    }

    private NewMemberCriterion NewcomersOf(RecountOrder order) =>
        order switch
        {
            { Since: null, By: [] } => UsualNewcomers,
            { Since: { } day, By: [] } => NewMemberCriterion.Since(Record, day),
            { Since: null } => NewMemberCriterion.By(Record, order.By),
            _ => throw new VoteChoiceException("Give either --since or --by: each says who counts as new."),
        };

    // A whole title comes first: "Vote 1" does not also mean "Vote 10".
    private ImmutableArray<Vote> VotesNamed(string words)
    {
        ImmutableArray<Vote> votes = [.. Record.Held.Where(v => v.Title.Equals(words, StringComparison.OrdinalIgnoreCase))];
        if (votes.IsEmpty)
            votes =
            [
                .. Record.Held.Where(v => $"{RecountTables.Title(v)}\n{v.Description}".Contains(words, StringComparison.OrdinalIgnoreCase)),
            ];
        return votes.IsEmpty
            ? throw new VoteChoiceException($"No vote has \"{words}\" in its name. The first is called \"{Record.Held.First().Title}\".")
            : votes;
    }
}
