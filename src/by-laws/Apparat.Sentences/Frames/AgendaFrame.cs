namespace Apparat.Sentences;

/// <summary>Who decides what a meeting deals with.</summary>
internal sealed class AgendaFrame() : RuleFrame("agenda")
{
    private static readonly VerbFamily Set = new(
        "set|prepare|determine|establish|draw|fix|make|create|compile",
        "set|prepared|determined|established|drawn|fixed",
        "setting|preparing",
        "[up] [their] agenda"
    );
    private static readonly TokenPattern For = new(
        "agenda/of-a-meeting",
        "The Chair prepares the agenda for the general meeting.",
        "agenda of|for [and preside over|at] [general=general and] what=( WHO {AND [of|for] WHO} )"
    );

    protected override void Read(ParsedStatement s)
    {
        var named = For.Find(s.Main);
        KnownBody?[] meetings = named is null
            ? [s.NamedForum ?? s.Context.Forum]
            : [named.Has("general") ? s.Who.GeneralMeeting : null, .. named["what"].Bodies()];
        foreach (var act in Set.In(s).Where(a => a.Object.Length > 0))
        {
            foreach (var meeting in meetings.OfType<KnownBody>().Where(m => !m.IsOffice).Except(act.Agents))
                SayForAgents(s, act, by => new(RuleTemplate.SetsAgenda, by, meeting));
        }
    }
}
