namespace Apparat.Linting;

/// <summary>The powers that each body or office loses and gains through an amendment.</summary>
/// <param name="Lost">What can no longer be done, a sentence each without full stop.</param>
/// <param name="Gained">What can be done now and could not be before.</param>
/// <param name="Losers">Names of those who lose a hold.</param>
/// <param name="Weight">Holds lost, each by the part of its uses in which it really decided.</param>
internal sealed record PowerDifference(
    ImmutableArray<string> Lost,
    ImmutableArray<string> Gained,
    ImmutableHashSet<string> Losers,
    double Weight
)
{
    /// <summary>The difference from one charter to another with the same organs.</summary>
    public static PowerDifference Of(LintContext before, LintContext after)
    {
        var (had, has) = (Holds(before), Holds(after));
        var (could, can) = (Acts(before), Acts(after));
        var lost = had.Where(h => !has.ContainsKey(h.Key)).ToList();
        var dropped = could.Where(a => !can.ContainsKey(a.Key)).ToList();
        var shared = has.Keys.Where(k => k.Hold == Hold.Confirm && !had.ContainsKey(k)).ToList();
        return new PowerDifference(
            [
                .. lost.Select(h => $"{h.Key.By} can no longer {Verb(h.Key.Hold, h.Key.On)}"),
                .. dropped.Select(a => $"{a.Key.By} can no longer {a.Value.Verb}"),
                .. shared.SelectMany(c =>
                    had.Keys.Where(h => h.Hold == Hold.Fill && h.On == c.On && has.ContainsKey(h))
                        .Select(h => $"{h.By} can no longer choose {h.On} alone")
                ),
                .. Harder(before, after),
                .. Bounds(before, after),
            ],
            [
                .. has.Keys.Where(k => !had.ContainsKey(k)).Select(k => $"{k.By} can now {Verb(k.Hold, k.On)}"),
                .. can.Where(a => !could.ContainsKey(a.Key)).Select(a => $"{a.Key.By} can now {a.Value.Verb}"),
            ],
            [
                .. lost.Select(h => h.Key.By),
                .. dropped.Select(a => a.Key.By),
                .. shared.SelectMany(c => had.Keys.Where(h => h.Hold == Hold.Fill && h.On == c.On)).Select(h => h.By),
            ],
            lost.Sum(h => h.Value) + dropped.Sum(a => a.Value.Share)
        );
    }

    // Powers that do not say who sits, meets or knows what: to change the charter, to break ties, to hear appeals, to decide policy.
    private static Dictionary<(string By, string Matter, OrganId? About), (string Verb, double Share)> Acts(LintContext charter) =>
        charter
            .Rules.Where(r =>
                r.Rule is Power
                && (r.Rule.AllInfluences.All(i => i.Hold == Hold.Review) || r.Rule.Norms.Any(n => n is CountNorm or RollNorm))
            )
            .SelectMany(r => r.Rule.Matters.Where(m => !Enum.TryParse<Hold>(m.Matter, out _)).Select(m => (Rule: r, Matter: m)))
            .GroupBy(x => (charter.Name(((Power)x.Rule.Rule).Holder), x.Matter.Matter, x.Matter.About))
            .ToDictionary(g => g.Key, g => (Verb(charter, g.First().Rule), g.Max(x => charter.Mean(x.Rule.Rule.Share))));

    private static string Verb(LintContext charter, (string Name, Clause Clause, Rule Rule) power) =>
        power.Rule.Norms.FirstOrDefault() switch
        {
            AmendmentNorm => "change these rules",
            DissolutionNorm => "dissolve the organisation",
            ReferendumNorm vote => $"overturn decisions of {charter.Name(vote.Over)}",
            ProposalNorm => "propose changes to these rules",
            CastingVoteNorm tie => $"break ties in {charter.Name(tie.Body)}",
            AppealNorm appeal => $"hear appeals against {charter.Name(appeal.Against)}",
            VetoNorm veto => veto.Overrides ? $"override {charter.Name(veto.Over)}" : $"veto decisions of {charter.Name(veto.Over)}",
            CountNorm count => $"count the votes for {charter.Name(count.To)}",
            RollNorm { About: { } members } => $"keep the roll of {charter.Name(members)}",
            ActingNorm acting => $"act for {charter.Name(acting.For)}",
            _ => $"do what clause {power.Name} says: {charter.Said(power.Name).Text}",
        };

    private static Dictionary<(string By, string On, Hold Hold), double> Holds(LintContext charter)
    {
        var counts = charter.NamesOf<CountNorm>().Union(charter.NamesOf<RollNorm>());
        return charter
            .Graph.Edges.Where(e => e.Hold != Hold.Review && !counts.Contains(e.Provision))
            .GroupBy(e => (charter.Name(e.Holder), charter.Name(e.Held), e.Hold))
            .ToDictionary(g => g.Key, g => g.Max(e => charter.Mean(e.Share)));
    }

    // Sentences of one name that take more votes than before.
    private static IEnumerable<string> Harder(LintContext before, LintContext after)
    {
        var old = before.Rules.ToDictionary(r => r.Name, r => r.Rule);
        foreach (var (name, _, rule) in after.Rules)
        {
            if (!old.TryGetValue(name, out var was) || was.Decider is not { } actor || rule.Decider != actor)
                continue;
            var (a, b) = (was.By(actor).Majority, rule.By(actor).Majority);
            if (Votes(before, actor, a) is var few && Votes(after, actor, b) is var many && many > few)
                yield return $"{after.Name(actor)} now needs {many} votes instead of {few} to act under clause {name}";
        }

        static int Votes(LintContext charter, OrganId organ, Majority majority) =>
            charter.Charter[organ].Count is null
                ? majority.Needed(charter.SizeOf(organ))
                : charter.Meeting(organ, majority).Insiders ?? charter.SizeOf(organ) + 1;
    }

    private static IEnumerable<string> Bounds(LintContext before, LintContext after)
    {
        var known = before.Norms<Norm>().Select(n => n.Norm).ToHashSet();
        foreach (var (_, rule, norm) in after.Norms<Norm>().Where(n => !known.Contains(n.Norm)))
        {
            var text = norm switch
            {
                WaitingNorm w => $"people who joined {after.Name(w.Members)} less than {w.Wait.Days} days before can no longer vote",
                QuorumNorm { Adjourned: false } q =>
                    $"{after.Name(q.Body)} can no longer act with fewer than {q.Least.In(after.SizeOf(q.Of))}",
                QuorumNorm q => $"{after.Name(q.Body)}, called again, can no longer act with fewer than {q.Least.In(after.SizeOf(q.Of))}",
                ProxyNorm { AtMost: { } most } p => $"nobody can vote for more than {most} absent {after.Name(p.Body)}",
                SharingNorm s => $"no more than {s.Most.AtMostIn(after.SizeOf(s.Body))} in {after.Name(s.Body)} can share {s.Attribute}",
                AmendmentNorm { By: { } by, Meetings: > 1 } a =>
                    $"{after.Name(by)} can no longer change the rules at one meeting, but only at {a.Meetings} in a row",
                AmendmentNorm { By: { } by, ConfirmedBy: { } second } =>
                    $"{after.Name(by)} can no longer change the rules for good without {after.Name(second)}",
                _ => "",
            };
            if (text.Length > 0)
                yield return text;
        }
        var old = before.Rules.ToDictionary(r => r.Name, r => r.Rule);
        foreach (var (name, _, rule) in after.Rules.Where(r => old.ContainsKey(r.Name)))
        {
            foreach (var tail in rule.Tails.Where(t => old[name].Tails.All(o => o.GetType() != t.GetType())))
            {
                if (tail.Cap is { } most)
                    yield return $"no more than {most} people at a time can be appointed under clause {name}";
                if (rule is SelectionRule && tail.Ends is { } end)
                    yield return $"people appointed under clause {name} stay only until the next meeting of {after.Name(end)}";
                if (tail.SettlesSilence)
                    yield return $"nobody can hold up a decision under clause {name} by not answering";
            }
        }
    }

    private static string Verb(Hold hold, string on) =>
        hold switch
        {
            Hold.Fill => $"choose {on}",
            Hold.List => $"nominate candidates for {on}",
            Hold.Confirm => $"refuse people chosen for {on}",
            Hold.Remove => $"remove {on}",
            Hold.Expel => $"expel {on}",
            Hold.Agenda => $"set what {on} discusses",
            Hold.Papers => $"decide what {on} gets to know",
            Hold.Press => $"decide what is published about {on}",
            _ => $"change who meets in {on}, or when",
        };
}
