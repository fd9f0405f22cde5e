using System.Text.RegularExpressions;

namespace Apparat.Reviewing;

/// <summary>A sentence or a heading. Both are compared, since "They may be removed" depends on its heading.</summary>
internal sealed partial class TextUnit
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant;

    private TextUnit(string text, ImportedSentence sentence, bool isHeading)
    {
        (Text, Sentence, IsHeading) = (OwnNumber.Replace(text, ""), sentence, isHeading);
        Letters = string.Concat(ItemLetter.Replace(Text, "").Where(char.IsLetterOrDigit)).ToUpperInvariant();
    }

    /// <summary>Its words without its number.</summary>
    public string Text { get; }

    /// <summary>The sentence itself, or the first one under the heading.</summary>
    public ImportedSentence Sentence { get; }

    public bool IsHeading { get; }

    /// <summary>What stays the same in every layout, by which it is found in the other version.</summary>
    public string Letters { get; }

    public HashSet<string> Words => field ??= [.. WordScanner.Words(Text)];

    // A number that the reader of the format has left in the text. Without a sign after it, "Article 2" is a reference.
    [GeneratedRegex(
        @"^((?i:article|section)\s+[0-9IVXL.]+\s*[.:–—-]?(?<=[.:–—-])|\(?([0-9]+(\.[0-9]+)*|[a-z]|[ivx]+)[.)]|[0-9]+(\.[0-9]+){2,})\s+(?=\p{Lu})",
        Options,
        1000
    )]
    private static partial Regex OwnNumber { get; }

    [GeneratedRegex(@"(?<=^|\s)\(?([a-z]|[ivx]+)\)", Options, 1000)]
    private static partial Regex ItemLetter { get; }

    /// <summary>All of a document, in order.</summary>
    public static TextUnit[] In(ImportedDocument document)
    {
        var units = new List<TextUnit>();
        IReadOnlyList<string> above = [];
        foreach (var sentence in document.Sentences)
        {
            var headings = sentence.Clause.Headings;
            var shared = headings.Zip(above).TakeWhile(pair => pair.First == pair.Second).Count();
            units.AddRange(headings.Skip(shared).Select(heading => new TextUnit(heading.TrimEnd('.', ':'), sentence, isHeading: true)));
            units.Add(new(sentence.Text, sentence, isHeading: false));
            above = headings;
        }
        return [.. units.Where(unit => unit.Letters.Length > 0)];
    }

    /// <summary>The clause in which it stands.</summary>
    public ChangePlace Place =>
        field ??= new(
            DocumentIndex.Cite(new CitedSentence(Sentence.Id, Sentence.Number, Sentence.Heading, Sentence.Text)),
            Sentence.Heading
        );
}

/// <summary>Where a change stands.</summary>
/// <param name="Citation">"clause 4.2", or else the heading or the number of the sentence.</param>
/// <param name="Heading">The nearest heading; empty if there is none.</param>
internal sealed record ChangePlace(string Citation, string Heading)
{
    /// <summary>The place of a clause that only the old version has, whose number may now be that of another.</summary>
    public ChangePlace InOldVersion =>
        Citation.Contains('“', StringComparison.Ordinal) ? this : this with { Citation = $"current {Citation}" };

    /// <summary>"Clause 4.2 (Quorum)".</summary>
    public string Title => Writing.Capital(Citation) + (Citation.Contains(Heading, StringComparison.Ordinal) ? "" : $" ({Heading})");
}
