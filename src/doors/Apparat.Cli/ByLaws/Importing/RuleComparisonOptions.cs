namespace Apparat.Cli;

/// <summary>The options with which <c>rules</c> compares two versions instead of showing one.</summary>
internal sealed class RuleComparisonOptions(Terminal terminal, OrganisationFactOptions options)
{
    private readonly Option<string[]> against = SharedOptions.Texts(
        "--against",
        "OLD",
        "Show what the document would change in this older version, as compare does."
    );
    private readonly Option<string?> since = SharedOptions.Text(
        "--changed-since",
        "REF",
        "Show what your branch has changed since it left this git commit, branch or tag. You can name a folder for all by-laws below it."
    );
    private readonly Option<bool> markdown = SharedOptions.Flag("--markdown", "Print the comparison as Markdown, for a pull request.");

    public void AddTo(Command command) => command.AddOptions(against, since, markdown);

    public bool AreGiven(ParseResult parse) =>
        (parse.GetValue(against) is [_, ..], parse.GetValue(since) is not null) switch
        {
            (true, true) => throw new UsageException("Compare with a file or with a commit: use either --against or --changed-since."),
            (false, false) when parse.GetValue(markdown) => throw new UsageException(
                "--markdown prints a comparison. Add --against or --changed-since."
            ),
            var (withFile, withCommit) => withFile || withCommit,
        };

    public int Run(ParseResult parse, string[] files, bool json, CancellationToken cancel)
    {
        var (reference, older) = (parse.GetValue(since), parse.GetValue(against) ?? []);
        if (older.Length > 1 && !options.AreTogether(parse))
            throw new UsageException("Name one older version, or add --together if these files are one set of rules.");
        var comparison = new RuleComparison(terminal, options.Read(parse), cancel);
        List<ComparedRules> all = reference is null ? [comparison.OfFiles(older, files)] : [.. Since(reference, files, comparison, cancel)];
        if (all is [] && !json)
            terminal.Say($"No by-laws have changed since {reference}.");
        comparison.Print(all, json, parse.GetValue(markdown));
        return ExitCode.Done;
    }

    private List<DeletedByLaws> Deleted(string[] names, GitChangedFiles changed, CancellationToken cancel)
    {
        var deleted = new DeletedByLawFinder(terminal, changed, cancel).Below(names);
        foreach (var missing in names.Where(name => !Path.Exists(name)))
        {
            if (!changed.Deleted(missing).Any())
                throw new UsageException($"There is no file \"{missing}\".");
            deleted.Add(new(ScenarioFile.FromHere(missing), changed.Reference));
        }
        return deleted;
    }

    private IEnumerable<ComparedRules> Since(string reference, string[] files, RuleComparison comparison, CancellationToken cancel)
    {
        var changed = new GitChangedFiles(reference, terminal.Say);
        var (deleted, losses) = (Deleted(files, changed, cancel), new DeletedByLawFinder(terminal, changed, cancel));
        var finder = new ByLawFileFinder(terminal, _ => false, cancel) { WereRules = file => losses.IsNewName(file, deleted) };
        files = Array.FindAll(files, Path.Exists);
        List<string[]> sets =
            files is [var folder] && Directory.Exists(folder)
                ? finder.Below(folder).ConvertAll(file => new[] { ScenarioFile.FromHere(file) })
            : files is [var one] && !ScenarioSearch.IsDocument(one) && !ScenarioSearch.IsUnusualText(one) ? []
            : [files];
        foreach (var gone in losses.Except(deleted, sets.SelectMany(set => set)))
            yield return new(gone.File, null, $"It {gone.Fate}");
        foreach (var set in sets)
        {
            if (set.Any(changed.Touch))
                yield return Compare(set);
            if (set.Select(file => changed.ChangedPartOf(file, cancel)).OfType<string>().FirstOrDefault() is { } part)
                yield return new(
                    RuleComparison.NameOf(set),
                    null,
                    $"It includes {ScenarioFile.FromHere(part)}, which may have changed and was not compared."
                );
        }
        foreach (var (file, why) in finder.PassedOver.Where(passed => changed.Touch(passed.Key)))
            yield return new(ScenarioFile.FromHere(file), null, $"It has changed, and was not read. It {why}");

        ComparedRules Compare(string[] set)
        {
            DocumentSource[] earlier = [.. set.Select(changed.Earlier).OfType<DocumentSource>()];
            foreach (var file in set)
            {
                if (changed.OldNameOf(file) is { } old)
                    terminal.Say($"{file} was called {ScenarioFile.FromHere(old)} in {reference}.");
            }
            try
            {
                return earlier is []
                    ? new(RuleComparison.NameOf(set), null, $"There is no file of this name in {reference}. Read the whole document.")
                    : comparison.OfCommit(earlier, reference, set);
            }
            // A file in a folder may only be called like by-laws.
            catch (DocumentException e) when (set != files)
            {
                return new(RuleComparison.NameOf(set), null, $"It has changed, and was not compared. {e.Message}");
            }
        }
    }
}
