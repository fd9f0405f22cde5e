namespace Apparat;

/// <summary>The design choices of the model with their alternatives, for the robustness check.</summary>
internal static class ModellingChoices
{
    private const string Leanings = "leanings";

    /// <summary>A choice, before its change is parsed for a scenario.</summary>
    /// <param name="Name">What was chosen.</param>
    /// <param name="Standard">As it is.</param>
    /// <param name="Alternative">As it could be.</param>
    /// <param name="Needs">The parameter that a scenario must have for the choice to be one; null if every scenario has it.</param>
    /// <param name="Sentence">The change that makes it so.</param>
    public sealed record Choice(string Name, string Standard, string Alternative, string? Needs, string Sentence);

    /// <summary>The choices: ways of making one number of many first, then fixed constants.</summary>
    public static ImmutableArray<Choice> All { get; } =
    [
        new(
            "reputation of a side",
            "that of its most respected leader",
            "the sum over its leaders",
            "b_pres",
            "without voters weigh prestige; with voters weigh prestige summed over a side"
        ),
        new("number of leaders on a side", "counts as 0.3 ln(1+n)", "does not count", "side_size", "side_size is 0"),
        new(
            "power of a side to punish",
            "that of its strongest leader",
            "that of all its leaders together",
            "b_fear",
            "without voters weigh their fears; with voters fear all who can reach them together"
        ),
        new(
            "whom voters fear",
            "the side they expect to win",
            "both sides equally",
            "b_fear",
            "without voters weigh their fears; with voters fear both sides without foresight"
        ),
        new("several powers over one seat", "each adds to the threat", "only the strongest counts", null, "joint_reach is 0"),
        new("risk to a person with several seats", "the average, weighted by rank", "only the highest seat counts", null, "all_seats is 0"),
        new("rank of a person", "their highest seat", "all their seats added up", null, "best_seat is 0"),
        new("reputation risked by taking sides", "45 to 80%", "a quarter", "stake", "stake is 0.25"),
        new("reputation risked by taking sides", "45 to 80%", "all of it", "stake", "stake is 1"),
        new("least loyalty of a supporter", "0.15", "0.05", null, "weakest_tie is 0.05"),
        new("least loyalty of a supporter", "0.15", "0.3", null, "weakest_tie is 0.3"),
        new("how support is counted", "split by loyalty (softmax)", "each member counts for one leader", "temperature", "temperature is 0"),
        new(
            "whom an alliance opposes",
            "the greatest threat on average",
            "the rival whom most contenders fear most",
            "a_I",
            "alliances balance against whoever is most feared"
        ),
        new("how alliances form", "against the greatest threat", "not at all", "a_I", "there are no alliances"),
        new(
            "how alliances form",
            "against the greatest threat",
            "the ultimate ruling coalition",
            "a_I",
            "alliances form the ultimate ruling coalition"
        ),
        new(
            "how alliances form",
            "against the greatest threat",
            "the minimal winning coalition",
            "a_I",
            "alliances form the minimal winning coalition"
        ),
        new(
            "how dislike of a policy grows",
            "by the square of the distance",
            "by the distance",
            "b_pol",
            "without voters weigh policy; with voters weigh policy by distance"
        ),
        new(
            "gratitude for a seat",
            "70% to the slate's author, 30% to the voters",
            "half each",
            null,
            "credit_list is 0.5; credit_votes is 0.5"
        ),
        new("candidates for a seat", "5", "3", null, "candidates is 3"),
        new("candidates for a seat", "5", "8", null, "candidates is 8"),
        new("error in judging loyalty without files", "0.3", "0.6", null, "file_noise is 0.6"),
        new("how evenly support is split (temperature)", "0.2", "0.1", "temperature", "temperature is 0.1"),
        new("how evenly support is split (temperature)", "0.2", "0.4", "temperature", "temperature is 0.4"),
        new("delay before a threat is noticed", "until a vote shows it", "none", "lag", "hidden is 0; lag is 0"),
        new("delay before a threat is noticed", "until a vote shows it", "6 months", "lag", "hidden is 0; lag is 6"),
        new("the list for a congress", "is shared by the ruling alliance", "is its author's alone", null, "shared_list is 0"),
        new("sanctions", "need a public offence", "need none", "b_step", "b_step is 0"),
        new("pull of the winning side", "about 3", "none", "b_band", "b_band is 0"),
        new("leaders at elections", "are elected as a list", "stand one by one", null, "whole_list is 0"),
        new("error in judging a threat", "0.02", "0.2", "threat_noise", "threat_noise is 0.2"),
        new("reluctance to join an alliance", "0.6", "none", "reluctance", "reluctance is 0"),
        new("weight of policy in joining an alliance", "4", "none", "policy_pull", "policy_pull is 0"),
        new("bias against removals", "0.5", "none", "status_quo", "status_quo is 0"),
        new("bias against removals", "0.5", "1", "status_quo", "status_quo is 2"),
        new("loyalty that passes to an heir", "half", "a quarter", "xi", "xi is 0.25"),
        new("loyalty that passes to an heir", "half", "three quarters", "xi", "xi is 0.75"),
        new("reputation that passes to heirs", "0.3", "none", "legacy", "legacy is 0"),
        new("suspicion caused by a withheld document", "0.1 to 0.3", "none", "ups", "ups is 0"),
        new("suspicion caused by a withheld document", "0.1 to 0.3", "0.4", "ups", "ups is 0.4"),
        new(
            "support for the holder at the start",
            "as in the scenario",
            "20% of members",
            Leanings,
            "the starting leaning to the holder is 0.2"
        ),
        new(
            "support for the holder at the start",
            "as in the scenario",
            "30% of members",
            Leanings,
            "the starting leaning to the holder is 0.3"
        ),
        new(
            "support for the holder at the start",
            "as in the scenario",
            "40% of members",
            Leanings,
            "the starting leaning to the holder is 0.4"
        ),
    ];

    /// <summary>
    /// The three channels through which a clause works on votes, each shut alone: what a clause did less what it does with one shut is what it
    /// did through that one.
    /// </summary>
    public static ImmutableArray<Choice> Channels { get; } =
    [
        new("gratitude", "people are loyal to those who chose them", "switched off", "l0", "without those placed owe their patron"),
        new("career", "voters weigh their own careers", "switched off", "b_off", "b_off is 0"),
        new("fear", "voters weigh their fears", "switched off", "b_fear", "b_fear is 0"),
    ];

    /// <summary>The choices that a scenario makes, each with its edit.</summary>
    /// <param name="choices">Those to choose from; all if left out.</param>
    public static ImmutableArray<ModellingChoice> Of(Scenario scenario, ImmutableArray<Choice> choices = default)
    {
        var known = scenario.Parameters.Select(p => p.Name).ToHashSet();
        if (scenario.Question is { } question && scenario.Cast.Branches.Any(b => b.Leanings.Any(l => l.Head == question.Holder)))
            known.Add(Leanings);
        return
        [
            .. (choices.IsDefault ? All : choices)
                .Where(c => c.Needs is null || known.Contains(c.Needs))
                .Select(c => new ModellingChoice(c.Name, c.Standard, c.Alternative, ScenarioFile.Change(scenario, [c.Sentence], [])!)),
        ];
    }

    /// <summary>Simulates the main outcome under every alternative, with and without some provisions.</summary>
    /// <param name="scenario">It must ask a question.</param>
    /// <param name="runs">Runs of each version.</param>
    /// <param name="struck">The provisions; null for the powers of the office asked about.</param>
    /// <param name="choices">The choices to go over.</param>
    /// <param name="runner">Runs the simulations; null for the threads of this machine.</param>
    /// <param name="progress">Receives progress.</param>
    /// <param name="cancel">When cancelled, the answer uses the finished runs and says so.</param>
    /// <exception cref="ArgumentException">The scenario has no question.</exception>
    public static Task<RobustnessAnswer> Run(
        Scenario scenario,
        ulong seed,
        int runs,
        IEnumerable<string>? struck,
        ImmutableArray<Choice> choices,
        IEnsembleRunner? runner = null,
        IProgress<EnsembleProgress>? progress = null,
        CancellationToken cancel = default
    ) =>
        Explain.Answer(
            new RobustnessStudy(scenario, Of(scenario, choices), seed, runs, [.. struck ?? []]),
            new EnsembleSet(),
            runner ?? new LocalRunner(),
            progress,
            cancel
        );
}
