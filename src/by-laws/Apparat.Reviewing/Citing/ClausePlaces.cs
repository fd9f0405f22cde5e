using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;

namespace Apparat.Reviewing;

/// <summary>Works out how a motion would name the place of each sentence of one instrument.</summary>
internal sealed partial class ClausePlaces
{
    private static readonly ConditionalWeakTable<ImportedDocument, ImmutableDictionary<string, ClausePlace>> Known = [];

    private readonly string _title;
    private readonly HashSet<NumberedDivision> _earlier;
    private readonly HashSet<string> _restarting;
    private readonly Dictionary<NumberedDivision, NumberedDivision> _rehung = [];
    private readonly Dictionary<NumberedDivision, NumberedDivision> _lastOfList = [];
    private readonly HashSet<NumberedDivision> _items = [];
    private readonly Dictionary<NumberedDivision, ImportedSentence> _firstOf = [];
    private readonly ILookup<string, NumberedDivision> _byLabel;
    private readonly ILookup<string, NumberedDivision> _byCitation;
    private readonly ILookup<string, string> _aboveHeading;

    private ClausePlaces(List<ImportedSentence> sentences, HashSet<NumberedDivision> earlier, string title)
    {
        (_earlier, _title) = (earlier, title);
        // The "H." of an address is no clause, if no other has a letter.
        var lettered = sentences
            .Select(s => s.Clause.Division?.Path.Last())
            .OfType<NumberedDivision>()
            .Where(d => d is { Word: "", Numeral: [>= 'A' and <= 'Z'] })
            .Distinct()
            .ToList();
        _earlier.UnionWith(lettered is [{ Value: > 2 }] ? lettered : []);
        var divisions = sentences.SelectMany(s => Own(s.Clause.Division)?.Path.Reverse() ?? []).Distinct().ToList();
        foreach (var list in PrintedNumbers.ListsOf(divisions))
        {
            // Under another heading the numbers may start again.
            for (var at = list.Count - 1; at >= 0; at--)
                _lastOfList[list[at]] = at + 1 < list.Count && list[at + 1].Value >= list[at].Value ? _lastOfList[list[at + 1]] : list[at];
        }
        foreach (var first in sentences.DistinctBy(s => s.Clause.Division))
        {
            if (first.Sentence.LeadIn is not null && Rehung(first.Clause.Division) is { } item)
                _items.Add(item);
            foreach (var division in Own(first.Clause.Division)?.Path ?? [])
                _firstOf.TryAdd(division, first);
        }
        _byLabel = divisions.ToLookup(division => division.Label);
        _restarting = [.. _byLabel.Where(same => same.Count(d => d.Parent is null) > 2).Select(same => same.First().Word)];
        _byCitation = divisions.ToLookup(division => division.Citation);
        _aboveHeading = sentences
            .Where(s => s.Clause.Headings is [_, _, ..])
            .Select(s => (Own: s.Clause.Headings[^1], Above: s.Clause.Headings[^2]))
            .Distinct()
            .ToLookup(heading => heading.Own, heading => heading.Above);
    }

    // The last line of a cover page may run into the first heading: "ALDER CLUB 1 - GENERAL".
    [GeneratedRegex(@"^.+(?<!\b(part|article|section|chapter|rule)) (?=\d{1,2} [-–—] \p{L})", WordPatterns.AnyCase, Timeout.Infinite)]
    private static partial Regex BeforeNumber { get; }

    /// <summary>By the ids of the sentences. Each document is worked out once.</summary>
    public static ImmutableDictionary<string, ClausePlace> Of(ImportedDocument document) => Known.GetValue(document, Find);

    private static ImmutableDictionary<string, ClausePlace> Find(ImportedDocument document)
    {
        var places = ImmutableDictionary.CreateBuilder<string, ClausePlace>();
        foreach (var (instrument, sentences, own) in ByInstrument(document))
        {
            ImportedSentence? previous = null;
            foreach (var sentence in sentences)
            {
                var leadIn = previous is not null && LeadInOf(sentence) is { } opening ? places.GetValueOrDefault(opening.Id) : null;
                var isFirst = previous is null || !ReferenceEquals(previous.Clause, sentence.Clause);
                var clause = leadIn?.Clause ?? (isFirst ? sentence.Id : places[previous!.Id].Clause);
                places[sentence.Id] = own.Of(sentence, instrument, clause, leadIn is null ? "" : LabelOf(sentence, previous!));
                previous = sentence;
            }
        }
        return places.ToImmutable();
    }

    public static IEnumerable<(GoverningDocument Instrument, List<ImportedSentence> Sentences, ClausePlaces Places)> ByInstrument(
        ImportedDocument document
    )
    {
        var earlier = new HashSet<NumberedDivision>();
        foreach (var (instrument, sentences) in InstrumentSplitter.In(document))
        {
            yield return (instrument, sentences, new(sentences, [.. earlier], document.Document.Title));
            earlier.UnionWith(sentences.SelectMany(sentence => sentence.Clause.Division?.Path ?? []));
        }
    }

    /// <summary>A main clause stands by itself, even where a line of the cover seems to lead in to all of them.</summary>
    public static DocumentSentence? LeadInOf(ImportedSentence sentence) =>
        sentence.Clause.Division is { Parent: null, Heading: [_, ..] } ? null : sentence.Sentence.LeadIn;

    private ClausePlace Of(ImportedSentence sentence, GoverningDocument instrument, string clause, string label)
    {
        var division = Own(sentence.Clause.Division);
        var heading = division?.Path.FirstOrDefault(PrintedNumbers.IsCitable)?.Heading ?? "";
        return new(
            instrument,
            Cite(sentence, division),
            heading.TrimEnd('#', '¶', ' '),
            clause,
            label,
            NewClause(sentence, division, instrument)
        )
        {
            Subjects = [.. sentence.Clause.Headings.Where(h => h != _title)],
            IsLoose = sentence.Clause.IsLoose && division == Rehung(sentence.Clause.Division),
        };
    }

    // An item without a number of its own has a bullet.
    private static string LabelOf(ImportedSentence item, ImportedSentence previous) =>
        item.Clause.Division is not { } own || previous.Clause.Division?.Path.Contains(own) == true ? "•"
        : own is { Word: "", Mark: '.', IsDotted: false } ? $"{own.Label}."
        : own.Label;

    /// <summary>The innermost part whose whole number the document prints. Within it, a motion finds its place by words.</summary>
    public NumberedDivision? Own(NumberedDivision? division) =>
        Rehung(division)
            ?.Path.FirstOrDefault(part =>
                part.Path.TakeWhile(outer => outer is not { IsDotted: true, IsPrinted: true }).All(outer => outer.IsPrinted)
            );

    /// <summary>The outline may hang the by-laws under the last article of the constitution, or a part "VI" under the list item before it.</summary>
    public NumberedDivision? Rehung(NumberedDivision? division)
    {
        if (division is null || _earlier.Contains(division))
            return null;
        if (_rehung.TryGetValue(division, out var known))
            return known;
        var isPart = division is { Word: "", Style: NumeralStyle.UpperRoman, Parent: { Word: "", Style: NumeralStyle.Decimal } };
        return _rehung[division] = division.Within(isPart ? null : Rehung(division.Parent));
    }

    /// <summary>"Section 1" alone will not do if there are several. A heading or its first words then tell it from the others.</summary>
    public string Cite(ImportedSentence sentence, NumberedDivision? division)
    {
        if (division is null)
            return PrintedNumbers.Cite(sentence, division) + Under(sentence);
        var citation = division.Citation;
        var outermost = division.Path.Last();
        var rivals = (outermost.Word.Length > 0 ? _byLabel[outermost.Label] : _byCitation[outermost.Citation]).ToList();
        var isRepeated = _byCitation[division.Citation].Count() > 1;
        if (!isRepeated && ((rivals.Count == 1 && StandsAlone(outermost)) || division.Path.Any(d => d.IsDotted)))
            return WithoutCover(PrintedNumbers.Cite(sentence, division), sentence);
        if (rivals.Count > 1 && HeadingOf(outermost) is { } heading && rivals.Count(rival => HeadingOf(rival) == heading) == 1)
            return heading == division.Heading ? $"{citation} ({heading})" : $"{citation} under “{heading}”";
        return division.Heading.Length > 0 && _byCitation[division.Citation].Count(d => d.Heading == division.Heading) == 1
            ? $"{citation} ({division.Heading})"
            : $"{citation} (which begins “{QuantityWording.Opening(_firstOf[division].Text)}”)";
    }

    // Where the sections start again in each part, "Section 4" is the only one by chance. An item "(2)" is always one of something.
    private bool StandsAlone(NumberedDivision outermost) =>
        outermost.Word.Length > 0 ? !_restarting.Contains(outermost.Word) : outermost.Mark == '.';

    // Directors and officers may each have a section "Removal".
    private string Under(ImportedSentence sentence) =>
        sentence.Clause.Headings is [.., var above, var own] && _aboveHeading[own].Count() > 1 ? $" under “{above}”" : "";

    private static string WithoutCover(string citation, ImportedSentence sentence) =>
        sentence.Clause.Headings is [.., [_, ..] heading]
            ? citation.Replace(heading, BeforeNumber.Replace(heading, ""), StringComparison.Ordinal)
            : citation;

    // Sections are known by the heading above them, and other parts by their own.
    private string? HeadingOf(NumberedDivision outermost)
    {
        var first = _firstOf[outermost].Clause;
        var above = first
            .Headings.Except([.. Own(first.Division)!.Path.Select(d => d.Heading), _title])
            .Select(h => BeforeNumber.Replace(h, ""))
            .LastOrDefault(h => h.Length > 1);
        // A single letter is an ornament.
        var own = outermost.Heading.Length > 1 ? outermost.Heading : null;
        return outermost.Word is "" or "article" ? own ?? above : above ?? own;
    }

    // A new clause goes at the end of its list, so that no other number changes. An article takes it in as a paragraph.
    // It never joins a list that completes a sentence, or the parts of one section.
    private string NewClause(ImportedSentence sentence, NumberedDivision? division, GoverningDocument instrument)
    {
        var path = division?.Path.SkipWhile(_items.Contains).ToList() ?? [];
        var section = path.FindLast(d => d is { IsDotted: true, Value: > 0 })
            ?? path.Find(PrintedNumbers.IsCitable)
            ?? path.Find(d => d.Heading.Length > 0)
            ?? path.LastOrDefault();
        if (
            section
            is { IsDotted: false, Word: "article" }
                or { IsDotted: true, Value: 0 }
                or { IsDotted: false, Word: "", Heading: [_, ..] }
                or { Parent: null, IsDotted: false, Heading: [_, ..] }
        )
            return $"a new paragraph at the end of {Cite(sentence, section)}";
        if (
            section is { Mark: '.' }
            && (PrintedNumbers.IsCitable(section) || sentence.Number.StartsWith(section.Numeral, StringComparison.Ordinal))
        )
        {
            var kind = section.Word.Length > 1 ? section.Word : "clause";
            var last = _lastOfList[section];
            // A number such as "4.6" that stands twice was misread in one place, and its list may be part of another clause.
            if (!last.IsDotted || _byCitation[last.Citation].Count() == 1)
                return $"a new {kind} after {Cite(_firstOf[last], last)}, numbered in sequence";
        }
        return sentence.Clause.Headings is [.., var heading] && heading != _title
            ? $"a new paragraph at the end of the section “{BeforeNumber.Replace(heading, "")}”{Under(sentence)}"
            : instrument.NewClause;
    }
}
