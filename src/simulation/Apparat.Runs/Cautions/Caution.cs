using Apparat.Register;

namespace Apparat.Studies;

/// <summary>A warning about an answer: where it applies, what is the case, why it matters and what to do.</summary>
/// <param name="Id">Its short name, for links and filters.</param>
/// <param name="Where">Which answer or number.</param>
/// <param name="What">What is the case.</param>
/// <param name="Why">Why it matters.</param>
/// <param name="Do">What to do about it; empty if nothing can be done.</param>
public sealed record Warning(string Id, string Where, string What, string Why, string Do)
{
    /// <summary>What exactly it is about, item by item, where that is a list; most readers skip it.</summary>
    public ImmutableArray<string> Details { get; init; } = [];
}

/// <summary>A check that may warn about an answer. To add one, add a subclass.</summary>
internal abstract partial record Caution
{
    /// <summary>Those of this project, which see every answer.</summary>
    [Every]
    public static partial ImmutableArray<Caution> All { get; }

    /// <summary>Its short name.</summary>
    public abstract string Id { get; }

    /// <summary>Its place in the list: the lowest rank is shown first.</summary>
    public virtual int Rank => 5;

    /// <summary>What it has to say about an answer; nothing if it does not apply.</summary>
    public abstract IEnumerable<Warning> Meet(IAnswer answer);

    /// <summary>What all cautions have to say about an answer, the gravest first.</summary>
    public static ImmutableArray<Warning> AllFor(IAnswer answer) =>
        [
            .. All.Concat(answer.OwnCautions)
                .OrderBy(caution => caution.Rank)
                .ThenBy(caution => caution.Id, StringComparer.Ordinal)
                .SelectMany(caution => caution.Meet(answer)),
        ];
}
