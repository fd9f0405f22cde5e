namespace Apparat.Sentences;

/// <summary>Who can take a person's rights away for a time.</summary>
internal sealed class SuspensionFrame() : RuleFrame(Suspend.Cues)
{
    private static readonly VerbFamily Suspend = new(
        "suspend",
        "suspended",
        "suspension|suspending",
        "BODIES | membership | [voting|membership|<body>] right|privilege ... of <body>"
    );

    private static readonly TokenPattern FromActivities = new(
        "suspension/from-activities",
        "The Board may suspend a member from club events.",
        "from [all] [organisation] event|outing|trip|activity|premise|play|competition"
    );

    protected override void Read(ParsedStatement s)
    {
        foreach (var act in Suspend.In(s))
        {
            foreach (var target in act.Object.Has("membership") && s.Who.Membership is { } members ? [members] : act.Object.Bodies())
                SayForAgents(s, act, by => new(RuleTemplate.Suspends, by, target), sure: !FromActivities.IsIn(s.Main));
        }
    }
}
