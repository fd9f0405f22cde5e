namespace Apparat.Files;

/// <summary>Parts the text of a web page into the lines that a reader sees.</summary>
internal sealed class PageLineCollector
{
    private static readonly HashSet<string> Surroundings = WordScanner.Set("nav footer title select");

    private CellWords _words = new();
    private PageLine _next = new(1, "");
    private int _surroundings;
    private bool _hasWords;
    private bool _followsAnElement;

    public List<PageLine> Lines { get; } = [];

    public void Write(string text, TextAppearance look)
    {
        if (_surroundings > 0 || text.Length == 0)
            return;
        if (!_hasWords && !string.IsNullOrWhiteSpace(text))
            (_hasWords, _next) = (true, _next with { StartsBold = look.HasFlag(TextAppearance.Bold) });
        // Style sheets in other files often set a name and a title apart.
        _words.Write(_followsAnElement && char.IsUpper(text[0]) ? $" {text}" : text, look.HasFlag(TextAppearance.Struck));
        _followsAnElement = false;
    }

    /// <param name="tag">The name of an element.</param>
    /// <param name="opens">Whether it begins here.</param>
    /// <param name="line">Its line in the file, if that is known.</param>
    public void Take(string tag, bool opens, int? line)
    {
        if (Surroundings.Contains(tag))
            _surroundings = Math.Max(0, _surroundings + (opens ? 1 : -1));
        _followsAnElement |= !opens;
        if (_surroundings > 0 || !(tag == "br" || HtmlBlocks.Has(tag)))
            return;
        EndLine();
        var deeper = tag is "ul" or "ol" ? (opens ? 1 : -1) : 0;
        _next = _next with
        {
            Number = Math.Max(_next.Number, line ?? 0),
            HeadingLevel = tag is ['h', >= '1' and <= '6' and var level] ? (opens ? level - '0' : 0) : _next.HeadingLevel,
            // The end of a description need not be written.
            Depth =
                tag is "dt" or "dl" ? 0
                : tag == "dd" ? (opens ? 1 : 0)
                : Math.Max(0, _next.Depth + deeper),
            IsItem = tag == "li" ? opens : _next.IsItem && deeper == 0,
            FollowsABreak = tag == "br" && Lines.Count > 0,
        };
    }

    public void EndLine()
    {
        if (_hasWords && _words.Read() is ([_, ..] text, var isCrossedOut))
        {
            Lines.Add(_next with { Text = text, IsCrossedOut = isCrossedOut });
            _next = new(_next.Number + 1, "") { Depth = _next.Depth };
        }
        (_words, _hasWords) = (new(), false);
    }
}
