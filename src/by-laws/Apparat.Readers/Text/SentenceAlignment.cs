namespace Apparat.Readers;

/// <summary>Pairs the sentences of an earlier version, of which only the marks are known, with those of the document as it is now.</summary>
internal sealed class SentenceAlignment
{
    private const int Unpaired = -1;
    private const int MostInPlace = 3;

    private readonly PassageIndex _passages;
    private readonly SentenceHash[] _then;
    private readonly SentenceHash[] _now;
    private readonly HashSet<string> _lastingHeadings;

    // For each earlier sentence its place now, and the reverse.
    private readonly int[] _placeNow;
    private readonly int[] _placeThen;

    public SentenceAlignment(ImmutableArray<string> version, PassageIndex passages)
    {
        (_then, _now) = ([.. version.Select(SentenceHash.Parse)], [.. passages.Version.Select(SentenceHash.Parse)]);
        _lastingHeadings = [.. _then.Select(mark => mark.Heading).Intersect(_now.Select(mark => mark.Heading))];
        var (then, now) = (Array.ConvertAll(_then, mark => mark.Words), passages.Marks);
        (_passages, _placeNow, _placeThen) = (passages, [.. then.Select(_ => Unpaired)], [.. now.Select(_ => Unpaired)]);
        // The ends come first, so that a sentence which stands twice keeps its own place.
        var head = then.Zip(now).TakeWhile(pair => pair.First == pair.Second).Count();
        var tail = then.Skip(head).Reverse().Zip(now.Skip(head).Reverse()).TakeWhile(pair => pair.First == pair.Second).Count();
        var free = now.Index()
            .SkipLast(tail)
            .GroupBy(mark => mark.Item, mark => mark.Index)
            .ToDictionary(same => same.Key, same => new Queue<int>(same));
        for (var old = 0; old < then.Length; old++)
        {
            var place = old + now.Length - then.Length;
            if (old >= then.Length - tail || (free.TryGetValue(then[old], out var places) && places.TryDequeue(out place)))
                (_placeNow[old], _placeThen[place]) = (place, old);
        }
    }

    /// <summary>The sentences that are new or reworded, or that have moved into another clause or under another heading.</summary>
    public IEnumerable<Passage> Changed =>
        Enumerable
            .Range(0, _placeThen.Length)
            .Where(place => _placeThen[place] == Unpaired || HasMoved(place) || MayMeanOtherwise(_then[_placeThen[place]], _now[place]))
            .Select(place => _passages[place])
            .Where(sentence => !_passages.MarksOfHeadings.Contains(_passages.MarkOf(sentence)));

    /// <summary>The earlier places of the sentences that are gone, beyond those that stand there now.</summary>
    public IEnumerable<int> Struck =>
        Enumerable
            .Range(0, _placeNow.Length)
            .Where(old => !IsKept(old) && !_passages.MarksOfHeadings.Contains(_then[old].Words) && !IsReplaced(old));

    public bool HasChanges => Changed.Any() || Struck.Any();

    /// <summary>Whether even the order of the sentences is the same.</summary>
    public bool IsSameText => !HasChanges && _then.Select(mark => mark.Words).SequenceEqual(_passages.Marks, StringComparer.Ordinal);

    public bool IsKept(int old) => _placeNow[old] != Unpaired;

    /// <summary>An earlier sentence as it is now, or else those that stand in its place; none if it was struck out.</summary>
    public IEnumerable<Passage> Find(int old)
    {
        if (IsKept(old))
            return [_passages[_placeNow[old]]];
        var gap = GapAt(old);
        return gap.LengthNow == gap.LengthThen ? [_passages[gap.Now + old - gap.Then]]
            : gap.LengthNow <= MostInPlace ? Enumerable.Range(gap.Now, gap.LengthNow).Select(place => _passages[place])
            : [];
    }

    /// <summary>The sentence after which one was struck out; null at the start.</summary>
    public Passage? Before(int old) => GapAt(old).Now is > 0 and var place ? _passages[place - 1] : null;

    private bool IsReplaced(int old) =>
        GapAt(old) is var gap
        && old - gap.Then < gap.LengthNow
        && !_passages.MarksOfHeadings.Contains(_passages.MarkOf(_passages[gap.Now + old - gap.Then]));

    private bool MayMeanOtherwise(SentenceHash then, SentenceHash now)
    {
        var hasOtherSigns = then.Signs is not null && then.Signs != now.Signs;
        var hasOtherHeading = then.Heading.Length > 0 && now.Heading.Length > 0 && then.Heading != now.Heading;
        var isOnlyRenamed = !_lastingHeadings.Overlaps([then.Heading, now.Heading]);
        return hasOtherSigns || (hasOtherHeading && !isOnlyRenamed);
    }

    private bool HasMoved(int place)
    {
        if (place == 0 || _placeThen[place - 1] == Unpaired)
            return false;
        var follower = Array.FindIndex(_placeNow, _placeThen[place - 1] + 1, other => other != Unpaired);
        return follower != _placeThen[place] && _passages.Beside(_passages[place], -1) is not null;
    }

    // The run of unpaired sentences around an earlier one, and the run that follows the same sentence now.
    private (int Then, int LengthThen, int Now, int LengthNow) GapAt(int old)
    {
        var then = _placeNow.AsSpan(0, old).LastIndexOfAnyExcept(Unpaired) + 1;
        var now = then == 0 ? 0 : _placeNow[then - 1] + 1;
        return (then, RunAt(_placeNow.AsSpan(then)), now, RunAt(_placeThen.AsSpan(now)));

        static int RunAt(Span<int> places) => places.IndexOfAnyExcept(Unpaired) is >= 0 and var length ? length : places.Length;
    }
}
