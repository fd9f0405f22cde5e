namespace Apparat.Cli;

/// <summary>Leads a person at the terminal from the agenda to the minutes. Each answer is saved at once.</summary>
internal sealed class AgendaInterview(Terminal terminal, MeetingByLaws byLaws, KeptMeeting kept, MeetingPaperOptions papers)
{
    private static readonly Dictionary<string, string> Labels = new()
    {
        ["organisation"] = "Name of the organisation",
        ["day"] = "Day of the meeting, such as 20 April 2027",
        ["time"] = "Time",
        ["place"] = "Place",
        ["notice sent"] = "Day on which the notice went out",
        ["secretary"] = "Secretary",
        ["chair"] = "In the chair",
        ["members"] = "How many may vote, present or not",
        ["present"] = "How many are present",
        ["proxies"] = "How many more by proxy",
        ["names"] = "Names of those present",
        ["apologies"] = "Apologies from",
        ["closed"] = "The meeting closed at",
    };

    private Keyboard Keyboard => byLaws.Keyboard;

    private MeetingRecord Meeting => kept.Record;

    /// <summary>Asks what could turn each vote that is entered, and records those that are complete.</summary>
    public static void RecordAll(MeetingByLaws byLaws, KeptMeeting kept)
    {
        foreach (var number in kept.Record.Numbers)
            Settle(byLaws, kept, number, vote => vote is { HasResult: true, Recorded: null });
        kept.Apply(new MeetingEdit(MeetingAction.RecordAll));
        if (
            HeadcountChange.Question(kept.Record) is { } question
            && byLaws.Keyboard.Choose(question, ["It is a correction", "People came and went"], label => label) is { } answer
        )
            kept.Apply(new MeetingEdit(answer == "It is a correction" ? MeetingAction.CorrectHeadcount : MeetingAction.ComeAndGo));
    }

    private static void Settle(MeetingByLaws byLaws, KeptMeeting kept, int number, Func<ItemVote, bool> isOpen)
    {
        foreach (var (at, _) in kept.Record[number].Votes.Index().Where(one => isOpen(one.Item)))
            new VoteInterview(byLaws, kept, number, at + 1).Settle();
    }

    public void Run()
    {
        if (Meeting.Items.IsEmpty)
        {
            terminal.Say("Enter skips a question, or keeps what stands in brackets.");
            Ask("organisation");
            AskIfEmpty("day", "time", "place");
            AddItems();
        }
        do terminal.SayAll(["", .. new AgendaOutput(terminal, kept.Clerk, Meeting).Agenda(withOptions: false), ""]);
        while (Answer("v take the votes, n notice, m minutes, a add items, d details, a number to change that item, Enter stop", Do));
        terminal.Say($"All is saved. To go on: apparat meeting {ImportSummary.Typed(kept.FilePath)}");
    }

    private void Do(string key)
    {
        Action step = key.ToLowerInvariant()[0] switch
        {
            'v' => TakeVotes,
            'n' => SaveNotice,
            'm' => SaveMinutes,
            'a' => AddItems,
            'd' => AskForDetails,
            _ when AgendaOptions.At(key, MeetingAction.Change) is { } meant => () => Take(meant.Item, meant.Vote),
            _ => throw new ByLawException("Type one of these letters, or the number of an item."),
        };
        step();
    }

    private void AddItems()
    {
        terminal.Say(
            "\nType the agenda, such as \"That the accounts be approved\" or \"Elect a Treasurer: Ada, Bo\". An empty line ends it."
        );
        while (Answer($"Item {Meeting.Items.Count + 1}", line => kept.Apply(new MeetingEdit(MeetingAction.Add, Text: line))))
            continue;
    }

    private void AskForDetails()
    {
        Ask([.. Labels.Keys]);
        RecordAll(byLaws, kept);
    }

    private void SaveNotice()
    {
        AskIfEmpty("organisation", "day", "time", "place", "secretary");
        byLaws.Settle(Meeting.Form, Meeting.RulesOfTheDay, datesFor: Meeting);
        Save(MeetingPaper.Notice, "-notice.docx");
    }

    private void SaveMinutes()
    {
        AskIfEmpty("organisation", "day", "place", "chair", "closed", "notice sent");
        byLaws.Interview.StartOver();
        foreach (var number in Meeting.Numbers)
            Settle(byLaws, kept, number, vote => vote.Recorded is { Marks: not "" });
        RecordAll(byLaws, kept);
        var outdated = MinutesWriter.ForItems(Meeting, item => item.Votes.Exists(vote => vote.Recorded is { IsOutdated: true }));
        string[] changes =
        [
            .. kept.Clerk.RulesOf(Meeting).ChangedSince,
            .. outdated is null ? [] : new[] { $"A corrected rule would turn {outdated}." },
        ];
        if (changes is not [] && Keyboard.ReadYesOrNo($"{string.Join('\n', changes)}\nCount the votes again by today's rules?") == true)
            kept.Apply(new MeetingEdit(MeetingAction.Recount));
        foreach (var (item, vote, text) in Meeting.OpenObjections.ToList())
        {
            if (
                Keyboard.ReadYesOrNo($"Objection to item {item}: {text}\nIs that what the chair declared, so that it stands?") is { } stands
            )
                AnswerObjection(item, vote, stands);
        }
        if (MarkTally.Of(kept.Clerk.RulesOf(Meeting), Meeting).Text is { } tally)
            terminal.SayAll([tally, .. new AgendaOutput(terminal, kept.Clerk, Meeting).ClausesOfMarks([])]);
        Save(MeetingPaper.Minutes, "-minutes.docx");
    }

    private void AnswerObjection(int item, int vote, bool stands)
    {
        if (stands)
            kept.Apply(new MeetingEdit(MeetingAction.Set, item, new() { ["stands"] = "yes" }, Vote: vote));
        else
            Take(item, vote);
    }

    // The earlier paper may have been edited since, so it is replaced only on request.
    private void Save(MeetingPaper paper, string ending)
    {
        var usual = kept.NameOf(ending);
        var isKept = File.Exists(usual) && Keyboard.ReadYesOrNo($"{usual} was saved earlier. Replace it?") != true;
        var file = isKept ? kept.FreeName(ending) : usual;
        papers.Save(paper, file, kept.Clerk.RulesOf(Meeting), Meeting, Meeting.Form, mayReplace: true);
        if (isKept)
            terminal.Say($"{Path.GetFileName(file)} is the current one, and {Path.GetFileName(usual)} is out of date.");
    }

    private void TakeVotes()
    {
        if (!Meeting.Attendance.IsKnown)
            AskIfEmpty("chair", "secretary", "members", "present", "proxies", "names", "apologies");
        byLaws.ConfirmRules(Meeting.Form, Meeting.RulesOfTheDay);
        terminal.SayAll([
            kept.Clerk.RulesOf(Meeting).WorkOut(Meeting.Form).Door?.Text ?? "",
            "\nType each result like this. If people come or go, type \"present 31\" first.",
            ResultReader.Help,
        ]);
        var open = Meeting.Numbers.Where(number => Meeting[number].Vote.Recorded is null);
        if (open.All(number => Meeting[number].Kind == ItemKind.Report ? TakeReport(number) : Take(number)))
            SaveMinutes();
    }

    private bool TakeReport(int number)
    {
        if (Meeting[number].Note is null)
            Answer($"\n{number}. {Meeting[number].Heading}\n   Note for the minutes", note => kept.Set(number, "note", note));
        return true;
    }

    // Whether the vote ends up recorded.
    private bool Take(int number, int vote = 0)
    {
        var (recorded, present) = (Meeting[number][vote].Recorded, Meeting.Attendance.Present);
        var (items, votes) = (Meeting.Items.Count, Meeting[number].Votes.Count);
        terminal.Say($"\n{number}. {Meeting[number].Heading}{(recorded is null ? "" : $"\n   Recorded: {recorded.Shown}")}");
        if (Meeting[number] is { IsElection: true, Vote: { Candidates: [], HasResult: false } })
            Answer("   Candidates", names => kept.Set(number, "candidates", ItemReader.NamesIn(names)));
        var action = recorded is null ? MeetingAction.Set : MeetingAction.Change;
        do
        {
            terminal.Say($"   {kept.Check(number, vote).Needs}");
            var question = $"   Result ({ExampleFor(Meeting[number].At(vote))}; \"remove\"; Enter back)";
            if (
                !Answer(question, line => Enter(new(action, number, Text: line, Vote: vote)))
                || Meeting.Items.Count < items
                || Meeting[number].Votes.Count < votes
            )
                return false;
        } while (Meeting[number][vote].Recorded is null);
        if (
            Meeting[number] is { Kind: ItemKind.Motion, Vote: { IsWithoutVote: false, MovedBy: null } }
            && Answer("   Moved by", name => kept.Set(number, "moved by", name))
        )
            Answer("   Seconded by", name => kept.Set(number, "seconded by", name));
        if (Meeting.Names is { } named && Meeting.Attendance.Present > present)
            Answer("   Who came in", names => kept.Set(0, "names", $"{named}; from item {number}, {names}"));
        return true;
    }

    private static string ExampleFor(AgendaItem item) =>
        !item.IsElection ? "what the chair declared, or for-against-abstaining"
        : item.Vote.Candidates is [] ? "Ada 16, Bo 14; Ada unopposed; or no candidate"
        : item.Vote.Candidates.Length <= (item.Vote.Places ?? 1) ? "unopposed, or the votes"
        : $"who was elected, or the votes for {string.Join(", ", item.Vote.Candidates.Select(one => one.Name))}";

    private void Enter(MeetingEdit edit)
    {
        var number = edit.Item;
        if (edit.Text!.Equals("remove", StringComparison.OrdinalIgnoreCase))
        {
            // An item is emptied vote by vote, since one with a recorded vote is not removed.
            var votes = edit.Vote > 0 ? [edit.Vote] : Enumerable.Repeat(1, Meeting[number].Votes.Count).Append(0);
            kept.Apply(votes.Select(vote => new MeetingEdit(MeetingAction.Remove, number, Vote: vote)));
            return;
        }
        var known = Meeting[number].Votes.Select(vote => vote.Recorded?.Result).ToList();
        kept.Apply(edit);
        if (!Meeting.Attendance.IsKnown && Meeting[number].Votes.Exists(vote => vote is { HasResult: true, IsWithoutVote: false }))
            AskIfEmpty("members", "present");
        Settle(byLaws, kept, number, vote => vote is { HasResult: true, Recorded: null });
        kept.Apply(new MeetingEdit(MeetingAction.RecordAll));
        foreach (var (at, vote) in Meeting[number].Votes.Index().Where(one => one.Item.HasResult))
        {
            if (vote.Recorded is null || vote.Recorded.Result != known.ElementAtOrDefault(at))
                terminal.SayAll(Told(kept.Check(number, at + 1)).Select(text => $"   {text}"));
        }
    }

    private static IEnumerable<string> Told(VoteCheck check)
    {
        if (check.Vote.Recorded is not { } recorded)
            return [$"Not recorded. {check.Obstacle}"];
        string?[] ofDeclared = [$"Recorded: {recorded.Result}", recorded.Objection is { } text ? $"Objection: {text}" : null];
        string?[] result = recorded.Proposed is null ? ofDeclared : [check.Count!.Text, .. check.Count.Notes];
        return result.Append(check.Mark?.Text).OfType<string>();
    }

    private void AskIfEmpty(params string[] keys) => Ask([.. keys.Except(MeetingFields.Meeting.Of(Meeting).Keys)]);

    private void Ask(params string[] keys)
    {
        foreach (var key in keys)
            Answer($"{Labels[key]}{(MeetingFields.Meeting.Of(Meeting).TryGetValue(key, out var now) ? $" [{now}]" : "")}", value =>
                kept.Set(0, key, value)
            );
    }

    // Asks until an answer can be used. False for an empty line.
    private bool Answer(string question, Action<string> use)
    {
        while (Keyboard.Read($"{question}: ") is [_, ..] line)
        {
            try
            {
                use(line);
                return true;
            }
            catch (ByLawException refusal)
            {
                terminal.Say(refusal.Message);
            }
        }
        return false;
    }
}
