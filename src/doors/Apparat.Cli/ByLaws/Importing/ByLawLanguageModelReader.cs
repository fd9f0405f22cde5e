namespace Apparat.Cli;

/// <summary>Lets a language model read by-laws, if the user names one or hands in its reply.</summary>
internal sealed class ByLawLanguageModelReader(Terminal terminal, string what = "by-laws")
{
    public LanguageModelOptions Options { get; } = new(terminal, what);

    /// <summary>True for a command whose job is to keep the reading. It sends nothing if it cannot; other commands only warn.</summary>
    public bool MustSave { get; init; }

    /// <summary>The one line on how to get the better reading.</summary>
    public static string Offer(string documents) =>
        $"A language model finds more. To copy the request for one: apparat rules {documents} --request";

    /// <summary>The document with the reading of the model that is named, if any. An unchanged document is not sent twice.</summary>
    public ByLawDocument Read(ByLawDocument byLaws, ParseResult parse, CancellationToken cancel, bool sendsMore = false)
    {
        if (Options.Model(parse) is not { } model)
            return byLaws;
        var name = byLaws.Source.Document.FileName;
        if (byLaws.ReadBy is not { } earlier || (earlier.Length > 0 && earlier != model))
            return Take(byLaws, Ask(byLaws, model, name, cancel), model, cancel);
        terminal.Say($"Using the saved reading of {name}.{(sendsMore ? "" : " Nothing was sent.")}");
        return byLaws;
    }

    /// <summary>A loader that takes any language if a model is named.</summary>
    public DocumentLoader Loader(ParseResult parse) => new(terminal) { IsForModel = Options.Model(parse) is not null };

    /// <summary>Opens documents for a command that also takes <c>--request</c> and <c>--reply</c>. Null if it has printed the request.</summary>
    public ByLawDocument? OpenOrRequest(string[] files, ByLawOptions facts, ParseResult parse, CancellationToken cancel)
    {
        var (pasted, wantsRequest) = (Options.PastedReply(parse), Options.WantsRequest(parse));
        var loader = pasted is not null || wantsRequest ? new(terminal) { IsForModel = true } : Loader(parse);
        var opened = loader.Open(files, facts, cancel);
        if (!wantsRequest)
            return pasted is null ? Read(opened, parse, cancel) : Take(opened, pasted, null, cancel);

        terminal.Data(opened.Request);
        var command = $"apparat {parse.CommandResult.Command.Name} {RulesCommand.Typed(files)}";
        terminal.Say($"Give this to a language model, and save its reply. Then: {command} --reply reply.txt");
        return null;
    }

    private ByLawDocument Take(ByLawDocument byLaws, string reply, string? model, CancellationToken cancel)
    {
        var file = new DocumentLoader(terminal);
        var read = file.TrySave(byLaws.WithReply(reply, model, terminal.Say, cancel), cancel);
        file.SaySaved(byLaws, read);
        return read;
    }

    private string Ask(ByLawDocument byLaws, string model, string name, CancellationToken cancel)
    {
        if (WritablePlace.ProblemWith(byLaws.AnswersPath) is { } problem)
        {
            if (MustSave)
                throw new UsageException($"{problem} Nothing was sent.");
            terminal.Say(problem);
        }
        return Options.Ask(model, byLaws.Request, name, cancel);
    }
}
