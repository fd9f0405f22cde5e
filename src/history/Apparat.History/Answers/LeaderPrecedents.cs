namespace Apparat.History;

/// <summary>One head of a body: who joined under them, and how their time ended.</summary>
internal sealed record LeaderTenure(JoinedUnder Colleagues, string End)
{
    public string Name => Colleagues.Leader;

    public bool WasRemoved => End.Equals("removed", StringComparison.OrdinalIgnoreCase);

    public Frequency JoinedAtTheEnd => new(Colleagues.Steps[^1].Joined, Colleagues.Steps[^1].Colleagues);

    public int MonthsInOffice => MonthsUntil(Colleagues.Until ?? Colleagues.Steps[^1].On);

    public int MonthsUntil(ListedDate date)
    {
        var start = Colleagues.Steps[0].On.First;
        return (12 * (date.First.Year - start.Year)) + date.First.Month - start.Month;
    }
}

/// <summary>A change of chief, and how many members of the body were secretaries then.</summary>
internal sealed record LeaderSuccession(int Year, string Winner, bool WonBySecretary, Frequency Secretaries);

/// <summary>Real cases to set beside that of an answer. They are counted as <c>apparat seats --leaders</c> counts them.</summary>
internal sealed record LeaderPrecedents(ImmutableArray<LeaderTenure> All, ImmutableArray<LeaderSuccession> Successions)
{
    public const string Terms = "terms.csv";

    private const string Leaders = "leaders.csv";

    // Every date of these tables is a fact, so no clock may change the count.
    private static readonly SeatOptions Always = new(new(2200, 1, 1));

    public Section Section => new("chiefs", "The chiefs compared", [Renewals, .. Successions.IsEmpty ? [] : new[] { Winners }]);

    private Table Renewals =>
        new(
            "A colleague is new if they had no seat when the chief took office. New does not mean chosen by the chief.",
            [new("chief"), new("months until most were new", true), new("new at the end", true), new("end")],
            [
                .. from chief in All
                let months = chief.Colleagues.MonthsToMajority
                orderby months ?? int.MaxValue
                select Cell.Row(chief.Name, months is null ? "never" : Figures.Count(months.Value), $"{chief.JoinedAtTheEnd}", chief.End),
            ]
        );

    private Table Winners =>
        new(
            Invariant(
                $"By lot among the members, a secretary would have won {Successions.Sum(one => one.Secretaries.Share.Value):0.0} of these successions."
            ),
            [new("year"), new("winner"), new("a secretary"), new("members who were secretaries", true)],
            [
                .. Successions.Select(one =>
                    Cell.Row(Invariant($"{one.Year}"), one.Winner, one.WonBySecretary ? "yes" : "no", $"{one.Secretaries}")
                ),
            ]
        );

    /// <summary>Null if the folder has errors, which it then lists.</summary>
    public static LeaderPrecedents? Read(RecountFileLoader folder)
    {
        var reading = Terms;
        try
        {
            var members = AppointmentReader.Read(File(Terms), Always, folder.Cancel);
            var leaders = AppointmentReader.ReadLeaders(File(reading = Leaders), Always, folder.Cancel);
            var ends = folder.Rows(Leaders, ["leader", "outcome"]).ToDictionary(row => row.Line, row => row["outcome"]);
            var lines = leaders.Bodies.SelectMany(body => body.Appointments).ToLookup(term => (term.Name, term.Start), term => term.Line);
            var counts = members.Bodies.SelectMany(body =>
                JoinedUnderLeaderCounter.Count(body, leaders, MajorityRule.OverHalf, Always.Today)
            );
            var chiefs = new LeaderPrecedents(
                [
                    .. counts.Select(count => new LeaderTenure(
                        count,
                        ends.GetValueOrDefault(lines[(count.Leader, count.Steps[0].On.First)].First(), "")
                    )),
                ],
                [
                    .. folder
                        .Rows("successions.csv", ["body", "date", "winner", "secretaries"])
                        .Select(row => SuccessionIn(row, members))
                        .OfType<LeaderSuccession>(),
                ]
            );
            return folder.Diagnostics.HasErrors ? null : chiefs;
        }
        catch (TableException e)
        {
            folder.Diagnostics.Error(
                "APP887",
                new(reading, 1, 1, 1),
                e.Message,
                repair: "Write the tables as docs/reference/answers.md shows them."
            );
            return null;
        }

        TableInputFile File(string name) =>
            folder.Files.FirstOrDefault(file => file.Is(name)) ?? throw new TableException($"There is no file {name}.");
    }

    public void AddTo(QuotableFigures findings)
    {
        foreach (var chief in All)
        {
            findings.Add($"joined under {chief.Name}", chief.JoinedAtTheEnd, $"{chief.Colleagues.Until}");
            if (chief.Colleagues.MonthsToMajority is not { } months)
                continue;
            var others = All.Where(other => other != chief && other.Colleagues.Majority is not null);
            findings.Add($"months to renew under {chief.Name}", new(months, chief.MonthsInOffice), $"{chief.Colleagues.Majority}");
            findings.Add($"renewed faster than {chief.Name}", Frequency.Of(others, other => other.Colleagues.MonthsToMajority < months));
        }
        foreach (var succession in Successions)
            findings.Add($"secretaries when {succession.Winner} won", succession.Secretaries, Invariant($"{succession.Year}"));
        findings.Add("secretaries who won", Frequency.Of(Successions, one => one.WonBySecretary));
    }

    private static LeaderSuccession? SuccessionIn(TableRow row, AppointmentList members)
    {
        if (row.Days("date") is not { First: var day } || row.Needed("winner") is not { } winner)
            return null;
        var sitting = members
            .Bodies.Where(body => body.Name == row["body"])
            .SelectMany(body => body.SittingOn(day))
            .Select(seat => seat.Name)
            .ToList();
        var secretaries = row.List("secretaries").ToHashSet();
        if (secretaries.Append(winner).Except(sitting).FirstOrDefault() is not { } stranger)
            return new(day.Year, winner, secretaries.Contains(winner), Frequency.Of(sitting, secretaries.Contains));
        row.Error(
            "APP882",
            stranger == winner ? "winner" : "secretaries",
            $"{stranger} had no seat in \"{row["body"]}\" then.",
            $"Write body and name as in {Terms}."
        );
        return null;
    }
}
