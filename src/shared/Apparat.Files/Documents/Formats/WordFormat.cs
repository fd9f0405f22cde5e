using System.IO.Compression;
using System.Text;

namespace Apparat.Files;

/// <summary>A .docx file as it prints with all tracked changes accepted or all rejected, without headers, footers and comments.</summary>
internal sealed class WordFormat(ExtractedLineCollector into, Dictionary<string, OfficeXmlElement> styles, WordNumbering numbering)
{
    private const int TwipsPerLetter = 110;
    private const double UnitsPerInch = 914_400;

    private readonly LineWriter writer = new(into) { LineNumber = 0 };
    private readonly Queue<OfficeXmlElement> textBoxes = [];
    private readonly WordFields fields = new();
    private readonly StringBuilder instruction = new();
    private int fieldsInInstruction;
    private int? outlineLevel;
    private bool isShaded;

    public static void Read(ZipArchive zip, ExtractedLineCollector into)
    {
        // Word on the web writes document2.xml, and some programs write backslashes.
        OfficeXmlElement Part(string name) =>
            OfficeXmlElement.Load(
                zip.Entries.FirstOrDefault(entry =>
                    HeaderFooterFinder
                        .WithoutDigits(entry.FullName)
                        .Replace('\\', '/')
                        .Equals($"word/{name}.xml", StringComparison.OrdinalIgnoreCase)
                ),
                into
            );
        var document = Part("document");
        var body = document["body"] ?? throw DocumentReader.OtherFormat(into);
        var styles = Part("styles").Index("style", "styleId");
        var format = new WordFormat(into, styles, new(Part("numbering"), styles));
        format.isShaded = WrittenColour.Shades(document["background"]?.Attribute("color")) ?? false;
        format.WriteBlocks(body);
        format.writer.IsNote = true;
        format.WriteBlocks(Part("footnotes"));
        format.WriteBlocks(Part("endnotes"));
    }

    private static OfficeXmlElement? First(IEnumerable<OfficeXmlElement?> properties, string name) =>
        properties.Select(p => p?[name]).FirstOrDefault(p => p is not null);

    private static bool HasText(OfficeXmlElement element) =>
        element.Name is not "del" && (element is { Name: "t", Text.Length: > 0 } || element.Children.Any(HasText));

    // It may lie behind the words of its paragraph.
    private static bool HasFloatingShape(OfficeXmlElement element) =>
        element.Name is "drawing" or "pict" or "AlternateContent" ? !IsInLine(element) : element.Children.Any(HasFloatingShape);

    // A drawing floats beside the text unless it is inline. In the older markup its style says so.
    private static bool IsInLine(OfficeXmlElement drawing) =>
        drawing.Name is "AlternateContent"
            ? drawing["Choice"]?.Children is [var chosen, ..] && IsInLine(chosen)
            : drawing["anchor"] is null
                && !drawing.Children.Any(shape => shape.Attribute("style")?.Contains("absolute", StringComparison.Ordinal) == true);

    private List<OfficeXmlElement> Lineage(string? styleId) => WordStyles.Lineage(styleId, styles, style => style["basedOn"]?.Value);

    // Whether it is a tracked change whose content belongs only to the other version.
    private bool IsDropped(OfficeXmlElement element)
    {
        if (element.Name is not ("ins" or "del" or "moveFrom" or "moveTo" or "cellIns" or "cellDel"))
            return false;
        into.TellOfChanges(ChangeMarks.Tracked);
        return (element.Name is "del" or "moveFrom" or "cellDel") == (into.View == MarkedVersion.Accepted);
    }

    // A tracked change of formatting keeps the old properties inside the new ones.
    private OfficeXmlElement? PropertiesOf(OfficeXmlElement owner, string name) =>
        (into.View == MarkedVersion.Accepted ? null : owner[name]?[name + "Change"]?[name]) ?? owner[name];

    private void WriteBlocks(OfficeXmlElement parent)
    {
        // The words of a paragraph whose end was deleted become the start of the next.
        var joined = new List<OfficeXmlElement>();
        foreach (var block in parent.Children)
        {
            into.Cancel.ThrowIfCancellationRequested();
            switch (block.Name)
            {
                case "p" when (block["pPr"]?["rPr"]) is { } end && end.Children.Any(IsDropped):
                    joined.Add(block);
                    break;
                case "p":
                    WriteParagraph(PropertiesOf(block, "pPr"), [.. joined, block]);
                    joined.Clear();
                    break;
                case not null when IsDropped(block):
                case "tr" when block["trPr"]?.Children.Any(IsDropped) == true:
                    break;
                case "tbl":
                    var hasShade = Lineage(block["tblPr"]?["tblStyle"]?.Value).Append(block["tblPr"]).Any(WordShading.IsAnywhereIn);
                    WriteOn(hasShade ? true : null, () => WriteBlocks(block));
                    break;
                case "tr":
                    writer.Row(block.Children, WriteCell);
                    break;
                case "altChunk":
                    into.TellOfUnread(
                        "Another file is embedded in the document and was not read. Open the document in Word and save it again."
                    );
                    break;
                case not "Fallback":
                    WriteBlocks(block);
                    break;
            }
        }
        if (joined.Count > 0)
            WriteParagraph(own: null, joined);
    }

    private void WriteCell(OfficeXmlElement cell)
    {
        if (cell["tcPr"]?.Children.Any(IsDropped) != true)
            WriteOn(WordShading.Of([cell["tcPr"]]), () => WriteBlocks(cell));
    }

    private void WriteOn(bool? shade, Action write)
    {
        var outer = isShaded;
        isShaded = shade ?? outer;
        write();
        isShaded = outer;
    }

    private void WriteParagraph(OfficeXmlElement? own, List<OfficeXmlElement> parts)
    {
        writer.LineNumber++;
        var styleId = own?["pStyle"]?.Value;
        var lineage = Lineage(styleId);
        var styleName = lineage.FirstOrDefault()?["name"]?.Value?.ToLowerInvariant() ?? "";
        if (styleName.StartsWith("toc ", StringComparison.Ordinal))
            return;
        List<OfficeXmlElement?> properties = [own, .. lineage.Select(style => style["pPr"])];
        var lists = properties.ConvertAll(p => p?["numPr"]);
        var number = numbering.Next(First(lists, "numId")?.Value, First(lists, "ilvl")?.Number(), styleId);
        var margins = own?["ind"] ?? number?.Properties?["ind"] ?? First(properties, "ind");
        var left = (margins?.Number("left") ?? margins?.Number("start")) - (number is { Label: "" } ? 0 : margins?.Number("hanging") ?? 0);
        writer.Indent = left / TwipsPerLetter ?? number?.Depth * ExtractedLine.IndentStep ?? 0;
        outlineLevel = First(properties, "outlineLvl")?.Number();
        writer.HeadingLevel =
            outlineLevel is >= 0 and < 9 and var level ? level + 2
            : styleName is "title" ? 1
            : 0;
        if (number is { Label.Length: > 0 })
            writer.Label(number.Value.Label);
        WriteOn(parts.Exists(HasFloatingShape) ? true : WordShading.Of(properties), () => parts.ForEach(part => WriteRuns(part, lineage)));
        writer.End();
        var boxes = textBoxes.ToList();
        textBoxes.Clear();
        // A box may be filled, or lie on a picture.
        WriteOn(shade: true, () => boxes.ForEach(WriteBlocks));
    }

    private void WriteRuns(OfficeXmlElement parent, List<OfficeXmlElement> paragraphStyles)
    {
        foreach (var part in parent.Children)
        {
            if (IsDropped(part))
                continue;
            if (part.Name is "r")
                WriteRun(part, paragraphStyles, isLink: parent.Name is "hyperlink");
            else if (part.Name is "txbxContent")
                textBoxes.Enqueue(part);
            else if (part.Name is "fldSimple" && !HasText(part))
                fields.Write(part.Attribute("instr") ?? "", outlineLevel, writer, TextAppearance.Plain);
            else if (part.Name is "oMath")
                writer.Insert("formula", HasText(part) ? FormulaTextReader.Of(part) : "", TextAppearance.Plain);
            else if (part.Name is "pic" && part["spPr"]?["xfrm"]?["ext"] is { } size)
                into.AddPicture(size.Number("cx") / UnitsPerInch, size.Number("cy") / UnitsPerInch);
            else if (part.Name is "bookmarkStart")
                writer.Anchor ??= part.Attribute("name");
            else if (part.Name is not ("pPr" or "Fallback"))
                WriteRuns(part, paragraphStyles);
        }
    }

    private TextAppearance LookOf(OfficeXmlElement? own, List<OfficeXmlElement> paragraphStyles)
    {
        List<OfficeXmlElement?> properties = [own, .. Lineage(own?["rStyle"]?.Value).Concat(paragraphStyles).Select(style => style["rPr"])];
        return WordStyles
            .LookOfRun(name => First(properties, name) is { } set ? set.Value ?? "" : null)
            .With(TextAppearance.White, WrittenColour.IsWhite(First(properties, "color")?.Value ?? ""))
            .With(TextAppearance.Shaded, WordShading.Of(properties) ?? isShaded);
    }

    // A tracked change of formatting changes the text if it hides words or shows them.
    private bool TracksHiding(OfficeXmlElement run, List<OfficeXmlElement> paragraphStyles) =>
        run["rPr"]?["rPrChange"]?["rPr"] is { } old
        && (LookOf(old, paragraphStyles) ^ LookOf(run["rPr"], paragraphStyles)).HasFlag(TextAppearance.Hidden);

    private void WriteRun(OfficeXmlElement run, List<OfficeXmlElement> paragraphStyles, bool isLink)
    {
        if (TracksHiding(run, paragraphStyles))
            into.TellOfChanges(ChangeMarks.Tracked);
        var look = LookOf(PropertiesOf(run, "rPr"), paragraphStyles);
        // A style underlines links and headings. People who mark new words do it by hand.
        if (run["rPr"]?["u"] is { Value: not "none" } && !isLink)
            look |= TextAppearance.Underlined;
        foreach (var part in run.Children)
        {
            switch (part.Name)
            {
                case "t" or "delText":
                    writer.Write(part.Text, look);
                    // A field that has its result needs no more.
                    if (part.Text.Length > 0)
                        instruction.Clear();
                    break;
                case "instrText":
                    instruction.Append(part.Text);
                    break;
                case "fldChar" when (part["ffData"]?["ddList"]) is { } list:
                    writer.Write(
                        list.All("listEntry").ElementAtOrDefault((list["result"] ?? list["default"])?.Number() ?? 0)?.Value ?? "",
                        look
                    );
                    break;
                case "fldChar" when (part["ffData"]?["checkBox"]) is { } box:
                    writer.Write(TickBox.Of((box["checked"] ?? box["default"]) is { Value: not ("0" or "false" or "off") }), look);
                    break;
                case "fldChar" when part.Attribute("fldCharType") is "begin" && instruction.Length > 0:
                    fieldsInInstruction++;
                    break;
                case "fldChar" when part.Attribute("fldCharType") is "end" && fieldsInInstruction > 0:
                    fieldsInInstruction--;
                    break;
                case "fldChar" when part.Attribute("fldCharType") is "end":
                    // A list to choose from has written its entry already.
                    fields.Write(instruction.Replace("FORMDROPDOWN", "").ToString(), outlineLevel, writer, look);
                    instruction.Clear();
                    break;
                case not null when !into.Prints(look):
                    break;
                case "tab" or "ptab":
                    writer.Write("\t");
                    break;
                case "noBreakHyphen":
                    writer.Write("-", look);
                    break;
                case "br" or "cr":
                    writer.End(LineBreakKind.LineBreak);
                    break;
                case "sym":
                    writer.Ornament("symbol", look);
                    break;
                case "ruby" when part["rubyBase"] is { } words:
                    WriteRuns(words, paragraphStyles);
                    break;
                case "object":
                    writer.Ornament("embedded object", look);
                    break;
                case "drawing" or "pict" or "AlternateContent":
                    if (IsInLine(part))
                        writer.Ornament("picture", look);
                    into.AddPicture(widthInInches: null, heightInInches: null);
                    WriteRuns(part, paragraphStyles);
                    break;
            }
        }
    }
}
