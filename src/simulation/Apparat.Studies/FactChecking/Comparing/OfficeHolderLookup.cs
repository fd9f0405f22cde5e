using Apparat.Vocabulary;

namespace Apparat.Studies;

internal enum OfficeRelation
{
    Held,

    /// <summary>Was at the head of it, which says nothing of when the office began or ended.</summary>
    Led,
    Took,

    /// <summary>Took it, or was elected again.</summary>
    Elected,
    Left,
}

/// <summary>Looks up who held an office. It knows where the record stops, so that a missing row is not taken for proof.</summary>
internal sealed class OfficeHolderLookup(DatedRecord record, Stretch period)
{
    private static readonly Truth[] BestFirst = [Truth.Holds, Truth.Disputed, Truth.Unknown, Truth.Fails];

    /// <summary>A name may stand for several offices, and the kindest reading counts.</summary>
    public Judgement Judge(PersonId person, NamedEntity name, OfficeRelation relation, TimePhrase? time, bool denied)
    {
        if (denied && time?.Days is { Word: DaysWord.Until } until)
            return Judge(
                person,
                name,
                relation == OfficeRelation.Left ? relation : OfficeRelation.Took,
                time with
                {
                    Days = until with { Word = DaysWord.In },
                },
                false
            );
        // Somebody who left in October was both in and "not in" office that year.
        if (denied && relation is OfficeRelation.Held or OfficeRelation.Led && time?.Days is { Word: DaysWord.In or DaysWord.By } when)
            time = time with { Days = when with { Word = DaysWord.In, First = Stretch.Of(when.First.Until) } };
        var found = Best(name.Offices.Select(office => Leniently(person, office, relation, time)));
        if (
            found.Truth != Truth.Holds
            && Best(name.LooseOffices.Select(office => Leniently(person, office, relation, time))) is { Truth: Truth.Holds } loose
        )
            found = relation == OfficeRelation.Left ? loose : new(Truth.Disputed, loose.For, found.Against);
        return !denied ? found
            : relation == OfficeRelation.Held || time is not null || found.Truth == Truth.Holds ? found.Denied
            : Judgement.Nothing;
    }

    public Stretch? DayOf(PersonId person, NamedEntity name, OfficeRelation relation) =>
        relation is not (OfficeRelation.Held or OfficeRelation.Led)
        && new Tenancy(record, person, name.Offices[0]).Spells is [var only]
        && only.Until < DateOnly.MaxValue
            ? Stretch.Of(relation == OfficeRelation.Left ? only.Until : only.From)
            : null;

    /// <summary>A warning where something undated is true, but not of the years that an essay on the case is about.</summary>
    public string? OutsidePeriod(ImmutableArray<RecordedFact> rows) =>
        rows.All(r => r.When?.From > period.Until) && rows is [{ When.From.Year: var year }, ..]
            ? FormattableString.Invariant(
                $"Please check the time: this was so only from {year}, not in {period.From.Year} to {period.Until.Year}."
            )
            : null;

    /// <summary>Whether one of the rows holds all through the years of the case.</summary>
    public bool SpansPeriod(ImmutableArray<RecordedFact> rows) => rows.Any(r => r.When?.Contains(period) == true);

    /// <summary>Whether every holder is recorded for a generation after the years of the case.</summary>
    public bool IsKnownAfterPeriod(NamedEntity name) => record.Offices[name.Offices[0].Index].Covered?.Until.Year >= period.Until.Year + 30;

    public bool Chooses(SentenceToken chooser, NamedEntity office) => !Choice(chooser, office).IsEmpty;

    public ImmutableArray<RecordedFact> Choice(SentenceToken chooser, NamedEntity office) =>
        [
            .. from body in record.Offices[office.Offices[0].Index].ChosenBy
            where record.Name(body) == chooser.Name?.Title
            from row in new Chooses(body, office.Offices[0]).Judge(record).For
            select row,
        ];

    public Judgement? First(PersonId person, NamedEntity name) =>
        record.Offices[name.Offices[0].Index].Created is { } day
            ? new Held(person, name.Offices[0], new(DaysWord.In, Stretch.Of(day))).Judge(record)
            : Judgement.Nothing;

    /// <summary>Whether somebody held it before or after another holder; null if the other never held it.</summary>
    public Judgement? InTurn(PersonId person, NamedEntity name, DaysWord order, PersonId other) =>
        new Tenancy(record, other, name.Offices[0]).Spells is [var spell]
            ? new Held(person, name.Offices[0], new(order, Stretch.Of(spell.From))).Judge(record)
            : null;

    public Judgement Succeeded(PersonId heir, PersonId earlier, NamedEntity name) =>
        name.Offices.All(o => new Tenancy(record, earlier, o).Rows.IsEmpty && record.Offices[o.Index].Covered is not null)
        && new Tenancy(record, heir, name.Offices[0]) is { Spells: [var first, ..] } heirs
        && heirs.Others(TimeComparer.Widened(Stretch.Of(first.From), 31)) is [_, ..] before
            ? Judgement.Failing(before.Concat(heirs.All))
            : Best(
                from office in name.Offices
                let holders = record.Holdings.Where(h => h.Office == office).OrderBy(h => h.From).ToList()
                from pair in holders.Zip(holders.Skip(1))
                where pair.First.Person == earlier && pair.Second.Person != earlier
                let handover = Stretch.Of(pair.Second.From)
                let tenancy = new Tenancy(record, heir, office)
                select pair.Second.Person == heir ? Judgement.Holding(tenancy.All)
                // A successor of a few months is easily passed over.
                : tenancy.HeldIn(TimeComparer.Widened(handover, 366)) || pair.First.Until?.AddDays(366) < pair.Second.From
                    ? Judgement.Nothing
                : Judgement.Failing(tenancy.Others(handover).Concat(tenancy.All))
            );

    private static Judgement Best(IEnumerable<Judgement> all) => all.MinBy(j => Array.IndexOf(BestFirst, j.Truth)) ?? Judgement.Nothing;

    private Judgement Leniently(PersonId person, OrganId office, OfficeRelation relation, TimePhrase? time)
    {
        Judgement Within(int slack) =>
            Exactly(person, office, relation, time?.Days is not { } days ? null : Widened(days, slack), time?.IsOrder == true);
        var found = Within(0);
        if (found.Truth != Truth.Fails || time is null)
            return found;
        return Within(1) is { Truth: Truth.Holds } aDayOff && !time.Days!.First.IsDay ? aDayOff
            : Within(time.Slack).Truth is Truth.Holds or Truth.Disputed
            || (time.IsGuess && Exactly(person, office, relation, null, false).Truth != Truth.Fails)
                ? found with
                {
                    Truth = Truth.Unknown,
                }
            : found;
    }

    private static Days Widened(Days days, int by) =>
        days.Word is DaysWord.Before or DaysWord.After
            ? days with
            {
                First =
                    by == 0
                        ? days.First
                        : Stretch.Of(days.Word == DaysWord.Before ? days.First.Until.AddDays(by) : days.First.From.AddDays(-by)),
            }
            : days with
            {
                First = TimeComparer.Widened(days.First, by),
                Last = days.Last is { } last ? TimeComparer.Widened(last, by) : null,
            };

    private Judgement Exactly(PersonId person, OrganId office, OfficeRelation relation, Days? days, bool isOrder)
    {
        var tenancy = new Tenancy(record, person, office);
        if (tenancy.Rows.IsEmpty && Never(person, office, tenancy, days) is { } never)
            return relation == OfficeRelation.Left && !record.Offices[office.Index].Single ? Judgement.Nothing : never;
        if (relation == OfficeRelation.Left)
            return days?.Word is DaysWord.Until or DaysWord.FromTo || EndedUnseen(tenancy, days?.Window) || DiedInOffice(tenancy)
                ? Judgement.Nothing
                : new Left(person, office, days).Judge(record);
        var start = days?.Word is DaysWord.From or DaysWord.FromTo ? new Days(DaysWord.In, days.First) : days;
        var took = new Took(person, office, start).Judge(record);
        if (took.Truth == Truth.Fails && MayBeEarlierSeat(office, tenancy, start))
            took = Judgement.Nothing;
        if (relation is OfficeRelation.Took or OfficeRelation.Elected && days?.Word is not (DaysWord.Until or DaysWord.FromTo))
            return relation == OfficeRelation.Elected && took.Truth == Truth.Fails && tenancy.HeldIn(days?.Window ?? Stretch.Always)
                ? Judgement.Nothing
                : took;
        if (
            days?.Word is DaysWord.From or DaysWord.FromTo
            && !isOrder
            && (
                took.Truth == Truth.Fails
                    ? relation != OfficeRelation.Led
                        || !tenancy.Spells.Any(s => TimeComparer.Widened(days.First, 366).Meets(Stretch.Of(s.From)))
                    : took.Truth == Truth.Holds && days.Word == DaysWord.From
            )
        )
            return took;
        if (days?.Word == DaysWord.Until && EndedUnseen(tenancy, days.First))
            return Judgement.Nothing;
        var held = new Held(person, office, days is { Word: DaysWord.By } ? days with { Word = DaysWord.In } : days).Judge(record);
        var isOpen = days?.Word switch
        {
            // "Between" may mean at some time or all the time.
            DaysWord.Between => held.Truth == Truth.Holds
                && new Held(person, office, days with { Word = DaysWord.FromTo }).Judge(record).Truth != Truth.Holds,
            DaysWord.FromTo => held.Truth == Truth.Holds
                && relation != OfficeRelation.Led
                && !EndedUnseen(tenancy, days.Last)
                && new Left(person, office, new(DaysWord.In, days.Last!.Value)).Judge(record).Truth == Truth.Fails,
            _ => false,
        };
        return isOpen ? held with { Truth = Truth.Unknown } : held;
    }

    // Without a date, a writer means the years of the case. That holds only for somebody who was active then.
    private Judgement? Never(PersonId person, OrganId office, Tenancy tenancy, Days? days)
    {
        if (days is not null && !days.Window.Contains(period) && days.Word is not (DaysWord.After or DaysWord.Before))
            return null;
        if (
            record.Offices[office.Index].Covered is not { } covered
            || !covered.Meets(period)
            || !record.Holdings.Any(h => h.Person == person && h.Days.Meets(covered))
        )
            return null;
        var years = new Stretch(
            covered.From > period.From ? covered.From : period.From,
            covered.Until < period.Until ? covered.Until : period.Until
        );
        return tenancy.NotIn(years) is { } rows ? Judgement.Failing(rows).Settled : null;
    }

    private bool DiedInOffice(Tenancy tenancy) =>
        tenancy.Rows.Any(h => record.Lives.Any(l => l.Person == h.Person && l.Died <= (h.Until ?? h.SeenUntil)));

    // Before the years for which all members are known, the person may have had another term.
    private bool MayBeEarlierSeat(OrganId office, Tenancy tenancy, Days? days) =>
        record.Offices[office.Index] is { Single: false, Covered: { } covered }
        && days?.Window.Until < covered.From
        && !tenancy.HeldIn(days.Window)
        && tenancy.NotIn(days.Window) is null;

    private bool EndedUnseen(Tenancy tenancy, Stretch? when) =>
        tenancy.Rows is [.., { Until: null } last] && !(when?.Until < last.SeenUntil && when?.Until <= period.Until);
}
