using System.Text;

namespace Apparat.Tests;

/// <summary>Pages and figures, printed by a real Chromium.</summary>
[Trait("Speed", "Slow")]
public sealed class PrintFacts
{
    [Fact]
    public async Task Figures_print_to_one_pdf_with_a_page_of_its_own_size_for_each()
    {
        var folder = Directory.CreateTempSubdirectory("apparat-figures-").FullName;
        try
        {
            var (sheet, pdf) = (Path.Combine(folder, "figures.html"), Path.Combine(folder, "figures.pdf"));
            await File.WriteAllTextAsync(
                sheet,
                FigureFiles.Sheet([.. FigureFiles.Of(SmallReport.OfEverything)]),
                TestContext.Current.CancellationToken
            );

            await Chromium.Print(OtherPrograms.RequireChromium(), sheet, pdf, TestContext.Current.CancellationToken);

            var text = Encoding.Latin1.GetString(await File.ReadAllBytesAsync(pdf, TestContext.Current.CancellationToken));
            Assert.Equal(6, text.AsSpan().Count("/Type /Page\n"));
            // 720 pixels are 540 points; no two figures need be of one height.
            Assert.Equal(6, text.AsSpan().Count("/MediaBox [0 0 540 "));
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    [Fact]
    public async Task The_page_prints_to_pdf()
    {
        var folder = Directory.CreateTempSubdirectory("apparat-pdf-").FullName;
        try
        {
            var (page, pdf) = (Path.Combine(folder, "a page.html"), Path.Combine(folder, "page.pdf"));
            await File.WriteAllTextAsync(page, HtmlRenderer.Render(SmallReport.OfEverything));

            await Chromium.Print(OtherPrograms.RequireChromium(), page, pdf);

            Assert.Equal("%PDF-", Encoding.ASCII.GetString((await File.ReadAllBytesAsync(pdf))[..5]));
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }
}
