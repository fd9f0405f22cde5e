using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>A weak point as a fix sees it: its body, the rule that causes it, and who decides under that rule.</summary>
internal sealed class FixContext(ReviewContext rules, Point point)
{
    public static readonly Threshold TwoThirds = new(Threshold.Kind.TwoThirds);
    public ReviewContext Rules => rules;

    /// <summary>The lint rule whose fix applies.</summary>
    public string LintRule => PointTable.HeadOf(point.Rule);

    public Finding Finding => point.Finding;

    public PointKind Kind => point.Kind;

    public ImmutableArray<string> Provisions => point.Provisions;

    public OrganId Body => point.Body;

    /// <summary>The body as a sentence names it.</summary>
    public string The => rules.The(Body);

    /// <summary>The name of the provision that causes the point.</summary>
    public string Cause => point.Provisions[0];

    public Rule Rule => rules.Rule(Cause);

    public OrganId Holder => Rule.Decider ?? Body;

    public OrganId Voters =>
        rules.Elections(Body).OrderBy(election => (election.From == election.To, election.Holder == Body)).First().Holder;

    public HigherMajority? Higher => HigherMajority.Than(Rule.By(Holder).Majority, rules.SureSize(Holder));

    public static string VerbOf(Rule rule) =>
        rule switch
        {
            Suspends => "suspend",
            Expels => "expel",
            _ => "remove",
        };

    /// <summary>The fix that adds a condition to the rule.</summary>
    public ProposedFix With(string words, Tail tail) => new(words, (Cause, DecisionTails.With(Rule, tail)));

    /// <summary>A number or a share of those who meet as the body.</summary>
    public Portion Of(Quantity amount) => new(amount, rules.Charter.Graph.WhoMeets(Body));
}
