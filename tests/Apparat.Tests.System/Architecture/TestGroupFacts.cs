using System.Xml.Linq;

namespace Apparat.Tests;

/// <summary>A small group of tests stays quick to build only while it references little of the program.</summary>
public sealed class TestGroupFacts
{
    [Theory]
    [InlineData("Shared", "")]
    [InlineData("Rules", "Model Rulebooks")]
    [InlineData("Reading", "Files Model Readers Register Rulebooks Scenarios Sentences")]
    [InlineData("Engine", "Files Model Readers Register Rulebooks Scenarios Sentences Simulation")]
    public void A_group_builds_only_these_projects_of_the_program(string group, string projects)
    {
        var own = Path.Combine(Repository.Root, "tests", $"Apparat.Tests.{group}", $"Apparat.Tests.{group}.csproj");
        var reached = ReferencesOf(own, own)
            .Select(file => Path.GetFileNameWithoutExtension(file))
            .Except(["Apparat.Tests.Shared"])
            .Select(project => project.Split('.')[^1]);

        Assert.Equal(projects, string.Join(' ', reached.Order(StringComparer.Ordinal)));
    }

    // A reference in an imported file is relative to the project that imports it.
    private static IEnumerable<string> ReferencesOf(string project, string source) =>
        from element in XDocument.Load(source).Descendants()
        where element.Name.LocalName is "ProjectReference" or "Import"
        let isImport = element.Name.LocalName == "Import"
        let file = Path.Combine(
            Path.GetDirectoryName(isImport ? source : project)!,
            element.Attribute(isImport ? "Project" : "Include")!.Value
        )
        from reached in ReferencesOf(isImport ? project : file, file).Append(file)
        where reached.EndsWith(".csproj", StringComparison.Ordinal)
        select reached;
}
