using static Apparat.Tests.Importing.Samples;

namespace Apparat.Tests.Importing;

/// <summary>Where another program cannot work, the message gives the cause, and no copy of a document stays behind.</summary>
public sealed class OtherProgramFacts : AtTheConsole
{
    [Fact]
    [Trait("Speed", "Slow")]
    public void LibreOffice_opens_the_old_Word_format()
    {
        OtherPrograms.Require("soffice");
        var word = File.ReadAllBytes($"{Golden.Root}/tests/Apparat.Tests.ByLaws/Importing/ByLaws/theatre-trust.docx");

        var converted = DocumentReader.ReadAll([new("a.doc", Stored("theatre-trust.doc"))], new ExternalConverters());

        Assert.Equal(DocumentReader.Read(word, "a.docx").Cited(), converted.Cited());
    }

    [Theory]
    [Trait("Speed", "Slow")]
    [InlineData("TESSDATA_PREFIX", ".", "install the English data that Tesseract lacks")]
    [InlineData("TMPDIR", "missing", "set TMPDIR to a folder")]
    public async Task A_sound_picture_is_not_called_damaged(string variable, string folder, string advice)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows has another variable for temporary files.");
        OtherPrograms.Require("tesseract");
        OtherPrograms.Require("pdftoppm");
        using (var run = ExternalProgramRun.Of("pdftoppm")!)
        {
            run.Put("a.pdf", Pdf([At(70, 600, Good)]));
            await File.WriteAllBytesAsync(Path("scan.png"), run.Make("a.png", ["-r", "20", "-png", "-singlefile", "a.pdf", "a"], default)!);
        }

        var said = await RunApart(".", ["rules", "scan.png"], (variable, Path(folder)));

        Assert.Equal(ExitCode.BadInput, said.Code);
        Assert.Contains(advice, said.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_copy_is_gone_as_soon_as_the_command_is_cancelled()
    {
        OtherPrograms.Require("sh");
        using var stop = new CancellationTokenSource();
        using var run = new ExternalProgramRun("sh", TimeSpan.FromMinutes(1));
        run.Put("in.doc", [1]);
        var converting = Task.Run(() => run.Make("out", ["-c", "touch started; sleep 60"], stop.Token));
        Assert.True(SpinWait.SpinUntil(() => File.Exists(run.PathOf("started")), TimeSpan.FromSeconds(20)));

        await stop.CancelAsync();

        await Assert.ThrowsAsync<OperationCanceledException>(() => converting);
        Assert.False(Directory.Exists(run.PathOf("")));
    }
}
