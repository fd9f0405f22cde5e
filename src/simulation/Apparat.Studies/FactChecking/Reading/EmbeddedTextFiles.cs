namespace Apparat.Studies;

/// <summary>The text files that are built into this assembly.</summary>
internal static class EmbeddedTextFiles
{
    public static string[] Lines(string name) =>
        EmbeddedText
            .Of(typeof(EmbeddedTextFiles), name)
            .Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
}
