using System.Collections.Immutable;
using System.Xml.Linq;

namespace Apparat.Tests;

/// <summary>What others take away: figures, tables, sources, print.</summary>
public sealed class ExporterFacts
{
    [Fact]
    public void Every_chart_becomes_a_figure_file_named_in_reading_order()
    {
        var files = FigureFiles.Of(SmallReport.OfEverything).ToArray();

        Assert.Equal(Enumerable.Range(1, 6).Select(i => $"0{i}-pictures.svg"), files.Select(f => f.Name));
        Assert.All(files, f => Assert.Equal("svg", XDocument.Parse(f.Svg).Root!.Name.LocalName));
    }

    [Fact]
    public void A_latex_table_too_wide_or_too_long_for_a_page_is_broken()
    {
        var wide = new Table(
            "wide",
            [new("who"), new("what"), new("how many", true)],
            [
                ["a", new string('w', 200), "1"],
            ]
        );
        var tall = new Table("tall", [new("n", true)], [.. Enumerable.Range(0, 100).Select(n => ImmutableArray.Create<Cell>($"{n}"))]);
        var tex = LatexTables.Of(new Report("r", [], [new("s", "S", [wide, tall])], []));

        Assert.Contains("{l>{\\raggedright\\arraybackslash}p{", tex, StringComparison.Ordinal);
        Assert.Equal(1, Count(tex, "\\begin{longtable}{r}"));
        Assert.Equal(1, Count(tex, "\\end{longtable}"));
        Assert.Equal(1, Count(tex, "\\endhead"));
        Assert.Equal(1, Count(tex, "\\begin{tabular}"));
    }

    [Fact]
    public void Latex_tables_are_whole_escaped_and_can_be_traced_to_their_command()
    {
        var tex = LatexTables.Of(SmallReport.OfEverything);

        Assert.Equal(7, Count(tex, "\\begin{tabular}"));
        Assert.Equal(7, Count(tex, "\\bottomrule"));
        Assert.Contains("% To get the same again: apparat explain small --runs 100", tex, StringComparison.Ordinal);
        Assert.Contains("(95\\% interval)", tex, StringComparison.Ordinal);
        Assert.Contains("Dots: with $<$and$>$ without", tex, StringComparison.Ordinal);
        Assert.Contains("$-$5 ($-$9 to $-$1)", tex, StringComparison.Ordinal);
        foreach (var row in tex.Split('\n').Where(l => l.EndsWith("\\\\", StringComparison.Ordinal)))
            Assert.Equal(0, Count(row.Replace("\\&", "", StringComparison.Ordinal), "%") - Count(row, "\\%"));
    }

    [Theory]
    [InlineData("[Unknown]")]
    [InlineData("*asterisked")]
    public void A_first_cell_is_no_option_of_the_line_before_it(string text)
    {
        var table = new Table(
            "Names",
            [new("who"), new("votes", true)],
            [
                [text, "1"],
            ]
        );

        Assert.Contains($"\n{{}}{text} & 1 ", LatexTables.Of(new Report("r", [], [new("s", "S", [table])], [])));
    }

    [Fact]
    public void Signs_that_latex_lacks_in_text_are_written_as_commands()
    {
        var table = new Table("\u22121 \u2264 a|b \u2265 0", [new("who")], []);

        Assert.Contains(@"$-$1 $\leq$ a\textbar{}b $\geq$ 0", LatexTables.Of(new Report("r", [], [new("s", "S", [table])], [])));
    }

    [Fact]
    public void Only_sources_that_are_cited_are_given_as_bibtex()
    {
        var scenario = ScenarioFile.Load("history/bolshevik-party");
        var bib = BibTex.Of(scenario with { Sources = scenario.Sources.Add(new Source("uncited", "book", scenario.Sources[0].Fields)) });

        Assert.Contains("{pavlyuchenkov2008,", bib, StringComparison.Ordinal);
        Assert.DoesNotContain("{uncited,", bib, StringComparison.Ordinal);
        Assert.Equal(Count(bib, "{"), Count(bib, "}"));
    }

    [Theory]
    // A browser that prints nothing where an older page lies, and one that talks more than a pipe holds.
    [InlineData("exit 0", false)]
    [InlineData("head -c 300000 /dev/zero; for a; do case $a in --print-to-pdf=*) echo new > \"${a#*=}\";; esac; done", true)]
    public async Task A_page_counts_as_printed_only_if_this_browser_printed_it(string does, bool prints)
    {
        var folder = Directory.CreateTempSubdirectory("apparat-browser-").FullName;
        try
        {
            var (browser, page, pdf) = (Path.Combine(folder, "browser"), Path.Combine(folder, "a.html"), Path.Combine(folder, "a.pdf"));
            await File.WriteAllTextAsync(browser, $"#!/bin/sh\n{does}\n", TestContext.Current.CancellationToken);
            if (!OperatingSystem.IsWindows())
                File.SetUnixFileMode(browser, UnixFileMode.UserRead | UnixFileMode.UserExecute);
            await File.WriteAllTextAsync(pdf, "old\n", TestContext.Current.CancellationToken);

            var printing = Chromium.Print(browser, page, pdf, TestContext.Current.CancellationToken);

            if (prints)
                await printing;
            else
                await Assert.ThrowsAsync<IOException>(() => printing);
            Assert.Equal(prints, File.Exists(pdf) && await File.ReadAllTextAsync(pdf, TestContext.Current.CancellationToken) == "new\n");
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static int Count(string text, string part) => text.Split(part).Length - 1;
}
