namespace Apparat.Studies;

/// <summary>Gives the sections of a report plain words for an explanation's outcome, office and clauses.</summary>
internal sealed record ExplanationWording(Explanation Answer, Frame Frame)
{
    /// <summary>The outcome said of the holder in words: <c>A is the last contender left in the Council</c>.</summary>
    public string Happens => SaidOf(Answer.Holder);

    /// <summary>The name of the outcome, for example <c>defeats</c>.</summary>
    public string Outcome => Answer.Scenario.Question!.Headline;

    /// <summary>The powers of the office, by provision name.</summary>
    public ImmutableHashSet<string> Powers { get; } = [.. Answer.Powers];

    /// <summary>The office asked about, with its article.</summary>
    public string Office => InText.The(Answer.Office);

    public string SaidOf(string who) => SaidOfOutcome(Answer.Scenario.Outcomes.First(o => o.Name == Outcome), who);

    public string SaidOfOutcome(Outcome outcome, string who) => InText.Say(outcome, Answer.Scenario, who);

    /// <summary>Several provisions in words, those of one wording listed once: <c>from the slate of Board (C2, C3)</c>.</summary>
    public IEnumerable<string> Words(IEnumerable<string> provisions) =>
        provisions
            .GroupBy(p => Frame.Provisions.GetValueOrDefault(p, ""))
            .SelectMany(g =>
                g.Key.Length == 0 ? g.AsEnumerable() : [$"{g.Key} ({string.Join(", ", g.Select(p => p.Split('/')[0]).Distinct())})"]
            );

    public static string And(IEnumerable<string> names) => Writing.List(names);

    /// <summary>The family of a share.</summary>
    public static PartKind KindOf(Share share, Shares shares) =>
        share.Kind switch
        {
            FactorKind.Rules => PartKind.Rules,
            FactorKind.People => PartKind.People,
            FactorKind.Events => PartKind.Events,
            _ => ReferenceEquals(share, shares.Baseline) ? PartKind.Baseline : PartKind.Luck,
        };
}
