using System.Globalization;

namespace Apparat.Cli;

/// <summary>The options that keep a meeting in its file.</summary>
internal sealed class AgendaOptions
{
    private readonly Option<bool> record = SharedOptions.Flag(
        "--record",
        "Keep the meeting, and any count, in a file beside the by-laws. By itself at a terminal, it leads you from the agenda to the minutes."
    );
    private readonly Option<string[]> add = SharedOptions.Texts(
        "--add",
        "ITEM",
        "Put an item on the agenda: \"That the accounts be approved\", or \"Elect a Treasurer: Ada, Bo\". Give it once for each."
    );
    private readonly Option<string[]> vote = SharedOptions.Texts(
        "--vote",
        "N=RESULT",
        "Record what the chair declared on item N, its figures, or both: \"1=carried as amended, 25-2, moved by Ada\", \"2=Ada 16, Bo 14, present 31\", \"3=8-8, then 7-5\". Give it once for each."
    );
    private readonly Option<string[]> change = SharedOptions.Texts(
        "--change",
        "N[=RESULT]",
        "Correct a recorded item, or with 3.1 the first vote of item 3. It keeps the rules of its day. Without a result, it is --recount for that item."
    );
    private readonly Option<bool> recount = SharedOptions.Flag(
        "--recount",
        "Count all votes again by the rules of today. What the chair declared stays as it is."
    );
    private readonly Option<string?> headCount = SharedOptions.Text(
        "--head-count",
        "WHY",
        "Why the numbers differ from those of the recorded votes: they were corrected, or they changed as people came and went."
    );
    private readonly Option<string?> remove = SharedOptions.Text(
        "--remove",
        "N",
        "Take an item off the agenda, or with 3.1 the first vote off item 3."
    );
    private readonly Option<string?>[] details =
    [
        SharedOptions.Text("--organisation", "NAME", "Whose meeting it is, if the title of the by-laws does not say."),
        SharedOptions.Text("--title", "TEXT", "What the papers call the meeting, such as \"extraordinary general meeting\"."),
        SharedOptions.Text("--chair", "NAME", "Who is in the chair."),
        SharedOptions.Text("--secretary", "NAME", "Who signs the notice and takes the minutes."),
        SharedOptions.Text("--names", "TEXT", "Who came, by name."),
        SharedOptions.Text("--apologies", "TEXT", "Who sent apologies."),
        SharedOptions.Text("--closed", "TEXT", "The time at which the meeting closed."),
    ];

    public AgendaOptions() => headCount.AcceptOnlyFromAmong("corrected", "changed");

    public Option[] All => [record, add, vote, change, recount, headCount, remove, .. details];

    public bool AreUsed(ParseResult parse) => parse.GetValue(record) || ChangeSomething(parse);

    public bool ChangeSomething(ParseResult parse) => All.Except([record]).Any(option => parse.GetResult(option) is { Implicit: false });

    /// <summary>It comes before all other edits, so that the new head count is not taken for a correction of an open vote.</summary>
    public MeetingEdit[] ComingAndGoing(ParseResult parse, Dictionary<string, string> room) =>
        parse.GetValue(headCount) == "changed" ? [new(MeetingAction.ComeAndGo, Fields: room)] : [];

    /// <summary>In the order in which a meeting goes.</summary>
    /// <param name="parse">The command.</param>
    /// <param name="room">The head count that it gives. That also holds for a vote whose result it corrects.</param>
    /// <param name="meeting">As it is before.</param>
    public IEnumerable<MeetingEdit> Edits(ParseResult parse, Dictionary<string, string> room, MeetingRecord meeting)
    {
        var given = details.Where(option => parse.GetValue(option) is not null);
        yield return new(
            MeetingAction.Set,
            Fields: given.ToDictionary(option => option.Name.TrimStart('-'), option => parse.GetValue(option)!)
        );
        if (parse.GetValue(headCount) is { } why)
            yield return new(why == "corrected" ? MeetingAction.CorrectHeadcount : MeetingAction.ComeAndGo);
        foreach (var item in parse.GetValue(add) ?? [])
            yield return new(MeetingAction.Add, Text: item);
        if (parse.GetValue(recount))
            yield return new(MeetingAction.Recount);
        foreach (var correction in Results(parse, change, MeetingAction.Change))
            yield return correction.Text is null ? correction with { Action = MeetingAction.Recount, Fields = room }
            : correction.Item <= meeting.Items.Count
            && ResultReader.TouchesVote(meeting[correction.Item].At(correction.Vote), correction.Text)
                ? correction with
                {
                    Fields = room,
                }
            : correction;
        foreach (var result in Results(parse, vote, MeetingAction.Set))
            yield return result;
        if (parse.GetValue(remove) is { } address)
            yield return At(address, MeetingAction.Remove)
                ?? throw new UsageException("--remove takes the number of an item, as in --remove 3.");
    }

    /// <summary>An edit of the item "3", or of its vote "3.1"; null for other text.</summary>
    public static MeetingEdit? At(string address, MeetingAction action) =>
        Array.ConvertAll(address.Split('.'), part => int.TryParse(part, CultureInfo.InvariantCulture, out var number) ? number : 0) switch
        {
            [> 0 and var item] => new(action, item),
            [> 0 and var item, > 0 and var vote] => new(action, item, Vote: vote),
            _ => null,
        };

    private IEnumerable<MeetingEdit> Results(ParseResult parse, Option<string[]> option, MeetingAction action) =>
        from text in parse.GetValue(option) ?? []
        let parts = text.Split('=', 2)
        select At(parts[0], action) is { } edit && (parts.Length == 2 || option == change)
            ? edit with
            {
                Text = parts.ElementAtOrDefault(1),
            }
            : throw new UsageException(
                $"{option.Name} takes the number of an item and its result, as in \"1=25-2\". The results:\n{ResultReader.Help}"
            );
}
