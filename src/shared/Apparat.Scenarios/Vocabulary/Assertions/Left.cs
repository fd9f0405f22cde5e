namespace Apparat.Vocabulary;

/// <summary>A person left an office or body in this time. The first day without it counts, and holdings without a break count as one.</summary>
[Sentence("{person} left|leaves|leave|lost|loses|lose {office} [{days}]", Example = "Anna left Chair in 1930")]
internal sealed record Left(PersonId Person, OrganId Office, Days? Days = null) : Assertion
{
    public override bool Implies(Assertion other) =>
        other is Left left && left.Person == Person && left.Office == Office && FallsInto(Days, left.Days);

    protected override Judgement Look(DatedRecord record)
    {
        var his = new Tenancy(record, Person, Office);
        if (his.Rows.Any(h => WrittenDates.LeavesOpen(h.Grounds.Dates?.End, Days)))
            return Judgement.Nothing;
        var ended = his.Spells.Where(s => s.Until < DateOnly.MaxValue).ToList();
        foreach (var spell in ended.Where(s => IsIn(Stretch.Of(s.Until.AddDays(1)), Days)))
            return OutlastsRecord(his, spell, record) ? Judgement.Nothing : Judgement.Holding(his.His(Stretch.Of(spell.Until)));
        return his.Rows.IsEmpty ? Judgement.Nothing : Judgement.Failing(his.All);
    }

    // Nobody left on the day on which the record merely stops.
    private bool OutlastsRecord(Tenancy his, Stretch spell, DatedRecord record) =>
        his.Rows.Any(h => h.Until is null && h.SeenUntil == spell.Until)
        && !record.Lives.Any(l => l.Person == Person && l.Died == spell.Until);
}
