namespace Apparat.Linting;

/// <summary>One step of a takeover.</summary>
/// <param name="Month">By which month after the first day it is done at the earliest.</param>
/// <param name="Deed">What is had or done then: "Board", "they vote in Members".</param>
/// <param name="Provision">Under which provision; null if the charter says nothing about it.</param>
public sealed record AttackStep(int Month, string Deed, string? Provision)
{
    /// <summary>True if <see cref="Deed"/> names seats that are won, false if it says what the attackers do.</summary>
    public bool WinsSeats { get; init; }
}

/// <summary>How a takeover goes: who does it, how many people it takes, by when, under which clauses, and what could stop it.</summary>
/// <param name="Attackers">Who they are: "2 of 3 in Secretariat", "101 people who join Members".</param>
/// <param name="People">How many people that is.</param>
/// <param name="Aim">What they can do: "take control".</param>
/// <param name="Steps">How, in order; at least one.</param>
/// <param name="Checks">Who outside can still undo it, and what else stands in the way.</param>
/// <param name="From">The day from which months are counted; null if none is known.</param>
public sealed record AttackStory(
    string Attackers,
    People People,
    string Aim,
    ImmutableArray<AttackStep> Steps,
    ImmutableArray<string> Checks,
    DateOnly? From = null
)
{
    /// <summary>The story: what they can do, one sentence for each date, and what could stop them.</summary>
    public string Text => $"{Claim} {string.Join(' ', Stages.Select(stage => stage.Text))} {Stops}";

    internal string Claim => $"{Attackers} can {Aim} {When(Steps.Max(s => s.Month))}.";

    /// <summary>For each date, its first step and the sentence on all its steps.</summary>
    internal IEnumerable<(AttackStep First, string Text)> Stages
    {
        get
        {
            var dates = Steps.GroupBy(s => s.Month).OrderBy(g => g.Key).ToList();
            return dates.Select(g => (g.First(), Sentence(dates.Count == 1 ? Deeds(g) : $"{When(g.Key)}, {Deeds(g)}")));
        }
    }

    internal string Stops =>
        Checks.IsEmpty ? "Nothing in these rules stops them." : $"What could still stop them: {string.Join("; ", Checks)}.";

    /// <summary>The day of a step; null if no first day is known.</summary>
    public DateOnly? Day(AttackStep step) => step is null ? null : From?.AddMonths(step.Month);

    private static string Deeds(IEnumerable<AttackStep> steps)
    {
        var cited = steps.ToLookup(s => s.WinsSeats, s => s.Provision is null ? s.Deed : $"{s.Deed} (clause {s.Provision})");
        var deeds = cited[false].ToList();
        if (cited.Contains(true))
            deeds.Add($"they control {LintContext.And([.. cited[true]])}");
        return string.Join(", then ", deeds);
    }

    private static string Sentence(string text) => $"{Writing.Capital(text)}.";

    private string When(int month) =>
        month == 0 ? "at once"
        : From is { } day ? Invariant($"by {day.AddMonths(month):MMMM yyyy}")
        : Invariant($"by month {month}");
}
