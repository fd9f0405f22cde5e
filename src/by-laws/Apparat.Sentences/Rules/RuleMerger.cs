namespace Apparat.Sentences;

/// <summary>Puts together the rules that a document spreads over several sentences.</summary>
internal sealed class RuleMerger
{
    // A document that states one power in more ways than this is compared only with the latest of them.
    private const int MostVariants = 8;

    private readonly Dictionary<string, List<int>> _byHead = [];
    private readonly List<(int Sentence, DraftRule Rule)> _entries = [];

    public IReadOnlyList<(int Sentence, DraftRule Rule)> Entries => _entries;

    /// <summary>The rules of one sentence, put together.</summary>
    public static DraftRule[] Merged(IEnumerable<DraftRule> rules)
    {
        var book = new RuleMerger();
        foreach (var rule in rules)
            book.Add(0, rule);
        return [.. book._entries.Select(e => e.Rule)];
    }

    /// <summary>Adds a rule, and returns the sentence that first stated it.</summary>
    public int Add(int sentence, DraftRule rule)
    {
        // A document may say "appoints" in one place and "elects" in another.
        var head = (rule.Form == RuleTemplate.Appoints ? rule with { Form = RuleTemplate.Elects } : rule).Head;
        var same = _byHead.TryGetValue(head, out var known) ? known : _byHead[head] = [];
        foreach (var at in same.TakeLast(MostVariants).Reverse())
        {
            if (_entries[at].Rule.Merge(rule) is not { } whole)
                continue;
            _entries[at] = (_entries[at].Sentence, whole);
            return _entries[at].Sentence;
        }
        same.Add(_entries.Count);
        _entries.Add((sentence, rule));
        return sentence;
    }
}
