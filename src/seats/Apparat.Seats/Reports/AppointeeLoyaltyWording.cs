namespace Apparat.Seats;

/// <summary>Whether appointees follow their appointer, in words. A sentence without data is empty.</summary>
internal sealed class AppointeeLoyaltyWording(RecountResults recount)
{
    private readonly AppointeeLoyalty? _following = recount.Following;

    /// <summary>Whether any ballot was cast while the member's own appointer was the holder.</summary>
    public bool HasAppointees => _following?.Appointees.Theirs.OutOf > 0;

    public bool HasNewAndOld => _following?.NewMembers is { Theirs.OutOf: > 0, Others.OutOf: > 0 };

    public string Verdict =>
        (_following?.AgainstColleagues, _following?.AgainstThemselves) switch
        {
            (_, { Low: > 0 }) => Overall("appointees appear to follow their appointer."),
            ({ Low: > 0 }, _) => Overall("appointees lean towards their appointer, but may simply agree."),
            ({ High: < 0 }, _) => Overall("appointees side with their appointer less than others do."),
            (not null, _) => Overall("it is not clear that appointees follow their appointer."),
            _ => "",
        };

    /// <summary>How far the holder's wins rest on appointees: at most, and by following alone.</summary>
    public string Range =>
        _following is { WinsThatNeedAppointees: { OutOf: > 0 } wins }
            ? $"How far does it matter? {(_following.Appointers > 1 ? "All appointers together" : "The appointer")} won {Writing.Count(wins.OutOf, "vote")} in which their own appointees took part. "
                + $"Without the appointees, they have no majority in {Figures.Count(wins.Count)}."
                + (
                    _following.WinsThatNeedTheEffect is { } lost
                        ? $" If the appointees stay and only stop following, that overturns about {Figures.Count((long)Math.Round(lost))}."
                        : ""
                )
            : "";

    public string Counts =>
        HasAppointees && _following!.Appointees is var ballots
            ? $"Members who owed their seat to the office-holder of the day took that person's side in {Share(ballots.Theirs)}."
                + $"{(ballots.Others.OutOf > 0 ? $" Others did so in {Share(ballots.Others)}." : "")} {Missing}".TrimEnd()
            : "";

    public string NewAndOld =>
        HasNewAndOld && _following!.NewMembers is var ballots && RecountWording.Kinds(recount.Newcomers) is var (added, old)
            ? $"In {Writing.Count(ballots.Votes, "contested vote")}, the {added} took the office-holder's side in {Share(ballots.Theirs)}, and the {old} in {Share(ballots.Others)}."
                + (_following.NewAgainstOld is { } gap ? $" The difference is {Points(gap, "percentage points")}." : "")
            : "";

    private string Missing =>
        _following!.AgainstColleagues is null
            ? Math.Min(_following.Appointees.TheirPeople, _following.Appointees.OtherPeople) < HolderSupportComparison.FewestPeople
                ? "With fewer than ten people on either side, there are only counts."
                : "Appointees and others never voted together, so there are only counts."
            : _following.AgainstThemselves is null
                ? "Too few people voted both under their appointer and under a successor to compare them with themselves."
                : "";

    /// <summary>"5.8 (0.6 to 11.0)", or with a unit "5.8 points (95% interval 0.6 to 11.0)".</summary>
    public static string Points(ShareGapEstimate gap, string unit = "") =>
        unit.Length == 0
            ? $"{Tenths(gap.Value)} ({Tenths(gap.Low)} to {Tenths(gap.High)})"
            : $"{Tenths(gap.Value)} {unit} (95% interval {Tenths(gap.Low)} to {Tenths(gap.High)})";

    // Adding 0 turns -0 into 0.
    private static string Tenths(double share) => Invariant($"{Math.Round(100 * share, 1) + 0:0.0}");

    // The estimates are of all appointers, not only the one who was asked about.
    private string Overall(string sentence) => _following!.Appointers > 1 ? $"In general, {sentence}" : Writing.Capital(sentence);

    private static string Share(Frequency ballots) =>
        $"{Figures.Count(ballots.Count)} of {Writing.Count(ballots.OutOf, "ballot")} ({Tenths(ballots.Share.Value)}%)";
}
