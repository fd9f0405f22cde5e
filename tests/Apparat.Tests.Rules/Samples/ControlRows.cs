namespace Apparat.Tests;

/// <summary>Typed rows on who controls a board, and what Apparat makes of them.</summary>
internal static class ControlRows
{
    public const string Elected = "board size=9|board seats=9 by the members|board term=3 years|board retire=3";
    public const string FiveElected = "board seats=5 by the members";
    public const string Yearly = $"{FiveElected}|board term=1 year";
    public const string ExOfficioBoard = "board seats=5 ex officio";
    public const string Staggered = "board seats=9 by members|board retire=3";
    public const string MembersCall = "call-by=members|request=10|call-within=42 days";
    public const string MembersRemove = "remove-by=members|remove-free=yes";
    public const string Recall = "call-by=members|request=10|remove-by=members|remove-free=yes";
    public const string BoardRefills = "vacancy-by=board|board vacancy-free=yes";
    public const string MembersAmend = "amend-by=members|amend-free=yes";
    public const string BoardAmends = "amend-by=board|board amend-free=yes";
    public const string ChairAmends = "amend-by=chair|chair amend-free=yes";
    public const string AnyoneJoins = "admit-by=automatic|automatic admit-free=yes";

    /// <summary>What a model's reading leaves out is silence, so nothing is asked.</summary>
    public static Rulebook Complete(string rows) => TypedRulebook.Of(rows) with { IsReadByModel = true, IsComplete = true };

    public static Organisation Organise(string rows, ControlFacts? facts = null) =>
        new(TypedRulebook.Of(rows), facts ?? new(), TestContext.Current.CancellationToken);

    public static ControlStudy Study(Rulebook book, ControlFacts? facts = null) =>
        new(book, facts ?? new(), TestContext.Current.CancellationToken);

    public static ControlAnswer Answer(Rulebook book) => Study(book).Answer(_ => []);

    public static ControlAnswer Unasked(string rows, ControlFacts? facts = null) => Study(Complete(rows), facts).Answer(_ => []);

    public static Excerpt Clause(int number) => new($"{number}", $"clause {number}", "");

    /// <summary>Changes every row, those of meetings too.</summary>
    public static Rulebook Change(Rulebook book, Func<Row, Row> change) =>
        book with
        {
            Rows = [.. book.Rows.Select(change)],
            Meetings = [.. book.Meetings.Select(meeting => meeting with { Rows = [.. meeting.Rows.Select(row => (RuleRow)change(row))] })],
        };
}
