using static Apparat.Sentences.RuleQuestion;

namespace Apparat.Training.Scoring;

/// <summary>Compares the points of a review with the four grave weak points that the labels of the page can settle.</summary>
internal static class PointMeasures
{
    public static readonly string[] Names = ["shown", "false", "certain", "certain_false"];

    /// <summary>The draft is null if the document could not be read.</summary>
    public static IEnumerable<Outcome> Judge(ScenarioDraft? draft, IEnumerable<LabelRow> rows)
    {
        var points = draft is null || !rows.Any() ? [] : Review.AddTo(Lint.Run(new LintRequest("by-laws", draft))).Review!.Top;
        foreach (var point in points)
            yield return new("certain", point.IsCertain);
        foreach (var (rule, isThere, _) in Settle(rows).Where(weak => weak.IsThere || weak.IsAbsent))
        {
            var shown = points.FirstOrDefault(point => point.Rule == rule);
            if (isThere)
                yield return new("shown", shown is not null);
            if (shown is not null)
                yield return new("false", !isThere);
            if (shown is { IsCertain: true })
                yield return new("certain_false", !isThere);
        }
    }

    // A label may accept several answers. It settles a weak point only if all of them agree on it.
    private static (string Rule, bool IsThere, bool IsAbsent)[] Settle(IEnumerable<LabelRow> rows)
    {
        var isElected = Is(HasMembers, "yes") && Is(BoardChosenBy, "members");
        var onlyMembersAmend = Is(BoardAmends, "silent");
        return
        [
            ("CAP001", Is(BoardChosenBy, "board"), isElected && IsNot(AdmittedBy, "members")),
            ("CAP003", isElected && Is(ExpelledBy, "board") && Is(AppealTo, "silent"), isElected && Is(ExpelledBy, "silent", "members")),
            ("CAP007", Is(HasMembers, "yes") && IsNot(BoardAmends, "silent"), onlyMembersAmend && IsNot(MembersAmend, "silent")),
            (
                "CAP012",
                isElected && onlyMembersAmend && Is(MembersAmend, "majority"),
                onlyMembersAmend && Is(MembersAmend, "2/3", "3/4", "75%", "all")
            ),
        ];

        bool Is(RuleQuestion question, params string[] answers) => Accepted(question).All(answers.Contains);

        bool IsNot(RuleQuestion question, string word) =>
            Accepted(question).All(answer => answer != "unclear" && !answer.Contains(word, StringComparison.Ordinal));

        string[] Accepted(RuleQuestion question) =>
            (rows.FirstOrDefault(row => row.Id == question.Id)?.Answer ?? "unclear").Split('|', StringSplitOptions.TrimEntries);
    }
}
