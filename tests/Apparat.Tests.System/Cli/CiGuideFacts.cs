using System.Diagnostics;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Apparat.Tests;

/// <summary>
/// The statements of the guide to CI, in a git repository whose main moves on. The commands of the action, the hook and the GitLab job
/// are taken from their files. <c>.ci/packages</c> tests how they install Apparat, and runs pre-commit itself.
/// </summary>
[Trait("Speed", "Slow")]
public sealed class CiGuideFacts : AtTheConsole
{
    private const string Circle = "The President appoints";
    private const string Cure = "The members elect";
    private const string Sentence = "The President chooses the people who choose the President.";

    private const string Start = """
        mkdir -p apparat club
        printf '#!/bin/sh\nexec dotnet "%s" "$@"\n' "$PROGRAM" >apparat/apparat
        chmod +x apparat/apparat
        git init -q -b main club
        """;

    private static string Guide => File.ReadAllText($"{Golden.Root}/docs/guides/in-ci.md");

    [Fact]
    public async Task A_folder_is_searched_for_by_laws_and_scenarios_and_a_doubtful_file_is_listed()
    {
        await Adopt(Cure);
        await Do("mkdir docs && apparat new board && git mv BYLAWS.md docs/our-club.md && cp docs/our-club.md bylaws.adoc");

        var said = (await Try("apparat lint . --json")).Json;

        Assert.Equal(["board/scenario.yaml", "docs/our-club.md"], said["charters"]!.AsArray().Select(one => $"{one!["file"]}"));
        Assert.Equal("bylaws.adoc", $"{Assert.Single(said["not_checked"]!.AsArray())!["file"]}");
    }

    [Fact]
    public async Task A_document_of_which_too_little_is_understood_fails_the_check_unless_only_errors_do()
    {
        await Adopt(Cure);
        Write("club/BYLAWS.md", "# Constitution of the Kite Club\n\n1. The Board may expel a member.\n2. The kites are red.\n");
        Write("club/apparat.yaml", "rules: {all: off}\n");

        Assert.Equal(ExitCode.Findings, (await Try("apparat lint .")).Code);
        Assert.Equal(ExitCode.Done, (await Try("apparat lint . --fail-on error")).Code);
    }

    [Fact]
    public async Task The_settings_of_the_guide_accept_a_finding_and_switch_a_family_off()
    {
        await Adopt(Circle);
        var failed = await Try("apparat lint . --fail-on error");
        var settings = Regex.Match(Guide, "rules:\n[^`]*", RegexOptions.None, TimeSpan.FromSeconds(1)).Value;
        Write("club/apparat.yaml", settings.Replace("Council", "Board", StringComparison.Ordinal));

        var passed = await Try("apparat lint . --fail-on error --out text --out json=../lint.json");

        Assert.Equal((ExitCode.Findings, ExitCode.Done), (failed.Code, passed.Code));
        Assert.Contains("[CAP001]", failed.Out, StringComparison.Ordinal);
        Assert.Contains("that you accepted", passed.Out, StringComparison.Ordinal);
        var off = JsonNode.Parse(await File.ReadAllTextAsync(Path("lint.json")))!["charters"]![0]!["rules_off"]!.AsArray();
        Assert.Equal(["INF001", "INF002", "INF003"], off.Select(rule => $"{rule}"));
    }

    [Fact]
    public async Task A_branch_is_not_blamed_for_what_main_has_changed()
    {
        await Adopt(Circle);
        await Propose("echo Kites >README.md");
        await MoveMain(Amend(Circle, Cure));

        var (rules, lint) = (await Do("apparat rules . --changed-since main"), await Do("apparat lint . --changed-since main"));

        Assert.Equal(("", ""), (rules.Out, lint.Out));
        Assert.Contains("the commit at which this branch left it", rules.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_shallow_clone_that_cannot_tell_where_the_branch_left_says_so()
    {
        await Adopt(Circle);
        await Propose("echo Kites >README.md");
        await MoveMain(Amend(Circle, Cure));

        var said = await Do(
            """git clone -q --depth 1 --no-single-branch "file://$PWD" ../job; cd ../job; apparat rules . --changed-since origin/main"""
        );

        Assert.Contains("git fetch --unshallow", said.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("git rm -q BYLAWS.md", "rules .", "BYLAWS.md: It was deleted or renamed since main.")]
    [InlineData("git rm -q BYLAWS.md", "rules BYLAWS.md", "BYLAWS.md: It was deleted or renamed since main.")]
    [InlineData("git mv BYLAWS.md .archive", "rules .", "BYLAWS.md: It was deleted or renamed since main.")]
    [InlineData("git rm -qr old", "rules .", "old/club.md: It was deleted or renamed since main.")]
    [InlineData("git rm -qr old", "lint .", "old/club.md was deleted or renamed since main.")]
    public async Task A_deleted_document_is_named(string change, string command, string sentence)
    {
        await Adopt(Cure);
        await Do("mkdir old; cp BYLAWS.md old/club.md; echo Kites >old/notes.md; git add .; git commit -qm Archive");
        await Propose(change);

        var said = await Do($"apparat {command} --changed-since main 2>&1");

        Assert.Contains(sentence, said.Out, StringComparison.Ordinal);
        Assert.DoesNotMatch("notes|No by-laws have changed", said.Out);
    }

    [Theory]
    [InlineData("merged")]
    [InlineData("proposal")]
    public async Task The_action_summarises_only_what_the_pull_request_changes(string checkedOut)
    {
        await Adopt(Cure);
        await Propose(Amend(Cure, Circle));
        await MoveMain(Amend("are red", "are green"));
        await Do("git checkout -qb merged main; git merge -q --no-ff --no-edit proposal");

        var said = await Do(
            $"""
            export BASE=$(git rev-parse main~1) PROPOSED=$(git rev-parse proposal) LINT_PATH=. GITHUB_STEP_SUMMARY=../summary
            git clone -q --depth 1 --branch {checkedOut} "file://$PWD" ../job; cd ../job
            {Step("Summarise the amendment")}
            cat ../summary
            """
        );

        Assert.Contains("creates a circle", said.Out, StringComparison.Ordinal);
        Assert.DoesNotMatch("green|unshallow", said.Out + said.Error);
    }

    [Fact]
    public async Task The_action_marks_the_line_in_the_words_of_the_review_until_a_baseline_accepts_it()
    {
        await Adopt(Circle);
        var lint = $"export LINT_PATH=. FAIL_ON=warning SARIF=apparat.sarif\n{Step("Lint")}";

        var marked = await Try($"BASELINE=\n{lint}");
        var sarif = await File.ReadAllTextAsync(Path("club/apparat.sarif"));
        await AcceptAll();

        Assert.Equal(ExitCode.Findings, marked.Code);
        Assert.Matches($"::error file=BYLAWS.md,line=4,.*::{Sentence} Fix: ", marked.Out);
        Assert.Contains(Sentence, sarif, StringComparison.Ordinal);
        Assert.DoesNotContain("::error", (await Do($"BASELINE=accepted.json\n{lint}")).Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_baseline_outlasts_a_branch_that_gives_one_of_two_documents_a_new_title()
    {
        await Adopt(Circle);
        await Do("sed s/Kite/Chess/ BYLAWS.md >chess-bylaws.md");
        await AcceptAll();
        await Propose(Amend("Kite Club", "Kite Club (as amended in 2027)"));
        await MoveMain("echo Kites >README.md");

        await Do("apparat lint . --changed-since main --baseline accepted.json --write-baseline accepted.json --force");

        Assert.Equal(ExitCode.Done, (await Try("apparat lint . --baseline accepted.json")).Code);
    }

    [Fact]
    public async Task A_new_copy_does_not_inherit_from_an_old_baseline_while_its_original_goes_unchecked()
    {
        await Adopt(Circle);
        await AcceptAll();
        await Do("""grep -v '"file"' accepted.json >old.json""");
        await Propose("sed s/Kite/Chess/ BYLAWS.md >chess-bylaws.md");

        Assert.Equal(ExitCode.Findings, (await Try("apparat lint . --changed-since main --baseline old.json")).Code);
    }

    // pre-commit puts the user's args in place of those of the hook, behind its entry.
    [Fact]
    public async Task The_hook_checks_the_folder_with_and_without_the_args_of_the_guide()
    {
        await Adopt(Circle);
        await AcceptAll();
        var hook = await File.ReadAllTextAsync($"{Golden.Root}/.pre-commit-hooks.yaml");

        Assert.Equal(
            (ExitCode.Findings, ExitCode.Done),
            ((await RunWith(After("  args: ", hook))).Code, (await RunWith(After("        args: ", Guide))).Code)
        );
        // A branch would move under the user, and a copy of the repository may have no tags.
        Assert.Matches("^[0-9a-f]{40}$", After("    rev: ", Guide));

        Task<Said> RunWith(string args) =>
            Try($"{After("  entry: ", hook)} {args.Trim('[', ']').Replace(",", "", StringComparison.Ordinal)}");
    }

    [Fact]
    public async Task A_branch_that_deletes_the_settings_has_the_rules_checked()
    {
        await Adopt(Circle);

        var said = await Try(
            "echo 'rules: {all: off}' >apparat.yaml && git add . && git commit -qm Accept && git checkout -qb other && git rm -q apparat.yaml && apparat lint . --changed-since main"
        );

        Assert.Equal(ExitCode.Findings, said.Code);
    }

    [Fact]
    public async Task A_branch_that_edits_the_baseline_has_the_rules_checked()
    {
        await Adopt(Circle);
        await AcceptAll();
        await Propose("""echo '{"schema": "apparat/baseline/1", "accepted": []}' | tee ../outside.json >accepted.json""");

        Assert.Equal(ExitCode.Findings, (await Try("apparat lint . --changed-since main --baseline accepted.json")).Code);
        Assert.Equal(ExitCode.Done, (await Try("apparat lint . --changed-since main --baseline ../outside.json")).Code);
    }

    [Theory]
    [InlineData("main..HEAD")]
    [InlineData("main...")]
    public async Task A_range_of_commits_names_a_deleted_document_too(string range)
    {
        await Adopt(Circle);

        var said = await Try(
            $"git checkout -qb other && git rm -q '*.md' && git commit -qm Delete && apparat lint . --changed-since {range}"
        );

        Assert.Contains("deleted", said.Out + said.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ln -s BYLAWS.md link.md", "CHANGE", "link.md")]
    [InlineData(
        "mkdir .text; git mv BYLAWS.md .text/a.md; ln -s .text/a.md BYLAWS.md",
        "cd .text; cp a.md BYLAWS.md; CHANGE; mv BYLAWS.md a.md; cd ..",
        "."
    )]
    [InlineData("mkdir a b; cp BYLAWS.md a; CHANGE; mv BYLAWS.md b; ln -s a now", "ln -sfn b now", "now/BYLAWS.md")]
    [InlineData("true", "CHANGE; git mv BYLAWS.md constitution.md", ".")]
    [InlineData("true", "CHANGE; sed 's/Constitution of //' BYLAWS.md >kites-2027.md; rm BYLAWS.md", ".")]
    public async Task A_change_is_found_and_compared_through_a_link_or_a_new_name(string before, string change, string name)
    {
        await Adopt(Cure);
        await Do($"{before.Replace("CHANGE", Amend(Cure, Circle))}; git add .; git commit -qm Arrange --allow-empty");
        Assert.Equal("", (await Do($"apparat lint {name} --changed-since main")).Out);
        await Propose(change.Replace("CHANGE", Amend(Cure, Circle)));

        await FindsTheNewCircle(name);
    }

    [Fact]
    public async Task A_submodule_is_compared_with_the_commit_that_the_repository_had()
    {
        await Adopt(Cure);
        await Do(
            "git clone -q . ../rules; git rm -q BYLAWS.md; git -c protocol.file.allow=always submodule add -q ../rules; git commit -qm Move"
        );
        Assert.Equal("", (await Do("apparat lint . --changed-since main")).Out);
        await Propose($"cd rules; {Amend(Cure, Circle)}; git commit -qam Amend; cd ..");

        await FindsTheNewCircle(".");
    }

    [Fact]
    public async Task A_changed_submodule_that_is_not_there_gets_no_all_clear()
    {
        await Adopt(Cure);
        await Do("git clone -q . ../rules; git -c protocol.file.allow=always submodule add -q ../rules; git commit -qm Add");
        await Propose($"cd rules; {Amend(Cure, Circle)}; git commit -qam Amend; cd ..");

        var said = await Do("git submodule deinit -q -f rules; apparat lint . --changed-since main");

        Assert.Contains("Not checked: the submodule rules", said.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("No rules to check have changed", said.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_old_version_is_fetched_from_LFS()
    {
        OtherPrograms.Require("git-lfs");
        await Adopt(Cure);
        await Do("git lfs install --local; git lfs track BYLAWS.md; git add --renormalize .; git add .; git commit -qm Track");
        await Propose(Amend(Cure, Circle));

        await FindsTheNewCircle(".");
    }

    [Fact]
    public async Task The_hook_of_a_worktree_sees_the_files_of_a_subfolder()
    {
        await Adopt(Cure);
        await Do("mkdir docs; git mv BYLAWS.md docs; git commit -qm Move; git worktree add -q ../tree");
        await Do(
            "printf '#!/bin/sh\\nexec apparat lint docs --changed-since main\\n' >.git/hooks/pre-commit; chmod +x .git/hooks/pre-commit"
        );

        var unchanged = await Do("cd ../tree; git commit -qm Nothing --allow-empty");
        var changed = await Try($"cd ../tree/docs; {Amend(Cure, Circle)}; git commit -qam Amend");

        Assert.DoesNotContain("deleted", unchanged.Error + changed.Error, StringComparison.Ordinal);
        Assert.Contains("No rules to check have changed", unchanged.Error, StringComparison.Ordinal);
        Assert.Contains("There is a circle", changed.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("echo BYLAWS.md >.gitignore; git rm -q --cached BYLAWS.md; git add .; git commit -qm Ignore")]
    [InlineData("git update-index --assume-unchanged BYLAWS.md")]
    public async Task A_file_that_git_does_not_look_at_is_checked(string hide)
    {
        await Adopt(Cure);

        Assert.Contains(
            "There is a circle",
            (await Try($"{hide}; {Amend(Cure, Circle)}; apparat lint . --changed-since main")).Out,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("rules.tex", "The Board elects the President. The members elect the Board.\n\n\\input{part}", "part.tex", "% Empty")]
    [InlineData("child.yaml", "scenario: Child\nbased on: base.yaml", "base.yaml", "scenario: Base")]
    public async Task Rules_are_checked_if_a_file_that_they_include_has_changed(string main, string text, string part, string partText)
    {
        await Adopt(Cure);
        Write($"club/{main}", $"{text}\n");
        Write($"club/{part}", $"{partText}\n");
        await Do("git add .; git commit -qm Split");
        var lint = $"apparat lint {main} --changed-since main";

        Assert.Contains("No rules to check have changed", (await Try(lint)).Error, StringComparison.Ordinal);
        Assert.DoesNotContain("No rules to check have changed", (await Try($"echo >>{part}; {lint}")).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_GitLab_job_shows_a_weak_point_as_a_failed_test()
    {
        await Adopt(Circle);

        var said = await Try(After("    - .apparat/", Guide));

        Assert.Equal(ExitCode.Findings, said.Code);
        var failures = XDocument.Load(Path($"club/{After("      junit: ", Guide)}")).Descendants("failure");
        Assert.Contains(failures, failure => failure.Attribute("message")!.Value.StartsWith(Sentence, StringComparison.Ordinal));
    }

    private static string After(string start, string text) =>
        text.Split('\n').Single(line => line.StartsWith(start, StringComparison.Ordinal))[start.Length..];

    private static string Step(string name) =>
        string.Join(
            '\n',
            File.ReadLines($"{Golden.Root}/action.yml")
                .SkipWhile(line => line != $"    - name: {name}")
                .SkipWhile(line => line != "      run: |")
                .Skip(1)
                .TakeWhile(line => line.StartsWith("        ", StringComparison.Ordinal))
        );

    private static string Amend(string words, string by) => $"sed 's/{words}/{by}/' BYLAWS.md >amended; mv amended BYLAWS.md";

    private async Task Adopt(string chooser)
    {
        OtherPrograms.Require("git");
        OtherPrograms.Require("bash");
        await Shell(Start, ".");
        Write(
            "club/BYLAWS.md",
            $"""
            # Constitution of the Kite Club

            1. The Club is run by a Board of five directors.
            2. {chooser} the directors for three years.
            3. The Board elects the President every year.
            4. The kites are red.

            """
        );
        await Do("git add .; git commit -qm Adopt");
    }

    private async Task FindsTheNewCircle(string name)
    {
        var (lint, rules) = (
            await Try($"apparat lint {name} --changed-since main"),
            await Do($"apparat rules {name} --changed-since main")
        );

        Assert.Contains("There is a circle", lint.Out, StringComparison.Ordinal);
        Assert.Contains("creates a circle", rules.Out, StringComparison.Ordinal);
        Assert.DoesNotContain("deleted", lint.Error + rules.Out, StringComparison.Ordinal);
    }

    private Task<Said> Propose(string change) => Do($"git checkout -qb proposal; {change}; git add .; git commit -qm Propose");

    private Task<Said> MoveMain(string change) =>
        Do($"git checkout -q main; {change}; git add .; git commit -qm Amend; git checkout -q proposal");

    private Task<Said> AcceptAll() =>
        Do(
            """
            apparat lint . --write-baseline blank.json --exit-zero
            sed 's/"reason": ""/"reason": "Agreed"/; s/"owner": ""/"owner": "Ada"/' blank.json >accepted.json
            git add .; git commit -qm Accept
            """
        );

    private async Task<Said> Do(string script)
    {
        var said = await Try(script);
        Assert.True(said.Code == 0, $"{script}\n{said.Out}{said.Error}");
        return said;
    }

    private Task<Said> Try(string script) => Shell(script, "club");

    private Task<Said> Shell(string script, string folder) =>
        OtherPrograms.Run(
            new ProcessStartInfo("bash", ["-eo", "pipefail", "-c", script])
            {
                WorkingDirectory = Path(folder),
                Environment =
                {
                    ["PROGRAM"] = OtherPrograms.ApparatDll,
                    ["PATH"] = $"{Path("apparat")}:{Environment.GetEnvironmentVariable("PATH")}",
                    ["RUNNER_TEMP"] = Path("."),
                    ["APPARAT_STORE"] = Path("store"),
                    ["APPARAT_LLM"] = "none",
                    ["GIT_CONFIG_GLOBAL"] = Write("gitconfig", "[user]\nname = Ada\nemail = ada@example.org\n"),
                },
            }
        );
}
