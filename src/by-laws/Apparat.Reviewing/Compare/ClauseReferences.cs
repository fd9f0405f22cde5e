using System.Text.RegularExpressions;

namespace Apparat.Reviewing;

/// <summary>A clause that a sentence names by its number.</summary>
/// <param name="Words">As the sentence has them. "Sections 4 and 5" are the words of two references.</param>
/// <param name="Cited">Its numbers.</param>
internal sealed record ClauseReference(string Words, ClauseCitation Cited);

/// <summary>Follows references such as "under Section 3" within one version of a document.</summary>
internal sealed partial class ClauseReferences(TextUnit[] units)
{
    private readonly ILookup<string, int> _byNumber = Enumerable.Range(0, units.Length).ToLookup(at => KeyOf(units[at]));

    [GeneratedRegex(@"^,? (of|in) (the |our )?(?<name>(\p{Lu}[\w.’'-]* ?)+)", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex NameAfter { get; }

    [GeneratedRegex(@"\b(Act|Code|Statutes),? $", RegexOptions.ExplicitCapture | RegexOptions.RightToLeft, Timeout.Infinite)]
    private static partial Regex LawBefore { get; }

    [GeneratedRegex(
        @"^(bye?-? ?laws|rules|constitution|charter)\b",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex OwnName { get; }

    private List<NumberedText> Parts => field ??= [.. _byNumber.Select(same => new NumberedText(StepsOf(units[same.First()]), [.. same]))];

    private HashSet<string> PrintedWords => field ??= [.. Parts.SelectMany(part => part.Steps).Select(step => step.Word)];

    /// <summary>The references in a sentence, without those to a law or another document.</summary>
    public static IEnumerable<ClauseReference> In(TextUnit unit)
    {
        ClauseCitation? previous = null;
        foreach (var (place, clauses) in unit.IsHeading ? [] : ClauseCitation.AllIn(unit.Text))
        {
            // In "Article II (see item 4)" the item is one of that article.
            var outer = clauses[0].Steps[0].Word is "" ? previous : null;
            previous = clauses[0];
            if (NamesOtherDocument(unit.Text, place))
                continue;
            foreach (var cited in clauses.SelectMany(one => one.EachOfRange()))
                yield return new(unit.Text[place], cited.Within(outer));
        }
    }

    /// <summary>The places of all units in the clause that a sentence means; none if no clause fits, or if several fit equally well.</summary>
    public List<int> Follow(ClauseReference reference, TextUnit sentence)
    {
        var (cited, own) = (SectionFinder.Numerals(reference.Cited.Steps), StepsOf(sentence));
        var candidates =
            from part in Parts
            where units[part.Units[0]].Sentence.Clause.FileName == sentence.Sentence.Clause.FileName
            from depth in Enumerable.Range(0, Math.Max(0, part.Steps.Count - cited.Count + 1))
            where cited.Zip(part.Steps.Skip(depth)).All(pair => SectionFinder.IsSame(pair.First.Numeral, pair.Second.Numeral))
            let fit = FitOf(reference.Cited.Steps[0], part.Steps, depth, own)
            where fit is not null
            group part by (Fit: fit, Around: string.Join('.', part.Steps.Take(depth).Select(step => step.Numeral)));
        var best = candidates.GroupBy(clause => clause.Key.Fit).MaxBy(equal => equal.Key);
        return best?.ToList() is [var only] ? [.. only.SelectMany(part => part.Units).Order()] : [];
    }

    private static bool NamesOtherDocument(string sentence, Range place) =>
        LawBefore.IsMatch(sentence[..place.Start])
        || (NameAfter.Match(sentence[place.End..]) is { Success: true } after && !OwnName.IsMatch(after.Groups["name"].Value));

    private static string KeyOf(TextUnit unit) => $"{unit.Sentence.Clause.FileName} {unit.Sentence.Number}";

    private static List<CitationStep> StepsOf(TextUnit unit) =>
        SectionFinder.Numerals(
            (unit.Sentence.Clause.Division?.Path ?? []).Reverse().Select(part => new CitationStep(part.Word, part.Numeral))
        );

    // The higher, the better a part fits whose number at some depth is the cited one. Null if it cannot be meant.
    private (bool HasWord, bool IsWholeNumber, bool IsBeside, int Depth)? FitOf(
        CitationStep cited,
        List<CitationStep> steps,
        int depth,
        List<CitationStep> own
    )
    {
        var word = SectionFinder.Usual(cited.Word);
        var hasWord = word.Length > 0 && steps[depth].Word == word;
        var isItem = word is "" or "paragraph";
        var isBare = steps[depth].Word.Length == 0;
        var isWholeNumber = depth == 0 && !isItem && (isBare || !PrintedWords.Contains(word) || cited.IsDotted);
        var isBeside = own.Take(depth).SequenceEqual(steps.Take(depth));
        return hasWord || isWholeNumber || (isBare && isBeside) ? (hasWord, isWholeNumber, isBeside, isBeside ? depth : 0) : null;
    }

    /// <summary>The units that have one number.</summary>
    private sealed record NumberedText(List<CitationStep> Steps, int[] Units);
}
