namespace Apparat.Reviewing;

/// <summary>A paragraph of a section.</summary>
/// <param name="Label">Its number and heading with a space after them, such as "(a) Quorum. "; mostly empty.</param>
/// <param name="Clause">Its words.</param>
internal sealed record SectionLine(string Label, DocumentClause Clause);

/// <summary>The smallest part of a document that a resolution can name.</summary>
/// <param name="Instrument">The rules that it is part of.</param>
/// <param name="Citation">In the document's own words: "Article IV, Section 3".</param>
/// <param name="Part">Its number; null if it has only a heading, or not even that.</param>
/// <param name="Lines">Its paragraphs and the items of their lists.</param>
internal sealed record DocumentSection(GoverningDocument Instrument, string Citation, NumberedDivision? Part, List<SectionLine> Lines)
{
    private const string Clause = "clause";

    /// <summary>Empty if it has none.</summary>
    public string Heading { get; init; } = "";

    /// <summary>"Section 3 (Elections)".</summary>
    public string Place => Writing.Capital(Citation) + (Citation.Contains(Heading, StringComparison.Ordinal) ? "" : $" ({Heading})");

    /// <summary>The id of its first sentence.</summary>
    public string Key => Lines[0].Clause.Sentences[0].Id;

    public IEnumerable<DocumentSentence> Sentences => Lines.SelectMany(line => line.Clause.Sentences);

    /// <summary>Its words without its own number and heading, a paragraph on each line.</summary>
    public string Text => string.Join('\n', Lines.Select(line => line.Label + string.Join(' ', line.Clause.Sentences.Select(s => s.Text))));

    /// <summary>Every sentence that is a rule stands in exactly one of them.</summary>
    public static List<DocumentSection> AllOf(ImportedDocument document) =>
        [
            .. ClausePlaces
                .ByInstrument(document)
                .SelectMany(one =>
                    new Finder(one.Instrument, one.Places, document.Document.Title, WordForBareNumbers(one.Sentences)).In(one.Sentences)
                ),
        ];

    // Rules that print only "4.2" may call it "Section 4.2" when they refer to it.
    private static string WordForBareNumbers(List<ImportedSentence> sentences)
    {
        var bare = sentences
            .SelectMany(one => one.Clause.Division?.Path ?? [])
            .Where(part => part.Word is "")
            .Select(part => part.Numeral)
            .ToHashSet();
        var printed = sentences.SelectMany(one => one.Clause.Division?.Path ?? []).Select(part => part.Word).ToHashSet();
        var words =
            from sentence in sentences
            from cited in CitedNumber.In(sentence.Text, "")
            where
                cited.Target != ReferencedDocument.AnotherDocument
                && !printed.Contains(cited.Word)
                && bare.Contains(string.Join('.', cited.Numerals))
            select cited.Word;
        return words.CountBy(word => word).OrderByDescending(uses => uses.Value).FirstOrDefault().Key ?? Clause;
    }

    private sealed class Finder(GoverningDocument instrument, ClausePlaces places, string title, string word)
    {
        public IEnumerable<DocumentSection> In(List<ImportedSentence> sentences)
        {
            var (groups, ids, parts) = (new List<List<ImportedSentence>>(), new HashSet<string>(), new HashSet<NumberedDivision?>());
            foreach (var opening in sentences.Where(sentence => sentence.Id == sentence.Clause.Sentences[0].Id))
            {
                if (groups is [] || !Continues(opening, groups[^1][0]))
                {
                    groups.Add([]);
                    (ids, parts) = ([], []);
                }
                groups[^1].Add(opening);
                ids.UnionWith(opening.Clause.Sentences.Select(sentence => sentence.Id));
                parts.Add(PartOf(opening));
            }
            return groups.Select((group, at) => Of(group, groups.ElementAtOrDefault(at + 1)?[0]));

            bool Continues(ImportedSentence next, ImportedSentence first) =>
                (ClausePlaces.LeadInOf(next) is { } leadIn && ids.Contains(leadIn.Id))
                || (PartOf(next) is { } part ? parts.Contains(part) : PartOf(first) is null && HasSameHeading(next, first));
        }

        private bool HasSameHeading(ImportedSentence one, ImportedSentence other) =>
            HeadingOf(one).Length > 0 && one.Clause.Headings.SequenceEqual(other.Clause.Headings);

        private string HeadingOf(ImportedSentence sentence) => sentence.Clause.Headings is [.., var last] && last != title ? last : "";

        // A bare "4." counts as a section, but a bare "(a)" is only an item under its heading.
        private NumberedDivision? PartOf(ImportedSentence sentence) =>
            places.Own(sentence.Clause.Division)?.Path.ToList() is { } path
                ? path.Find(PrintedNumbers.IsCitable)
                    ?? (path[^1] is { Mark: '.', Numeral: [not (>= 'a' and <= 'z'), ..] } ? path[^1] : null)
                : null;

        private DocumentSection Of(List<ImportedSentence> paragraphs, ImportedSentence? next)
        {
            var (first, part) = (paragraphs[0], PartOf(paragraphs[0]));
            var heading = part?.Heading ?? HeadingOf(first);
            var isBare = part is null && heading.Length == 0;
            var hasParts = next is not null && !isBare && (part is null ? IsUnderHeading(next, first) : PathOf(next).Contains(part));
            var citation =
                isBare ? $"the paragraph that begins “{QuantityWording.Opening(first.Clause.Text)}”"
                : hasParts ? $"the opening text of {Cite(first, part)}"
                : Cite(first, part);
            return new(instrument, citation, part, [.. Labelled(paragraphs, part, heading)]) { Heading = heading };
        }

        private string Cite(ImportedSentence first, NumberedDivision? part) =>
            places.Cite(first, part) is var citation && citation.StartsWith(Clause, StringComparison.Ordinal)
                ? word + citation[Clause.Length..]
                : citation;

        private static bool IsUnderHeading(ImportedSentence next, ImportedSentence first) =>
            next.Clause.Headings.Take(first.Clause.Headings.Count).SequenceEqual(first.Clause.Headings);

        private IEnumerable<NumberedDivision> PathOf(ImportedSentence sentence) => places.Rehung(sentence.Clause.Division)?.Path ?? [];

        private IEnumerable<SectionLine> Labelled(List<ImportedSentence> paragraphs, NumberedDivision? part, string heading)
        {
            var numbered = new HashSet<NumberedDivision>(part?.Path ?? []);
            var above = paragraphs[0].Clause.Headings;
            var headed = (
                above.Contains(heading)
                    ? above.TakeWhile(one => one != heading).Append(heading)
                    : above.Except(PathOf(paragraphs[0]).Except(numbered).Select(inner => inner.Heading))
            ).ToHashSet();
            foreach (var paragraph in paragraphs)
            {
                var numbers = PathOf(paragraph).Reverse().Where(numbered.Add).Select(Printed).ToList();
                var bullet = numbers is [] && paragraph != paragraphs[0] && paragraph.Sentence.LeadIn is not null ? "• " : "";
                var headings = paragraph.Clause.Headings.Where(headed.Add).Select(one => $"{one}. ");
                yield return new(bullet + string.Concat(numbers.Concat(headings)), paragraph.Clause);
            }
        }

        private static string Printed(NumberedDivision part) =>
            part is { Mark: '.', IsDotted: false } ? $"{part.Label}. " : $"{part.Label} ";
    }
}
