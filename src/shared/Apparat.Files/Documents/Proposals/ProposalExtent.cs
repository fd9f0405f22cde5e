namespace Apparat.Files;

/// <summary>Tells a resolution, an excerpt and a whole text apart, by how much of the current rules a proposal holds.</summary>
internal sealed class ProposalExtent(IReadOnlyList<DocumentOutline> current)
{
    private const int FewestSentencesOfWholeRules = 10;
    private const int FewestPartsOfWholeRules = 3;

    private readonly long length = current.Sum(LengthOf);
    private readonly HashSet<string> sentences = [.. current.SelectMany(PassageWords.SentencesOf)];

    /// <summary>Whole by-laws may have amendments in an annex, or a line "Section 5 is repealed" in the place of that section.</summary>
    public bool IsResolution(Resolution resolution, DocumentOutline proposal)
    {
        if (resolution.PlainInstructions == 0)
            return false;
        var others = resolution.OtherSentences;
        var kept = others.Count(sentence => sentences.Contains(PassageWords.Key(NumberingLabel.After(sentence))));
        var hasOwnRules = others.Count(ProseHeuristics.HasVerb) > FewestSentencesOfWholeRules + (2 * resolution.PlainInstructions);
        return 3 * kept <= sentences.Count && !(hasOwnRules && !IsShort([proposal]));
    }

    /// <summary>Whether a text without marks gives only some sections.</summary>
    public bool IsExcerpt(IReadOnlyList<DocumentOutline> proposal) =>
        IsShort(proposal) ? !IsNewText(proposal) : LacksAQuarter(proposal) && BeginsLater(proposal[0]);

    public bool IsShort(IReadOnlyList<DocumentOutline> proposal) => 2 * proposal.Sum(LengthOf) < length;

    public bool LacksAQuarter(IReadOnlyList<DocumentOutline> proposal) => 4 * proposal.Sum(LengthOf) < 3 * length;

    /// <summary>Whether its numbers run from the first without a gap, as those of whole rules do.</summary>
    public static bool CountsFromOne(DocumentOutline outline) =>
        Outermost(outline).Select((section, at) => section.Count.Value <= at + 1).All(follows => follows);

    /// <summary>The numbered sections with text that are neither in a redline nor crossed out in it.</summary>
    public IEnumerable<OutlinePassage> LeftOutOf(IReadOnlyList<DocumentOutline> rejected)
    {
        var numbers = rejected.SelectMany(outline => outline.Sections).Select(section => $"{ClauseCitation.Of(section)}").ToHashSet();
        var texts = rejected.SelectMany(PassageWords.SentencesOf).ToHashSet();
        return current
            .SelectMany(outline => outline.Entries)
            .Where(entry => entry is { IsHeading: false, Aside: null } && !numbers.Contains($"{ClauseCitation.Of(entry.Section)}"))
            .Where(entry =>
                !entry
                    .Passage.SplitAt(ProseHeuristics.SentenceStarts(entry.Passage.Text))
                    .Any(sentence => texts.Contains(PassageWords.Key(sentence.Text)))
            );
    }

    /// <summary>The one file of several that a proposal is about; null if it shares sentences with several, or with none.</summary>
    public int? FileOf(DocumentOutline proposal)
    {
        var own = PassageWords.SentencesOf(proposal);
        var shared = current.Select(file => PassageWords.SentencesOf(file).Count(own.Contains)).ToList();
        return 10 * shared.Max() > 9 * shared.Sum() ? shared.IndexOf(shared.Max()) : null;
    }

    private static long LengthOf(DocumentOutline outline) => outline.Paragraphs.Sum(paragraph => (long)paragraph.Text.Length);

    private static IEnumerable<OutlineSection> Outermost(DocumentOutline outline) =>
        outline.Sections.Where(section => SectionFinder.IsNumbered(section) && !section.Parent!.Path.Any(SectionFinder.IsNumbered));

    private static int? FirstNumber(DocumentOutline outline) =>
        Outermost(outline).FirstOrDefault()?.Label is { } label
            ? ClauseNumerals.Read(ClauseNumerals.Split(label.Numeral)[0]).Min(meaning => meaning.Value)
            : null;

    private bool BeginsLater(DocumentOutline proposal) => FirstNumber(proposal) > FirstNumber(current[0]);

    // Rules that are completely rewritten may be far shorter than the old ones.
    private bool IsNewText(IReadOnlyList<DocumentOutline> proposal)
    {
        var own = proposal.SelectMany(PassageWords.SentencesOf).ToList();
        var parts = Outermost(proposal[0]).Count();
        return own.Count >= FewestSentencesOfWholeRules
            && 2 * own.Count(sentences.Contains) < own.Count
            && (
                parts == 0
                    ? DocumentAssembler.Title(proposal[0]) is not null
                    : parts >= FewestPartsOfWholeRules && CountsFromOne(proposal[0])
            );
    }
}
