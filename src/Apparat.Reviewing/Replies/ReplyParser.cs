using System.Text.RegularExpressions;
using Apparat.Reviewing.Page;

namespace Apparat.Reviewing.Replies;

/// <summary>A line of a model's rulebook that does not count, and why.</summary>
internal sealed record LeftOutLine(string Line, string Reason);

/// <summary>Cuts a model's rulebook into blocks and rows, and finds their sentences in the document as it is now.</summary>
internal sealed partial class ReplyParser
{
    public const string Changed = "its clause has changed";

    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture;
    private const int MostCited = 12;

    private static readonly HashSet<string> Keys = new(
        "seats filled term limit voters quorum vote tie proxies notice delivery due by request within needs meetings rejected unless fails note how fix".Split(
            ' '
        ),
        StringComparer.OrdinalIgnoreCase
    );

    private readonly SavedModelRulebook _saved;
    private readonly PassageIndex _passages;
    private readonly ILookup<string, int> _now;
    private readonly ILookup<string, int> _then;

    // Null after a heading that could not be read: its rows must not join the block before it.
    private ReplyBlock? _open;

    public ReplyParser(SavedModelRulebook saved, PassageIndex passages)
    {
        (_saved, _passages, _now, _then) = (saved, passages, PlacesOf(passages.Marks), PlacesOf(saved.Sentences));
        foreach (var line in saved.Lines)
            Read(line);
    }

    public List<ReplyBlock> Blocks { get; } = [];

    public List<LeftOutLine> LeftOut { get; } = [];

    /// <summary>Whether a block may be missing, or the document has sentences that the model has not seen.</summary>
    public bool HasGaps
    {
        get => field || _now.Any(mark => !_then.Contains(mark.Key));
        private set;
    }

    [GeneratedRegex(@"^((?<kind>BODY|DECISION) +(?<id>[a-z0-9_-]{1,40})|(?<kind>WEAK)( *\d)?) *= *(?<name>.+)$", Options, Timeout.Infinite)]
    private static partial Regex Heading { get; }

    [GeneratedRegex(@"^(?<key>[a-z]{2,12}) *(\((?<case>[^:]{0,200})\))? *: *(?<value>.+)$", Options, Timeout.Infinite)]
    private static partial Regex Row { get; }

    [GeneratedRegex(@" ?\[[0-9 ,;-]{1,100}\]", Options, Timeout.Infinite)]
    private static partial Regex Citation { get; }

    [GeneratedRegex(@"(?<first>[0-9]{1,6})( ?- ?(?<last>[0-9]{1,6}))?", Options, Timeout.Infinite)]
    private static partial Regex Numbers { get; }

    private static ILookup<string, int> PlacesOf(ImmutableArray<string> marks) => marks.Index().ToLookup(m => m.Item, m => m.Index);

    private void Read(string line)
    {
        var (words, cited) = (Citation.Replace(line, "").Trim(), NumbersIn(line));
        var isUnknown = cited.Exists(number => number < 1 || number > _saved.Sentences.Length);
        var places = isUnknown ? [] : cited.ConvertAll(Find);
        ImmutableArray<Passage> sources = [.. places.OfType<Passage>()];
        if (Heading.Match(words) is { Success: true, Groups: var heading })
        {
            var kind = Enum.Parse<BlockKind>(heading["kind"].Value, ignoreCase: true);
            Blocks.Add(_open = new(kind, heading["id"].Value.ToLowerInvariant().Replace('_', '-'), heading["name"].Value, sources));
        }
        else if (Row.Match(words) is not { Success: true, Groups: var row })
            LeaveOut(line, "it is neither a heading nor a row", mayBeHeading: MayBeHeading(words));
        else if (!Keys.Contains(row["key"].Value))
            LeaveOut(line, "there is no such row", mayBeHeading: MayBeHeading(words));
        else if (_open is null)
            LeaveOut(line, "it stands under no heading");
        else if (isUnknown || places.Contains(null))
            LeaveOut(line, isUnknown ? "the document has no sentence with that number" : Changed);
        else
            _open.Rows.Add(new(line, row["key"].Value.ToLowerInvariant(), row["case"].Value.Trim(), row["value"].Value, sources));
    }

    private static bool MayBeHeading(string words) => words.Contains('=', StringComparison.Ordinal) || words.Take(4).All(char.IsUpper);

    private void LeaveOut(string line, string reason, bool mayBeHeading = false)
    {
        LeftOut.Add(new(line, reason));
        _open?.IsDamaged = true;
        if (mayBeHeading)
            (_open, HasGaps) = (null, true);
    }

    private static List<int> NumbersIn(string line) =>
        [
            .. (
                from citation in Citation.Matches(line)
                from span in Numbers.Matches(citation.Value)
                let first = AnswerParser.Whole(span.Groups["first"].Value)!.Value
                let last = AnswerParser.Whole(span.Groups["last"].Value) ?? first
                from number in Enumerable.Range(first, Math.Clamp(last - first + 1, 1, MostCited))
                select number
            )
                .Distinct()
                .Take(MostCited),
        ];

    // Null if the sentence is gone, or its clause has gained a sentence, or may have lost one beside it.
    private Passage? Find(int number)
    {
        var (place, mark) = (number - 1, _saved.Sentences[number - 1]);
        if (_now[mark].Count() != _then[mark].Count())
            return null;
        var passage = _passages[_now[mark].ElementAt(_then[mark].Count(other => other < place))];
        var hasNeighbours = _saved.Sentences.Skip(place - 1).Take(place == 0 ? 2 : 3).All(_now.Contains);
        return hasNeighbours && _passages.MarksOfClause(passage).All(_then.Contains) ? passage : null;
    }
}
