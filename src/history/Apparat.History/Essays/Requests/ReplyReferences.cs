namespace Apparat.History;

/// <summary>
/// What the numbers of a reply stand for in today's essay and record. It is saved with the reply, so that a mark holds for as long as
/// its sentence and its row do.
/// </summary>
internal sealed class ReplyReferences
{
    private const string SentencesKey = "sentences|";
    private const int CodeLength = 12;

    private static readonly HashSet<string> ReferringBack = WordScanner.Set(
        "he she they him them his her their it this that there then later earlier next following same afterwards"
    );

    private readonly EssayRequest _request;
    private readonly List<string> _sentencesThen;
    private readonly Dictionary<string, int> _sentencesNow;
    private readonly Dictionary<int, (CitedRow Then, RecordRow? Now)> _rows;

    private ReplyReferences(EssayRequest request, EssayReply reply, IEnumerable<CitedRow> rows, List<string>? sentences = null)
    {
        var (now, cited) = (CodesOf(request.Sentences), reply.Marks.Select(m => m.Row).Concat(reply.Steps.Select(s => s.Row)).ToHashSet());
        (_request, _sentencesThen) = (request, sentences ?? now);
        _sentencesNow = now.Index().ToDictionary(code => code.Item, code => code.Index + 1, StringComparer.Ordinal);
        _rows = rows.Where(row => cited.Contains(row.Number))
            .DistinctBy(row => row.Number)
            .ToDictionary(row => row.Number, row => (row, row.FindIn(request.Rows)));
        IsSameEssay = _sentencesThen.SequenceEqual(now, StringComparer.Ordinal);
        SentencesRead = [.. _sentencesThen.Where(_sentencesNow.ContainsKey).Select(code => _sentencesNow[code])];
    }

    public bool IsSameEssay { get; }

    /// <summary>Today's numbers of the sentences that the model saw.</summary>
    public HashSet<int> SentencesRead { get; }

    /// <summary>The lines to save below the reply.</summary>
    public IEnumerable<string> Lines => _rows.Values.Select(row => row.Then.Line).Prepend(SentencesKey + string.Join(' ', _sentencesThen));

    public static bool IsOwnLine(string line) => line.StartsWith(SentencesKey, StringComparison.Ordinal) || CitedRow.Read(line) is not null;

    /// <summary>By the saved lines, or else by the reply's code. Null if the reply is for another essay or an unknown record.</summary>
    public static ReplyReferences? Of(EssayRequest request, EssayReply reply, IEnumerable<string> savedLines)
    {
        var lines = savedLines.ToList();
        if (lines.Find(line => line.StartsWith(SentencesKey, StringComparison.Ordinal)) is { } codes)
        {
            var saved = new ReplyReferences(
                request,
                reply,
                lines.Select(CitedRow.Read).OfType<CitedRow>(),
                [.. codes[SentencesKey.Length..].Trim().Split(' ')]
            );
            return saved.SentencesRead.Count > 0 ? saved : null;
        }
        return request.RowsFor(reply.Code ?? request.Code) is { } rows ? new(request, reply, rows) : null;
    }

    /// <summary>Today's number of a sentence; 0 if it has changed or never was there.</summary>
    public int NumberNow(int sentence) => _sentencesNow.GetValueOrDefault(_sentencesThen.ElementAtOrDefault(sentence - 1) ?? "");

    public string? SentenceAt(int number) => _request.Sentences.ElementAtOrDefault(NumberNow(number) - 1);

    public CitedRow? RowThen(int number) => _rows.GetValueOrDefault(number).Then;

    public RecordRow? RowNow(int number) => _rows.GetValueOrDefault(number).Now;

    /// <summary>Why a line no longer holds; null if it does. A corrected date matters only to a sentence whose own dates it concerns.</summary>
    public string? ChangeOf(int sentence, int row)
    {
        if (SentenceAt(sentence) is not { } text)
            return sentence > 0 && sentence <= _sentencesThen.Count ? "a sentence that has changed" : null;
        var hasChanged =
            RowThen(row) is { } then
            && (RowNow(row) is not { } now || TimePhraseReader.DatesIn(text).Any(days => then.DiffersOn(days, now)));
        return hasChanged ? "a row that has changed" : null;
    }

    // A sentence with "he" or "then" changes with the one before it, and any sentence with the dated heading above it.
    // Repeats of a sentence are counted, so that each keeps its own mark.
    private static List<string> CodesOf(IEnumerable<string> sentences)
    {
        var (codes, repeats) = (new List<string>(), new Dictionary<string, int>(StringComparer.Ordinal));
        var heading = "";
        foreach (var sentence in sentences)
        {
            var before = WordScanner.Words(sentence).Any(ReferringBack.Contains) ? codes.LastOrDefault() : "";
            var meant = $"{heading}|{before}|{sentence}";
            if (!sentence.EndsWith('.') && TimePhraseReader.DatesIn(sentence).Any())
                heading = sentence;
            repeats[meant] = repeats.GetValueOrDefault(meant) + 1;
            codes.Add(Fingerprint.Of(FormattableString.Invariant($"{repeats[meant]} {meant}")).ToString()[..CodeLength]);
        }
        return codes;
    }
}
