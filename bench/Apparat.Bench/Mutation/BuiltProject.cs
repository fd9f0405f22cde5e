using System.Reflection;
using System.Text;
using System.Text.Json.Nodes;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;

namespace Apparat.Bench;

/// <summary>A project as MSBuild hands it to the compiler, with its generated code and its resources.</summary>
internal sealed class BuiltProject
{
    private readonly CSharpCommandLineArguments _arguments;

    public BuiltProject(string file)
    {
        var folder = Path.GetDirectoryName(file)!;
        _arguments = CSharpCommandLineParser.Default.Parse(AskForArguments(folder), folder, sdkDirectory: null);
        var trees = _arguments
            .SourceFiles.Select(source =>
                CSharpSyntaxTree.ParseText(File.ReadAllText(source.Path), _arguments.ParseOptions, source.Path, Encoding.UTF8)
            )
            .ToList();
        Written = trees.FindAll(tree => Path.GetRelativePath(folder, tree.FilePath).Split(Path.DirectorySeparatorChar)[0] != "obj");
        var plain = CSharpCompilation.Create(
            Path.GetFileNameWithoutExtension(file),
            trees,
            _arguments.MetadataReferences.Select(one => MetadataReference.CreateFromFile(Path.GetFullPath(one.Reference, folder))),
            _arguments.CompilationOptions.WithConcurrentBuild(false).WithDeterministic(false)
        );
        var generators = _arguments.AnalyzerReferences.SelectMany(one =>
            new AnalyzerFileReference(one.FilePath, new Loader()).GetGenerators(LanguageNames.CSharp)
        );
        var inputs = new GeneratorInputs(_arguments);
        CSharpGeneratorDriver
            .Create(generators, inputs.Files, _arguments.ParseOptions, inputs)
            .RunGeneratorsAndUpdateCompilation(plain, out var whole, out _);
        Compilation = whole;
    }

    public Compilation Compilation { get; }

    /// <summary>The files that are not generated.</summary>
    public List<SyntaxTree> Written { get; }

    /// <summary>The assembly of a version of the project, or null if it does not compile.</summary>
    public byte[]? Emit(Compilation version)
    {
        using var image = new MemoryStream();
        return version.Emit(image, manifestResources: _arguments.ManifestResources).Success ? image.ToArray() : null;
    }

    // NonExistentFile keeps MSBuild from skipping a project that is up to date.
    private static IEnumerable<string> AskForArguments(string folder)
    {
        var answer = Dotnet.Ask(
            folder,
            "msbuild",
            "-t:ResolveReferences;PrepareResources;Compile",
            "-p:Configuration=Release;BuildProjectReferences=false;TreatWarningsAsErrors=false;GenerateDocumentationFile=false",
            "-p:SkipCompilerExecution=true;ProvideCommandLineArgs=true;NonExistentFile=none",
            "-getItem:CscCommandLineArgs"
        );
        return JsonNode.Parse(answer)!["Items"]!["CscCommandLineArgs"]!.AsArray().Select(item => (string)item!["Identity"]!);
    }

    private sealed class Loader : IAnalyzerAssemblyLoader
    {
        public void AddDependencyLocation(string fullPath) { }

        public Assembly LoadFromPath(string fullPath) => Assembly.LoadFrom(fullPath);
    }
}
