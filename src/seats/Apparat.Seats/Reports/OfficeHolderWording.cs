using static Apparat.Seats.RecountWording;

namespace Apparat.Seats;

/// <summary>The general wording for what the votes show of an office-holder. A sentence without data is empty.</summary>
internal sealed class OfficeHolderWording(OfficeHolderVotes contest)
{
    private const int MostNamed = 2;

    private readonly Frequency _byNew = Frequency.Of(contest.Votes, contest.NewWon);
    private readonly Frequency _byOld = Frequency.Of(contest.Votes, contest.OldWon);

    /// <summary>Did the new members make the majority?</summary>
    public string OnNewMembers =>
        _byNew.Count > 0 ? $"{(2 * _byNew.Count > _byNew.OutOf ? "Yes, in" : "Only in")} {Votes(_byNew)}."
        : IsNeverByNew ? $"No, they never gave {contest.Name} the majority."
        : "Too many sides are unknown to say.";

    /// <summary>The same as a heading.</summary>
    public string OnMajorities =>
        _byNew.Count > 0 ? $"New members gave {contest.Name} the majority in {Votes(_byNew)}"
        : IsNeverByNew ? $"New members never gave {contest.Name} the majority"
        : "It is not clear who made the majority";

    /// <summary>How far does the office explain it? Votes can show only whether it packed a body, and only with checked lists of members.</summary>
    public string OnTheOffice
    {
        get
        {
            var votes = contest.Votes.Where(contest.HasCheckedRoster).ToList();
            var (byNew, which) = (
                Frequency.Of(votes, contest.NewWon),
                votes.Count < contest.Votes.Length ? ", leaving out those with unchecked lists of members" : ""
            );
            return byNew.Count > 0
                    ? $"{(2 * byNew.Count > byNew.OutOf ? "Perhaps a long way" : "Perhaps in part")}: new members gave {contest.Name} the majority in {Votes(byNew)}{which}."
                : votes.Count > 0 && votes.TrueForAll(contest.OldWon)
                    ? $"Not by packing the vote: {contest.Name} did not need new members in the votes{which}."
                : $"The votes do not show that the office decided it{which}.";
        }
    }

    public ImmutableArray<string> Reasons =>
        [.. new[] { $"{Majorities} {Allies}", Seats, HowSure }.Select(p => p.Trim()).Where(p => p.Length > 0)];

    private string Majorities
    {
        get
        {
            var made = contest.Votes.Where(contest.NewWon).ToList();
            var lost = contest.Votes.Where(contest.IsLost).ToList();
            string[] sentences =
            [
                $"New members are those {Of(contest.Recount.Newcomers)}.",
                _byOld.Count > 0
                    ? $"The others alone were enough for {contest.Name} in {ByBody(votes => Frequency.Of(votes, contest.OldWon))}."
                    : "",
                made.Count is > 0 and <= MostNamed ? $"It took new members in {Writing.List(made.Select(Named))}." : "",
                lost switch
                {
                    [] => "",
                    [var v] =>
                        $"{Writing.Capital(contest.Name)} was outnumbered in {Named(v)}: {Score(v, v.Old)} among old members, {Score(v, v.New)} among new.",
                    _ => $"{Writing.Capital(contest.Name)} was outnumbered in {Writing.Count(lost.Count, "vote")}.",
                },
            ];
            return string.Join(' ', sentences.Where(s => s.Length > 0));
        }
    }

    private string Allies =>
        contest.Votes.Any(contest.NeededAllies)
            ? $"Where {contest.Name} had allies who were later defeated in turn, they were needed in {ByBody(contest.AlliesNeeded)}."
            : "";

    public string Seats => contest.Seats is { } seats ? SeatsLost(seats, contest.Name) : "";

    private bool IsNeverByNew => contest.Votes.All(v => contest.OldWon(v) || contest.IsLost(v));

    private string HowSure =>
        "How sure is this? "
        + (
            contest.Votes.Any(v => v.Vote.HasPresumptions)
                ? $"Some sides are presumed. Without that, {Frequency.Of(contest.Votes, v => v.WithoutPresumptions().Verdict != RecountVerdict.DependsOnUnknownSides)} results are clear. "
            : contest.Votes.All(v => v.Vote.Status == VoteStatus.Sides) ? "These are known sides, not ballots. "
            : ""
        )
        + string.Concat(
            contest
                .ByBody.Where(body => !contest.HasCheckedRoster(body.First()))
                .Select(body => $"The lists of members{In(body.Key)} are unchecked. ")
        )
        + (contest.HasDecidingBody ? "" : $"No vote{In(contest.DecidingBody)}, which had the last word, is counted. ")
        + $"No count shows why people backed {contest.Name}.";

    /// <summary>What became of opponents, as a heading.</summary>
    public static string OnSeats(SeatLossRates seats) =>
        !seats.IsChecked ? "What became of opponents"
        : seats.Difference.Low > 0 ? "Opponents lost their seats more often"
        : "Opponents were not clearly at more risk";

    public static string SeatsLost(SeatLossRates seats, string holder) =>
        $"Opponents of {holder} were out by the next election in {seats.Opponents} cases, and others in {seats.Others}.";

    private static string Votes(Frequency frequency) => frequency.OutOf == 1 ? "the one vote counted" : $"{frequency} votes";

    private static string Named(RecountedVote v) => $"\"{v.Vote.Title}\" ({DateText.MonthOf(v.Vote.Date)})";

    private string ByBody(Func<IEnumerable<RecountedVote>, Frequency> count) =>
        Writing.List(
            from body in contest.ByBody
            let frequency = count(body)
            where frequency.OutOf > 0
            select $"{Votes(frequency)}{In(body.Key)}"
        );

    private string Score(RecountedVote v, SideCount count) => $"{count[contest.SideIn(v)]} to {count[contest.SideIn(v).Opposite()]}";
}
