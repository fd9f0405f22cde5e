namespace Apparat.Tests;

/// <summary>An annual meeting under a <see cref="TypedRulebook"/>, to which 20 of 50 members come.</summary>
internal static class SmallMeeting
{
    public static readonly MeetingTally Room = new() { Members = 50, Present = 20 };

    public static readonly Excerpt Ninth = new("9", "clause 9", "As follows.");

    public static MeetingForm Form(MeetingTally tally) => new(MeetingKind.Annual, tally, [], Decision: RuleIds.Ordinary);

    public static MeetingForm Vote(int? yes, int? no, int? present = 20) => Form(Room with { Present = present, Yes = yes, No = no });

    public static MeetingForm Election(int ada, int bo) => Form(Room with { Candidates = [new("Ada", ada), new("Bo", bo)] });

    public static RuleRow Rule(string row) => (RuleRow)TypedRulebook.Read(row).Value! with { Sources = [Ninth] };

    public static ResolvedMeetingRules Rules(string rows) => TypedRulebook.Of(rows).Meeting(BodyIds.Members, MeetingKind.Annual);

    /// <summary>Clause 1 sets a quorum of 20, and clause 2 this majority.</summary>
    public static CountView Count(string majority, MeetingForm form) => Plan($"quorum=20|ordinary={majority}", form).Count!;

    /// <summary>The same with 10 votes for a majority, and then this row.</summary>
    public static CountView Count(RuleRow row, MeetingForm form) => Plan(Rules("quorum=20|ordinary=10 votes").With(row), form).Count!;

    public static MeetingView Plan(string rows, MeetingForm form) => Plan(Rules(rows), form);

    public static MeetingView Plan(ResolvedMeetingRules rules, MeetingForm form) => new MeetingPlanner(rules, form).WorkOut();
}
