using System.Diagnostics;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Apparat.Cli;

namespace Apparat.Tests;

/// <summary>
/// What scripts rely on in every release is still there. The releases wrote the lists: with APPARAT_RELEASE set to the path of a released
/// program, these tests add what it promises.
/// </summary>
[Trait("Speed", "Slow")]
[Collection(WorkingFolder.Name)]
public sealed class ReleasedPromises : OnReleasedFiles
{
    private static readonly string? Release = Environment.GetEnvironmentVariable("APPARAT_RELEASE");

    [Fact]
    public async Task Commands_keep_their_exit_codes_and_json_fields() =>
        StillThere(
            "answers.txt",
            from answer in Release is null ? await Answers() : await AnswersOf(Ask)
            where answer.Said.Code != ExitCode.WrongUse
            from path in new JsonShape(JsonNode.Parse(answer.Said.Out)).Paths()
            from line in new[] { $"{answer.Command} exits with {answer.Said.Code}", $"{answer.Command.Split(' ')[0]} {path}" }
            select line
        );

    [Fact]
    public async Task Commands_keep_their_options()
    {
        var options = new List<string>();
        foreach (var command in Found(@"(?<=^  )[a-z]+(?=( <[a-z]+>)? {2,})", await Ask("--help", "--all")))
            options.AddRange(Found(@"(?<=^  (-\S+, )*)-[\w-]+", await Ask(command, "--help")).Select(option => $"{command} {option}"));

        StillThere("options.txt", options);
    }

    [Fact]
    public async Task The_scenario_language_keeps_its_sentences() =>
        StillThere(
            "sentences.txt",
            from word in (await Ask("words", "--json")).Json["words"]!.AsArray()
            from sentence in word!["sentences"]!.AsArray()
            // These were misread as a power over regular meetings, and are now sentences of another word.
            where !$"{sentence}".Contains("[special]", StringComparison.Ordinal)
            select $"{word["name"]}: {sentence}"
        );

    [Fact]
    public async Task Shipped_scenarios_keep_their_addresses()
    {
        var lines = new List<string>();
        foreach (var name in ScenarioFile.Shipped().Append("history/bolshevik-party/complete"))
        {
            var clauses = (await Ask("read", name, "--json")).Json["clauses"]!.AsArray();
            lines.AddRange(clauses.Select(clause => $"{name} has {clause!["id"]}"));
        }

        StillThere("scenarios.txt", lines);
    }

    private static IEnumerable<string> Found(string pattern, Said said) =>
        Regex
            .Matches(said.Out, pattern, RegexOptions.Multiline | RegexOptions.ExplicitCapture, TimeSpan.FromSeconds(10))
            .Select(m => m.Value);

    private static void StillThere(string list, IEnumerable<string> lines)
    {
        var now = lines.Distinct().ToList();
        if (Release is not null)
            File.WriteAllLines(Kept(list), File.ReadAllLines(Kept(list)).Union(now));
        // A field that was null or empty then may have a value now.
        var lost = File.ReadLines(Kept(list))
            .Except(now)
            .Where(then => !now.Exists(line => line.StartsWith(then, StringComparison.Ordinal) && line[then.Length] is ':' or '[' or '.'))
            .ToList();
        Assert.NotEmpty(now);
        Assert.True(lost.Count == 0, $"Released, and now missing:\n{string.Join('\n', lost)}");
    }

    private async Task<Said> Ask(params string[] args)
    {
        if (Release is null)
            return await Run(args);
        using var program = Process.Start(
            new ProcessStartInfo(Release, args)
            {
                WorkingDirectory = Path("."),
                UseShellExecute = false,
                RedirectStandardOutput = true,
            }
        )!;
        var output = await program.StandardOutput.ReadToEndAsync();
        await program.WaitForExitAsync();
        return new(program.ExitCode, output, "");
    }
}
