namespace Apparat.Seats;

/// <summary>A member in a seat plan, with the evidence for their side.</summary>
internal sealed record NamedSeat(string Name, bool IsPresumed = false, string Basis = "", string Note = "", string Source = "");

/// <summary>The old and the new members on one side.</summary>
internal sealed record SeatPlanSide(string Label, NamedSeat[] Old, NamedSeat[] New);

/// <summary>The picture of one vote, without layout. Reports and the web site both draw it.</summary>
internal sealed record SeatPlan(
    string Title,
    string Says,
    string OldHeading,
    string NewHeading,
    SeatPlanSide[] Benches,
    string Key,
    string Note
)
{
    public const string HadLeft = "Had left";

    public static SeatPlan Of(RecountedVote v, Member? holder)
    {
        var vote = v.Vote;
        var benches = vote
            .Stances.GroupBy(s => s.Side)
            .OrderBy(side => side.Key)
            .Select(side => new SeatPlanSide(side.Key.ToString(), Seats(side.Where(s => !v.IsNew(s))), Seats(side.Where(v.IsNew))));
        NamedSeat[] left =
        [
            .. v.Newcomers.HadLeft(vote).Select(m => m.Name).Order(StringComparer.Ordinal).Select(name => new NamedSeat(name)),
        ];
        string[] whose =
            holder is not null && vote.SideOf(holder) is (Side.For or Side.Against) and var taken
                ? [$"{holder.Name} was {taken.ToString().ToLowerInvariant()} the motion."]
                : [];
        var place = string.Join(", ", new[] { vote.Roster.Body, vote.IsDated ? DateText.Said(vote.Date) : "" }.Where(p => p.Length > 0));
        return new(
            $"{RecountWording.Label(vote)}{(place.Length > 0 ? $" ({place})" : "")}",
            string.Join(' ', whose.Concat(RecountWording.Sentences(v))),
            v.Newcomers is CameAfterCriterion after && vote.IsDated
                ? $"Old members: sat{RecountWording.In(vote.Roster.Body)} by {DateText.Said(after.Day)}"
                : "Old members: all the others",
            v.Newcomers is CameAfterCriterion ? "New members: added later" : $"New members: {RecountWording.Of(v.Newcomers)}",
            [.. benches, .. left.Length > 0 ? [new SeatPlanSide(HadLeft, left, [])] : Array.Empty<SeatPlanSide>()],
            vote.HasPresumptions
                ? "Each box is one member. Dark box: a source shows their side. Pale box: their side is only presumed."
                : "Each box is one member.",
            $"{vote.Note}{(vote.Source.Length > 0 ? $" Sources: {vote.Source}." : "")}".Trim()
        );
    }

    private static NamedSeat[] Seats(IEnumerable<MemberStance> stances) =>
        [
            .. stances
                .Select(s => new NamedSeat(
                    s.Seat.Member.Name,
                    s.Basis == SideEvidenceKind.Presumed,
                    RecountWording.Word(s.Basis),
                    s.Note,
                    s.Source
                ))
                .OrderBy(s => s.IsPresumed),
        ];
}
