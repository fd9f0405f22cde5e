namespace Apparat.Vocabulary;

/// <summary>The sentences that make an <see cref="InfluenceNetwork"/>.</summary>
internal abstract record Listening : Participation
{
    // Published weights are rounded, so they may add up to a little more than 100%.
    private const double MostWeight = 1.01;

    public override string Forum(Scenario scenario) => "listening";

    public override Discussion Open(Scenario scenario, IReadOnlyList<Participation> sentences) => new InfluenceNetwork(scenario, sentences);

    public override IEnumerable<(string What, string Repair)> Faults(Scenario scenario, IReadOnlyList<Participation> sentences) =>
        from ties in sentences.OfType<ListensTo>().GroupBy(t => t.Listener)
        let sum = ties.Sum(t => t.Weight.ToDouble())
        where sum > MostWeight
        select ($"The weights with which {scenario[ties.Key].Name} listens add up to {100 * sum:0.#}%.", "Lower them to 100% or less.");
}

/// <summary>A tie in an opinion network (Friedkin and Johnsen 1999). The weight that people give to nobody else goes to their own view.</summary>
[Sentence("{listener} listens/listen to {speaker} with weight {weight}", Example = "Anna listens to Bert with weight 30%")]
internal sealed record ListensTo(PersonId Listener, PersonId Speaker, Ratio Weight) : Listening
{
    public override IEnumerable<PersonId> People() => [Listener, Speaker];
}

/// <summary>How far a person in an opinion network leaves their first view. Without this sentence it is the weight that they give to others.</summary>
[Sentence("{listener} is/are {part} open to influence", Example = "Anna is 80% open to influence")]
internal sealed record OpenToInfluence(PersonId Listener, Ratio Part) : Listening
{
    public override IEnumerable<PersonId> People() => [Listener];
}
