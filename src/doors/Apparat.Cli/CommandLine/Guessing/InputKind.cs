namespace Apparat.Cli;

/// <summary>A kind of file or example, with the command that is for it.</summary>
internal sealed record InputKind(string Id, string Heading, string Command)
{
    public static readonly InputKind Question = new("question", "Scenarios with a question", "explain");
    public static readonly InputKind ByLaws = new("by_laws", "Invented by-laws", "lint");
    public static readonly InputKind Scenario = new("scenario", "Other scenarios", "lint");
    public static readonly InputKind Members = new("members", "Lists of members", "seats");
    public static readonly InputKind Votes = new("votes", "Real votes", "recount");
    public static readonly InputKind VotingGame = new("voting_game", "Weighted votes", "power");

    /// <summary>In the order in which examples are listed.</summary>
    public static readonly InputKind[] All = [Question, ByLaws, Members, Votes, Scenario, VotingGame];

    public bool IsScenario => this == Question || this == Scenario;
}
