namespace Apparat.Files;

internal enum ListRowKind
{
    Person,
    Sum,
    Heading,
    Remark,
    Doubtful,
}

/// <summary>Tells the people of a block from its sums, headings and remarks, by their words and by how they differ from the other rows.</summary>
internal sealed class RowClassifier
{
    private const int RowsSampled = 300;
    private const int FewestSummed = 3;

    private readonly List<PersonRow> _rows;
    private readonly HashSet<int> _names;
    private readonly List<PersonRow> _peers;
    private readonly List<PersonRow> _people = [];
    private readonly RowLabelTraits _rareShapes;
    private readonly int _fewestDetails;
    private readonly int _lastWithDetails;
    private readonly int _afterLastGap;
    private string? _heading;

    public RowClassifier(TableBlock block, List<PersonRow> rows)
    {
        _rows = rows;
        _names = [.. block.Places.Where(place => block.Names.Contains(place.Value)).Select(place => place.Key)];
        _afterLastGap = Enumerable
            .Range(0, rows.Count)
            .LastOrDefault(at => 2 * at > rows.Count && IsNearTheEnd(at) && FollowsAGap(at), rows.Count);
        var named = rows.Take(_afterLastGap).Where(row => row.Name.Length > 0 && !IsLabelledAsSum(row));
        _peers = [.. named.Where(row => Details(row).Any()).Take(RowsSampled)];
        if (_peers.Count == 0)
            _peers.AddRange(named.Take(RowsSampled));
        var shapes = _peers.ConvertAll(ShapeOf);
        _rareShapes = Enum.GetValues<RowLabelTraits>()
            .Where(shape => 4 * shapes.Count(other => other.HasFlag(shape)) <= shapes.Count)
            .Aggregate(RowLabelTraits.None, (all, shape) => all | shape);
        _fewestDetails = _peers.Select(row => Details(row).Count()).DefaultIfEmpty().Min();
        _lastWithDetails = rows.FindLastIndex(row => Details(row).Any());
    }

    [Flags]
    private enum RowLabelTraits
    {
        None = 0,
        OneWord = 1,
        Capitals = 2,
        Digits = 4,
        EndsInSmallLetters = 8,
        Colon = 16,
        Bold = 32,
        Merged = 64,
        Group = 128,
        Remark = 256,
        Ornament = 512,
        Thing = 1024,
    }

    private bool OpensWithAThing => !Details(_rows[0]).Any() && ShapeOf(_rows[0]).HasFlag(RowLabelTraits.Thing);

    /// <summary>The kind of each row, in their order.</summary>
    public IEnumerable<ListRowKind> Kinds()
    {
        var (section, isFooter) = (new List<PersonRow>(), false);
        for (var at = 0; at < _rows.Count; at++)
        {
            var row = _rows[at];
            var kind = row.Cells.Count(cell => cell.Length > 0) == 1 ? OfSingleCell(at) : OfSeveralCells(at, section);
            // Below the closing sums and remarks, a name may be a signature.
            if (kind == ListRowKind.Person && isFooter && row.Name.Length > 0)
                kind = ListRowKind.Doubtful;
            if (kind != ListRowKind.Doubtful)
                isFooter = kind is ListRowKind.Sum or ListRowKind.Remark && at >= _lastWithDetails && _lastWithDetails >= 0;
            if (kind == ListRowKind.Person)
                section.Add(row);
            else if (kind != ListRowKind.Remark)
                section.Clear();
            if (kind is ListRowKind.Person or ListRowKind.Doubtful)
                _people.Add(row);
            _heading = kind == ListRowKind.Heading ? row.Label : _heading;
            yield return kind;
        }
    }

    private static bool IsLabelledAsSum(PersonRow row) =>
        NonPersonRowWords.In(row.Label) is var words
        && (NonPersonRowWords.MentionsASum(words) || NonPersonRowWords.OnlyCount([.. words.TakeLast(1)]));

    private static bool IsFigure(string cell) => cell == CellError.NotCalculated || cell is [>= '0' and <= '9' or '=', ..];

    private static RowLabelTraits ShapeOf(PersonRow row)
    {
        var name = row.Label.Split(" (")[0];
        var words = name.Split(' ');
        return If(words.Length == 1, RowLabelTraits.OneWord)
            | If(name.Any(char.IsUpper) && !name.Any(char.IsLower), RowLabelTraits.Capitals)
            | If(name.Any(char.IsDigit), RowLabelTraits.Digits)
            | If(words is [[>= 'A' and <= 'Z', ..], .., [>= 'a' and <= 'z', ..]], RowLabelTraits.EndsInSmallLetters)
            | If(name.Contains(':'), RowLabelTraits.Colon)
            | If(name is ['-' or '=' or '[' or '—' or '#', ..] or ['*', '*', ..], RowLabelTraits.Ornament)
            | If(row.IsBold, RowLabelTraits.Bold)
            | If(
                row.Block.Columns.Exists(column => row.Block.Sheet.Look.MergedAcross.Contains((row.Line, column.Index))),
                RowLabelTraits.Merged
            )
            | If(NonPersonRowWords.IsGroup(row.Label), RowLabelTraits.Group)
            | If(NonPersonRowWords.MayBeAThing(NonPersonRowWords.In(name)), RowLabelTraits.Thing)
            | If(NonPersonRowWords.IsRemark(row.Label), RowLabelTraits.Remark);

        static RowLabelTraits If(bool holds, RowLabelTraits shape) => holds ? shape : RowLabelTraits.None;
    }

    private IEnumerable<string> Details(PersonRow row) => row.Cells.Where((cell, at) => cell.Length > 0 && !_names.Contains(at));

    private bool FollowsAGap(int at) =>
        at > 0
        && _rows[at].Line > _rows[at - 1].Line + 1 + _rows[at - 1].Cells.Sum(cell => cell.AsSpan().Count('\n'))
        && _rows[^1].Line - _rows[0].Line < 2 * (_rows.Count - 1);

    private ListRowKind OfSingleCell(int at)
    {
        var row = _rows[at];
        var (text, words, odd) = (row.Label, NonPersonRowWords.In(row.Label), ShapeOf(row) & _rareShapes);
        if (NonPersonRowWords.IsVacancy(text) || CellError.Is(text) || IsValueWithoutName(row))
            return ListRowKind.Person;
        if (row.Name.Length == 0 && words is [])
            return IsNearTheEnd(at) && AddsUp(row, _people) ? ListRowKind.Sum : ListRowKind.Person;
        if (NonPersonRowWords.OnlyCount(words) && (NonPersonRowWords.MentionsASum(words) || odd.HasFlag(RowLabelTraits.Digits)))
            return ListRowKind.Sum;
        if (text.EndsWith(':') || odd.HasFlag(RowLabelTraits.Ornament))
            return ListRowKind.Heading;
        if ((odd & (RowLabelTraits.Remark | RowLabelTraits.Colon)) != RowLabelTraits.None)
            return ListRowKind.Remark;
        var isTitle = at == 0 && _rows.Count > 1 && FollowsAGap(1) && odd != RowLabelTraits.None;
        var isInitial = text.Length == 1 && odd.HasFlag(RowLabelTraits.OneWord);
        if ((odd & (RowLabelTraits.Group | RowLabelTraits.Merged)) != RowLabelTraits.None || row.Name.Length == 0 || isInitial || isTitle)
            return at == _rows.Count - 1 ? ListRowKind.Remark : ListRowKind.Heading;
        return ByWeakSigns(at, odd);
    }

    // An absent member has a name and nothing else too. One sign asks, and it takes more to decide.
    private ListRowKind ByWeakSigns(int at, RowLabelTraits odd)
    {
        var isBare = _fewestDetails > 1;
        var isSetOff = FollowsAGap(at);
        // A list with sections opens with one, or sets them off. In any other, "Jo Ward" is a name.
        var mayHaveSections = isBare || isSetOff || _heading is not null || OpensWithAThing;
        if (!mayHaveSections && at < _rows.Count - 1)
            odd &= ~RowLabelTraits.Thing;
        if (odd == RowLabelTraits.None)
            return (isSetOff && (isBare || (at > _lastWithDetails && _lastWithDetails >= 0))) || (isBare && at == 0)
                ? ListRowKind.Doubtful
                : ListRowKind.Person;
        bool[] signs =
        [
            isBare,
            isSetOff,
            odd.HasFlag(RowLabelTraits.Bold),
            odd.HasFlag(RowLabelTraits.Capitals),
            (odd & ~(RowLabelTraits.Bold | RowLabelTraits.Capitals)) != RowLabelTraits.None,
        ];
        return signs.Count(sign => sign) > 1 && at < _lastWithDetails ? ListRowKind.Heading : ListRowKind.Doubtful;
    }

    private bool IsValueWithoutName(PersonRow row)
    {
        var at = Array.FindIndex(row.Cells, cell => cell.Length > 0);
        return row.Name.Length == 0 && (_peers.Count == 0 || _peers.Exists(peer => peer.Cells[at] == row.Cells[at]));
    }

    private ListRowKind OfSeveralCells(int at, List<PersonRow> section)
    {
        var row = _rows[at];
        var label = row.Name.Any(char.IsLetter)
            ? row.Name
            : row.Cells.FirstOrDefault(cell => cell.Any(char.IsLetter) && !IsFigure(cell), "");
        var words = NonPersonRowWords.In(label);
        var hasOnlyFigures = Details(row).All(cell => cell == label || IsFigure(cell));
        // Where members have only numbers, "Present" is their mark.
        var standsForAName = label == row.Name || (row.Name.Length == 0 && _peers.Count > 0 && IsNearTheEnd(at));
        if (NonPersonRowWords.OnlyCount(words) && (standsForAName || NonPersonRowWords.MentionsASum(words)))
            return ListRowKind.Sum;
        if (NonPersonRowWords.In(row.Cells[0]) is ["total" or "totals" or "subtotal"] || (hasOnlyFigures && SumsUpTheSection(words)))
            return ListRowKind.Sum;
        if (
            label.Contains(" = ")
            || (!NonPersonRowWords.IsLikeAFullName(row.Name) && Array.Exists(row.Cells, NonPersonRowWords.IsAPageNumber))
        )
            return ListRowKind.Remark;
        if (NonPersonRowWords.IsAnExample(words))
            return ListRowKind.Doubtful;
        if (NonPersonRowWords.MentionsASum(words) && hasOnlyFigures)
            return IsASum() || NonPersonRowWords.IsGroup(label) || words.Contains("subtotal") ? ListRowKind.Sum : ListRowKind.Doubtful;
        if (label.EndsWith(':'))
            return NonPersonRowWords.IsGroup(label) && !hasOnlyFigures ? ListRowKind.Doubtful : ListRowKind.Remark;
        if (hasOnlyFigures && _peers.Count > 0 && IsNearTheEnd(at) && IsASum())
            return label.Length == 0 ? ListRowKind.Sum : OfNamedSum(at);
        return row.Name.Length > 0 && IsNearTheEnd(at) ? OfClosingRow(at) : ListRowKind.Person;

        bool IsASum() => AddsUp(row, section) || (IsNearTheEnd(at) && AddsUp(row, _people));
    }

    // "Tenors" again, or "Tenors present".
    private bool SumsUpTheSection(string[] words) =>
        NonPersonRowWords.In(_heading ?? "") is [_, ..] heading
        && heading.All(words.Contains)
        && words.Except(heading).ToArray() is var rest
        && (rest is [] || NonPersonRowWords.OnlyCount(rest));

    // Testing for a grand total reads a whole column, so a long list has only its last rows tested.
    private bool IsNearTheEnd(int at) => _rows.Count - at <= RawSheet.RowsAboveHeadings;

    // One owner may have as many shares as all those above together.
    private ListRowKind OfNamedSum(int at) =>
        (IsLast: at == _lastWithDetails, IsOdd: (ShapeOf(_rows[at]) & _rareShapes) != RowLabelTraits.None) switch
        {
            (true, true) => ListRowKind.Sum,
            (false, false) => ListRowKind.Person,
            _ => ListRowKind.Doubtful,
        };

    // "Signed, J. Smith" shares no value with the people, but "Friends at the Mill, yes" does.
    private ListRowKind OfClosingRow(int at)
    {
        var (row, odd) = (_rows[at], ShapeOf(_rows[at]) & _rareShapes);
        var isSuspect =
            at >= _afterLastGap
                ? odd != RowLabelTraits.None
                : (odd & (RowLabelTraits.Remark | RowLabelTraits.EndsInSmallLetters)) != RowLabelTraits.None;
        return isSuspect && !_peers.Exists(peer => peer != row && Details(peer).Intersect(Details(row)).Any())
            ? ListRowKind.Doubtful
            : ListRowKind.Person;
    }

    // Whether a figure is the sum of those above it, or the number of marks above it.
    private static bool AddsUp(PersonRow row, List<PersonRow> above)
    {
        if (above.Count < FewestSummed)
            return false;
        return row
            .Cells.Index()
            .Any(cell => cell.Item == CellError.NotCalculated ? row.Name.Length == 0 : IsSum(cell.Index, Figure(cell.Item)));

        bool IsSum(int column, double? figure)
        {
            if (figure is not > 0)
                return false;
            var parts = above.Select(other => Figure(other.Cells[column])).OfType<double>().Where(part => part > 0).ToList();
            return parts is [] ? row.Name.Length == 0 : parts.Count >= FewestSummed && Math.Abs(parts.Sum() - figure.Value) < 1e-3 * figure;
        }
    }

    private static double? Figure(string cell) =>
        cell is [.., ',', _, _, _] ? CellValueParser.Number(cell.Replace(",", "")) : CellValueParser.Figure(cell);
}
