using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Text;

namespace Apparat.Bench;

/// <summary>The sources of one project: which mutants there are, and the assembly each of them gives.</summary>
internal sealed class MutantSource
{
    private static readonly Purpose Drawn = Purpose.Of("mutant");
    private readonly Dictionary<string, SyntaxTree> _files;
    private readonly BuiltProject _built;

    /// <summary>Reads a project file that was built in Release before.</summary>
    public MutantSource(string root, string projectFile)
    {
        _built = new(projectFile);
        _files = _built.Written.ToDictionary(tree => Path.GetRelativePath(root, tree.FilePath).Replace('\\', '/'));
        Unchanged = _built.Emit(_built.Compilation) ?? throw new InvalidOperationException($"{Project} does not compile as it stands.");
    }

    /// <summary>The name of the project.</summary>
    public string Project => _built.Compilation.AssemblyName!;

    /// <summary>The assembly without a mutant. Like a mutant's, its build id is not that of the usual build.</summary>
    public byte[] Unchanged { get; }

    /// <summary>Every mutant, each with its draw in [0,1), addressed by the seed and by what the mutant is.</summary>
    public IEnumerable<(Mutant Mutant, double Draw)> All(ulong seed)
    {
        var chance = new Chance(seed, 0);
        foreach (var (path, tree) in _files)
        {
            var text = tree.GetText();
            var here = new List<Mutant>();
            new MutantWalker(
                (span, kind, after) =>
                    here.Add(new(Project, path, span, text.Lines.GetLinePosition(span.Start).Line + 1, kind, text.ToString(span), after))
            ).Visit(tree.GetRoot());
            foreach (var m in here)
                yield return (m, chance.Unit(Drawn, Key.Of(m.Path), m.Span.Start, Key.Of($"{m.Kind} {m.After}")));
        }
    }

    /// <summary>The assembly with a mutant in it, or null if it does not compile.</summary>
    public byte[]? Compile(Mutant mutant)
    {
        var before = _files[mutant.Path];
        var after = before.WithChangedText(before.GetText().WithChanges(new TextChange(mutant.Span, mutant.After)));
        var changed = _built.Compilation.ReplaceSyntaxTree(before, after);
        // One file is refused much sooner than the whole project.
        return changed.GetSemanticModel(after).GetDiagnostics().Any(one => one.Severity == DiagnosticSeverity.Error)
            ? null
            : _built.Emit(changed);
    }
}
