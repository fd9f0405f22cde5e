using System.Reflection;
using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Apparat.Tests;

/// <summary>The house is built as it is drawn in docs/development/architecture.md.</summary>
public sealed class ArchitectureTests
{
    private static readonly string[] BannedNames = ["Manager", "Helper", "Utils", "Util", "Common", "Misc"];

    /// <summary>Names of people and organs in shipped scenarios that are also words of the trade: they belong to no case.</summary>
    private static readonly HashSet<string> WordsOfTheTrade = new(StringComparer.Ordinal)
    {
        "Assembly",
        "Board",
        "Chair",
        "Chief Executive",
        "Clerk",
        "College",
        "Council",
        "Director",
        "First",
        "Second",
        "Third",
        "Fourth",
        "Fifth",
        "Jury",
        "Members",
        "Nominating Committee",
        "Secretariat",
        "Keeper",
        "Red",
        "Blue",
        "Teller",
        "Foundation",
        "President",
        "Secretary",
        "Senate",
        "Voters",
        "House",
        "Vice President",
    };

    private static readonly Dictionary<string, string[]> RoomsUsedBy = new(StringComparer.Ordinal)
    {
        ["shared"] = [],
        ["by-laws"] = ["shared"],
        ["simulation"] = ["shared", "by-laws"],
        ["seats"] = ["shared", "by-laws", "simulation"],
        ["history"] = ["shared", "by-laws", "simulation", "seats"],
        ["lab"] = ["shared", "by-laws", "simulation", "seats", "history"],
        ["doors"] = ["shared", "by-laws", "simulation", "seats", "history", "lab"],
    };

    private static readonly Dictionary<string, string[]> Drawing = ReadDrawing();

    public static TheoryData<string> Projects => [.. Repository.Projects.Keys];

    [Theory]
    [MemberData(nameof(Projects))]
    public void A_project_stands_on_what_the_drawing_says_and_on_nothing_else(string project)
    {
        Assert.True(Drawing.TryGetValue(project, out var drawn), $"{project} is not in the table of docs/development/architecture.md");

        var built = XDocument
            .Load(Path.Combine(Repository.Projects[project], project + ".csproj"))
            .Descendants("ProjectReference")
            .Where(r => r.Attribute("OutputItemType")?.Value != "Analyzer")
            .Select(r => Path.GetFileNameWithoutExtension(r.Attribute("Include")!.Value.Replace('\\', '/')));

        Assert.Superset(drawn.ToHashSet(), built.ToHashSet());
        Assert.Subset(Reached(project), built.ToHashSet());
    }

    [Fact]
    public void What_is_compiled_refers_to_no_box_it_does_not_stand_on()
    {
        foreach (var (project, drawn) in Drawing)
        {
            var file = Path.Combine(AppContext.BaseDirectory, project == "Apparat.Cli" ? "Apparat.Cli.dll" : project + ".dll");
            if (!File.Exists(file))
                continue;
            var refers = Assembly
                .LoadFrom(file)
                .GetReferencedAssemblies()
                .Select(a => a.Name!)
                .Where(n => n.StartsWith("Apparat", StringComparison.Ordinal));
            var reached = Reached(project);
            Assert.All(refers, r => Assert.True(reached.Contains(r), $"{project} uses {r}"));
        }
    }

    [Fact]
    public void The_source_has_seven_rooms() =>
        Assert.Equal(RoomsUsedBy.Keys.Order(), Repository.Projects.Keys.Select(RoomOf).Distinct().Order());

    [Theory]
    [MemberData(nameof(Projects))]
    public void A_project_stands_only_on_its_own_room_and_on_those_that_it_may_use(string project)
    {
        var room = RoomOf(project);

        Assert.Subset(RoomsUsedBy[room].Append(room).ToHashSet(), Reached(project).Select(RoomOf).ToHashSet());
    }

    [Fact]
    public void The_rulebook_can_see_no_reader_of_text() => Assert.Equal(["Apparat.Model"], Drawing["Apparat.Rulebooks"]);

    [Fact]
    public void The_readers_can_see_no_review_and_no_linter() =>
        Assert.Empty(Reached("Apparat.Readers").Intersect(["Apparat.Reviewing", "Apparat.Linting"]));

    [Fact]
    public void Engine_linter_reader_studies_and_reports_name_no_word()
    {
        string[] projects = ["Apparat", "Apparat.Cli", "Apparat.Readers", "Apparat.Reviewing"];
        string[] folders = ["Vocabulary", "Record", "Requests"];
        string[] files = ["WhatIf.cs", "FittedFacts.cs"];

        Assert.All(Repository.Sources.Where(s => !Between(s.Path, [.. projects, .. folders, .. files])), s =>
            Assert.DoesNotContain("Apparat.Vocabulary", s.Text, StringComparison.Ordinal)
        );
    }

    [Fact]
    public void Public_records_and_classes_are_sealed_or_made_to_be_built_upon()
    {
        var open = Boxes().SelectMany(a => a.GetExportedTypes()).Where(t => t is { IsClass: true, IsAbstract: false, IsSealed: false });
        Assert.Empty(open.Select(t => t.FullName));
    }

    [Fact]
    public void No_two_types_have_one_name() =>
        Assert.Empty(
            from type in Boxes().SelectMany(box => box.GetTypes())
            where !type.IsNested && type.Namespace?.StartsWith("Apparat", StringComparison.Ordinal) == true
            group type.FullName by type.Name into same
            where same.Distinct().Count() > 1
            select string.Join(" and ", same)
        );

    [Fact]
    public void A_project_has_one_namespace_besides_those_of_the_manual_and_of_the_vocabulary()
    {
        string[] kept =
        [
            "Analysis",
            "Model.Effects",
            "Recounting.Seating",
            "Reporting",
            "Reviewing.Asking",
            "Reviewing.Meetings",
            "Seats",
            "Simulation.Steering",
            "Studies",
            "Tallying",
        ];
        string[] others = ["Apparat", "Apparat.Vocabulary", .. kept.Select(name => $"Apparat.{name}")];
        Assert.Empty(
            from box in Boxes()
            from type in box.GetTypes()
            where type.Namespace?.StartsWith("Apparat", StringComparison.Ordinal) == true
            where !box.GetName().Name!.StartsWith(type.Namespace!, StringComparison.Ordinal) && !others.Contains(type.Namespace)
            where type.Namespace != "Apparat.Register"
            select type.FullName
        );
    }

    [Fact]
    public void No_name_says_nothing()
    {
        var types = Boxes()
            .SelectMany(a => a.GetTypes())
            .Where(t => !t.Name.Contains('<', StringComparison.Ordinal))
            .Select(t => t.Name.Split('`')[0]);
        var files = Repository.Sources.Select(s => s.Path);
        var empty = types
            .Concat(files.SelectMany(f => f.Split(Path.DirectorySeparatorChar, '.')))
            .Distinct()
            .Where(n => BannedNames.Any(b => n == b || (b != "Common" && n.EndsWith(b, StringComparison.Ordinal))));
        Assert.Empty(empty);
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public void No_source_file_knows_a_case()
    {
        var names = ScenarioFile
            .Shipped()
            .Select(s => ScenarioFile.Read(s).Scenario)
            .OfType<Scenario>()
            .SelectMany(s => s.Charter.Organs.Select(o => o.Name).Concat(s.Cast.People.Select(p => p.Name)))
            .Distinct()
            .Where(n => !WordsOfTheTrade.Contains(n))
            .ToList();
        Assert.Contains("Stalin", names);
        Assert.Contains("Politburo", names);

        var any = new Regex(
            $@"(?<![\w-])({string.Join('|', names.Select(Regex.Escape))})(?!\w)",
            RegexOptions.ExplicitCapture | RegexOptions.Compiled,
            TimeSpan.FromSeconds(20)
        );
        var known = Repository.Sources.SelectMany(s => any.Matches(s.Text).Select(m => $"{s.Path}: {m.Value}")).Distinct();
        Assert.Empty(known);
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public void No_file_of_the_program_names_a_shipped_scenario()
    {
        // With a hyphen, so that a folder called by an ordinary word forbids nothing.
        var names = ScenarioFile.Shipped().Select(s => s.Split('/')[^1]).Where(n => n.Contains('-', StringComparison.Ordinal)).ToList();
        Assert.NotEmpty(names);

        var named =
            from file in Repository.Everything
            from name in names
            where file.Text.Contains(name, StringComparison.Ordinal)
            select $"{file.Path}: {name}";
        Assert.Empty(named);
    }

    [Fact]
    public void The_drawing_has_no_circles_and_the_model_at_the_bottom()
    {
        Assert.Empty(Drawing["Apparat.Model"]);
        Assert.All(Drawing.Keys, p => Assert.DoesNotContain(p, Reached(p)));
    }

    private static bool Between(string path, params string[] boxes) => path.Split(Path.DirectorySeparatorChar).Intersect(boxes).Any();

    private static string RoomOf(string project) => Directory.GetParent(Repository.Projects[project])!.Name;

    private static HashSet<string> Reached(string project)
    {
        var reached = new HashSet<string>();
        var next = new Queue<string>(Drawing[project]);
        while (next.TryDequeue(out var at))
        {
            if (reached.Add(at))
                Drawing[at].ToList().ForEach(next.Enqueue);
        }
        return reached;
    }

    private static IEnumerable<Assembly> Boxes() =>
        Drawing.Keys.Select(p => Path.Combine(AppContext.BaseDirectory, p + ".dll")).Where(File.Exists).Select(Assembly.LoadFrom);

    // The table of docs/development/architecture.md: a project, and the projects it stands on.
    private static Dictionary<string, string[]> ReadDrawing()
    {
        var rows = File.ReadAllLines(Path.Combine(Repository.Root, "docs", "development", "architecture.md"))
            .Select(l => l.Split('|', StringSplitOptions.TrimEntries))
            .Where(c => c.Length >= 4 && (c[1] == "Apparat" || c[1].StartsWith("Apparat.", StringComparison.Ordinal)))
            .ToList();
        return rows.ToDictionary(
            row => row[1],
            row => Array.ConvertAll(row[2].Split(", ", StringSplitOptions.RemoveEmptyEntries), FullName)
        );

        static string FullName(string project) => project == "Apparat" ? project : $"Apparat.{project}";
    }
}
