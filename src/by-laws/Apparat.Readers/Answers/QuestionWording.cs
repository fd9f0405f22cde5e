namespace Apparat.Readers;

internal static class QuestionWording
{
    /// <summary>The question with the document's names.</summary>
    public static string TextWith(this RuleQuestion question, RoleNames names) =>
        string.Join(
            "the ",
            question
                .Text.Split("the ")
                .Select(
                    (part, index) =>
                        index > 0 && Array.Find(AnswerRoles.Named, role => part.StartsWith(role, StringComparison.Ordinal)) is { } role
                            ? Organ.WithArticle(names.Of(role))["the ".Length..] + part[role.Length..]
                            : part
                )
        );
}
