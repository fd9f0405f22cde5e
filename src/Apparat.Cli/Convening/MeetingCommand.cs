using System.CommandLine;
using Apparat.Cli.Importing;
using Apparat.Reviewing.Asking;
using Apparat.Reviewing.Convening;
using Apparat.Reviewing.Page;

namespace Apparat.Cli.Convening;

/// <summary><c>apparat meeting</c>: the deadlines before a meeting, the quorum at the door, and the count.</summary>
internal sealed class MeetingCommand(Terminal terminal)
{
    private readonly Argument<string[]> documents = new("document")
    {
        Description = $"The by-laws ({DocumentFile.Formats}), or - for standard input. Several need --together.",
        Arity = ArgumentArity.ZeroOrMore,
    };
    private readonly MeetingOptions fields = new();
    private readonly Option<string[]> confirm = Options.Texts(
        "--confirm",
        "ID[=RULE][@CLAUSE]",
        "Confirm a rule as it stands (quorum), take it from another clause (amend@7.2), or correct or add one (\"amend=two thirds of those present\"). It is saved beside the document."
    );
    private readonly (MeetingPaper Paper, Option<string?> File)[] papers =
    [
        (MeetingPaper.Calendar, Options.Text("--calendar", "FILE", "Save the deadlines for a calendar program, as in meeting.ics.")),
        (MeetingPaper.Notice, Options.Text("--notice", "FILE", "Save a draft of the notice, as in notice.txt.")),
        (MeetingPaper.Sheet, Options.Text("--sheet", "FILE", "Save the chair's sheet to print, as in sheet.html.")),
    ];
    private readonly Option<bool> together = Options.Flag(
        "--together",
        "Read the documents as one set of rules, such as a constitution and its by-laws."
    );
    private readonly Option<bool> json = Options.Json();
    private readonly Option<bool> force = Options.Force();

    public static Command Make(Terminal terminal)
    {
        var own = new MeetingCommand(terminal);
        var command = new Command(
            "meeting",
            "Run a meeting by your by-laws: the deadlines before it, the quorum at the door, and the count with its sentence for the minutes."
        )
        {
            own.documents,
        };
        command.AddOptions([.. own.fields.All, own.confirm, .. own.papers.Select(paper => paper.File), own.together, own.force, own.json]);
        command.SetAction((parse, cancel) => Task.FromResult(own.Run(parse, cancel)));
        return command;
    }

    private int Run(ParseResult parse, CancellationToken cancel)
    {
        var files = RulesCommand.FilesOf(parse.GetValue(documents), parse.GetValue(together), "meeting");
        var (form, today) = (fields.Read(terminal, parse, cancel), DateOnly.FromDateTime(DateTime.Now));
        var wanted = papers
            .Select(paper => (paper.Paper, File: parse.GetValue(paper.File)!))
            .Where(paper => paper.File is not null)
            .ToList();
        if (form.Day is null && wanted.Exists(paper => paper.Paper != MeetingPaper.Sheet))
            throw new UsageException("The calendar and the notice need the day of the meeting. Add it, as in --on 2027-04-20.");
        wanted.ForEach(paper => terminal.Files.EnsureWritable(paper.File, parse.GetValue(force)));

        var document = new DocumentFile(terminal).Read(files, cancel);
        var draft = Import.Draft(document, RuleSet.OfDocuments(files).ChoicesFor(terminal, document, today), cancel);
        var before = draft.Choices.Answers;
        DecisionList Rules() => new RuleIndex(draft.Source, draft.Page, cancel).Decisions(form.Kind);
        foreach (var typed in parse.GetValue(confirm) ?? [])
        {
            var parts = typed.Split('@', 2, StringSplitOptions.TrimEntries);
            var rule = parts[0].Split('=', 2, StringSplitOptions.TrimEntries);
            var answers = Rules().Confirm(draft, rule[0], rule.ElementAtOrDefault(1), parts.ElementAtOrDefault(1));
            draft = Import.Draft(document, draft.Choices with { Answers = answers }, cancel);
        }
        var meeting = Meeting.WorkOut(Rules(), form);

        terminal.SayAll(draft.Notices);
        if (parse.GetValue(json))
            terminal.Write(MeetingOutput.Json(document.Document.FileName, meeting, form));
        else
            terminal.Prose(MeetingOutput.Text(terminal, meeting, form));
        if (draft.Choices.Answers != before)
            terminal.Say(Save(terminal, files[0], before, draft.Choices.Answers));
        foreach (var (paper, file) in wanted)
            terminal.Say(
                $"Saved the {paper.ToString().ToLowerInvariant()}: {terminal.Files.Write(file, Meeting.Write(paper, meeting, form, today), parse.GetValue(force))}"
            );
        return ExitCode.Done;
    }

    private static string Save(Terminal terminal, string document, SavedAnswers before, SavedAnswers after)
    {
        if (document == ScenarioFile.StandardInput)
            return "The answers were not saved, because the document has no file.";
        AnswersBeside.Save(terminal, document, before, after);
        return $"Saved the answers: {AnswersFile.PathFor(document)}";
    }
}
