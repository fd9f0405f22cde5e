using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>A rule of a scenario with the rows that it says, and the sentence under which it stands.</summary>
internal sealed record WrittenRule(Rule Rule, Excerpt? Sentence, ImmutableArray<Row> Rows)
{
    /// <summary>Whether its rows decide this kind of condition. A secret ballot, for one, has no row.</summary>
    public bool Settles(Tail tail) =>
        Rule.Tails.Any(own => own.GetType() == tail.GetType())
        || tail switch
        {
            OwnQuorum => true,
            Threshold => Rows[0].Id is RuleIds.Amend or RuleIds.Remove,
            Cause or Proviso => Rows.Any(row => row is FreeRow { IsFree: true }),
            _ => false,
        };

    /// <summary>Whether another rule on the same power has all of its figures and conditions, and none that its rows deny.</summary>
    public bool IsPartOf(Rule other) =>
        Equals(FigureOf(Rule), FigureOf(other))
        && other
            .Tails.Where(Settles)
            .Select(tail => Meaning(other, tail))
            .ToHashSet()
            .SetEquals(Rule.Tails.Select(tail => Meaning(Rule, tail)));

    /// <summary>Whether a rule in other words gives the same body the same power. Of several targets, only the one in question counts.</summary>
    public bool GivesSamePower(Rule other, OrganId about, ScenarioToPage roles)
    {
        var targets = TargetsOf(other, roles);
        var asked = targets.Contains(roles.IdOf(about)) && other is not Expels ? [roles.IdOf(about)] : targets;
        return DeedOf(Rule) == DeedOf(other)
            && HolderOf(Rule, about, roles) == HolderOf(other, about, roles)
            && (asked is [] || asked.Intersect(TargetsOf(Rule, roles)).Any());
    }

    /// <summary>A law may define a special resolution, so the sentence of the scenario keeps that term.</summary>
    public string Spell(string sentence) =>
        Rows.Any(row => row is RuleRow { ShortAnswer: DecisionTails.Special })
            ? sentence.Replace("by three quarters", "by special resolution", StringComparison.Ordinal)
            : sentence;

    private static Type DeedOf(Rule rule) =>
        rule switch
        {
            SelectionRule { OnlyVacancies: false } => typeof(Elects),
            Expels or Recalls or ServesAtPleasure or ChoosersRemove => typeof(Dismisses),
            _ => rule.GetType(),
        };

    private static string? HolderOf(Rule rule, OrganId about, ScenarioToPage roles)
    {
        var holder = rule switch
        {
            Quorum quorum => quorum.Body,
            AdjournedQuorum quorum => quorum.Body,
            Requisitions request => request.Who.Of,
            Proxy proxy => proxy.Members,
            Nominates nomination => nomination.Maker,
            _ => roles.ActorOf(rule, about),
        };
        return holder is { } body ? roles.IdOf(body) : null;
    }

    private static List<string> TargetsOf(Rule rule, ScenarioToPage roles) =>
        [
            .. (
                rule switch
                {
                    SelectionRule choice => choice.Fills,
                    Nominates nomination => [nomination.Target],
                    _ => ScenarioToPage.TargetsOf(rule),
                }
            ).Select(roles.IdOf),
        ];

    private static object? FigureOf(Rule rule) =>
        rule switch
        {
            Quorum quorum => quorum.Least.Quantity,
            AdjournedQuorum quorum => quorum.Least?.Quantity,
            Requisitions request => request.Who.Quantity,
            TermLimit limit => limit with { Tails = [] },
            HearsAppeals appeal => appeal.Against,
            WaitingPeriod waiting => waiting.Wait.InMonths(),
            _ => null,
        };

    // One majority has several spellings.
    private static object Meaning(Rule rule, Tail tail) => tail is Threshold ? ScenarioToPage.MajorityOf(rule) : tail;
}
