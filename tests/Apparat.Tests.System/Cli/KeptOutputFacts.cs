using System.Diagnostics;
using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary>A file is replaced only if it is Apparat's own unedited output of the same input, and only by one that has reached the disk.</summary>
public sealed class KeptOutputFacts : AtTheConsole
{
    private const string Note = "Ask the Treasurer.";
    private const string Rules =
        "1. The Club is run by a Board of five directors.\n2. The Chair appoints the directors.\n3. The Board elects the Chair.\n";

    public static TheoryData<string> Forms => [.. LintOutputTarget.Kinds];

    [Theory]
    [MemberData(nameof(Forms))]
    public async Task A_report_is_replaced_until_somebody_edits_it(string form)
    {
        var (rules, report) = (Write("club.md", Rules), Write("report", ""));
        Task<Said> Lint() => Run("lint", rules, "--exit-zero", "--out", $"{form}={report}");
        await Lint();
        var first = await File.ReadAllTextAsync(report);
        Write("club.md", Rules.Replace("The Chair appoints", "The members elect"));
        Write("report", first.ReplaceLineEndings("\r\n"));

        Assert.Equal(ExitCode.Done, (await Lint()).Code);
        var text = await File.ReadAllTextAsync(report);
        Assert.NotEqual(first, text);
        foreach (var edited in new[] { Note + text, text.Insert(text.Length / 4, Note), text + Note })
        {
            Write("report", edited);
            Assert.Equal((ExitCode.WrongUse, edited), ((await Lint()).Code, await File.ReadAllTextAsync(report)));
        }
    }

    [Fact]
    public async Task A_report_on_other_rules_stays_and_a_sealed_one_is_still_JSON()
    {
        var report = Path("report.json");
        await Run("lint", Write("one.md", Rules), "--out", $"json={report}");

        Assert.Equal(ExitCode.WrongUse, (await Run("lint", Write("other.md", Rules), "--out", $"json={report}")).Code);
        Assert.EndsWith(
            "one.md",
            $"{JsonNode.Parse(await File.ReadAllTextAsync(report))!["charters"]![0]!["file"]}",
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_saved_report_is_not_taken_for_by_laws()
    {
        await Run(
            "lint",
            Write("by-laws.md", Rules),
            "--out",
            $"markdown={Path("by-laws-lint.md")}",
            "--out",
            $"text={Path("by-laws-lint.txt")}"
        );

        Assert.Single((await Run("lint", Path("."), "--json")).Json["charters"]!.AsArray());
    }

    [Theory]
    [Trait("Speed", "Slow")]
    [InlineData("lint club.md --html", "club-review")]
    [InlineData("recount KEPT/votes", "votes-recount")]
    [InlineData("explain history/cpsu-1953", "cpsu-1953")]
    public async Task An_edited_page_stays_and_the_new_one_takes_another_name(string command, string name)
    {
        Write("club.md", Rules);
        var words = command.Split(' ').Select(word => word.Replace("KEPT", OnReleasedFiles.Kept("files"))).ToArray();
        await Start(words);
        await Start(words);
        Assert.Equal([$"{name}.html"], Pages());
        var edited = (await File.ReadAllTextAsync(Path($"{name}.html"))).Replace("</body>", $"{Note}</body>");
        Write($"{name}.html", edited);

        await Start(words);

        Assert.Equal([$"{name}-2.html", $"{name}.html"], Pages());
        Assert.Contains(Note, await File.ReadAllTextAsync(Path($"{name}.html")), StringComparison.Ordinal);
    }

    [Fact]
    public void The_page_of_a_changed_scenario_gets_its_own_name()
    {
        string Save(string text, params string[] options)
        {
            var files = NewTerminal().Files;
            files.Protect(AllCommands().Parse(["explain", Board, .. options]));
            return files.Write(Path("board.html"), text, force: false, own: true);
        }

        Assert.Equal(
            [Path("board.html"), Path("board-2.html"), Path("board-2.html"), Path("board.html")],
            [Save("first"), Save("second", "--with", "strike B4"), Save("third", "--with", "strike B4"), Save("fourth")]
        );
    }

    [Fact]
    public void The_page_of_another_file_of_the_same_name_stays()
    {
        Directory.CreateDirectory(Path("other"));
        string Save(string rules, string text)
        {
            var files = NewTerminal().Files;
            files.Protect(AllCommands().Parse(["lint", Write(rules, Rules)]));
            return files.Write(Path("club-review.html"), text, force: false, own: true);
        }

        Assert.Equal(
            [Path("club-review.html"), Path("club-review-2.html"), Path("club-review.html")],
            [Save("club.md", "first"), Save("other/club.md", "second"), Save("club.md", "third")]
        );
    }

    [Fact]
    public void A_site_is_replaced_until_somebody_edits_it()
    {
        void Save(byte version) =>
            new SiteFiles(new Dictionary<string, byte[]> { [SiteFiles.FirstPage] = [version] }).WriteTo(
                NewTerminal(),
                Path("."),
                force: false
            );
        Save(1);
        Save(2);
        var page = Write(SiteFiles.FirstPage, Note);

        Assert.Throws<OpenQuestionException>(() => Save(3));
        Assert.Equal(Note, File.ReadAllText(page));
    }

    [Theory]
    [Trait("Speed", "Slow")]
    [InlineData("lint club.md --exit-zero --force --out text=kept", "ENOSPC")]
    [InlineData("meeting club.md --sheet kept --force", "EIO")]
    public async Task A_failed_flush_keeps_the_old_file_and_fails_the_command(string command, string error)
    {
        OtherPrograms.Require("strace");
        Write("club.md", Rules);
        var kept = Write("kept", Note);

        var said = await Start(
            command.Split(' '),
            "strace",
            "-f",
            "-o",
            "/dev/null",
            "-e",
            "trace=fsync",
            "-e",
            $"inject=fsync:error={error}"
        );

        Assert.Equal((ExitCode.WrongUse, Note), (said.Code, await File.ReadAllTextAsync(kept)));
        Assert.Contains("kept could not be written and is as it was", said.Error, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFiles(Path("."), "*.part"));
    }

    private IEnumerable<string?> Pages() =>
        Directory.GetFiles(Path("."), "*.html").Select(System.IO.Path.GetFileName).Order(StringComparer.Ordinal);

    // A page under its usual name goes to the current folder, which only a process of its own can have.
    private Task<Said> Start(string[] words, params string[] under)
    {
        string[] line = [.. under, "dotnet", OtherPrograms.ApparatDll, .. words];
        return OtherPrograms.Run(
            new ProcessStartInfo(line[0], line[1..]) { WorkingDirectory = Path("."), Environment = { ["APPARAT_STORE"] = Path("store") } }
        );
    }
}
