namespace Apparat.Files;

/// <summary>Finds the sections that a citation can mean. "Section 4.2" and "Article IV, Section 2" may be the same one.</summary>
internal sealed class SectionFinder(List<OutlineSection> sections)
{
    private readonly ILookup<int, OutlineSection> byValue = sections.Where(IsNumbered).ToLookup(section => section.Count.Value);
    private readonly ILookup<OutlineSection?, OutlineSection> byParent = sections.Where(IsNumbered).ToLookup(NumberedParentOf);
    private readonly HashSet<string> words = [.. sections.Where(IsNumbered).Select(section => Usual(section.Label!.Word))];

    public static bool IsNumbered(OutlineSection section) => section.Label is { IsBullet: false };

    /// <summary>Whether two labels can stand in one list.</summary>
    public static bool IsOfList(NumberingLabel label, OutlineSection section) =>
        section.Label is { IsBullet: false } own
        && (label.Word, label.Mark, label.Parts) == (own.Word, own.Mark, own.Parts)
        && label.Meanings.Any(meaning => meaning.Style == section.Count.Style);

    /// <summary>Whether two numerals say the same, as "4" and "IV" do.</summary>
    public static bool IsSame(string one, string other) =>
        one.Equals(other, StringComparison.OrdinalIgnoreCase)
        || (
            ClauseNumerals
                .InsertionIn(one)
                .TrimStart('-')
                .Equals(ClauseNumerals.InsertionIn(other).TrimStart('-'), StringComparison.OrdinalIgnoreCase)
            && CountsOf(one).Intersect(CountsOf(other)).Any()
        );

    /// <summary>The numbered sections right inside one, or the outermost ones.</summary>
    public IEnumerable<OutlineSection> ChildrenOf(OutlineSection? parent) => byParent[parent];

    /// <summary>The sections of its list, itself among them.</summary>
    public List<OutlineSection> ListOf(OutlineSection section) =>
        [
            .. byParent[NumberedParentOf(section)]
                .Where(other =>
                    IsOfList(other.Label!, section)
                    && other.Label!.Outer == section.Label!.Outer
                    && (other.Parent == section.Parent || !Restarts(section))
                ),
        ];

    /// <summary>The sections that fit best. Several mean that the citation is ambiguous.</summary>
    public List<OutlineSection> Find(ClauseCitation citation)
    {
        var cited = Numerals(citation.Steps);
        var fitting = ClauseNumerals
            .Read(cited[^1].Numeral)
            .Select(meaning => meaning.Value)
            .Distinct()
            .SelectMany(value => byValue[value])
            .Select(section => (Section: section, Doubt: Doubt(cited, section)))
            .Where(one => one.Doubt is not null)
            .ToList();
        var least = fitting.Min(one => one.Doubt);
        return [.. fitting.Where(one => one.Doubt == least).Select(one => one.Section)];
    }

    private static OutlineSection? NumberedParentOf(OutlineSection section) => section.Parent!.Path.FirstOrDefault(IsNumbered);

    /// <summary>One spelling for the words that mean the same.</summary>
    public static string Usual(string word) =>
        word switch
        {
            "§" => "section",
            "by-law" or "byelaw" or "bye-law" => "bylaw",
            _ => word,
        };

    private static IEnumerable<int> CountsOf(string numeral) =>
        ClauseNumerals
            .Read(numeral)
            .Where(meaning => meaning.Style is NumeralStyle.Decimal or NumeralStyle.UpperRoman or NumeralStyle.Word)
            .Select(meaning => meaning.Value);

    /// <summary>One step for each numeral. "4.2" after "Article IV" adds only the 2.</summary>
    public static List<CitationStep> Numerals(IEnumerable<CitationStep> steps)
    {
        var numerals = new List<CitationStep>();
        foreach (var step in steps)
        {
            var parts = ClauseNumerals.Split(step.Numeral) is [var whole, "0"] ? [whole] : ClauseNumerals.Split(step.Numeral);
            var repeated = Enumerable
                .Range(0, Math.Min(parts.Length, numerals.Count + 1))
                .Last(count => numerals.TakeLast(count).Zip(parts).All(pair => IsSame(pair.First.Numeral, pair.Second)));
            numerals.AddRange(
                parts.Skip(repeated).Select(part => step with { Numeral = part, Word = parts.Length > 1 ? "" : Usual(step.Word) })
            );
        }
        return numerals;
    }

    // Whether numbers start again under each heading.
    private bool Restarts(OutlineSection section) =>
        byParent[NumberedParentOf(section)].Count(other => other.Count.Value == 1 && IsOfList(other.Label!, section)) > 1;

    // Null if the section cannot be meant. Otherwise the lower, the better it fits.
    private (bool InOtherWords, bool WithoutWord, bool InAttachment, bool InOtherNumerals, bool IsInner)? Doubt(
        List<CitationStep> cited,
        OutlineSection section
    )
    {
        var path = Numerals(ClauseCitation.Of(section).Steps);
        var skipped = path.Count - cited.Count;
        if (skipped < 0 || cited.Count < Numerals([CitationStep.Of(section.Label!)]).Count)
            return null;
        var pairs = cited.Zip(path.Skip(skipped), (said, printed) => (Said: said, Printed: printed)).ToList();
        bool Differs((CitationStep Said, CitationStep Printed) pair) =>
            pair.Said.Word.Length > 0 && pair.Printed.Word.Length > 0 && pair.Said.Word != pair.Printed.Word;
        var (first, head) = pairs[0];
        // "Section 3" is not the third item of clause 2, or of Section 2.
        var isMereItem =
            skipped > 0
            && head.Word.Length == 0
            && !first.IsBracketed
            && !section.Label!.Outer.Any()
            && (head.IsBracketed || path[skipped - 1].Rank >= Math.Min(first.Rank, DivisionHierarchy.Usual("section")));
        var isInsideDotted =
            skipped > 0
            && !section.Path.Any(outer =>
                IsNumbered(outer)
                && Numerals(ClauseCitation.Of(outer).Steps).Count - Numerals([CitationStep.Of(outer.Label!)]).Count == skipped
            );
        if (
            isMereItem
            || isInsideDotted
            || pairs.Exists(pair => !IsSame(pair.Said.Numeral, pair.Printed.Numeral))
            || (Differs(pairs[0]) && words.Contains(first.Word))
        )
            return null;
        return (
            pairs.Exists(Differs),
            first.Word != head.Word,
            skipped > 0 && section.Path.Any(outer => outer.Label is { IsAttachment: true }),
            pairs.Exists(pair => pair.Said.Numeral != pair.Printed.Numeral),
            skipped > 0 && head.Word.Length == 0
        );
    }
}
