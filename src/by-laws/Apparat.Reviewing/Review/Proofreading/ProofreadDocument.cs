using System.Text.RegularExpressions;

namespace Apparat.Reviewing;

/// <summary>What one check found.</summary>
/// <param name="Message">What is wrong and where, as a sentence without full stop.</param>
/// <param name="Sentences">The sentences that show it.</param>
internal sealed record ProofreadingRemark(string Message, params ImportedSentence[] Sentences);

/// <summary>A document as the checks of the proofreader see it.</summary>
internal sealed class ProofreadDocument(ImportedDocument source)
{
    public Document Document => source.Document;

    /// <summary>Every sentence, notes and repealed text included.</summary>
    public IReadOnlyList<ImportedSentence> All => source.Sentences;

    /// <summary>The sentences that are rules.</summary>
    public List<ImportedSentence> Rules { get; } = [.. source.Sentences.Where(s => !s.Clause.IsNote)];

    /// <summary>The rules whose figures can be trusted. Text recognition misreads too many.</summary>
    public IEnumerable<ImportedSentence> Typed => Rules.Where(s => !s.Sentence.IsRecognised);

    /// <summary>The numbered parts that stand side by side, a list each.</summary>
    public List<List<NumberedDivision>> Lists { get; } = PrintedNumbers.ListsOf(source.Document.Divisions);

    /// <summary>Whether it is a PDF, whose text may come from a scan without saying so.</summary>
    public bool HasPages => All is [{ Place.Page: > 0 }, ..];

    /// <summary>Whether a number that is not found is really missing. In a PDF, sections out of order show that columns or lines were misread.</summary>
    public bool HasAllNumbers =>
        Document.Unread.Count == 0
        && !All.Any(s => s.Sentence.IsRecognised)
        && !(
            HasPages
            && Lists.Exists(list =>
                PrintedNumbers.IsCitable(list[0]) && list.Zip(list.Skip(1)).Any(pair => pair.Second.Value - pair.First.Value is < 0 or > 3)
            )
        );

    /// <summary>A pattern for a numeral that also fits it as text recognition may have left it: "9 .4" or "13-02".</summary>
    public static string Loosely(string numeral) => Regex.Escape(numeral).Replace(@"\.", " ?[.,-] ?", StringComparison.Ordinal);
}
