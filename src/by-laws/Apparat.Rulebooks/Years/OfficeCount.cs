namespace Apparat.Rulebooks;

/// <summary>What the counted body decides about the holder.</summary>
internal enum Stake
{
    Nothing,
    Election,
    Removal,
}

/// <summary>The votes that the holder of one office comes to have in one body, and those that it takes there.</summary>
internal sealed class OfficeCount
{
    private readonly Rulebook _book;

    public OfficeCount(Tiers tiers, string holder, string body, Stake stake)
    {
        (_book, Holder, Stake, Deciders, Replay) = (tiers.Book, holder, stake, tiers[body], new(tiers, holder, body));
        Vote = stake == Stake.Nothing ? null : Deciders.Rules.VoteOf(body, Decision);
        VotesToCarry = Vote?.Fewest() ?? Deciders.Body.Majority;

        var all = Replay.OwnIn(body);
        var served = all[..Math.Min(all.Count, ((MostMonths / NoticeLength.MonthsInAYear) ?? all.Count) + 1)];
        (Own, Ceiling) = ([.. served[..(served.IndexOf(served[^1]) + 1)]], all[^1]);
    }

    /// <summary>The id of the office.</summary>
    public string Holder { get; }

    public Stake Stake { get; }

    public Tier Deciders { get; }

    public SeatReplay Replay { get; }

    /// <summary>The id of the decision that is at stake.</summary>
    public string Decision => RuleIds.On(Stake == Stake.Removal ? RuleIds.Remove : RuleIds.Elect, Holder);

    /// <summary>Null if nothing is at stake.</summary>
    public RouteVote? Vote { get; }

    public int VotesToCarry { get; }

    public int Seats => Deciders.Body.Size;

    public int Needed => Stake == Stake.Removal ? Blocking(VotesToCarry) : VotesToCarry;

    /// <summary>From year 0 until the holder has all that they can get before they must leave.</summary>
    public ImmutableArray<int> Own { get; }

    public int Most => Own[^1];

    /// <summary>What they would get without a limit on their terms.</summary>
    public int Ceiling { get; }

    public int? AloneFrom => Most < Needed ? null : Own.TakeWhile(own => own < Needed).Count();

    /// <summary>Whether only that limit keeps them from having enough.</summary>
    public bool IsCutShort => Most < Needed && Ceiling >= Needed;

    /// <summary>Whether any seat but their own comes to be theirs.</summary>
    public bool WinsSeats => Ceiling > (Replay.SitsIn(Deciders.Id) ? 1 : 0);

    /// <summary>The holder's term; null if it is not known. It is never assumed.</summary>
    public TermRow? Term => _book.Find<TermRow>(Holder);

    public TermLimitRow? TermLimit => _book.Find<TermLimitRow>(Holder) is { IsLimited: true } limit ? limit : null;

    /// <summary>The months after which the holder must leave; null if they need not, or if that is not known.</summary>
    public int? MostMonths =>
        (TermLimit?.Months ?? (long?)TermLimit?.Terms * Term?.Months) is { } months ? (int)Math.Min(months, int.MaxValue) : null;

    /// <summary>Whether the holder can no longer stand at the first election in which their people are enough.</summary>
    public bool IsForSuccessor =>
        Term is { IsForLife: true }
        || TermLimit is { Terms: 1 }
        || (
            Term?.Months is > 0 and { } term
            && (long)Rotation.RoundUp(Math.Max(1, (AloneFrom ?? 0) * NoticeLength.MonthsInAYear), term) * term >= MostMonths
        );

    /// <summary>Whether the rules keep the holder from any seat on the governing body.</summary>
    public bool MayNotSit => _book.Find<OwnSeatRow>(Holder) is { Seat: HolderSeat.None };

    /// <summary>The votes that stop a decision which takes so many.</summary>
    public int Blocking(int carrying) => Math.Max(1, Seats - carrying + 1);
}
