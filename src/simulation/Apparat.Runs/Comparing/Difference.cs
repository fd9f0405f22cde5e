namespace Apparat.Studies;

/// <summary>How often a statement holds in two versions with the same random draws.</summary>
/// <param name="Statement">What is said.</param>
/// <param name="FirstWorld">The first version in the reader's words.</param>
/// <param name="SecondWorld">The second version in the reader's words.</param>
/// <param name="Counts">In how many runs it holds in both, in one, in neither.</param>
public sealed record Difference(string Statement, string FirstWorld, string SecondWorld, PairedCounts Counts)
{
    /// <summary>The statement as a plain sentence without a full stop.</summary>
    public string Sentence { get; init; } = Statement;

    /// <summary>The first version of the rules, for people.</summary>
    public string FirstVersion { get; init; } = FirstWorld;

    /// <summary>The second version of the rules, for people.</summary>
    public string SecondVersion { get; init; } = SecondWorld;

    /// <summary>How often the deeds of the two versions were carried out.</summary>
    public ImmutableArray<DeedCount> Deeds { get; init; } = [];

    /// <summary>P(statement) in the first version, with Wilson's interval.</summary>
    public Estimate First => Proportion.Wilson(Counts.Both + Counts.OnlyFirst, Counts.Runs);

    /// <summary>P(statement) in the second version, with Wilson's interval.</summary>
    public Estimate Second => Proportion.Wilson(Counts.Both + Counts.OnlySecond, Counts.Runs);

    /// <summary>First minus second, with the interval of paired proportions.</summary>
    public Estimate Change => Counts.Difference;

    /// <summary>How far the first version was necessary and sufficient for the statement.</summary>
    public Necessity Necessity => new(Counts);

    /// <summary>Compares a statement over the runs two versions have in common.</summary>
    internal static Difference Of(Statement statement, Rows first, Rows second)
    {
        var (a, b) = Rows.Paired(first, second);
        return new(statement.Text, first.World, second.World, PairedCounts.Of(statement.In(a), statement.In(b)))
        {
            Sentence = statement.Sentence,
            FirstVersion = first.Version,
            SecondVersion = second.Version,
            Deeds = DeedCount.Sum([.. a.Deeds, .. b.Deeds]),
        };
    }
}

/// <summary>The mean of a column in two versions with the same random draws, over the runs in which both have a value.</summary>
/// <param name="Column">The column.</param>
/// <param name="Subject">The contender it is about, as printed; empty if it is the same for everyone.</param>
/// <param name="Meaning">What it tells, in a line.</param>
/// <param name="Unit">Its unit.</param>
/// <param name="First">Its mean in the first version.</param>
/// <param name="Second">Its mean in the second version.</param>
/// <param name="Change">First minus second, paired.</param>
public sealed record MeanDifference(
    string Column,
    string Subject,
    string Meaning,
    string Unit,
    Estimate First,
    Estimate Second,
    Estimate Change
)
{
    /// <summary>The body it is measured in; empty if it is in none.</summary>
    public string Body { get; init; } = "";

    /// <summary>Compares a measure of somebody over the runs two versions have in common.</summary>
    internal static MeanDifference Of(Scenario scenario, Measure measure, Person person, Rows first, Rows second) =>
        Of(ColumnName.Of(measure, person), measure.IsOfNobody ? "" : person.Name, measure.Meaning, measure.Unit, first, second) with
        {
            Body = scenario.Charter.Organs.FirstOrDefault(o => ColumnName.Slug(o.Name) == measure.About)?.Name ?? "",
        };

    /// <summary>Every measure of every contender that both versions keep; once what is the same for everyone.</summary>
    internal static IEnumerable<MeanDifference> All(Scenario scenario, Rows first, Rows second)
    {
        var people = scenario.Cast.Contenders.Select(c => scenario[c]).ToArray();
        return scenario.Measures.SelectMany(m =>
            (m.IsOfNobody ? people.Take(1) : people)
                .Where(p => first.Has(ColumnName.Of(m, p)) && second.Has(ColumnName.Of(m, p)))
                .Select(p => Of(scenario, m, p, first, second))
        );
    }

    /// <summary>Compares a column over the runs two versions have in common.</summary>
    internal static MeanDifference Of(string column, string subject, string meaning, string unit, Rows first, Rows second)
    {
        var (a, b) = Rows.Paired(first, second);
        Moments one = new(),
            two = new(),
            change = new();
        if (a.Count > 0)
        {
            var (x, y) = (a[column], b[column]);
            for (var i = 0; i < x.Length; i++)
            {
                if (double.IsNaN(x[i]) || double.IsNaN(y[i]))
                    continue;
                one.Add(x[i]);
                two.Add(y[i]);
                change.Add(x[i] - y[i]);
            }
        }
        return new(column, subject, meaning, unit, one.Estimate, two.Estimate, change.Estimate);
    }
}
