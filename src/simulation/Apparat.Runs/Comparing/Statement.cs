namespace Apparat.Studies;

/// <summary>Something that is true or not of a run: one outcome said of one contender, or several of them joined.</summary>
/// <param name="Outcome">The name of the outcome.</param>
/// <param name="Text">In the reader's words, for example <c>defeats(A)</c>.</param>
/// <param name="Columns">The columns of truths it is made of.</param>
/// <param name="All">True if all must hold; false if one is enough.</param>
public sealed record Statement(string Outcome, string Text, ImmutableArray<string> Columns, bool All = true)
{
    /// <summary>The same as a plain sentence without a full stop: <c>Ada is the last contender left in the Board</c>.</summary>
    public string Sentence { get; init; } = Text;

    /// <summary>What must be watched to know it.</summary>
    public Watched Watched => Watched.Only(Outcome);

    /// <summary>An outcome said of a person.</summary>
    public static Statement Of(Outcome outcome, Person subject)
    {
        ArgumentNullException.ThrowIfNull(outcome);
        ArgumentNullException.ThrowIfNull(subject);
        return new(outcome.Name, $"{outcome.Name}({subject.Name})", [ColumnName.Of(outcome, subject)]);
    }

    /// <summary>An outcome said of a person, with its plain sentence.</summary>
    public static Statement Of(Outcome outcome, Person subject, Scenario scenario) =>
        Of(outcome, subject) with
        {
            Sentence = InText.Say(outcome, scenario, subject.Name),
        };

    /// <summary>An outcome that holds of at least one contender.</summary>
    public static Statement OfSomeone(Outcome outcome, Scenario scenario)
    {
        ArgumentNullException.ThrowIfNull(outcome);
        ArgumentNullException.ThrowIfNull(scenario);
        return new(
            outcome.Name,
            $"{outcome.Name}(someone)",
            [.. scenario.Cast.Contenders.Select(c => ColumnName.Of(outcome, scenario[c]))],
            All: false
        )
        {
            Sentence = InText.SayOfContenders(outcome, scenario, holds: true),
        };
    }

    /// <summary>An outcome that holds of each of several people; only those of whom it is kept, the contenders, are asked.</summary>
    public static Statement OfEach(Outcome outcome, string name, IEnumerable<PersonId> people, Scenario scenario)
    {
        ArgumentNullException.ThrowIfNull(outcome);
        ArgumentNullException.ThrowIfNull(scenario);
        return new(
            outcome.Name,
            $"{outcome.Name}({name})",
            [.. people.Where(scenario.Cast.Contenders.Contains).Select(p => ColumnName.Of(outcome, scenario[p]))]
        )
        {
            Sentence = InText.Say(outcome, scenario, $"each of {name}"),
        };
    }

    /// <summary>A group of rivals is defeated: each has fallen, from a seat that they once had.</summary>
    internal static Statement OfDefeat(Outcome fall, RivalGroup rivals, Scenario scenario)
    {
        var seats = scenario.Charter.SeatsOf(scenario.Question!.Prize);
        var outsiders = rivals.People.Select(p => scenario[p]).Where(p => !p.Holds.Intersect(seats).Any());
        return OfEach(fall, rivals.Name, rivals.People, scenario) with
        {
            NotFromTheStart = [.. outsiders.Select(p => ColumnName.SettledOf(fall, p))],
        };
    }

    /// <summary>Columns of turns. It does not hold in a run where one of them is the first turn.</summary>
    private ImmutableArray<string> NotFromTheStart { get; init; } = [];

    /// <summary>Its truth in each run: 1 or 0.</summary>
    /// <exception cref="KeyNotFoundException">The runs lack a column.</exception>
    internal double[] In(Rows rows)
    {
        var truth = new double[rows.Count];
        if (truth.Length == 0)
            return truth;
        Array.Fill(truth, All ? 1 : 0);
        foreach (var column in Columns)
        {
            var values = rows[column];
            for (var i = 0; i < truth.Length; i++)
                truth[i] = All ? Math.Min(truth[i], values[i]) : Math.Max(truth[i], values[i]);
        }
        foreach (var turns in NotFromTheStart.Select(column => rows[column]))
        {
            for (var i = 0; i < truth.Length; i++)
                truth[i] = turns[i] == 0 ? 0 : truth[i];
        }
        return truth;
    }
}
