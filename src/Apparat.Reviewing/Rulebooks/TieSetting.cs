using Apparat.Reviewing.Asking;
using Apparat.Reviewing.Meetings;

namespace Apparat.Reviewing.Rulebooks;

/// <summary>What becomes of a tied motion.</summary>
internal sealed class TieSetting : MeetingSetting
{
    public const string Key = "tie";
    public const string Lost = "the motion is lost";

    private const string CastingVote = "a casting vote decides";

    private static readonly string[] Padding = "a the motion is chair president has second or vote decides".Split(' ');

    public override string Id => Key;

    public override string Title => "On a tie";

    public override string Examples => "\"lost\" or \"casting vote\"";

    public override string? Read(string typed) =>
        string.Join(' ', typed.ToLowerInvariant().Split([' ', '.'], StringSplitOptions.RemoveEmptyEntries).Except(Padding)) switch
        {
            "lost" or "fails" or "defeated" or "no casting" => Lost,
            "casting" => CastingVote,
            _ => null,
        };

    public override CountView Apply(SettingRule rule, MeetingForm form, CountView count)
    {
        var isLevel = form.Tally.Yes is { } yes && yes == form.Tally.No;
        if (rule.Value != Lost || !isLevel)
            return count;
        var cited = Excerpt.Cite(rule.View.Clauses);
        return (count.Verdict, form.CastingVote) switch
        {
            (CountVerdict.Carried or CountVerdict.Lost, not null) => Open(
                $"Your rules allow no casting vote{cited}. Count again without it."
            ),
            (CountVerdict.Carried, _) => Open($"The votes meet the majority, but a tied motion is lost{cited}. Check which rule holds."),
            _ => count,
        };

        CountView Open(string text) => new(CountVerdict.Open, text, count.Sums);
    }
}
