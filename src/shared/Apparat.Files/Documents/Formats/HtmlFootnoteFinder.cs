using System.Text.RegularExpressions;
using AngleSharp.Dom;

namespace Apparat.Files;

/// <summary>Footnotes and comments as word processors, site generators and blogs write them into a page.</summary>
internal sealed partial class HtmlFootnoteFinder
{
    private const int LongestMark = 7;
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture;

    // What the marks so far point to.
    private readonly HashSet<string> targets = [];

    [GeneratedRegex(
        @"^(note|example|annotation|commentary|(doc-|sd|mso)?(foot|end|side|margin)-?notes?(-?text|-?list|[0-9]+)?"
            + "|(mso|user-|reader-|post-)?comments?([-_]?(text|list|area|section|thread|[0-9]+))?|disqus_thread)$",
        Options,
        Timeout.Infinite
    )]
    private static partial Regex Name { get; }

    [GeneratedRegex(@"^_?(ftnt?|cmnt|edn|msocom|fn|(sd)?(foot|end)?note|cite_note)[-_:]?(ref)?[0-9]", Options, Timeout.Infinite)]
    private static partial Regex Target { get; }

    /// <summary>Whether an element is a short link to a note, or back from one. Elements have to come in the order of the page.</summary>
    public bool TakeMark(IElement element)
    {
        if (element.LocalName is not ("sup" or "a") || element.TextContent.Trim().Length is 0 or > LongestMark)
            return false;
        var link = element.LocalName is "a" ? element : element.FirstElementChild;
        var target = link?.GetAttribute("href")?.Split('#') is [_, var name] ? name : "";
        if (element.FirstElementChild?.LocalName is not ("sup" or "a") && !Target.IsMatch(target) && !IsTarget(element))
            return false;
        targets.Add(target);
        return true;
    }

    public bool IsNote(IElement element, bool isBlock)
    {
        if (element.LocalName is "aside" or "footer" || element.ClassList.Append(element.GetAttribute("role") ?? "").Any(Name.IsMatch))
            return element.LocalName is not "body";
        if (!isBlock || element.LocalName is ['h', _])
            return false;
        for (var first = element; first is not null; first = first.ChildNodes.FirstOrDefault(IsFilled) as IElement)
        {
            if (IsTarget(first))
                return first.LocalName is not ("section" or ['h', _]);
        }
        return Name.IsMatch(element.Id ?? "");
    }

    private static bool IsFilled(INode node) => node is IElement || (node is IText text && !string.IsNullOrWhiteSpace(text.Data));

    private bool IsTarget(IElement element) =>
        (element.Id ?? element.GetAttribute("name")) is { Length: > 0 } name && targets.Contains(name);
}
