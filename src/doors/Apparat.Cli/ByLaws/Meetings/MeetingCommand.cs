namespace Apparat.Cli;

/// <summary><c>apparat meeting</c>: a meeting from its agenda to its minutes, or one deadline, quorum or count by itself.</summary>
internal sealed class MeetingCommand(Terminal terminal)
{
    private readonly Argument<string[]> documents = new("document")
    {
        Description =
            $"The by-laws ({DocumentLoader.Formats}), or - for standard input. Several need --together. Or the file of a meeting (*{MeetingFile.Ending}).",
        Arity = ArgumentArity.ZeroOrMore,
    };
    private readonly MeetingOptions fields = new();
    private readonly ByLawLanguageModelReader model = new(terminal) { MustSave = true };
    private readonly Option<string[]> confirm = SharedOptions.Texts(
        "--confirm",
        "ID[=RULE][@CLAUSE]",
        "Confirm a rule as it stands (quorum), take it from another clause (amend@7.2), or correct or add one (\"amend=two thirds of those present\"). It is saved beside the document."
    );
    private readonly AgendaOptions agenda = new();
    private readonly MeetingPaperOptions papers = new(terminal);
    private readonly Option<bool> together = SharedOptions.Flag(
        "--together",
        "Read the documents as one set of rules, such as a constitution and its by-laws."
    );
    private readonly Option<bool> noQuestions = SharedOptions.Flag("--no-questions", "Count without asking whether the rules are right.");
    private readonly Option<bool> json = SharedOptions.Json();

    public static Command Make(Terminal terminal)
    {
        var own = new MeetingCommand(terminal);
        var command = new Command(
            "meeting",
            "Run a meeting by your by-laws: the agenda, the notice and its deadlines, the quorum, each vote, and the minutes."
        )
        {
            own.documents,
        };
        command.AddOptions([.. own.agenda.All, .. own.fields.All, own.confirm, own.noQuestions, .. own.papers.All, own.together, own.json]);
        own.model.Options.AddTo(command);
        command.SetAction((parse, cancel) => Task.FromResult(own.Run(parse, cancel)));
        return command;
    }

    private int Run(ParseResult parse, CancellationToken cancel)
    {
        var named = (parse.GetValue(documents) ?? []).ToLookup(KeptMeeting.IsOne);
        var file = named[true].Count() > 1 ? throw new UsageException("Name one meeting at a time.") : named[true].FirstOrDefault();
        var files =
            file is not null && !named.Contains(false)
                ? ByLawsOf(file)
                : RulesCommand.FilesOf([.. named[false]], parse.GetValue(together), "meeting");
        var typed = fields.Read(terminal, parse, cancel);
        var keyboard = new Keyboard(terminal, isWanted: !parse.GetValue(noQuestions) && !parse.GetValue(json), cancel);
        var isKept = file is not null || AsksToKeep(parse, files[0], keyboard);
        if (isKept && files[0] == ScenarioFile.StandardInput)
            throw new UsageException("A meeting is kept beside its by-laws. Save them as a file, and name that.");
        var beside = file is null && isKept ? KeptMeeting.Beside(files[0]) : [];
        file ??= isKept
            ? ChooseFile(typed.FilesAmong(beside), keyboard, one => MayMeanAnother(parse, typed, one))
            : FindForNotice(parse, files[0], typed);
        var isLed = isKept && keyboard.CanAsk && !agenda.ChangeSomething(parse) && papers.Wanted(parse) is [] && !typed.Item.Vote.HasResult;
        if (isLed && file is null && !typed.Details.ContainsKey("kind"))
            typed.Details["kind"] = keyboard.Choose("Which meeting is it?", Enum.GetNames<MeetingKind>(), kind => $"{kind} meeting") ?? "";

        var record = beside.Find(one => one.Path == file).Meeting ?? KeptMeeting.Read(file);
        var meeting = MeetingFields.Meeting.Set(record, typed.Details);
        papers.Check(parse, meeting.Day);
        var byLaws = new MeetingByLaws(terminal, files, meeting.Kind, meeting.Body, cancel)
        {
            Open = () => model.Read(model.Loader(parse).Open(files, new(), cancel), parse, cancel),
            Keyboard = keyboard,
        };
        byLaws.Start(parse.GetValue(confirm) ?? [], typed.Form.Decision, mustRead: model.Options.Model(parse) is not null);
        if (!isKept)
            return file is null ? CountOnce(parse, byLaws, new(), typed.Form) : CountOnce(parse, byLaws, meeting, meeting.Form);
        var kept = new KeptMeeting(file, files, new(_ => byLaws.Rules), cancel)
        {
            Record = file is null ? Following(meeting, beside.Select(one => one.Meeting)) : record,
            FindStarted = () => typed.FilesAmong(KeptMeeting.Beside(files[0])).Except(beside.Select(one => one.Path)).FirstOrDefault(),
        };
        return Keep(parse, byLaws, kept, typed, isLed);
    }

    private MeetingRecord Following(MeetingRecord meeting, IEnumerable<MeetingRecord> others)
    {
        var taken = meeting.TakeOver(others);
        if (taken.Count > 0)
            terminal.Say(
                $"As at the last meeting, unless you give others: {string.Join("; ", taken.Select(one => $"{one.Key} {one.Value}"))}."
            );
        return MeetingFields.Meeting.Set(new(), taken);
    }

    private int Keep(ParseResult parse, MeetingByLaws byLaws, KeptMeeting kept, TypedMeeting typed, bool isLed)
    {
        var before = kept.Record;
        terminal.SayAll(typed.Form.OnTheList ?? []);
        // Where nobody is asked, a result is entered and recorded in one turn, so that no other command can replace it in between.
        MeetingEdit[] recordAll = byLaws.Keyboard.CanAsk ? [] : [new(MeetingAction.RecordAll)];
        kept.Apply(meeting => [.. Edits(parse, typed, before = meeting), .. recordAll]);
        terminal.SayAll(ListedAttendance.Differences(before, typed.Listed).Select(HowToTakeTheList));
        if (byLaws.Keyboard.CanAsk)
            AskAndRecord(parse, byLaws, kept);
        terminal.SayAll(before.Items.Count <= kept.Record.Items.Count ? ChangedResults(before, kept.Record) : []);
        if (isLed)
            new AgendaInterview(terminal, byLaws, kept, papers).Run();
        else
            Show(parse, kept);
        WarnOfPassedDeadlines(AgendaDeadlines.Only(kept.Clerk.RulesOf(kept.Record), kept.Record), kept.Record.Form);
        byLaws.Save();
        papers.SaveWanted(parse, kept.Clerk.RulesOf(kept.Record), kept.Record, kept.Record.Form);
        return !isLed && kept.Record.Votes.Any(vote => vote is { HasResult: true, Recorded: null }) ? ExitCode.BadInput : ExitCode.Done;
    }

    private static string HowToTakeTheList(ListDifference kept) =>
        kept.IsOfNames
            ? $"{kept.Sentence} Yours stay. To take the list's, empty that field in the file of the meeting, and give the list again."
            : $"{kept.Sentence} Yours stays. To take the list's, add --{kept.Key.Replace(' ', '-')} {kept.Listed}.";

    private void WarnOfPassedDeadlines(PreparedMeeting rules, MeetingForm form)
    {
        if (form.Day is not null)
            terminal.SayAll(AgendaDeadlines.Passed(rules.WorkOut(form with { Tally = new() }), form, new ByLawOptions().Today));
    }

    private static IEnumerable<string> ChangedResults(MeetingRecord before, MeetingRecord after) =>
        from number in before.Numbers
        from pair in before[number].Earlier.Zip(after[number].Earlier).Append((First: before[number].Vote, Second: after[number].Vote))
        let was = pair.First.Recorded?.Shown ?? pair.First.ResultBeforeEdit
        let now = pair.Second.Recorded?.Shown ?? "no result"
        where was is not null && was != now && before[number].Earlier.Count == after[number].Earlier.Count
        select $"Item {number} has changed. Was: {was}. Now: {now}.";

    // A count by itself may be a trial, so it is kept only on request.
    private bool AsksToKeep(ParseResult parse, string document, Keyboard keyboard)
    {
        if (agenda.AreUsed(parse) || papers.Wanted(parse).Contains(MeetingPaper.Minutes))
            return true;
        string[] jobs = ["Plan or hold a meeting: agenda, notice, votes and minutes", "Only show the rules for meetings"];
        var isBare = parse.Tokens.All(token => token.Type != System.CommandLine.Parsing.TokenType.Option);
        return isBare
            && keyboard.CanAsk
            && File.Exists(document)
            && keyboard.Choose("What do you want to do?", jobs, job => job) == jobs[0];
    }

    private MeetingEdit[] Edits(ParseResult parse, TypedMeeting typed, MeetingRecord meeting) =>
        [
            .. agenda.ComingAndGoing(parse, typed.NewRoomFor(meeting)),
            .. typed.EditsOfDetails,
            .. typed.EditsOfVote(meeting),
            .. agenda.Edits(parse, typed.RoomFor(meeting), meeting),
        ];

    // A notice by itself borrows the agenda of a kept meeting, and changes nothing in it.
    private string? FindForNotice(ParseResult parse, string document, TypedMeeting typed) =>
        papers.Wanted(parse).Contains(MeetingPaper.Notice)
        && !typed.Item.Vote.HasResult
        && File.Exists(document)
        && typed.FilesAmong(KeptMeeting.Beside(document, terminal.Say)) is [var only]
            ? only
            : null;

    // New business, or another chair or place, may be meant for the meeting after a finished one.
    private bool MayMeanAnother(ParseResult parse, TypedMeeting typed, MeetingRecord finished)
    {
        if (finished.Day is not null && typed.Details.ContainsKey("day"))
            return false;
        var edits = Edits(parse, typed, finished);
        var edited = edits
            .Where(edit => edit is { Action: MeetingAction.Set, Item: 0 })
            .Aggregate(finished, (before, edit) => MeetingFields.Meeting.Set(before, edit.Fields));
        var replacesDetail = MeetingFields
            .Meeting.Of(finished with { Attendance = new(), OnTheList = [], Names = null, GuestNames = null, Apologies = null })
            .Except(MeetingFields.Meeting.Of(edited))
            .Any();
        return replacesDetail || (edited.Day is not null && edits.Any(edit => edit.Action == MeetingAction.Add));
    }

    private static string[] ByLawsOf(string file)
    {
        var files = Array.ConvertAll(KeptMeeting.Read(file).Rules, name => Path.Combine(Path.GetDirectoryName(file)!, name));
        var problem =
            !File.Exists(file) ? $"There is no file \"{file}\". To start that meeting, name"
            : files is [] ? $"{file} has no line \"rules:\". Name"
            : Array.Find(files, one => !File.Exists(one)) is { } missing ? $"There is no file \"{missing}\". Name"
            : null;
        return problem is null
            ? files
            : throw new UsageException($"{problem} the by-laws too, as in: apparat meeting by-laws.docx {ImportSummary.Typed(file)}");
    }

    // Null for a new meeting.
    private static string? ChooseFile(string[] found, Keyboard keyboard, Func<MeetingRecord, bool> mayMeanAnother)
    {
        const string Another = "A new meeting";
        var isInDoubt = found is [var only]
            ? KeptMeeting.Read(only) is { IsFinished: true } finished && (keyboard.CanAsk || mayMeanAnother(finished))
            : found is not [];
        if (!isInDoubt)
            return found.FirstOrDefault();
        var chosen = (keyboard.CanAsk ? keyboard.Choose("Which meeting?", [.. found, Another], name => name) : null)
            ?? throw new OpenQuestionException(
                $"Which meeting? Name its file ({string.Join(", ", found)}), or give the day of a new one with --on."
            );
        return chosen == Another ? null : chosen;
    }

    private void AskAndRecord(ParseResult parse, MeetingByLaws byLaws, KeptMeeting kept)
    {
        if (papers.WriteDates(parse))
            byLaws.Settle(kept.Record.Form, kept.Record.RulesOfTheDay, datesFor: kept.Record);
        AgendaInterview.RecordAll(byLaws, kept);
    }

    private void Show(ParseResult parse, KeptMeeting kept)
    {
        var output = new AgendaOutput(terminal, kept.Clerk, kept.Record);
        if (parse.GetValue(json))
            terminal.Write(output.Json(kept.FilePath));
        else
            terminal.Prose(
                string.Join('\n', [.. output.Agenda(withOptions: true), .. output.NextSteps(kept.FilePath, papers.Wanted(parse)), ""])
            );
    }

    private int CountOnce(ParseResult parse, MeetingByLaws byLaws, MeetingRecord record, MeetingForm form)
    {
        form = LacksDecision(form) ? form with { Decision = AskForDecision(byLaws.Rules, form, byLaws.Keyboard) } : form;
        if (LacksDecision(form))
        {
            byLaws.Save();
            return ExitCode.BadInput;
        }
        form = byLaws.Settle(form, RulesOfTheDay.None, papers.WriteDates(parse) ? record : null);
        form = byLaws.Rules.WithSavedSize(form);
        var meeting = byLaws.Rules.WorkOut(form);
        if (parse.GetValue(json))
            terminal.Write(MeetingOutput.Json(byLaws.Rules.FileName, meeting, form));
        else
            terminal.Prose(MeetingOutput.Text(terminal, meeting, form));
        WarnOfPassedDeadlines(AgendaDeadlines.Only(byLaws.Rules, record), form);
        byLaws.Save();
        papers.SaveWanted(parse, byLaws.Rules, record, form);
        return ExitCode.Done;
    }

    private static bool LacksDecision(MeetingForm form) =>
        form is { Decision: null, Tally: { Candidates: [] } and not { Yes: null, No: null } };

    // Votes are never counted by a rule that nobody chose.
    private string? AskForDecision(PreparedMeeting prepared, MeetingForm form, Keyboard keyboard)
    {
        const string Question = "Say which decision was voted on.";
        var decisions = Array.ConvertAll(prepared.WorkOut(new(form.Kind, new(), [])).Decisions, decision => decision.Rule);
        if (keyboard.CanAsk)
            return keyboard.Choose(Question, decisions, RuleWording.LabelOf)?.Id;
        terminal.SayAll([Question, .. decisions.Select(rule => $"  --decision {rule.Id, -10} {RuleWording.LabelOf(rule)}")]);
        return null;
    }
}
