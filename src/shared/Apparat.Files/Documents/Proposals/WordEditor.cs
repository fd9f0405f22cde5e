using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>Some letters of a piece.</summary>
internal sealed record PieceSpan(RulePiece Piece, int Start, int End)
{
    public static PieceSpan Of(RulePiece piece) => new(piece, 0, piece.Text.TrimEnd().Length);

    public bool BeginsSentence => Start == 0 || ProseHeuristics.EndsSentence(Before.TrimEnd());

    public string Before => Piece.Text[..Start];

    public string Words => Piece.Text[Start..End];

    public string After => Piece.Text[End..].TrimEnd();
}

/// <summary>Strikes and inserts words inside paragraphs.</summary>
internal sealed class WordEditor(EditedRules rules)
{
    // "five" is not found in "twenty-five", nor "5" in "5,000".
    private const string WordStart = @"(?<!\w|\w-|[0-9][.,/])";
    private const string WordEnd = @"(?!\w|-\w|[.,/][0-9])";

    /// <summary>The sentence or paragraph of a clause that an instruction counts to.</summary>
    public static PieceSpan PartOf(List<RulePiece> pieces, ClausePart part, string clause)
    {
        var paragraphs = pieces.FindAll(piece => piece is { Role: PieceRole.Body, Text.Length: > 0 });
        if (pieces.Exists(piece => piece.IsChanged))
            throw new UnplacedException(
                $"An earlier instruction changes {clause} too, so it is not clear how to count in it. Quote the words that are meant."
            );
        if (paragraphs.DistinctBy(piece => piece.Section).Skip(1).Any())
            throw new UnplacedException(
                $"There is a list in {clause}, so it is not clear how to count in it. Cite the item, or quote the words that are meant."
            );
        var all = paragraphs.SelectMany(piece => part.IsSentence ? SentencesOf(piece) : [PieceSpan.Of(piece)]).ToList();
        return all.ElementAtOrDefault(part.Place)
            ?? throw new UnplacedException(
                $"There are not that many {(part.IsSentence ? "sentences" : "paragraphs")} in {clause}. Quote the words that are meant."
            );
    }

    /// <summary>Follows an instruction that quotes words of the rules.</summary>
    public void Change(List<PieceSpan> scope, Instruction instruction, string clause)
    {
        if (instruction.New?.Contains('\n', StringComparison.Ordinal) == true)
            throw new UnplacedException(
                "Several paragraphs cannot go inside a sentence. Write that the section is amended to read, and give all of it."
            );
        var sought = instruction.Old ?? instruction.Anchor!;
        // American usage puts the instruction's own comma or full stop inside the quotation marks.
        var found = Find(scope, sought, instruction) is [_, ..] exact ? exact : Find(scope, sought.TrimEnd('.', ',', ';'), instruction);
        if (found is [])
            throw new UnplacedException(
                $"The words \"{sought.Replace('\n', ' ')}\" do not stand {Where(instruction, clause)}. Quote them as the current rules have them, and check the number."
            );
        if (
            found
                .GroupBy(span => span.Piece)
                .Any(same => same.Key.IsChanged && same.Count() > TimesInOriginal(same.Key, same.First().Words))
        )
            throw new UnplacedException(
                $"An earlier instruction puts the words \"{sought}\" into {clause}, so it is not clear whether they change again. Write one instruction for both."
            );
        if (found.Count > 1 && !instruction.IsEverywhere)
            throw new UnplacedException(
                Invariant(
                    $"The words \"{sought}\" stand {found.Count} times {Where(instruction, clause)}. Quote more words, or add \"each place it appears\"."
                )
            );
        foreach (var span in Enumerable.Reverse(found))
        {
            var place =
                instruction.Old is not null ? span
                : instruction.Side == InsertionSide.After ? span with { Start = span.End }
                : span with { End = span.Start };
            Put(place, instruction.New ?? "");
        }
    }

    /// <summary>Puts words in the place of others, with the spaces and the signs that the sentence then needs.</summary>
    public void Put(PieceSpan span, string words)
    {
        if (EndsInSignOfInstruction(words, span))
            words = words[..^1] + (span.Words is [.., ',' or ';'] ? span.Words[^1..] : "");
        // The sentence keeps its full stop, unless all of it is struck.
        var losesFullStop = span.Words is [.., '.'] && !ProseHeuristics.EndsPhrase(words) && words is not [.., ','];
        if (losesFullStop && (words.Length > 0 || !span.BeginsSentence) && span.After is not [' ', >= 'a' and <= 'z', ..])
            words += ".";
        var keepsSpaces = span.Words.Length > 0 && words.Length > 0 && !Clings(words);
        rules.Set(span.Piece, keepsSpaces ? span.Before + words + span.After : Joined(Joined(span.Before, words), span.After));
    }

    private static int TimesInOriginal(RulePiece piece, string words) => piece.Original.Split(words).Length - 1;

    private static bool Clings(string words) => words is ['.' or ',' or ';' or ':' or ')' or '%' or '”' or '\'' or '’', ..];

    private static string Joined(string before, string after) =>
        before.TrimEnd() + (before is [] or [.., '(' or '$' or '“'] || after is [] || Clings(after) ? "" : " ") + after.TrimStart();

    // In 'insert "two years."' the full stop may only end the instruction.
    private static bool EndsInSignOfInstruction(string words, PieceSpan span)
    {
        if (words is not [_, .., ('.' or ',' or ';') and var sign] || span.Words.EndsWith(sign))
            return false;
        if (span.After is ['.' or ',' or ';' or ':', ..])
            return span.After[0] == sign || !IsAbbreviation(words);
        var isBetweenSentences = span.Words.Length == 0 ? span.BeginsSentence : ProseHeuristics.EndsSentence(span.Words);
        return sign == '.' && span.After.Length > 0 && !isBetweenSentences && !IsAbbreviation(words);
    }

    private static bool IsAbbreviation(string words) => ProseHeuristics.LastWord(words) is [.., '.', >= 'A', '.'];

    private static string Where(Instruction instruction, string clause) =>
        (
            instruction is { Old: not null, Anchor: { } anchor }
                ? $"{(instruction.Side == InsertionSide.After ? "after" : "before")} \"{anchor}\" "
                : ""
        ) + $"in {clause}";

    private static IEnumerable<PieceSpan> SentencesOf(RulePiece piece)
    {
        List<int> starts = [0, .. ProseHeuristics.SentenceStarts(piece.Text), piece.Text.TrimEnd().Length + 1];
        return starts.Zip(starts.Skip(1), (start, next) => new PieceSpan(piece, start, next - 1));
    }

    private static List<PieceSpan> Find(List<PieceSpan> scope, string words, Instruction instruction)
    {
        if (words.Length == 0)
            return [];
        var pattern = (char.IsLetterOrDigit(words[0]) ? WordStart : "") + Literal(words) + (char.IsLetterOrDigit(words[^1]) ? WordEnd : "");
        pattern = (instruction.Old, instruction.Anchor, instruction.Side) switch
        {
            (not null, { } anchor, InsertionSide.After) => $"(?<={Literal(anchor.TrimEnd('.', ','))}[.,]? ?){pattern}",
            (not null, { } anchor, InsertionSide.Before) => $"{pattern}(?= ?{Literal(anchor.TrimEnd('.', ','))})",
            (not null, _, InsertionSide.End) => $@"{pattern}(?=\W*$)",
            (not null, _, InsertionSide.Start) => $"^{pattern}",
            _ => pattern,
        };
        List<PieceSpan> Matches(RegexOptions options)
        {
            var regex = new Regex(pattern, options | RegexOptions.CultureInvariant, Timeout.InfiniteTimeSpan);
            return
            [
                .. scope.SelectMany(span =>
                    regex
                        .Matches(span.Words)
                        .Select(match => span with { Start = span.Start + match.Index, End = span.Start + match.Index + match.Length })
                ),
            ];
        }
        return Matches(RegexOptions.None) is [_, ..] found ? found : Matches(RegexOptions.IgnoreCase);
    }

    // People type straight marks and hyphens for curly marks and dashes, and single marks inside double ones.
    private static string Literal(string words) =>
        string.Concat(
            words.Select(sign =>
                sign switch
                {
                    '"' or '“' or '”' or '\'' or '‘' or '’' => "[\"“”'‘’]",
                    '-' or '–' or '—' => "[-–—]",
                    '\n' => " ",
                    _ => Regex.Escape($"{sign}"),
                }
            )
        );
}
