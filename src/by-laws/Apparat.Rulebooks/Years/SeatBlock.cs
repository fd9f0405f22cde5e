namespace Apparat.Rulebooks;

/// <summary>The seats that one chooser fills in a body, and how many of them a holder's people have so far.</summary>
internal sealed class SeatBlock
{
    private readonly int[] _won;
    private readonly List<PowerRow> _dismissals;
    private readonly List<PowerRow> _refills;

    // The seats that a power to replace only some of them gives at once.
    private int _replaced;

    /// <param name="tier">The body.</param>
    /// <param name="seats">The class of its seats.</param>
    /// <param name="number">Their number, without the holder's own.</param>
    public SeatBlock(Tier tier, ChosenSeats seats, int number)
    {
        (Tier, Class, Number, Schedule, Grips) = (tier, seats, number, tier.Rules.ScheduleOf(seats), tier.GripsOn(seats));
        Rotation = Schedule.FromNewTerm(number);
        _won = new int[Rotation.Rounds.Length];
        (_dismissals, _refills) = new PowersOver(tier.Id, tier.Rules.Book).Dismissing(seats.Group, number);
    }

    public Tier Tier { get; }

    public ChosenSeats Class { get; }

    public int Number { get; }

    public SeatSchedule Schedule { get; }

    public Rotation Rotation { get; }

    public List<Grip> Grips { get; }

    public int Won => Math.Max(_won.Sum(), _replaced);

    /// <summary>The way by which the first of them were won; null while none is.</summary>
    public Grip? WonBy { get; private set; }

    /// <summary>The power by which the first were emptied before their time, if any.</summary>
    public Row? Dismissal { get; private set; }

    /// <summary>Whether those who fill them sit there in person, and so need wait for no term.</summary>
    public bool AreSitters => Class.Group.Verb == SeatGroup.VerbOfSitters;

    /// <summary>Whether the time that it took to win them follows from their terms.</summary>
    public bool WaitsForTerms => Won > 0 && Dismissal is null && !AreSitters;

    /// <summary>Fills those that are due in a year.</summary>
    /// <param name="year">Counted from the start of all terms.</param>
    /// <param name="shareOf">Gives the seats that the holder's people have in a body, and its size.</param>
    public void Fill(int year, Func<string, (int Own, int Seats)> shareOf)
    {
        var held = Grips.FindAll(one => one.Links.All(link => IsHeld(link.From)));
        var grip = held.MaxBy(ReachOf);
        var (own, seats) = shareOf(Class.Chooser);
        var passesOn = (AreSitters || Class.Group.PerBranch is not null) && grip?.Links[0].Kind is null or LinkKind.Chooses;
        var winnable =
            passesOn ? (int)((long)Number * own / seats)
            : grip is null ? 0
            : ReachOf(grip);
        var replacements = held.FindAll(one => one.Links[0].Kind == LinkKind.Replaces);
        var dismissal = replacements.Find(one => ReachOf(one) >= winnable)?.Links[0].Rows[0]
            ?? (_refills.TrueForAll(refill => IsHeld(refill.Key.Body)) ? _dismissals.Find(power => IsHeld(power.Key.Body)) : null);

        // A share that passes on goes to the same seats each time, as delegates come from the same places. Any other is spread evenly.
        var (before, first) = (Won, 0);
        foreach (var (round, due) in Rotation.Rounds.Index())
        {
            if (dismissal is not null || AreSitters || Rotation.RoundIn(year) == round)
                _won[round] = passesOn ? Math.Clamp(winnable - first, 0, due) : WinnableOf(first + due) - WinnableOf(first);
            first += due;
        }

        _replaced = dismissal is null ? replacements.Select(ReachOf).DefaultIfEmpty().Max() : 0;
        if (before == 0 && Won > 0)
            (WonBy, Dismissal) = (grip ?? Grips.FirstOrDefault(), dismissal);

        bool IsHeld(string body) => shareOf(body) is var share && 2L * share.Own > share.Seats;

        int WinnableOf(int firstSeats) => (int)((long)winnable * firstSeats / Number);
    }

    private int ReachOf(Grip grip) => Math.Min(Number, grip.MostSeats ?? Number);
}
