using System.CommandLine;
using System.Text;

namespace Apparat.Tests.LanguageModels;

/// <summary>Only the user names a model, and is told where a document goes before it is sent.</summary>
public sealed class LanguageModelOptionsFacts : AtTheConsole
{
    [Theory]
    [InlineData("", "", null)]
    [InlineData("--llm ollama/typed", "", "ollama/typed")]
    [InlineData("", "ollama/set", "ollama/set")]
    [InlineData("--llm ollama/typed", "ollama/set", "ollama/typed")]
    [InlineData("--llm none", "ollama/set", null)]
    [InlineData("", "none", null)]
    [InlineData("--request", "ollama/set", null)]
    [InlineData("--reply -", "ollama/set", null)]
    public void The_option_goes_before_the_environment(string line, string variable, string? expected)
    {
        Variables["APPARAT_LLM"] = variable;
        var (options, parse) = Parse(NewTerminal(), line.Split(' ', StringSplitOptions.RemoveEmptyEntries));

        Assert.Equal(expected, options.Model(parse));
    }

    [Theory]
    [InlineData("--llm gemma3", "--llm does not name a model. Name a model as PROVIDER/NAME")]
    [InlineData("--llm ollama/", "PROVIDER/NAME")]
    [InlineData("--llm olama/any", "ollama, llama.cpp, lm_studio, openai, gemini or anthropic")]
    [InlineData("", "APPARAT_LLM does not name a model.")]
    [InlineData("--llm ollama/any --request", "only one of the two ways")]
    [InlineData("--llm ollama/any --reply -", "only one of the two ways")]
    public void A_wrong_line_is_told_what_to_type(string line, string told)
    {
        Variables["APPARAT_LLM"] = "yes";
        var (options, parse) = Parse(NewTerminal(), line.Split(' ', StringSplitOptions.RemoveEmptyEntries));

        Assert.Contains(told, Assert.Throws<UsageException>(() => options.Model(parse)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_pasted_reply_comes_from_a_file_or_the_input_in_any_encoding()
    {
        File.WriteAllText(Path("reply.txt"), "Société\r\nEND", Encoding.Unicode);
        Typing = "typed";
        var piped = new Terminal
        {
            Input = TextReader.Null,
            OpenPipedInput = () => File.OpenRead(Path("reply.txt")),
            Output = TextWriter.Null,
            Error = TextWriter.Null,
            StoreFolder = "",
        };

        Assert.Null(Pasted(NewTerminal()));
        Assert.Equal("Société\nEND", Pasted(NewTerminal(), "--reply", Path("reply.txt")));
        Assert.Equal("Société\nEND", Pasted(piped, "--reply", "-"));
        Assert.Equal("typed", Pasted(NewTerminal(), "--reply", "-"));
        Assert.Throws<UsageException>(() => Pasted(NewTerminal(), "--reply", Path("missing.txt")));
    }

    [Fact]
    public void It_says_where_a_document_goes_before_it_is_sent()
    {
        using var error = new StringWriter();
        using var model = new StandInModel(_ => error.ToString());

        Assert.Equal($"Sending rules.docx to ollama/any on this computer ({model.Authority}).\n", Ask(model, error));
    }

    [Fact]
    public void A_bad_reply_is_bad_input_and_a_failed_call_is_a_command_that_cannot_be_carried_out()
    {
        using var model = new StandInModel(new StandInReply("quorum: 5", "length"), StandInReply.Error(500, "Out of memory."));

        Assert.Throws<ReplyException>(() => Ask(model));
        Assert.Throws<UsageException>(() => Ask(model));
    }

    [Fact]
    public void Waiting_for_a_model_can_be_cancelled()
    {
        using var cancel = new CancellationTokenSource();
        using var model = new StandInModel(_ =>
        {
            cancel.Cancel();
            return StandInReply.Silence;
        });

        Assert.ThrowsAny<OperationCanceledException>(() => Ask(model, cancel: cancel.Token));
    }

    private string Ask(StandInModel model, TextWriter? error = null, CancellationToken cancel = default)
    {
        Variables = model.Variables;
        return new LanguageModelOptions(NewTerminal(error: error), "by-laws").Ask("ollama/any", "Read this.", "rules.docx", cancel);
    }

    private static string? Pasted(Terminal terminal, params string[] words)
    {
        var (options, parse) = Parse(terminal, words);
        return options.PastedReply(parse);
    }

    private static (LanguageModelOptions Options, ParseResult Parse) Parse(Terminal terminal, string[] words)
    {
        var (options, command) = (new LanguageModelOptions(terminal, "by-laws"), new Command("read"));
        options.AddTo(command);
        options.AddCopyAndPasteTo(command);
        return (options, command.Parse(words));
    }
}
