namespace Apparat.History;

/// <summary>A recorded vote that the office-holder won, as evidence. The leaders' sides are taken as given; the others' votes are explained.</summary>
/// <param name="Vote">As it was read.</param>
/// <param name="Body">Where it was held.</param>
/// <param name="For">The leaders on the holder's side, the holder first.</param>
/// <param name="Against">The leaders on the other side, present or not.</param>
/// <param name="Sure">How many leaders voted for it.</param>
/// <param name="Others">How many other members could vote.</param>
/// <param name="Needed">How many votes it needed in all.</param>
/// <param name="Count">The yes votes among those others that were counted; null if only the result is known.</param>
/// <param name="Ballots">Their own recorded votes. Allegiances and presumed sides are no evidence here.</param>
internal sealed record RecordedVoteWonByHolder(
    Vote Vote,
    OrganId Body,
    ImmutableArray<PersonId> For,
    ImmutableArray<PersonId> Against,
    int Sure,
    int Others,
    int Needed,
    (int Yes, int Of)? Count,
    ImmutableArray<(PersonId Voter, bool IsYes)> Ballots
)
{
    /// <summary>Those of a record that a scenario can replay, in order of date.</summary>
    public static ImmutableArray<RecordedVoteWonByHolder> All(VotingRecord record, Scenario scenario) =>
        scenario.Question is { } question && scenario.Cast.Heads.Contains(question.Holder)
            ? [.. record.Votes.Select(vote => Of(vote, scenario, question)).OfType<RecordedVoteWonByHolder>().OrderBy(s => s.Vote.RosterOn)]
            : [];

    private static RecordedVoteWonByHolder? Of(Vote vote, Scenario scenario, Question question)
    {
        var bodies = scenario.Record.Covers.Where(o =>
            scenario.Charter[o].Name.Equals(vote.Roster.Body, StringComparison.OrdinalIgnoreCase)
        );
        var people = scenario.Cast.People.ToLookup(p => p.Name, p => p.Id, StringComparer.OrdinalIgnoreCase);
        var voters = vote
            .Stances.Where(s => s.Side != Side.Absent)
            .Select(s => (Id: people[s.Seat.Member.Name].FirstOrDefault(PersonId.None), s.Side, s.Basis))
            .ToList();
        var leaders = voters.Where(v => scenario.Cast.Heads.Contains(v.Id)).ToLookup(v => v.Side, v => v.Id);
        if (
            vote.Status != VoteStatus.Voted
            || !bodies.Any()
            || vote.RosterOn < scenario.Calendar.From
            || vote.RosterOn >= scenario.Calendar.Until
            || !leaders[Side.For].Contains(question.Holder)
            || !IsCarried(vote)
        )
            return null;
        var rivals = vote.Rivals.SelectMany(name =>
            question.Rivals.Where(g => g.Name == name).SelectMany(g => g.People).Concat(people[name])
        );
        ImmutableArray<PersonId> pro = [.. leaders[Side.For].Prepend(question.Holder).Distinct()];
        ImmutableArray<PersonId> con = [.. leaders[Side.Against].Union(rivals).Intersect(scenario.Cast.Heads).Except(pro)];
        var others = voters.FindAll(v => !pro.Contains(v.Id) && !con.Contains(v.Id));
        var ballots = others.FindAll(v => v is { Basis: SideEvidenceKind.Ballot, Side: Side.For or Side.Against, Id.IsNone: false });
        var (sure, opposed) = (pro.Length, leaders[Side.Against].Count());
        var (yes, no) = (vote.Totals.For - sure, vote.Totals.Against - opposed);
        return new(
            vote,
            bodies.First(),
            pro,
            con,
            sure,
            others.Count,
            new SideCount(sure + others.Count, opposed).Needed(vote.Rule),
            (yes, no) switch
            {
                ({ } y, { } n) => (Math.Max(0, y), Math.Max(0, y) + Math.Max(0, n)),
                (_, { } n) => (Math.Clamp(others.Count - n, 0, others.Count), others.Count),
                ({ } y, _) when vote.Totals.AreExact => (Math.Clamp(y, 0, others.Count), others.Count),
                _ when ballots.Count > 0 => (ballots.Count(b => b.Side == Side.For), ballots.Count),
                _ => null,
            },
            [.. ballots.Select(b => (b.Id, b.Side == Side.For))]
        );
    }

    private static bool IsCarried(Vote vote) =>
        (vote.Totals is { For: { } yes, Against: { } no } ? new SideCount(yes, no) : SideCount.Of(vote.Stances)).Result(vote.Rule)
        == VoteResult.Carried;
}
