namespace Apparat.Rulebooks;

/// <summary>The part of <see cref="Rulebook.Merge"/> that picks the bodies, their seats and their powers.</summary>
internal sealed class PowerMerger(IReadOnlyList<Row> read, IReadOnlyList<Row> confirmed)
{
    private string MainAmender => field ??= Amends(BodyIds.Board) && !Amends(BodyIds.Members) ? BodyIds.Board : BodyIds.Members;

    // An election keeps its majority, even if another body fills the seats.
    private List<PowerRow> Struck =>
        field ??= [
            .. read.OfType<PowerRow>()
                .Where(power => power.Id != RuleIds.Elect && confirmed.Any(given => given is PowerRow or GapRow && Replaces(given, power)))
                .Where(power => !confirmed.Any(given => given is PowerRow && given.Key == power.Key)),
        ];

    public IEnumerable<Row> Merge()
    {
        var own = confirmed.Where(row => row is not RuleRow).ToList();
        var implied = PowersOfMajorities().ToList();
        var kept = read.Where(row => row is not RuleRow && !own.Concat(row is GapRow ? implied : []).Any(given => Replaces(given, row)));
        return own.Select(WithWhatWasRead).Concat(kept).Concat(implied).Select(WithConfirmedConsent);
    }

    /// <summary>Whether a row is the majority of a power that a person has taken from its body.</summary>
    public bool IsOfStruckPower(Row row) =>
        row is RuleRow { Part: MeetingRuleKind.Majority } && Struck.Exists(power => (power.Key.Body, power.Way) == (row.Key.Body, row.Id));

    /// <summary>A change of the rules needs the consent that a person has named, in place of any other that was read.</summary>
    public T WithConfirmedConsent<T>(T row)
        where T : Row
    {
        if (
            row.Id != RuleIds.Amend
            || !IsMainWay(row)
            || confirmed.Where(one => one is not RuleRow && one.Id == RuleIds.ConsentTo(RuleIds.Amend)).ToList() is not [_, ..] given
        )
            return row;
        var named = given.OfType<PowerRow>().Where(power => power.Key.Body != row.Key.Body).ToList();
        var wrong = row
            .Conditions.Where(one =>
                one.Kind == ConditionKind.PossibleConsent || (one.Kind == ConditionKind.Consent && !named.Exists(power => Asks(one, power)))
            )
            .ToList();
        var missing = named.FindAll(power => !row.Conditions.Any(one => Asks(one, power)));
        return row with
        {
            Conditions =
            [
                .. row.Conditions.Except(wrong),
                .. missing.Select(power => new RowCondition(
                    $"{Writing.Capital(NameOf(power))} must agree too",
                    power.Sources,
                    ConditionKind.Consent
                )
                {
                    Bodies = [power.Key.Body],
                }),
            ],
            Exceptions =
            [
                .. row.Exceptions.Where(one => !one.IsRefusal || !wrong.Exists(consent => consent.Sources.SequenceEqual(one.Sources))),
                .. missing.Select(power => new RowException($"Was the consent of {NameOf(power)} refused?", power.Sources)
                {
                    Outcome = CountVerdict.Lost,
                    IsRefusal = true,
                }),
            ],
        };

        static bool Asks(RowCondition consent, PowerRow power) => consent.Bodies.Contains(power.Key.Body);
    }

    // To confirm the majority by which a body expels is to say that it can. That leaves open its limits and who else can, so the row is to be checked.
    private IEnumerable<Row> PowersOfMajorities() =>
        from majority in confirmed.OfType<RuleRow>().DistinctBy(row => (row.Key.Body, row.Id))
        where majority is { Id: RuleIds.Expel or RuleIds.Dissolve, HasFigure: true }
        let power = new PowerRow(majority.Key with { Case = null }) { Sources = majority.Sources }
        where
            !read.Any(row => row is PowerRow && row.Key == power.Key)
            && !confirmed.Any(given => Replaces(given, power) && given is not RuleRow)
        select power;

    private BodyRow? BodyOf(Row row) => confirmed.Concat(read).OfType<BodyRow>().FirstOrDefault(body => body.Id == row.Key.Body);

    private string NameOf(PowerRow power) => BodyOf(power) is { } body ? Organ.WithArticle(body.Name) : "another body";

    private bool Replaces(Row given, Row held) =>
        (given, held) switch
        {
            (PowerRow or GapRow, SeatRow seats) => (given.Id, seats.Body)
                is
                    (RuleIds.Elect, BodyIds.Board)
                    or
                    (RuleIds.ElectChair, BodyIds.Chair)
                && (seats is { IsDraft: true, Body: BodyIds.Chair } || !HasChoosers(seats, given.Id)),
            (_, UnreadRow unread) => given.Key == held.Key || unread.IsSettledBy(given),
            (ConsentRow consent, PowerRow or GapRow) => held.Id == RuleIds.ConsentTo(consent.Way) && IsMainWay(consent),
            (PowerRow, PowerRow further)
                when further.Way != further.Id && confirmed.Any(one => one is PowerRow && one.Key == further.Key) => false,
            (_, GapRow) => given.Key == held.Key || (given is PowerRow && !RuleIds.IsAskedOfEachBody(given.Id) && given.Id == held.Id),
            (SeatRow { Body: BodyIds.Board }, PowerRow { Id: RuleIds.Elect, IsDraft: true }) => true,
            (PowerRow, PowerRow power) when RuleIds.IsAskedOfEachBody(power.Id) => given.Key == power.Key && power.Way == power.Id,
            (PowerRow or GapRow, PowerRow) when !RuleIds.IsAskedOfEachBody(held.Id) => given.Id == held.Id,
            _ => given.Key == held.Key && (given is GapRow || given.GetType() == held.GetType()),
        };

    // What the page says of a consent is meant for the members' vote, or for the board's where they have none.
    private bool IsMainWay(Row row) => row.Key.Body == MainAmender;

    private bool Amends(string body) =>
        confirmed.Concat(read).FirstOrDefault(row => row is PowerRow or GapRow && row.Key == new RuleKey(body, RuleIds.Amend)) is PowerRow;

    private bool HasChoosers(SeatRow seats, string decision) =>
        confirmed
            .OfType<PowerRow>()
            .Where(power => power.Id == decision)
            .Select(power => BodyOf(power)?.Role ?? power.Key.Body)
            .ToHashSet()
            .SetEquals(seats.Choosers.Select(by => by.Role));

    // A short answer has no room for what else was read in its sentence, so that stays.
    private Row WithWhatWasRead(Row row) =>
        (row, read.FirstOrDefault(one => one.Key == row.Key && one.GetType() == row.GetType())) switch
        {
            (PowerRow, { IsDraft: false } same) when CitesDecision(row) => same with { Certainty = row.Certainty },
            // One answer may name two bodies, each of which has its own sentence.
            (PowerRow { Id: RuleIds.Amend or RuleIds.Remove }, { IsDraft: true } same) when SharesItsSentence(row) => row with
            {
                Sources = [.. same.Sources.Union(row.Sources)],
            },
            (ProxyRow own, ProxyRow same) when own.AreAllowed == same.AreAllowed => own with
            {
                MostHeld = own.MostHeld ?? same.MostHeld,
                Limit = same.Limit,
            },
            (TermLimitRow { IsLimited: true, Terms: null, Months: null } own, TermLimitRow same) => own with
            {
                Terms = same.Terms,
                Months = same.Months,
            },
            _ => row,
        };

    private bool SharesItsSentence(Row power) =>
        confirmed.Any(other =>
            other is PowerRow && other.Id == power.Id && other.Key != power.Key && other.Sources.SequenceEqual(power.Sources)
        );

    private bool CitesDecision(Row power) => read.Any(one => one.Key == power.Key && one.Sources.Intersect(power.Sources).Any());
}
