using Apparat.Documents;
using Apparat.Reviewing.Citing;

namespace Apparat.Reviewing.Cures;

/// <summary>Works rewritten sections into their document. Every other clause stays as it was read, so a comparison shows only the draft.</summary>
internal sealed class AmendedDocument(Document document)
{
    private readonly HashSet<string> _ids = new(document.Sentences.Select(sentence => sentence.Id), StringComparer.OrdinalIgnoreCase);
    private readonly List<NumberedDivision> _divisions = [.. document.Divisions];

    public Document With(IEnumerable<RewrittenSection> sections)
    {
        var changed = sections.Where(section => section.IsChanged).ToList();
        var gone = changed.Where(one => !one.IsNew).SelectMany(one => one.Section.Lines).Select(line => IdOf(line.Clause)).ToHashSet();
        var written = changed.ToLookup(one => IdOf(one.Section.Lines[^1].Clause), ClausesOf);
        var clauses = document
            .Clauses.SelectMany(clause =>
                written[IdOf(clause)].SelectMany(own => own).Prepend(clause).Skip(gone.Contains(IdOf(clause)) ? 1 : 0)
            )
            .ToList();
        var present = clauses.SelectMany(clause => clause.Sentences).Select(sentence => sentence.Id).ToHashSet();
        return document with { Clauses = clauses.ConvertAll(clause => WithoutLostLeadIn(clause, present)), Divisions = _divisions };
    }

    private static string IdOf(DocumentClause clause) => clause.Sentences[0].Id;

    private static DocumentClause WithoutLostLeadIn(DocumentClause clause, HashSet<string> present) =>
        clause.Sentences[0] is { LeadIn: { } leadIn } first && !present.Contains(leadIn.Id)
            ? clause with
            {
                Sentences = [first with { LeadIn = null }, .. clause.Sentences.Skip(1)],
            }
            : clause;

    private List<DocumentClause> ClausesOf(RewrittenSection section)
    {
        var lines = section.IsNew ? [NewLine(section.Section)] : section.Section.Lines.ToList();
        var (plain, clauses) = (lines[0] with { Label = "" }, new List<DocumentClause>());
        var unused = section.IsNew ? [] : section.Section.Sentences.ToList();
        foreach (var line in section.Text.Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            var labelled = lines.FindIndex(one =>
                one.Label.Length > 0 && line.Length > one.Label.Length && line.StartsWith(one.Label, StringComparison.Ordinal)
            );
            var (label, old) = labelled < 0 ? plain : lines[labelled];
            lines.RemoveRange(0, labelled + 1);
            var text = line[label.Length..];
            // A reworded sentence may still open its list.
            var leadIn =
                labelled >= 0 && old.Sentences[0].LeadIn is { } opening
                    ? clauses.Select(clause => clause.Sentences[^1]).LastOrDefault(one => one.Id == opening.Id || one.Text.EndsWith(':'))
                        ?? opening
                    : null;
            var sentences = SectionRedline
                .SentencesIn(text)
                .Select((place, at) => Sentence(text[place], old, unused) with { LeadIn = at == 0 ? leadIn : null });
            clauses.Add(old with { Text = text, Sentences = [.. sentences] });
        }
        return clauses;
    }

    private DocumentSentence Sentence(string text, DocumentClause old, List<DocumentSentence> unused) =>
        unused.Find(sentence => sentence.Text == text) is { } same && unused.Remove(same)
            ? same
            : new(Enumerable.Range(2, int.MaxValue - 2).Select(number => $"{IdOf(old)}-{number}").First(_ids.Add), text, old.Place);

    private SectionLine NewLine(DocumentSection after)
    {
        var first = after.Lines[0].Clause;
        var clause = first with
        {
            Headings = [.. first.Headings.TakeWhile(heading => heading != after.Heading)],
            Sentences = [first.Sentences[0] with { LeadIn = null }],
        };
        if (first.Division?.Path.FirstOrDefault(one => one.Label == after.Part?.Label) is not { } part)
            return new("", clause with { Headings = first.Headings });
        var added = new NumberedDivision
        {
            Parent = part.Parent,
            Word = part.Word,
            Numeral = $"{part.Numeral}A",
            Mark = part.Mark,
            Style = part.Style,
            Value = part.Value,
        };
        _divisions.Insert(_divisions.IndexOf(part) + 1, added);
        return new($"{RewrittenSection.LabelAfter(after)}. ", clause with { Number = $"{first.Number.Split('(')[0]}A", Division = added });
    }
}
