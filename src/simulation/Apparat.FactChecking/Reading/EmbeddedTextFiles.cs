namespace Apparat.FactChecking.Reading;

/// <summary>The text files that are built into this assembly.</summary>
internal static class EmbeddedTextFiles
{
    public static string[] Lines(string name)
    {
        using var file = new StreamReader(typeof(EmbeddedTextFiles).Assembly.GetManifestResourceStream(name)!);
        return file.ReadToEnd().Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
    }
}
