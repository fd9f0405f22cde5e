using System.CommandLine.Parsing;

namespace Apparat.Cli;

/// <summary>What the user asked for with <c>--essay</c>. At most one of request, reply and model is set.</summary>
/// <param name="Path">A file, a folder, or - for standard input.</param>
/// <param name="WantsRequest">Print the request in place of the marks.</param>
/// <param name="Reply">A reply that was pasted.</param>
/// <param name="Model">The model to ask.</param>
internal sealed record EssayArguments(string Path, bool WantsRequest, string? Reply, string? Model);

/// <summary>The options of <c>apparat claims</c> for essays.</summary>
internal sealed class EssayOptions(Terminal terminal)
{
    private static readonly string[] OfModels = ["--llm", "--request", "--reply"];

    private readonly Option<string?> _essay = SharedOptions.Text(
        "--essay",
        "FILE",
        $"Check every sentence of an essay ({DocumentLoader.Formats}), and list the causes that it weighs or omits; - reads standard input. For a folder of essays, save a page for each."
    );

    public LanguageModelOptions Models { get; } = new(terminal, "essay");

    public void AddTo(Command command)
    {
        command.AddOptions(_essay);
        Models.AddCopyAndPasteTo(command);
        Models.AddTo(command);
    }

    /// <summary>Null without <c>--essay</c>.</summary>
    /// <param name="parse">The command line.</param>
    /// <param name="otherTasks">The options that ask for something else than an essay's marks.</param>
    /// <exception cref="UsageException">The options do not go together.</exception>
    public EssayArguments? Read(ParseResult parse, params string[] otherTasks)
    {
        if (parse.GetValue(_essay) is not { } path)
            return Given(OfModels) is { } stray ? throw new UsageException($"{stray} is for an essay. Add --essay FILE.") : null;
        if (Given(otherTasks) is { } other)
            throw new UsageException($"--essay and {other} do not go together. Run them one after the other.");
        if (Directory.Exists(path) && Given("--request", "--reply", "--json") is { } ofOne)
            throw new UsageException($"{ofOne} takes one essay, and {path} is a folder. Name a file in it.");
        if (Models.WantsRequest(parse) && Given("--reply", "--json") is { } later)
            throw new UsageException($"--request prints only the request, as text. Run the command again with {later} in its place.");
        if (path == ScenarioFile.StandardInput && parse.GetValue<string?>("--reply") == path)
            throw new UsageException("The essay and the reply cannot both come from standard input. Save one of them as a file.");
        var model = Models.Model(parse);
        return new(path, Models.WantsRequest(parse), Models.PastedReply(parse), model);

        string? Given(params string[] options) =>
            Array.Find(options, option => parse.GetResult(option) is OptionResult { Implicit: false });
    }
}
