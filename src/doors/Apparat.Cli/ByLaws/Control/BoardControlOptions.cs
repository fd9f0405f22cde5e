namespace Apparat.Cli;

/// <summary><c>apparat control</c> for by-laws: who can take or keep control of the board, by which steps, and how soon.</summary>
internal sealed class BoardControlOptions(Terminal terminal)
{
    private const int Width = 112;

    private readonly Option<string[]> confirm = SharedOptions.Texts(
        "--confirm",
        "ROW=ANSWER",
        "For a document: answer a question or correct a rule, as in \"link=The Mayor appoints the Board\" or \"board remove-free=no\". The answer is saved."
    );
    private readonly Option<string[]> choose = SharedOptions.Texts(
        "--choose",
        "QUESTION=N",
        "For a document: answer an open question by the number of a choice, as in amend-by=1. The answer is saved."
    );
    private readonly Option<bool> routes = SharedOptions.Flag(
        "--routes",
        "For a document: also ask the questions that the routes to control need."
    );
    private readonly Option<bool> quotes = SharedOptions.Flag("--quotes", "For a document: show its own words under each step.");
    private readonly Option<bool> noQuestions = SharedOptions.Flag(
        "--no-questions",
        "For a document: list the open questions without asking them. Those on routes need --routes."
    );
    private readonly Option<string?> list = SharedOptions.Text(
        "--list",
        "FILE",
        "For a document: a list of those who sit, for the real ends of terms."
    );
    private readonly Option<string[]> listAs = SharedOptions.Texts(
        "--list-as",
        "ANSWER",
        "How to read that list, as an option of seats: \"ended left\"."
    );
    private readonly OrganisationFactOptions facts = new();
    private readonly ByLawLanguageModelReader model = new(terminal);

    public void AddTo(Command command)
    {
        foreach (var option in new Option[] { choose, confirm, list, listAs, routes, quotes, noQuestions })
            command.Options.Add(option);
        facts.AddTo(command);
        // A law adds no rows, so it would change nothing here.
        command.Options.Remove(command.Options.Single(option => option.Name == "--law"));
        model.Options.AddCopyAndPasteTo(command);
        model.Options.AddTo(command);
    }

    public int Run(string[] named, ParseResult parse, bool asJson, CancellationToken cancel)
    {
        var (files, loader) = (RulesCommand.FilesOf(named, facts.AreTogether(parse), "control"), new DocumentLoader(terminal));
        if (model.OpenOrRequest(files, facts.Read(parse), parse, cancel) is not { } opened)
            return ExitCode.Done;
        var keyboard = new Keyboard(terminal, isWanted: !asJson && !parse.GetValue(noQuestions), cancel);
        var interview = new Interview(terminal, keyboard, cancel);
        var byLaws = interview.ConfirmAll(opened, parse.GetValue(confirm) ?? []);
        foreach (var chosen in parse.GetValue(choose) ?? [])
            byLaws = interview.ConfirmAll(byLaws, FindChoice(byLaws, chosen, cancel).Rules);
        byLaws = loader.SaveChanges(opened, byLaws, cancel);
        terminal.SayAll(keyboard.CanAsk ? byLaws.NoticesOnReading.Remove($"{byLaws.Change}") : byLaws.NoticesOnReading);
        var answer = AnswerOrShowChain(byLaws, asJson, cancel);
        var wantsRoutes = parse.GetValue(routes);
        byLaws = interview.Run(byLaws, now => wantsRoutes ? OpenIn(now.Control(cancel)) : OpenIn(now.Chain(cancel)));
        if (parse.GetValue(list) is { } members)
            answer = WithList(byLaws, members, parse.GetValue(listAs) ?? [], cancel);
        else if (keyboard.CanAsk)
            answer = byLaws.Control(cancel);
        if (asJson)
            terminal.Write(ControlJson.Of(answer));
        else
            terminal.Prose(TextOf(answer, parse.GetValue(quotes), withQuestions: wantsRoutes && !keyboard.CanAsk));
        loader.SaySaved(opened, byLaws);

        var typed = RulesCommand.Typed(files);
        if (!asJson && answer.Chain is { } chain)
            terminal.Say(QuestionText.Hint(chain, typed));
        // No choice can be right if the chain begins at the wrong body.
        if (!asJson && answer.Chain is { Asked: [_, ..], Bodies: [var board, ..] })
            terminal.Say($"If “{board}” is not the governing body, add --confirm \"board=NAME\".");
        if (answer.Questions.IsEmpty)
            return ExitCode.Done;
        terminal.Say(
            !wantsRoutes ? $"To see how control could change, answer some more questions: apparat control {typed} --routes"
            : keyboard.CanAsk ? "Run the same command again to go on with the questions."
            : "Answer with --choose or --confirm, or run this at a terminal. More questions may follow."
        );
        if (wantsRoutes)
            terminal.Say($"Or let a language model answer them all: apparat control {typed} --request");
        return ExitCode.BadInput;
    }

    private string TextOf(ControlAnswer answer, bool withQuotes, bool withQuestions)
    {
        if (!withQuestions && answer is { Routes: [], Questions: [_, ..], Chain: { } chain })
            return (answer.Change is { } change ? $"! {change.Notice}\n" : "") + ChainText.Of(chain, terminal.Fit(Width));
        var questions = answer.Questions.Where(question => withQuestions && !question.IsAskedByChain);
        return ControlText.Of(answer, terminal.Fit(Width), withQuotes)
            + string.Concat(questions.Select(question => QuestionText.WithOptions(terminal, question)));
    }

    // Reads an answer such as "amend-by=1".
    private static ControlChoice FindChoice(ByLawDocument byLaws, string typed, CancellationToken cancel)
    {
        var parts = typed.Split('=', 2, StringSplitOptions.TrimEntries);
        var (id, chain) = (parts[0], byLaws.Chain(cancel));
        var onChain = chain.Question is { } single ? chain.ToCheck.Add(single) : chain.ToCheck;
        var open = onChain.Any(one => one.Id == id) ? onChain : [.. chain.Asked, .. byLaws.Control(cancel).Questions];
        if (open.FirstOrDefault(one => one.Id == id) is { } question)
            return Keyboard.Pick(question.Choices, parts[^1])
                ?? throw new UsageException($"Give \"{id}\" a number from 1 to {question.Choices.Length}, as in --choose \"{id}=1\".");

        var others = open.IsEmpty ? "" : $"Answer {Writing.List(open.Select(one => $"\"{one.Id}\""), "or")}. ";
        throw new UsageException($"\"{id}\" is no open question. {others}To correct an answer, use --confirm.");
    }

    private OpenQuestions OpenIn(ChainAnswer chain) => new(chain.Asked) { Ring = ChainText.Ring(chain, terminal.Fit(Width)) };

    // The routes depend on the chain, so its questions come first.
    private OpenQuestions OpenIn(ControlAnswer answer)
    {
        var onChain = OpenIn(answer.Chain!);
        if (onChain.Questions.Any())
            return onChain with { Questions = onChain.Questions.Concat(answer.Questions.Where(question => !question.IsAskedByChain)) };
        var soFar = answer.Routes.IsEmpty ? answer.Headline : $"So far: {answer.Headline} The other questions are for the other routes.";
        return new(answer.Questions, onChain.Ring, soFar);
    }

    // The chain does not depend on the limits of the routes.
    private ControlAnswer AnswerOrShowChain(ByLawDocument byLaws, bool asJson, CancellationToken cancel)
    {
        try
        {
            return byLaws.Control(cancel);
        }
        catch (ByLawException refused)
        {
            if (asJson)
                terminal.Write(ControlJson.Of(new ControlAnswer(refused.Message, []) { Chain = byLaws.Chain(cancel) }));
            else
                terminal.Prose(ChainText.Of(byLaws.Chain(cancel), terminal.Fit(Width)));
            throw;
        }
    }

    private ControlAnswer WithList(ByLawDocument byLaws, string file, string[] answers, CancellationToken cancel)
    {
        var options = new SeatOptions(DateOnly.FromDateTime(DateTime.Now)) { Reading = [.. answers.Select(SeatOptions.ReadingOf)] };
        try
        {
            return CountSeats.Control(byLaws, PeopleTableOptions.FileAt(terminal, file), options, cancel);
        }
        catch (TableException question)
        {
            var asked = Under(question);
            asked.Further.AddRange(question.Further.Select(Under));
            throw asked;
        }

        static TableException Under(TableException question) =>
            new(
                question.Message,
                [.. question.Answers.Select(one => new TableQuestionChoice("list-as", $"{one.Option} {one.Value}", one.Label))]
            );
    }
}
