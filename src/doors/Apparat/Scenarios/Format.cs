namespace Apparat;

/// <summary>What formatting made of a file.</summary>
/// <param name="File">Its path.</param>
/// <param name="Before">Its text.</param>
/// <param name="After">The formatted text.</param>
/// <param name="Read">What reading it gave, for its diagnostics and their lines.</param>
internal sealed record FormatResult(string File, string Before, string After, ReadResult Read)
{
    /// <summary>Whether anything changes.</summary>
    public bool Changes => Before != After;

    /// <summary>Whether the file is YAML at all; if not, it is left as it is.</summary>
    public bool IsReadable => Read.Root is not null;
}

/// <summary>Formats scenario files.</summary>
internal static class Format
{
    private static ScenarioFormatter Formatter => new(Words.Lexicon);

    /// <summary>Formats a scenario file without writing it.</summary>
    /// <exception cref="FileNotFoundException">There is no such scenario.</exception>
    public static FormatResult Run(string name)
    {
        var file = ScenarioFile.Find(name);
        var read = ScenarioFile.Read(name);
        if (read.Root is null)
            return new(file, "", "", read);
        var before = TextFile.Read(file, InputFile.Read(file), new Diagnostics())!;
        var folder = Path.GetDirectoryName(Path.GetFullPath(file))!;
        return new(file, before, Formatter.Format(before, Path.GetFileName(file), InputFile.Beside(folder)).Text, read);
    }

    /// <summary>Writes what formatting changed: the whole file or nothing.</summary>
    public static void Write(FormatResult result)
    {
        WholeFile.Write(result.File, result.After);
    }
}
