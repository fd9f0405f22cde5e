using System.Collections.Concurrent;

namespace Apparat.Readers;

/// <summary>A document and what Apparat read in it, before any choice of the user.</summary>
/// <param name="Document">Its clauses.</param>
/// <param name="Reading">Its bodies and readings.</param>
/// <param name="Sentences">Its sentences in order.</param>
/// <param name="ProposedLaw">The law that it points to, if any.</param>
/// <param name="Links">Who chooses whom in it.</param>
internal sealed record ImportedDocument(
    Document Document,
    DocumentReading Reading,
    ImmutableArray<ImportedSentence> Sentences,
    LawProposal? ProposedLaw,
    DocumentLinks Links
)
{
    private const int KeyLength = 16;
    private const double Likely = 0.9;

    private readonly ConcurrentDictionary<string, LearnedReading> _questions = new();

    private readonly ConcurrentDictionary<RoleNames, BodyScopes> _scopes = new();

    /// <summary>The learned reader's answers, with the names that it finds or with given ones. Each set of names is read once.</summary>
    internal LearnedReading ReadQuestions(RoleNames? names, CancellationToken cancel) =>
        _questions.GetOrAdd($"{names}", _ => QuestionReader.Read(Sources, Reading, names, cancel));

    /// <summary>Who is who, unless somebody has said so.</summary>
    internal RoleNames FindRoles(CancellationToken cancel) =>
        Links.Read(null, cancel).AssignRoles(ReadQuestions(null, cancel), isAllRead: !Links.FindUnread(cancel).DoubtsChoosers);

    /// <summary>Whether a name stands in it. "Officers" and the like may also be what Apparat calls a body that has none.</summary>
    internal bool HasName(string name) =>
        Reading.Bodies.Any(body => body.IsCalled(name))
        || Sentences.Any(s => s.Text.Contains(name, StringComparison.OrdinalIgnoreCase))
        || (HasBuiltInReading && AnswerRoles.Named.Any(role => ReadQuestions(null, CancellationToken.None).Names.Of(role) == name));

    /// <summary>Its bodies, and which of them each sentence is about.</summary>
    internal BodyScopes ReadBodies(RoleNames names, CancellationToken cancel) =>
        _scopes.GetOrAdd(names, _ =>
            new(
                new(Sources, Document.Title, Links.Read(names.Board, cancel), names, new(Reading.Bodies, names), cancel),
                [.. Sentences.Where(s => !s.Clause.IsNote)]
            )
        );

    /// <summary>
    /// Whether it has a rule or a heading on amendments, and somebody whom that is for. Standing orders may only set a quorum, a majority
    /// or a notice.
    /// </summary>
    internal bool HasRules(CancellationToken cancel) =>
        (!Reading.Bodies.IsEmpty && Reading.Sentences.Any(s => s.Status == SentenceStatus.Read || !s.Candidates.IsEmpty))
        || (
            ReadQuestions(null, cancel).Answers is [{ Question: HasMembers, Best.Answer.Text: "yes" }, .. var others]
            && (
                others.Any(other => other.Best is { Sentence: not null, Probability: >= Likely })
                || Sentences.Any(s => s.Clause.Headings.Any(heading => ByLawTopic.Amending.IsIn(heading)))
            )
        )
        || Sentences.Any(s => SetsFigure(s.Tokens))
        || (Links.Read(null, cancel).HasRules && Links.FindUnread(cancel) is { DoubtsChoosers: false } or { Involved: [_] });

    private static bool SetsFigure(Token[] words) =>
        words.Any(word => word.Period is not null) && words.Has("notice") && words.Has("meeting")
        || words.Has("member", "membership", "owner")
            && words.Any(word => word.Count is { } count && (words.Has("quorum") || (count.Amount.IsShare && words.Has("vote"))));

    /// <summary>The sentences that are rules, as the readers take them.</summary>
    internal List<SourceSentence> Sources => Links.Sentences;

    /// <summary>Where a sentence stands. Formats for code know only lines, so in a PDF the page stands for the line.</summary>
    public SourceSpan PlaceOf(ImportedSentence sentence) =>
        new(
            sentence.Clause.FileName is [_, ..] file ? file : Document.FileName,
            sentence.Place.Page > 0 ? sentence.Place.Page : sentence.Place.Line,
            1,
            1
        );

    /// <summary>False where the readings of its sentences come from a rulebook, or where nobody has read them yet.</summary>
    internal bool HasBuiltInReading { get; private init; } = true;

    /// <summary>The sentences of a document, as yet without any reading.</summary>
    /// <exception cref="DocumentException">It has more links than the readers take.</exception>
    internal static ImportedDocument Of(Document document)
    {
        if (LinkReader.HasTooManyLinks(document.Sentences.Select(sentence => sentence.Text)))
            throw new DocumentException(
                DocumentProblem.TooLarge,
                $"{document.FileName} says who chooses whom for more than {Writing.Count(LinkReader.MostLinks, "pair")} of bodies, which is more than Apparat follows. Describe many branches of one kind as one body."
            );
        var all = document.Clauses.SelectMany(clause => clause.Sentences.Select(sentence => (Clause: clause, Sentence: sentence))).ToList();
        var (rules, aside) = (all.FindAll(s => !s.Clause.IsNote), new SentenceReading(SentenceStatus.Aside));
        var sentences = all.Zip(Keys(all), (s, key) =>
            new ImportedSentence(key, s.Clause, s.Sentence, aside) { Heading = HeadingOf(s.Clause, document.Title) }
        );
        var headings = document.Clauses.SelectMany(c => c.Headings).Distinct();
        var law = Laws.Propose([
            .. headings.Prepend(document.Title).Select(ParsedText.Of),
            .. rules.Select(s => ParsedText.Join(s.Sentence.LeadIn?.Text, s.Sentence.Text)),
        ]);
        return new(document, new([], [], [.. rules.Select(_ => aside)]), [.. sentences], law, new(SourcesOf(rules)))
        {
            HasBuiltInReading = false,
        };
    }

    /// <summary>The document as the built-in reader takes it. This is the slow step.</summary>
    internal ImportedDocument WithBuiltInReading(CancellationToken cancel) =>
        HasBuiltInReading ? this : With(ByLawReader.Read(Sources, cancel)) with { HasBuiltInReading = true };

    /// <summary>Its sentences with some bodies, and no rule.</summary>
    internal ImportedDocument WithoutRules(ImmutableArray<Body> bodies) =>
        With(new(bodies, [], [.. Reading.Sentences.Select(_ => new SentenceReading(SentenceStatus.Aside))]));

    /// <summary>Its sentences with another reading.</summary>
    internal ImportedDocument With(DocumentReading reading)
    {
        var rules = Sentences.RemoveAll(s => s.Clause.IsNote);
        var read = rules
            .Zip(reading.Sentences, (s, own) => s with { Reading = own, AddsTo = own.AddsTo is { } first ? rules[first].Id : null })
            .ToDictionary(s => s.Id);
        return new(Document, reading, [.. Sentences.Select(s => read.GetValueOrDefault(s.Id, s))], ProposedLaw, Links)
        {
            HasBuiltInReading = false,
        };
    }

    // Neither the title of the whole document nor a date adds anything to the number of a clause.
    private static string HeadingOf(DocumentClause clause, string title)
    {
        var heading = clause.Headings.LastOrDefault(one => !ProseHeuristics.IsDateStamp(one));
        return clause.Number.Length == 0 ? heading ?? clause.Headings.LastOrDefault("")
            : heading is null || heading == title ? ""
            : heading;
    }

    private static List<SourceSentence> SourcesOf(List<(DocumentClause Clause, DocumentSentence Sentence)> rules)
    {
        var indices = rules.Index().ToDictionary(s => s.Item.Sentence.Id, s => s.Index);
        return rules.ConvertAll(s => new SourceSentence(
            ArrowNotation.InWords(s.Sentence.Text),
            [.. s.Clause.Headings],
            s.Sentence.LeadIn is { } leadIn ? indices[leadIn.Id] : null
        ));
    }

    // "They serve for two years" may stand in several places, with a different meaning in each.
    private static IEnumerable<string> Keys(List<(DocumentClause Clause, DocumentSentence Sentence)> all)
    {
        var keys = new Dictionary<string, string>();
        foreach (var (_, sentence) in all)
            keys[sentence.Id] = Digest($"{(sentence.LeadIn is { } leadIn ? keys[leadIn.Id] : "")} {sentence.Text}");
        var uses = keys.Values.CountBy(key => key).ToDictionary();
        foreach (var (clause, sentence) in all)
        {
            var key = keys[sentence.Id];
            if (uses[key] > 1)
            {
                var place = $"{key} {clause.Headings.LastOrDefault()}";
                key = Digest(FormattableString.Invariant($"{place} {uses[place] = uses.GetValueOrDefault(place) + 1}"));
            }
            yield return key;
        }
    }

    // Capitals, quotation marks and the punctuation at the end change with the format or with the next list item.
    internal static string Digest(string text) =>
        Fingerprint
            .Of(
                string.Concat(
                        text.TrimEnd('.', ';', ',').Where(c => char.IsLetterOrDigit(c) || c is '%' or '/' or '.' or ',' || char.IsNumber(c))
                    )
                    .ToUpperInvariant()
            )
            .ToString()[..KeyLength];

    /// <summary>Reads the document again, and gives the wordings that were found in each sentence, by its id.</summary>
    internal ILookup<string, FoundWording> Trace(CancellationToken cancel)
    {
        var rules = Sentences.Where(s => !s.Clause.IsNote).ToList();
        return ByLawReader
            .Trace(Sources, cancel)
            .SelectMany(sentence => sentence, (sentence, wording) => (rules[sentence.Key].Sentence.Id, Wording: wording))
            .ToLookup(found => found.Id, found => found.Wording);
    }
}

/// <summary>A sentence as far as is needed to find it in another version of its document.</summary>
/// <param name="Key">Made from its words, so that it stays the same when the sentence is moved or renumbered.</param>
/// <param name="Id">The id of its clause in the scenario.</param>
/// <param name="Text">Its own words.</param>
internal sealed record SentenceVersion(string Key, string Id, string Text);

/// <summary>A sentence of a document with its reading.</summary>
/// <param name="Key">See <see cref="SentenceVersion.Key"/>.</param>
/// <param name="Clause">The paragraph it stands in.</param>
/// <param name="Sentence">Its words, place and lead-in.</param>
/// <param name="Reading">What Apparat read in it.</param>
internal sealed record ImportedSentence(string Key, DocumentClause Clause, DocumentSentence Sentence, SentenceReading Reading)
{
    /// <summary>The id of its clause in the scenario.</summary>
    public string Id => Sentence.Id;

    /// <summary>Its own words.</summary>
    public string Text => Sentence.Text;

    /// <summary>What to keep of it in order to compare the next version.</summary>
    public SentenceVersion Version => new(Key, Id, Text);

    /// <summary>The number of its clause as the document cites it; empty if it has none.</summary>
    public string Number => Clause.Number;

    /// <summary>The nearest heading above it; empty if there is none.</summary>
    public string Heading { get; init; } = "";

    /// <summary>Where it begins.</summary>
    public DocumentPlace Place => Sentence.Place;

    /// <summary>The id of the earlier sentence whose rule it repeats or adds to.</summary>
    public string? AddsTo { get; init; }

    /// <summary>Its own words as the readers take them.</summary>
    internal ParsedText Parsed => ParsedText.Of(Text);

    /// <summary>Its words, after those that open its list.</summary>
    internal ParsedText WithLeadIn => ParsedText.Join(Sentence.LeadIn?.Text, Text);

    internal Token[] Tokens => Parsed.Tokens;
}
