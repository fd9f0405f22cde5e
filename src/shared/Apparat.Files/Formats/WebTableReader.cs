using System.Globalization;
using System.Text;
using AngleSharp.Html;
using AngleSharp.Html.Parser;
using AngleSharp.Html.Parser.Tokens;
using AngleSharp.Text;

namespace Apparat.Files;

/// <summary>Reads each table of a saved web page as a sheet, and the rest as lines. No script runs and nothing is fetched.</summary>
/// <remarks>It goes through the tags, first for the styles and then for the words. A tree of the page would take many times the file's size.</remarks>
internal sealed class WebTableReader(TableInputFile file, TableLoader loader)
{
    /// <summary>On a page that was made from another format, it gives an element's line in the original.</summary>
    public const string LineAttribute = "data-apparat-line";

    private const int WidestCell = 1000;
    private const int LongestName = 60;
    private const int MostNotes = 10;

    private readonly List<WebTable> _tables = [];
    private readonly Stack<WebTable> _open = [];
    private readonly HashSet<string> _names = new(StringComparer.OrdinalIgnoreCase);
    private readonly PageLineCollector _text = new();
    private readonly HtmlStyles _styles = new(loader.Cancel);
    private StringBuilder? _openHeading;
    private string _heading = "";
    private string? _title;
    private long _cells;

    private OpenElements Elements => field ??= new(_styles);

    /// <summary>Empty, with an error, if the tables are too large.</summary>
    public static WebPage Read(TableInputFile file, string text, TableLoader loader)
    {
        var rows = Math.Max(Count("<tr>") + Count("<tr "), Count("<table"));
        return loader.Admits(file, rows, 0) ? new WebTableReader(file, loader).Read(text) : WebPage.Empty;

        int Count(string tag) => text.AsSpan().Count(tag) + text.AsSpan().Count(tag.ToUpperInvariant());
    }

    private static IEnumerable<HtmlToken> TokensOf(string text)
    {
        using var source = new TextSource(text);
        using var tokens = new HtmlTokenizer(source, HtmlEntityProvider.Resolver);
        for (var token = tokens.Get(); token.Type != HtmlTokenType.EndOfFile; token = tokens.Get())
        {
            if (token is { Type: HtmlTokenType.StartTag, Name: "script" or "style" })
                tokens.State = HtmlParseMode.Rawtext;
            yield return token;
        }
    }

    // A style sheet also holds for the words above it. False if one crosses out words with a selector that is not followed.
    private bool AddStyles(string text)
    {
        var (isFollowed, isDormant, last) = (true, false, (HtmlToken?)null);
        foreach (var token in TokensOf(text[..Math.Max(0, text.LastIndexOf("</style", StringComparison.OrdinalIgnoreCase))]))
        {
            loader.Cancel.ThrowIfCancellationRequested();
            if (token is HtmlTagToken { Name: "noscript" or "template" })
                isDormant = token.Type == HtmlTokenType.StartTag;
            if (
                !isDormant
                && token.Type == HtmlTokenType.Character
                && last is HtmlTagToken { Type: HtmlTokenType.StartTag, Name: "style" } sheet
            )
                isFollowed &= _styles.Add(token.Data, sheet.GetAttribute("media"));
            last = token;
        }
        return isFollowed;
    }

    private WebPage Read(string text)
    {
        var hasUnreadStrikes = !AddStyles(text);
        foreach (var token in TokensOf(text))
        {
            if (token is HtmlTagToken tag)
                Take(tag, opens: token.Type == HtmlTokenType.StartTag);
            else if (token.Type == HtmlTokenType.Character && !Elements.IsUnseen)
                Write(token.Data.Replace('\n', ' '));
            if (!loader.Admits(file, _text.Lines.Count, _cells))
                return WebPage.Empty;
        }
        foreach (var unclosed in _open)
            unclosed.EndRow();
        _text.EndLine();
        var sheets = _tables
            .Where(table => table.Sheet.Rows.Count > 1)
            .Select(table => table.Sheet.ToSheet(file) with { PageTitle = table.Heading, Notes = NotesBelow(table) });
        return new([.. sheets], _text.Lines) { Title = _title, HasUnreadStrikes = hasUnreadStrikes };
    }

    private List<string> NotesBelow(WebTable table) =>
        [.. _text.Lines.Skip(table.LinesAbove).Take(MostNotes).TakeWhile(line => line.HeadingLevel == 0).Select(line => line.Text)];

    private static int? LineOf(HtmlTagToken tag) =>
        tag.Attributes.Count > 0 && int.TryParse(tag.GetAttribute(LineAttribute), CultureInfo.InvariantCulture, out var line) ? line : null;

    private void Write(string text)
    {
        _openHeading?.Append(text);
        if (_open.TryPeek(out var table))
            table.Write(text, Elements.IsStruck);
        else
            _text.Write(text, Elements.Look);
    }

    // The first table below a heading is named after it. In an answer, a colon or a slash would end the name.
    private string NextName() =>
        _heading.Length is > 0 and <= LongestName
        && CellText.Of(_heading.Replace(':', ' ').Replace('/', ' ')) is [_, ..] name
        && _names.Add(name)
            ? name
            : $"table {_tables.Count + 1}";

    private void TakeHeading(HtmlTagToken tag, bool opens)
    {
        _heading = CellText.Of($"{_openHeading}");
        _openHeading = opens ? new() : null;
        // A link for the keyboard may be set as a heading.
        if (tag.Name == "h1" && _heading.Length > 0 && !_heading.StartsWith("Skip to ", StringComparison.OrdinalIgnoreCase))
            _title ??= _heading;
    }

    private void Take(HtmlTagToken tag, bool opens)
    {
        var isHidden = opens ? Elements.Open(tag) : Elements.Close(tag.Name);
        if (isHidden && tag.Name is not ("table" or "tr" or "td" or "th"))
            return;
        if (_open.Count == 0)
            _text.Take(tag.Name, opens, LineOf(tag));
        if (tag.Name is "h1" or "h2" or "h3" or "h4")
            TakeHeading(tag, opens);
        else if (opens && tag.Name == "table")
        {
            _tables.Add(new(_heading.Length > 0 ? _heading : null, _text.Lines.Count) { Sheet = { Name = NextName() } });
            _open.Push(_tables[^1]);
        }
        else if (_open.TryPeek(out var table))
        {
            _cells -= table.Cells;
            Take(tag, opens, isHidden, table);
            _cells += table.Cells;
        }
    }

    private void Take(HtmlTagToken tag, bool opens, bool isHidden, WebTable table)
    {
        switch (tag.Name)
        {
            case "table":
                _open.Pop().EndRow();
                if (_open.TryPeek(out var outer) && table.IsLayout)
                    outer.TakeWordsOf(table);
                break;
            case "thead" or "tbody" or "tfoot":
                table.EndGroup();
                break;
            case "tr":
                table.EndRow();
                if (opens)
                    table.StartRow(LineOf(tag));
                if (opens && isHidden)
                    table.Sheet.Look.HiddenLines.Add(table.Sheet.Line);
                break;
            case "td" or "th" when opens:
                var columns = Math.Min(WidestCell, SheetBuilder.Times(tag.GetAttribute("colspan")));
                table.StartCell(
                    isHeading: tag.Name == "th",
                    tag.GetAttribute("rowspan") is "0" ? WebTable.ToTheEnd : SheetBuilder.Times(tag.GetAttribute("rowspan")),
                    columns
                );
                break;
            case "input"
                when tag.GetAttribute("type").ToLowerInvariant() is "checkbox" && tag.Attributes.Exists(one => one.Name == "checked"):
                table.Tick();
                break;
            case "br" or "p" or "div" or "li" or "hr":
                table.Write("\n", isStruck: false);
                break;
        }
    }
}
