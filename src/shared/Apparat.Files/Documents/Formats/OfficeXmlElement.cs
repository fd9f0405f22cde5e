using System.Globalization;
using System.IO.Compression;
using System.Xml;

namespace Apparat.Files;

/// <summary>
/// An element of a .docx or .odt file, known by its local name, which is the same in all versions. The Open XML SDK would add
/// megabytes to the browser's download and would still leave numbering and styles to us.
/// </summary>
internal sealed class OfficeXmlElement(string name)
{
    // What an element counts for against the limit of unpacked bytes, beyond its own text: tiny elements cost memory too.
    private const int Overhead = 32;

    private (string Name, string Value)[] attributes = [];
    private List<OfficeXmlElement>? children;

    public string Name => name;

    public string Text { get; private set; } = "";

    public IReadOnlyList<OfficeXmlElement> Children => children ?? (IReadOnlyList<OfficeXmlElement>)[];

    public string? Value => Attribute("val");

    /// <summary>Whether a switch such as bold is on: it is unless its value says otherwise.</summary>
    public bool IsOn => Value is not ("0" or "false" or "off");

    public OfficeXmlElement? this[string child] => children?.Find(c => string.Equals(c.Name, child, StringComparison.Ordinal));

    /// <summary>The root element of a part, or an empty one if the part is missing.</summary>
    /// <remarks>Where text and elements are mixed, each piece of text is a child without a name.</remarks>
    public static OfficeXmlElement Load(ZipArchiveEntry? part, ExtractedLineCollector into, bool isMixed = false)
    {
        var root = new OfficeXmlElement("");
        if (part is null)
            return root;
        into.CountUnpacked(part.Length);
        using var stream = part.Open();
        using var xml = XmlReader.Create(
            stream,
            new()
            {
                DtdProcessing = DtdProcessing.Prohibit,
                MaxCharactersInDocument = part.Length + 1,
                IgnoreComments = true,
                IgnoreProcessingInstructions = true,
            }
        );
        var open = new Stack<OfficeXmlElement>([root]);
        while (xml.Read())
        {
            if (xml.NodeType == XmlNodeType.EndElement)
                open.Pop();
            else if (xml.NodeType == XmlNodeType.Element)
            {
                into.CountUnpacked(Overhead);
                if (open.Count > ExtractedLineCollector.MostDepth)
                    throw into.TooDeep();
                var element = new OfficeXmlElement(xml.LocalName)
                {
                    attributes = xml.HasAttributes ? new (string, string)[xml.AttributeCount] : [],
                };
                (open.Peek().children ??= []).Add(element);
                if (!xml.IsEmptyElement)
                    open.Push(element);
                for (var i = 0; xml.MoveToNextAttribute(); i++)
                    element.attributes[i] = (xml.LocalName, xml.Value);
            }
            else if (isMixed && open.Count > 1)
            {
                into.CountUnpacked(Overhead);
                (open.Peek().children ??= []).Add(new("") { Text = xml.Value });
            }
            else if (open.Peek() is { Name: "t" or "delText" or "instrText" } text)
            {
                into.CountUnpacked(text.Text.Length);
                text.Text += xml.Value;
            }
        }
        return root.Children[0];
    }

    public string? Attribute(string key) => Array.Find(attributes, a => string.Equals(a.Name, key, StringComparison.Ordinal)).Value;

    public int? Number(string key = "val") => int.TryParse(Attribute(key), CultureInfo.InvariantCulture, out var number) ? number : null;

    public IEnumerable<OfficeXmlElement> All(string child) => Children.Where(c => string.Equals(c.Name, child, StringComparison.Ordinal));

    public Dictionary<string, OfficeXmlElement> Index(string child, string key) =>
        All(child).DistinctBy(c => c.Attribute(key) ?? "").ToDictionary(c => c.Attribute(key) ?? "");
}
