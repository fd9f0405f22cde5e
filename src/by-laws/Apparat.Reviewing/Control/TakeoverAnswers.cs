namespace Apparat.Reviewing;

/// <summary>Answers a member's question on a takeover with the routes to control.</summary>
internal static class TakeoverAnswers
{
    private const int MostClauses = 3;

    /// <summary>Null for any other question, such as who takes over as chair, or who controls the funds.</summary>
    public static RuleAnswer? To(string question, DocumentRules document, CancellationToken cancel)
    {
        if (
            !IsOnTakeover(
                WordsOf(question),
                [.. WordsOf($"{document.Page.Names.Board} {document.Page.Title}"), "board", "club", "organisation", "organization"]
            )
        )
            return null;
        if (ControlBrief.Of(DocumentControl.Study(document, cancel)) is not { } control)
            return new(
                "To count that, Apparat needs some answers first. Give them with \"apparat control --routes\", or under \"Who can take control\" on the site."
            );
        ImmutableArray<Excerpt> clauses =
        [
            .. control.Answer.Routes.SelectMany(route => route.Steps).SelectMany(step => step.Clauses).Distinct().Take(MostClauses),
        ];
        return new(string.Join(' ', control.Text))
        {
            Understood = "Who can take control, and how soon?",
            Clauses = clauses,
            Deciding = clauses.Length,
            Caveats = [control.Answer.Basis],
        };
    }

    private static string[] WordsOf(string text) =>
        [
            .. text.ToLowerInvariant()
                .Split([' ', '?', '.', ','], StringSplitOptions.RemoveEmptyEntries)
                .Where(word => word is not ("the" or "of" or "our" or "this")),
        ];

    private static bool IsOnTakeover(string[] words, string[] organisation) =>
        Enumerable
            .Range(0, words.Length)
            .Any(at =>
                words[at..] switch
                {
                    ["takeover", ..] or ["take" or "gain" or "keep" or "win" or "seize", "control"] => true,
                    ["take", "over", var what, ..] => organisation.Contains(what),
                    ["control", var what, ..] => organisation.Contains(what)
                        && at > 0
                        && words[at - 1] is "take" or "gain" or "keep" or "win" or "seize",
                    _ => false,
                }
            );
}
