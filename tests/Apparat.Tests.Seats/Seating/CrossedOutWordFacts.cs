using System.Xml;

namespace Apparat.Tests;

/// <summary>What is left of a cell in which some words are crossed out.</summary>
public sealed class CrossedOutWordFacts
{
    [Theory]
    [InlineData("Cy Lowe", "Cy Lowe", false)]
    [InlineData("Cy~ ~Lowe", "Cy Lowe", false)]
    [InlineData("~Cy Lowe~", "Cy Lowe", true)]
    [InlineData("~Cy Lowe~ (moved to Leeds)", "Cy Lowe (moved to Leeds)", true)]
    [InlineData("~Cy Lowe~ Stepped Down", "Cy Lowe Stepped Down", true)]
    [InlineData("~Cy Lowe~ Treasurer", "Cy Lowe Treasurer", true)]
    [InlineData("Councillor ~Cy Lowe~", "Councillor Cy Lowe", true)]
    [InlineData("Vice Chair ~Cy Lowe~", "Vice Chair Cy Lowe", true)]
    [InlineData("Cllr Dr ~Cy Lowe~", "Cllr Dr Cy Lowe", true)]
    [InlineData("~Nora Holt~ Deputy Mayor", "Deputy Mayor", false)]
    [InlineData("Mrs ~Lowe~ (retired)", "Mrs Lowe (retired)", true)]
    [InlineData("~Mayor~ until May", "Mayor until May", true)]
    [InlineData("~Cy Lowe~ → Di Marsh", "Di Marsh", false)]
    [InlineData("Di Marsh ~Cy Lowe~", "Di Marsh", false)]
    [InlineData("~Cy Lowe~ Vacant", "Vacant", false)]
    [InlineData("vacant ~Cy Lowe~", "vacant", false)]
    [InlineData("~Mayor~ Council", "Council", false)]
    [InlineData("~3~ 4", "4", false)]
    [InlineData("four ~three~", "four", false)]
    [InlineData("Ada ~Lowe~ Fenn, ~Clerk~ Chair", "Ada Fenn, Chair", false)]
    public void Words_between_tildes_are_dropped_if_others_take_their_place(string written, string text, bool isCrossedOut)
    {
        var words = new CellWords();

        foreach (var (at, part) in written.Split('~').Index())
            words.Write(part, isStruck: at % 2 == 1);

        Assert.Equal((text, isCrossedOut), words.Read());
    }

    [Theory]
    [InlineData("<rPr><strike/></rPr>", "", false, "Di Marsh")]
    [InlineData("", "<rPr><b/></rPr>", true, "Di Marsh")]
    [InlineData("", "<rPr><strike val='0'/></rPr>", true, "Di Marsh")]
    [InlineData("", "", true, "Cy Lowe Di Marsh")]
    [InlineData("", "<rPr><b/></rPr>", false, "Cy Lowe Di Marsh")]
    public void In_a_workbook_a_part_without_a_font_has_that_of_its_cell(string first, string second, bool isCellStruck, string text)
    {
        using var xml = XmlReader.Create(
            new StringReader($"<si><r>{first}<t>Cy Lowe</t></r><r>{second}<t xml:space='preserve'> Di Marsh</t></r></si>")
        );
        xml.MoveToContent();

        Assert.Equal(text, XlsxRuns.Of(xml).Read(isCellStruck).Text);
    }
}
