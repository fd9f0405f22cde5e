namespace Apparat.Cli;

/// <summary>Asks what could turn one vote: its kind, its places, its rules, their exceptions and the end of a tie.</summary>
internal sealed class VoteInterview(MeetingByLaws byLaws, KeptMeeting kept, int number, int vote = 0)
{
    /// <summary>Leaves a tie as it is, so that the next figures are a further ballot.</summary>
    private const string AnotherBallot = "another ballot";

    private VoteCheck Check => kept.Check(number, vote);

    private Keyboard Keyboard => byLaws.Keyboard;

    /// <summary>The ways to end a tie, as they are typed.</summary>
    public static string[] EndsOfTie(VoteCheck check) =>
        check.Vote.HasAllTotals
            ? [.. check.Level.Select(name => $"{name} by lot"), .. check.Level.Select(name => $"{name} by casting vote"), "tied"]
            : ["casting vote for", "casting vote against", "no casting vote"];

    public void Settle()
    {
        if (!Keyboard.CanAsk || Check.Vote.IsWithoutVote)
            return;
        if (Check.LacksPlaces && Keyboard.Read("   How many places were to be filled: ") is [_, ..] places)
            Set(new() { ["places"] = places });
        AskForKind();
        AskForRules();
        if (Check.LacksBallots && Keyboard.Read("   How many valid ballots: ") is [_, ..] ballots)
        {
            Set(new() { ["ballots"] = ballots });
            AskForRules();
        }
        AskForEndOfTie();
    }

    private void Set(Dictionary<string, string> fields) => kept.Apply(new MeetingEdit(MeetingAction.Change, number, fields, Vote: vote));

    private void AskForKind()
    {
        var check = Check;
        if (check.RivalDecisions is [])
            return;
        const string Question = "Which kind of motion is it? That decides what it needed.";
        if (Keyboard.Choose(Question, [check.View.Chosen!.Rule, .. check.RivalDecisions], RuleWording.LabelOf) is { } chosen)
            Set(new() { ["decision"] = chosen.Id });
    }

    private void AskForRules()
    {
        var check = Check;
        var answers = byLaws.Settle(check.Form with { Motion = kept.Record[number].Title }, kept.Record.RulesOfTheDay).Exceptions ?? [];
        if (answers.Length > check.Vote.Exceptions.Length)
            Set(MeetingFields.Counted.Of(new() { Exceptions = answers }));
    }

    private void AskForEndOfTie()
    {
        if (
            Check is { HasOpenTie: true } tie
            && Keyboard.Choose($"How did the tie end? {tie.View.OnTies}", [.. EndsOfTie(tie), AnotherBallot], end => end) is { } chosen
        )
            kept.Apply(
                chosen == AnotherBallot
                    ? new MeetingEdit(MeetingAction.AddBallot, number)
                    : new MeetingEdit(MeetingAction.Set, number, Text: chosen, Vote: vote)
            );
    }
}
