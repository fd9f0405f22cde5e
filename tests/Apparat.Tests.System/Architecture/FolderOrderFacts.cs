using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Apparat.Tests;

/// <summary>The folders of the two large projects stand on one another in this order, so they form no cycle.</summary>
public sealed class FolderOrderFacts
{
    private static readonly Dictionary<string, List<string>> Folders = new(StringComparer.Ordinal)
    {
        ["Readers"] =
        [
            "Prose", // single clauses of a scenario file, as a document words them
            "Law", // the law that a document points to
            "Text", // its sentences, and how they are cited
            "Answers", // the 26 short answers, to rows and back
            "ModelReplies", // the request to a language model, and its reply as rows
            "Migrations", // files of answers in an earlier format
            "SavedAnswers", // the file of a person's answers
            "Page", // the rules on one page, and what a source of rules must give
            "Frames", // readings of single sentences, parsed as rules of a scenario
            "Figures", // head counts and periods in sentences
            "Meetings", // which of them is the quorum, the majority or the notice
            "Procedures", // the steps to a decision
            "BuiltIn", // the built-in reader: its witnesses and their arbiter
            "Sources", // the other two sources: a saved reply, and none
        ],
        ["Reviewing"] =
        [
            "Results", // a review and a comparison as data
            "Output", // findings as text, JSON, SARIF and baselines
            "Pages", // reviews as pages and Word files
            "Citing", // places and whole clauses
            "Rules", // the page of rules, in words
            "Meeting", // the clauses and forms of a meeting, and calendars
            "Ask", // members' questions
            "Scenario", // rows as rules of a scenario, under binding law
            "Control", // chains and routes of a document or a scenario
            "Review", // weak points, their fixes, and proofreading
            "Amend", // the search for remedies, motions and cures
            "Migrations", // worksheets in an earlier form
            "Compare", // two versions
            "Import", // the drafted scenario and its folder
            "Confirm", // what a person types, as saved answers
        ],
    };

    [Theory]
    [InlineData("Readers")]
    [InlineData("Reviewing")]
    [Trait("Speed", "Slow")]
    public void A_folder_uses_only_those_above_it(string project)
    {
        var (root, listed) = (Repository.Projects[$"Apparat.{project}"], Folders[project]);
        var uses = UsesIn(Compile($"Apparat.{project}", root)).ToList();

        Assert.Equal(listed.Order(), uses.SelectMany(use => new[] { FolderOf(use.From), FolderOf(use.To) }).Except([""]).Order());
        Assert.Empty(uses.Where(use => RankOf(use.To) > RankOf(use.From)).Select(use => $"{use.From} uses {use.To}"));

        string FolderOf(string file) =>
            Path.GetRelativePath(root, file).Split(Path.DirectorySeparatorChar) is [var first, _, ..] ? first : "";

        // A file outside every folder stands on all of them.
        int RankOf(string file) => FolderOf(file) is "" ? listed.Count : listed.IndexOf(FolderOf(file));
    }

    private static CSharpCompilation Compile(string project, string root)
    {
        var sources = Repository.Sources.Select(source => Path.Combine(Repository.Root, source.Path));
        var globalUsings = Directory.GetFiles(Path.Combine(root, "obj"), "*.GlobalUsings.g.cs", SearchOption.AllDirectories)[0];
        var trees = sources
            .Where(file => file.StartsWith(root + Path.DirectorySeparatorChar, StringComparison.Ordinal))
            .Append(globalUsings)
            .Select(file => CSharpSyntaxTree.ParseText(File.ReadAllText(file), new(LanguageVersion.Latest), file));
        var references = ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!)
            .Split(Path.PathSeparator)
            .Where(file => Path.GetFileNameWithoutExtension(file) != project)
            .Select(file => MetadataReference.CreateFromFile(file));
        return CSharpCompilation.Create(project, trees, references, new(OutputKind.DynamicallyLinkedLibrary));
    }

    private static IEnumerable<(string From, string To)> UsesIn(CSharpCompilation project) =>
        (
            from tree in project.SyntaxTrees
            let meanings = project.GetSemanticModel(tree)
            from node in tree.GetRoot().DescendantNodes()
            where node is SimpleNameSyntax or ImplicitObjectCreationExpressionSyntax
            let symbol = meanings.GetSymbolInfo(node).Symbol
            where symbol is not (null or INamespaceSymbol)
            from place in symbol.Locations
            where place.IsInSource
            select (tree.FilePath, place.SourceTree!.FilePath)
        ).Distinct();
}
