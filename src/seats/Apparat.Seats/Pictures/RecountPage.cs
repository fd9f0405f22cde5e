namespace Apparat.Seats;

/// <summary>A recount on one page: the verdict, its pictures, and the tables closed below.</summary>
internal sealed class RecountPage(RecountResults recount, OfficeHolderVotes? contest)
{
    public const string Reading = "reading";

    private const int MostLineUps = 6;

    private readonly (string New, string Old) _kinds = RecountWording.Kinds(recount.Newcomers);

    /// <param name="report">From <see cref="RecountReport.Of"/>.</param>
    /// <param name="reading">How the files were read.</param>
    public AnswerPage With(Report report, string[] reading)
    {
        PagePart?[] parts =
        [
            .. contest is null ? OfAnyBody() : OfAContest(contest),
            reading.Length > 0
                ? new(Reading, "How Apparat read the votes", "", Html.In("ul.facts", Html.Each(reading, line => Fact(line))))
                : null,
        ];
        return new(
            report with
            {
                Sections = report.Sections.RemoveAll(s => s.Id == RecountReport.Reading),
                Colophon = [],
            },
            [.. parts.OfType<PagePart>()]
        )
        {
            AdviceIn = RecountOptionHints.In,
        };
    }

    private static Html Fact(string line) =>
        RecountOptionHints.Omit(line) is var fact && fact != line
            ? Html.In("li", Html.Verbatim(fact), Html.In("span.on-screen", Html.Verbatim(line[fact.Length..])))
            : Html.In("li", Html.Verbatim(line));

    private static PagePart?[] OfAContest(OfficeHolderVotes contest) =>
        [
            new("votes", new OfficeHolderWording(contest).OnMajorities, "", new HolderVotesPicture(contest).Figure),
            contest.Seats is { } seats
                ? new("seats", OfficeHolderWording.OnSeats(seats), "", LostSeatsPicture.Of(seats, contest.SeatsBefore))
                : null,
        ];

    private static LineUpPosition StandOf(MemberStance stance) =>
        stance.Side switch
        {
            Side.For => LineUpPosition.With,
            Side.Against => LineUpPosition.Against,
            _ => LineUpPosition.Neither,
        };

    private static string Means(LineUpPosition stand) =>
        stand switch
        {
            LineUpPosition.With => "for",
            LineUpPosition.Against => "against",
            _ => "no side",
        };

    private PagePart?[] OfAnyBody()
    {
        var contested = recount.WithNew.Where(v => v.IsContested).ToList();
        return
        [
            contested.Count == 0
                ? null
                : new(
                    "contested",
                    $"They decided {Figures.Count(contested.Count(v => v.NewDecided))} of {Writing.Count(contested.Count, "contested vote")}",
                    "",
                    WhoDecidedVotesPicture.Of(contested)
                ),
            Closest(),
            recount.Seats is { } seats
                ? new(
                    "seats",
                    OfficeHolderWording.OnSeats(seats),
                    OfficeHolderWording.SeatsLost(seats, "the office-holder"),
                    LostSeatsPicture.Of(seats, recount.SeatsBefore)
                )
                : null,
            WhoFollows(),
            AgreementPicture.Of(contested.Count > 0 ? contested : [.. recount.Votes.Where(v => v.IsContested)], _kinds.New) is { } picture
                ? new("agreement", "Who votes with whom", "", picture)
                : null,
            recount.WithNew.IsEmpty || Unanswered() is not [_, ..] questions
                ? null
                : new(
                    "open",
                    "What these votes leave open",
                    "",
                    Html.In("ul.facts", Html.Each(questions, q => Html.In("li", Html.Verbatim(q))))
                ),
        ];
    }

    private PagePart Closest()
    {
        var decided = recount.Votes.Where(v => v.NewDecided).ToList();
        var (heading, votes) =
            recount.Votes.Length <= MostLineUps ? ("Vote by vote", recount.Votes.ToList())
            : decided.Count > MostLineUps
                ? (
                    $"The latest {MostLineUps} of the {Figures.Count(decided.Count)} votes that they decided",
                    [.. decided.TakeLast(MostLineUps)]
                )
            : decided.Count > 0 ? ($"The {(decided.Count == 1 ? "vote" : "votes")} that they decided", decided)
            : ("The closest votes", [.. recount.Shown.OrderBy(v => v.All.BreakEven?.Most ?? int.MaxValue).Take(MostLineUps)]);
        var lineUp = new VoteLineUpPicture(_ => StandOf, Means, _kinds);
        var bodies = Html.Each(votes.GroupBy(v => v.Vote.Roster.Body), body =>
            lineUp.Body(recount.Record.Rosters.Length > 1 ? body.Key : null, VoteLineUpPicture.Size(body), body.Select(Row))
        );
        return new("line-ups", heading, "", lineUp.Figure(votes, $"one of the {_kinds.New}", bodies));

        static (RecountedVote, string, Html?, SeatPlan) Row(RecountedVote v) =>
            (v, $"{RecountWording.Label(v.Vote)} ({RecountWording.Result(v)})", null, SeatPlan.Of(v, v.Vote.SittingHolder));
    }

    private PagePart? WhoFollows()
    {
        var wording = new AppointeeLoyaltyWording(recount);
        return wording.HasAppointees
                ? new(
                    "following",
                    wording.Verdict.Length > 0 ? wording.Verdict.TrimEnd('.') : "Who sides with the office-holder",
                    wording.Counts,
                    AppointeeLoyaltyPicture.Of(recount.Following!)
                )
            : wording.HasNewAndOld ? new("following", "Who sides with the office-holder", wording.NewAndOld, $"")
            : null;
    }

    private List<string> Unanswered()
    {
        List<string> questions = [];
        if (!new AppointeeLoyaltyWording(recount).HasAppointees)
            questions.Add(
                "Do appointees follow their appointer? That takes who appointed each member, and the appointer's side: their own ballot, or the columns holder and holder_side."
            );
        if (recount.Seats is null)
            questions.Add(
                $"Who kept a seat? That takes the appointer's side, and the dates of elections or reappointments in a file {RecountFileLoader.Renewals}."
            );
        return questions;
    }
}
