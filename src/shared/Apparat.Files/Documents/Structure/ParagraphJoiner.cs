using System.Text;

namespace Apparat.Files;

/// <summary>Joins lines into paragraphs. Formats often get this wrong: a sentence is cut by a page, or several clauses share a paragraph.</summary>
internal static class ParagraphJoiner
{
    private const int ShortestCutLine = 40;
    private const int LongestLabel = 40;
    private const int FewestNotes = 4;

    private static readonly HashSet<string> Citing = ProseHeuristics.Set("article section rule clause paragraph subsection subrule");

    public static IEnumerable<PlacedText> Of(List<ExtractedLine> lines)
    {
        lines =
        [
            .. lines.Select((line, at) => IsCutSentence(line, lines.ElementAtOrDefault(at + 1)) ? line with { HeadingLevel = 0 } : line),
        ];
        var hyphenation = new LineEndHyphenResolver(lines.ConvertAll(line => line.Text));
        for (int start = 0, end = 1; end <= lines.Count; end++)
        {
            if (end < lines.Count && Continues(lines[start], lines[end - 1], lines[end]))
                continue;
            var paragraph = Join(lines[start..end], hyphenation);
            var starts = ProseHeuristics.SentenceStarts(paragraph.Text).Where(at => BeginsClause(paragraph.Text, at));
            foreach (
                var part in paragraph.SplitAt(starts.Union(ItemStarts(paragraph.Text)).Union(StartAfterHeading(paragraph.Text)).Order())
            )
                yield return part;
            start = end;
        }
    }

    /// <summary>A wrapped sentence mostly goes on in a small letter. Where hardly any does, the lines are notes without full stops.</summary>
    public static List<ExtractedLine> KeepNotesApart(List<ExtractedLine> lines)
    {
        bool IsOpen(ExtractedLine line, int at) =>
            at > 0 && line.Gap == LineBreakKind.Wrap && !ProseHeuristics.EndsPhrase(lines[at - 1].Text);
        var open = lines.Where(IsOpen).ToList();
        return open.Count >= FewestNotes && FewestNotes * open.Count(line => char.IsLower(line.Text[0])) < open.Count
            ? [.. lines.Select((line, at) => IsOpen(line, at) ? line with { Gap = LineBreakKind.LineBreak } : line)]
            : lines;
    }

    // Programs that convert a PDF mark the first line of a numbered clause as a heading, although its sentence goes on.
    private static bool IsCutSentence(ExtractedLine line, ExtractedLine? next) =>
        line is { HeadingLevel: > 0, Text.Length: >= ShortestCutLine }
        && next is { HeadingLevel: 0 }
        && !ProseHeuristics.EndsPhrase(line.Text)
        && NumberingLabel.Read(line.Text) is { } label
        && !ProseHeuristics.IsHeading(line.Text[label.Length..], isBold: false)
        && NumberingLabel.Read(next.Text) is null
        && (char.IsLower(next.Text[0]) || ProseHeuristics.BreaksOff(line.Text));

    private static bool Continues(ExtractedLine first, ExtractedLine before, ExtractedLine line)
    {
        if (before.HeadingLevel != line.HeadingLevel || before.IsNote != line.IsNote || before.IsTypedRule)
            return false;
        if (ProseHeuristics.EndsSentence(before.Text) && line.Margin is [>= 'A' and <= 'Z', ..])
            return false;
        if (NumberingLabel.Read(line.Text) is { } label)
            return (line.Gap == LineBreakKind.Wrap || (label.Word.Length > 0 && char.IsLower(line.Text[0])) || RepeatsNumber(label, before))
                && IsPartOfSentence(label, first, before, line);
        var isCut =
            !ProseHeuristics.EndsPhrase(before.Text)
            && (char.IsLower(line.Text[0]) || ProseHeuristics.BreaksOff(before.Text) || LineEndHyphenResolver.EndsInHyphen(before.Text));
        if (IsAllBold(before) && IsAllBold(line) && ProseHeuristics.BreaksOff(before.Text))
            return true;
        if (line.Gap == LineBreakKind.Wrap)
            return isCut || line.HeadingLevel > 0 || !EndsAtFullLine(before, line);
        if (line.Gap == LineBreakKind.LineBreak)
            return isCut || IsWrappedHeading(before, line);
        // "..., " at the end of a list item is followed by the rest of the sentence that the list interrupts.
        var endsItem = before.Text[^1] == ',' && NumberingLabel.Read(first.Text) is not null;
        var isRunningText =
            before.Text.Length >= ShortestCutLine
            || !ReferenceEquals(first, before)
            || line.Text.StartsWith("means ", StringComparison.Ordinal);
        return isCut && line.HeadingLevel == 0 && isRunningText && !endsItem;
    }

    // A heading or a paragraph may fill its last line by chance.
    private static bool EndsAtFullLine(ExtractedLine before, ExtractedLine line)
    {
        if (ProseHeuristics.EndsSentence(before.Text) && (NumberingLabel.ReadBare(line.Text) is not null || IsAllBold(line)))
            return true;
        if (IsAllBold(before))
            return !IsAllBold(line);
        return NumberingLabel.Read(before.Text) is { Word.Length: > 0 } label
            && ProseHeuristics.IsHeading(before.Text[label.Length..], isBold: false)
            && !before.Text.AsSpan(label.Length).StartsWith("The ")
            && !ProseHeuristics.IsHeading(line.Text, isBold: false);
    }

    private static bool IsWrappedHeading(ExtractedLine before, ExtractedLine line) =>
        before.Text.Length >= ShortestCutLine
        && !ProseHeuristics.EndsPhrase(before.Text)
        && NumberingLabel.ReadBare(line.Text) is null
        && (line.HeadingLevel > 0 || (ProseHeuristics.IsCapitals(before.Text) && ProseHeuristics.IsCapitals(line.Text)));

    // A line may begin with "(3) days" or "Article 5." only because the sentence was wrapped there.
    private static bool IsPartOfSentence(NumberingLabel label, ExtractedLine first, ExtractedLine before, ExtractedLine line)
    {
        if (
            NumberingLabel.Read(first.Text) is null
            && (before.Text.EndsWith(", and", StringComparison.Ordinal) || before.Text.EndsWith(", or", StringComparison.Ordinal))
        )
            return true;
        if (ProseHeuristics.EndsPhrase(before.Text) || IsAllBold(before) || label.Mark == '•')
            return false;
        var last = ProseHeuristics.LastWord(before.Text);
        if (
            Citing.Contains(last)
            || label.Length == line.Text.Length
            || (last.All(char.IsAsciiLetter) && ClauseNumerals.Read(last).Any(n => n.Style == NumeralStyle.Word))
        )
            return true;
        var own = NumberingLabel.Read(first.Text);
        var isNextItem =
            own?.Mark == label.Mark && (label.IsBullet || own.Meanings.Any(m => label.Meanings.Contains((m.Style, m.Value + 1))));
        return !isNextItem
            && !(
                ReferenceEquals(first, before)
                && (own?.Length == first.Text.Length || ProseHeuristics.IsHeading(first.Text[(own?.Length ?? 0)..], isBold: false))
            );
    }

    // "at least seven / (7) days".
    private static bool RepeatsNumber(NumberingLabel label, ExtractedLine before) =>
        ProseHeuristics.LastWord(before.Text) is [>= 'a' and <= 'z', ..] last
        && label.Mark == '('
        && ClauseNumerals.Read(last).Any(word => word.Style == NumeralStyle.Word && label.Meanings.Any(m => m.Value == word.Value));

    private static bool IsAllBold(ExtractedLine line) =>
        line.Bold.Length > 0 && line.Bold.Length + (NumberingLabel.Read(line.Text)?.Length ?? 0) >= line.Text.Length;

    private static bool BeginsClause(string text, int at)
    {
        var start = text.Substring(at, Math.Min(LongestLabel, text.Length - at));
        return NumberingLabel.Read(start) is { } label
            && label.Length < start.Length
            && (char.IsUpper(start[label.Length]) || start[label.Length] == '(')
            && !(at < LongestLabel && NumberingLabel.Read(text)?.Length >= at);
    }

    // "The Board may: (a) Borrow money; (b) Hire staff" is a list that has lost its line breaks. Items in small letters stay in their sentence.
    private static IEnumerable<int> ItemStarts(string text)
    {
        for (var at = 0; (at = text.IndexOf(" (", at + 1, StringComparison.Ordinal)) > 0; )
        {
            if (ProseHeuristics.EndsPhrase(text[Math.Max(0, at - LongestLabel)..at]) && text[at - 1] != '.' && BeginsClause(text, at + 1))
                yield return at + 1;
        }
    }

    // "Article 4. Officers 4.1 The officers are" is a heading that shares its line, or a row of a table, with its first clause.
    private static IEnumerable<int> StartAfterHeading(string text)
    {
        if (NumberingLabel.Read(text) is not { IsBullet: false } outer)
            return [];
        var at = text.IndexOf($" {outer.Numeral}.1", outer.Length, StringComparison.Ordinal);
        var isHeading =
            at > 0
            && text[outer.Length..at] is var words
            && ProseHeuristics.IsHeading(words, isBold: false)
            && !Citing.Contains(ProseHeuristics.LastWord(words));
        return isHeading && BeginsClause(text, at + 1) ? [at + 1] : [];
    }

    private static PlacedText Join(List<ExtractedLine> lines, LineEndHyphenResolver hyphenation)
    {
        var text = new StringBuilder(lines[0].Text);
        List<int> starts = [0];
        foreach (var (before, line) in lines.Zip(lines.Skip(1)))
        {
            // Crossed-out words may leave only their full stop or comma on a line.
            if (!LineEndHyphenResolver.EndsInHyphen(before.Text))
                text.Append(line.Text is ['.' or ',' or ';'] or ['.' or ',' or ';', ' ', not '.', ..] ? "" : " ");
            else if (!hyphenation.KeepsHyphen(before.Text, line.Text))
                text.Length--;
            starts.Add(text.Length);
            text.Append(line.Text);
        }
        return new(text.ToString(), lines, starts);
    }
}
