using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;

namespace Apparat.Cli;

/// <summary>A checksum at the end of a report, over its text and the name of its input. It shows that nothing is lost if the report is replaced.</summary>
internal static partial class OutputSeal
{
    private const string Blank = "0000000000000000";
    private const string Sentence = "Apparat replaces this file only while nobody has edited it. Seal: ";

    [GeneratedRegex("(Seal: |\"seal\": \")(?<sum>[0-9a-f]{16})", RegexOptions.ExplicitCapture | RegexOptions.RightToLeft, Timeout.Infinite)]
    private static partial Regex Seal { get; }

    // The format of badges has no room for a seal.
    [GeneratedRegex(
        """\A\{"schemaVersion":1,"label":"charter","message":"[^"]*","color":"(red|lightgrey|orange|yellowgreen|brightgreen)"\}\r?\n\z""",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Badge { get; }

    /// <param name="text">The report.</param>
    /// <param name="kind">"html", or one of <see cref="LintOutputTarget.Kinds"/>.</param>
    /// <param name="input">What it is about.</param>
    public static string Add(string text, string kind, string input)
    {
        if (text.Length == 0 || kind == "badge")
            return text;
        var withRoom = kind switch
        {
            "json" => $"{text[..text.LastIndexOf('}')].TrimEnd()},\n  \"seal\": \"{Blank}\"\n}}\n",
            "sarif" => $"{text[..text.LastIndexOf('}')].TrimEnd()},\n  \"properties\": {{ \"seal\": \"{Blank}\" }}\n}}\n",
            "html" or "markdown" or "junit" => $"{text}\n<!-- {Sentence}{Blank} -->\n",
            _ => $"{text}\n{Sentence}{Blank}\n",
        };
        return With(withRoom, Sum($"{input}\0{withRoom}"));
    }

    public static bool Holds(string text, string input) =>
        Badge.IsMatch(text)
        || (Seal.Match(text) is { Success: true } seal && seal.Groups["sum"].Value == Sum($"{input}\0{With(text, Blank)}"));

    /// <summary>A text without its last line, if that is a seal.</summary>
    public static string Before(string text) =>
        text.LastIndexOf(Sentence, StringComparison.Ordinal) is > 0 and var at && !text.AsSpan(at).TrimEnd().Contains('\n')
            ? text[..(text.LastIndexOf('\n', at) + 1)]
            : text;

    public static string Sum(byte[] bytes) => Convert.ToHexStringLower(SHA256.HashData(bytes))[..Blank.Length];

    // Git may change the ends of lines.
    private static string Sum(string text) => Sum(Encoding.UTF8.GetBytes(text.ReplaceLineEndings("\n")));

    private static string With(string text, string sum)
    {
        var at = Seal.Match(text).Groups["sum"].Index;
        return text[..at] + sum + text[(at + Blank.Length)..];
    }
}
