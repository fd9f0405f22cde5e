using System.CommandLine;
using Apparat.Cli.Importing;
using Apparat.Importing;
using Apparat.Reviewing.Meetings;

namespace Apparat.Cli.Meetings;

/// <summary><c>apparat meeting</c>: the deadlines before a meeting, the quorum at the door, and the count.</summary>
internal sealed class MeetingCommand(Terminal terminal)
{
    private readonly Argument<string[]> documents = new("document")
    {
        Description = $"The by-laws ({DocumentLoader.Formats}), or - for standard input. Several need --together.",
        Arity = ArgumentArity.ZeroOrMore,
    };
    private readonly MeetingOptions fields = new();
    private readonly ByLawLanguageModelReader model = new(terminal) { MustSave = true };
    private readonly Option<string[]> confirm = SharedOptions.Texts(
        "--confirm",
        "ID[=RULE][@CLAUSE]",
        "Confirm a rule as it stands (quorum), take it from another clause (amend@7.2), or correct or add one (\"amend=two thirds of those present\"). It is saved beside the document."
    );
    private readonly (MeetingPaper Paper, Option<string?> File)[] papers =
    [
        (MeetingPaper.Calendar, SharedOptions.Text("--calendar", "FILE", "Save the deadlines for a calendar program, as in meeting.ics.")),
        (MeetingPaper.Notice, SharedOptions.Text("--notice", "FILE", "Save a draft of the notice, as in notice.txt.")),
        (MeetingPaper.Sheet, SharedOptions.Text("--sheet", "FILE", "Save the chair's sheet to print, as in sheet.html.")),
    ];
    private readonly Option<bool> together = SharedOptions.Flag(
        "--together",
        "Read the documents as one set of rules, such as a constitution and its by-laws."
    );
    private readonly Option<bool> noQuestions = SharedOptions.Flag("--no-questions", "Count without asking whether the rules are right.");
    private readonly Option<bool> json = SharedOptions.Json();
    private readonly Option<bool> force = SharedOptions.Force();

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
        command.AddOptions([
            .. own.fields.All,
            own.confirm,
            own.noQuestions,
            .. own.papers.Select(paper => paper.File),
            own.together,
            own.force,
            own.json,
        ]);
        own.model.Options.AddTo(command);
        command.SetAction((parse, cancel) => Task.FromResult(own.Run(parse, cancel)));
        return command;
    }

    private int Run(ParseResult parse, CancellationToken cancel)
    {
        var files = RulesCommand.FilesOf(parse.GetValue(documents), parse.GetValue(together), "meeting");
        var form = fields.Read(terminal, parse, cancel);
        var wanted = papers
            .Select(paper => (paper.Paper, File: parse.GetValue(paper.File)!))
            .Where(paper => paper.File is not null)
            .ToList();
        if (form.Day is null && wanted.Exists(paper => paper.Paper != MeetingPaper.Sheet))
            throw new UsageException("The calendar and the notice need the day of the meeting. Add it, as in --on 2027-04-20.");
        wanted.ForEach(paper => terminal.Files.EnsureWritable(paper.File, parse.GetValue(force)));

        var prompt = new RuleQuestionPrompt(terminal, cancel)
        {
            CanAsk = terminal.CanAsk && !parse.GetValue(noQuestions) && !parse.GetValue(json),
        };
        var (loader, body, rules) = (model.Loader(parse), fields.OtherBody(parse), parse.GetValue(confirm) ?? []);
        var stored = body is null ? new StoredMeeting(terminal.StoreFolder, files, form.Kind) : null;
        var needsDocument = rules is not [] || model.Options.Model(parse) is not null || LacksDecision(form);
        MeetingView meeting;
        if (!needsDocument && stored?.Find() is { } prepared && Interview()?.HasRuleToSettle(prepared) != true)
        {
            loader.SayUsing(prepared.UsesImport ? ImportFolder.FindFor(files[0]) : null);
            terminal.SayAll(prepared.Notices);
            (meeting, form) = Show(prepared, form, Interview(), parse);
        }
        else
        {
            var opened = model.Read(loader.Open(files, new(), cancel), parse, cancel);
            var byLaws = rules.Aggregate(
                opened,
                (before, rule) =>
                    prompt.Confirm(
                        before,
                        ConfirmedAnswerArgument.Parse(rule) with
                        {
                            Body = Prepare(before).BodyId,
                            Decision = form.Decision,
                        },
                        form.Kind
                    )
            );
            terminal.SayAll(Prepare(byLaws).Notices);
            form = LacksDecision(form) ? form with { Decision = AskForDecision(Prepare(byLaws), form, prompt) } : form;
            if (LacksDecision(form))
            {
                loader.SaySaved(opened, loader.SaveChanges(opened, byLaws, cancel));
                return ExitCode.BadInput;
            }
            byLaws = Interview()?.Run(byLaws) ?? byLaws;
            (meeting, form) = Show(Prepare(byLaws), form, Interview(), parse);
            var saved = loader.SaveChanges(opened, byLaws, cancel);
            loader.SaySaved(opened, saved);
            stored?.Keep(saved, cancel);
        }
        foreach (var (paper, file) in wanted)
            terminal.Say(
                $"Saved the {paper.ToString().ToLowerInvariant()}: {terminal.Files.Write(file, MeetingPaperWriter.Write(paper, meeting, form, DateTime.UtcNow), parse.GetValue(force))}"
            );
        if (wanted.Exists(paper => paper.Paper == MeetingPaper.Calendar))
            terminal.Say("If the meeting moves to another day, delete these events from your calendar.");
        return ExitCode.Done;

        PreparedMeeting Prepare(ByLawDocument byLaws) =>
            body is null ? byLaws.PrepareMeeting(form.Kind, cancel) : byLaws.PrepareMeeting(body, cancel);

        MeetingRuleConfirmer? Interview() =>
            prompt.CanAsk
                ? new(terminal, form, cancel) { Prepare = Prepare, WritesDates = wanted.Exists(paper => paper.Paper != MeetingPaper.Sheet) }
                : null;
    }

    private static bool LacksDecision(MeetingForm form) =>
        form is { Decision: null, Tally: { Candidates: [] } and not { Yes: null, No: null } };

    // Votes are never counted by a rule that nobody chose.
    private string? AskForDecision(PreparedMeeting prepared, MeetingForm form, RuleQuestionPrompt prompt)
    {
        const string Question = "Say which decision was voted on.";
        var decisions = Array.ConvertAll(prepared.WorkOut(new(form.Kind, new(), [])).Decisions, decision => decision.Rule);
        if (prompt.CanAsk)
            return prompt.Choose(Question, decisions, rule => rule.Title)?.Id;
        terminal.SayAll([Question, .. decisions.Select(rule => Terminal.Clean($"  --decision {rule.Id, -10} {rule.Title}"))]);
        return null;
    }

    // Gives the form as it was completed.
    private (MeetingView Meeting, MeetingForm Form) Show(
        PreparedMeeting prepared,
        MeetingForm form,
        MeetingRuleConfirmer? interview,
        ParseResult parse
    )
    {
        form = prepared.WithSavedSize(interview?.AskForExceptions(prepared) ?? form);
        var meeting = prepared.WorkOut(form);
        if (parse.GetValue(json))
            terminal.Write(MeetingOutput.Json(prepared.FileName, meeting, form));
        else
            terminal.Prose(MeetingOutput.Text(terminal, meeting, form));
        return (meeting, form);
    }
}
