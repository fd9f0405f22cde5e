using Apparat.Linting;
using Apparat.Model;
using Apparat.Reviewing.Law;
using Apparat.Vocabulary;

namespace Apparat.Reviewing.Stories;

/// <summary>The story of a clause that gives way to the law.</summary>
internal static class LawConflictStory
{
    public static Concern? Of(ReviewContext rules, Finding finding)
    {
        var (own, _, law, body, difference, section) = rules.Charter.Conflicts.First(c => c.Provision == finding.Evidence[0].Name);
        var (required, rest) = (rules.Rule(law), rules.Rule(own));
        var words = rules.ReadBack(required);
        return new(body, Severity.Warning, $"{rules.Cite(own)} conflicts with {section}")
        {
            Subject = law,
            Steps =
            [
                rules.Step($"The clause {difference}.", body, body),
                rules.Step("The law prevails, and this review follows it. People who read only the clause are misled.", body, body),
            ],
            Causes = [own, law],
            RestsOn = QuotationPurpose.Figure,
            Advice = "Change the clause to match the law, if that law applies to you and is still in force.",
            Counts = required is Requisitions or Quorum || rules.Scenario.Law!.BySize.Contains(rules.Clause(law).Id) ? [body] : [],
            Fix =
                rest is BindingLawApplier.Overridden
                    ? new(words, (own, required)) { IsWhole = true }
                    : new(words, (own, rest), (null, required)),
        };
    }
}
