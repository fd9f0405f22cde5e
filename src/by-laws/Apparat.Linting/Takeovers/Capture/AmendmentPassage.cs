namespace Apparat.Linting;

/// <summary>Whether the amendment clause of a charter lets an amendment pass, and who can block it.</summary>
/// <param name="Passes">True if those who amend can; false if they cannot as they usually meet; null if the charter does not say who amends.</param>
/// <param name="Route">What it takes, a sentence each without full stop.</param>
/// <param name="Blockers">Who can stop it, a sentence each without full stop.</param>
internal sealed record AmendmentPassage(bool? Passes, ImmutableArray<string> Route, ImmutableArray<string> Blockers)
{
    /// <summary>Each way to amend, as data.</summary>
    public ImmutableArray<AmendmentVote> Votes { get; init; } = [];

    /// <summary>The way of an amendment that touches some clauses and takes holds from some organs.</summary>
    /// <param name="charter">The charter as it stands.</param>
    /// <param name="touched">Clauses struck or given another wording.</param>
    /// <param name="losers">Names of those who lose by it.</param>
    public static AmendmentPassage Of(LintContext charter, IReadOnlySet<ClauseId> touched, IReadOnlySet<string> losers)
    {
        var amending = charter.Norms<AmendmentNorm>().Where(a => a.Norm.Clauses.IsEmpty && a.Norm.By is not null).ToList();
        if (amending.Count == 0)
            return new AmendmentPassage(null, ["the rules do not say who can change them, though the law may"], []);
        var entrenched = charter.Norms<AmendmentNorm>().FirstOrDefault(a => a.Norm.Clauses.Any(touched.Contains));
        var routes = amending.Select(a => Way(charter, a.Name, a.Norm, entrenched.Name, entrenched.Norm?.Majority, losers)).ToList();
        var gate = Proposers(charter).ToList();
        // Any one route is enough, so a blocker may close only some of them. The blockers of all routes are listed.
        return new AmendmentPassage(
            routes.Exists(r => r.Vote.Needed <= r.Vote.Present),
            [.. gate.Take(1), .. routes.SelectMany(r => r.Route)],
            [.. gate.Skip(1), .. routes.SelectMany(r => r.Blockers).Distinct()]
        )
        {
            Votes = [.. routes.Select(r => r.Vote)],
        };
    }

    private static (AmendmentVote Vote, IEnumerable<string> Route, IEnumerable<string> Blockers) Way(
        LintContext charter,
        string name,
        AmendmentNorm norm,
        string? entrenching,
        Majority? harder,
        IReadOnlySet<string> losers
    )
    {
        var by = norm.By!.Value;
        var (needed, there) = charter.VotesFor(by, harder ?? norm.Majority, charter.Graph.Index[name].Head);
        var route = new List<string>
        {
            $"{charter.Name(by)} needs {Of(charter, by, needed, there)}{(norm.Meetings > 1 ? $", at {norm.Meetings} meetings in a row" : "")} (clause {name}{(harder is null ? "" : $", {entrenching}")})",
        };
        var blockers = new List<string>();
        if (needed <= there)
            blockers.Add(
                $"{there - needed + 1} of the {there} voters in {charter.Name(by)}, by voting no{(losers.Contains(charter.Name(by)) ? $" (the change takes power from {charter.Name(by)})" : "")}"
            );
        if (charter.Charter[charter.Graph.WhoMeets(by)].Count is not null && charter.Meeting(by, norm.Majority).Absentees is { } absent)
            blockers.Add($"{absent} of the {charter.UsuallyPresent(by)} voters in {charter.Name(by)}, by staying away");
        if (norm.ConfirmedBy is { } second)
        {
            var (votes, of) = charter.VotesFor(second, Majority.Simple);
            route.Add($"{charter.Name(second)} must confirm with {Of(charter, second, votes, of)}");
            blockers.Add($"{of - votes + 1} of the {of} voters in {charter.Name(second)}, by refusing to confirm it");
        }
        var gates = new List<(OrganId By, string How, string Provision)>();
        if (norm.Objector is { } objector && objector != by)
            gates.Add((objector, "by objecting", name));
        foreach (var (veto, _, v) in charter.Norms<VetoNorm>().Where(v => !v.Norm.Overrides && v.Norm.Over == by))
            gates.Add((v.By, "by a veto", veto));
        gates.AddRange(charter.NormsOn<ReferendumNorm>(by).Select(r => (r.Norm.Voters, "by a referendum", r.Name)));
        // An agenda that several may set keeps nothing off.
        if (charter.Graph.Edges.Where(e => e.Hold == Hold.Agenda && e.Held == by).ToList() is [var agenda] && agenda.Holder != by)
            gates.Add((agenda.Holder, $"by keeping it off the agenda of {charter.Name(by)}", agenda.Provision));
        blockers.AddRange(gates.Select(g => $"{charter.Name(g.By)}, {g.How} (clause {g.Provision})"));
        return (new(name, norm with { Majority = harder ?? norm.Majority }, needed, there, [.. gates]), route, blockers.Distinct());
    }

    // First who may put it forward, then who can keep it from being put forward.
    private static IEnumerable<string> Proposers(LintContext charter)
    {
        var proposals = charter.Norms<ProposalNorm>().ToList();
        if (proposals.Count == 0)
            yield break;
        var who = proposals
            .SelectMany(p => new[] { p.Norm.By is { } by ? charter.Name(by) : null, Together(charter, p.Norm.Together) })
            .OfType<string>()
            .ToList();
        yield return $"only {string.Join(" or ", who)} may propose it (clause {string.Join(", ", proposals.Select(p => p.Name).Distinct())})";
        if (who is [var alone] && proposals[0].Norm.By is not null)
            yield return $"{alone}, by not proposing it (clause {proposals[0].Name})";
    }

    private static string? Together(LintContext charter, Portion? portion) =>
        portion is { } p ? $"{p.Quantity.In(charter.SizeOf(p.Of))} {charter.Name(p.Of)} together" : null;

    private static string Of(LintContext charter, OrganId organ, int needed, int there) =>
        charter.Charter[charter.Graph.WhoMeets(organ)].Count is null ? $"{needed} of {there} votes"
        : needed <= there ? $"the votes of {needed} of the {there} who usually come"
        : $"{needed} votes, but only {there} people usually come";
}

/// <summary>One way to amend a charter.</summary>
/// <param name="Provision">The provision that allows it.</param>
/// <param name="Terms">Who decides, by what majority, and who must confirm.</param>
/// <param name="Needed">The votes it takes.</param>
/// <param name="Present">The votes that are usually cast.</param>
/// <param name="Gates">Who else can stop it, how, and under which provision.</param>
internal sealed record AmendmentVote(
    string Provision,
    AmendmentNorm Terms,
    int Needed,
    int Present,
    ImmutableArray<(OrganId By, string How, string Provision)> Gates
);
