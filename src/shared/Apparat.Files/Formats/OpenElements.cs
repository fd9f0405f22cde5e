using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using AngleSharp.Html.Parser.Tokens;

namespace Apparat.Files;

/// <summary>The elements around one place of a web page, which give its words their look. No tree of the whole page is kept.</summary>
internal sealed class OpenElements(HtmlStyles styles)
{
    private const int MostDepth = 100;
    private const int MostKindsKept = 2000;
    private const int MostKindsInAParent = 32;
    private const TextAppearance Unseen = TextAppearance.Hidden | TextAppearance.Raised;

    private readonly List<(Kind Kind, TextAppearance Look)> _open = [];
    private readonly List<Kind> _outermost = [];
    private int _kindsKept;

    public bool IsUnseen => (Look & Unseen) != TextAppearance.Plain;

    public bool IsStruck => Look.HasFlag(TextAppearance.Struck);

    public TextAppearance Look => _open is [.., var last] ? last.Look : TextAppearance.Plain;

    private IDocument Page => field ??= new HtmlParser().ParseDocument("");

    /// <summary>Gives whether the element is hidden. The words of a hidden table, row or cell are read all the same: a tab or filter may hide it.</summary>
    public bool Open(HtmlTagToken tag)
    {
        // A cell ends the one before it, and a row both.
        if (tag.Name is "td" or "th" or "tr")
            Close("td", "th");
        if (tag.Name == "tr" || (tag.Name == "li" && EndsByItself("li")))
            Close(tag.Name);
        if (HtmlBlocks.Has(tag.Name) && EndsByItself("p"))
            Close("p");
        if (tag.IsSelfClosing || tag.Name is "br" or "hr" or "img" or "input" or "link" or "meta" or "col" or "wbr" or "source" or "area")
            return IsUnseen;
        var kind = KindOf(tag, _open is [.., var parent] ? parent.Kind : null);
        var look = kind.Look | (tag.Name == "table" ? TextAppearance.Plain : Look);
        if (_open.Count == MostDepth)
            _open.RemoveAt(0);
        _open.Add((kind, tag.Name is "table" or "tr" or "td" or "th" ? look & ~Unseen : look));
        return look.HasFlag(TextAppearance.Hidden);
    }

    /// <summary>Closes the last element with one of the names, and gives whether it was unseen. Nothing inside a table closes what is outside it.</summary>
    public bool Close(params ReadOnlySpan<string> names)
    {
        var at = _open.Count - 1;
        while (at >= 0 && !names.Contains(_open[at].Kind.Name) && _open[at].Kind.Name != "table")
            at--;
        if (at < 0 || !names.Contains(_open[at].Kind.Name))
            return IsUnseen;
        var look = _open[at].Look;
        _open.RemoveRange(at, _open.Count - at);
        return (look & Unseen) != TextAppearance.Plain;
    }

    // Code, footnote marks, links to edit, and the keys by which a table is sorted.
    private static bool IsClutter(HtmlTagToken tag) =>
        tag.Name is "script" or "style"
        || (
            tag.Name is "span" or "div"
            && tag.GetAttribute("class").Split(' ').Any(kind => kind is "reference" or "sortkey" or "mw-editsection")
        );

    // Not while a list is open inside it, or a strike, which a browser carries over to what follows.
    private bool EndsByItself(string name) =>
        _open.FindLast(one => one.Kind.Name == name || one.Kind.Name is "ul" or "ol" or "s" or "del" or "strike").Kind?.Name == name;

    // Many pages give each row an id of its own. It counts only if a style names it, or no two rows would be of one kind.
    private bool BearsOnLook(HtmlAttributeToken attribute) =>
        attribute.Name is "class" or "style" or "hidden" or "open" || (attribute.Name == "id" && styles.NamesId(attribute.Value));

    private Kind KindOf(HtmlTagToken tag, Kind? parent)
    {
        var kinds = parent?.Children ?? _outermost;
        foreach (var known in kinds)
        {
            if (known.Name == tag.Name && HasAttributes(tag, known.Attributes))
                return known;
        }
        if (++_kindsKept > MostKindsKept)
            Forget();
        if (kinds.Count == MostKindsInAParent)
            kinds.RemoveAt(0);
        var kind = new Kind(tag.Name, tag.Attributes.FindAll(BearsOnLook), parent);
        var own = IsClutter(tag) ? TextAppearance.Hidden : TextAppearance.Plain;
        // To make elements takes the rest of the library, which is slow to start.
        var isPlain = styles.IsEmpty && tag.Name != "dialog" && kind.Attributes.TrueForAll(one => one.Name == "class");
        kind.Look = isPlain ? own | HtmlStyles.UsualLookOf(tag.Name) : styles.LookOf(ElementOf(kind), own, isBox: tag.Name != "span");
        kinds.Add(kind);
        return kind;
    }

    private bool HasAttributes(HtmlTagToken tag, List<HtmlAttributeToken> wanted)
    {
        var at = 0;
        foreach (var attribute in tag.Attributes)
        {
            if (
                BearsOnLook(attribute) && (at == wanted.Count || wanted[at].Name != attribute.Name || wanted[at++].Value != attribute.Value)
            )
                return false;
        }
        return at == wanted.Count;
    }

    private IElement ElementOf(Kind kind)
    {
        if (kind.Element is not null)
            return kind.Element;
        kind.Element = Page.CreateElement(kind.Name.All(char.IsAsciiLetterOrDigit) ? kind.Name : "span");
        foreach (var attribute in kind.Attributes)
            kind.Element.SetAttribute(attribute.Name, attribute.Value);
        if (kind.Parent is { } parent)
            ElementOf(parent).AppendChild(kind.Element);
        return kind.Element;
    }

    private void Forget()
    {
        foreach (var (kind, _) in _open)
        {
            kind.Children.Clear();
            kind.Element = null;
        }
        _outermost.Clear();
        _kindsKept = 0;
    }

    /// <summary>All elements with the same name, attributes and ancestors. They look alike, so the styles are asked once.</summary>
    private sealed class Kind(string name, List<HtmlAttributeToken> attributes, Kind? parent)
    {
        public string Name => name;

        public List<HtmlAttributeToken> Attributes => attributes;

        /// <summary>Null also for one that lies too deep.</summary>
        public Kind? Parent { get; } = parent?.Depth < MostDepth ? parent : null;

        public List<Kind> Children { get; } = [];

        public IElement? Element { get; set; }

        public TextAppearance Look { get; set; }

        private int Depth { get; } = parent?.Depth < MostDepth ? parent.Depth + 1 : 0;
    }
}
