using System.CommandLine;
using System.Globalization;
using Apparat.Agendas;

namespace Apparat.Cli.Meetings;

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
        "Record the result of item N: \"1=25-2-3, moved by Ada, seconded by Bo\", 2=agreed, \"3=Ada 16, Bo 14, present 31\", 4=unopposed, \"5=Ada by lot\". Give it once for each."
    );
    private readonly Option<string[]> change = SharedOptions.Texts(
        "--change",
        "N[=RESULT]",
        "Count a recorded item again, with a correction or by the rules of today."
    );
    private readonly Option<int?> remove = SharedOptions.Value<int?>("--remove", "N", "Take an item off the agenda.");
    private readonly Option<string?>[] details =
    [
        SharedOptions.Text("--organisation", "NAME", "Whose meeting it is, if the title of the by-laws does not say."),
        SharedOptions.Text("--chair", "NAME", "Who is in the chair."),
        SharedOptions.Text("--secretary", "NAME", "Who signs the notice and takes the minutes."),
        SharedOptions.Text("--names", "TEXT", "Who came, by name."),
        SharedOptions.Text("--apologies", "TEXT", "Who sent apologies."),
        SharedOptions.Text("--closed", "TEXT", "The time at which the meeting closed."),
    ];

    public Option[] All => [record, add, vote, change, remove, .. details];

    public bool AreUsed(ParseResult parse) => parse.GetValue(record) || ChangeSomething(parse);

    public bool ChangeSomething(ParseResult parse) => All.Except([record]).Any(option => parse.GetResult(option) is { Implicit: false });

    /// <summary>In the order in which a meeting goes.</summary>
    public IEnumerable<MeetingEdit> Edits(ParseResult parse)
    {
        var given = details.Where(option => parse.GetValue(option) is not null);
        yield return new(
            MeetingAction.Set,
            Fields: given.ToDictionary(option => option.Name.TrimStart('-'), option => parse.GetValue(option)!)
        );
        foreach (var item in parse.GetValue(add) ?? [])
            yield return new(MeetingAction.Add, Text: item);
        foreach (var correction in Results(parse, change))
            yield return correction with
            {
                Action = MeetingAction.Change,
            };
        foreach (var result in Results(parse, vote))
            yield return result;
        if (parse.GetValue(remove) is { } number)
            yield return new(MeetingAction.Remove, number);
    }

    private IEnumerable<MeetingEdit> Results(ParseResult parse, Option<string[]> option) =>
        from text in parse.GetValue(option) ?? []
        let parts = text.Split('=', 2)
        select int.TryParse(parts[0], CultureInfo.InvariantCulture, out var number) && number > 0 && (parts.Length == 2 || option == change)
            ? new MeetingEdit(MeetingAction.Set, number, Text: parts.ElementAtOrDefault(1))
            : throw new UsageException(
                $"{option.Name} takes the number of an item and its result, as in \"1=25-2\". The results:\n{ResultReader.Help}"
            );
}
