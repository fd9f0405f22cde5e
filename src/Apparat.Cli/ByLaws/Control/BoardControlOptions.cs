using System.CommandLine;
using Apparat.Cli.Importing;
using Apparat.Files.Tables;
using Apparat.Linting.Reviews;
using Apparat.Recounting.Seating;
using Apparat.Rulebooks.Control;
using Apparat.Showing;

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
    private readonly Option<bool> quotes = SharedOptions.Flag("--quotes", "For a document: show its own words under each step.");
    private readonly Option<bool> noQuestions = SharedOptions.Flag(
        "--no-questions",
        "For a document: list the open questions without asking them."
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
        foreach (var option in new Option[] { choose, confirm, list, listAs, quotes, noQuestions })
            command.Options.Add(option);
        facts.AddTo(command);
        // A law adds no rows, so it would change nothing here.
        command.Options.Remove(command.Options.Single(option => option.Name == "--law"));
        model.Options.AddTo(command);
    }

    public int Run(string[] named, ParseResult parse, bool asJson, CancellationToken cancel)
    {
        var (files, loader) = (RulesCommand.FilesOf(named, facts.AreTogether(parse), "control"), model.Loader(parse));
        var opened = model.Read(loader.Open(files, facts.Read(parse), cancel), parse, cancel);
        var interview = new ControlInterview(terminal, cancel);
        var byLaws = (parse.GetValue(choose) ?? []).Aggregate(interview.Confirm(opened, parse.GetValue(confirm) ?? []), interview.Choose);
        byLaws = loader.SaveChanges(opened, byLaws, cancel);
        terminal.SayAll(byLaws.Notices);
        var answer = AnswerOrShowChain(byLaws, asJson, cancel);
        var asks = terminal.CanAsk && !asJson && !parse.GetValue(noQuestions);
        if (asks)
            byLaws = interview.Run(byLaws);
        if (parse.GetValue(list) is { } members)
            answer = WithList(byLaws, members, parse.GetValue(listAs) ?? [], cancel);
        else if (asks)
            answer = byLaws.Control(cancel);
        if (asJson)
            terminal.Write(ControlJson.Of(answer));
        else
            terminal.Prose(
                ControlText.Of(answer, terminal.Fit(Width), parse.GetValue(quotes))
                    + (
                        asks
                            ? ""
                            : string.Concat(answer.Questions.Where(question => !question.IsAskedByChain).Select(interview.WithOptions))
                    )
            );
        loader.SaySaved(opened, byLaws);

        var typed = string.Join(' ', files.Select(ImportSummary.Typed)) + (files.Length > 1 ? " --together" : "");
        if (!asJson && answer.Chain is { } chain)
            terminal.Say(ControlInterview.Hint(chain, typed));
        if (answer.Questions.IsEmpty)
            return ExitCode.Done;
        terminal.Say(
            asks
                ? "Run the same command again to go on with the questions."
                : "Answer with --choose or --confirm, or run this at a terminal. More questions may follow."
        );
        terminal.Say($"Or let a language model answer them all: apparat rules {typed} --request");
        return ExitCode.BadInput;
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
