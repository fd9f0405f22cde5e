namespace Apparat.Sentences;

/// <summary>Who can end the organisation.</summary>
internal sealed class DissolutionFrame() : RuleFrame(Dissolve.Cues)
{
    private static readonly VerbFamily Dissolve = new("dissolve|wind", "dissolved|wound", "dissolution|dissolving", "[up] organisation");

    protected override void Read(ParsedStatement s)
    {
        foreach (var act in Dissolve.In(s))
        {
            if (act.Agents.Length > 0)
                SayForAgents(s, act, by => new(RuleTemplate.Dissolves, by));
            else if (s.How.SaysVote && s.Who.GeneralMeeting is { } members)
                s.Say(
                    new(RuleTemplate.Dissolves, members),
                    act.Words,
                    sure: (s.Who.Governing is null || s.Context.Forum == members) && s.Main.Count(t => t.Symbol == Token.Share) < 2
                );
        }
    }
}
