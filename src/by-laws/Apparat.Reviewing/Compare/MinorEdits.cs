using System.Globalization;

namespace Apparat.Reviewing;

/// <summary>Knows the edits that only change how a thing is written. In doubt an edit is not minor.</summary>
internal sealed class MinorEdits(Alignment versions)
{
    private const int ShortestMisspelt = 4;

    private static readonly HashSet<string> Articles = WordScanner.Set("a an the");
    private static readonly HashSet<string> PartsOfFigures = WordScanner.Set("percent per cent hundred and");
    private static readonly HashSet<string> Divisions = WordScanner.Set("article section clause rule paragraph subsection chapter item §");
    private static readonly HashSet<string> BetweenReferences = WordScanner.Set("and or to through");

    private HashSet<string> NewWords => field ??= [.. versions.New.SelectMany(unit => unit.Words)];

    // Each old number with its new one: whole, from the start, and part by part.
    private HashSet<(string, string)> Renumbered =>
        field ??= [
            .. versions
                .Matches.Select(match => (Old: versions.Old[match.Old].Sentence.Number, New: versions.New[match.New].Sentence.Number))
                .Where(numbers => numbers.Old != numbers.New)
                .Distinct()
                .SelectMany(numbers => WaysToCite(PartsOf(numbers.Old), PartsOf(numbers.New))),
        ];

    public bool Include(PhraseEdit edit) =>
        Essence(edit.Struck) == Essence(edit.Inserted) || MendsSpelling(edit) || IsItemLetter(edit) || FollowsRenumbering(edit);

    // "Shall" is "must", "ten (10) days" is "10 days", and "by-laws" is "Bylaws".
    private static string Essence(IEnumerable<ComparedPhrase> phrases) =>
        string.Concat(
            phrases.Select(phrase =>
                phrase switch
                {
                    { Kind: ComparedPhraseKind.Mark } => "",
                    { Kind: ComparedPhraseKind.Force } => $"<{phrase.Meaning}>",
                    { IsFigure: true } => $"<{phrase.Meaning} {string.Concat(WordScanner.Words(phrase.Text).Where(Qualifies))}>",
                    { Kind: ComparedPhraseKind.Actor } => string.Concat(WordScanner.Words(phrase.Text)),
                    { Meaning: "&" } => "and",
                    _ => Articles.Contains(phrase.Meaning) && !IsLetterOfClass(phrase) ? "" : phrase.Meaning,
                }
            )
        );

    // As in "Class A members".
    private static bool IsLetterOfClass(ComparedPhrase phrase) => phrase is { Text: "A", Start: > 0 };

    // A word of a figure that is no part of its number, such as "absolute" or "clear".
    private static bool Qualifies(string word) =>
        !char.IsDigit(word[0]) && NumberWords.Value(word) is null && NumberWords.Denominator(word) == 0 && !PartsOfFigures.Contains(word);

    // A word that the new version no longer has anywhere, one slip away from its successor. "Employer" and "employee" are no slip.
    private bool MendsSpelling(PhraseEdit edit) =>
        edit is { Struck: [{ Kind: ComparedPhraseKind.Word } old], Inserted: [{ IsFigure: false } now] }
        && old.Text.Length >= ShortestMisspelt
        && old.Meaning.All(char.IsLetter)
        && !NewWords.Contains(old.Meaning)
        && IsOneSlip(old.Meaning, now.Text.ToLowerInvariant());

    private static bool IsOneSlip(string wrong, string right)
    {
        var same = wrong.AsSpan().CommonPrefixLength(right);
        var (one, other) = (wrong[same..], right[same..]);
        var isLetterMissed = (one.Length > 0 && one[1..] == other) || (other.Length > 0 && other[1..] == one);
        var isInnerLetterWrong = one.Length > 1 && other.Length > 1 && one[1..] == other[1..];
        var areLettersSwapped = one is [var a, var b, .. var rest] && other == $"{b}{a}{rest}";
        return same > 0 && (isLetterMissed || isInnerLetterWrong || areLettersSwapped);
    }

    // The "(a)" of a list within a sentence comes or goes.
    private static bool IsItemLetter(PhraseEdit edit) =>
        !IsInReference(edit)
        && edit.Both.Any(phrase => phrase.Text == ")")
        && edit.Both.Where(phrase => phrase.Kind != ComparedPhraseKind.Mark).ToList() is [{ Kind: ComparedPhraseKind.Word } letter]
        && IsLabel(letter);

    private bool FollowsRenumbering(PhraseEdit edit)
    {
        var (old, now) = (LabelsIn(edit.Struck), LabelsIn(edit.Inserted));
        return IsInReference(edit)
            && edit.Both.All(phrase => phrase.Kind == ComparedPhraseKind.Mark || IsLabel(phrase))
            && old.Count == now.Count
            && old.Zip(now).All(pair => pair.First == pair.Second || Renumbered.Contains(pair));

        static List<string> LabelsIn(IEnumerable<ComparedPhrase> phrases) =>
            [.. phrases.Where(phrase => phrase.Kind != ComparedPhraseKind.Mark).Select(phrase => string.Join('.', PartsOf(phrase.Text)))];
    }

    private static bool IsInReference(PhraseEdit edit) =>
        edit.Preceding.FirstOrDefault(p => p.Kind != ComparedPhraseKind.Mark && !IsLabel(p) && !BetweenReferences.Contains(p.Meaning))
            is { } word
        && Divisions.Contains(Inflection.Singular(word.Meaning));

    private static bool IsLabel(ComparedPhrase phrase) =>
        phrase.Kind == ComparedPhraseKind.Number
        || (
            phrase.Kind == ComparedPhraseKind.Word
            && (phrase.Text is [_] ? char.IsLetter(phrase.Text[0]) : RomanValue(phrase.Text) is not null)
        );

    private static int? RomanValue(string numeral) =>
        numeral.All("IVXivx".Contains)
            ? ClauseNumerals
                .Read(numeral)
                .Where(reading => reading.Style is NumeralStyle.UpperRoman or NumeralStyle.LowerRoman)
                .Select(reading => (int?)reading.Value)
                .FirstOrDefault()
            : null;

    // "IV.3(a)" has the parts 4, 3 and a.
    private static string[] PartsOf(string number) =>
        [
            .. WordScanner
                .Words(number.Replace('.', ' '))
                .Select(part => RomanValue(part)?.ToString(CultureInfo.InvariantCulture) ?? part.TrimStart('0')),
        ];

    private static IEnumerable<(string, string)> WaysToCite(string[] old, string[] now) =>
        from length in Enumerable.Range(1, Math.Min(old.Length, now.Length))
        from way in new[]
        {
            (old, now),
            (old[..length], now[..length]),
            ([old[length - 1]], [now[length - 1]]),
            (old[^length..], now[^length..]),
        }
        select (string.Join('.', way.Item1), string.Join('.', way.Item2));
}
