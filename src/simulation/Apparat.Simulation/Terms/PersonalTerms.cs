namespace Apparat.Simulation;

/// <summary>
/// Terms that run from each member's own first day: a single term of fixed length, a drawn number of years, or the years from a drawn age
/// at entry to the age limit. People with a date of birth reach that limit in <see cref="AgeLimitRetirements"/>.
/// </summary>
internal sealed class PersonalTerms(
    CompiledScenario compiled,
    Clock clock,
    RandomDraws draws,
    RunJournal journal,
    ProvisionCompliance compliance,
    RulesInForce rulebook,
    SeatTable seats,
    SeatEditor seatEditor
)
{
    private const int Tries = 200;
    private const double LongestCareer = 60 * 12;
    private const double Youngest = 0.001;
    private static readonly Purpose Draw = Purpose.Of("personal term");

    private readonly Tenure[] _tenures = new Tenure[compiled.Seats];

    private TermRule[] Rules =>
        field ??= [
            .. from rule in compiled.InKeyOrder
            from term in rule.Effects.Own<SingleTermNorm>()
            select new TermRule(rule, term.Organ.Index, _ => term.Length.InMonths(), _ => true),
            .. from rule in compiled.InKeyOrder
            from limit in rule.Effects.Own<RetirementAgeNorm>()
            let organ = limit.Organ.Index
            let age = compiled.Organs[organ].AgeAtEntry
            where age is not null
            select new TermRule(
                rule,
                organ,
                lot => 12 * (limit.Years - age.Quantile(lot)),
                p => Named(p)?.Born is null && !IsSpared(p, organ)
            ),
            .. from organ in compiled.ElectionOrder
            let years = compiled.Organs[organ].YearsServed
            where years is not null && compiled.SeatsOf(organ) > 0
            select new TermRule(null, organ, lot => 12 * years.Quantile(1 - lot), p => !IsSpared(p, organ)),
        ];

    /// <summary>Whether any body has such terms.</summary>
    public bool IsUsed => Rules.Length > 0;

    public void Run()
    {
        if (Rules.Length > 0 && clock.Turn == 0)
            Array.Fill(_tenures, new(-1, 0, 0, 0));
        foreach (var term in Rules)
        {
            foreach (var seat in compiled.OwnSeats(term.Organ))
            {
                if (
                    seats.Holder[seat] is not (>= 0 and var person)
                    || !HasEnded(term, seat, person)
                    || !IsInForce(term)
                    || clock.IsReplaying
                )
                    continue;
                // Whether a limit is enforced is decided once for a person, not every month.
                if (term.Rule is { } rule && !compliance.Decides(rule.Provision, compiled.PersonKey[person], since: 0))
                    continue;
                journal.Means = term.Rule?.Clause ?? default;
                seatEditor.Empty(seat);
                journal.Means = default;
            }
        }
    }

    private bool HasEnded(TermRule term, int seat, int person)
    {
        if (!term.Binds(person))
            return false;
        if (_tenures[seat].Person != person || _tenures[seat].Since != seats.Since[seat])
            _tenures[seat] = Begin(seat, person);
        return compiled.MonthsGone[clock.Turn] - _tenures[seat].Began >= term.Length(_tenures[seat].AgeLot);
    }

    private Tenure Begin(int seat, int person)
    {
        var tenure = new Tenure(person, seats.Since[seat], compiled.MonthsGone[seats.Since[seat]], Lot(seat, 0));
        if (clock.Turn > 0)
            return tenure;
        var calendar = compiled.Scenario.Calendar;
        double? known = Named(person)?.Joined is { } joined
            ? Math.Round((calendar.From.DayNumber - joined.DayNumber) / Calendar.DaysAMonth)
            : null;

        // On the first day the body is in its steady state: people came at an even pace, and those are left whom nothing has removed yet.
        var organ = compiled.SeatOrgan[seat];
        var turnover = compiled.TurnoverSlot[organ] is >= 0 and var slot ? draws.Values[slot] : 0;
        var longest = Shortest(organ, Youngest);
        for (var i = 0; i < 3 * Tries; i += 3)
        {
            var (age, served) = (Lot(seat, i), known ?? (Lot(seat, i + 1) * longest));
            if (served < Shortest(organ, age) && Lot(seat, i + 2) < StableMath.Exp(-turnover * served))
                return tenure with { Began = -served, AgeLot = age };
        }
        return tenure with { Began = -known ?? 0 };
    }

    private double Shortest(int organ, double ageLot)
    {
        var months = LongestCareer;
        foreach (var term in Rules)
            months = term.Organ == organ && IsInForce(term) ? Math.Min(months, term.Length(ageLot)) : months;
        return months;
    }

    private double Lot(int seat, int number) => draws.Chance.Open(Draw, compiled.SeatKey[seat], clock.Moment, (ulong)number);

    private Person? Named(int person) => person < compiled.People ? compiled.Scenario.Cast.People[person] : null;

    private bool IsInForce(TermRule term) => term.Rule is null || rulebook.IsInForce(term.Rule.Index);

    // Like natural turnover, a drawn length spares faction leaders.
    private bool IsSpared(int person, int organ) => compiled.HeadNumber(new PersonId(person)) >= 0 && !compiled.Organs[organ].HeadsLeave;

    // Began counts months from the first day. The higher the lot, the older the member and the shorter the stay.
    private readonly record struct Tenure(int Person, int Since, double Began, double AgeLot);

    private sealed record TermRule(CompiledRule? Rule, int Organ, Func<double, double> Length, Func<int, bool> Binds);
}
