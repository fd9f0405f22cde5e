namespace Apparat.Reviewing;

/// <summary>One of the few points that a review shows: a <see cref="WeakPoint"/> or an <see cref="OpenQuestion"/> in brief.</summary>
public sealed record ReviewPoint
{
    /// <summary>Stands above the points of a short review. Even one that needs no check can be a misreading.</summary>
    internal const string Heading = "Possible weak points";

    /// <summary>The key of its weak point or question.</summary>
    public required string Key { get; init; }

    /// <summary>The id of its lint rule; empty if only a language model sees it.</summary>
    public required string Rule { get; init; }

    /// <summary>How bad it is.</summary>
    public required Severity Severity { get; init; }

    /// <summary>What is wrong, in one line without a full stop.</summary>
    public required string Statement { get; init; }

    /// <summary>What that lets whom do, in a sentence or two.</summary>
    public required string Effect { get; init; }

    /// <summary>The words that show it; null if the point is that the rules are silent.</summary>
    public QuotedClause? Clause
    {
        get => Clauses.FirstOrDefault();
        init => Clauses = value is null ? [] : [value];
    }

    /// <summary>The same with the further sentences that a language model cites.</summary>
    public ImmutableArray<QuotedClause> Clauses { get; init; } = [];

    /// <summary>Whether it is a language model's judgement.</summary>
    public bool IsOfModel { get; init; }

    /// <summary>What would stop it, in a sentence.</summary>
    public required string Fix { get; init; }

    /// <summary>The one question to which a no would refute it; empty if it is certain.</summary>
    public string Check { get; init; } = "";

    /// <summary>Whether it needs no check.</summary>
    public bool IsCertain => Check.Length == 0 && !IsOfModel;

    /// <summary>"certain", "likely" or "read by a language model".</summary>
    public string Certainty =>
        IsOfModel ? RulesSheet.ReadByModel
        : IsCertain ? "certain"
        : "likely";

    /// <summary>Whether the opening of the review has told it already.</summary>
    internal bool IsInOpening { get; init; }

    /// <summary>Its whole story, step by step.</summary>
    internal ImmutableArray<StoryStep> Steps { get; init; } = [];
}
