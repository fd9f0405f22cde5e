using System.Text;

namespace Apparat.Model;

/// <summary>Puts words together for people to read.</summary>
internal static class Writing
{
    public static string Capital(string text) => text.Length == 0 ? text : char.ToUpperInvariant(text[0]) + text[1..];

    /// <summary>"1 body", "1,200 bodies".</summary>
    public static string Count(long number, string noun) =>
        FormattableString.Invariant($"{number:N0} {(number == 1 ? noun : Inflection.Plural(noun))}");

    /// <summary>"A, B and C".</summary>
    public static string List(IEnumerable<string> names, string conjunction = "and")
    {
        string[] all = [.. names];
        return all.Length < 2 ? string.Concat(all) : $"{string.Join(", ", all[..^1])} {conjunction} {all[^1]}";
    }

    /// <summary>Breaks text between words. The width includes what stands before the first line and before each further one.</summary>
    public static IEnumerable<string> Lines(string text, int width, string first = "", string further = "")
    {
        var (indent, line) = (first, "");
        foreach (var word in text.Split(' '))
        {
            if (line.Length > 0 && indent.Length + line.Length + 1 + word.Length > width)
            {
                yield return indent + line;
                (indent, line) = (further, "");
            }
            line = line.Length == 0 ? word : $"{line} {word}";
        }
        if (indent.Length + line.Length > 0)
            yield return indent + line;
    }

    public static void Wrap(StringBuilder into, string text, int width, string first, string further) =>
        into.AppendJoin('\n', Lines(text, width, first, further).Select(line => line.TrimEnd())).Append('\n');
}
