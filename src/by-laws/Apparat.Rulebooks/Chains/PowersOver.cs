namespace Apparat.Rulebooks;

/// <summary>The powers by which others can decide who sits in a body without electing it.</summary>
internal sealed class PowersOver(string body, Rulebook book)
{
    private readonly Dictionary<string, List<PowerRow>> _known = [];

    /// <summary>To be the only nominator for some seats, to bar their candidates, or to empty and refill them.</summary>
    public IEnumerable<Grip> On(SeatGroup seats)
    {
        if (OnBallot(RuleIds.Nominate, seats) is var nominations && nominations.Exists(CanGiveAGrip))
            yield return new(LinksOf(LinkKind.Nominates, nominations), nominations.Find(IsGuessed)) { MostSeats = ReachOf(nominations) };
        foreach (var vetting in OnBallot(RuleIds.Vet, seats).Where(CanGiveAGrip))
            yield return AtWill(LinkKind.Vets, [vetting]);
        foreach (var removal in Reaching(RuleIds.Remove, seats).Where(CanGiveAGrip).Where(IsOfOthers))
        {
            foreach (var refill in Reaching(RuleIds.Vacancy, seats).Where(CanGiveAGrip).Where(IsOfOthers))
                yield return AtWill(LinkKind.Replaces, [removal, refill]);
        }
    }

    /// <summary>The powers of others to empty some seats at will, and all powers to fill a vacancy in them. Without one, their chooser does.</summary>
    /// <param name="seats">Their group.</param>
    /// <param name="number">How many they are. A power over fewer does not count.</param>
    public (List<PowerRow> Dismissals, List<PowerRow> Refills) Dismissing(SeatGroup seats, int number) =>
        (
            Reaching(RuleIds.Remove, seats).FindAll(power => IsFreeDismissal(power) && !(ReachOf([power]) < number)),
            [.. book.Powers(RuleIds.On(RuleIds.Vacancy, body)).Where(power => power.IsSure && power.Key.Body != BodyIds.Automatic)]
        );

    /// <summary>To admit the ordinary members alone, to expel them, and to hear any appeal.</summary>
    public IEnumerable<Grip> OnMembers()
    {
        var admissions = Known(RuleIds.Admit).FindAll(power => power.Key.Body != BodyIds.Automatic || CanGiveAGrip(power));
        foreach (var expulsion in Known(RuleIds.Expel).Where(expulsion => CanGiveAGrip(expulsion) && admissions.Exists(CanGiveAGrip)))
        {
            var limits = book.LimitsOf(expulsion);
            var appeals = limits.Appeals.ToList();
            yield return AtWill(LinkKind.Admits, [.. admissions, expulsion], appeals);
            if (limits.GuessedAppeal is not { } guess)
                continue;
            var withoutGuesses = AtWill(LinkKind.Admits, [.. admissions, expulsion], appeals.FindAll(appeal => appeal.IsSure));
            yield return withoutGuesses with
            {
                Doubted = withoutGuesses.Doubted ?? guess,
            };
        }
    }

    private List<PowerRow> Known(string decision) =>
        _known.TryGetValue(decision, out var known)
            ? known
            : _known[decision] = [.. book.Powers(RuleIds.On(decision, body)).Where(IsKnown)];

    // The learned reader only finds that a body has some part in a decision. That is no link.
    private bool IsKnown(PowerRow power) => power.IsGiven || book.Find<FreeRow>(power) is not null;

    private List<PowerRow> Reaching(string decision, SeatGroup seats) =>
        Known(decision).FindAll(power => book.Find<ScopeRow>(power) is not { Choosers: [_, ..] scope } || scope.Contains(seats.By.Id));

    // A chair whom the members elect stands on the same ballot as the board, unless it has rules of its own. A reply would list those.
    private List<PowerRow> OnBallot(string decision, SeatGroup seats) =>
        body == BodyIds.Chair
        && !book.IsReadByModel
        && book.IsElectorate(seats.By.Id)
        && !book.Rows.Any(row => row.Id == RuleIds.On(decision, body))
            ? new PowersOver(BodyIds.Board, book).Reaching(decision, seats)
            : Reaching(decision, seats);

    private bool IsOfOthers(PowerRow power) => power.Key.Body != body;

    private bool CanGiveAGrip(PowerRow power) => book.LimitsOf(power) is { IsLimited: false, NeedsVoters: false };

    private bool IsFreeDismissal(PowerRow power) => IsOfOthers(power) && CanGiveAGrip(power) && book.LimitsOf(power).IsAtWill;

    private int? ReachOf(List<PowerRow> powers) => powers.Min(power => book.Find<FreeRow>(power)?.MostSeats);

    private bool IsGuessed(PowerRow power) => book.Find<FreeRow>(power) is { Certainty: Certainty.PleaseCheck };

    private Grip AtWill(LinkKind kind, List<PowerRow> powers, params List<PowerRow> appeals) =>
        new(LinksOf(kind, [.. powers, .. appeals]), powers.Find(power => book.Find<FreeRow>(power) is null || IsGuessed(power)))
        {
            MostSeats = ReachOf(powers),
        };

    private ImmutableArray<Link> LinksOf(LinkKind kind, List<PowerRow> powers) =>
        [.. powers.GroupBy(power => power.Key.Body, (holder, own) => new Link(holder, kind, body, [.. own]))];
}
