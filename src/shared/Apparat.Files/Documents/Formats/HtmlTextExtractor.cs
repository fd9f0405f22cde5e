using System.Text.RegularExpressions;
using AngleSharp.Dom;

namespace Apparat.Files;

/// <summary>The words of a parsed web page, without its menus.</summary>
internal sealed partial class HtmlTextExtractor(
    ExtractedLineCollector into,
    HtmlStyles styles,
    int firstLine,
    Dictionary<IElement, IElement> tabsByPanel,
    HashSet<string> folded
)
{
    private const int LevelOfTabs = 2;

    private readonly LineWriter writer = new(into) { LineNumber = firstLine };
    private readonly List<string> hidden = [];
    private readonly HtmlFootnoteFinder notes = new();
    private readonly HashSet<IElement> tabs = [.. tabsByPanel.Values];

    // Most of what pages hide is menus and dialogs, which need no notice.
    [GeneratedRegex(
        @"\b(shall|may|must|not|quorum|majority|elect(s|ed)?|votes?|(members?|board|directors?) (is|are|can|will))\b",
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase,
        Timeout.Infinite
    )]
    private static partial Regex SoundsLikeARule { get; }

    public static void Write(IDocument page, ExtractedLineCollector into, HtmlStyles styles, TextAppearance look, int firstLine)
    {
        var text = new HtmlTextExtractor(into, styles, firstLine, TabsIn(page), FoldedIn(page));
        var root = page.GetElementsByTagName("main") is [var main] ? main : page.DocumentElement;
        var around = root.GetInclusiveAncestors().OfType<IElement>().Reverse();
        text.WriteChildren(root, around.Aggregate(look, (outer, element) => styles.ColoursOf(element, outer)));
        text.writer.Finish();
        // A script may show it, so the user gets the chance to disagree.
        if (text.hidden.Count > 0)
            into.Tell($"Text that the page hides was left out: {ProseHeuristics.Beginnings(text.hidden)}.");
    }

    // Tabs stand in a row before their panels, and each is the heading of the panel that it controls (WAI-ARIA 1.2, "tab").
    private static Dictionary<IElement, IElement> TabsIn(IDocument page)
    {
        var byPanel = page.QuerySelectorAll("[role=tab][aria-controls]").ToLookup(tab => tab.GetAttribute("aria-controls"));
        return page.QuerySelectorAll("[role=tabpanel][id]")
            .Where(panel => byPanel[panel.Id].FirstOrDefault()?.Contains(panel) == false && panel.QuerySelector("h1, h2, h3, h4") is null)
            .ToDictionary(panel => panel, panel => byPanel[panel.Id].First());
    }

    // The ids of the parts that a click or a script unfolds. They are hidden only until then.
    private static HashSet<string> FoldedIn(IDocument page) =>
        [
            .. page
                .All.SelectMany(control => control.Attributes)
                .Where(target => target.Name is "aria-controls" or "data-target" or "data-bs-target" or "href")
                .Where(target =>
                    target.Name is not "href"
                    || target.OwnerElement!.Attributes.Any(a => a.Name.EndsWith("toggle", StringComparison.Ordinal))
                )
                .SelectMany(target => target.Value.Split(' ', '#')),
            // React sends a part that loads late as a hidden "S:1", which takes the place of the template "B:1".
            .. page.QuerySelectorAll("template[id^='B:']").Select(place => $"S{place.Id![1..]}"),
        ];

    private static (string Name, string Text, IEnumerable<IElement> Children) Parts(IElement math) =>
        (math.LocalName, math.TextContent, math.Children);

    private static bool IsBlock(string name) =>
        name
            is "p"
                or "para"
                or "div"
                or "section"
                or "article"
                or "blockquote"
                or "header"
                or "center"
                or "table"
                or "caption"
                or "dl"
                or "dt"
                or "dd"
                or "li"
                or "details"
                or "summary"
                or "address"
                or "figure"
                or "hr";

    // A field outside a paragraph is a search box or the like.
    private static string Filled(IElement field) =>
        field switch
        {
            _ when field.ParentElement?.LocalName is "form" or "div" or "body" => "",
            { LocalName: "select" } => (
                field.Children.FirstOrDefault(o => o.HasAttribute("selected")) ?? field.FirstElementChild
            )?.TextContent,
            { LocalName: "textarea" } => field.TextContent,
            _ when field.GetAttribute("type") is "checkbox" or "radio" => $"{TickBox.Of(field.HasAttribute("checked"))} ",
            _ => field.GetAttribute("type") is null or "text" or "number" or "date" ? field.GetAttribute("value") : "",
        } ?? "";

    // What is left out keeps its line ends, so that the lines after it keep their numbers.
    private string Preformatted(INode node, TextAppearance outer)
    {
        if (node is not IElement element)
            return into.Seen((node as IText)?.Data ?? "", outer);
        var colours = styles.ColoursOf(element, outer);
        var text = element.LocalName is "br" ? "\n" : string.Concat(element.ChildNodes.Select(child => Preformatted(child, colours)));
        var look = styles.LookOf(element, TextAppearance.Plain);
        into.Observe(look);
        if (into.Prints(look))
            return look.HasFlag(TextAppearance.Raised) ? FootnoteMarkRemover.Raised(text) : text;
        return new('\n', text.AsSpan().Count('\n'));
    }

    private void WriteChildren(INode parent, TextAppearance look)
    {
        var nodes = parent.ChildNodes.Where(node => node is IElement || parent is not IElement { LocalName: "dl" }).ToList();
        for (var i = 0; i < nodes.Count; i++)
        {
            if (nodes[i] is IElement { LocalName: "dt" } term && nodes.ElementAtOrDefault(i + 1) is IElement { LocalName: "dd" } meaning)
            {
                writer.Define(() => Write(term, look | TextAppearance.Bold), () => Write(meaning, look));
                i++;
            }
            else if (nodes[i] is IElement element)
                Write(element, look);
            else if (nodes[i] is IText text)
            {
                writer.Write(text.Data, look);
                writer.LineNumber += text.Data.AsSpan().Count('\n');
            }
        }
    }

    private void Write(IElement element, TextAppearance look)
    {
        if (element.SourceReference is { Position.Line: > 0 and var line })
            writer.LineNumber = firstLine - 1 + line;
        look = styles.LookOf(element, styles.ColoursOf(element, look)).With(TextAppearance.Hidden, IsFolded(element) ? false : null);
        if (tabsByPanel.Remove(element, out var tab))
            WriteBlock(tab, LevelOfTabs, look);
        switch (element.LocalName)
        {
            // MathJax keeps a formula in a script.
            case "script" when element.GetAttribute("type")?.StartsWith("math/tex", StringComparison.Ordinal) == true:
                writer.Insert("formula", FormulaTextReader.OfTex(element.TextContent), look & ~TextAppearance.Hidden);
                break;
            case "head" or "script" or "style" or "nav" or "noscript" or "template" or "rt" or "rp":
            case "a" when writer.HeadingLevel > 0 && element.TextContent.Trim() is "¶" or "#" or "🔗":
            case not null when notes.TakeMark(element) || element.GetAttribute("role") is "navigation" || tabs.Contains(element):
                break;
            case not null when into.Drops(look):
                into.Observe(look);
                writer.Drop();
                break;
            case not null when look.HasFlag(TextAppearance.Hidden):
                if (ExtractedLineCollector.Folded(element.TextContent) is var words && SoundsLikeARule.IsMatch(words))
                    hidden.Add(words);
                break;
            case "math":
                writer.Insert("formula", FormulaTextReader.Of(element, Parts), look);
                break;
            case "img" or "svg" or "iframe" or "object" or "embed" or "canvas":
                writer.Ornament("picture", look);
                break;
            case "input" or "select" or "textarea":
                writer.Write(Filled(element), look);
                break;
            case "br":
                writer.End(LineBreakKind.LineBreak);
                break;
            case "pre":
                writer.End();
                PlainTextFormat.Read(Preformatted(element, look), into, writer.LineNumber);
                break;
            case "tr":
                writer.Row(element.Children, cell => Write(cell, look));
                break;
            case ['h', >= '1' and <= '6' and var level]:
                WriteBlock(element, level - '0', look);
                break;
            case { } name when IsBlock(name) || name is "aside" or "footer" or "ol" or "ul":
                WriteBlock(element, writer.HeadingLevel, look);
                break;
            case not null when !writer.IsNote && notes.IsNote(element, isBlock: false):
                writer.Note(() => WriteChildren(element, look));
                break;
            case not null when StackedNumbersIn(element) is [var over, var under]:
                var fraction = $"{over.TextContent.Trim()}/{under.TextContent.Trim()}";
                writer.Insert("formula", styles.HaveBarBetween(over, under) ? fraction : null, look);
                break;
            default:
                writer.Anchor ??= element.Id ?? element.GetAttribute("name");
                WriteChildren(element, look);
                break;
        }
    }

    // A fraction that is set by styles. Read in a row, its two numbers would become one.
    private IElement[] StackedNumbersIn(IElement element)
    {
        if (element.ChildElementCount is not (2 or 3) || element.ChildNodes.OfType<IText>().Any(text => text.Data.Trim().Length > 0))
            return [];
        var shown = element.Children.Where(part => !styles.IsHidden(part)).ToArray();
        var areNumbers = Array.TrueForAll(shown, part => ClauseNumerals.Whole(part.TextContent.Trim()) is not null);
        return areNumbers && shown is [var over, var under] && styles.AreStacked(over, under) ? shown : [];
    }

    private bool IsFolded(IElement element) =>
        element.GetAttribute("role") is "tabpanel" || (element.Id is [_, ..] id && folded.Contains(id));

    private void WriteBlock(IElement element, int headingLevel, TextAppearance look)
    {
        writer.End();
        var outer = (writer.HeadingLevel, writer.IsNote);
        (writer.HeadingLevel, writer.IsNote) = (headingLevel, writer.IsNote || notes.IsNote(element, isBlock: true));
        writer.Anchor = element.Id ?? writer.Anchor;
        if (element.LocalName is "ol" or "ul")
            WriteList(element, look & TextAppearance.Colours);
        else
            WriteChildren(element, look);
        writer.End();
        (writer.HeadingLevel, writer.IsNote) = outer;
    }

    private void WriteList(IElement list, TextAppearance colours)
    {
        var style = styles.NumeralsOf(list) switch
        {
            "a" or "lower-alpha" or "lower-latin" => NumeralStyle.LowerLetter,
            "A" or "upper-alpha" or "upper-latin" => NumeralStyle.UpperLetter,
            "i" or "lower-roman" => NumeralStyle.LowerRoman,
            "I" or "upper-roman" => NumeralStyle.UpperRoman,
            _ => list.LocalName is "ol" ? NumeralStyle.Decimal : NumeralStyle.Bullet,
        };
        var number = (ClauseNumerals.Whole(list.GetAttribute("start")) ?? 1) - 1;
        foreach (var node in list.ChildNodes)
        {
            if (node is not IElement item)
            {
                writer.Write((node as IText)?.Data ?? "");
                continue;
            }
            // A list whose numbers are typed into its items has the automatic ones switched off.
            if (
                item.LocalName is "li"
                && !styles.IsHidden(item)
                && !(styles.HidesNumbers(list) && NumberingLabel.Read(ExtractedLineCollector.Folded(item.TextContent)) is not null)
            )
            {
                number = ClauseNumerals.Whole(item.GetAttribute("value")) ?? number + 1;
                writer.End();
                writer.Label(style == NumeralStyle.Bullet ? ExtractedLine.Bullet : ClauseNumerals.Write(number, style) + ".");
                writer.IsCounted = style != NumeralStyle.Bullet;
            }
            writer.Indent += ExtractedLine.IndentStep;
            Write(item, colours);
            writer.Indent -= ExtractedLine.IndentStep;
        }
    }
}
