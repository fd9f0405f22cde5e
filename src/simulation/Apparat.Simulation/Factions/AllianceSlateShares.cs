namespace Apparat.Simulation;

/// <summary>A ruling alliance shares the list that it puts to a congress, in proportion to the delegates that each partner brings.</summary>
internal sealed class AllianceSlateShares(
    CompiledScenario compiled,
    ChangeCounters revision,
    Clock clock,
    RandomDraws draws,
    Population population,
    SeatTable seats,
    ActingOfficerResolver officers,
    LoyaltyTable loyalties,
    AllianceState blocs,
    ElectorClasses electorClasses
)
{
    private static readonly Purpose Place = Purpose.Of("place on the list");

    private readonly (CompiledInfluence List, int Congress)[] _lists =
    [
        .. from list in compiled.Influences
        where list.Hold == Hold.List
        let electors = compiled.Rules[list.Rule].Selection?.Electors?.Index ?? -1
        where electors >= 0 && compiled.Organs[electors].Counted
        select (list, electors),
    ];

    // For each organ, the head whose list was shared last (-1 for nobody), and a row with each head's part of it.
    private readonly int[] _author = new int[compiled.Organs.Length];
    private readonly double[] _parts = new double[compiled.Organs.Length * compiled.HeadCount];

    /// <summary>The lists that go to a congress.</summary>
    public ReadOnlySpan<(CompiledInfluence List, int Congress)> All => _lists;

    public void Reset() => Array.Fill(_author, -1);

    /// <summary>The delegates of a congress have come, and its lists are agreed.</summary>
    public void Bargain(int congress)
    {
        foreach (var (list, electors) in _lists)
        {
            if (electors != congress || draws[compiled.Scenario.Constants.SharedList] <= 0)
                continue;
            var author = officers.ActorOf(list.From) is >= 0 and var maker ? loyalties.PatronOf(maker) : -1;
            var parts = _parts.AsSpan(list.To * compiled.HeadCount, compiled.HeadCount);
            var delegates = electorClasses.Counts(congress);
            var all = 0.0;
            for (var h = 0; h < parts.Length; h++)
                all += parts[h] = author >= 0 && IsPartner(author, h) ? delegates[h] + delegates[compiled.HeadCount + 1 + h] : 0;
            _author[list.To] = all > 0 ? author : -1;
            Lanes.Scale(parts, 1 / Math.Max(1, all), parts);
            revision.PowersChanged();
        }
    }

    /// <summary>Each head's part of the list for an organ; empty if its author has it alone.</summary>
    public ReadOnlySpan<double> Parts(int organ, int author) =>
        author >= 0 && _author[organ] == author ? _parts.AsSpan(organ * compiled.HeadCount, compiled.HeadCount) : [];

    /// <summary>The head who names a place on the list.</summary>
    public int Naming(int organ, int author, ulong place)
    {
        var parts = Parts(organ, author);
        var lot = parts.IsEmpty ? 0 : draws.Chance.Unit(Place, place, clock.Moment, compiled.Organs[organ].Key);
        for (var h = 0; h < parts.Length; h++)
        {
            if ((lot -= parts[h]) < 0)
                return h;
        }
        return author;
    }

    /// <summary>The head to whom a person owes their place: their own patron, if that is a partner.</summary>
    public int Sponsor(int organ, int author, int person) =>
        Parts(organ, author) is { IsEmpty: false } parts && loyalties.PatronOf(person) is >= 0 and var patron && parts[patron] > 0
            ? patron
            : Naming(organ, author, compiled.PersonKey[person]);

    /// <summary>A person's leaning to the partner whom they like best.</summary>
    public double Favour(int organ, int author, int person)
    {
        var parts = Parts(organ, author);
        var most = loyalties.LeaningTo(person, author);
        for (var h = 0; h < parts.Length; h++)
            most = parts[h] > 0 ? Math.Max(most, loyalties.LeaningTo(person, h)) : most;
        return most;
    }

    private bool IsPartner(int author, int head)
    {
        var person = compiled.Heads[head].Index;
        var side = head < compiled.Contenders ? blocs.Side[head] : AllianceSide.Neutral;
        var isAlly = side == AllianceSide.Bloc && author < compiled.Contenders && blocs.Side[author] == AllianceSide.Bloc;
        return head == author
            || (population.IsActive(person) && side != AllianceSide.Target && (isAlly || seats.Sits(person, compiled.Question.Prize)));
    }
}
