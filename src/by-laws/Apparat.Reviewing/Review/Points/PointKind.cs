namespace Apparat.Reviewing;

/// <summary>What a point takes from the rules behind it.</summary>
internal enum Basis
{
    /// <summary>Who has a power.</summary>
    Power,

    /// <summary>That, and its majority or number.</summary>
    Figure,

    /// <summary>Something that no row says, such as whether the person concerned has a vote. Only a person can settle it.</summary>
    Words,

    /// <summary>Nothing. It claims that a rule is missing, and its clause only gives it a place.</summary>
    Gap,
}

/// <summary>One line of <see cref="PointTable"/> or <see cref="LoopholeTable"/>. <see cref="PointWording"/> fills in the names in braces.</summary>
/// <param name="Title">What can go wrong, without a capital or a full stop.</param>
/// <param name="Effect">What that lets whom do.</param>
/// <param name="Fix">What would stop it.</param>
internal sealed record PointKind(string Title, string Effect = "", string Fix = "")
{
    /// <summary>The gravity of a point that is the worst wherever it is found.</summary>
    public const double Worst = 1;

    /// <summary>What to ask while it rests on a guess. A no means that it is not there.</summary>
    public string Question { get; init; } = "Do its clauses mean that?";

    /// <summary>Its one sentence where it is <see cref="Grade.Common"/>; null if its title serves.</summary>
    public string? Remark { get; init; }

    /// <summary>What would stop it where its usual fix could strengthen a <see cref="Patron"/>; null if that fix never does.</summary>
    public string? FixBesidePatron { get; init; }

    /// <summary>Whether it is always <see cref="Grade.Common"/>, and so has no effect and no fix.</summary>
    public bool IsOnlyRemark => Fix.Length == 0;

    public Basis Basis { get; init; }

    /// <summary>The topic on which it claims that the rules say nothing more.</summary>
    public ByLawTopic? Lacks { get; init; }

    /// <summary>The decisions whose rows it rests on besides its cause, whether the rules have them or not.</summary>
    public ImmutableArray<string> AlsoNeeds { get; init; } = [];

    /// <summary>Whether it says that somebody can use a power as they like. A row that limits the power then denies it.</summary>
    public bool NeedsFreeHand { get; init; }

    /// <summary>How often it is the worst weak point of a document that has it; null to go by its loophole and its grade.</summary>
    public double? Gravity { get; init; }
}
