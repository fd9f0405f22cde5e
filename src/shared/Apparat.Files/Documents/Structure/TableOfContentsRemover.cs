namespace Apparat.Files;

/// <summary>Leaves out a table of contents, whose entries would pass for clauses with the same numbers as the real ones.</summary>
internal static class TableOfContentsRemover
{
    private const int LongestEntry = 250;
    private const int FewestEntries = 3;
    private const int FewestUntitled = 6;

    public static List<ExtractedLine> Without(List<ExtractedLine> lines)
    {
        var keys = lines.ConvertAll(line => line.Text.Length > LongestEntry ? "" : Key(line.Text));
        var lastSeen = new Dictionary<string, int>();
        for (var i = 0; i < keys.Count; i++)
            lastSeen[keys[i]] = i;
        bool Recurs(int i) => keys[i].Length > 0 && lastSeen[keys[i]] > i;

        // Without a title or page numbers, it is a long numbered list of later headings before the first sentence.
        var opening = OpeningList(lines);
        if (
            opening.Count >= FewestUntitled
            && 3 * opening.Count(i => Recurs(i) && lastSeen[keys[i]] > opening[^1]) > opening.Count
            && !keys.Take(opening[0]).Any(IsTitle)
        )
            return [.. lines[..opening[0]], .. lines[(opening[^1] + 1)..]];

        var kept = new List<ExtractedLine>();
        for (var i = 0; i < lines.Count; i++)
        {
            var hasTitle = IsTitle(keys[i]);
            var end = hasTitle ? i + 1 : i;
            var listed = new HashSet<string>();
            bool IsEntry(int at) =>
                hasTitle
                    ? HasPage(lines[at].Text)
                        || keys[at] is "page" or "rulepage"
                        || (Recurs(at) && lines[at].HeadingLevel == 0 && !listed.Contains(keys[at]))
                    : HasPage(lines[at].Text) && Recurs(at);
            for (; end < lines.Count && IsEntry(end); end++)
                listed.Add(keys[end]);
            if (end - i >= FewestEntries)
                i = end - 1;
            else
                kept.Add(lines[i]);
        }
        return kept;
    }

    private static List<int> OpeningList(List<ExtractedLine> lines) =>
        [
            .. lines
                .TakeWhile(line => !ProseHeuristics.HasVerb(line.Text))
                .Select((line, at) => (Line: line, At: at, Label: NumberingLabel.Read(line.Text)))
                .SkipWhile(one => one.Label is null)
                .TakeWhile((one, place) => !HasPage(one.Line.Text) && one.Label?.Meanings.Any(m => m.Value == place + 1) == true)
                .Select(one => one.At),
        ];

    private static bool IsTitle(string key) =>
        key is "contents" or "tableofcontents" or "index" or "tableofprovisions" or "arrangementofrules";

    private static bool HasPage(string text) =>
        text.Length <= LongestEntry
        && char.IsAsciiDigit(text[^1])
        && NumberingLabel.Read(text)?.Length != text.Length
        && (text.Contains("...") || !ProseHeuristics.HasVerb(text));

    private static string Key(string text)
    {
        while (NumberingLabel.Read(text) is { } label)
            text = text[label.Length..];
        return string.Concat(text.Where(char.IsLetter)).ToLowerInvariant();
    }
}
