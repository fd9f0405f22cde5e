using System.Text;

namespace Apparat.Tests;

/// <summary>Invented by-laws for the tests of motions and steps. A bar in a text starts a new paragraph.</summary>
internal static class ChessClub
{
    private const string Start = """
        Constitution of the Alder Chess Club

        Article I. Members

        Section 1. Anybody who plays chess may be a member. The club keeps a list of members. Dues are paid in March.

        Article II. Board

        Section 1. The Board shall consist of five directors. A majority of the Board constitutes a quorum.

        Section 2. Directors shall be elected by the members for three-year terms. They are not paid.

        """;

    public const string AnnualMeeting = "Article III. Meetings|The members shall meet at an annual meeting.";
    public const string WithQuorum = AnnualMeeting + " Twenty percent of the members constitute a quorum.";
    public const string ByTwoThirds = "Article IV. Amendments|This constitution may be amended by two-thirds of the members present.";

    public const string AttachedByLaws =
        "By-Laws|1. Clocks. The club lends clocks. They are returned the same day. Lost clocks are paid for."
        + "|2. Rooms. The club rents a room. Keys stay with the Board. Guests sign the book."
        + "|3. Discipline. The Board may expel a member. It tells the member why.";
    public const string Plain = WithQuorum + "|" + ByTwoThirds;
    public const string BoardOnly = "# Rules|## 1. Board|1.1 The club has no members. The Board consists of five directors.|";
    public const string ShortNotice = "Notice of the annual meeting shall be sent to each member at least three days before it.";

    public static List<AdoptionStep> Steps(string rest, params string[] answers) =>
        [.. Point(ReviewOf(rest, answers), "TEN001:Board").Motion!.Steps];

    public static WeakPoint MissingQuorum(string rest) => Point(ReviewOf(rest, "members_quorum=silent="), "GAP004:Members");

    public static List<string> StepTexts(string rest, params string[] answers) =>
        [.. Point(ReviewOf(rest, answers), "TEN001:Board").Motion!.Steps.Select(step => step.Text)];

    // An answer is written as id=value=quotation. There are 120 members.
    public static ByLawReview ReviewOf(string rest, params string[] answers)
    {
        var cancel = TestContext.Current.CancellationToken;
        string[] plain =
        [
            "board_chosen_by=members=shall be elected by the members",
            "board_term=36=shall be elected by the members",
            "board_size=5=shall consist of five directors",
            "members_amend=2/3=may be amended by two-thirds",
            "members_quorum=20%=Twenty percent of the members",
            "members_remove=silent=",
            "board_amends=silent=",
            "appeal_to=silent=",
        ];
        var confirmed = SavedAnswers.None.Confirmed;
        foreach (var parts in plain.Concat(answers).Select(answer => answer.Split('=')))
            confirmed = confirmed.SetItem(parts[0], new(parts[1], parts[2].Length > 0 ? [parts[2]] : []));
        var text = $"{Start}\n{rest.Replace("|", "\n\n", StringComparison.Ordinal)}\n";
        var choices = new ImportChoices(new(2027, 1, 4))
        {
            Law = ImportChoices.NoLaw,
            Answers = new() { Confirmed = confirmed },
        };
        var document = Import.Read(Encoding.UTF8.GetBytes(text), "rules.txt", cancel: cancel);
        var draft = Import.Draft(document, choices with { Sizes = choices.Sizes.Add("Members", 120) }, cancel);
        return Review.AddTo(Lint.Run(new LintRequest("rules.txt", draft), cancel), cancel).Review!;
    }

    public static WeakPoint QuorumBeside(string meetings) =>
        Point(ReviewOf($"{meetings}|{ByTwoThirds}", "members_quorum=silent="), "GAP004:Members");

    public static DraftMotion Removal(string rest) => Point(ReviewOf(rest), "TEN001:Board").Motion!;

    public static ProcedureStep[] BoardSteps(string amending)
    {
        var draft = DraftOf(
            $"{BoardOnly}## 2. Amendments|{amending}",
            "has_members=no=The club has no members",
            "board_amends=yes=The Board may amend",
            "members_amend=silent="
        );
        return [.. Procedure.ToAmend(new(draft.Source, draft.Page)).Steps];
    }

    public static ImportedDocument Read(string text, string format = "md") =>
        Import.Read(Encoding.UTF8.GetBytes(text.Replace("|", "\n\n", StringComparison.Ordinal)), $"rules.{format}");

    // An answer is written as id=value=quotation.
    public static ScenarioDraft DraftOf(string text, params string[] answers)
    {
        var confirmed = SavedAnswers.None.Confirmed;
        foreach (var parts in answers.Select(answer => answer.Split('=')))
            confirmed = confirmed.SetItem(parts[0], new(parts[1], parts[2].Length > 0 ? [parts[2]] : []));
        return Import.Draft(
            Read(text),
            new(new(2027, 1, 4))
            {
                Law = ImportChoices.NoLaw,
                Answers = new() { Confirmed = confirmed },
            }
        );
    }

    public static ProcedureStep Step(string start, string rest, params string[] answers) =>
        Assert.Single(StepsToAmend(rest, answers), step => step.Text.StartsWith(start, StringComparison.Ordinal));

    public static ProcedureStep[] StepsToAmend(string rest, params string[] answers)
    {
        var draft = DraftOf(
            $"# Constitution|Article I. Board|The members elect a Board of five directors.|{rest}",
            ["members_amend=2/3=may be amended by two-thirds", "board_amends=silent=", .. answers]
        );
        return [.. Procedure.ToAmend(new(draft.Source, draft.Page)).Steps];
    }

    public static WeakPoint Point(ByLawReview review, string key) => Assert.Single(review.WeakPoints, p => p.Key == key);
}
