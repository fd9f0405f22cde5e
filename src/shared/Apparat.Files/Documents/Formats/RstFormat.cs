using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>reStructuredText as Docutils shows it, but forgiving of wrong indents. No file is included.</summary>
internal sealed partial class RstFormat(ExtractedLineCollector into, LineWriter writer, RstInline inline)
{
    private const int MostTablesInTables = 4;

    private static readonly HashSet<string> Notes = ProseHeuristics.Set(
        "note admonition tip hint seealso todo sidebar epigraph versionadded versionchanged deprecated"
    );
    private static readonly HashSet<string> Unprinted = ProseHeuristics.Set(
        "contents sectnum section-numbering header footer raw meta role default-role image figure index highlight title"
    );

    // A style of underlining has the level at which it first appears.
    private readonly List<(char Sign, bool HasOverline)> titleStyles = [];
    private readonly List<(int Line, int Level)> titles = [];
    private readonly Stack<(int Indent, NumeralStyle Style, int Value)> lists = [];

    // The options of "sectnum"; null without that directive.
    private ILookup<string, string>? sectionNumbers;
    private bool strikesNext;

    [GeneratedRegex(
        @"^\.\.( +((?<note>\[[^\]]{1,40}\])|(?<name>[\w-]{1,40}) ?::)?(?<rest>.*))?$",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Explicit { get; }

    [GeneratedRegex(
        @"^([-=~^#*+]{3,} *$| *(\.\.|#\.) |\+--|=+ +=)|\*\*\w|`",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Signs { get; }

    /// <summary>Whether a text has any of the markup. Without it, the ends of its lines say more when read as plain text.</summary>
    public static bool IsUsedIn(string text) => Signs.IsMatch(text);

    public static void Read(string text, ExtractedLineCollector into)
    {
        var writer = new LineWriter(into);
        var format = new RstFormat(into, writer, new(text, writer));
        format.Write(Array.ConvertAll(into.Split(text), line => line.Replace("\t", "        ").TrimEnd()), firstLine: 1, depth: 0);
        if (format.sectionNumbers is { } options)
            format.NumberSections(name => options[name].FirstOrDefault());
    }

    private static int IndentOf(string line) => line.Length - line.AsSpan().TrimStart().Length;

    private static bool IsAdornment(string? line) =>
        line is [> ' ' and <= '~' and var sign, _, _, ..] && !char.IsLetterOrDigit(sign) && !line.AsSpan().ContainsAnyExcept(sign);

    private static bool IsAutomatic(string words) => words is ['#', '.' or ')', ..] or ['(', '#', ')', ..];

    private static bool IsItem(string words) => IsAutomatic(words) || words is ['|', ' ', ..] || NumberingLabel.Read(words) is { Word: "" };

    private static int EndOfBlock(string[] lines, int start)
    {
        var indent = IndentOf(lines[start]);
        return Array.FindIndex(lines, start + 1, line => line.Length > 0 && IndentOf(line) <= indent) is >= 0 and var end
            ? end
            : lines.Length;
    }

    private void Write(string[] lines, int firstLine, int depth)
    {
        var (endOfNote, isInNote) = (0, writer.IsNote);
        for (var i = 0; i < lines.Length; )
        {
            into.Cancel.ThrowIfCancellationRequested();
            (writer.LineNumber, writer.Indent, writer.IsNote) = (firstLine + i, IndentOf(lines[i]), isInNote || i < endOfNote);
            if (lines[i].Length == 0 || IsAdornment(lines[i]))
                i++;
            else if (Explicit.Match(lines[i].TrimStart()) is { Success: true } markup)
            {
                if (!writer.IsNote && (markup.Groups["note"].Success || Notes.Contains(markup.Groups["name"].Value)))
                    (endOfNote, writer.IsNote) = (EndOfBlock(lines, i), true);
                i = WriteExplicit(markup, lines, i);
            }
            else if (RstTable.IsBorder(lines[i]))
                i = WriteTable(lines, i, firstLine, depth);
            else if (depth == 0 && IsAdornment(lines.ElementAtOrDefault(i + 1)))
                i = WriteTitle(lines, i);
            else
                i = WriteParagraph(lines, i);
        }
        writer.IsNote = isInNote;
    }

    // A directive, a footnote or a comment. The text inside an unknown directive is read.
    private int WriteExplicit(Match markup, string[] lines, int at)
    {
        var (name, rest) = (markup.Groups["name"].Value, markup.Groups["rest"].Value.Trim());
        var next = at + 1;
        while (next < lines.Length && lines[next] is [' ', ..] && lines[next].AsSpan().TrimStart() is [':', ..])
            next++;
        if (name is "sectnum" or "section-numbering")
            sectionNumbers = lines[(at + 1)..next]
                .Select(line => line.Split(':', 3))
                .ToLookup(option => option[1], option => option[^1].Trim());
        switch (name)
        {
            case "" when markup.Length == 2 && lines.ElementAtOrDefault(at + 1) is "":
                return next;
            case "include" or "literalinclude" or "toctree":
                var end = EndOfBlock(lines, at);
                foreach (var file in lines[Math.Min(next, end)..end].Prepend(rest).Where(file => file is [not '<', ..]))
                    into.TellOfIncluded(file);
                return end;
            case "class" or "rst-class" or "container" when RstInline.Strikes(rest):
                into.TellOfChanges();
                strikesNext = lines[(at + 1)..EndOfBlock(lines, at)].All(line => line.Length == 0);
                return EndOfBlock(lines, at);
            case "math":
                writer.Insert(
                    "formula",
                    FormulaTextReader.OfTex(
                        string.Join(' ', lines[Math.Min(next, EndOfBlock(lines, at))..EndOfBlock(lines, at)].Prepend(rest))
                    ),
                    TextAppearance.Plain
                );
                writer.End();
                return EndOfBlock(lines, at);
            case "raw" when lines[at..EndOfBlock(lines, at)].Any(ProseHeuristics.HasVerb):
                writer.Insert($"passage in {rest}", words: null, TextAppearance.Plain);
                writer.End();
                return EndOfBlock(lines, at);
            case "only" or "ifconfig":
                if (rest is not ("html" or "latex"))
                    into.TellOfCondition($"{name}:: {rest}");
                return next;
            case "" when !markup.Groups["note"].Success:
            case not null when Unprinted.Contains(name):
                return EndOfBlock(lines, at);
            case "class" or "rst-class" or "container" or "code" or "code-block":
                return next;
            default:
                inline.Write(rest);
                writer.End(lines.ElementAtOrDefault(next) is [' ', ..] ? LineBreakKind.Wrap : LineBreakKind.Paragraph);
                return next;
        }
    }

    private int WriteTable(string[] lines, int at, int firstLine, int depth)
    {
        if (depth >= MostTablesInTables)
            throw into.TooDeep();
        var end = RstTable.End(lines, at);
        into.CountUnpacked((long)(end - at) * lines[at].Length * sizeof(long));
        foreach (var (start, cells) in RstTable.Rows(lines[at..end]))
            writer.Row(cells, cell => Write(cell, firstLine + at + start, depth + 1));
        return end;
    }

    private int WriteTitle(string[] lines, int at)
    {
        var style = (lines[at + 1][0], at > 0 && lines[at - 1] == lines[at + 1] && (at == 1 || lines[at - 2].Length == 0));
        if (!titleStyles.Contains(style))
            titleStyles.Add(style);
        var line = into.Lines.Count;
        writer.HeadingLevel = titleStyles.IndexOf(style) + 1;
        inline.Write(lines[at]);
        writer.End();
        if (into.Lines.Count > line)
            titles.Add((line, writer.HeadingLevel));
        writer.HeadingLevel = 0;
        lists.Clear();
        return at + 2;
    }

    private int WriteParagraph(string[] lines, int at)
    {
        var (first, end) = (lines[at].TrimStart(), at + 1);
        var isItem = IsItem(first);
        // A term has its definition indented under it.
        var isTerm = !isItem && ProseHeuristics.IsTopic(first);
        bool GoesOn(string line) =>
            line.TrimStart() is [_, ..] words
            && !IsAdornment(line)
            && !IsAutomatic(words)
            && !Explicit.IsMatch(words)
            && !(first[0] == ':' && words[0] == ':')
            && (IndentOf(line) > writer.Indent ? !(isTerm && char.IsUpper(words[0])) : !(isItem && IsItem(words)));
        while (end < lines.Length && GoesOn(lines[end]))
            end++;
        var isField = first[0] == ':' && first.IndexOf(':', 1) is > 0 and var colon && first.ElementAtOrDefault(colon + 1) is ' ' or '\0';
        var text = string.Join(
            '\n',
            lines[(at + 1)..end].Prepend(Numbered(isField || first is ['|', ' ', ..] or "|" ? first[1..] : first))
        );
        inline.Write(text, strikesNext ? TextAppearance.Struck : TextAppearance.Plain);
        writer.End();
        strikesNext = false;
        return end;
    }

    // "#." counts on from the item before it, in its style.
    private string Numbered(string words)
    {
        var last = (Indent: -1, Style: NumeralStyle.Decimal, Value: 0);
        while (lists.Count > 0 && lists.Peek().Indent >= writer.Indent)
            last = lists.Pop() is var ended && ended.Indent == writer.Indent ? ended : last;
        if (IsAutomatic(words))
        {
            lists.Push((writer.Indent, last.Style, last.Value + 1));
            writer.IsCounted = true;
            return string.Join(ClauseNumerals.Write(last.Value + 1, last.Style), words.Split('#', 2));
        }
        if (NumberingLabel.Read(words) is { IsBullet: false } label && label.Meanings.MinBy(meaning => meaning.Value) is var (style, value))
            lists.Push((writer.Indent, style, value));
        return words;
    }

    // A style that only the first title has is that of the document's title, which gets no number.
    private void NumberSections(Func<string, string?> option)
    {
        var numbered = titles.SkipWhile((title, i) => i < 2 && titles.Count(other => other.Level == title.Level) == 1).ToList();
        var (top, counts) = (numbered.FirstOrDefault().Level, new int[titleStyles.Count + 1]);
        counts[top] = ClauseNumerals.Whole(option("start")) - 1 ?? 0;
        foreach (var (line, level) in numbered.Where(title => !(title.Level - top >= ClauseNumerals.Whole(option("depth")))))
        {
            counts[level]++;
            counts.AsSpan(level + 1).Clear();
            var number = option("prefix") + string.Join('.', counts[Math.Min(top, level)..(level + 1)]) + (option("suffix") ?? ".");
            if (NumberingLabel.Read(into.Lines[line].Text) is null)
                into.Lines[line] = into.Lines[line] with { Text = $"{number} {into.Lines[line].Text}", IsCounted = true };
        }
    }
}
