using Apparat.Reviewing.Asking;
using Apparat.Reviewing.Meetings;

namespace Apparat.Reviewing.Rulebooks;

/// <summary>What becomes of a tied motion.</summary>
internal sealed class TieSetting : MeetingSetting
{
    public const string Key = "tie";
    public const string Lost = "the motion is lost";

    private const string CastingVote = "a casting vote decides";

    public override string Id => Key;

    public override string Title => "On a tie";

    public override string Examples => "\"lost\" or \"casting vote\"";

    public override string? Read(string typed) =>
        typed.Trim().TrimEnd('.').ToLowerInvariant() switch
        {
            "lost" or "fails" or "no casting vote" or Lost => Lost,
            "casting" or "casting vote" or "a casting vote" or CastingVote => CastingVote,
            _ => null,
        };

    public override CountView Apply(SettingRule rule, MeetingForm form, CountView count)
    {
        var isTieBroken = form is { CastingVote: not null, Tally.Yes: { } yes } && yes == form.Tally.No;
        return rule.Value == Lost && isTieBroken && count.Verdict == CountVerdict.Carried
            ? new(CountVerdict.Open, $"Your rules allow no casting vote{Excerpt.Cite(rule.View.Clauses)}. Count again without it.", [])
            : count;
    }
}
