using System.Globalization;
using System.Text.RegularExpressions;

namespace Apparat.Scenarios;

/// <summary>What all binders share: where to complain, which names are declared, which sources exist, and how small things are read.</summary>
internal sealed partial class BindingContext(Lexicon lexicon, Diagnostics diagnostics, Func<string, byte[]?> open)
{
    /// <summary>Sources that say of a number that it rests on no document.</summary>
    private static readonly string[] Plain = ["declared", "weakly informed"];

    public Lexicon Lexicon { get; } = lexicon;

    public Diagnostics Diagnostics { get; } = diagnostics;

    public DeclaredNames Names { get; } = new();

    private readonly Dictionary<Type, (int Count, Dictionary<string, int> ByKey)> _alike = [];

    /// <summary>The bytes of a file beside the scenario; null if there is none.</summary>
    public Func<string, byte[]?> Open { get; } = open;

    public Dictionary<string, Source> Sources { get; } = [];

    public Dictionary<string, ImmutableArray<string>> Lines { get; } = [];

    public Organ[] Organs { get; set; } = [];

    public DateOnly From { get; set; }

    public ImmutableArray<SharedAttribute> Attributes { get; set; } = [];

    /// <summary>Every datum read with a citation, for the hindsight guard and for missing sources.</summary>
    public List<Datum> Data { get; } = [];

    /// <summary>Notes a datum; one without a source is a diagnostic.</summary>
    public Citation Keep(string what, SourceSpan span, Citation source)
    {
        Data.Add(new(what, span, source));
        if (source.Keys.IsEmpty)
            Diagnostics.Warning(
                "APP504",
                span,
                $"There is no source for {what}.",
                repair: "Add the key of a source in sources.bib in brackets, or [declared] if it is your own choice."
            );
        return source;
    }

    /// <summary>Every sentence that could be read, with its canonical form.</summary>
    public List<SaidSentence> Sentences { get; } = [];

    /// <summary>What the law in force means by a term, such as "special resolution".</summary>
    public Dictionary<string, string> Definitions { get; } = [];

    /// <summary>Reads a sentence that stands in a node; null, with a diagnostic, if it cannot be read.</summary>
    public Word? Sentence(Grammar grammar, string words, Node node)
    {
        var word = grammar.Read(words, Diagnostics, 0, node);
        if (word is not null && QuantitySyntax.Assumed(word, words).Select(a => a.Said).FirstOrDefault(Definitions.ContainsKey) is { } term)
        {
            // The formatter must keep the term, so that the sentence follows a change of law.
            Sentences.Add(new(node, words, words));
            return grammar.Read(words.Replace(term, Definitions[term], StringComparison.OrdinalIgnoreCase), Diagnostics, 0, node);
        }
        if (word is null)
            return null;
        Sentences.Add(new(node, words, grammar.Write(word)));
        foreach (var (said, choice) in QuantitySyntax.Assumed(word, words))
            Diagnostics.Note(
                "APP331",
                node.Span,
                $"What counts as a \"{said}\" depends on your rules and your law. Apparat uses {choice}.",
                "If your rules need another majority, write it here, such as \"by two thirds\"."
            );
        return word;
    }

    public ClauseProseReader Prose => field ??= new(this);

    public Grammar Grammar(params Type[] families) => Scenarios.Grammar.For(Lexicon, Names, families);

    /// <summary>The text of a scalar; null, with a diagnostic, if the node is something else.</summary>
    public string? Text(Node? node, string what)
    {
        if (node is null)
            return null;
        if (node.Kind == NodeKind.Text)
            return node.Text;
        Diagnostics.Error(
            "APP110",
            node.Span,
            $"{what} should be text here.",
            "words or a number on this line",
            "Put text that starts with [ or { in quotes."
        );
        return null;
    }

    /// <summary>The entries of a map; a diagnostic if the node is something else.</summary>
    public ImmutableArray<(Node Key, Node Value)> Entries(Node? node, string what)
    {
        if (node is null || node.IsEmpty)
            return [];
        if (node.Kind == NodeKind.Map)
            return node.Entries;
        Diagnostics.Error("APP111", node.Span, $"{Writing.Capital(what)} should be names with values here.", "name: value");
        return [];
    }

    /// <summary>Complains about keys that a shape does not have.</summary>
    public void Know(Node? node, string what, FieldsShape shape) =>
        Know(
            node,
            what,
            shape.Ending is { } ending
                ?
                [
                    .. shape.Names,
                    .. (node?.Entries ?? [])
                        .Select(e => KeyAliases.Plain(e.Key.Text))
                        .Where(k => k.EndsWith(ending, StringComparison.Ordinal)),
                ]
                : shape.Names
        );

    /// <summary>Complains about keys that are not among those known.</summary>
    public void Know(Node? node, string what, params string[] keys)
    {
        if (node is not { Kind: NodeKind.Map })
            return;
        var first = new Dictionary<string, Node>();
        foreach (var (key, value) in node.Entries)
        {
            var plain = KeyAliases.Plain(key.Text);
            if (!first.TryAdd(plain, key) && first[plain].Text != key.Text)
                Diagnostics.Error(
                    "APP146",
                    key.Span,
                    $"\"{key.Text}\" and \"{first[plain].Text}\" in line {first[plain].Line} are two names for the same thing.",
                    repair: $"Put everything under \"{plain}\"."
                );
            if (!keys.Contains(plain) && !keys.Contains(key.Text))
            {
                var meant = Meant(key.Text, [.. keys, .. keys.Select(KeyAliases.Older).OfType<string>()]) is { } near
                    ? KeyAliases.Plain(near)
                    : null;
                // {means: Board may remove Board, with notice} is two entries to a reader of YAML, the second without a value.
                var cutAtComma = meant is null && key.InFlow && value.IsEmpty;
                Diagnostics.Error(
                    "APP112",
                    key.Span,
                    $"{what} has no setting called \"{key.Text}\".",
                    string.Join(", ", keys),
                    meant is not null ? $"Did you mean \"{meant}\"?"
                        : cutAtComma ? "Inside { } a comma ends a value. Put the whole text in quotes."
                        : null
                );
            }
        }
    }

    /// <summary>Whether an entry says all it must; a diagnostic names what it lacks.</summary>
    public bool Says(string what, SourceSpan place, Func<string, Node?> said, params string[] needed)
    {
        string[] lacking = [.. needed.Where(n => said(n) is null or { IsEmpty: true })];
        if (lacking.Length > 0)
            Diagnostics.Error("APP138", place, $"{what} needs {string.Join(" and ", lacking)}.", string.Join(", ", needed));
        return lacking.Length == 0;
    }

    public DateOnly? Date(Node? node, string what)
    {
        if (Text(node, what) is not { } text)
            return null;
        return node!.Format.Day(text, node.Span, Diagnostics);
    }

    /// <summary>
    /// A number with a point before its decimals and nothing between its thousands; what is none stays as it is. Null, with a diagnostic, if it can
    /// be read in two ways.
    /// </summary>
    public string? Number(Node node) => Typed(node, node.Text);

    private string? Typed(Node node, string text)
    {
        string?[] ends = [.. text.Split("..").Select(end => node.Format.Number(end, node.Span, Diagnostics))];
        return Array.IndexOf(ends, null) < 0 ? string.Join("..", ends) : null;
    }

    public int? Whole(Node? node, string what, int least = 0, int most = 1_000_000)
    {
        if (Text(node, what) is null || node!.Format.Number(node.Text, node.Span, Diagnostics, isWhole: true) is not { } text)
            return null;
        if (QuantitySyntax.TryWhole(text.Trim(), out var number) && number >= least && number <= most)
            return number;
        Diagnostics.Error("APP121", node!.Span, $"{what} cannot be \"{text}\".", $"a whole number from {least} to {most}");
        return null;
    }

    public bool Flag(Node? node, string what)
    {
        if (Text(node, what) is not { } text)
            return false;
        if (PlainText.Keyword(text) is ("yes" or "true" or "no" or "false") and var said)
            return said is "yes" or "true";
        Diagnostics.Error("APP122", node!.Span, $"{what} must be yes or no.", "yes or no");
        return false;
    }

    /// <summary>A belief, with its citation if one stands behind it in brackets.</summary>
    public (Distribution Prior, Citation Source)? Prior(
        Node? node,
        string what,
        double least = double.NegativeInfinity,
        double most = double.PositiveInfinity,
        FieldsShape? shape = null
    )
    {
        if (node is { Kind: NodeKind.Map })
        {
            Know(node, what, shape ?? ScenarioShapes.Belief);
            var inner = Prior(node["prior"] ?? node["value"], what, least, most);
            return inner is { } found ? (found.Prior, Cite(node, found.Source)) : null;
        }
        if (Text(node, what) is not { } text)
            return null;
        var (words, source) = Citation(node!, text);
        if (Typed(node!, words) is not { } plain)
            return null;
        if (!DistributionText.TryParse(plain, out var prior, out var error))
        {
            Diagnostics.Error("APP401", node!.Part(0, Math.Max(1, words.Length)), error, DistributionText.Forms);
            return null;
        }
        if (prior.Low < least - 1e-12 || prior.High > most + 1e-12)
        {
            var bounds = double.IsPositiveInfinity(most) ? $"at least {Plainly(least)}" : $"{Plainly(least)} to {Plainly(most)}";
            var reach = prior is Fixed ? $"cannot be {words.Trim()}" : $"goes from {Plainly(prior.Low)} to {Plainly(prior.High)}";
            Diagnostics.Error(
                "APP402",
                node!.Part(0, Math.Max(1, words.Length)),
                $"{Writing.Capital(what)} {reach}.",
                bounds,
                prior is Fixed or Uniform || double.IsInfinity(most)
                    ? null
                    : $"Limit the range: {words.Trim()} within {Plainly(least)}..{Plainly(most)}"
            );
            return null;
        }
        return (prior, source);
    }

    /// <summary>A parameter that a scenario declares with its own name; its source is its own or else that of what it belongs to.</summary>
    public Parameter? Parameter(
        Node? node,
        string name,
        string unit,
        string meaning,
        Citation of,
        double least = double.NegativeInfinity,
        double most = double.PositiveInfinity
    )
    {
        if (node is null || Prior(node, meaning, least, most) is not { } prior)
            return null;
        var source = prior.Source.Keys.IsEmpty ? of : Keep(meaning, node.Span, prior.Source);
        return new Parameter(name, prior.Prior, unit, meaning, source.Keys is [var first, ..] ? first : "declared");
    }

    /// <summary>Reads a bibliography. A key that is known already keeps its source.</summary>
    public void AddSources(string file, byte[] bytes)
    {
        if (TextFile.Read(file, bytes, Diagnostics) is not { } text)
            return;
        Lines[file] = [.. text.Split('\n')];
        foreach (var source in BibTexReader.Read(file, text, Diagnostics))
            Sources.TryAdd(source.Key, source);
    }

    public OrganId? Organ(Node? node, string what)
    {
        if (Text(node, what) is not { } text)
            return null;
        var index = Named(typeof(OrganId), text);
        if (index >= 0)
            return new OrganId(index);
        Unknown(node!, "body or office", text, Names.Of(typeof(OrganId)));
        return null;
    }

    public PersonId? Person(Node? node, string what)
    {
        if (Text(node, what) is not { } text)
            return null;
        var index = Named(typeof(PersonId), text);
        if (index >= 0)
            return new PersonId(index);
        Unknown(node!, "person", text, Names.Of(typeof(PersonId)));
        return null;
    }

    /// <summary>
    /// The index of a name; -1 if there is none. In other capitals or with a full stop it is still that name, and a person's also as lists write
    /// it, if only one can be meant.
    /// </summary>
    public int Named(Type kind, string text)
    {
        var index = Names.Find(kind, text);
        var all = Names.Of(kind);
        if (index >= 0 || all.Count == 0)
            return index;
        Func<string, string> key = kind == typeof(PersonId) ? PersonNameNormaliser.Key : PlainText.Keyword;
        // Names are only ever added, so each needs its key once. A key that two names share means neither.
        var (known, byKey) = _alike.TryGetValue(kind, out var alike) ? alike : (0, []);
        for (; known < all.Count; known++)
        {
            if (!byKey.TryAdd(key(all[known]), known))
                byKey[key(all[known])] = -1;
        }
        _alike[kind] = (known, byKey);
        return byKey.GetValueOrDefault(key(text), -1);
    }

    public void Unknown(Node node, string kind, string text, IEnumerable<string> names)
    {
        var all = names.ToList();
        var meant = Meant(text, all);
        Diagnostics.Error(
            "APP202",
            node.Span,
            $"No {kind} is called \"{text}\".",
            all.Count == 0 ? null : string.Join(", ", all.Take(12)) + (all.Count > 12 ? ", ..." : ""),
            meant is null ? "Add it to the file, or use a name that is already there." : $"Did you mean \"{meant}\"?"
        );
    }

    /// <summary>True once there is more of something than can be read, so that the rest need not be.</summary>
    public bool IsTooLarge { get; private set; }

    /// <summary>The first few of a list; a diagnostic if it has more than can be held apart.</summary>
    public ImmutableArray<T> AtMost<T>(ImmutableArray<T> all, int most, string what, Func<T, SourceSpan> place)
    {
        if (all.Length <= most)
            return all;
        IsTooLarge = true;
        Diagnostics.Error(
            "APP108",
            place(all[most]),
            $"There are {all.Length:N0} {what}. Apparat reads at most {most:N0}.",
            repair: "Give a number instead of names where names do not matter: see \"other eligible people\", \"count\" and \"branches\"."
        );
        return all[..most];
    }

    private string? Meant(string text, IEnumerable<string> names) => Diagnostics.MayGuess ? Nearest.To(text, names) : null;

    /// <summary>Splits the citation in square brackets off the end of a text.</summary>
    public (string Text, Citation Source) Citation(Node node, string text)
    {
        var match = Brackets().Match(text);
        if (!match.Success)
            return (text.TrimEnd(), Model.Citation.None);
        var keys = Keys(node, match.Groups["keys"].Value, match.Groups["keys"].Index);
        return (text[..match.Index].TrimEnd(), new Citation(keys));
    }

    /// <summary>The citation of a long form: <c>source</c>, <c>known</c>, <c>coder</c>, <c>basis</c>.</summary>
    public Citation Cite(Node node, Citation inline)
    {
        var keys = inline.Keys;
        foreach (var source in Node.ItemsOf(node["source"]))
            keys = keys.AddRange(Keys(source, source.Text, 0));
        var basis = Text(node["basis"], "The basis") is { } said ? PlainText.Keyword(said) : null;
        if (basis is not (null or "record" or "interpretation"))
            Diagnostics.Error(
                "APP123",
                node["basis"]!.Span,
                $"The basis cannot be \"{basis}\".",
                "record (read off a document) or interpretation (a later judgement)"
            );
        return new(
            keys,
            Date(node["known"], "The day from which it was known"),
            Text(node["coder"], "The coder"),
            basis == "interpretation"
        );
    }

    /// <summary>The keys of a citation; a missing one is a diagnostic.</summary>
    public ImmutableArray<string> Keys(Node node, string text, int offset)
    {
        var keys = ImmutableArray.CreateBuilder<string>();
        foreach (var part in text.Split(';'))
        {
            var comma = part.IndexOf(',');
            var key = (comma < 0 ? part : part[..comma]).Trim();
            if (key.Length == 0)
                continue;
            keys.Add(key);
            if (!Sources.ContainsKey(key) && !Plain.Contains(key))
            {
                var meant = Meant(key, Sources.Keys);
                Diagnostics.Error(
                    "APP501",
                    node.Part(offset + text.IndexOf(key, StringComparison.Ordinal), key.Length),
                    $"There is no source \"{key}\" in the bibliography.",
                    repair: meant is null ? "Add it to sources.bib." : $"Did you mean \"{meant}\"? Otherwise add it to sources.bib."
                );
            }
        }
        return keys.ToImmutable();
    }

    private static string Plainly(double x) =>
        double.IsPositiveInfinity(x) ? "infinity"
        : double.IsNegativeInfinity(x) ? "minus infinity"
        : x.ToString("0.####", CultureInfo.InvariantCulture);

    [GeneratedRegex(
        @"\s*\[(?<keys>[^\[\]]*)\]\s*$",
        RegexOptions.RightToLeft | RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 60_000
    )]
    private static partial Regex Brackets();
}
