namespace Apparat.ByLaws;

/// <summary>How a visitor gives an answer that was not offered.</summary>
/// <param name="Options">The answers to pick from.</param>
/// <param name="Figure">The label of a field for a number or a share; empty if the question takes none.</param>
internal sealed record AnswerForm(OptionView[] Options, string Figure = "")
{
    public static AnswerForm Of(RuleQuestion question, RoleNames names) =>
        question.Kind switch
        {
            AnswerKind.YesNo => new([new("yes", "Yes"), new("no", "No")]),
            AnswerKind.Who => new([
                .. CanonicalAnswer.Roles.Select(role => new OptionView(role, NameOf(role, names), Joins: true)),
                .. Own(question),
            ]),
            AnswerKind.Vote => new(
                [
                    new("majority", "By a majority"),
                    new("all", "By a unanimous vote or consensus"),
                    new("special", "By a special majority that the rules do not define"),
                    new("yes", "Yes, but no majority is stated"),
                ],
                "A share, such as 2/3 or “60% of those present”"
            ),
            AnswerKind.Amount => new(
                [new("majority", "A majority"), new("all", "All of them"), new("any", "Any number")],
                "A number or a share, such as 8, 1/3 or “10% or 20, whichever is fewer”"
            ),
            AnswerKind.Days => new([], "The number of days"),
            AnswerKind.Months => new(Own(question), "The number of months"),
            _ => new([], "A number or a range, such as 7 or 3-9. For at least three, write 3-; for at most nine, -9"),
        };

    private static string NameOf(string role, RoleNames names) =>
        role switch
        {
            _ when AnswerRoles.Named.Contains(role) => names.Of(role),
            AnswerRoles.Officer => "Another officer",
            AnswerRoles.Committee => "Another body of the organisation",
            _ => "Somebody outside the organisation",
        };

    private static OptionView[] Own(RuleQuestion question) =>
        question.OwnWord switch
        {
            null => [],
            AnswerRoles.Deputy => [new(AnswerRoles.Deputy, "The deputy takes over")],
            var word =>
            [
                new(word, question.Kind == AnswerKind.Months ? "It has no fixed end" : "Nobody: anyone who qualifies is a member"),
            ],
        };
}

/// <summary>An answer to pick. Those that join can be picked together.</summary>
internal sealed record OptionView(string Answer, string Label, bool Joins = false);
