namespace Apparat.Studies;

/// <summary>An essay, marked sentence by sentence.</summary>
/// <param name="Paragraphs">Its sentences.</param>
/// <param name="NextSteps">At most three things to do next.</param>
public sealed record MarkedEssay(ImmutableArray<ImmutableArray<MarkedSentence>> Paragraphs, ImmutableArray<string> NextSteps)
{
    internal const string DifferingHeading = "Dates and numbers to check";

    /// <summary>What to know of how the file and the reply were read.</summary>
    public ImmutableArray<string> Notices { get; init; } = [];

    /// <summary>Whether the marks and steps come from the reply of a language model.</summary>
    public bool IsReadByModel { get; init; }

    /// <summary>The sentences of all paragraphs.</summary>
    public IEnumerable<MarkedSentence> Sentences => Paragraphs.SelectMany(p => p);

    /// <summary>Who read it, and how many sentences have each sign.</summary>
    public string Summary
    {
        get
        {
            var (open, all) = (Sentences.Count(s => s.Sign.Length == 0), Writing.Count(Sentences.Count(), "sentence"));
            string[] parts = IsReadByModel
                ?
                [
                    "Read by a language model, which can misread.",
                    open == 0
                        ? $"It marked {all}."
                        : $"It left {open} of {all} without a mark. A sentence without a mark may be right or wrong.",
                    Tally,
                ]
                : [$"Apparat read {all}. It shows facts from its record, and does not judge whether a sentence is right."];
            return string.Join(' ', parts.Append(OtherFigures).Append(ToCompare).Where(part => part.Length > 0));
        }
    }

    /// <summary>The sentences with another date or number than the record.</summary>
    internal IEnumerable<MarkedSentence> Differing => Sentences.Where(s => !s.Differences.IsEmpty);

    internal ImmutableArray<CauseTreatmentInEssay> Causes { get; init; } = [];

    private string OtherFigures =>
        Differing.Count() is > 0 and var count ? $"Please check a date or number in {Writing.Count(count, "sentence")} (?)." : "";

    private string ToCompare =>
        Sentences.Count(s => s is { Sign: "", ToCompare.IsEmpty: false }) is > 0 and var count
            ? $"Beside {Writing.Count(count, "sentence")} stands the closest fact ({SentenceNote.CompareSign}), for you to compare: it may agree or not."
            : "";

    // A count of no errors would read as an all-clear, so only signs that occur are counted.
    private string Tally
    {
        get
        {
            (int Count, string Words)[] signs =
            [
                (Count(SentenceMark.Contradicted), "wrong (✗)"),
                (Count(SentenceMark.Contested), "disputed (≠)"),
                (Sentences.Count(s => s.IsDoubted), "to look up (?)"),
                (Count(SentenceMark.Supported), "in line with the record (✓)"),
            ];
            var counts = signs.Where(sign => sign.Count > 0).Select(sign => $"{sign.Count} {sign.Words}").ToList();
            return counts is [] ? "" : $"Marks: {string.Join(", ", counts)}.";
        }
    }

    /// <summary>How many sentences have a verdict.</summary>
    public int Count(SentenceMark mark) => Sentences.Count(s => s.Mark == mark);

    internal static string Word(SentenceMark mark) => mark.ToString().ToLowerInvariant();
}
