namespace Apparat.Simulation;

/// <summary>Seats by number, organ after organ, and how organs are made up of them.</summary>
internal sealed partial class CompiledScenario
{
    private int[] _seatsOf = [];
    private BanzhafTable _banzhaf = new(0);

    public int[] SeatOffset { get; private set; } = [];
    public int Seats { get; private set; }
    public int[] SeatOrgan { get; private set; } = [];
    public ulong[] SeatKey { get; private set; } = [];

    /// <summary>Value of a seat over the highest value there is.</summary>
    public double[] Rank { get; private set; } = [];

    /// <summary>The offices of each organ, in order of key.</summary>
    public int[][] Offices { get; private set; } = [];

    /// <summary>The office that heads each organ, -1 if none; of several, the first in order of key.</summary>
    public int[] HeadOffice { get; private set; } = [];
    public int[][] Joins { get; private set; } = [];

    /// <summary>Flat seats of each organ, those of joint meetings included.</summary>
    public int[][] MemberSeats { get; private set; } = [];

    /// <summary>Whether others than holders of seats belong to an organ, delegates or ordinary members: the unnamed stand for them.</summary>
    public bool[] HasUnseated { get; private set; } = [];

    /// <summary>The same of the organs from which an organ is filled.</summary>
    public bool[] PoolHasUnseated { get; private set; } = [];

    /// <summary>For each joint meeting, the organs whose members sit in it; none for other organs.</summary>
    public int[][] Parts { get; private set; } = [];

    /// <summary>Pool of each organ: flat seats whose holders may be picked.</summary>
    public int[][] PoolSeats { get; private set; } = [];

    /// <summary>Most seats an organ may have; 0 where members are counted or shared with others.</summary>
    public int SeatsOf(int organ) => _seatsOf[organ];

    /// <summary>The absolute Banzhaf power of one member among n equals who decide by simple majority.</summary>
    public double Banzhaf(int n) => _banzhaf.Of(n);

    /// <summary>The seats of a body or of its parts; a joint meeting has none of its own.</summary>
    public int[] OwnSeats(int organ) => Joins[organ].Length == 0 || Scenario.Charter.HasParts(new OrganId(organ)) ? MemberSeats[organ] : [];

    /// <summary>The ordinary members, if a body is only their meeting; else the body itself.</summary>
    public int WhoMeets(int organ) => Joins[organ] is [var only] && CountSlot[only] >= 0 ? only : organ;

    public Seat AsSeat(int seat) => new(new OrganId(SeatOrgan[seat]), seat - SeatOffset[SeatOrgan[seat]]);

    public int Flat(Seat seat) => SeatOffset[seat.Organ.Index] + seat.Number;

    private void LayOutSeats()
    {
        _seatsOf = [.. Organs.Select(o => o.Counted || !o.Joins.IsEmpty || o.Count is not null ? 0 : Math.Max(o.Seats, o.MostSeats))];
        SeatOffset = new int[Organs.Length];
        foreach (var organ in ElectionOrder)
        {
            SeatOffset[organ] = Seats;
            Seats += SeatsOf(organ);
        }
        _banzhaf = new BanzhafTable(Seats);
        SeatOrgan = new int[Seats];
        SeatKey = new ulong[Seats];
        foreach (var organ in Organs)
        {
            for (var k = 0; k < SeatsOf(organ.Id.Index); k++)
            {
                SeatOrgan[SeatOffset[organ.Id.Index] + k] = organ.Id.Index;
                SeatKey[SeatOffset[organ.Id.Index] + k] = Key.Mix(organ.Key, (ulong)k);
            }
        }
        var highest = Math.Max(1e-9, Organs.Max(ValueOf));
        Rank = [.. Organs.Select(o => ValueOf(o) / highest)];
        var offices = Organs.Where(o => o.OfficeOf is not null).OrderBy(o => o.Key).ToLookup(o => o.OfficeOf!.Value, o => o.Id.Index);
        Offices = [.. Organs.Select(o => offices[o.Id].ToArray())];
        HeadOffice = [.. Offices.Select(o => o.Length == 0 ? -1 : o[0])];
        Joins = [.. Organs.Select(o => InOrder(o.Joins).ToArray())];
        MemberSeats = [.. Organs.Select(o => SeatsIn(Joins[o.Id.Index].Append(o.Id.Index)))];
        Parts = [.. Joins.Select(j => j.SelectMany(PartsOf).Distinct().ToArray())];

        HasUnseated = [.. Organs.Select(o => PartsOf(o.Id.Index).Any(p => Organs[p].Counted || Organs[p].Count is not null))];
        PoolHasUnseated = [.. Organs.Select(o => o.Pool.Any(p => HasUnseated[p.Index]))];
        PoolSeats = [.. Organs.Select(o => SeatsIn(InOrder(o.Pool)))];
    }

    private IEnumerable<int> InOrder(IEnumerable<OrganId> organs) =>
        organs.SelectMany(o => Scenario.Charter.SeatsOf(o)).OrderBy(o => Organs[o.Index].Key).Select(o => o.Index);

    private int[] SeatsIn(IEnumerable<int> organs) => [.. organs.SelectMany(o => Enumerable.Range(SeatOffset[o], SeatsOf(o)))];

    private IEnumerable<int> PartsOf(int organ) => Joins[organ].SelectMany(PartsOf).Prepend(organ);

    private double ValueOf(Organ organ) => organ.OfficeOf is { } body ? Organs[body.Index].Rank : organ.Rank;
}
