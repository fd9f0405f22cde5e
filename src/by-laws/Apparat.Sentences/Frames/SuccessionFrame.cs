namespace Apparat.Sentences;

/// <summary>One office passes to the holder of another without a vote: "The Chair-Elect becomes Chair".</summary>
internal sealed class SuccessionFrame() : RuleFrame("succeed become assume take serve")
{
    private static readonly TokenPattern Becomes = new(
        "succession/becomes",
        "If the Chair resigns, the Vice Chair becomes Chair.",
        "( ^ | and ) ( succeed [to] | become | assume | take over [as] | serves=serve as ) "
            + "( [office|position|role of] office=<body> &EDGE | presidency | [that] office|it $ )"
    );

    protected override void Read(ParsedStatement s)
    {
        if (s.IsNegative || s.Actor is not { IsOffice: true } heir || Becomes.Find(s.Predicate) is not { } match)
            return;
        if (
            (match.Body("office") ?? s.Words.Bodies().FirstOrDefault(b => b != heir)) is not { IsOffice: true } office
            || office == heir
            || s.Words.Has("absence", "absent")
        )
            return;
        var atEnd = s.Conditions.Where(c => c.Has("term") && c.Has("end", "expire")).SelectMany(c => c);
        var inVacancy = s.Words.Has("vacancy", "vacant", "resign", "resignation", "death", "removal", "unable", "interim");
        if (match.Has("serves") && !s.Words.Has("vacancy", "vacant"))
            return;
        s.Say(
            new(RuleTemplate.Succeeds, heir, office, inVacancy ? "in a vacancy" : ""),
            inVacancy && !s.Words.Has("unless", "except", "until", "interim") ? s.Words : match.Words.Concat(atEnd)
        );
    }
}
