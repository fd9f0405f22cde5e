namespace Apparat.Sentences;

/// <summary>Reads the sentences of by-laws.</summary>
internal sealed class ByLawReader
{
    /// <summary>The most readings that are offered for one sentence.</summary>
    public const int MostCandidates = 3;

    private static readonly HashSet<string> MainPowers = WordScanner.Set(
        "elect elected election electing appoint appointed chosen amend "
            + "amended amendment adoption consist add coopt exofficio convene convened"
    );

    private readonly BodyDirectory _who;

    /// <summary>A reader for single sentences about bodies that are already known.</summary>
    public ByLawReader(IReadOnlyList<Body> bodies) => _who = BodyDirectory.Of(bodies);

    /// <summary>Reads a sentence that has no headings and no neighbours. Its rules include what it says of seats, terms and meetings.</summary>
    public SentenceReading Read(string sentence)
    {
        var (reading, rules, _) = Read(sentence, ParsedText.Of(sentence).Tokens, new ReadingContext(_who) { IsAlone = true });
        var described = reading.Describes.IsEmpty ? [] : _who.All.FindAll(b => reading.Describes.Contains(b.Name));
        reading = reading with { Rules = [.. DraftRule.Write(rules), .. described.SelectMany(b => b.Declarations())] };
        described.ForEach(body => body.ForgetFacts());
        return reading;
    }

    /// <summary>Finds the bodies of a document and reads each of its sentences.</summary>
    public static DocumentReading Read(IReadOnlyList<SourceSentence> sentences, CancellationToken cancel = default) =>
        Read(sentences, trace: null, cancel);

    /// <summary>Reads a document, and gives the wordings that were found in each sentence, by its index.</summary>
    internal static ILookup<int, FoundWording> Trace(IReadOnlyList<SourceSentence> sentences, CancellationToken cancel)
    {
        // Copies of the texts are parsed afresh, so that the trace sees their set phrases too.
        sentences = [.. sentences.Select(sentence => sentence with { Text = new(sentence.Text) })];
        using var trace = new WordingTrace(sentences);
        Read(sentences, trace, cancel);
        return trace.Found;
    }

    private static DocumentReading Read(IReadOnlyList<SourceSentence> sentences, WordingTrace? trace, CancellationToken cancel)
    {
        var outline = new TokenizedSentences(sentences, cancel);
        var who = BodyNameResolver.Of([
            .. outline.Tokens.Where(t => t.Length <= TokenizedSentences.MostTokens),
            .. Enumerable.Range(0, outline.Count).SelectMany(outline.ItemHeadings),
        ]);
        who.Officers = OfficerFinder.In(outline, who);
        trace?.IsPaused = true;
        var (context, book) = (new ReadingContext(who, Preview(sentences, outline, who, cancel)), new RuleMerger());
        trace?.IsPaused = false;
        SpecialResolutionFinder.Define(outline, context);

        var readings = new List<SentenceReading>(sentences.Count);
        var attributes = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var (index, sentence) in sentences.Index())
        {
            cancel.ThrowIfCancellationRequested();
            trace?.Sentence = null;
            context.Enter(sentence.Headings);
            trace?.Sentence = index;
            var (reading, rules, offered) = Read(sentence.Text, outline.Whole(index), context);
            var first = rules.Select(rule => book.Add(index, rule)).Append(index).Min();
            readings.Add(reading with { AddsTo = first < index ? first : null });
            attributes.UnionWith(rules.Concat(offered).Select(r => r.Attribute).OfType<string>());
        }

        var whole = book.Entries.ToLookup(e => e.Sentence, e => BodyPartSplitter.InPart(e.Rule));
        return new(
            [.. who.All.Where(b => b.HasRole).Select(b => b.ToBody(b == who.Governing))],
            [.. attributes],
            [.. readings.Select((reading, index) => reading with { Rules = DraftRule.Write(whole[index]) })]
        )
        {
            Tokens = outline.AsWritten,
        };
    }

    // "Elections are secret" may come before the sentence that says who elects, so the main powers are looked up first.
    private static ReadingContext Preview(
        IReadOnlyList<SourceSentence> sentences,
        TokenizedSentences outline,
        BodyDirectory who,
        CancellationToken cancel
    )
    {
        var (context, rules) = (new ReadingContext(who), new List<DraftRule>());
        foreach (var (index, sentence) in sentences.Index())
        {
            cancel.ThrowIfCancellationRequested();
            context.Enter(sentence.Headings);
            if (outline.Whole(index) is { Length: <= TokenizedSentences.MostTokens } words && words.Has(MainPowers))
            {
                var notes = SentenceParser.Read(sentence.Text, words, context);
                rules.AddRange(notes.Rules.Concat(notes.Offered.Where(r => r.Seats is not null)));
            }
        }
        BodyPartSplitter.Split(rules, who);
        foreach (var body in who.All.Where(b => b.PartOf is null))
            body.ForgetFacts();
        return context;
    }

    private static (SentenceReading Reading, DraftRule[] Rules, DraftRule[] Offered) Read(
        string text,
        Token[] words,
        ReadingContext context
    )
    {
        if (words.Length > TokenizedSentences.MostTokens)
            return (new(SentenceStatus.Open), [], []);
        var notes = SentenceParser.Read(text, words, context);
        var rules = RuleMerger.Merged(notes.Rules);
        var readings = DraftRule.Write(rules.Select(r => r.Canonical));
        foreach (var body in rules.Concat(notes.Offered).SelectMany(r => r.Bodies).Concat(notes.Described))
            body.HasRole = true;
        var status =
            notes.IsRead ? SentenceStatus.Read
            : notes.Offered.Count > 0 || notes.Statements.Exists(RuleGuesser.MayBeAboutPower) ? SentenceStatus.Open
            : SentenceStatus.Aside;
        var reading = new SentenceReading(status)
        {
            Readings = readings,
            Describes = [.. notes.Described.Distinct().Select(b => b.Name)],
            Candidates = [.. DraftRule.Write(notes.Offered.Select(r => r.Canonical)).Except(readings).Take(MostCandidates)],
            LeftOut =
                notes.IsRead ? notes.LeftOut(everyWord: context.IsAlone)
                : notes.Offered.Count > 0 ? notes.Conditions()
                : [],
        };
        return (reading, rules, [.. notes.Offered]);
    }
}
