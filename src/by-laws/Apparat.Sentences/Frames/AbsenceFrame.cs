namespace Apparat.Sentences;

/// <summary>A seat is lost by missing meetings.</summary>
internal sealed class AbsenceFrame() : RuleFrame("absent absence miss missed missing attend attended attending")
{
    private static readonly TokenPattern Misses = new([
        new(
            "absence/misses-meetings",
            "A director who misses three consecutive meetings ceases to hold office.",
            "( absent|absence|miss|missed|missing | fail|failure|failed|failing to attend | not attend|attended|attending ) "
                + ".. [over=( more than )] count=<number> [or more] ( consecutive [,] at=<meeting> | at=<meeting> consecutive )"
        ),
        new(
            "absence/consecutive-absences",
            "A seat on the Board is vacated after three consecutive absences.",
            "count=<number> [or more] consecutive [unexcused] absence"
        ),
    ]);
    private static readonly HashSet<string> Loses = WordScanner.Set(
        "vacant vacate vacated vacancy resigned resignation cease forfeit forfeited removed removal lose terminated"
    );

    protected override void Read(ParsedStatement s)
    {
        if (Misses.Find(s.Words) is not { } match || !s.Clause.Has(Loses))
            return;
        if ((Array.Find(s.SeatsIn(s.Words), b => b.IsCommittee) ?? s.Context.Forum) is not { IsCommittee: true } body)
            return;

        s.Say(
            new(RuleTemplate.Absence, null, body, ScenarioPhraseWriter.Whole(match.Number("count")!.Value + (match.Has("over") ? 1 : 0))),
            [.. match.Words, .. s.OpenerOf(match)]
        );
    }
}
