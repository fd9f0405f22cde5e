using System.CommandLine;
using Apparat.Recounting.Seating;

namespace Apparat.Cli;

/// <summary><c>apparat seats</c>: who appointed how many, when that can be a majority, and what would stop it.</summary>
internal sealed class SeatsCommand(Terminal terminal)
{
    private const int UsualWidth = 100;

    private readonly Argument<string> _list = new("list")
    {
        Description = "A CSV or Excel file of members, with who appointed them and until when.",
    };
    private readonly Option<string?> _on = SharedOptions.Text("--on", "DAY", "The day to count; by default today.");
    private readonly Option<string?> _by = SharedOptions.Text(
        "--by",
        "NAME",
        "The appointer in question, who need not be in the list yet."
    );
    private readonly Option<string[]> _succeeds = SharedOptions.Texts(
        "--succeeds",
        "NAME",
        "Whose seats that appointer fills next. Repeat it for several, or write all or none."
    );
    private readonly Option<string?> _leaves = SharedOptions.Text("--leaves", "DAY", "That appointer's last day in office.");
    private readonly Option<string?> _share = SharedOptions.Text(
        "--share",
        "SHARE",
        "What counts in place of a majority: \"two thirds\", 40% or 5."
    );
    private readonly Option<string?> _body = SharedOptions.Text("--body", "NAME", "One of the list's bodies.");
    private readonly Option<int?> _seats = SharedOptions.Value<int?>("--seats", "N", "How many seats the body has, with the empty ones.");
    private readonly Option<int?> _ageLimit = SharedOptions.Value<int?>("--age-limit", "AGE", "The birthday that ends a seat.");
    private readonly Option<int?> _cap = SharedOptions.Value<int?>(
        "--cap",
        "N",
        "Try a cap: the appointer has at most N sitting appointees."
    );
    private readonly Option<int?> _longer = SharedOptions.Value<int?>(
        "--longer",
        "YEARS",
        "Try longer terms: add these years to each running term."
    );
    private readonly Option<int?> _perYear = SharedOptions.Value<int?>(
        "--per-year",
        "N",
        "Try staggered terms: at most N seats change hands in a year."
    );
    private readonly Option<string?> _leaders = SharedOptions.Text(
        "--leaders",
        "FILE",
        "A table of leaders (leader, from, until), to count who joined under each."
    );
    private readonly Option<string[]>[] _reading =
    [
        .. new PeopleTableOptions(SeatColumnRoles.Chosen).All,
        SharedOptions.Texts("--only", "HEADING=VALUE", "Count only these rows: Voting=yes."),
        SharedOptions.Texts("--ended", "left|stay", "Whether those whose term has ended have left, or stay until they are replaced."),
        SharedOptions.Texts("--sections", "bodies|one", "Whether the sections or sheets of the list are separate bodies."),
    ];
    private readonly Option<string?> _html = SharedOptions.Text(
        "--html",
        "FILE",
        "Save the answer with its pictures as one page to print."
    );
    private readonly Option<string?> _calendar = SharedOptions.Text(
        "--calendar",
        "FILE",
        "Save the coming ends of terms for your calendar (.ics)."
    );
    private readonly Option<bool> _full = SharedOptions.Flag("--full", "Print long lists to their end.");
    private readonly Option<bool> _force = SharedOptions.Force();
    private readonly Option<bool> _json = SharedOptions.Json();

    public Command Make()
    {
        var command = new Command(
            "seats",
            "Count who appointed the members of a body, when one appointer can have a majority, and what would stop it."
        )
        {
            _list,
        };
        command.AddOptions(_on, _by, _succeeds, _leaves, _share, _body, _seats, _ageLimit, _cap, _longer, _perYear, _leaders);
        command.AddOptions([.. _reading, _html, _calendar, _full, _force, _json]);
        command.SetAction((parse, cancel) => Task.FromResult(Run(parse, cancel)));
        return command;
    }

    private int Run(ParseResult parse, CancellationToken cancel)
    {
        var options = Read(parse);
        if (options.Mistake is { } mistake)
            throw new UsageException(mistake);
        var leaders = parse.GetValue(_leaders) is { } table ? PeopleTableOptions.FileAt(terminal, table) : null;
        var answer = CountSeats.In(
            PeopleTableOptions.FileAt(terminal, CountSeats.PathOf(parse.GetValue(_list)!)),
            options,
            leaders,
            cancel
        );
        if (parse.GetValue(_json))
            terminal.Write(SeatsJson.Of(answer));
        else
            terminal.Data(answer.ToText(terminal.Fit(UsualWidth), parse.GetValue(_full)));

        var files = new OutputFiles(terminal, true);
        if (parse.GetValue(_html) is { } page)
            Save(page, answer.ToHtml(), "the page");
        if (parse.GetValue(_calendar) is { } calendar)
            Save(
                calendar,
                answer.ToCalendar() ?? throw new UsageException("No term ends after the day counted, so there is no calendar to save."),
                "the calendar"
            );
        return files.End(ExitCode.Done);

        void Save(string file, string text, string what)
        {
            if (files.Write(file, () => text, parse.GetValue(_force)) is { } written)
                terminal.Say($"Saved {what}: {written}");
        }
    }

    private SeatOptions Read(ParseResult parse) =>
        new(DateOnly.FromDateTime(DateTime.Now))
        {
            On = SharedOptions.Day(parse.GetValue(_on)),
            By = parse.GetValue(_by),
            Succeeds = parse.GetValue(_succeeds) ?? [],
            Leaves = SharedOptions.Day(parse.GetValue(_leaves)),
            Share = parse.GetValue(_share),
            Body = parse.GetValue(_body),
            Seats = parse.GetValue(_seats),
            AgeLimit = parse.GetValue(_ageLimit),
            Cap = parse.GetValue(_cap),
            Longer = parse.GetValue(_longer),
            PerYear = parse.GetValue(_perYear),
            Reading =
            [
                .. _reading.SelectMany(option => (parse.GetValue(option) ?? []).Select(value => (option.Name.TrimStart('-'), value))),
            ],
        };
}
