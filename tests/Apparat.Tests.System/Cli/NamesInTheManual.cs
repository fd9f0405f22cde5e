using System.Reflection;
using System.Text.RegularExpressions;

namespace Apparat.Tests;

/// <summary>Every path, type and member that the manual names exists. <see cref="Documentation"/> follows its links.</summary>
public sealed partial class NamesInTheManual
{
    private const BindingFlags AnyMember = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Static | BindingFlags.Instance;

    // They look like ours, but belong to an example, to another program, or to what a command makes.
    private static readonly string[] Foreign =
    [
        "Mayor",
        "Board",
        "Members",
        "UseGfmRules",
        "Process.RunAndCaptureText",
        "TestResults",
        ".mcp/server.json",
        "corpus/docs/*",
    ];

    private static readonly string[] Files = [.. FilesIn(new(Repository.Root), "")];

    private static readonly ILookup<string, Type> Types = FindTypes().ToLookup(type => type.Name.Split('`')[0]);

    [Fact]
    public void Every_path_type_and_member_exists()
    {
        var dead =
            from page in Files
            where
                page is "/README.md" or "/CONTRIBUTING.md" or "/CODE-MAP.md"
                || (page.StartsWith("/docs/", StringComparison.Ordinal) && IsMarkdown(page))
            let isForDevelopers = page is "/CONTRIBUTING.md" or "/CODE-MAP.md"
                || page.StartsWith("/docs/development/", StringComparison.Ordinal)
            from name in DeadNames(File.ReadAllText(Repository.Root + page), isForDevelopers)
            select $"{page[1..]} names {name}, which does not exist.\n";

        Assert.True(!dead.Any(), string.Concat(dead));

        static bool IsMarkdown(string page) => Path.GetExtension(page) == ".md";
    }

    [Theory]
    [InlineData("See `Running/TurnLoop.cs` and `Walking/TurnLoop.cs`.", "Walking/TurnLoop.cs")]
    [InlineData("See `TurnLoop.cs` and `TurnHoop.cs`.", "TurnHoop.cs")]
    [InlineData("    node tests/pages/site/measure.mjs tests/pages/gone.mjs", "tests/pages/gone.mjs")]
    [InlineData("`TurnLoop` calls `TurnHoop`.", "TurnHoop")]
    [InlineData("Call `Explain.Run(request)`, or `Explain.Walk`.", "Explain.Walk")]
    [InlineData("A `ByLawDocument` has `Confirm`, but no `PlayTurn`.", "PlayTurn")]
    [InlineData("Run `./test -class '*NamesInTheManual'` and `./test -class '*GoneFacts'`.", "GoneFacts")]
    public void A_dead_name_is_found(string text, string dead) => Assert.Equal([dead], DeadNames(text, isForDevelopers: true));

    // The pages for users also name the users' own files. So there a path counts only if it starts at the root of the repository.
    private static IEnumerable<string> DeadNames(string text, bool isForDevelopers)
    {
        var spans = Found(CodeSpan(), text).ToList();
        var paths = Found(PathFromTheRoot(), text).Concat(spans.Where(span => isForDevelopers && PartOfAPath().IsMatch(span)));
        var names = spans.SelectMany(span => Found(NameInCode(), span)).Concat(Found(TestFilter(), text)).ToList();
        var typesOfThePage = names.SelectMany(name => Types[name.Split('.')[0]]).ToList();
        return paths
            .Where(path => !IsPath(path))
            .Concat(names.Where(name => !IsName(name, typesOfThePage)))
            .Where(dead => !Foreign.Any(foreign => dead.EndsWith(foreign, StringComparison.Ordinal)))
            .Distinct();
    }

    private static bool IsName(string name, List<Type> typesOfThePage) =>
        Types.Contains(name)
        || Types.Contains($"{name}Attribute")
        || (name.Split('.') is [var owner, var member] && Types[owner].Any(type => Has(type, member)))
        || typesOfThePage.Exists(type => Has(type, name))
        // A folder or a project, or a class of another test project or of a tool.
        || IsPath($"{name}/")
        || IsPath($"tests/*/{name}.cs")
        || IsPath($"tools/*/{name}.cs");

    private static bool Has(Type type, string member) => type.GetMember(member, AnyMember).Length > 0;

    // A path may leave out the folders above it, and "Apparat." before the name of a project. What a build makes is not looked for.
    private static bool IsPath(string path)
    {
        var inTheSource = path.Split("/bin/")[0].TrimStart('.', '/');
        var pattern = $"[/.]{Regex.Escape(inTheSource).Replace(@"\*", ".*", StringComparison.Ordinal)}(?:(?<=/)|/|$)";
        return Array.Exists(Files, new Regex(pattern, RegexOptions.None, TimeSpan.FromSeconds(10)).IsMatch);
    }

    private static IEnumerable<string> FilesIn(DirectoryInfo folder, string path) =>
        folder
            .EnumerateDirectories()
            .Where(inner => inner.Name is not ("bin" or "obj" or "out" or "node_modules" or ".git"))
            .SelectMany(inner => FilesIn(inner, $"{path}/{inner.Name}"))
            .Concat(folder.EnumerateFiles().Select(file => $"{path}/{file.Name}"));

    // Our own types, and those of others that a caller of the library hands in.
    private static IEnumerable<Type> FindTypes()
    {
        var own = Directory
            .EnumerateFiles(AppContext.BaseDirectory, "Apparat*.dll")
            .SelectMany(file => Assembly.Load(AssemblyName.GetAssemblyName(file)).GetTypes())
            .ToList();
        var parameters = own.Where(type => type.IsPublic).SelectMany(type => type.GetMethods()).SelectMany(call => call.GetParameters());
        return own.Union(parameters.Select(parameter => parameter.ParameterType));
    }

    private static IEnumerable<string> Found(Regex pattern, string text) => pattern.Matches(text).Select(match => match.Groups["it"].Value);

    [GeneratedRegex(@"(?<!`)`(?<it>[^`\n]+)`", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex CodeSpan();

    [GeneratedRegex(
        @"(?<=[\s`])(?<it>(?:src|tests|tools|bench|docs|scenarios|\.ci|\.github)/[\w./*-]*[\w*])",
        RegexOptions.None,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex PathFromTheRoot();

    // It has a folder or an ending, and no word in capitals that stands for any name.
    [GeneratedRegex(
        @"^(?!.*\b[A-Z]{4,}\b)(?:[\w.*-]+/[\w./*-]*|[\w-][\w.-]*\.[a-z]+)$",
        RegexOptions.None,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex PartOfAPath();

    // Such as Explain or Explain.Run, perhaps with its arguments.
    [GeneratedRegex(@"^(?<it>[A-Z]+[a-z]\w*(?:\.[A-Z]\w*)*)(?:$|[(<])", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex NameInCode();

    [GeneratedRegex(@"-class '\*(?<it>\w+)", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex TestFilter();
}
