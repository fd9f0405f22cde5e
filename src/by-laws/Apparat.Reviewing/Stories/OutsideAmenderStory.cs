using Apparat.Model;
using Apparat.Vocabulary;

namespace Apparat.Reviewing.Stories;

/// <summary>The story of a rulebook in which a body that nobody inside chooses can amend alone. The linter has no finding for it.</summary>
internal static class OutsideAmenderStory
{
    public static IEnumerable<(string Rule, Concern Concern)> Of(ReviewContext rules, OrganId board)
    {
        if (!rules.IsFromRows)
            yield break;
        foreach (var (name, rule, norm) in rules.Charter.Norms<AmendmentNorm>())
        {
            if (
                norm.By is not { } body
                || body == board
                || rules.AreMembers(body)
                || rules.Elections(body).Any()
                || rule.TailOf<Consent>() is not null
            )
                continue;
            yield return (
                "CAP007",
                new(body, Severity.Warning, $"{rules.The(body)} alone can rewrite these rules")
                {
                    Steps =
                    [
                        rules.Step(
                            $"Anyone who controls {rules.The(body)} can change how {rules.The(board)} is chosen, and so take control of it.",
                            body,
                            board
                        ),
                    ],
                    Causes = [name],
                    Question = "Does a change take effect without anybody else's vote?",
                    Advice = $"Let a change take effect only after approval by {rules.The(rules.Members ?? board)}.",
                }
            );
        }
    }
}
