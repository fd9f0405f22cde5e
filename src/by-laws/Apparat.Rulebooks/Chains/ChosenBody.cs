namespace Apparat.Rulebooks;

/// <summary>How a side holds a body.</summary>
/// <param name="Grips">One for each group of seats that the side has, the largest first.</param>
/// <param name="IsSure">Whether they are settled, and a majority at any size.</param>
internal sealed record BodyHold(ChosenBody Body, List<Grip> Grips, bool IsSure);

/// <summary>A body with every way to each group of its seats.</summary>
internal sealed class ChosenBody
{
    private readonly Rulebook _book;

    public ChosenBody(string id, Rulebook book)
    {
        (Id, _book, Seats) = (id, book, book.SeatsOf(id));
        IsElectorate = book.IsElectorate(id);
        IsOutside = id != BodyIds.Board && !IsElectorate && (book.Find<OutsideRow>(id)?.IsOutside ?? SeemsOutside());
        SitsForLife = id != BodyIds.Board && !IsElectorate && book.Find<TermRow>(id) is { IsForLife: true };
        Split = IsElectorate || IsFinal ? new([], null) : new(Seats?.Groups ?? [], book.Find<SizeRow>(id));
        var powers = new PowersOver(id, book);
        Grips =
            IsFinal
                ?
                [
                    [],
                ]
            : IsElectorate
                ?
                [
                    [.. powers.OnMembers()],
                ]
            : [.. Split.Groups.Select(List<Grip> (group) => group.By == SeatChooser.ByOffice ? [] : [Filling(group), .. powers.On(group)])];
    }

    public string Id { get; }

    /// <summary>Null if nothing says who fills them.</summary>
    public SeatRow? Seats { get; }

    public SeatSplit Split { get; }

    /// <summary>For each group of <see cref="Split"/>, the ways to it. The ordinary members are one group.</summary>
    public ImmutableArray<List<Grip>> Grips { get; }

    public IEnumerable<Link> Links => Grips.SelectMany(ways => ways).SelectMany(grip => grip.Links);

    public bool IsElectorate { get; }

    private bool IsOutside { get; }

    public bool SitsForLife { get; }

    /// <summary>Whether nobody under these rules chooses it.</summary>
    public bool IsFinal => IsOutside || (SitsForLife && Seats is null or { Certainty: Certainty.PleaseCheck });

    /// <summary>The id of the body that fills most of its seats; null if none is known to.</summary>
    public string? MainChooser => Seats?.Choosers.Select(by => by.Id).FirstOrDefault(Split.GivesMostTo);

    /// <summary>Null if the side cannot have more than half of its seats.</summary>
    public BodyHold? HeldBy(HashSet<string> side, bool mustBeSure)
    {
        var sure = GripsOf(side, grip => grip.IsSure);
        if (IsMajority(sure) == Likelihood.Yes)
            return new(this, LargestFirst(sure), IsSure: true);
        return !mustBeSure && GripsOf(side, _ => true) is var all && IsMajority(all) != Likelihood.No
            ? new(this, LargestFirst(all), IsSure: false)
            : null;
    }

    private Grip?[] GripsOf(HashSet<string> side, Func<Grip, bool> counts)
    {
        Func<Link, bool> isOfSide = link => side.Contains(link.From);
        Predicate<Grip> isUsable = grip => counts(grip) && grip.Links.All(isOfSide);
        return [.. Grips.Select(ways => ways.FindAll(isUsable).MaxBy(grip => grip.MostSeats ?? int.MaxValue))];
    }

    // A power that counts its seats has so many in all, however many groups it reaches.
    private Likelihood IsMajority(Grip?[] grips)
    {
        var taken = grips
            .Zip(Split.Groups, (grip, group) => (Grip: grip, Room: group.IsCounted ? group.Seats : int.MaxValue))
            .Where(one => one.Grip is { MostSeats: not null })
            .GroupBy(one => one.Grip!.Links[0].Rows[0].Key)
            .Sum(power => Math.Min(power.First().Grip!.MostSeats!.Value, power.Sum(one => (long)one.Room)));
        return Split.IsMajority(Array.ConvertAll(grips, grip => grip is { MostSeats: null }), taken);
    }

    private List<Grip> LargestFirst(Grip?[] grips) =>
        [.. grips.Zip(Split.Groups).OrderBy(one => (one.Second.IsCounted, -one.Second.Seats)).Select(one => one.First).OfType<Grip>()];

    private Grip Filling(SeatGroup group) =>
        new(
            [new(group.By.Id, LinkKind.Chooses, Id, Seats is null ? [] : [Seats]) { Group = group }],
            Seats is { Certainty: Certainty.PleaseCheck } or { Exceptions: [_, ..] } ? Seats : null
        );

    // A reply may name somebody without a block, or give them only seats that go with an office elsewhere.
    private bool SeemsOutside() =>
        Seats?.Groups.All(group => group.By == SeatChooser.ByOffice)
        ?? _book.Find<BodyRow>(Id) is { Role: BodyIds.Outside, Certainty: Certainty.ReadByModel };
}
