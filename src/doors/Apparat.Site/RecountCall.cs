namespace Apparat.Site;

/// <summary>Read files of votes and count them again, as <c>apparat recount</c> does.</summary>
/// <param name="Files">By name. Without any, the shipped example is read.</param>
/// <param name="Options">What the visitor has said about them.</param>
internal sealed record RecountCall(Dictionary<string, byte[]> Files, RecountOptions Options) : Call
{
    private const string Example = "votes/high-court-of-australia";

    private string Subject => Given(Options.Title) ?? Names;

    private string Source => $"Source: {(Given(Options.Source) ?? Names).TrimEnd('.')}. Counted with Apparat.";

    private string Names => Files.Count == 0 ? Example : string.Join(", ", Files.Keys);

    /// <summary>What was understood stays in the view when something is open, so that the visitor can settle it.</summary>
    public RecountView Answer(CancellationToken cancel)
    {
        var (told, before) = (new List<string>(), ReadingChoices.Current);
        var folder = new RecountFileLoader(
            Files.Count == 0 ? TableInputFile.In(LoadedScenario.FolderOf(Example)) : Files.Select(Sent),
            [],
            cancel
        );
        VoteFilesImporter? source = null;
        VotingRecord? record = null;
        try
        {
            ReadingChoices.Current = new(Listed(Options.Dates), tell: told.Add);
            record = (source = new(folder, Choices())).Read(null);
            if (record is not null)
                return WithAnswer(View(""), record);
            var error = folder.Diagnostics.All.First(d => d.Severity == Severity.Error);
            // Where the repair is an option of the command line, the page has a control for it.
            var repair = error.Repair?.Contains("--", StringComparison.Ordinal) == false ? $" {error.Repair}" : "";
            return View(RefusedCallException.At(error.Span, error.Message + repair).Message);
        }
        catch (VoteChoiceException e)
        {
            return View(e.Message);
        }
        finally
        {
            ReadingChoices.Current = before;
        }

        RecountView View(string question) =>
            new(
                VisitorWording.Of(question),
                [.. (record?.Reading ?? []).Concat(told).Concat(record?.Notices ?? []).Select(VisitorWording.Of)],
                [.. source?.Sheets ?? []],
                [.. (source?.Headings ?? []).Union(folder.WeightHeading is [_, ..] weights ? [weights] : [])],
                [.. KnownColumnRoles.Chosen.Select(role => new ColumnRoleView(role, source?.List?.Taken.GetValueOrDefault(role)?.Heading))],
                [
                    .. (source?.Words ?? [])
                        .Concat(UnclearResults(record))
                        .Take(RecountView.MostWords)
                        .Select(w => new VoteWordMeaningView(
                            w.Text,
                            !w.IsKnown ? ""
                                : w.Side is { } side ? RecountWording.Word(side)
                                : "none"
                        )),
                ],
                [
                    .. (record?.Memberships ?? [])
                        .DistinctBy(m => m.Member)
                        .Select(m => new MemberAppointerView(m.Member.Name, m.AppointedBy)),
                ],
                [.. record?.Groups ?? []],
                record is null ? "" : RecountCsv.Members(record)
            );
    }

    private static IEnumerable<SideWord> UnclearResults(VotingRecord? record) =>
        (record?.Votes ?? [])
            .Select(vote => vote.UnclearResult)
            .OfType<string>()
            .Distinct()
            .Select(word => new SideWord(word, IsKnown: false, null));

    private static string? Given(string? text) => string.IsNullOrWhiteSpace(text) ? null : text.Trim();

    private static string[] Listed(string text) => text.Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    private TableInputFile Sent(KeyValuePair<string, byte[]> file) =>
        new(file.Key, () => new MemoryStream(file.Value)) { IsChosen = Files.Count == 1 };

    private VoteReadingOptions Choices() =>
        new VoteReadingOptions
        {
            Sheet = Options.Sheet.Length > 0 ? Options.Sheet : null,
            Presumed = VoteWords.SideOf(Options.Presume),
            Appointers = Options.Appointers,
            Chairs = [.. Listed(Options.CastingVote)],
            Holders = [.. Listed(Options.Holder)],
        }
            .WithRules(Listed(Options.Majority))
            .WithColumns(Options.Columns.Select(c => $"{c.Key}={c.Value}"))
            .WithSides(Options.Sides.Select(s => $"{s.Key}={s.Value}"));

    // One count gives what the screen shows and every file, so that they cannot differ.
    private RecountView WithAnswer(RecountView view, VotingRecord record)
    {
        NewMemberCriterion newcomers =
            Options.By.Length > 0 ? NewMemberCriterion.By(record, Options.By)
            : Options.Since.Length > 0 ? NewMemberCriterion.Since(record, Options.Since)
            : NewMemberCriterion.ByDefault(record);
        var recounted = new RecountResults(record, newcomers);
        var report = RecountReport.Of(recounted, null, RecountOptionHints.ByFields);
        var page = new RecountPage(recounted, null).With(report with { Title = $"{Subject}: {report.Title}" }, view.Reading);
        page = page with { Parts = page.Parts.Add(new("source", "", "", null) { Source = Source }) };
        // On the screen, the reading stands beside the settings.
        var onScreen = page with { Parts = page.Parts.RemoveAll(part => part.Id == RecountPage.Reading) };
        return view with
        {
            Answer = onScreen.Article.ToString(),
            Page = page.Document,
            Picture = Picture([.. recounted.WithNew.Where(vote => vote.IsContested)], report.Title, report.Lead[0]),
        };
    }

    private string? Picture(List<RecountedVote> contested, string question, string verdict)
    {
        if (contested is [])
            return null;
        var file = new ChartFile(Subject, question, [verdict]);
        WhoDecidedVotesPicture.Draw(contested, file);
        return file.Write(Source);
    }
}

/// <summary>The options of <c>apparat recount</c>, and the appointer of each member. Semicolons part several values, and an empty text is none.</summary>
internal sealed record RecountOptions(
    Dictionary<string, string> Columns,
    Dictionary<string, string> Sides,
    Dictionary<string, string> Appointers,
    string[] By,
    string Since,
    string Sheet,
    string Dates,
    string Majority,
    string CastingVote,
    string Holder,
    string Presume,
    string? Title = null,
    string? Source = null
);

/// <summary>How the files were read. There is either a question or an answer.</summary>
internal sealed record RecountView(
    string Question,
    string[] Reading,
    string[] Sheets,
    string[] Headings,
    ColumnRoleView[] Columns,
    VoteWordMeaningView[] Sides,
    MemberAppointerView[] Members,
    string[] Groups,
    string MembersFile
)
{
    public const int MostWords = 40;

    public string Answer { get; init; } = "";

    /// <summary>The answer as a file of its own.</summary>
    public string Page { get; init; } = "";

    /// <summary>An SVG file; null if no vote was contested.</summary>
    public string? Picture { get; init; }
}

/// <summary>The heading is null if no column has the role, and empty if the layout gives it.</summary>
internal sealed record ColumnRoleView(string Role, string? Heading);

/// <summary>The side is empty if the visitor must choose it.</summary>
internal sealed record VoteWordMeaningView(string Word, string Side);

internal sealed record MemberAppointerView(string Name, string AppointedBy);
