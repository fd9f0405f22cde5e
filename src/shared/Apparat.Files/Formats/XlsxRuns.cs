using System.Xml;

namespace Apparat.Files;

/// <summary>A text of an .xlsx file, whose parts may have their own fonts. A part without one has the cell's.</summary>
internal sealed class XlsxRuns
{
    private readonly List<(string Text, bool? IsStruck)> _runs = [];

    /// <summary>Reads the element "si" or "is" at which the reader stands.</summary>
    public static XlsxRuns Of(XmlReader item)
    {
        var (text, depth, isStruck) = (new XlsxRuns(), item.Depth, (bool?)null);
        var (part, element) = ("", "");
        for (var isOpen = !item.IsEmptyElement; isOpen && item.Read(); isOpen = item.Depth > depth)
        {
            element = item.NodeType switch
            {
                XmlNodeType.Element when !item.IsEmptyElement => item.LocalName,
                XmlNodeType.EndElement => "",
                _ => element,
            };
            if (item.NodeType == XmlNodeType.Element && item.Depth == depth + 1)
                (part, isStruck) = (item.LocalName, null);
            else if (item is { NodeType: XmlNodeType.Element, LocalName: "rPr" or "strike" })
                isStruck = item.LocalName == "strike" && item["val"] is not ("0" or "false");
            // Other parts tell how to pronounce it.
            else if (element == "t" && part is "t" or "r" && item.HasValue)
                text._runs.Add((Unescaped(item.Value), isStruck));
        }
        return text;
    }

    /// <summary>Excel writes a sign that XML cannot hold as in "_x000D_".</summary>
    public static string Unescaped(string text) => XmlConvert.DecodeName(text);

    /// <summary>If other words replace those that are crossed out, only the other words.</summary>
    public (object Text, bool IsCrossedOut) Read(bool isCellStruck)
    {
        var whole = _runs is [var only] ? only.Text : string.Concat(_runs.Select(run => run.Text));
        if (!_runs.Exists(run => run.IsStruck ?? isCellStruck))
            return (whole, false);
        var words = new CellWords();
        _runs.ForEach(run => words.Write(run.Text, run.IsStruck ?? isCellStruck));
        return words.Read() is (var rest, false) ? (rest, false) : (whole, true);
    }
}
