namespace Apparat.Cli;

/// <summary><c>apparat seats</c>: who appointed how many, when that can be a majority, and what would stop it.</summary>
internal sealed class SeatsCommand(Terminal terminal)
{
    private const int UsualWidth = 100;

    private readonly Argument<string> _list = new("list")
    {
        Description = "A spreadsheet, CSV, JSON, web page, Markdown or Word file of members, with who appointed them and until when.",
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
    private readonly Option<string?> _leaves = SharedOptions.Text(
        "--leaves",
        "DAY",
        "That appointer's last day in office, which may have passed."
    );
    private readonly Option<string?> _share = SharedOptions.Text(
        "--share",
        "SHARE",
        "What counts in place of a majority: \"two thirds\", 40% or 5."
    );
    private readonly Option<string?> _body = SharedOptions.Text("--body", "NAME", "One of the list's bodies.");
    private readonly Option<int?> _seats = SharedOptions.Value<int?>("--seats", "N", "How many seats the body has, with the empty ones.");
    private readonly Option<int?> _ageLimit = SharedOptions.Value<int?>("--age-limit", "AGE", "The birthday that ends a seat.");
    private readonly Option<string?> _term = SharedOptions.Text(
        "--term",
        "LENGTH",
        "The length of a term, for members without an end: \"6 years\"."
    );
    private readonly Option<string[]> _rules = SharedOptions.Texts(
        "--rules",
        "DOCUMENT",
        "The by-laws, for the terms and appointers that the list lacks."
    );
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
        "A table of leaders (leader, from, until): who holds the appointing office, or under whom members joined."
    );
    private readonly Option<string[]>[] _reading =
    [
        .. new PeopleTableOptions(SeatColumnRoles.Chosen).All,
        SharedOptions.Texts("--only", "HEADING=VALUE", "Count only these rows: Voting=yes."),
        SharedOptions.Texts(
            "--ended",
            "left|stay|renewed",
            "Whether those whose term has ended have left, stay until replaced, or (with --term) began another."
        ),
        SharedOptions.Texts("--same", "NAME=NAME", "Two names of one appointer. The second is shown."),
        SharedOptions.Texts("--apart", "NAME=NAME", "Two appointers with like names, or all. The first may be a cell with its remark."),
        SharedOptions.Texts("--cell", "CELL=TEXT", "Correct a cell without changing the file: B7=Holt."),
        SharedOptions.Texts(
            "--sections",
            "KIND",
            "What the sections or sheets of the list are: bodies, appointers, or one (all one body)."
        ),
    ];
    private readonly Option<string?> _html = SharedOptions.Text(
        "--html",
        "FILE",
        "Save the answer with its pictures as one page to print."
    );
    private readonly Option<string?> _svg = SharedOptions.Text(
        "--svg",
        "FILE",
        "Save a chart to publish, with its figures as CSV beside it."
    );
    private readonly Option<string?> _title = SharedOptions.Text("--title", "TEXT", "What the page and the chart call the body.");
    private readonly Option<string?> _source = SharedOptions.Text("--source", "TEXT", "Their line on where the list comes from.");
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
        command.AddOptions(
            _on,
            _by,
            _succeeds,
            _leaves,
            _share,
            _body,
            _seats,
            _ageLimit,
            _term,
            _rules,
            _cap,
            _longer,
            _perYear,
            _leaders
        );
        command.AddOptions([.. _reading, _html, _svg, _title, _source, _calendar, _full, _force, _json]);
        command.SetAction((parse, cancel) => Task.FromResult(Run(parse, cancel)));
        return command;
    }

    private int Run(ParseResult parse, CancellationToken cancel)
    {
        var options = Read(parse);
        if (options.Mistake is { } mistake)
            throw new UsageException(mistake);
        if (parse.GetValue(_rules) is [_, ..] documents)
        {
            var byLaws = new DocumentLoader(terminal).Open(documents, new(), cancel);
            terminal.SayAll(byLaws.Notices);
            options = CountSeats.WithRules(options, byLaws);
        }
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
        var page = parse.GetValue(_html);
        if (page?.EndsWith(".svg", StringComparison.OrdinalIgnoreCase) == true)
            SaveChart(page);
        else if (page is not null)
            Save(page, answer.ToHtml(), "the page");
        if (parse.GetValue(_svg) is { } chart)
            SaveChart(chart);
        if (parse.GetValue(_calendar) is { } calendar)
            Save(
                calendar,
                answer.ToCalendar(DateTime.UtcNow)
                    ?? throw new UsageException("No term ends after the day counted, so there is no calendar to save."),
                "the calendar"
            );
        return files.End(ExitCode.Done);

        void SaveChart(string file)
        {
            if (!Save(file, answer.ToSvg(), "the chart") || !SafeFileSaver.IsThere(file))
                return;
            // The chart of board.csv is likely to be called board.svg.
            var figures = Path.ChangeExtension(file, "csv");
            var isTaken = figures == file || (File.Exists(figures) && File.ReadLines(figures).FirstOrDefault() != SeatFigure.Headings);
            Save(isTaken ? $"{Path.ChangeExtension(file, null)}-chart.csv" : figures, answer.ToCsv(), "its figures");
            if (SeatCaption.Subject(answer) is null)
                terminal.Say("The chart is named after the file. Give it your own words with --title and --source.");
        }

        bool Save(string file, string text, string what)
        {
            if (files.Write(file, () => text, parse.GetValue(_force)) is not { } written)
                return false;
            terminal.Say($"Saved {what}: {written}");
            return true;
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
            Term = parse.GetValue(_term),
            Title = parse.GetValue(_title),
            Source = parse.GetValue(_source),
            Cap = parse.GetValue(_cap),
            Longer = parse.GetValue(_longer),
            PerYear = parse.GetValue(_perYear),
            // In the order of the line, since a later answer about a row overrules an earlier one.
            Reading =
            [
                .. from token in parse.Tokens
                from option in _reading
                where parse.GetResult(option)?.Tokens.Contains<object>(token, ReferenceEqualityComparer.Instance) == true
                select (option.Name.TrimStart('-'), token.Value),
            ],
        };
}
