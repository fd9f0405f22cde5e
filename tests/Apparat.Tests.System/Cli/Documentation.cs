using System.Text;
using System.Text.RegularExpressions;

namespace Apparat.Tests;

/// <summary>The pages under docs/ say what the program does: the reference is its own help, and every command shown runs as shown.</summary>
[Collection(WorkingFolder.Name)]
public sealed partial class Documentation : AtTheConsole
{
    /// <summary>Pages with commands to follow. A page's commands run one after another in one folder.</summary>
    public static IEnumerable<TheoryDataRow<string>> Pages =>
        Directory
            .EnumerateFiles(System.IO.Path.Combine(Golden.Root, "docs", "guides"), "*.md")
            .Where(file => System.IO.Path.GetFileName(file) != "library.md")
            .Append(System.IO.Path.Combine(Golden.Root, "docs", "getting-started.md"))
            .Append(System.IO.Path.Combine(Golden.Root, "docs", "reference", "chapters.md"))
            .Append(System.IO.Path.Combine(Golden.Root, "docs", "reference", "game-files.md"))
            .Select(file => System.IO.Path.GetRelativePath(Golden.Root, file).Replace('\\', '/'))
            .Order(StringComparer.Ordinal)
            .Select(file => new TheoryDataRow<string>(file));

    [Fact]
    public async Task The_reference_of_the_command_line_is_the_programs_own_help()
    {
        var page = new StringBuilder("# The command line\n\nWritten from the program's own help; a test holds it to that.\n\n");
        var all = (await Run("--help", "--all")).Out;
        Block(page, all);
        foreach (var (heading, commands) in GroupsIn(all))
        {
            page.Append("\n## ").Append(heading).Append('\n');
            foreach (var command in commands)
            {
                page.Append("\n### ").Append(command).Append("\n\n");
                Block(page, (await Run(command, "--help")).Out);
            }
        }

        Golden.Holds(page.ToString(), "docs", "reference", "command-line.md");
    }

    [Fact]
    public async Task The_index_groups_the_commands_as_the_help_does()
    {
        var groups = GroupsIn((await Run("--help", "--all")).Out);
        var index = await File.ReadAllLinesAsync(System.IO.Path.Combine(Golden.Root, "docs", "README.md"));

        Assert.Equal(AllCommands().Subcommands.Count, groups.Sum(group => group.Commands.Length));
        Assert.Equal(
            groups.SelectMany(group => new[] { $"## {group.Heading}", $"Commands: `{string.Join("`, `", group.Commands)}`." }),
            index.TakeWhile(line => line != "## Change the code").Where(IsHeadingOrCommands)
        );

        static bool IsHeadingOrCommands(string line) => line.Split(' ')[0] is "##" or "Commands:";
    }

    [Theory]
    [MemberData(nameof(Pages))]
    [Trait("Speed", "Slow")]
    public async Task Every_command_a_page_shows_runs_as_shown(string page)
    {
        var before = Directory.GetCurrentDirectory();
        // Short names of scenarios are looked up in the folders above.
        Directory.CreateSymbolicLink(Path("scenarios"), System.IO.Path.Combine(Golden.Root, "scenarios"));
        Directory.SetCurrentDirectory(Path("."));
        try
        {
            var (expected, shown) = (ExitCode.Done, 0);
            foreach (Match line in ShownLine().Matches(await File.ReadAllTextAsync(System.IO.Path.Combine(Golden.Root, page))))
            {
                if (line.Groups["exit"].Success)
                {
                    expected = int.Parse(line.Groups["exit"].Value, System.Globalization.CultureInfo.InvariantCulture);
                    continue;
                }
                if (line.Groups["file"].Success)
                {
                    Write(line.Groups["file"].Value, line.Groups["text"].Value);
                    continue;
                }
                var words = Words(line.Groups["command"].Value);
                if (words is ["site", ..])
                    OtherPrograms.RequireSite();
                var said = await Run(words);
                Assert.True(expected == said.Code, $"{line.Value}\nexits with {said.Code}, not {expected}:\n{said.Out}{said.Error}");
                (expected, shown) = (ExitCode.Done, shown + 1);
            }
            Assert.True(shown > 0, $"{page} shows no command.");
        }
        finally
        {
            Directory.SetCurrentDirectory(before);
        }
    }

    [Fact]
    public void Every_link_of_the_docs_leads_somewhere()
    {
        var lost =
            from page in AllPages
            from Match link in Link().Matches(File.ReadAllText(page))
            let to = link.Groups["to"].Value
            let section = link.Groups["section"].Value
            where !to.Contains("://", StringComparison.Ordinal)
            let target = to.Length == 0 ? page : System.IO.Path.Combine(System.IO.Path.GetDirectoryName(page)!, to)
            where !System.IO.Path.Exists(target) || (section.Length > 0 && !Sections(target).Contains(section))
            select $"{System.IO.Path.GetRelativePath(Golden.Root, page)}: {link.Value}\n";

        Assert.True(!lost.Any(), string.Concat(lost));
    }

    [Fact]
    public void The_index_leads_to_every_page()
    {
        var docs = System.IO.Path.Combine(Golden.Root, "docs");
        var listed = Link().Matches(File.ReadAllText($"{docs}/README.md")).Select(link => link.Groups["to"].Value).Append("README.md");
        var pages = Directory
            .EnumerateFiles(docs, "*.md", SearchOption.AllDirectories)
            .Select(page => System.IO.Path.GetRelativePath(docs, page).Replace('\\', '/'));

        // The lint rules have an index of their own.
        Assert.All(pages.Except(listed), page => Assert.StartsWith("reference/lint-rules/", page, StringComparison.Ordinal));
    }

    // With any other source in play, a stranger's package of the same name and a higher version wins.
    [Fact]
    public void Every_recipe_installs_from_one_source_alone() =>
        Assert.All(
            AllPages
                .Append(System.IO.Path.Combine(Golden.Root, "action.yml"))
                .SelectMany(File.ReadLines)
                .Where(line => line.Contains("dotnet tool install ", StringComparison.Ordinal)),
            line => Assert.Contains(" --source ", line, StringComparison.Ordinal)
        );

    private static IEnumerable<string> AllPages =>
        Directory
            .EnumerateFiles(System.IO.Path.Combine(Golden.Root, "docs"), "*.md", SearchOption.AllDirectories)
            .Concat(Directory.EnumerateFiles(System.IO.Path.Combine(Golden.Root, "scenarios"), "*.md", SearchOption.AllDirectories))
            .Concat(Directory.EnumerateFiles(Golden.Root, "*.md"));

    // Headings as GitHub names them in links.
    private static IEnumerable<string> Sections(string page) =>
        from line in File.ReadLines(page)
        where line.StartsWith('#')
        let heading = line.TrimStart('#', ' ').ToLowerInvariant().Replace(' ', '-')
        select string.Concat(heading.Where(c => char.IsLetterOrDigit(c) || c is '-' or '_'));

    private static List<(string Heading, string[] Commands)> GroupsIn(string help) =>
        [
            .. from Match listed in GroupOfCommands().Matches(help)
            select (listed.Groups["heading"].Value, listed.Groups["name"].Captures.Select(name => name.Value).ToArray()),
        ];

    private static void Block(StringBuilder page, string text) =>
        page.Append("```\n").AppendJoin('\n', text.Trim('\n').Split('\n').Select(line => line.TrimEnd())).Append("\n```\n");

    [GeneratedRegex(@"\]\((?<to>[^)#\s]*)#?(?<section>[^)\s]*)[^)]*\)", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Link();

    // Words as a shell takes them, with double quotes.
    private static string[] Words(string command) =>
        [.. Word().Matches(command).Select(m => m.Groups["quoted"].Success ? m.Groups["quoted"].Value : m.Value)];

    [GeneratedRegex(@"^(?<heading>.+):\n(?:  (?<name>[a-z][a-z-]*) {2,}\S.*\n)+", RegexOptions.Multiline, matchTimeoutMilliseconds: 1000)]
    private static partial Regex GroupOfCommands();

    // A command behind a dollar; above it perhaps the exit code it ends with; or a file that the reader is asked to write.
    [GeneratedRegex(
        @"^ *(?:\$ apparat (?<command>.+)|<!-- exits with (?<exit>\d+) -->|<!-- (?<file>\S+) -->\n```\w*\n(?<text>(?:.*\n)*?)```)$",
        RegexOptions.Multiline,
        matchTimeoutMilliseconds: 1000
    )]
    private static partial Regex ShownLine();

    [GeneratedRegex(@"""(?<quoted>[^""]*)""|\S+", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Word();
}
