namespace Apparat.Model;

/// <summary>Reads the text files that a project embeds: lists of words, requests, style sheets.</summary>
internal static class EmbeddedText
{
    /// <summary>The file of this name in the project of <paramref name="owner"/>. Its lines end in a line feed on every system.</summary>
    public static string Of(Type owner, string name)
    {
        using var reader = new StreamReader(
            owner.Assembly.GetManifestResourceStream(name) ?? throw new InvalidOperationException($"The program lacks {name}.")
        );
        return reader.ReadToEnd().ReplaceLineEndings("\n");
    }

    /// <summary>Its lines, trimmed, without the empty ones and the comments, which begin with <c>#</c>.</summary>
    public static IEnumerable<string> Entries(Type owner, string name) =>
        Of(owner, name).Split('\n', StringSplitOptions.TrimEntries).Where(line => line is [not '#', ..]);
}
