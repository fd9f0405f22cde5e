namespace Apparat.Files;

/// <summary>Writes the options that answer a question about a table.</summary>
internal static class ShellOption
{
    /// <summary>An option as a shell takes it, on a line of its own so that it is not broken.</summary>
    public static string Typed(string option, string value) =>
        value.AsSpan().ContainsAny("\"$`!\\")
            ? $"\n--{option} '{value.Replace("'", "'\\''", StringComparison.Ordinal)}'"
            : $"\n--{option} \"{value}\"";
}
