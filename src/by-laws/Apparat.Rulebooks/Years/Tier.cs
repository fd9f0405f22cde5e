namespace Apparat.Rulebooks;

/// <summary>A body as the count of years takes it: at one size, and with every way to each class of its seats.</summary>
internal sealed class Tier
{
    private const int UsualSize = 9;

    private readonly ChosenBody _chosen;

    /// <param name="id">That of the body.</param>
    /// <param name="rules">The rules as they were read. Their likely chain is counted.</param>
    /// <param name="sizeOf">Gives the size of another body; null if that depends on this one.</param>
    public Tier(string id, Organisation rules, Func<string, int?> sizeOf)
    {
        var book = rules.Chain.Likely.Book;
        (Id, _chosen) = (id, new(id, book));
        var stated = rules.Facts.Seats.TryGetValue(id, out var given) ? given : StatedSize(book, sizeOf);
        IsSizeAssumed = stated is null;
        var facts = rules.Facts with { Seats = rules.Facts.Seats.SetItem(id, stated ?? AssumedSize(book)), RefillsSeatsForLife = true };
        Rules = new(book, facts, rules.Cancel);
    }

    public string Id { get; }

    /// <summary>The rules with this body at its size.</summary>
    public Organisation Rules { get; }

    public SeatedBody Body => Rules[Id];

    public bool IsSizeAssumed { get; }

    /// <summary>The ids of the bodies and offices that have a hand in its seats.</summary>
    public IEnumerable<string> Sources => _chosen.Links.Where(link => !link.IsFromUnknown).Select(link => link.From).Distinct();

    /// <summary>The ways to some of its seats, first that of their chooser.</summary>
    public List<Grip> GripsOn(ChosenSeats seats) =>
        _chosen.Split.Groups.IndexOf(seats.Group) is >= 0 and var place ? _chosen.Grips[place] : [];

    private int? StatedSize(Rulebook book, Func<string, int?> sizeOf) =>
        (book.Find<SizeRow>(Id), _chosen.Seats) switch
        {
            ({ Least: { } least, Most: var most }, _) when least == most => least,
            _ when book.IsPerson(Id) => 1,
            (_, { Sum: { } sum }) => sum,
            (null, { Groups: [{ PerBranch.Seats: var each } delegates] }) when sizeOf(delegates.By.Id) is { } senders => (int)
                Math.Min(Organisation.MostMembers, (long)each * senders),
            (null, { Groups: [{ Verb: SeatGroup.VerbOfSitters } sitters] }) => sizeOf(sitters.By.Id),
            _ => null,
        };

    // Seats that are counted out must leave room for the rest.
    private int AssumedSize(Rulebook book)
    {
        var (range, counted) = (book.Find<SizeRow>(Id), _chosen.Seats?.Groups.Sum(group => group.Seats) ?? 0);
        var usual = counted < UsualSize ? UsualSize : (2 * counted) + 1;
        return Math.Max(range?.Least ?? 1, Math.Min(usual, range?.Most ?? usual));
    }
}
