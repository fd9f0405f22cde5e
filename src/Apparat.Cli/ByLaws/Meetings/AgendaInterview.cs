using System.Globalization;
using Apparat.Agendas;
using Apparat.Cli.Importing;

namespace Apparat.Cli.Meetings;

/// <summary>Leads a person at the terminal from the agenda to the minutes. Each answer is saved at once.</summary>
internal sealed class AgendaInterview(Terminal terminal, MeetingByLaws byLaws, KeptMeeting kept, Action<MeetingPaper, string> save)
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

    public void Run()
    {
        if (Meeting.Items.IsEmpty)
        {
            terminal.Say("Enter skips a question, or keeps what stands in brackets.");
            Ask("organisation");
            AskIfEmpty("day", "time", "place");
            AddItems();
        }
        do terminal.SayAll(["", .. new AgendaOutput(kept.Clerk, Meeting).Agenda(withOptions: false), ""]);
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
            'd' => () => Ask([.. Labels.Keys]),
            _ when int.TryParse(key, CultureInfo.InvariantCulture, out var number) => () => Take(number),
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

    private void SaveNotice()
    {
        AskIfEmpty("day", "time", "place", "secretary");
        byLaws.Settle(Meeting.Form, writesDates: true);
        save(MeetingPaper.Notice, kept.FreeName("-notice.docx"));
    }

    private void SaveMinutes()
    {
        AskIfEmpty("organisation", "day", "place", "chair", "closed", "notice sent");
        byLaws.Interview.StartOver();
        foreach (var item in Meeting.Items.Where(item => item.Recorded is { Marks: not "" }))
            byLaws.Settle(kept.Clerk.Count(Meeting, item).Form);
        kept.Apply(new MeetingEdit(MeetingAction.RecordAll));
        if (
            kept.Clerk.Outdated(Meeting) is [_, ..] outdated
            && Keyboard.ReadYesOrNo("Record the same results under the corrected rules?") == true
        )
            kept.Apply([.. outdated.Select(number => new MeetingEdit(MeetingAction.Change, number)), new(MeetingAction.RecordAll)]);
        save(MeetingPaper.Minutes, kept.FreeName("-minutes.docx"));
    }

    private void TakeVotes()
    {
        if (!Meeting.Attendance.IsKnown)
            AskIfEmpty("chair", "secretary", "members", "present", "proxies", "names", "apologies");
        byLaws.ConfirmRules(Meeting.Form);
        terminal.SayAll([
            byLaws.Rules.WorkOut(Meeting.Form).Door?.Text ?? "",
            "\nType each result like this. If people come or go, type \"present 31\" first.",
            ResultReader.Help,
        ]);
        if (Meeting.Numbers.Where(number => Meeting[number].Recorded is null).All(Take))
            SaveMinutes();
    }

    // Whether the item ends up recorded.
    private bool Take(int number)
    {
        var (wasRecorded, items, present) = (Meeting[number].Recorded, Meeting.Items.Count, Meeting.Attendance.Present);
        terminal.Say($"\n{number}. {Meeting[number].Heading}{(wasRecorded is null ? "" : $"\n   Recorded: {wasRecorded.Result}")}");
        if (Meeting[number] is { IsElection: true, Candidates: [] })
            Answer("   Candidates", names => kept.Set(number, "candidates", ItemReader.NamesIn(names)));
        do
        {
            var item = Meeting[number];
            terminal.Say($"   {kept.Count(number).Needs}");
            var example =
                !item.IsElection ? "for-against-abstaining, agreed, or noted"
                : item.Candidates is [] ? "Ada 16, Bo 14; or Ada unopposed"
                : item.Candidates.Length <= (item.Places ?? 1) ? "unopposed, or the votes"
                : $"votes for {string.Join(", ", item.Candidates.Select(one => one.Name))}";
            if (!Answer($"   Result ({example}; \"remove\"; Enter back)", line => Enter(number, line)) || Meeting.Items.Count < items)
                return false;
        } while (Meeting[number].Recorded is null);
        if (
            Meeting[number] is { IsElection: false, IsWithoutVote: false, MovedBy: null }
            && Answer("   Moved by", name => kept.Set(number, "moved by", name))
        )
            Answer("   Seconded by", name => kept.Set(number, "seconded by", name));
        if (Meeting.Names is { } named && Meeting.Attendance.Present > present)
            Answer("   Who came in", names => kept.Set(0, "names", $"{named}; from item {number}, {names}"));
        return true;
    }

    private void Enter(int number, string line)
    {
        var isRemoved = line.Equals("remove", StringComparison.OrdinalIgnoreCase);
        if (isRemoved)
            kept.Apply(new(MeetingAction.Change, number), new(MeetingAction.Remove, number));
        else
            kept.Apply(
                new MeetingEdit(
                    ResultReader.TouchesVote(Meeting[number], line) ? MeetingAction.Change : MeetingAction.Set,
                    number,
                    Text: line
                )
            );
        if (isRemoved || Meeting[number] is not { HasResult: true, Recorded: null })
            return;
        if (!Meeting.Attendance.IsKnown && !Meeting[number].IsWithoutVote)
            AskIfEmpty("members", "present");
        new VoteInterview(byLaws, kept, number).Settle();
        var count = kept.Count(number).View.Count;
        kept.Apply(new MeetingEdit(MeetingAction.Record, number));
        terminal.SayAll((count?.Notes ?? []).Prepend(count?.Text ?? "Recorded.").Select(text => $"   {text}"));
    }

    private void AskIfEmpty(params string[] keys) => Ask([.. keys.Except(MeetingFields.Meeting.Of(Meeting).Keys)]);

    private void Ask(params string[] keys)
    {
        foreach (var key in keys)
            Answer(
                $"{Labels[key]}{(MeetingFields.Meeting.Of(Meeting).TryGetValue(key, out var now) ? $" [{now}]" : "")}",
                value => kept.Set(0, key, value)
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
