namespace Apparat.Cli;

/// <summary><c>apparat ask</c>: the answer to a member's question, with its arithmetic and its clause. A case answers from its record.</summary>
internal sealed class AskCommand(Terminal terminal)
{
    private readonly Argument<string[]> words = new("document and question")
    {
        Description =
            $"The by-laws ({DocumentLoader.Formats}), or - for standard input, then the question in quotation marks. Several documents need --together. Or a historical case, such as stalin.",
        Arity = ArgumentArity.ZeroOrMore,
    };
    private readonly Option<string?> meeting = new("--meeting")
    {
        Description = "The day of the meeting, such as 2027-03-15. Deadlines are counted back from it.",
        HelpName = "DAY",
    };
    private readonly Option<string?> decision = SharedOptions.Text(
        "--decision",
        "ID",
        "The decision that you mean, such as amend. Apparat lists them if your words leave that unclear."
    );
    private readonly Option<bool> quotes = SharedOptions.Flag("--quotes", "Show the document's own words under each step.");
    private readonly Option<bool> json = SharedOptions.Json();
    private readonly OrganisationFactOptions options = new();
    private readonly ByLawLanguageModelReader model = new(terminal, "by-laws and the question");

    public static Command Make(Terminal terminal)
    {
        var own = new AskCommand(terminal);
        var command = new Command(
            "ask",
            "Answer a question about your by-laws: a quorum, a vote, signatures, notice, or the steps to remove somebody, force a meeting or amend. For a historical case, show the facts that bear on the question, with their sources."
        )
        {
            own.words,
            own.meeting,
            own.decision,
            own.quotes,
            own.json,
        };
        own.options.AddTo(command);
        own.model.Options.AddTo(command);
        own.model.Options.AddCopyAndPasteTo(command);
        command.SetAction((parse, cancel) => Task.FromResult(own.Run(parse, cancel)));
        return command;
    }

    private int Run(ParseResult parse, CancellationToken cancel)
    {
        if (parse.GetValue(words) is not [.. { Length: > 0 } files, var question])
            throw new UsageException("Name your by-laws and ask, as in: apparat ask by-laws.docx \"What is the quorum?\"");
        if (files.Length > 1 && !options.AreTogether(parse))
            throw new UsageException("Put the question in quotation marks. To read several documents as one set of rules, add --together.");
        if (MemberQuestions.Problem(question) is { } problem)
            throw new UsageException(problem);
        if (files is [var name] && IsCase(name))
            return AskRecord(name, question, parse);
        var day = parse.GetValue(meeting) is { } text ? Day(meeting, text) : (DateOnly?)null;

        var (pasted, wantsRequest) = (model.Options.PastedReply(parse), model.Options.WantsRequest(parse));
        if (parse.GetValue(decision) is not null && (pasted is not null || wantsRequest))
            throw new UsageException("With --request and --reply, the language model chooses the decision. Leave out --decision.");
        var loader = pasted is not null || wantsRequest ? new(terminal) { IsForModel = true } : model.Loader(parse);
        var byLaws = model.Read(
            loader.Open(files, options.Read(parse), cancel),
            parse,
            cancel,
            sendsMore: model.Options.TypedModel(parse) is not null
        );
        var documents = string.Join(' ', files.Select(ImportSummary.Typed)) + (files.Length > 1 ? " --together" : "");
        if (wantsRequest)
            return PrintRequest(byLaws, question, documents, cancel);
        var answer = pasted is null ? Answer(byLaws, question, day, parse, cancel) : byLaws.AskByReply(question, pasted, day, cancel);
        terminal.SayAll(byLaws.NoticesOnReading);
        if (parse.GetValue(json))
            terminal.Write(AskOutput.Json(byLaws.Source.Document.FileName, question, answer));
        else
            terminal.Prose(AskOutput.Text(terminal, answer, documents, parse.GetValue(quotes)));
        return ExitCode.Done;
    }

    // A question may be private, so a model that only the environment names never gets it.
    private RuleAnswer Answer(ByLawDocument byLaws, string question, DateOnly? day, ParseResult parse, CancellationToken cancel)
    {
        if (parse.GetValue(decision) is { } id)
            return byLaws.AskAbout(id, question, day, cancel);
        if (model.Options.TypedModel(parse) is not { } name)
            return byLaws.Ask(question, day, cancel);
        var reply = model.Options.Ask(
            name,
            byLaws.RequestFor(question, cancel),
            $"your question and {byLaws.Source.Document.FileName}",
            cancel
        );
        return byLaws.AskByReply(question, reply, day, cancel);
    }

    private int PrintRequest(ByLawDocument byLaws, string question, string documents, CancellationToken cancel)
    {
        terminal.Data(byLaws.RequestFor(question, cancel));
        terminal.Say("Give this to a language model, and save its reply. Then ask the same question with --reply reply.txt");
        if (byLaws.ReadBy is null)
            terminal.Say($"Counts are better if the model has read the rules first: apparat rules {documents} --request");
        return ExitCode.Done;
    }

    private static bool IsCase(string name) =>
        ScenarioFile.Look(name) is { } file
        && Path.GetExtension(file) == ".yaml"
        && Directory.Exists(Path.Combine(Path.GetDirectoryName(Path.GetFullPath(file))!, "record"));

    private int AskRecord(string scenario, string question, ParseResult parse)
    {
        if (
            parse.CommandResult.Command.Options.FirstOrDefault(one => one != json && parse.GetResult(one) is { Implicit: false }) is
            { } other
        )
            throw new UsageException($"{other.Name} is for a question about by-laws. Leave it out to ask about {scenario}.");
        var isWhatIf = question.TrimStart().StartsWith("what if ", StringComparison.OrdinalIgnoreCase);
        if (!isWhatIf || parse.GetValue(json))
            new RecordAnswerPrinter(terminal).Print(scenario, question, parse.GetValue(json));
        if (isWhatIf)
            terminal.Say(
                $"The record holds only what happened. To simulate a change: apparat {WhatIfCommand.Name} {ImportSummary.Typed(scenario)} {ImportSummary.Typed(question)}"
            );
        return ExitCode.Done;
    }

    public static DateOnly Day(Option option, string text) =>
        DateText.Span(text) is var (first, last) && first == last
            ? first
            : throw new UsageException($"{option.Name} takes a day such as 2027-03-15 or \"15 March 2027\", not \"{text}\".");
}
