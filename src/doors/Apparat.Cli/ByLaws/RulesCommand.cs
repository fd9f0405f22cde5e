namespace Apparat.Cli;

/// <summary><c>apparat rules</c>: the rules of a document on one page, and the user's answers where Apparat is not sure.</summary>
internal sealed class RulesCommand
{
    private readonly Argument<string[]> documents = new("document")
    {
        Description = $"The by-laws ({DocumentLoader.Formats}), or - for standard input. Several need --together.",
        Arity = ArgumentArity.ZeroOrMore,
    };
    private readonly Option<string[]> confirm = SharedOptions.Texts(
        "--confirm",
        "ID[=ANSWER]",
        "Confirm the rule of a simple clause (quorum), give a rule (\"amend=two thirds of those present@IV.3\", with its clause), say who is who (board=Council) or who fills the seats (\"seats=5 by the chair; 4 by the members\"), or settle a question of the review (CAP015:Board=no)."
    );
    private readonly Option<bool> quotes = SharedOptions.Flag("--quotes", "Show the document's own words under each confirmed answer too.");
    private readonly Option<bool> noQuestions = SharedOptions.Flag("--no-questions", "Show the page without asking anything.");
    private readonly Option<bool> questionnaire = SharedOptions.Flag(
        "--questionnaire",
        "Print the questions of the page as a form for a language model. --request gets a fuller reading."
    );
    private readonly Option<string?> reply = SharedOptions.Text(
        "--answers",
        "FILE",
        "Take the filled-in form, or - for standard input. Its answers count as those of --reply do."
    );
    private readonly Option<string?> html = SharedOptions.Text("--html", "FILE", "Save the page to print.");
    private readonly Option<bool> json = SharedOptions.Json();
    private readonly Option<bool> force = SharedOptions.Force();
    private readonly OrganisationFactOptions options = new();
    private readonly RuleComparisonOptions comparison;
    private readonly ByLawLanguageModelReader model;
    private readonly Terminal terminal;

    private RulesCommand(Terminal terminal) =>
        (this.terminal, comparison, model) = (terminal, new(terminal, options), new(terminal) { MustSave = true });

    public static Command Make(Terminal terminal)
    {
        var own = new RulesCommand(terminal);
        var command = new Command("rules", "Show the clauses on who elects, removes and amends, and confirm their rules.")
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
        own.model.Options.AddCopyAndPasteTo(command);
        own.model.Options.AddTo(command);
        own.comparison.AddTo(command);
        own.options.AddTo(command);
        command.SetAction((parse, cancel) => Task.FromResult(own.Run(parse, cancel)));
        return command;
    }

    private int Run(ParseResult parse, CancellationToken cancel)
    {
        if (parse.GetValue(questionnaire))
        {
            terminal.Data(ByLawDocument.Questionnaire);
            return ExitCode.Done;
        }
        var files = FilesOf(parse.GetValue(documents), options.AreTogether(parse), "rules");
        if (comparison.AreGiven(parse))
        {
            if (Array.Find<Option>([confirm, reply, html], option => parse.GetResult(option) is { Implicit: false }) is { } other)
                throw new UsageException($"{other.Name} applies to the page of one version. Use it without a comparison.");
            return comparison.Run(parse, files, parse.GetValue(json), cancel);
        }
        if (model.OpenOrRequest(files, options.Read(parse), parse, cancel) is not { } opened)
            return ExitCode.Done;
        var wantsQuestions = opened.AnswersPath is not null && !parse.GetValue(noQuestions) && !parse.GetValue(json);
        var interview = new Interview(terminal, new(terminal, wantsQuestions, cancel), cancel);
        var byLaws = parse.GetValue(reply) is { } file ? opened.WithForm(file, DocumentLoader.Bytes(file), terminal.Say, cancel) : opened;
        byLaws = new DocumentLoader(terminal).SaveChanges(
            opened,
            ConfirmAll(new(terminal, new(terminal, isWanted: false, cancel), cancel), byLaws, parse.GetValue(confirm) ?? [], cancel),
            cancel
        );
        terminal.SayAll(byLaws.NoticesOnReading.Except([$"{byLaws.Change}"]));
        byLaws = interview.Run(byLaws, now => new(RulesInUse.AskForNextMeeting(NextMeetingOf(now))));
        byLaws = interview.Run(byLaws, now => new([.. new ReviewQuestions(now.Draft, now.Review(cancel), cancel).Ask()]));

        var sheet = byLaws.RulesWithCards;
        if (parse.GetValue(json))
            terminal.Write(RulesJson.Of(byLaws, byLaws.Review(cancel)));
        else
            terminal.Prose(
                (byLaws.Change is { } change ? $"{change}\n\n" : "")
                    + RulesTextOutput.Of(terminal, sheet, parse.GetValue(quotes), Typed(files))
            );
        if (!byLaws.Book.IsReadByModel && !parse.GetValue(json))
            terminal.Say(ByLawLanguageModelReader.Offer(Typed(files)));
        new DocumentLoader(terminal).SaySaved(opened, byLaws);
        if (parse.GetValue(html) is { } page)
            terminal.Say($"Saved the page: {terminal.Files.Write(page, ReviewPage.Render(sheet), parse.GetValue(force))}");
        return ExitCode.Done;
    }

    private static PreparedMeeting NextMeetingOf(ByLawDocument byLaws) =>
        byLaws.PrepareMeeting(byLaws.Reading.Page.HasMembers ? MeetingKind.Annual : MeetingKind.Board);

    public static string Typed(string[] files) =>
        string.Join(' ', files.Select(ImportSummary.Typed)) + (files.Length > 1 ? " --together" : "");

    // An answer whose question an earlier one has closed is passed over with a remark.
    private ByLawDocument ConfirmAll(Interview interview, ByLawDocument first, string[] texts, CancellationToken cancel)
    {
        var byLaws = first;
        foreach (var text in texts)
        {
            var id = ConfirmedAnswerArgument.Parse(text).Id;
            if (id.Contains(':', StringComparison.Ordinal) && !IsOpen(byLaws, id) && IsOpen(first, id))
                terminal.Say($"{text} was not saved: after your other answers, that question is no longer open.");
            else
                byLaws = interview.Confirm(byLaws, text);
        }
        return byLaws;

        bool IsOpen(ByLawDocument state, string key) =>
            state.Review(cancel).Questions.Any(q => q.Key.Equals(key, StringComparison.OrdinalIgnoreCase));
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
