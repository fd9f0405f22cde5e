using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace Apparat.Scenarios;

/// <summary>
/// Reads sentences with the templates of a lexicon: one head and its tails in any order. It knows no word by name;
/// everything it can read, expect, suggest and write comes from the templates.
/// </summary>
internal sealed class Grammar
{
    /// <summary>The families whose words are clauses of a charter.</summary>
    public static readonly Type[] RuleFamilies = [typeof(SelectionRule), typeof(Power), typeof(Limit)];

    /// <summary>The families whose words a clause may hold: its rules, and what it repeats of the organs.</summary>
    public static readonly Type[] ClauseFamilies = [.. RuleFamilies, typeof(Declaration)];

    /// <summary>The advice for a sentence that cannot be read, when there is none better.</summary>
    public const string SeeAllPatterns = "For all sentence patterns: apparat words";

    /// <summary>The most words a sentence may have; the longest sentences of real by-laws have a third of that.</summary>
    private const int MostTokens = 400;

    private static readonly string[] Silent = ["shall", "may", "must"];
    private static readonly string[] Prepositions = ["by", "from", "with", "until", "for", "in"];

    // The templates of a lexicon are the same whatever names a scenario declares.
    private static readonly ConditionalWeakTable<Lexicon, TemplateCache> Templates = [];

    private readonly ImmutableArray<ParsedTemplate> _heads;
    private readonly Dictionary<Type, ImmutableArray<ParsedTemplate>> _byType;
    private readonly Dictionary<Type, ImmutableArray<Type>> _takes;
    private readonly SlotValueSyntax _slots;
    private readonly DeclaredNames _names;

    // Idioms are those of by-laws: nothing else is read in other words.
    private readonly bool _isOfRules;

    // The same grammar with what is written in running English, for a text in which no sentence proper fits; null for itself.
    private readonly Lazy<Grammar>? _inEnglish;

    private Grammar(
        ImmutableArray<ParsedTemplate> heads,
        Dictionary<Type, ImmutableArray<ParsedTemplate>> byType,
        Dictionary<Type, ImmutableArray<Type>> takes,
        SlotValueSyntax slots,
        DeclaredNames names,
        bool isOfRules,
        Lazy<Grammar>? inEnglish
    ) => (_heads, _byType, _takes, _slots, _names, _isOfRules, _inEnglish) = (heads, byType, takes, slots, names, isOfRules, inEnglish);

    /// <summary>A grammar for the words of some families.</summary>
    public static Grammar For(Lexicon lexicon, DeclaredNames names, params Type[] families) =>
        For(lexicon, names, families, english: false);

    private static Grammar For(Lexicon lexicon, DeclaredNames names, Type[] families, bool english)
    {
        var templates = Templates.GetValue(lexicon, l => new(l));
        var (byType, takes) = templates.Of(english);
        var rules = new Lazy<Grammar>(() => For(lexicon, names, RuleFamilies));
        var slots = new SlotValueSyntax(names, (text, start) => (rules.Value.Read(text[start..], null, 0) as Rule, text.Length));
        var isOfRules = RuleFamilies.All(families.Contains);
        return new(
            templates.Heads(families, english),
            byType,
            takes,
            slots,
            names,
            isOfRules,
            english ? null : new(() => For(lexicon, names, families, english: true))
        );
    }

    // Of the sentences of a word the first is canonical.
    private static (Dictionary<Type, ImmutableArray<ParsedTemplate>> ByType, Dictionary<Type, ImmutableArray<Type>> Takes) Taken(
        Lexicon lexicon,
        bool english
    )
    {
        var entries = lexicon.Entries.GroupBy(e => e.Type).ToList();
        var ofAnyRule = lexicon.Entries.Where(e => e.Sentence.EndsAnyRule).Select(e => e.Type).ToList();
        return (
            entries.ToDictionary(
                g => g.Key,
                g =>
                    g.Select(ParsedTemplate.Of)
                        .Concat(g.Where(e => english && ParsedTemplate.IsWorded(e)).Select(ParsedTemplate.InEnglish))
                        .ToImmutableArray()
            ),
            entries.ToDictionary(
                g => g.Key,
                g =>
                    g.SelectMany(e => e.Sentence.Takes)
                        .Concat(g.Key.IsSubclassOf(typeof(Rule)) ? ofAnyRule : [])
                        .Distinct()
                        .ToImmutableArray()
            )
        );
    }

    /// <summary>Every way to read a text; a good grammar has at most one.</summary>
    public IReadOnlyList<Word> Readings(string text, ParseProgress? reach = null)
    {
        reach ??= new ParseProgress();
        var readings = Sentences(text, reach);
        return readings.Count > 0 || _inEnglish is null ? readings : _inEnglish.Value.Readings(text, reach);
    }

    private IReadOnlyList<Word> Sentences(string text, ParseProgress reach)
    {
        var tokens = ScenarioToken.Of(text);
        if (tokens.Count > MostTokens)
            return [];
        if (tokens.Count > 0 && tokens[^1].Text.EndsWith('.'))
            tokens[^1] = tokens[^1] with { Text = tokens[^1].Text.TrimEnd('.') };
        // Few templates have all their fixed words in the text. The others matter only for saying how far a faulty text could be read.
        var words = tokens.Select(t => t.Text).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var found = Sentences(_heads.Where(h => h.CanBeMadeOf(words)), text, tokens, new ParseProgress());
        if (found.Count == 0)
            return Sentences(_heads, text, tokens, reach);
        reach.Expect(tokens.Count, ".", null);
        return found;
    }

    private IReadOnlyList<Word> Sentences(IEnumerable<ParsedTemplate> heads, string text, List<ScenarioToken> tokens, ParseProgress reach)
    {
        var found = new Dictionary<string, Word>();
        foreach (var head in heads)
        {
            foreach (var (start, before) in LeadingTails(head.Entry.Type, text, tokens, 0, [], reach))
            {
                foreach (var (end, said) in Match(head, head.Pieces, 0, text, tokens, start, head.Unsaid, reach))
                {
                    foreach (var (after, tails) in MatchTails(head.Entry.Type, text, tokens, end, before, reach))
                    {
                        if (after != tokens.Count)
                            continue;
                        var word = Make(head, said);
                        if (word is Rule read)
                        {
                            var rule = read.Among(_names.Organs);
                            word = rule with
                            {
                                Tails = [.. tails.Select(t => t.Under(rule)).OrderBy(t => _takes[head.Entry.Type].IndexOf(t.GetType()))],
                                Duty = said.Must,
                            };
                        }
                        found.TryAdd(Write(word), word);
                    }
                }
            }
        }
        return [.. found.Values];
    }

    /// <summary>Reads a text, or says in <paramref name="diagnostics"/> how far it could be read and what could have come there.</summary>
    public Word? Read(string text, Diagnostics? diagnostics, int offset, Node? node = null)
    {
        if (diagnostics is { AreClosed: true })
            return null;
        var reach = new ParseProgress();
        // "Admit members" is the sentence on the Members a scenario declares, if there is one, before it is English for another.
        IReadOnlyCollection<Word> readings = Sentences(text, reach);
        if (
            readings.Count == 0
            && _isOfRules
            && QuotedTextMasker.Hide(text) is var hidden
            && hidden != text
            && Read(hidden, null, 0) is { } masked
        )
            readings = Sentences(QuotedTextMasker.Restore(Write(masked), text), reach);
        if (readings.Count == 0 && _isOfRules && _names.AsDeclared(text) is var declared && declared != text)
            readings = Sentences(declared, new ParseProgress());
        if (readings.Count == 0)
            readings = Readings(text, reach);
        IdiomRefusal? refusal = null;
        if (readings.Count == 0 && _isOfRules && ScenarioToken.Of(text).Count <= MostTokens)
        {
            (text, readings, reach) = InCapitals(text, reach);
            if (readings.Count == 0)
                readings = InOtherWords(text.TrimEnd(' ', '.'), reach, Idiom.All.AsSpan(), ref refusal);
        }
        if (readings.Count == 1 && refusal is null)
            return readings.First();
        if (diagnostics is null)
            return null;
        if (refusal is not null)
        {
            if (refusal.StandsIn is null || readings.Count != 1)
            {
                diagnostics.Add(refusal.At(Place(node, offset, text.Length)));
                return null;
            }
            diagnostics.Undecided.Add((refusal.At(Place(node, offset, text.Length)), refusal.StandsIn));
            return readings.First();
        }
        if (readings.Count > 1)
        {
            diagnostics.Error(
                "APP302",
                Place(node, offset, text.Length),
                $"This sentence can be read in {readings.Count} ways.",
                string.Join('\n', readings.Select(ReadBack)),
                "Write the one that you mean."
            );
            return null;
        }
        if (ScenarioToken.Of(text).Count > MostTokens)
            diagnostics.Error(
                "APP304",
                Place(node, offset, 1),
                $"This sentence has more than {MostTokens} words.",
                repair: "Split it into several sentences: means: [first, second]."
            );
        else
            Report(text, diagnostics, offset, node, reach);
        return null;
    }

    // By-laws write "the directors" for the Directors a scenario declares.
    private (string Text, IReadOnlyCollection<Word> Readings, ParseProgress Reach) InCapitals(string text, ParseProgress reach)
    {
        var (declared, further) = (_names.AsDeclared(text), new ParseProgress());
        if (declared == text)
            return (text, [], reach);
        var readings = Readings(declared, further);
        return further.Token < reach.Token ? (text, readings, reach) : (declared, readings, further);
    }

    // Every way to read a text once idioms are taken out of it, each at most once.
    private IReadOnlyCollection<Word> InOtherWords(string text, ParseProgress reach, ReadOnlySpan<Idiom> idioms, ref IdiomRefusal? refusal)
    {
        for (var i = 0; i < idioms.Length; i++)
        {
            var ways = idioms[i].InOtherWords(text, _names, reach).Select(w => (Text: w, Reach: new ParseProgress())).ToList();
            var readings = ways.SelectMany(w => Readings(w.Text, w.Reach)).ToList();
            // Other idioms are looked for only where none of the ways can be read as it is.
            if (readings.Count == 0)
            {
                foreach (var (way, further) in ways)
                    readings.AddRange(InOtherWords(way, further, idioms[(i + 1)..], ref refusal));
            }
            var found = readings.DistinctBy(Write).ToList();
            if (found.Count > 0)
                refusal ??= idioms[i].Refuse(text, found, _names);
            if (found.Count > 0 || refusal is not null)
                return found;
        }
        return [];
    }

    /// <summary>True if a sentence says the word; some are only ever what decides in the place of another.</summary>
    public bool Knows(Word word) => _byType.ContainsKey(word.GetType());

    public string Write(Word word) => Joined(word, w => Write(SentenceOf(w).Pieces, w, english: false));

    /// <summary>A word as by-laws put it: a sentence of running English, from its wording.</summary>
    public string ReadBack(Word word)
    {
        var text = Joined(word, Worded);
        return text.Length == 0 ? text : $"{Writing.Capital(text)}.";
    }

    // The first tail follows without a comma where it starts with a preposition: "elects Board by majority, in secret".
    private static string Joined(Word word, Func<Word, string> write)
    {
        var text = new System.Text.StringBuilder(write(word));
        if (word is not Rule rule)
            return text.ToString();
        foreach (var tail in rule.Tails)
        {
            var said = write(tail);
            var close = ReferenceEquals(tail, rule.Tails[0]) && Prepositions.Contains(said.Split(' ')[0]);
            text.Append(close ? " " : ", ").Append(said);
        }
        return text.ToString();
    }

    private string Worded(Word word)
    {
        var own = SentenceOf(word);
        var sentence = own.Wording.IsEmpty ? _byType[word.GetType()].FirstOrDefault(s => !s.Wording.IsEmpty) ?? own : own;
        return Write(sentence.Wording.IsEmpty ? sentence.Pieces : sentence.Wording, word, english: true);
    }

    // The first sentence in which everything the word says has its slot.
    private ParsedTemplate SentenceOf(Word word)
    {
        var all = _byType[word.GetType()];
        return all.FirstOrDefault(s =>
            s.Parameters.All(p => s.Has(p.Name!) || IsDefault(word, p.Name!))
            && s.Pieces.OfType<SlotPiece>().All(x => Property(word, x.Name) is not null)
        ) ?? all[0];
    }

    private string Write(ImmutableArray<TemplatePiece> pieces, Word word, bool english)
    {
        var text = new System.Text.StringBuilder();
        var must = word is Rule { Duty: true };
        Write(text, pieces, word, english, ref must);
        return text.ToString();
    }

    private void Write(System.Text.StringBuilder text, ImmutableArray<TemplatePiece> pieces, Word word, bool english, ref bool must)
    {
        void Add(string part) => text.Append(text.Length == 0 || part == "," ? "" : " ").Append(part);
        for (var i = 0; i < pieces.Length; i++)
        {
            switch (pieces[i])
            {
                case LiteralPiece { Agrees: true } verb:
                    if (must && !english)
                        Add("must");
                    Add((must && !english) || Number(pieces, i, word) ? verb.Spellings[0].Many : verb.Spellings[0].One);
                    must = false;
                    break;
                case LiteralPiece words:
                    Add(english && must && words.Spellings[0].One is "shall" or "may" ? "must" : words.Spellings[0].One);
                    break;
                case SlotPiece slot:
                    Add(_slots.Write(Property(word, slot.Name), slot.As, english, r => Write(r)));
                    break;
                case OptionalPiece { Pieces: var inner } when inner.OfType<SlotPiece>().Any(s => !IsDefault(word, s.Name)):
                    Write(text, inner, word, english, ref must);
                    break;
            }
        }
    }

    // A word agrees with the slot before it or, at the start of a sentence, with the one after it.
    private bool Number(ImmutableArray<TemplatePiece> pieces, int at, Word word)
    {
        var slots = pieces.Take(at).Reverse().Concat(pieces.Skip(at + 1)).OfType<SlotPiece>();
        return slots
            .Select(s => (Value: Property(word, s.Name), s.As, Beside: at > 0 && ReferenceEquals(s, pieces[at - 1])))
            .Where(s => s.Beside || s.Value is not int)
            .Select(s => _slots.IsPlural(s.Value, s.As))
            .FirstOrDefault(n => n is not null)
            ?? false;
    }

    private static object? Property(Word word, string slot) =>
        word.GetType().GetProperties().First(p => p.Name.Equals(slot, StringComparison.OrdinalIgnoreCase)).GetValue(word);

    // Whether the same word made without the slot has the same value there: the constructor alone knows the default of a structure.
    private static bool IsDefault(Word word, string slot)
    {
        var constructor = new WordEntry(word.GetType(), null!).Constructor;
        var parameters = constructor.GetParameters();
        var at = Array.FindIndex(parameters, p => p.Name!.Equals(slot, StringComparison.OrdinalIgnoreCase));
        if (!parameters[at].HasDefaultValue)
            return false;
        var without = parameters.Select((p, i) => i == at ? Default(p) : Property(word, p.Name!));
        return Equals(Property(word, slot), Property((Word)constructor.Invoke([.. without]), slot));
    }

    private void Report(string text, Diagnostics diagnostics, int offset, Node? node, ParseProgress reach)
    {
        var tokens = ScenarioToken.Of(text);
        var at = Math.Clamp(reach.Token, 0, tokens.Count);
        var slotTypes = reach.Expected.Where(e => e.IsSlot).ToList();
        // "The" is silent before a name: what is not known there is the name.
        var named = slotTypes.Count > 0 && at > 0 && at < tokens.Count && IsThe(tokens[at - 1]);
        var (start, length) = at < tokens.Count ? (tokens[at].Start, tokens[at].Text.Length) : (Math.Max(0, text.Length - 1), 1);
        var fixedWords = reach.Expected.Where(e => !e.IsSlot && !named).Select(e => e.Text).ToList();
        var expected = Expected(slotTypes.Select(e => e.Text), fixedWords, at < tokens.Count ? tokens[at].Text : "");
        var after = at > 0 && at <= tokens.Count ? $"after \"{tokens[at - 1].Text}\": {expected}" : expected;
        if (at >= tokens.Count)
        {
            diagnostics.Error("APP301", Place(node, offset + start, length), "This sentence ends too early.", after);
            return;
        }
        var said = tokens[at].Text;
        var candidates = slotTypes.SelectMany(e => _slots.Candidates(e.Slot!)).Concat(fixedWords);
        var meant = diagnostics.MayGuess
            ? Nearest.To(said, candidates) ?? NearestName(tokens, at, slotTypes.SelectMany(e => _slots.Candidates(e.Slot!)))
            : null;
        var repair =
            meant is not null && meant != said ? $"Did you mean \"{meant}\"?"
            : named && char.IsUpper(said[0])
                ? "Add it under \"bodies\". Another name of a body goes there under \"also called\", and a name for its members under \"each\"."
            : SeeAllPatterns;
        if (fixedWords.Count == 0 && slotTypes.Count > 0 && slotTypes.Exists(e => _slots.Candidates(e.Slot!).Count > 0))
            diagnostics.Error(
                "APP201",
                Place(node, offset + start, length),
                $"There is nothing called \"{said}\" in this scenario.",
                after,
                repair
            );
        else
            diagnostics.Error(
                "APP303",
                Place(node, offset + start, length),
                "Apparat cannot read this sentence from here on.",
                after,
                repair
            );
    }

    // Of many words only those nearest to what was said are shown.
    private static string Expected(IEnumerable<string> slots, List<string> words, string said)
    {
        const int many = 8;
        var shown =
            words.Count <= many
                ? words.Order(StringComparer.Ordinal)
                : Nearest.Of(said, words).Take(many - 2).Order(StringComparer.Ordinal);
        return string.Join(", ", slots.Concat(shown.Select(w => $"\"{w}\"")))
            + (words.Count <= many ? "" : " or another word (for all, type: apparat words)");
    }

    private static string? NearestName(List<ScenarioToken> tokens, int at, IEnumerable<string> names) =>
        Enumerable
            .Range(2, 3)
            .Where(n => at + n <= tokens.Count)
            .Select(n => Nearest.To(string.Join(' ', tokens.GetRange(at, n).Select(t => t.Text)), names))
            .FirstOrDefault(x => x is not null);

    private static SourceSpan Place(Node? node, int start, int length) => node?.Part(start, length) ?? SourceSpan.Nowhere;

    private IEnumerable<(int End, FilledSlots Said)> Match(
        ParsedTemplate sentence,
        ImmutableArray<TemplatePiece> pieces,
        int piece,
        string text,
        List<ScenarioToken> tokens,
        int at,
        FilledSlots said,
        ParseProgress reach
    )
    {
        if (piece == pieces.Length)
        {
            yield return (at, said);
            yield break;
        }
        switch (pieces[piece])
        {
            case LiteralPiece words:
                reach.Expect(at, words.Spellings[0].One, null);
                var (end, must) =
                    at < tokens.Count && words.Is(tokens[at].Text, startsSentence: at == 0) ? (at + 1, false)
                    : at < tokens.Count && words.IsSilent && Silent.Contains(tokens[at].Text) ? (at + 1, tokens[at].Text == "must")
                    : at + 1 < tokens.Count && Silent.Contains(tokens[at].Text) && words.Is(tokens[at + 1].Text)
                        ? (at + 2, tokens[at].Text == "must")
                    : (-1, false);
                if (end < 0)
                    break;
                foreach (var m in Match(sentence, pieces, piece + 1, text, tokens, end, must ? said with { Must = true } : said, reach))
                    yield return m;
                break;
            case SlotPiece slot:
                var type = sentence.TypeOf(slot.Name);
                reach.Expect(at < tokens.Count && IsThe(tokens[at]) ? at + 1 : at, SlotValueSyntax.Expects(type), type);
                var (value, next) = _slots.Read(type, text, tokens, at, reach);
                if (value is not null)
                {
                    foreach (
                        var m in Match(
                            sentence,
                            pieces,
                            piece + 1,
                            text,
                            tokens,
                            next,
                            said.With(sentence.IndexOf(slot.Name), value),
                            reach
                        )
                    )
                        yield return m;
                }
                break;
            case OptionalPiece { Pieces: var inner }:
                var with = false;
                foreach (var m in Match(sentence, inner, 0, text, tokens, at, said, reach))
                {
                    foreach (var n in Match(sentence, pieces, piece + 1, text, tokens, m.End, m.Said, reach))
                    {
                        with = true;
                        yield return n;
                    }
                }
                if (!with)
                {
                    foreach (var m in Match(sentence, pieces, piece + 1, text, tokens, at, said, reach))
                        yield return m;
                }
                break;
        }
    }

    private static bool IsThe(ScenarioToken token) => token.Text is "the" or "The";

    // "On petition of 10% of Members, ...": tails before the head, each closed by a comma.
    private IEnumerable<(int End, ImmutableList<Tail> Tails)> LeadingTails(
        Type head,
        string text,
        List<ScenarioToken> tokens,
        int at,
        ImmutableList<Tail> tails,
        ParseProgress reach
    )
    {
        yield return (at, tails);
        var own = new ParseProgress();
        foreach (var (end, tail) in OneTail(head, text, tokens, at, tails, own))
        {
            own.Expect(end, ",", null);
            if (end + 1 >= tokens.Count || tokens[end].Text != ",")
                continue;
            foreach (var more in LeadingTails(head, text, tokens, end + 1, tails.Add(tail), reach))
                yield return more;
        }
        reach.Join(own, at);
    }

    private IEnumerable<(int End, ImmutableList<Tail> Tails)> MatchTails(
        Type head,
        string text,
        List<ScenarioToken> tokens,
        int at,
        ImmutableList<Tail> tails,
        ParseProgress reach
    )
    {
        yield return (at, tails);
        if (at >= tokens.Count)
            yield break;
        var from = tokens[at].Text is "," && at + 1 < tokens.Count ? at + 1 : at;
        foreach (var (end, tail) in OneTail(head, text, tokens, from, tails, reach))
        {
            foreach (var more in MatchTails(head, text, tokens, end, tails.Add(tail), reach))
                yield return more;
        }
    }

    private IEnumerable<(int End, Tail Tail)> OneTail(
        Type head,
        string text,
        List<ScenarioToken> tokens,
        int at,
        ImmutableList<Tail> before,
        ParseProgress reach
    )
    {
        foreach (var type in _takes[head])
        {
            if (before.Exists(t => t.GetType() == type) || !_byType.TryGetValue(type, out var sentences))
                continue;
            foreach (var sentence in sentences)
            {
                var endsAnyRule = sentence.Entry.Sentence.EndsAnyRule;
                if (endsAnyRule && at == 0)
                    continue;
                // What could follow every rule is worth mentioning in an error only once it has begun.
                var own = endsAnyRule ? new ParseProgress() : reach;
                foreach (var (end, said) in Match(sentence, sentence.Pieces, 0, text, tokens, at, sentence.Unsaid, own))
                    yield return (end, (Tail)Make(sentence, said));
                if (endsAnyRule)
                    reach.Join(own, at);
            }
        }
    }

    private static Word Make(ParsedTemplate sentence, FilledSlots said)
    {
        var parameters = sentence.Parameters;
        var arguments = new object?[parameters.Length];
        for (var i = 0; i < parameters.Length; i++)
            arguments[i] = said.Values[i] ?? (parameters[i].HasDefaultValue ? Default(parameters[i]) : null);
        return (Word)sentence.Entry.Constructor.Invoke(arguments);
    }

    // Null stands for the default of a structure too: that is what a constructor makes of it.
    private static object? Default(ParameterInfo parameter)
    {
        var type = Nullable.GetUnderlyingType(parameter.ParameterType) ?? parameter.ParameterType;
        return parameter.DefaultValue is { } given && type.IsEnum ? Enum.ToObject(type, given) : parameter.DefaultValue;
    }

    private sealed class TemplateCache(Lexicon lexicon)
    {
        private readonly ConcurrentDictionary<string, ImmutableArray<ParsedTemplate>> _heads = new();

        private readonly Lazy<(Dictionary<Type, ImmutableArray<ParsedTemplate>>, Dictionary<Type, ImmutableArray<Type>>)> _canonical = new(
            () =>
                Taken(lexicon, english: false)
        );
        private readonly Lazy<(Dictionary<Type, ImmutableArray<ParsedTemplate>>, Dictionary<Type, ImmutableArray<Type>>)> _english = new(
            () =>
                Taken(lexicon, english: true)
        );

        public (Dictionary<Type, ImmutableArray<ParsedTemplate>> ByType, Dictionary<Type, ImmutableArray<Type>> Takes) Of(bool english) =>
            english ? _english.Value : _canonical.Value;

        public ImmutableArray<ParsedTemplate> Heads(Type[] families, bool english) =>
            _heads.GetOrAdd($"{english} {string.Join<Type>(' ', families)}", _ =>
                [.. Of(english).ByType.Where(e => Array.Exists(families, f => f.IsAssignableFrom(e.Key))).SelectMany(e => e.Value)]
            );
    }
}
