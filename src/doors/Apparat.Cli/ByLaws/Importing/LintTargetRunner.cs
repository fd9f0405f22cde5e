using Apparat.Readers;
using Apparat.Sentences;

namespace Apparat.Cli;

/// <summary>Lints one set of rules after another. A bad file is told and kept apart, so that the others are still looked at.</summary>
internal sealed class LintTargetRunner(Terminal terminal, LintSettingsResolver settings, DateOnly today, CancellationToken cancel)
{
    /// <summary>A text that only mentions who elects whom has fewer rules than this.</summary>
    private const int FewestRules = 3;

    private readonly List<(LintedCharter Charter, LintSettingsFile? Settings)> _linted = [];

    public required ByLawOptions Options { get; init; }

    public required ImmutableArray<string> Changes { get; init; }

    public BaselineFile? Baseline { get; init; }

    /// <summary>Null to check a set even if none of its files has changed.</summary>
    public GitChangedFiles? Changed { get; init; }

    /// <summary>Has a language model read a document, if the user has named one.</summary>
    public required Func<ByLawDocument, ByLawDocument> ReadByModel { get; init; }

    public bool HasModel { get; init; }

    public bool ShowsFirstClauses { get; init; }

    public bool WantsMotions { get; init; }

    public List<LintedCharter> Charters { get; } = [];

    public List<UnreadCharter> Unread { get; } = [];

    /// <summary>The files in a folder that may hold rules and were not checked, each with a sentence that says why.</summary>
    public List<(string File, string Reason)> NotChecked { get; } = [];

    public void PassOver(string file, string reason)
    {
        if (Changed?.Touch(file) == false)
            return;
        NotChecked.Add((Lint.PathOf(file), reason));
        terminal.Say($"Not checked: {reason}");
    }

    /// <summary>Lints all sets before it accepts any finding: whose entries of a baseline are whose depends on all their titles.</summary>
    public void Run(List<LintTarget> sets)
    {
        sets.ForEach(Add);
        Baseline?.FollowNewTitles(_linted.ConvertAll(one => one.Charter), MayBeCopy);
        foreach (var (linted, rules) in _linted)
        {
            var charter = settings.Apply(linted with { Accepted = Baseline?.Baseline.For(linted, today) ?? linted.Accepted }, rules);
            Charters.Add(
                charter.Source is null ? charter
                : WantsMotions ? Review.AddTo(charter, cancel)
                : Review.WithoutMotions(charter, cancel)
            );
        }
    }

    /// <summary>Whether a file is new, while the documents that it may be copied from went unchecked because they are unchanged.</summary>
    public bool MayBeCopy(string file) => Changed?.WasThere(file) == false;

    private void Add(LintTarget set)
    {
        var file = set.Files[0];
        var draft = set is { IsFound: true, Draft: { } folder } ? folder.ScenarioPath : null;
        var rules = settings.Of(draft ?? file) ?? settings.Of(file);
        if (!IsWanted(set, rules))
            return;
        try
        {
            var charter = set.IsDocument
                ? Document(set)
                : With(
                    Lint.Run(new LintRequest(file) { Changes = Changes }, cancel),
                    set.Draft is null ? null : StaleDraftChecker.Of(terminal, set.Draft, cancel)
                );
            _linted.Add((charter with { DraftFile = draft }, rules));
            terminal.SayAll(charter.SettingsWithoutEffect);
        }
        catch (DocumentException e)
            when (IsGuess(set)
                || (set is { IsFound: true, Draft: null } && e.Problem is DocumentProblem.NoByLaws or DocumentProblem.OtherLanguage)
            )
        {
            PassOver(file, e.Message);
        }
        catch (Exception e) when (e is DocumentException or AnswersException)
        {
            Unread.Add(new(Lint.PathOf(file), [new("APP150", Severity.Error, new(Path.GetFileName(file), 1, 1, 1), e.Message)]));
            terminal.Say($"apparat: {e.Message}");
        }
        catch (ScenarioException e)
        {
            var bad = new UnreadCharter(Lint.PathOf(draft ?? file), [.. e.Result.Diagnostics.Where(d => d.Severity == Severity.Error)]);
            Unread.Add(bad);
            terminal.Say(e.Result, bad.Errors);
        }
    }

    private static bool IsGuess(LintTarget set) => set is { IsFound: true, Draft: null } && !ByLawFileFinder.IsSure(set.Files[0]);

    private static LintedCharter With(LintedCharter charter, Diagnostic? alert) =>
        alert is null ? charter : charter with { Alerts = charter.Alerts.Add(alert) };

    private bool IsWanted(LintTarget set, LintSettingsFile? rules) =>
        Changed is null
        || set.Files is [ScenarioFile.StandardInput]
        || set.Files.Select(ScenarioFile.Find).Any(file => Changed.TouchRules(file, cancel))
        || (set.IsDocument && Changed.Touch(ByLawDocument.AnswersPathFor(set.Files[0])))
        || (rules is not null && Changed.Touch(rules.Path))
        || Baseline?.IsEditedIn(Changed) == true
        || Changed.TouchAbove(ScenarioFile.Find(set.Files[0]), LintSettingsReader.FileName)
        || (
            set.Draft is { } draft
            && (
                set.IsDocument
                    ? set.IsFound && Changed.Touch(draft.ScenarioPath)
                    : draft.DocumentPaths is [_, ..] files && files.All(ScenarioSearch.IsDocument) && !draft.WasImportedFrom(files)
            )
        );

    private LintedCharter Document(LintTarget set)
    {
        var loader = new DocumentLoader(terminal) { IsForModel = HasModel && !set.IsFound, ShowsFirstClauses = ShowsFirstClauses };
        var document = loader.Read(set, cancel);
        if (
            IsGuess(set)
            && !ByLawDocument.HasSavedReply(set.Files[0])
            && document.Sentences.Count(s => s.Reading.Status == SentenceStatus.Read) < FewestRules
        )
            throw new DocumentException(
                DocumentProblem.NoByLaws,
                $"{Lint.PathOf(set.Files[0])} has too few rules to be by-laws. Name it to check it anyway."
            );
        var earlier = set.EarlierImportOf(document);
        var draft = ReadByModel(loader.Open(document, set, Options with { Today = today }, cancel)).Draft;
        terminal.SayAll(
            draft.Notices.Except(draft.Scenario.Unread).Where(notice => !notice.EndsWith(DocumentChange.Repair, StringComparison.Ordinal))
        );
        // Somebody who names a document may only be trying an amendment.
        var stale =
            set is { IsFound: true, Draft: { } folder } ? StaleDraftChecker.Of(folder, set.Files, document, Severity.Warning)
            : earlier?.DocumentPaths.SequenceEqual(set.Files.Select(Path.GetFullPath), StringComparer.Ordinal) == true
                ? StaleDraftChecker.Of(earlier, set.Files, document, Severity.Note)
            : null;
        return With(Lint.Run(new LintRequest(set.Files[0], draft) { Changes = Changes }, cancel), stale) with
        {
            IsSketch = SketchView.IsOne(document),
        };
    }
}
