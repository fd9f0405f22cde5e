using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>The rows on who chooses whom that the charter of a scenario gives, from its governing body upwards.</summary>
internal sealed class ScenarioRows(Scenario scenario, LintContext charter, OrganId board)
{
    private readonly OrderedDictionary<OrganId, string> _ids = new() { [board] = BodyIds.Board };
    private readonly ILookup<OrganId, InfluenceEdge> _powersOver = charter.Graph.Edges.ToLookup(edge => edge.Held);

    private bool IsUnread => scenario.Checks is { IsFromRows: false };

    public Rulebook Read()
    {
        var rows = new List<Row>();
        for (var at = 0; at < _ids.Count && at <= ChooserGraph.MostBodies; at++)
            rows.AddRange(Of(charter.Charter[_ids.GetAt(at).Key]));
        if (charter.Graph.Organs.Any(organ => AreMembers(organ) || organ.LeadsBranches))
            rows.Add(new BodyRow(BodyIds.Members, "Members"));
        return Rulebook.Merge([.. rows.Select(row => row with { Certainty = Certainty.Sure })], []);
    }

    // Other electorates, such as a senate, keep their own names.
    private static bool AreMembers(Organ organ) => organ.Count is not null && Inflection.IsPlural(organ.Name);

    private IEnumerable<Row> Of(Organ organ)
    {
        var (id, size) = (_ids[organ.Id], charter.SizeOf(organ.Id));
        yield return new BodyRow(id, organ.Name);
        if (organ.Count is not null && size > 1)
        {
            yield return new ElectorateRow(id, IsElectorate: true);
            foreach (var row in OverMembers(organ.Id))
                yield return row;
            yield break;
        }
        if (!organ.Assumed.Contains("seats"))
            yield return new SizeRow(id, size, size);
        List<OrganId> parts = organ.Joins.IsEmpty ? [organ.Id] : [.. organ.Joins];
        var groups = parts.SelectMany(part => GroupsOf(charter.Charter[part], isWhole: parts.Count == 1)).ToList();
        // A draft may have missed a chooser. A scenario that was written by hand has all there are.
        if (groups.Exists(group => group.By.IsBody))
            yield return new SeatRow(id, [.. groups]);
        else if (scenario.Checks is null)
            yield return new OutsideRow(id, IsOutside: true);
        foreach (var row in parts.SelectMany(part => OverSeats(part, id, isWhole: parts.Count == 1)))
            yield return row;
    }

    private List<InfluenceEdge> Selection(OrganId seats, Hold hold) =>
        [.. charter.Graph.OrdinarySelectionOf(seats).Where(edge => edge.Hold == hold).DistinctBy(edge => edge.Holder)];

    private IEnumerable<SeatGroup> GroupsOf(Organ part, bool isWhole)
    {
        var choosers = Selection(part.Id, Hold.Fill);
        var consent = _powersOver[part.Id].FirstOrDefault(edge => edge.Hold == Hold.Confirm);
        var (amount, seats) =
            choosers.Count > 1 ? (SeatCountQualifier.Some, 0)
            : isWhole || part.Assumed.Contains("seats") ? (SeatCountQualifier.Rest, 0)
            : (SeatCountQualifier.Exactly, part.Seats);
        return choosers
            .Select(edge => new SeatGroup(Chooser(edge.Holder), amount, seats)
            {
                Source = Quote(edge.Provision),
                Consent = consent is null ? null : Chooser(consent.Holder),
                Verb = RuleOf(edge) switch
                {
                    Elects => "elect",
                    Appoints => "appoint",
                    _ => null,
                },
            })
            .DefaultIfEmpty(new(scenario.Checks is null ? SeatChooser.ByOffice : SeatChooser.Unknown, amount, seats));
    }

    private IEnumerable<Row> OverSeats(OrganId part, string body, bool isWhole)
    {
        ImmutableArray<string> scope = isWhole ? [] : [.. Selection(part, Hold.Fill).Select(edge => IdOf(edge.Holder))];
        return from edge in _powersOver[part].DistinctBy(edge => (edge.Holder, edge.Provision, edge.Hold))
            let decision = edge.Hold switch
            {
                Hold.List => RuleIds.Nominate,
                Hold.Remove => RuleIds.Remove,
                Hold.Fill when RuleOf(edge) is FillsVacancies => RuleIds.Vacancy,
                _ => null,
            }
            where decision is not null
            from row in Power(edge.Holder, RuleIds.On(decision, body), edge.Provision, IsAtWill(edge), scope)
            select row;
    }

    private IEnumerable<Row> OverMembers(OrganId members)
    {
        var admissions = charter
            .Norms<AdmissionNorm>()
            .Where(one => one.Norm.Members == members)
            .SelectMany(one => On(RuleIds.Admit, one.Norm.By, one.Name));
        var expulsions = _powersOver[members]
            .Where(edge => edge.Hold is Hold.Expel or Hold.Remove)
            .Where(edge => RuleOf(edge) is not Suspends)
            .SelectMany(edge => Expulsion(edge));
        var appeals = charter.Rules.SelectMany(one => one.Rule is HearsAppeals appeal ? On(RuleIds.Appeal, appeal.Body, one.Name) : []);
        return [.. admissions, .. expulsions, .. appeals];

        Row[] On(string decision, OrganId holder, string provision, bool isFree = true) =>
            Power(holder, RuleIds.On(decision, _ids[members]), provision, isFree, []);

        // Where nobody has read its conditions, it is no more known to be limited than to be free.
        IEnumerable<Row> Expulsion(InfluenceEdge edge) =>
            On(RuleIds.Expel, edge.Holder, edge.Provision, IsAtWill(edge))
                .Where(row => row is not FreeRow || !IsUnread || LeewayOf(RuleOf(edge)) == Leeway.ForCause);
    }

    // A power that mostly fails to decide is no link. Nor is one in a draft whose conditions nobody has read.
    private bool IsAtWill(InfluenceEdge power) => charter.Mean(power.Share) > 0.5 && LeewayOf(RuleOf(power)) == Leeway.Unknown && !IsUnread;

    private Row[] Power(OrganId holder, string decision, string provision, bool isFree, ImmutableArray<string> scope)
    {
        var (id, way) = (IdOf(holder), $"{decision} {provision} {string.Join(' ', scope)}");
        return
        [
            new PowerRow(new(id, decision)) { Way = way, Sources = [Quote(provision)] },
            new FreeRow(id, way, isFree),
            new ScopeRow(id, way, scope),
        ];
    }

    private Rule RuleOf(InfluenceEdge power) => charter.Graph.Index[power.Provision].Head;

    private Excerpt Quote(string provision)
    {
        var clause = charter.Graph.Index[provision].Clause;
        var number = clause.Origin.Number is [_, ..] printed ? printed : clause.Id.Text;
        return new(
            clause.Id.Text,
            $"clause {number}",
            scenario.Checks is not null && clause.Says is { } words ? words : charter.Said(provision).Text
        );
    }

    private SeatChooser Chooser(OrganId organ) => new(BodyIds.Committee, charter.Name(organ)) { Id = IdOf(organ) };

    private string IdOf(OrganId named)
    {
        var organ = charter.Charter[charter.Graph.WhoMeets(named)];
        var areMembers = AreMembers(organ) && !_ids.ContainsValue(BodyIds.Members);
        _ids.TryAdd(organ.Id, areMembers ? BodyIds.Members : $"body{organ.Id.Index}");
        return _ids[organ.Id];
    }

    /// <summary>What the words of a scenario say of the limits of a rule.</summary>
    public static Leeway LeewayOf(Rule rule) =>
        rule.TailOf<Cause>() is not null ? Leeway.ForCause
        : rule.Condition is null ? Leeway.Unknown
        : Leeway.Hedged;
}
