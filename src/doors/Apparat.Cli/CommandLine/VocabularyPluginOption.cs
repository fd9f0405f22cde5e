using System.Diagnostics.CodeAnalysis;
using System.Reflection;

namespace Apparat.Cli;

/// <summary><c>--words FILE.dll</c>: words of another assembly, which scenarios may then use in every command.</summary>
internal static class VocabularyPluginOption
{
    // The project file turns it off for the native program, which has no compiler for what it would load.
    [FeatureSwitchDefinition("Apparat.CanLoadWords")]
    [FeatureGuard(typeof(RequiresUnreferencedCodeAttribute))]
    [FeatureGuard(typeof(RequiresDynamicCodeAttribute))]
    public static bool CanLoad { get; } = !AppContext.TryGetSwitch("Apparat.CanLoadWords", out var can) || can;

    /// <summary>The option, which every command takes.</summary>
    public static Option<string[]> Make() =>
        new("--words")
        {
            Description = "Also use the sentence patterns in a .NET assembly of your own.",
            HelpName = "FILE.dll",
            Recursive = true,
            Hidden = true,
        };

    /// <summary>Adds the words of the files named.</summary>
    /// <exception cref="UsageException">A file cannot be loaded, or holds no words.</exception>
    public static void Add(IEnumerable<string> files)
    {
        foreach (var file in files)
        {
            if (!CanLoad)
                throw new UsageException(
                    "This is the native program, which cannot load words from a file. Use the .NET tool Apparat.Cli, which has the same commands."
                );
            var known = Words.Lexicon.Entries.Length;
            try
            {
                Words.Add(Assembly.LoadFrom(Path.GetFullPath(file)));
            }
            catch (Exception e) when (e is IOException or BadImageFormatException)
            {
                throw new UsageException($"{file} cannot be loaded as a .NET assembly: {e.Message}");
            }
            if (Words.Lexicon.Entries.Length == known)
                throw new UsageException(
                    $"{file} has no sentence patterns: public records marked with [Sentence] that belong to a family."
                );
        }
    }
}
