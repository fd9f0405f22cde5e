using Apparat.ByLaws.Questions;
using Apparat.Linting.Reviews;
using Apparat.Rulebooks.Chains;

namespace Apparat.Reviewing;

/// <summary>Brings the points on a document into line with the chain and the fix that open its review.</summary>
internal sealed class ChainAgreement(ReviewContext rules)
{
    private const string Effect = "Those seats can go to allies, without an open election.";

    /// <summary>Null for a point that the chain disproves.</summary>
    /// <param name="reading">The reading of the document that the point follows from.</param>
    /// <param name="told">The point.</param>
    public ConcernWithEvidence? Of(ReviewContext reading, ConcernWithEvidence told)
    {
        if (told.Concern.IsCommon || !rules.IsDocument || rules.Chain is not { } chain)
            return told;
        var (rule, concern) = (told.Findings[0].Rule.Id, told.Concern);
        var clauses = QuotationPicker.For(reading, concern, concern.Causes).ToList();
        var saysBoardChoosesItself = rule == "CAP001" && concern.Subject is null && reading.Doubts.IsBoard(reading.Whole(concern.Body));
        if (saysBoardChoosesItself && NamesOtherChooser(chain, clauses))
        {
            if (!chain.IsWarning)
                return null;
            concern = AsTheChainSays(concern, chain);
        }
        return told with { Concern = concern with { Advice = rules.TestedFix.For(rule, clauses)?.Sentence ?? concern.Advice } };
    }

    /// <summary>The same for the point of a language model, whose words stay.</summary>
    public ReviewPoint Of(ReviewPoint point) => point with { Fix = rules.TestedFix.For("", point.Clauses)?.Sentence ?? point.Fix };

    private Concern AsTheChainSays(Concern concern, ChainAnswer chain) =>
        concern with
        {
            Title = rules.TestedFix.TitleOfChain(),
            Effect = Effect,
            Steps = [new(Effect, chain.Links[0].From, chain.Bodies[0])],
        };

    // A chain that is open, or that ends at the members, may have missed the sentence of the point.
    private bool NamesOtherChooser(ChainAnswer chain, List<QuotedClause> clauses)
    {
        if (chain.Ends == ChainEnd.Unknown && rules.Doubts.Answer(RuleQuestion.BoardChosenBy) == BodyIds.Board)
            return false;
        var choosers = chain.Links.Where(link => link.To == chain.Bodies[0]).Select(link => link.From).ToList();
        var hasReadIt = chain.Ends is ChainEnd.Circle or ChainEnd.Appointer || clauses.Take(1).Any(rules.TestedFix.IsOnChain);
        return hasReadIt && choosers is not [] && !choosers.Contains(chain.Bodies[0]);
    }
}
