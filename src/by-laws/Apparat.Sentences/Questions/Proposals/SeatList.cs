namespace Apparat.Sentences;

/// <summary>The seats that a list names, as in "the officers, the Past President and up to six others".</summary>
internal sealed class SeatList
{
    private const int LongestList = 40;

    private readonly DocumentTerms? _document;

    private SeatList(SentenceTerms passage, DocumentTerms? document)
    {
        _document = document;
        var opening =
            Array.FindIndex(passage.Own, t => t.Word == ":") is >= 0 and var colon && colon + 1 < passage.Own.Length
                ? colon
                : Array.FindIndex(passage.Own, t => t.Word is "consist" or "includ" or "be" or "hav" or "have");
        opening = passage.Own.Within(0, opening).Count(t => t.IsOffice) > 2 ? -1 : opening;
        if (passage.Items.Count > 1)
        {
            FeatureNames.Add("items");
            AddItems(passage);
        }
        else
            AddPhrases(passage.Own[(opening + 1)..]);
        // "The officers: a Chair and a Treasurer" are not to be counted twice.
        if (FeatureNames.Contains("officers") && !FeatureNames.Contains(ReaderTerm.Chair))
            AddOfficers();
    }

    public int Entries { get; private set; }
    public int Least { get; private set; }

    /// <summary>Null if the list is open.</summary>
    public int? Most { get; private set; } = 0;

    /// <summary>What was met while counting.</summary>
    public HashSet<string> FeatureNames { get; } = [];

    public static SeatList Of(SentenceTerms passage, DocumentTerms document) => new(passage, document);

    private void AddItems(SentenceTerms leadIn)
    {
        foreach (var item in leadIn.Items.Take(LongestList))
        {
            var end = Array.FindIndex(item.Own, t => t.Word is "shall" or "may" or "who" or "be" or ":");
            var head = end < 0 ? item.Own : item.Own[..end];
            if (item.Items.Count > 1 && !head.Any(t => t.IsOffice))
                AddItems(item);
            else if (head.Count(t => t.IsOffice) > 1 && head.Has(","))
                AddPhrases(head);
            else
                Add(item.Own, isItem: true);
        }
    }

    private void AddPhrases(ReaderTerm[] terms)
    {
        var start = 0;
        for (var at = 0; at <= terms.Length; at++)
        {
            // In "six officers, namely ..." and "one of whom ...", what follows describes seats that are counted already.
            if (terms.At(at) == "namely" || (terms.At(at + 1) == "of" && terms.At(at + 2) is "whom" or "them"))
            {
                Add(terms[start..at], isItem: false);
                return;
            }
            var isRange = terms.At(at - 1) == ReaderTerm.Number && (terms.At(at + 1) is "atmost" || terms.At(at - 2) == "between");
            if (at < terms.Length && (isRange || terms[at].Word is not ("," or ";" or "and" or "plus" or "together")))
                continue;
            Add(terms[start..at], isItem: false);
            start = at + 1;
        }
    }

    private void Add(ReaderTerm[] entry, bool isItem)
    {
        var head = entry.Within(0, 6);
        var figures = entry.Within(0, 8).PlacesOf(t => t is { Word: ReaderTerm.Number, Value: < 60 }).ToList();
        if (entry.Length == 0 || entry.At(0) is "who" or "which" or "each" or "all" or "if" or "shall" or "may" or "to" or "in" or "as")
            return;
        if (entry.Has("nonvot"))
            FeatureNames.Add("without a vote");
        else if (figures is [< 5 and var first, ..] && !entry[..first].Any(t => t.IsOffice))
            AddFigures(entry, figures);
        else if (head.Has("other", "additional") && !head.Any(t => t.Word == ReaderTerm.Chair))
        {
            FeatureNames.Add("open");
            Most = null;
        }
        else if (head.Has(ReaderTerm.Officers) && !head.Any(t => t.IsOffice))
            FeatureNames.Add("officers");
        else if (
            head.Any(t => t.IsOffice || t.Word is ReaderTerm.Director or ReaderTerm.Officer)
            || (isItem ? !head.Has("shall", "may") : entry.Length < 4)
        )
        {
            FeatureNames.Add(
                head.Any(t => t.IsOffice) ? head.First(t => t.IsOffice).Word
                : head.Has(ReaderTerm.Members, ReaderTerm.Directors) ? "uncounted people"
                : "unknown office"
            );
            Count(1, 1);
        }
        else
            FeatureNames.Add("passed over");
    }

    private void AddFigures(ReaderTerm[] entry, List<int> figures)
    {
        var (first, before) = (entry[figures[0]].Value, entry.At(figures[0] - 1));
        FeatureNames.Add($"figure after {(before is "atmost" or "atleast" ? before : "")}");
        if (figures is [var low, var high, ..] && high - low <= 4 && entry[high].Value > first)
            Count(first, entry[high].Value);
        else if (before is "atmost" or "upto")
            Count(0, first);
        else
            Count(first, before == "atleast" || entry.At(figures[0] + 2) is "mor" or "more" ? null : first);
    }

    private void AddOfficers()
    {
        var officers = _document
            ?.Passages.Where(p =>
                p.Own.Within(0, 8).Has(ReaderTerm.Officers)
                && p.Own.Concat(p.Items.SelectMany(i => i.Own.Take(4))).Count(t => t.IsOffice) > 2
            )
            .Select(p => new SeatList(p, document: null))
            .FirstOrDefault(list => list.Entries > 2);
        FeatureNames.Add($"officers counted {officers is not null}");
        if (officers is not null)
            Count(officers.Least, officers.Most ?? officers.Least);
        else if (
            _document
                ?.Passages.Where(p => p.LastHeading is { Length: < 5 } heading && heading.Any(t => t.IsOffice))
                .DistinctBy(p => p.Section)
                .Count()
            is > 2
                and { } sections
        )
            Count(sections, sections);
    }

    private void Count(int least, int? most) => (Entries, Least, Most) = (Entries + 1, Least + least, Most + most);
}
