using System.Text.RegularExpressions;

namespace Apparat.Readers;

/// <summary>Gives each heading and row of a rulebook its own line again, after a chat program has joined, wrapped or numbered them.</summary>
internal static partial class ReplyLineMender
{
    /// <summary>The keys of rows whose value is free text.</summary>
    public const string TextKeys = "voters|unless|fails|note|how|fix";

    public const string ValueKeys =
        "seats|filled|term|limit|retire|method|lead|wait|meets|quorum|vote|tie|proxies|notice|delivery|due|by|request|within|needs|meetings|rejected|at|of|free|on|outside|electorate|ends";

    private const RegexOptions Options = RegexOptions.ExplicitCapture;
    private const string Bullet = @"([-*+•>]|#{1,6}|[0-9]{1,3}[.)]) ";
    private const string Heading = @"((BODY|DECISION) +[\w-]{1,40}|WEAK( ?[0-9])?|CONTROL) ?=";
    private const string Key = $@"(?i:{ValueKeys}|{TextKeys}) ?(\([^:\[]{{0,200}}\))? ?:";

    [GeneratedRegex(
        $@"(?<=^|[\s\]])({Bullet}){{0,2}}((?<mark>{Heading}|RULEBOOK \w+(?=$| +({Bullet})?{Heading})|END$|(?<=(^|[\].] +)({Bullet})?)END\b)|(?<key>{Key}))",
        Options,
        Timeout.Infinite
    )]
    private static partial Regex Start { get; }

    [GeneratedRegex($@"^(?i:({TextKeys}) ?[(:]|WEAK|CONTROL)", Options, Timeout.Infinite)]
    private static partial Regex FreeText { get; }

    [GeneratedRegex($@"^{Key}", Options, Timeout.Infinite)]
    private static partial Regex Row { get; }

    [GeneratedRegex($@"[:=]|^(?i:END\.?$|(BODY|DECISION|WEAK|CONTROL|RULEBOOK)\b)", Options, Timeout.Infinite)]
    private static partial Regex OwnLine { get; }

    public static List<string> Mend(IEnumerable<string> lines)
    {
        var mended = new List<string>();
        foreach (
            var line in lines
                .SelectMany(line => Split(ModelReplyCleaner.Bare(line).Replace("`", "", StringComparison.Ordinal)))
                .Where(line => line.Any(char.IsLetterOrDigit))
        )
        {
            // A row ends with its citation, so one without it goes on in a line that is nothing by itself.
            if (
                mended is [.., { Length: < ReplyParser.LongestLine } open]
                && Row.IsMatch(open)
                && !open.Contains(']', StringComparison.Ordinal)
                && !OwnLine.IsMatch(line)
            )
                mended[^1] = $"{open} {line}";
            else
                mended.Add(line);
        }
        return mended;
    }

    private static IEnumerable<string> Split(string line)
    {
        var (from, isKnown) = (0, false);
        foreach (Match start in Start.Matches(line))
        {
            var own = start.Groups["mark"].Success ? start.Groups["mark"] : start.Groups["key"];
            if (own.Name == "key" && start.Index - from > ReplyParser.LongestLine)
                continue;
            var before = line[from..start.Index].TrimEnd(' ', ';', ',', '|', '\\');
            if (own.Name == "key" && before.Length > 0 && !EndsBefore(before, own.Value, isKnown))
                continue;
            yield return before;
            (from, isKnown) = (own.Index, true);
            if (own.Value != "END")
                continue;
            yield return own.Value;
            (from, isKnown) = (own.Index + own.Length, false);
        }
        yield return line[from..].Trim();
    }

    // A key after other words may be part of them: "special vote:", or "note: give notice: 14 days".
    private static bool EndsBefore(string piece, string key, bool isKnown) =>
        piece.TrimEnd('.').EndsWith(']')
        || key is "how:" or "fix:"
        || (isKnown && !piece.Contains(']', StringComparison.Ordinal) && !FreeText.IsMatch(piece));
}
