namespace Apparat.Sentences;

/// <summary>Who acts for an office-holder who is away.</summary>
internal sealed class DeputiesFrame()
    : RuleFrame("absence absent unable inability incapacity disability unavailable prevented away stand deputise deputize stead")
{
    private static readonly TokenPattern Acts = new([
        new(
            "deputy/performs-duties",
            "The Vice Chair performs the duties of the Chair when the Chair is away.",
            "( ^ | and|, ) ( perform|assume|exercise|discharge|have|fulfil|fulfill|carry|take .. duty|power|function|responsibility|role "
                + "| act|serve as|for|in | replace|represent | take over | be presiding | preside | chair )"
        ),
        new("deputy/stands-in", "The Vice Chair stands in for the Chair.", "stand in for | deputise|deputize"),
    ]);
    private static readonly TokenPattern Away = new([
        new(
            "deputy/absence-of",
            "In the absence of the Chair, the Vice Chair presides.",
            "absence|inability|incapacity|disability [..] of who=<body>"
        ),
        new(
            "deputy/is-absent",
            "The Vice Chair presides if the Chair is absent.",
            "who=<body> ( 's absence | be absent|unable|unavailable|prevented|incapacitated )"
        ),
        new(
            "deputy/in-place-of",
            "The Vice Chair deputises for the Chair.",
            "( duty|power|function|responsibility|stead|place of | for|replace|represent|assist|as ) who=<body>"
        ),
    ]);

    private static readonly TokenPattern Purpose = new(
        "deputy/chosen-to-act",
        "The Board elects a Vice Chair to act in the absence of the Chair.",
        "<body> to act|serve|preside .. ( absence of <body> | <body> 's absence )"
    );

    protected override void Read(ParsedStatement s)
    {
        if (
            !s.IsNegative
            && Purpose.Find(s.Main) is { } purpose
            && purpose.Words.Bodies() is [{ IsOffice: true } second, { IsOffice: true } first]
        )
            s.Say(new(RuleTemplate.StandsIn, second, first), purpose.Words);
        if (s.IsNegative || s.Actor is not { IsOffice: true } deputy || Acts.Find(s.Predicate) is not { } acts)
            return;
        if (Away.All(s.Clause).Select(m => m.Body("who")).FirstOrDefault(b => b is { IsOffice: true } && b != deputy) is not { } office)
            return;
        var occasion = s
            .Conditions.Where(c =>
                c.Has("absence", "absent", "unable", "unavailable", "prevented", "disability", "inability", "away") && !c.Has("not")
            )
            .SelectMany(c => c);
        s.Say(new(RuleTemplate.StandsIn, deputy, office), [.. acts.Words, .. occasion], sure: !s.Words.Has("together", "jointly"));
    }
}
