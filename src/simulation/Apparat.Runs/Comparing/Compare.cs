namespace Apparat.Studies;

/// <summary>The outcomes and measures of two versions, simulated with the same random draws.</summary>
/// <param name="Scenario">The scenario as read.</param>
/// <param name="FirstWorld">The first version in the reader's words.</param>
/// <param name="SecondWorld">The second version in the reader's words.</param>
/// <param name="Runs">Runs they have in common.</param>
/// <param name="Seed">The seed.</param>
/// <param name="Outcomes">Every outcome that was watched, said of every contender, and of someone.</param>
/// <param name="Measures">Every measure of every contender, on the last day; once what is the same for everyone.</param>
/// <param name="FirstFingerprint">Fingerprint of the first version's runs.</param>
/// <param name="SecondFingerprint">Fingerprint of the second version's runs.</param>
public sealed record Comparison(
    Scenario Scenario,
    string FirstWorld,
    string SecondWorld,
    long Runs,
    ulong Seed,
    ImmutableArray<Difference> Outcomes,
    ImmutableArray<MeanDifference> Measures,
    Fingerprint FirstFingerprint,
    Fingerprint SecondFingerprint
) : IAnswer
{
    /// <inheritdoc/>
    public string Title => $"{FirstWorld} / {SecondWorld}";

    /// <inheritdoc/>
    public IEnumerable<Difference> Differences => Outcomes;

    /// <inheritdoc/>
    public bool IsForward => Branches.IsEmpty;

    /// <summary>Days from which recorded seats are left in either version.</summary>
    public ImmutableArray<DateOnly> Branches { get; init; } = [];

    IEnumerable<DateOnly> IAnswer.Branches => Branches;

    /// <summary>The difference for an outcome said of a person.</summary>
    /// <exception cref="KeyNotFoundException">The outcome was not kept of that person.</exception>
    public Difference this[Outcome outcome, Person subject]
    {
        get
        {
            var text = Statement.Of(outcome, subject).Text;
            return Outcomes.FirstOrDefault(d => d.Statement == text) ?? throw new KeyNotFoundException($"{text} was not kept.");
        }
    }
}

/// <summary>Runs two versions with the same random draws and compares every outcome that is watched in both, and every measure.</summary>
/// <param name="first">One version.</param>
/// <param name="second">The other; same scenario and seed.</param>
internal sealed class Compare(EnsemblePlan first, EnsemblePlan second) : IStudy<Comparison>
{
    public IReadOnlyList<EnsemblePlan> Needs(EnsembleSet soFar) => soFar.Missing([first, second]);

    public Comparison Read(EnsembleSet ensembles)
    {
        var scenario = first.Scenario;
        var (a, b) = Rows.Paired(ensembles.Rows(first), ensembles.Rows(second));
        var people = scenario.Cast.Contenders.Select(c => scenario[c]).ToArray();
        return new(
            scenario,
            first.WorldName,
            second.WorldName,
            a.Count,
            first.Seed,
            [
                .. scenario
                    .Outcomes.Where(o => Watches(o.Name))
                    .SelectMany(o => people.Select(p => Statement.Of(o, p, scenario)).Append(Statement.OfSomeone(o, scenario)))
                    .Select(s => Difference.Of(s, a, b)),
            ],
            [.. MeanDifference.All(scenario, a, b)],
            a.Fingerprint,
            b.Fingerprint
        )
        {
            Branches = [.. new[] { first.World.ReplayUntil, second.World.ReplayUntil }.OfType<DateOnly>().Distinct()],
        };

        bool Watches(string name) => first.Watched.Has(name) && second.Watched.Has(name);
    }
}
