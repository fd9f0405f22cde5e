namespace Apparat.Studies;

/// <summary>How one person does in one of several offices.</summary>
/// <param name="Office">The office.</param>
/// <param name="IsHis">Whether the person holds it on the first day.</param>
/// <param name="Powers">Its powers, by provision name.</param>
/// <param name="With">Whether anyone wins, and whether this person does, when they hold only this office.</param>
/// <param name="Without">The same with the powers of the office struck.</param>
/// <param name="Worth">How often the person wins in this office, and how often in none of the offices.</param>
public sealed record ManInOffice(
    string Office,
    bool IsHis,
    ImmutableArray<string> Powers,
    WhetherAndWho With,
    WhetherAndWho Without,
    Difference Worth
);

/// <summary>
/// Tries one person in each of several offices, and in none. Any other listed office that they held goes to the other contenders in equal
/// parts of the runs.
/// </summary>
/// <param name="scenario">The scenario as read.</param>
/// <param name="outcome">The outcome, said of that person.</param>
/// <param name="man">Who; a contender.</param>
/// <param name="offices">The offices, or organs of which the person takes one seat.</param>
/// <param name="runs">Runs per version.</param>
internal sealed class ManInOffices(Scenario scenario, Outcome outcome, PersonId man, ImmutableArray<OrganId> offices, ulong seed, int runs)
    : IStudy<ImmutableArray<ManInOffice>>
{
    private readonly ImmutableArray<PersonId> _others = [.. scenario.Cast.Contenders.Where(c => c != man)];

    /// <summary>The versions it looks at.</summary>
    public IReadOnlyList<EnsemblePlan> Plans() =>
        [InNone(), .. offices.SelectMany(o => new[] { In(o, powers: true), In(o, powers: false) })];

    public IReadOnlyList<EnsemblePlan> Needs(EnsembleSet soFar) => soFar.Missing(Plans());

    public ImmutableArray<ManInOffice> Read(EnsembleSet ensembles)
    {
        var said = Statement.Of(outcome, scenario[man], scenario);
        var none = ensembles.Rows(InNone());
        return
        [
            .. offices.Select(o =>
            {
                var with = ensembles.Rows(In(o, powers: true));
                return new ManInOffice(
                    scenario.Charter[o].Name,
                    IsHis(o),
                    OfficePowers.Of(scenario.Charter, o),
                    WhetherAndWho.Of(outcome, man, scenario, with),
                    WhetherAndWho.Of(outcome, man, scenario, ensembles.Rows(In(o, powers: false))),
                    Difference.Of(said, with, none)
                );
            }),
        ];
    }

    /// <summary>The exact terms of each comparison of an office with none.</summary>
    public IEnumerable<Passport> Passports(EnsembleSet ensembles) =>
        offices.Select(o =>
        {
            var (first, second) = IsHis(o) ? (In(o, powers: true), InNone()) : (InNone(), In(o, powers: true));
            return Passport.Of(
                $"{scenario[man].Name} in {scenario.Charter[o].Name} or in none of these offices",
                Statement.Of(outcome, scenario[man], scenario).Sentence,
                first,
                second,
                ensembles
            );
        });

    private bool IsHis(OrganId office) => OfficeOrMan.FirstHolder(scenario, office) == man || scenario[man].Holds.Contains(office);

    private EnsemblePlan In(OrganId office, bool powers)
    {
        var struck = OfficePowers.Of(scenario.Charter, office);
        return Plan([
            .. offices.Where(o => o != office).Select(Given),
            IsHis(office) ? null : new ChangeHolder(new HolderChange(office, [man])),
            powers || struck.IsEmpty ? null : new Strike(struck),
        ]);
    }

    private EnsemblePlan InNone() => Plan(offices.Select(Given));

    private ChangeHolder? Given(OrganId office) => IsHis(office) ? new ChangeHolder(new HolderChange(office, _others)) : null;

    private EnsemblePlan Plan(IEnumerable<Amendment?> changes) =>
        EnsemblePlan.Of(scenario, AmendmentListFlattener.Join(changes), seed, runs) with
        {
            Watched = Watched.Only(outcome.Name),
        };
}
