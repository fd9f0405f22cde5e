using System.Text.RegularExpressions;
using Apparat.Documents;
using Apparat.Importing;

namespace Apparat.Reviewing.Proofreading;

/// <summary>What one check found.</summary>
/// <param name="Message">What is wrong and where, as a sentence without full stop.</param>
/// <param name="Sentences">The sentences that show it.</param>
internal sealed record ProofreadingRemark(string Message, params ImportedSentence[] Sentences);

/// <summary>A document as the checks of the proofreader see it.</summary>
internal sealed class ProofreadDocument(ImportedDocument source)
{
    /// <summary>For patterns of words, in any case.</summary>
    public const RegexOptions Words = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;

    public Document Document => source.Document;

    /// <summary>Every sentence, notes and repealed text included.</summary>
    public IReadOnlyList<ImportedSentence> All => source.Sentences;

    /// <summary>The sentences that are rules.</summary>
    public List<ImportedSentence> Rules { get; } = [.. source.Sentences.Where(s => !s.Clause.IsNote)];

    /// <summary>The rules whose figures can be trusted. Text recognition misreads too many.</summary>
    public IEnumerable<ImportedSentence> Typed => Rules.Where(s => !s.Sentence.IsRecognised);

    /// <summary>The numbered parts that stand side by side, a list each.</summary>
    public List<List<NumberedDivision>> Lists { get; } = ListsOf(source.Document.Divisions);

    /// <summary>Whether it is a PDF, whose text may come from a scan without saying so.</summary>
    public bool HasPages => All is [{ Place.Page: > 0 }, ..];

    /// <summary>Whether a number that is not found is really missing. In a PDF, sections out of order show that columns or lines were misread.</summary>
    public bool HasAllNumbers =>
        Document.Unread.Count == 0
        && !All.Any(s => s.Sentence.IsRecognised)
        && !(
            HasPages
            && Lists.Exists(list =>
                IsCitable(list[0]) && list.Zip(list.Skip(1)).Any(pair => pair.Second.Value - pair.First.Value is < 0 or > 3)
            )
        );

    public static List<List<NumberedDivision>> ListsOf(IEnumerable<NumberedDivision> divisions) =>
        [.. divisions.GroupBy(d => (d.Parent, d.Word, d.Mark, d.Style, d.Prefix)).Select(list => list.ToList())];

    /// <summary>Whether its number is more than that of a list item: "Section 3" or "4.2".</summary>
    public static bool IsCitable(NumberedDivision division) => division.Word.Length > 0 || division.IsDotted;

    /// <summary>A pattern for a numeral that also fits it as text recognition may have left it: "9 .4" or "13-02".</summary>
    public static string Loosely(string numeral) => Regex.Escape(numeral).Replace(@"\.", " ?[.,-] ?", StringComparison.Ordinal);

    /// <summary>Where a sentence stands, in the document's own words: "Article IV, Section 3", or else by its heading.</summary>
    public static string Cite(ImportedSentence sentence) => Cite(sentence, sentence.Clause.Division);

    /// <summary>The same by another numbered part than the one that the outline gives it.</summary>
    public static string Cite(ImportedSentence sentence, NumberedDivision? part) =>
        (part, sentence.Clause.Headings.LastOrDefault()) switch
        {
            ({ } division, _) when division.Path.Any(IsCitable) => division.Citation,
            ({ } division, { } heading)
                when heading != division.Heading && !sentence.Number.StartsWith(division.Path.Last().Numeral, StringComparison.Ordinal) =>
                $"{division.Citation} under “{heading}”",
            ({ } division, _) => division.Citation,
            (_, { } heading) => $"the section “{heading}”",
            _ => $"the paragraph that begins “{QuantityWording.Opening(sentence.Clause.Text)}”",
        };
}
