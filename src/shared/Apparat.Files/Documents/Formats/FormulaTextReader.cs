using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>The words of a formula, which in by-laws is nearly always a fraction. Null if it has more than a line of text can show.</summary>
internal static partial class FormulaTextReader
{
    [GeneratedRegex(
        @"\\([dts]|nice)?frac *(\{ *(?<over>\w+) *\}|(?<over>[0-9])) *(\{ *(?<under>\w+) *\}|(?<under>[0-9]))",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex TexFraction { get; }

    [GeneratedRegex(@"\\(?<kept>%)|\\[,;!]|\\(text|mathrm)\{(?<kept>[^{}]*)\}", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex TexText { get; }

    // Markdown takes the backslash off a bracket. A dollar sign without a command is money.
    [GeneratedRegex(
        @"(\$\$?|\\?\()(?<tex>[0-9 \\,]{0,9}\\[a-z]{0,4}frac[^$()]{2,200}?)(\$\$?|\\?\))",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex TexInText { get; }

    /// <summary>From MathML, or from Word's equations (ECMA-376, part 1, 22.1), whose elements have other names.</summary>
    public static string? Of<T>(T root, Func<T, (string Name, string Text, IEnumerable<T> Children)> open)
    {
        string? Words(T element)
        {
            var (name, text, children) = open(element);
            if (name is "annotation" or "annotation-xml" or "del" or [.., 'P', 'r'])
                return "";
            var parts = children.Select(Words).Where(part => part is not "").ToList();
            return name switch
            {
                _ when parts.Contains(null) => null,
                "mfrac" or "f" => parts.ConvertAll(part => part!.Trim()) is [var over, var under]
                && (over + under).All(char.IsLetterOrDigit)
                    ? $" {over}/{under}"
                    : null,
                "mspace" => " ",
                "mn" or "mi" or "mo" or "mtext" or "t" => text,
                "" or "math" or "semantics" or "mrow" or "mstyle" or "oMath" or "r" or "num" or "den" or "box" or "e" or "ins" =>
                    string.Concat(parts),
                _ => null,
            };
        }
        return Words(root)?.Trim() is [_, ..] words ? words : null;
    }

    public static string? Of(OfficeXmlElement math) =>
        Of(math, e => (e.Name, e.Text + string.Concat(e.Children.Select(child => child.Text)), e.Children));

    public static string? OfTex(string tex) =>
        TexText.Replace(TexFraction.Replace(tex, " ${over}/${under}"), "${kept}").Trim() is var words
        && !words.AsSpan().ContainsAny(@"\{^_")
            ? words
            : null;

    /// <summary>A line with its fractions in TeX written out, as a site or an editor would show them.</summary>
    public static string Rendered(string line, ExtractedLineCollector into) =>
        !line.Contains("frac", StringComparison.Ordinal)
            ? line
            : TexInText.Replace(line, tex =>
                (tex.Index > 0 && char.IsAsciiDigit(line[tex.Index - 1]) ? " " : "")
                + (OfTex(tex.Groups["tex"].Value) ?? into.Omit("formula", line[..tex.Index]))
            );
}
