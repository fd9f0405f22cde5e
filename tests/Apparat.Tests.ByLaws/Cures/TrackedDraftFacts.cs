using System.IO.Compression;
using System.Xml.Linq;
using static Apparat.Tests.CureSamples;

namespace Apparat.Tests;

/// <summary>In the Word file of a worksheet, to reject the tracked changes gives the old sections, and to accept them the new ones.</summary>
public sealed class TrackedDraftFacts : AtTheConsole
{
    private const string Rejected = """
        Article II, Section 1 (Number)
        The affairs of the Guild shall be managed by a Board of five to nine directors.
        Article II, Section 2 (Election)
        (a) The directors shall be elected by a two-thirds vote of the Board, after hearing the Founders Circle.
        (b) Each director shall serve for a term of three years.
        (c) No director may be paid & no director may borrow.
        Article II, Section 3 (Removal)
        Any director may be removed, with or without cause, by the Board.
        Article II, Section 5 (Reserve)
        The Board may increase the number of directors at any time.
        Article III, Section 1 (Election)
        The Board shall elect a Chair and a Treasurer. A vacancy in any office shall be filled by the Board.
        Reason
        """;

    private const string Accepted = """
        Article II, Section 1 (Number)
        The Board has [fill in: number of seats] seats.
        Article II, Section 2 (Election)
        (a) The members elect the <Board>.
        Ties are settled by lot.
        (c) No director may be paid & no director may borrow.
        Article II, Section 3 (Removal)

        Article II, Section 5 (Reserve)

        Article III, Section 1 (Election)
        A vacancy in any office shall be filled by the Board.
        Reason
        """;

    private const string Macro = """
        <?xml version="1.0" encoding="UTF-8"?>
        <script:module xmlns:script="http://openoffice.org/2000/script" script:name="Module1" script:language="StarBasic">
        Sub Settle(folder, deed)
          Dim hidden(0) As New com.sun.star.beans.PropertyValue
          Dim filter(1) As New com.sun.star.beans.PropertyValue
          hidden(0).Name = "Hidden" : hidden(0).Value = True
          filter(0).Name = "FilterName" : filter(0).Value = "Text (encoded)"
          filter(1).Name = "FilterOptions" : filter(1).Value = "UTF8,LF"
          draft = StarDesktop.loadComponentFromURL(folder + "/draft.docx", "_blank", 0, hidden())
          createUnoService("com.sun.star.frame.DispatchHelper").executeDispatch(draft.CurrentController.Frame, ".uno:" + deed + "AllTrackedChanges", "", 0, Array())
          draft.storeToURL(folder + "/" + deed + ".txt", filter())
          draft.close(True)
        End Sub
        </script:module>
        """;

    private static readonly XNamespace W = "http://schemas.openxmlformats.org/wordprocessingml/2006/main";

    [Fact]
    public void Its_markup_holds_both_versions()
    {
        var word = Word();

        Assert.Contains(Rejected, Settled(word, accept: false));
        Assert.Contains(Accepted, Settled(word, accept: true));
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task LibreOffice_gives_both_versions()
    {
        OtherPrograms.Require("soffice");
        File.WriteAllBytes(Path("draft.docx"), Word());
        await Office("--terminate_after_init");
        Write("profile/user/basic/Standard/Module1.xba", Macro);

        foreach (var (deed, expected) in new[] { ("Reject", Rejected), ("Accept", Accepted) })
        {
            await Office($"macro:///Standard.Module1.Settle(\"{new Uri(Path("")).AbsoluteUri.TrimEnd('/')}\",\"{deed}\")");
            Assert.Contains(expected, File.ReadAllText(Path($"{deed}.txt")));
        }

        Task Office(string task) =>
            OtherPrograms.Run(new("soffice", [$"-env:UserInstallation={new Uri(Path("profile")).AbsoluteUri}", "--headless", task]));
    }

    /// <summary>The text of a Word file, a paragraph on each line. A paragraph whose mark goes joins the next.</summary>
    internal static string Settled(byte[] word, bool accept)
    {
        using var zip = new ZipArchive(new MemoryStream(word));
        using var part = zip.GetEntry("word/document.xml")!.Open();
        var gone = W + (accept ? "del" : "ins");
        return string.Concat(
            from paragraph in XDocument.Load(part, LoadOptions.PreserveWhitespace).Descendants(W + "p")
            let runs = paragraph.Descendants(W + "r").Where(run => run.Parent!.Name != gone)
            select string.Concat(runs.Select(run => run.Value)) + (paragraph.Element(W + "pPr")!.Descendants(gone).Any() ? "" : "\n")
        );
    }

    // One paragraph goes and one comes, beside a reworded sentence, a struck one, and sections that lose all their words.
    private static byte[] Word()
    {
        var (cure, cancel) = (CureOf(Kiln), TestContext.Current.CancellationToken);
        var first = cure.Draft(CureChoices.None, cancel);
        string[] struck = ["term of three years", "may be removed", "may increase", "shall elect a Chair"];
        var choices = CureChoices.None with
        {
            Texts = new() { [CureChoices.Wording] = "The members elect the <Board>.\nTies are settled by lot." },
            Strikes = struck.ToDictionary(first.IdOf, _ => true),
            Rewordings = new() { [first.IdOf("The affairs")] = "The Board has [fill in: number of seats] seats." },
        };
        return cure.ToWord(cure.Draft(choices, cancel), cancel);
    }
}
