namespace Apparat.Cli;

/// <summary><c>apparat recount</c>: recorded votes, counted again without the new members.</summary>
internal sealed class RecountCommand(Terminal terminal)
{
    private readonly Argument<string> _folder = SharedOptions.Scenario();
    private readonly Option<string?> _since = SharedOptions.Text(
        "--since",
        "DATE",
        "Members who came in after this day, month or year are new. By default a scenario's first day, or the day of the first vote."
    );
    private readonly Option<string[]> _by = SharedOptions.Texts(
        "--by",
        "APPOINTER",
        "The members that this person appointed, or those of this group, are new. Repeat it for several."
    );
    private readonly Option<string[]> _majority = SharedOptions.Texts(
        "--majority",
        "RULE",
        $"What a motion needs where the tables do not say: {MajorityRule.Examples}. By default more than half of the votes cast. "
            + "\"cloture=3/5 of all\" is a rule for the votes with that word in their name, description or result."
    );
    private readonly Option<string[]> _chair = SharedOptions.Texts(
        "--casting-vote",
        "NAME",
        $"The member whose side wins a tie. Repeat it for their successors. Write \"{ChairAndHolderFinder.Outsider}\" if somebody else breaks ties, as the recorded results show."
    );
    private readonly Option<string[]> _holder = SharedOptions.Texts(
        "--holder",
        "NAME",
        "The office-holder whom others may follow, if they are a member. Repeat it for their successors. By default the member who made the latest appointment."
    );
    private readonly Option<string?> _presume = SharedOptions.Text(
        "--presume",
        "SIDE",
        "The side of members without a row, where votes.csv does not say: for, against, abstain or absent. By default unknown for ballots.csv with a list of members, and else absent."
    );
    private readonly Option<string?> _members = SharedOptions.Text(
        "--members",
        "FILE",
        "The list of members with their appointers; by default members.csv next to the votes."
    );
    private readonly Option<string[]> _membersAs = SharedOptions.Texts(
        "--members-as",
        "ANSWER",
        "How to read that list, as an option of seats: \"ended left\"."
    );
    private readonly Option<string[]> _column = SharedOptions.Texts(
        "--column",
        "ROLE=HEADING",
        "Which column has what: name=Councillor, side=Response, vote=Item, date=Day."
    );
    private readonly Option<string[]> _side = SharedOptions.Texts(
        "--side",
        "WORD=SIDE",
        "What the file's words or codes mean: \"1=for,0=against,9=absent\"."
    );
    private readonly Option<string?> _sheet = SharedOptions.Text(
        "--sheet",
        "NAME",
        "The sheet of a workbook; by default the first with ballots."
    );
    private readonly Option<string?> _encoding = SharedOptions.Text(
        "--encoding",
        "NAME",
        "The code page of an old CSV file that is not Western European, such as windows-1250."
    );
    private readonly Option<string?> _vote = SharedOptions.Text(
        "--vote",
        "WORDS",
        "Count only the votes with these words in their name or description, and print who stood where."
    );
    private readonly Option<string?> _html = SharedOptions.Text(
        "--html",
        "FILE",
        "Where to save the page with the pictures; by default <name>-recount.html in the current folder."
    );
    private readonly Option<string?> _writeMembers = SharedOptions.Text(
        "--write-members",
        "FILE",
        "Save the list of members as it was read, so that you only add who appointed them."
    );
    private readonly Option<string?> _writeMatrix = SharedOptions.Text(
        "--write-matrix",
        "FILE",
        "Save a table of members by votes, for programs that estimate ideal points."
    );
    private readonly Option<bool> _full = SharedOptions.Flag(
        "--full",
        "Also print every table, and every member's side with its evidence."
    );
    private readonly Option<bool> _force = SharedOptions.Force();
    private readonly Option<bool> _json = SharedOptions.Json();

    public static Command Make(Terminal terminal) => new RecountCommand(terminal).Build();

    private Command Build()
    {
        _folder.Description = "A CSV or Excel file of votes, a folder with such files, or a scenario with recorded votes.";
        _presume.AcceptOnlyFromAmong([.. Enum.GetValues<Side>().Select(RecountWording.Word)]);
        var command = new Command(
            "recount",
            "Count recorded votes again: did new members or one person's appointees decide them, and do appointees follow their appointer?"
        )
        {
            _folder,
        };
        command.AddOptions(
            _since,
            _by,
            _majority,
            _chair,
            _holder,
            _presume,
            _members,
            _membersAs,
            _column,
            _side,
            _sheet,
            _encoding,
            _vote,
            _full,
            _html,
            _writeMembers,
            _writeMatrix,
            _force,
            _json
        );
        command.SetAction((parse, cancel) => Task.FromResult(Run(parse, cancel)));
        return command;
    }

    private int Run(ParseResult parse, CancellationToken cancel)
    {
        var answer = Count(parse, cancel);
        if (parse.GetValue(_json))
        {
            foreach (var line in answer.Reading)
                terminal.Say(line);
            answer.WriteJson(terminal.Data);
        }
        else
            terminal.Data(terminal.Render(IsInFull(parse) ? answer.Report : RecountReport.Brief(answer.Report)));
        return Save(parse, answer);
    }

    private RecountAnswer Count(ParseResult parse, CancellationToken cancel)
    {
        var order = new RecountOrder
        {
            Since = parse.GetValue(_since),
            By = parse.GetValue(_by) ?? [],
            Vote = parse.GetValue(_vote),
            Majorities = parse.GetValue(_majority) ?? [],
            CastingVotes = parse.GetValue(_chair) ?? [],
            Holders = parse.GetValue(_holder) ?? [],
            Presume = parse.GetValue(_presume),
            Members = parse.GetValue(_members),
            MembersAs = parse.GetValue(_membersAs) ?? [],
            Columns = parse.GetValue(_column) ?? [],
            Sides = parse.GetValue(_side) ?? [],
            Sheet = parse.GetValue(_sheet),
            Encoding = parse.GetValue(_encoding),
        };
        try
        {
            using var teller = RunProgressDisplay.Of(terminal, null);
            return Recount.Run(parse.GetValue(_folder)!, order, teller.Now, cancel);
        }
        catch (VoteChoiceException e)
        {
            throw new UsageException(e.Message);
        }
    }

    private bool IsInFull(ParseResult parse) => parse.GetValue(_full) || parse.GetValue(_vote) is not null;

    private int Save(ParseResult parse, RecountAnswer answer)
    {
        var (files, page) = (new OutputFiles(terminal, true), parse.GetValue(_html));
        var usual = parse.GetValue(_json) ? null : $"{SafeFileSaver.NameOf(Path.GetFullPath(parse.GetValue(_folder)!))}-recount.html";
        Write(page ?? usual, () => answer.ToHtml(IsInFull(parse)), "the page with the pictures", page is null);
        Write(parse.GetValue(_writeMembers), answer.MembersToCsv, "the list of members. Fill in appointed_by, and give it with --members");
        Write(parse.GetValue(_writeMatrix), answer.MatrixToCsv, "the table of members by votes (1 for, 0 against, NA no side, 9 no seat)");
        var lacksAppointers =
            answer.Recounted is { Record.HasSeatsFromBallots: true, Appointers.IsEmpty: true, Newcomers: CameAfterCriterion };
        if (lacksAppointers && parse.GetValue(_writeMembers) is null)
            terminal.Say("To say who appointed whom, add --write-members members.csv and fill in that file.");
        return files.End(ExitCode.Done);

        void Write(string? file, Func<string> text, string what, bool own = false)
        {
            if (file is not null && files.Write(file, text, parse.GetValue(_force), own) is { } written)
                terminal.Say($"Saved {what}: {written}");
        }
    }
}
