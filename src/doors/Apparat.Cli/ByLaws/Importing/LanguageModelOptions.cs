namespace Apparat.Cli;

/// <summary>The two ways in which a command gets a language model's reading: by calling the model, or by copy and paste.</summary>
/// <param name="terminal">The command's terminal.</param>
/// <param name="what">What the model reads: "by-laws" or "essay".</param>
internal sealed class LanguageModelOptions(Terminal terminal, string what)
{
    private const string ModelVariable = "APPARAT_LLM";
    private const string NoModel = "none";

    private readonly Option<string?> _model = SharedOptions.Text(
        "--llm",
        "PROVIDER/NAME",
        $"Send the {what} to this language model for a better reading, such as ollama/gemma3. If you leave it out, the model in the variable {ModelVariable}, if any. With {NoModel}, nothing is sent."
    );
    private readonly Option<bool> _request = SharedOptions.Flag(
        "--request",
        $"Print a request that you can paste into any chatbot, to have it read the {what}. Apparat sends nothing."
    );
    private readonly Option<string?> _reply = SharedOptions.Text(
        "--reply",
        "FILE",
        "Take the chatbot's reply to that request from this file, or from standard input with -."
    );

    // Standard input can be read only once.
    private string? _piped;

    public void AddTo(Command command) => command.AddOptions(_model);

    public void AddCopyAndPasteTo(Command command) => command.AddOptions(_request, _reply);

    public bool WantsRequest(ParseResult parse) => parse.GetValue(_request);

    /// <summary>The text that <c>--reply</c> names, or null without that option.</summary>
    public string? PastedReply(ParseResult parse) =>
        parse.GetValue(_reply) switch
        {
            null => null,
            "-" => _piped ??= terminal.OpenPipedInput is { } open ? Text("standard input", open) : terminal.Input.ReadToEnd(),
            var file => TextOfFile(file),
        };

    /// <summary>The model that the user named, or null. Copy and paste goes before a model that only the environment names.</summary>
    /// <exception cref="UsageException">The name is malformed, or <c>--llm</c> comes with copy and paste.</exception>
    public string? Model(ParseResult parse)
    {
        var copiesAndPastes = WantsRequest(parse) || parse.GetValue(_reply) is not null;
        var typed = parse.GetValue(_model);
        var name = typed ?? (copiesAndPastes ? null : terminal.Variable(ModelVariable)?.Trim());
        if (string.IsNullOrEmpty(name) || name.Equals(NoModel, StringComparison.OrdinalIgnoreCase))
            return null;
        if (copiesAndPastes)
            throw new UsageException(
                "--llm calls a model, while --request and --reply are for copy and paste. Use only one of the two ways."
            );
        LanguageModelCall.CheckName(name, source: typed is null ? ModelVariable : _model.Name);
        return name;
    }

    /// <summary>The same, but only if it is named on the command line.</summary>
    public string? TypedModel(ParseResult parse) => parse.GetValue(_model) is null ? null : Model(parse);

    /// <summary>Says what goes where, sends the request, and gives the reply.</summary>
    /// <exception cref="ReplyException">The model answered, but its reply cannot be used.</exception>
    /// <exception cref="UsageException">The model could not be asked.</exception>
    public string Ask(string model, string request, string fileName, CancellationToken cancel) =>
        LanguageModelCall.Ask(terminal, model, request, fileName, cancel);

    private string TextOfFile(string file)
    {
        if (!File.Exists(file))
            throw new UsageException($"There is no file {file}. Save the chatbot's reply as a text file, and name that after --reply.");
        terminal.Files.Protect(file);
        return Text(file, () => File.OpenRead(file));
    }

    private static string Text(string name, Func<Stream> open)
    {
        using var stream = open();
        var bytes = new byte[TextFile.MostBytes + 1];
        var count = stream.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
        return TextFile.Read(name, bytes.AsSpan(0, count), new Diagnostics())
            ?? throw new ReplyException(
                $"The reply in {name} is too long, or is not text. Save only the model's last answer, as plain text."
            );
    }
}
