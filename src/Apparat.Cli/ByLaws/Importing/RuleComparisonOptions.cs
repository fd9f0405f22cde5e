using System.CommandLine;
using Apparat.Documents;
using Apparat.Importing;
using Apparat.Reviewing.Comparing;

namespace Apparat.Cli.Importing;

/// <summary>The options with which <c>rules</c> compares two versions instead of showing one.</summary>
internal sealed class RuleComparisonOptions(Terminal terminal, OrganisationFactOptions options)
{
    private readonly Option<string[]> against = SharedOptions.Texts(
        "--against",
        "OLD",
        "Say who gains or loses which power compared with this older version, and list each changed sentence."
    );
    private readonly Option<string?> since = SharedOptions.Text(
        "--changed-since",
        "REF",
        "The same compared with a git commit, branch or tag. You can name a folder for all by-laws below it."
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

    public void Run(ParseResult parse, string[] files, bool json, CancellationToken cancel)
    {
        if (json && parse.GetValue(markdown))
            throw new UsageException("Only one format can be printed. Use either --json or --markdown.");
        var reference = parse.GetValue(since);
        List<ComparedRules> all = reference is null ? [WithFiles(parse, files, cancel)] : [.. WithCommit(parse, files, reference, cancel)];
        if (json)
            terminal.Write(RuleChangesOutput.Json(all));
        else if (all.Count == 0)
            terminal.Say($"No by-laws have changed since {reference}.");
        else if (parse.GetValue(markdown))
            terminal.Data(string.Concat(all.Select(RuleChangesOutput.Markdown)));
        else
            terminal.Prose(string.Join('\n', all.Select(rules => RuleChangesOutput.Text(terminal, rules))));
    }

    private ComparedRules WithFiles(ParseResult parse, string[] files, CancellationToken cancel)
    {
        var older = parse.GetValue(against)!;
        if (older.Length > 1 && !options.AreTogether(parse))
            throw new UsageException("Name one older version, or add --together if these files are one set of rules.");
        var changes = Compare(parse, new DocumentLoader(terminal).Read(older, cancel), older[0], files, cancel);
        return new(NameOf(files), NameOf(older), changes);
    }

    private IEnumerable<ComparedRules> WithCommit(ParseResult parse, string[] files, string reference, CancellationToken cancel)
    {
        if (Array.Find(files, name => !Path.Exists(name)) is { } missing)
            throw new UsageException($"There is no file \"{missing}\".");
        var changed = new GitChangedFiles(reference);
        var sets =
            files is [var folder] && Directory.Exists(folder)
                ? new ByLawFileFinder(terminal, _ => false, cancel).Below(folder).Select(file => new[] { ScenarioFile.FromHere(file) })
            : files is [var scenario] && !ScenarioSearch.IsDocument(scenario) ? []
            : [files];
        foreach (var set in sets.Where(set => set.Any(changed.Touch)))
        {
            var earlier = set.Select(file => (Name: Path.GetFileName(file), Bytes: changed.Earlier(file)))
                .Where(file => file.Bytes is not null)
                .Select(file => new DocumentSource(file.Name, file.Bytes!))
                .ToArray();
            VersionChanges? changes = null;
            try
            {
                if (earlier.Length > 0)
                    changes = Compare(parse, new DocumentLoader(terminal).Read(earlier, cancel), ScenarioFile.StandardInput, set, cancel);
            }
            // A file in a folder may only be called like by-laws.
            catch (DocumentException e) when (set != files)
            {
                terminal.Say($"Not compared: {e.Message}");
            }
            yield return new(NameOf(set), reference, changes);
        }
    }

    private VersionChanges Compare(ParseResult parse, ImportedDocument old, string oldFile, string[] files, CancellationToken cancel)
    {
        return Open(new DocumentLoader(terminal).Read(files, cancel), files[0]).CompareWith(Open(old, oldFile), cancel);

        ByLawDocument Open(ImportedDocument version, string file) => ByLawDocument.Open(version, file, null, options.Read(parse), cancel);
    }

    private static string NameOf(string[] files) => string.Join(" with ", files.Select(Lint.PathOf));
}
