using Apparat.Agendas;

namespace Apparat.Cli.Meetings;

/// <summary>Asks what must be known before one result is recorded: its kind, its rules, their exceptions and the end of a tie.</summary>
internal sealed class VoteInterview(MeetingByLaws byLaws, KeptMeeting kept, int number)
{
    /// <summary>The ways to end a tie, as they are typed.</summary>
    public static string[] EndsOfTie(AgendaItem item, ItemCount count) =>
        item.IsElection
            ? [.. count.Level.Select(name => $"{name} by lot"), .. count.Level.Select(name => $"{name} by casting vote"), "tied"]
            : ["casting vote for", "casting vote against", "no casting vote"];

    public void Settle()
    {
        if (!byLaws.Keyboard.CanAsk || kept.Count(number).View.Count is null)
            return;
        if (kept.Count(number) is var first && first.RivalDecisions() is [_, ..] rivals)
            kept.Set(
                number,
                "decision",
                byLaws
                    .Keyboard.Choose(
                        "Which kind of motion is it? That decides the result.",
                        [first.View.Chosen!.Rule, .. rivals],
                        rule => rule.Title
                    )
                    ?.Id
                    ?? ""
            );
        AskForRules();
        if (kept.Count(number).LacksBallots && byLaws.Keyboard.Read("   How many valid ballots: ") is [_, ..] ballots)
        {
            kept.Set(number, "ballots", ballots);
            AskForRules();
        }
        AskForEndOfTie();
    }

    private void AskForRules()
    {
        var answers = byLaws.Settle(kept.Count(number).Form).Exceptions ?? [];
        kept.Apply(new MeetingEdit(MeetingAction.Set, number, MeetingFields.Vote.Of(new() { Exceptions = answers })));
    }

    private void AskForEndOfTie()
    {
        if (
            kept.Count(number) is { HasOpenTie: true } tie
            && byLaws.Keyboard.Choose($"How did the tie end? {tie.View.OnTies}", EndsOfTie(kept.Record[number], tie), end => end)
                is { } chosen
        )
            kept.Apply(new MeetingEdit(MeetingAction.Set, number, Text: chosen));
    }
}
