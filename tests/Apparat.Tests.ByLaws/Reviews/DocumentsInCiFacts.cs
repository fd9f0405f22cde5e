using System.Text.Json.Nodes;
using static Apparat.Tests.Rowers;

namespace Apparat.Tests;

/// <summary><c>lint</c> of a folder checks the documents themselves, and notices a draft that they have left behind.</summary>
public sealed class DocumentsInCiFacts : AtTheConsole
{
    [Theory]
    [InlineData("BYLAWS.md", false)]
    [InlineData("BYLAWS.md", true)]
    [InlineData("minutes-of-1987.md", false)]
    public async Task A_clause_added_after_the_import_fails_the_check_at_its_line(string name, bool isOldRecord)
    {
        await ImportAsDraft(Write(name, Text()));
        if (isOldRecord)
        {
            var record = JsonNode.Parse(await File.ReadAllTextAsync(Path("draft/import.json")))!.AsObject();
            Assert.True(record.Remove("files"));
            Write("draft/import.json", record.ToJsonString());
        }
        var before = await LintFolder("--out", "github");
        Write(name, Text(MayExpel));

        var after = await LintFolder("--out", "github", "--out", $"sarif={Path("out.sarif")}");

        Assert.Equal((0, 1), (before.Code, after.Code));
        Assert.DoesNotContain("out of date", before.Out, StringComparison.Ordinal);
        Assert.Matches($"^::warning .*{name},line=7,.*out of date.*\n::error .*{name},line=7,.*CAP003", after.Out);
        var results = JsonNode.Parse(await File.ReadAllTextAsync(Path("out.sarif")))!["runs"]![0]!["results"]!;
        Assert.Equal(7, (int)results[1]!["locations"]![0]!["physicalLocation"]!["region"]!["startLine"]!);
    }

    [Fact]
    public async Task A_draft_alone_fails_from_a_change_of_words_until_the_next_import()
    {
        string[] lint = ["lint", Path("draft"), "--fail-on", "error", "--out", "junit"];
        await ImportAsDraft(Write("BYLAWS.md", Text()));
        Write("BYLAWS.md", Text().ReplaceLineEndings("\r\n"));
        var savedAgain = await Run(lint);
        Write("BYLAWS.md", Text("Boats are red."));

        var edited = await Run(lint);
        await ImportAsDraft(Path("BYLAWS.md"));

        Assert.Equal((0, 1, 0), (savedAgain.Code, edited.Code, (await Run(lint)).Code));
        Assert.Contains("<failure type=\"APP153\"", edited.Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Documents_are_found_by_name_or_title_and_other_texts_are_left_alone()
    {
        var untitled = Text(MayExpel).Replace("By-laws of the ", "", StringComparison.Ordinal);
        Directory.CreateDirectory(Path("docs"));
        foreach (var name in new[] { "docs/Constitution 2024.txt", "README.md", "bylaws-minutes.md", "old-bylaws.md", "~$bylaws.docx" })
            Write(name, untitled);
        Write("docs/README.md", Text());
        Write("GOVERNANCE.md", "The members elect the Board. Ask the secretary for more.");
        Write("apparat.yaml", "skip: [old-bylaws.md]");
        await Run("lint", Path("docs/README.md"), "--html", Path("bylaws.html"));

        var said = await LintFolder("--json");

        Assert.Equal(1, said.Code);
        Assert.Equal(
            ["Constitution 2024.txt", "README.md"],
            said.Json["charters"]!.AsArray().Select(c => ((string)c!["file"]!).Split("docs/")[^1])
        );
    }

    [Theory]
    [InlineData("By-laws after the 2026 review.rtf", false)]
    [InlineData("constitution.png", false)]
    [InlineData("BYLAWS", false)]
    [InlineData("adopted 2026.fodt", false)]
    [InlineData("adopted 2026.rtf", true)]
    public async Task What_may_be_by_laws_is_checked_or_listed_as_not_checked(string name, bool isChecked)
    {
        Write("standing-orders.md", Text());
        Write(name, $@"{{\rtf1 {Text().TrimStart('#').Replace("\n", @"\par ")}}}");
        Write("minutes.md", "# Minutes\n\nThe Board discussed the by-laws.");

        var said = await LintFolder("--json");

        Assert.Equal(isChecked ? 2 : 1, said.Json["charters"]!.AsArray().Count);
        Assert.Equal(
            isChecked ? [] : [name],
            said.Json["not_checked"]?.AsArray().Select(one => ((string)one!["file"]!).Split('/')[^1]) ?? []
        );
        Assert.Equal(!isChecked, said.Error.Contains("Not checked: ", StringComparison.Ordinal));
    }

    [Fact]
    public async Task What_Apparat_wrote_about_the_by_laws_is_passed_over()
    {
        var file = Write("by-laws.md", Text("The Board may amend these by-laws by a majority vote."));
        string[] reports = ["--out", $"text={Path("by-laws-findings.txt")}", "--out", $"markdown={Path("by-laws-check.md")}"];
        await Run(["lint", file, "--motions", Path("by-laws-motions.docx"), "--html", Path("by-laws-review.html"), .. reports]);
        await Run("rules", file, "--html", Path("by-laws-page.html"));

        var said = await LintFolder("--json");

        Assert.Equal(6, Directory.GetFiles(Path(".")).Length);
        Assert.EndsWith("by-laws.md", (string)Assert.Single(said.Json["charters"]!.AsArray())!["file"]!, StringComparison.Ordinal);
        Assert.Null(said.Json["not_checked"]);
    }

    [Theory]
    [InlineData("bylaws.pdf", "%PDF-1.4 torn", 3)]
    [InlineData("bylaws.md", "They are kept in the boathouse.", 2)]
    public async Task A_folder_in_which_nothing_could_be_checked_does_not_pass(string name, string text, int code)
    {
        Write(name, text);

        Assert.Equal(code, (await LintFolder()).Code);
    }

    [Fact]
    public async Task What_was_accepted_for_a_draft_holds_for_its_document()
    {
        await ImportAsDraft(Write("BYLAWS.md", Text(MayExpel)));
        var before = await LintFolder();
        Write("apparat.yaml", "accepted: [{rule: CAP003, in: draft, reason: tradition, owner: the cox}]");

        Assert.Equal((1, 0), (before.Code, (await LintFolder()).Code));
    }

    [Fact]
    public async Task Two_files_are_one_set_of_rules_and_each_finding_is_marked_in_its_own()
    {
        Directory.CreateDirectory(Path("a"));
        string[] both =
        [
            Write("a/constitution.md", Text()),
            Write("orders.md", $"# Orders\n\n1. Boats are red.\n2. {MayExpel}\n"),
            "--together",
        ];

        var named = await Run(["lint", .. both, "--out", "github"]);
        await ImportAsDraft(both);

        Assert.Matches("(?<!/a)/orders.md,line=4,.*CAP003", named.Out);
        Assert.Equal(named.Out, (await LintFolder("--out", "github")).Out);
        Assert.Equal(2, (await Run(["import", .. both[..2], "--json"])).Code);
    }

    [Fact]
    public void The_hook_starts_for_documents_and_the_recipes_have_what_they_need()
    {
        var files = File.ReadLines($"{Golden.Root}/.pre-commit-hooks.yaml")
            .Single(line => line.Contains("files:", StringComparison.Ordinal))
            .Split('\'')[1];
        var guide = File.ReadAllText($"{Golden.Root}/docs/guides/in-ci.md");

        Assert.All([".yaml", .. DocumentLoader.Formats.Split(", ")], ending => Assert.Matches(files, $"docs/BYLAWS{ending}"));
        Assert.Contains("actions: read", guide, StringComparison.Ordinal);
        Assert.DoesNotContain("--add-source", guide, StringComparison.Ordinal);
    }

    private Task<Said> LintFolder(params string[] options) => Run(["lint", Path(""), "--fail-on", "error", .. options]);

    private async Task ImportAsDraft(params string[] files) =>
        Assert.Equal(0, (await Run(["import", .. files, "--out", Path("draft"), "--no-questions"])).Code);
}
