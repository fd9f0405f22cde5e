using System.CommandLine;
using Apparat.Reporting.Reviews;
using Apparat.Reviewing.Page;

namespace Apparat.Cli.Importing;

/// <summary><c>apparat rules</c>: the rules of a document on one page, and the user's answers where Apparat is not sure.</summary>
internal sealed class RulesCommand
{
    private readonly Argument<string[]> documents = new("document")
    {
        Description = $"The by-laws ({DocumentFile.Formats}), or - for standard input. Several need --together.",
        Arity = ArgumentArity.ZeroOrMore,
    };
    private readonly Option<string[]> confirm = Options.Texts(
        "--confirm",
        "ID[=ANSWER]",
        "Confirm an answer as it stands (expelled_by), give another (board_amends=2/3@IV.3, with its clause), say who is who (board=Council), or settle a question of the review (CAP015:Board=no)."
    );
    private readonly Option<bool> quotes = Options.Flag("--quotes", "Show the document's own words under each answer.");
    private readonly Option<bool> noQuestions = Options.Flag("--no-questions", "Show the page without asking anything.");
    private readonly Option<bool> questionnaire = Options.Flag(
        "--questionnaire",
        "Print the questions as a form, to give to a language model with the document. Apparat sends nothing."
    );
    private readonly Option<string?> reply = Options.Text(
        "--answers",
        "FILE",
        "Take the filled-in form, or - for standard input. Its answers stay \"please check\" unless Apparat agrees or you confirm them."
    );
    private readonly Option<string?> html = Options.Text("--html", "FILE", "Save the page to print.");
    private readonly Option<bool> json = Options.Json();
    private readonly Option<bool> force = Options.Force();
    private readonly DocumentOptions options = new();
    private readonly CompareOptions comparison;
    private readonly Terminal terminal;

    private RulesCommand(Terminal terminal) => (this.terminal, comparison) = (terminal, new(terminal, options));

    public static Command Make(Terminal terminal)
    {
        var own = new RulesCommand(terminal);
        var command = new Command(
            "rules",
            "Show who elects, removes and amends, on one page and with the clauses. Confirm what is unsure with one key each."
        )
        {
            own.documents,
            own.confirm,
            own.quotes,
            own.noQuestions,
            own.questionnaire,
            own.reply,
            own.html,
            own.force,
            own.json,
        };
        own.comparison.AddTo(command);
        own.options.AddTo(command);
        command.SetAction((parse, cancel) => Task.FromResult(own.Run(parse, cancel)));
        return command;
    }

    private int Run(ParseResult parse, CancellationToken cancel)
    {
        if (parse.GetValue(questionnaire))
        {
            terminal.Data(Questionnaire.Text);
            return ExitCode.Done;
        }
        var files = FilesOf(parse.GetValue(documents), options.AreTogether(parse), "rules");
        if (comparison.AreGiven(parse))
        {
            if (Array.Find<Option>([confirm, reply, html], option => parse.GetResult(option) is { Implicit: false }) is { } other)
                throw new UsageException($"{other.Name} applies to the page of one version. Use it without a comparison.");
            comparison.Run(parse, files, parse.GetValue(json), cancel);
            return ExitCode.Done;
        }
        var document = new DocumentFile(terminal).Read(files, cancel);
        var choices = options.Apply(
            parse,
            document,
            RuleSet.OfDocuments(files).ChoicesFor(terminal, document, DateOnly.FromDateTime(DateTime.Now))
        );
        var (before, canSave) = (choices.Answers, files[0] != ScenarioFile.StandardInput);
        if (parse.GetValue(reply) is { } file)
        {
            var (answers, refused) = Questionnaire.Take(document, before, file, DocumentFile.Bytes(file));
            terminal.SayAll(refused);
            choices = choices with { Answers = answers };
        }
        var draft = TypedAnswer.AddAll(terminal, Import.Draft(document, choices, cancel), parse.GetValue(confirm) ?? [], cancel);
        terminal.SayAll(draft.Notices);
        if (canSave && draft.Choices.Answers != before)
            AnswersBeside.Save(terminal, files[0], before, draft.Choices.Answers);
        if (canSave && terminal.CanAsk && !parse.GetValue(noQuestions) && !parse.GetValue(json))
            draft = new PageInterview(
                terminal,
                draft,
                (earlier, later) => AnswersBeside.Save(terminal, files[0], earlier, later),
                cancel
            ).Run();

        var (sheet, review) = (PageWording.SheetOf(draft.Page), Review.Of(draft.Scenario, draft.ReviewSource, cancel));
        if (parse.GetValue(json))
            terminal.Write(RulesJson.Of(draft, review));
        else
            terminal.Prose(
                RulesText.Of(terminal, sheet, parse.GetValue(quotes))
                    + RulesText.ToCheck(terminal, draft.Page, review, string.Join(' ', files.Select(ImportSummary.Typed)))
            );
        if (draft.Choices.Answers != before)
            terminal.Say(
                canSave
                    ? $"Saved the answers: {AnswersFile.PathFor(files[0])}"
                    : "The answers were not saved, because the document has no file."
            );
        if (parse.GetValue(html) is { } page)
            terminal.Say($"Saved the page: {terminal.Files.Write(page, ReviewPage.Render(sheet), parse.GetValue(force))}");
        return ExitCode.Done;
    }

    public static string[] FilesOf(string[]? named, bool areTogether, string command) =>
        (named ?? []).Distinct().ToArray() switch
        {
            [] => throw new UsageException($"Name your by-laws, as in: apparat {command} by-laws.docx"),
            [_, _, ..] when !areTogether => throw new UsageException(
                "To read these documents as one set of rules, add --together. Otherwise name one at a time."
            ),
            var files => files,
        };
}
