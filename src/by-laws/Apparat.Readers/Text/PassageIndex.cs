using System.Text;

namespace Apparat.Readers;

/// <summary>The sentences of a document that are rules, to be quoted and to be found by a quotation.</summary>
internal sealed class PassageIndex
{
    private const string Gap = " … ";
    private const int MostShown = 3;
    private const int MostItems = 12;
    private const int MostWords = 120;
    private const int FewestLetters = 12;
    private const int MarkLength = 6;

    private readonly string _title;
    private readonly IReadOnlyList<string> _runningHeads;
    private readonly ImportedSentence[] _sentences;
    private readonly Dictionary<string, int> _byId;
    private readonly ILookup<string?, ImportedSentence> _items;
    private readonly Passage?[] _passages;
    private readonly int[] _clauses;
    private readonly Lazy<string[]> _marks;
    private readonly Lazy<(string Text, int[] Starts)> _letters;

    public PassageIndex(ImportedDocument document)
    {
        _runningHeads = document.Document.RunningHeads;
        _sentences = [.. document.Sentences.Where(s => !s.Clause.IsNote)];
        _title = document.Document.Title;
        _byId = _sentences.Index().ToDictionary(s => s.Item.Id, s => s.Index);
        _items = _sentences.ToLookup(s => s.Sentence.LeadIn?.Id);
        _passages = new Passage[_sentences.Length];
        _clauses = ClauseStarts();
        _marks = new(() => Array.ConvertAll(_sentences, s => MarkOf(ImportedDocument.Digest($"{s.Sentence.LeadIn?.Text} {s.Text}"))));
        _letters = new(AllLetters);
        IsEnglish = document.Document.LanguageProblem is null;
    }

    public bool IsEnglish { get; }

    /// <summary>The index of a sentence that the readers use.</summary>
    public int IndexOf(string id) => _byId[id];

    /// <summary>By the index that the readers use.</summary>
    public Passage this[int index] => _passages[index] ??= Quote(index);

    /// <summary>The first three that show something new.</summary>
    public static ImmutableArray<Passage> FirstApart(IEnumerable<Passage> all)
    {
        var shown = new List<Passage>();
        foreach (var passage in all.TakeWhile(_ => shown.Count < MostShown))
        {
            if (
                !shown.Exists(earlier => passage.Quote.Split(Gap).All(words => earlier.InContext.Contains(words, StringComparison.Ordinal)))
            )
                shown.Add(passage);
        }
        return [.. shown];
    }

    /// <summary>Enough of a key to tell a sentence from the others of its document.</summary>
    public static string MarkOf(string key) => key[..MarkLength];

    /// <summary>The sentences that have a wording. </summary>
    public IEnumerable<Passage> With(Func<Token[], bool> wording) =>
        _sentences.Index().Where(s => wording(s.Item.Tokens)).Select(s => this[s.Index]);

    public ImmutableArray<Passage> Of(IEnumerable<Excerpt> cited) => [.. cited.Select(one => WithId(one.Id)).OfType<Passage>()];

    public Passage? WithId(string id) => _byId.TryGetValue(id, out var index) ? this[index] : null;

    public bool AreInOneClause(Passage one, Passage other) => _clauses[_byId[one.Id]] == _clauses[_byId[other.Id]];

    /// <summary>The sentence before one, in any clause; null for the first.</summary>
    public Passage? Before(Passage passage) => _byId[passage.Id] is > 0 and var own ? this[own - 1] : null;

    /// <summary>The sentence after one, in any clause; null for the last.</summary>
    public Passage? After(Passage passage) => _byId[passage.Id] + 1 is var next && next < _sentences.Length ? this[next] : null;

    /// <summary>The sentence so many places after one, or before it; null if that is in another clause.</summary>
    public Passage? Beside(Passage passage, int offset)
    {
        var (own, other) = (_byId[passage.Id], _byId[passage.Id] + offset);
        return other >= 0 && other < _clauses.Length && _clauses[other] == _clauses[own] ? this[other] : null;
    }

    /// <summary>The sentences of the section that a cited one stands in. Of a very long section, those nearest to it.</summary>
    public IEnumerable<Passage> SectionOf(Excerpt cited)
    {
        var own = _byId[cited.Id];
        var near = Enumerable
            .Range(own - (MostItems / 3), MostItems)
            .Where(at => at >= 0 && at < _sentences.Length)
            .Where(IsInSection)
            .ToList();

        // A sentence that opens a list is quoted with its items.
        return near.Where(at => _sentences[at].Sentence.LeadIn is not { } leadIn || !near.Contains(_byId[leadIn.Id]))
            .Select(at => this[at]);

        bool IsInSection(int at) =>
            _clauses[at] == _clauses[own] || (_sentences[at].Heading is [_, ..] heading && heading == _sentences[own].Heading);
    }

    /// <summary>A mark of the words of a sentence, wherever and however often they stand.</summary>
    public string MarkOf(Passage passage) => _marks.Value[_byId[passage.Id]];

    /// <summary>The marks of all sentences, by the index that the readers use.</summary>
    public ImmutableArray<string> Marks => [.. _marks.Value];

    /// <summary>All sentences with their headings and signs, as a file of answers keeps them. Each is a <see cref="SentenceHash"/>.</summary>
    public ImmutableArray<string> Version =>
        field.IsDefault
            ? field = [
                .. _sentences.Zip(_marks.Value, (s, words) => $"{SentenceHash.Of(words, s.Heading == _title ? "" : s.Heading, s.Text)}"),
            ]
            : field;

    /// <summary>The marks of the headings, the running heads and the parts of the title. Another format may give one as a sentence.</summary>
    public HashSet<string> MarksOfHeadings =>
        field ??= [
            .. _sentences
                .SelectMany(s => s.Clause.Headings)
                .Union(PartsOfTitle())
                .Union(_runningHeads)
                .Select(text => MarkOf(ImportedDocument.Digest(text))),
        ];

    /// <summary>Whether the same words also stand in another place.</summary>
    public bool IsRepeated(Passage passage) => _marks.Value.Count(MarkOf(passage).Equals) > 1;

    /// <summary>The marks of all sentences in the clause of a passage.</summary>
    public IEnumerable<string> MarksOfClause(Passage passage) =>
        _marks.Value.Where((_, index) => _clauses[index] == _clauses[_byId[passage.Id]]);

    /// <summary>The marks of its clause, and of the clauses on either side for as long as all their sentences are known.</summary>
    public IEnumerable<string> MarksAround(Passage passage, Func<string, bool> isKnown)
    {
        var clauses = _marks.Value.Index().GroupBy(mark => _clauses[mark.Index], mark => mark.Item).ToList();
        var at = clauses.FindIndex(clause => clause.Key == _clauses[_byId[passage.Id]]);
        return new[] { clauses.Take(at).Reverse(), clauses.Skip(at + 1) }
            .SelectMany(side => side.TakeWhile(clause => clause.All(isKnown)))
            .Prepend(clauses[at])
            .SelectMany(clause => clause);
    }

    /// <summary>
    /// The sentences that a quotation is from, in each place where it stands. Only letters and digits are compared, and "…" marks a gap
    /// within one clause. The number of the clause may have been copied with it.
    /// </summary>
    public IEnumerable<ImmutableArray<Passage>> Find(string quotation) =>
        Places(quotation).Any() || quotation.Trim().Split(' ', 2) is not [var number, var words] || !IsNumber(number)
            ? Places(quotation)
            : Places(words);

    private IEnumerable<string> PartsOfTitle()
    {
        string[] words = [.. _title.Split(' ').Take(MostWords)];
        return words.SelectMany((_, at) => new[] { words[..(at + 1)], words[at..] }).Select(part => string.Join(' ', part));
    }

    private Passage Quote(int index)
    {
        var sentence = _sentences[index];
        string[] texts = [.. _items[sentence.Id].Take(MostItems).Prepend(sentence).Select(item => item.Text)];
        texts = sentence.Sentence.LeadIn is { } leadIn ? [leadIn.Text, .. texts] : texts;
        var citation = SentenceCitation.Of(sentence.Id, sentence.Number, sentence.Heading, sentence.Place.Page);
        var quote = string.Join(Gap, texts);
        var headings = sentence.Clause.Headings.Where(heading =>
            heading != _title && !citation.Contains(heading, StringComparison.Ordinal)
        );
        return new(sentence.Key, sentence.Id, citation, quote)
        {
            Heading = string.Join(", ", headings.TakeLast(2)),
            InContext = InContext(index, quote),
            Words = ParsedText.Join(texts),
        };
    }

    private static bool IsNumber(string word) =>
        word.EndsWith(')') || (word.Contains('.', StringComparison.Ordinal) && char.IsDigit(word[0]));

    private IEnumerable<ImmutableArray<Passage>> Places(string quotation)
    {
        var parts = quotation.Replace("...", "…", StringComparison.Ordinal).Split('…').Select(Letters).Where(p => p.Length > 0).ToArray();
        // A few letters could be anywhere, so they count only as a whole sentence: "No proxies."
        if (parts.Sum(p => p.Length) < FewestLetters)
        {
            foreach (var (index, _) in _sentences.Index().Where(s => parts is [var all] && Letters(s.Item.Text) == all))
                yield return [this[index]];
            yield break;
        }
        var (text, starts) = _letters.Value;
        for (var first = Next(parts[0], 0); first >= 0; first = Next(parts[0], first + 1))
        {
            var (at, found) = (first, new List<int>());
            foreach (var part in parts)
            {
                if ((at = Next(part, at)) < 0)
                    yield break;
                found.AddRange(Enumerable.Range(SentenceAt(at), SentenceAt(at + part.Length - 1) - SentenceAt(at) + 1));
                at += part.Length;
            }
            if (parts.Length > 1 && _clauses[found[0]] != _clauses[found[^1]])
                continue;
            var passages = found.Distinct().Select(index => this[index]).ToList();
            // A quotation of a list is that of one passage: its lead-in or one of its items.
            yield return passages.Find(p => Letters(p.Quote) == string.Concat(parts)) is { } whole ? [whole] : [.. passages];
        }

        int Next(string part, int from) => text.IndexOf(part, from, StringComparison.Ordinal);

        int SentenceAt(int letter) => Array.FindLastIndex(starts, start => start <= letter);
    }

    // For each sentence, the first of its clause: a paragraph with its lists, and the further paragraphs under the same number.
    private int[] ClauseStarts()
    {
        var starts = new int[_sentences.Length];
        for (var at = 1; at < starts.Length; at++)
        {
            var (sentence, first) = (_sentences[at], _sentences[starts[at - 1]]);
            var goesOn =
                ReferenceEquals(sentence.Clause, _sentences[at - 1].Clause)
                || (sentence.Number.Length > 0 && (sentence.Number, sentence.Heading) == (first.Number, first.Heading));
            if (sentence.Sentence.LeadIn is { } leadIn && _byId.TryGetValue(leadIn.Id, out var opening))
                starts[at] = starts[opening];
            else
                starts[at] = goesOn ? starts[at - 1] : at;
        }
        return starts;
    }

    // The clause grows by one sentence at a time, first forwards and then backwards. A sentence that opens a list has its items already.
    private string InContext(int index, string quote)
    {
        var own = _sentences[index];
        if (_items.Contains(own.Id))
            return quote;
        var (first, last, room) = (index, index, MostWords - WordsIn(quote));
        for (var isGrowing = true; isGrowing; )
        {
            var before = (first, last);
            last += Takes(last + 1) ? 1 : 0;
            first -= Takes(first - 1) ? 1 : 0;
            isGrowing = before != (first, last);
        }
        var texts = _sentences[first..(last + 1)]
            .Select((s, at) => at == 0 ? s.Text : (ReferenceEquals(s.Clause, _sentences[first + at - 1].Clause) ? " " : Gap) + s.Text);
        return (own.Sentence.LeadIn is { } leadIn ? leadIn.Text + Gap : "") + string.Concat(texts);

        bool Takes(int at)
        {
            if (at < 0 || at >= _sentences.Length || !AreOneClause(own, _sentences[at]) || WordsIn(_sentences[at].Text) + 1 > room)
                return false;
            room -= WordsIn(_sentences[at].Text) + 1;
            return true;
        }
    }

    // One paragraph, the items of one list, or the paragraphs under one number.
    private static bool AreOneClause(ImportedSentence one, ImportedSentence other) =>
        one.Sentence.LeadIn?.Id == other.Sentence.LeadIn?.Id
        && (
            ReferenceEquals(one.Clause, other.Clause)
            || one.Sentence.LeadIn is not null
            || (one.Number == other.Number && one.Heading == other.Heading && one.Number + one.Heading != "")
        );

    private static int WordsIn(string text) => text.Count(' ') + 1;

    /// <summary>All of a quotation that counts when it is looked for.</summary>
    public static string Letters(string text) =>
        string.Concat(text.Replace("ﬁ", "fi", StringComparison.Ordinal).Where(char.IsLetterOrDigit)).ToUpperInvariant();

    private (string, int[]) AllLetters()
    {
        var (text, starts) = (new StringBuilder(), new int[_sentences.Length]);
        foreach (var (index, sentence) in _sentences.Index())
        {
            starts[index] = text.Length;
            text.Append(Letters(sentence.Text));
        }
        return (text.ToString(), starts);
    }
}
