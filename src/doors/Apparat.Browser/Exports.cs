using System.Diagnostics.CodeAnalysis;
using System.Runtime.InteropServices.JavaScript;
using System.Runtime.Loader;
using System.Runtime.Versioning;
using System.Text.Json.Nodes;

namespace Apparat.Browser;

/// <summary>What the worker of the page can call. The page cancels work by ending the worker.</summary>
[SupportedOSPlatform("browser")]
internal static partial class Exports
{
    private static readonly PageCallDispatcher Calls = new(() => CallJson.Default);

    [JSExport]
    public static string Answer(string request, [JSMarshalAs<JSType.Function<JSType.Number>>] Action<double> progress) =>
        Calls.Answer(request, progress, CancellationToken.None);

    /// <summary>Puts a scenario or a library beside the program, in a file system that lives in memory.</summary>
    [JSExport]
    public static void Add(string name, byte[] bytes)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(Beside(name))!);
        File.WriteAllBytes(Beside(name), bytes);
    }

    /// <summary>Lets .NET find the libraries that are added later, and reports any that it looks for in vain.</summary>
    [JSExport]
    [UnconditionalSuppressMessage("Trimming", "IL2026", Justification = "These libraries were trimmed together with the program.")]
    public static void WatchLibraries([JSMarshalAs<JSType.Function<JSType.String>>] Action<string> lacks) =>
        AssemblyLoadContext.Default.Resolving += (context, library) =>
        {
            var name = $"{library.Name}.dll";
            if (File.Exists(Beside(name)))
                return context.LoadFromAssemblyPath(Beside(name));
            lacks(name);
            return null;
        };

    private static string Beside(string name) => Path.Combine(AppContext.BaseDirectory, name);

    // The build runs this outside a browser, where it is several times faster. It prepares the records, and answers the calls of one
    // file into another.
    private static void Main(string[] files)
    {
        RecordLibrary.PrepareShipped();
        var pairs = new List<string>();
        foreach (var call in JsonNode.Parse(File.ReadAllText(files[0]))!.AsArray().Select(call => call!))
        {
            var reply = Answer(call.ToJsonString(), _ => { });
            if (JsonNode.Parse(reply)!["problem"] is { } problem)
                throw new InvalidOperationException($"{call}: {problem}");
            pairs.Add($"[{call},{reply}]");
        }
        File.WriteAllText(files[1], $"[{string.Join(',', pairs)}]");
    }
}
