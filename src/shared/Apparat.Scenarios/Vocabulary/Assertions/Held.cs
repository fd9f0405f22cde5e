namespace Apparat.Vocabulary;

/// <summary>
/// A person held an office or seat: on at least one day of this time, or on all of it if the sentence says from, by, or from one day to another.
/// Evidence against it is another holder of an office for one person, a complete list without the name, or a date of birth, death or creation that
/// makes it impossible.
/// </summary>
[Sentence("{person} held|holds|hold|had|has|headed|heads|head|was|is [a member of] {office} [{days}]", Example = "Anna held Chair in 1922")]
[Sentence("{person} sat|sits|sit|was|is in|on {office} [{days}]")]
internal sealed record Held(PersonId Person, OrganId Office, Days? Days = null) : Assertion
{
    public override bool Implies(Assertion other) =>
        other is Held held && held.Person == Person && held.Office == Office && LastsInto(Days, held.Days);

    protected override Judgement Look(DatedRecord record)
    {
        var his = new Tenancy(record, Person, Office);
        if (Days?.Throughout is { } whole)
            return his.HeldThroughout(whole) ? Judgement.Weigh(his.His(whole), his.Others(whole))
                : his.NotThroughout(whole) is { } gap ? Judgement.Failing(gap)
                : Judgement.Nothing;
        var some = Days?.Some ?? Stretch.Always;
        if (his.HeldIn(some))
            return Days is { Word: DaysWord.Until } && his.HeldIn(After(Days.First))
                ? Judgement.Failing(his.All)
                : Judgement.Holding(his.His(some));
        // A seat that ended in some month may have been held on any of its days.
        if (his.Rows.Any(h => h.Grounds.Dates?.End is { IsDay: false } end && end.Meets(some)))
            return Judgement.Nothing;
        return his.NotIn(some) is { } never ? Judgement.Failing(never.Concat(his.Next(some)).Distinct()) : Judgement.Nothing;
    }

    private static Stretch After(Stretch stretch) =>
        stretch.Until == DateOnly.MaxValue ? stretch : new(stretch.Until.AddDays(1), DateOnly.MaxValue);
}
