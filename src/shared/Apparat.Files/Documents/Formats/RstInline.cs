using System.Text;
using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>The markup inside a paragraph of reStructuredText.</summary>
internal sealed partial class RstInline(string document, LineWriter writer)
{
    // A substitution may hold another, or itself.
    private const int MostDepth = 2;

    private readonly ILookup<string, Match> substitutions = Substitution
        .Matches(document)
        .ToLookup(definition => definition.Groups["name"].Value, StringComparer.OrdinalIgnoreCase);

    [GeneratedRegex(
        @"^(?<indent> *)\.\. +\|(?<name>[^|\n]{1,100})\| +(?<kind>[\w-]+)::(?<words>.*(\n\k<indent> +[^:\s].*)*)(\n +:(?<trim>[lr]?trim):)*",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Substitution { get; }

    [GeneratedRegex(
        @"^((0x|x|\\x|U\+|\\?u|&#x)(?<hex>[0-9a-f]{1,6});?|(?<decimal>[0-9]{1,7}))$",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex CharacterCode { get; }

    [GeneratedRegex(
        @"\\( |(?<words>.))| ?\[(#[\w-]{0,40}|\*|\w{1,40})\]_|(?<=\p{L})__?(?=[\s.,;:)]|$)"
            + @"|(?<bold>\*\*)(?<words>[^\s*][^*]*)\*\*|(?<!\w)\*(?<words>[^\s*][^*]*)\*|``(?<words>[^`]+)``"
            + @"|(:(?<role>[\w-]{1,30}):|_)?`(?<words>[^`<]+)(?<link><[^`>]*>)?`(__?|:(?<role>[\w-]{1,30}):)?"
            + @"|\|(?<name>[^|\s][^|\n]{0,99})\|_{0,2}|(?<words>:):$",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Markup { get; }

    /// <summary>The format has no crossed-out words of its own, so writers make a role or a class with a name like these.</summary>
    public static bool Strikes(string name) =>
        name is "del" or "deleted" or "s" or "struck" or "removed" || name.StartsWith("strike", StringComparison.Ordinal);

    public void Write(string text, TextAppearance look = TextAppearance.Plain, int depth = 0)
    {
        var from = 0;
        for (var match = Markup.Match(text); match.Success; match = match.NextMatch())
        {
            var definition =
                depth < MostDepth && match.Groups["name"] is { Success: true } name ? substitutions[name.Value].FirstOrDefault() : null;
            bool Trims(string side) =>
                definition?.Groups["trim"].Captures.Any(option => option.Value is "trim" || option.Value == side) == true;
            var before = text[Math.Min(from, match.Index)..match.Index];
            WriteLines(Trims("ltrim") ? before.TrimEnd(' ') : before, look);
            from = match.Index + match.Length;
            from = Trims("rtrim") ? text.Length - text.AsSpan(from).TrimStart(' ').Length : from;
            var (words, role) = (match.Groups["words"].Value, match.Groups["role"].Value);
            var own =
                match.Groups["bold"].Success ? TextAppearance.Bold
                : role is "sup" or "superscript" ? TextAppearance.Raised
                : Strikes(role) ? TextAppearance.Struck
                : TextAppearance.Plain;
            if (definition is not null)
                Substitute(definition.Groups["kind"].Value, ExtractedLineCollector.Folded(definition.Groups["words"].Value), look, depth);
            else if (match.Groups["name"].Success)
                WriteLines(match.Value, look);
            else if (role is "math")
                writer.Insert("formula", FormulaTextReader.OfTex(words), look);
            else
                WriteLines(match.Groups["link"].Success ? words.TrimEnd(' ') : words, look | own);
        }
        WriteLines(text[from..], look);
    }

    // A character code, or else text that stands as it is.
    private static string Character(string code)
    {
        var parts = CharacterCode.Match(code).Groups;
        var value = parts["hex"].Success ? Convert.ToInt32(parts["hex"].Value, 16) : ClauseNumerals.Whole(parts["decimal"].Value);
        return value is { } sign && Rune.IsValid(sign) ? new Rune(sign).ToString() : code;
    }

    private void Substitute(string kind, string words, TextAppearance look, int depth)
    {
        if (kind is "replace")
            Write(words, look, depth + 1);
        else if (kind is "unicode")
            writer.Write(string.Concat(words.Split(' ').TakeWhile(code => code is not "..").Select(Character)), look);
        else
            writer.Ornament(kind is "image" ? "picture" : "field", look);
    }

    private void WriteLines(string text, TextAppearance look)
    {
        foreach (var (index, line) in text.Split('\n').Index())
        {
            if (index > 0)
            {
                writer.End(LineBreakKind.Wrap);
                writer.LineNumber++;
            }
            writer.Write(line, look);
        }
    }
}
