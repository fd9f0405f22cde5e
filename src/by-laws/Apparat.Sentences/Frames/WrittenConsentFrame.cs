namespace Apparat.Sentences;

/// <summary>Decisions made in writing, without a meeting.</summary>
internal sealed class WrittenConsentFrame() : RuleFrame("written writing")
{
    private static readonly TokenPattern NoMeeting = new([
        new(
            "written-consent/without-meeting",
            "The Board may act without a meeting if all directors agree in writing.",
            "without [holding] <meeting> | in absence|lieu of <meeting>"
        ),
        new(
            "written-consent/written-resolution",
            "A written resolution signed by all directors is valid.",
            "^ ( resolution in writing | written resolution ) [,] signed|agreed|approved"
        ),
        new(
            "written-consent/by-consent",
            "The Board may act by written consent of all directors.",
            "by [unanimous] written consent|resolution"
        ),
    ]);
    private static readonly TokenPattern Everyone = new(
        "written-consent/everyone",
        "The Board may act without a meeting if its written consent is unanimous.",
        "unanimous|unanimously | all of <body>"
    );

    protected override void Read(ParsedStatement s)
    {
        if (
            s.IsNegative
            || s.Notes.HasRead(s)
            || s.How.Needless.Has("consent")
            || NoMeeting.Find(s.Main) is not { } match
            || (s.BodiesIn([.. s.Words.Where(t => t.Symbol == Token.Body)]).FirstOrDefault() ?? s.Context.Forum)
                is not { IsOffice: false } body
        )
            return;
        if (s.How[ConditionKinds.Majority] is { } majority)
            s.Say(new DraftRule(RuleTemplate.DecidesInWriting, body).With(majority), match.Words);
        else if (Everyone.IsIn(s.Words) || Array.Exists(s.Words, t => t.Symbol == Token.Body && t.Has("all", "each")))
            s.Say(
                new DraftRule(RuleTemplate.DecidesInWriting, body).With(ConditionKinds.Majority, "by unanimity"),
                [.. match.Words, .. s.Conditions.Where(c => c[0].Symbol == "if" && c.Has("written", "writing")).SelectMany(c => c)]
            );
    }
}
