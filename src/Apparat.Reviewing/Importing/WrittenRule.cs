using Apparat.Model;
using Apparat.Reviewing;
using Apparat.Reviewing.Asking;
using Apparat.Reviewing.Page;
using Apparat.Vocabulary;
using Apparat.Vocabulary.Tails;

namespace Apparat.Importing;

/// <summary>A rule of a scenario with the rows that it says, and the sentence under which it stands.</summary>
internal sealed record WrittenRule(Rule Rule, Excerpt? Sentence, ImmutableArray<Row> Rows)
{
    /// <summary>Whether another wording has room for its majority. Serving at somebody's pleasure has none.</summary>
    public bool Fits(Rule wording) => wording is not ServesAtPleasure || Rule.TailOf<Threshold>() is null;

    /// <summary>Its figures in a rule that says more, as one that elects the board and the treasurer by secret ballot does.</summary>
    public Rule InWordsOf(Rule wording)
    {
        var rule = (wording, Rule) switch
        {
            (Quorum own, Quorum { Least.Quantity: var least }) when own.Least.Quantity != least => own with
            {
                Least = own.Least with { Quantity = least },
            },
            (Requisitions own, Requisitions { Who.Quantity: var least }) when own.Who.Quantity != least => own with
            {
                Who = own.Who with { Quantity = least },
            },
            (AdjournedQuorum own, AdjournedQuorum { Least: var least }) when own.Least?.Quantity != least?.Quantity => own with
            {
                Least = least,
            },
            (TermLimit, _) => Rule,
            (Amends or Dismisses or Recalls, _)
                when Rows[0].Id is RuleIds.Amend or RuleIds.Remove
                    && Rule.TailOf<Threshold>() is null
                    && wording.TailOf<Threshold>() is { } other => wording with
            {
                Tails = wording.Tails.Remove(other),
            },
            _ => wording,
        };
        if (rule.TailOf<Cause>() is { } cause && Rows.Any(row => row is FreeRow { IsFree: true }))
            rule = rule with { Tails = rule.Tails.Remove(cause) };
        if (rule.TailOf<OwnQuorum>() is { } quorum && Rule.TailOf<OwnQuorum>() is null)
            rule = rule with { Tails = rule.Tails.Remove(quorum) };
        Tail[] tails = [.. Rule.Tails.Where(tail => IsLacking(tail, rule))];
        return tails is [] ? rule : ProposedFix.With(rule, tails);
    }

    /// <summary>A law may define a special resolution, so the sentence of the scenario keeps that term.</summary>
    public string Spell(string sentence) =>
        Rows.Any(row => row is RuleRow { ShortAnswer: DecisionTails.Special })
            ? sentence.Replace("by three quarters", "by special resolution", StringComparison.Ordinal)
            : sentence;

    private bool IsLacking(Tail tail, Rule rule) =>
        tail switch
        {
            Cause => false,
            Threshold when ScenarioToPage.MajorityOf(rule) == ScenarioToPage.MajorityOf(Rule) => false,
            _ => !rule.Tails.Contains(tail) && (tail is Proviso || rule.GetType() == Rule.GetType() || DecisionTails.Takes(rule, tail)),
        };
}
