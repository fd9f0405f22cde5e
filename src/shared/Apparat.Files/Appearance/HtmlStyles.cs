using System.Text.RegularExpressions;
using AngleSharp.Css.Dom;
using AngleSharp.Css.Parser;
using AngleSharp.Dom;

namespace Apparat.Files;

/// <summary>What in a page's own style sheets bears on its meaning: numerals of lists, and bold, raised, hidden, white and crossed-out words.</summary>
internal sealed partial class HtmlStyles(CancellationToken cancel)
{
    private const int MostRulesForAName = 500;
    private const int MostSelectorParts = 5;
    private const string Numerals = "list-style";
    private const string Weight = "font-weight";
    private const string Decoration = "text-decoration";
    private const string Alignment = "vertical-align";
    private const string Ink = "color";
    private const string Direction = "flex-direction";
    private const string LineAbove = "border-top";
    private const string LineBelow = "border-bottom";

    private static readonly string[] Grounds = ["background-image", "background-color", "background"];

    // No table of lambdas: to set one up would make every Markdown file load the library for HTML.
    private static readonly string[] Hiding = ["display", "visibility", "font-size", "opacity", "left", "top", "clip"];

    // By the class or id that an element must have, since exported pages have thousands of rules.
    private readonly Dictionary<(string Property, string Name), List<Rule>> rules = [];
    private readonly HashSet<string> ids = [];
    private int count;
    private bool hasSkippedColours;
    private bool hasSkippedHiding;
    private bool? hasLinkedSheet;

    [GeneratedRegex(@"/\*.*?(\*/|\z)|<!--|-->", RegexOptions.Singleline | RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Comment { get; }

    [GeneratedRegex(@"(?<=[.#])[\w-]+$", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex LastName { get; }

    [GeneratedRegex(@"(?<=#)[\w-]+", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Id { get; }

    [GeneratedRegex(@"^-(9{3}|\d{4,})[a-z]+$", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex OffThePage { get; }

    [GeneratedRegex(@"^rect\(([ ,]*[01](px)?){4} *\)$", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex NoArea { get; }

    public bool IsEmpty => count == 0;

    /// <summary>Whether a rule names this id, so that it may bear on an element's look.</summary>
    public bool NamesId(string id) => ids.Contains(id);

    /// <summary>How an element is set if no style and no attribute changes it.</summary>
    public static TextAppearance UsualLookOf(string element) =>
        element switch
        {
            "b" or "strong" => TextAppearance.Bold,
            "del" or "s" or "strike" => TextAppearance.Struck,
            "sup" => TextAppearance.Raised,
            _ => TextAppearance.Plain,
        };

    /// <summary>False if the sheet crosses out words with a selector that is not followed.</summary>
    public bool Add(string sheet, string? media)
    {
        var isFollowed = true;
        var (parser, inner) = (new CssSelectorParser(), (string?)null);
        foreach (var rule in Comment.Replace(sheet, " ").Split('}'))
        {
            cancel.ThrowIfCancellationRequested();
            // Before the selectors there may be "@media print {" or "@charset ...;".
            var pieces = rule.Split('{');
            inner = pieces.Length switch
            {
                1 => null,
                2 => inner,
                _ => pieces[0].Split(';')[^1].Replace("@media", "", StringComparison.OrdinalIgnoreCase),
            };
            if (pieces is not [.., var selectors, var declarations])
                continue;
            // What only a narrow window hides is still seen in any other.
            var holdsAtAnyWidth =
                (inner ?? media)?.Split(',', StringSplitOptions.TrimEntries).Any(one => one is "print" or "screen" or "all" or "") != false;
            var isForDarkScreens = (inner ?? media)?.Contains("dark", StringComparison.OrdinalIgnoreCase) == true;
            string[] properties =
            [
                Numerals,
                Weight,
                Decoration,
                Alignment,
                Direction,
                "position",
                LineAbove,
                LineBelow,
                .. isForDarkScreens ? [] : Grounds,
            ];
            foreach (var property in properties.Concat(holdsAtAnyWidth ? Hiding.Append(Ink) : []))
            {
                if (ValueIn(declarations, property) is not { } value)
                    continue;
                foreach (var one in selectors.Split(';')[^1].Split(',', StringSplitOptions.TrimEntries))
                {
                    ids.UnionWith(Id.Matches(one).Select(id => id.Value));
                    if (IsSimple(one) && TryAdd((property, LastName.Match(one).Value), parser.ParseSelector(one), value))
                        continue;
                    isFollowed &= !Strikes(value);
                    hasSkippedHiding |= Hides(property, value);
                    hasSkippedColours |= property == Ink || Grounds.Contains(property);
                }
            }
        }
        return isFollowed;
    }

    public TextAppearance LookOf(IElement element, TextAppearance outer) => LookOf(element, outer, element.ChildElementCount > 0);

    /// <summary>For an element whose content is not read yet, with a guess whether it is a box around other elements.</summary>
    public TextAppearance LookOf(IElement element, TextAppearance outer, bool isBox)
    {
        var look = outer | UsualLookOf(element.LocalName);
        var decoration = Value(element, Decoration);
        if (Strikes(decoration))
            look |= TextAppearance.Struck;
        if (element.LocalName is "ins")
            look |= TextAppearance.Inserted;
        if (Underlines(element, decoration))
            look |= TextAppearance.Underlined;
        if (IsHidden(element, isBox))
            look |= TextAppearance.Hidden;
        if (Value(element, Alignment) is "super")
            look |= TextAppearance.Raised;
        return Value(element, Weight) is { } weight
            ? look.With(TextAppearance.Bold, weight is "bold" or "bolder" or [>= '6' and <= '9', '0', '0'])
            : look;
    }

    /// <summary>The outer look, with the colours that an element gives to its letters and their ground.</summary>
    public TextAppearance ColoursOf(IElement element, TextAppearance outer)
    {
        var ground = Grounds
            .Select(property => Value(element, property))
            .Concat([element.GetAttribute("background"), element.GetAttribute("bgcolor")])
            .Select(WrittenColour.Shades)
            .Max();
        var look = outer.With(TextAppearance.Shaded, ground);
        var ink = Value(element, Ink) ?? (element.LocalName is "font" ? element.GetAttribute("color") : null);
        if (ink is null or "inherit")
            return element.LocalName is "a" && element.HasAttribute("href") ? look & ~TextAppearance.White : look;
        if (!WrittenColour.IsWhite(ink))
            return look & ~TextAppearance.White;
        return look | (IsWhiteByDesign(element) ? TextAppearance.Colours : TextAppearance.White);
    }

    // A whole part of a page is set in white for a dark ground, which a linked sheet or a picture may give.
    private bool IsWhiteByDesign(IElement element) =>
        element.LocalName is "html" or "body" or "main"
        || ((HtmlBlocks.Has(element.LocalName) || element.LocalName is "td" or "th" or "tr") && HasUnknownColours(element))
        || (ValueIn(element.GetAttribute("style"), Ink) is null && element.Children.Any(child => HtmlBlocks.Has(child.LocalName)));

    private bool HasUnknownColours(IElement element) => hasSkippedColours || HasLinkedSheet(element);

    private bool HasLinkedSheet(IElement element) => hasLinkedSheet ??= element.Owner?.QuerySelector("link[rel~=stylesheet i]") is not null;

    /// <summary>Whether it is one of two figures side by side, and a style that is not followed may hide it or strike it out.</summary>
    public bool MayBeReplacedFigure(IElement element) =>
        element is { ChildElementCount: 0, ClassName.Length: > 0 }
        && !HtmlBlocks.Has(element.LocalName)
        && element.LocalName is not ("td" or "th")
        && element.TextContent.Trim() is [>= '0' and <= '9', ..] and [.., >= '0' and <= '9']
        && (
            element.NextSibling is IText { Data: var after } && after.TrimStart() is [>= '0' and <= '9', ..]
            || element.PreviousSibling is IText { Data: var before } && before.TrimEnd() is [.., >= '0' and <= '9']
        )
        && (hasSkippedHiding || HasLinkedSheet(element))
        && (LookOf(element, TextAppearance.Plain) & (TextAppearance.Hidden | TextAppearance.Struck | TextAppearance.Raised))
            == TextAppearance.Plain;

    /// <summary>Whether it is hidden on the screen or in print. A page that hides all of itself waits for a script.</summary>
    public bool IsHidden(IElement element) => IsHidden(element, element.ChildElementCount > 0);

    private bool IsHidden(IElement element, bool isBox) =>
        element.LocalName is not ("html" or "body" or "main")
        && (
            element.GetAttribute("hidden") is not (null or "until-found")
            || (element.LocalName is "dialog" && !element.HasAttribute("open"))
            // On a box around other elements, no size or opacity is a trick of layout.
            || Hiding.Any(property =>
                !(isBox && property is "font-size" or "opacity") && Applies(property, element) && Hides(property, Value(element, property))
            )
        );

    private bool Applies(string property, IElement element) =>
        property switch
        {
            "left" or "top" => Value(element, "position") is not (null or "static"),
            "clip" => Value(element, "position") is "absolute" or "fixed",
            _ => true,
        };

    private static bool Hides(string property, string? value) =>
        (property, value?.ToLowerInvariant()) switch
        {
            ("display", "none") or ("visibility", "hidden" or "collapse") => true,
            ("font-size", "0" or "0px" or "0pt" or "0em") or ("opacity", "0") => true,
            ("left" or "top", { } offset) => OffThePage.IsMatch(offset),
            ("clip", { } area) => NoArea.IsMatch(area),
            _ => false,
        };

    /// <summary>Whether the two children of an element stand one above the other.</summary>
    public bool AreStacked(IElement upper, IElement lower) =>
        Value(upper.ParentElement!, Direction) is "column"
        || Value(upper.ParentElement!, "display") is "inline-grid"
        || new[] { upper, lower }.Any(part => Value(part, "display") is "block" or "table-row");

    public bool HaveBarBetween(IElement upper, IElement lower) =>
        new[] { Value(upper, LineBelow), Value(lower, LineAbove) }.Any(border => border is not (null or "none" or "0"));

    public bool HidesNumbers(IElement list) => Value(list, Numerals) is "none";

    /// <summary>Such as "lower-alpha" or "a"; null if nothing says.</summary>
    public string? NumeralsOf(IElement list) => Value(list, Numerals)?.Split(' ')[0] ?? list.GetAttribute("type");

    // Matching a long or nested selector can take exponential time.
    private static bool IsSimple(string selector) =>
        selector.Length < 200 && !selector.AsSpan().ContainsAny("(:@~+") && selector.Split().Length <= MostSelectorParts;

    private static bool Strikes(string? decoration) => decoration?.Contains("line-through", StringComparison.OrdinalIgnoreCase) == true;

    // A link is underlined only to show that it is one.
    private static bool Underlines(IElement element, string? decoration) =>
        (element.LocalName is "u" || decoration?.Contains("underline", StringComparison.OrdinalIgnoreCase) == true)
        && element.LocalName is not "a"
        && element.ParentElement?.LocalName is not "a"
        && element.FirstElementChild?.LocalName is not "a";

    private static string? ValueIn(string? declarations, string property) =>
        declarations
            ?.Split(';')
            .Select(declaration => declaration.Split(':', 2, StringSplitOptions.TrimEntries))
            .LastOrDefault(parts =>
                parts.Length == 2
                && parts[0].StartsWith(property, StringComparison.OrdinalIgnoreCase)
                && parts[0][property.Length..] is "" or "-type" or "-line"
            )
            ?[1].Split('!', StringSplitOptions.TrimEntries)[0];

    private bool TryAdd((string Property, string Name) key, ISelector? selector, string value)
    {
        var alike = rules.GetOrAdd(key, _ => []);
        if (selector is null || alike.Count >= MostRulesForAName)
            return false;
        alike.Add(new(selector, count++, value));
        return true;
    }

    private string? Value(IElement element, string property)
    {
        cancel.ThrowIfCancellationRequested();
        return ValueIn(element.GetAttribute("style"), property)
            ?? element
                .ClassList.Union([element.Id ?? "", ""])
                .SelectMany(name => rules.GetValueOrDefault((property, name)) ?? [])
                .Where(rule => rule.Selector.Match(element, scope: null))
                .OrderBy(rule => rule.Selector.Specificity)
                .ThenBy(rule => rule.Order)
                .LastOrDefault()
                ?.Value;
    }

    // Not a tuple, which would make every Markdown file load the library for HTML.
    private sealed record Rule(ISelector Selector, int Order, string Value);
}
