namespace Apparat.Reviewing;

/// <summary>
/// One thing that can go wrong. Findings with the same cause make one weak point. A review states it, or asks about it while it rests
/// on a guess.
/// </summary>
public sealed record WeakPoint
{
    /// <summary>Stands above the points of a short review. Even one that needs no check can be a misreading.</summary>
    internal const string Heading = "Possible weak points";

    /// <summary>Its lint rule and the body that it is about. It stays the same when other clauses change.</summary>
    public required string Key { get; init; }

    /// <summary>The id of its lint rule; empty if no lint rule found it.</summary>
    public string Rule { get; init; } = "";

    /// <summary>How bad it is.</summary>
    public required Severity Severity { get; init; }

    /// <summary>The same in a word or two.</summary>
    public string Level =>
        Severity switch
        {
            Severity.Error => "Serious",
            Severity.Warning => "Worth fixing",
            _ => "Good to know",
        };

    /// <summary>What is wrong, in one line without a full stop.</summary>
    public required string Statement { get; init; }

    /// <summary>What that lets whom do, in a sentence or two.</summary>
    public string Effect { get; init; } = "";

    /// <summary>How it would happen, step by step.</summary>
    public ImmutableArray<StoryStep> Steps { get; init; } = [];

    /// <summary>The steps as one paragraph.</summary>
    public string Story => string.Join(' ', Steps.Select(step => step.Text));

    /// <summary>The clauses that cause it, the most important first.</summary>
    public ImmutableArray<QuotedClause> Clauses { get; init; } = [];

    /// <summary>The first of them; null if the point is that the rules are silent.</summary>
    public QuotedClause? Clause => Clauses.FirstOrDefault();

    /// <summary>What stands in its way today, a sentence each.</summary>
    public ImmutableArray<string> Safeguards { get; init; } = [];

    /// <summary>What would stop it, in brief.</summary>
    public required string Fix { get; init; }

    /// <summary>The same in full, where there is more to say.</summary>
    public string Advice
    {
        get => field ?? Fix;
        init;
    }

    /// <summary>The left-out words, assumed numbers and sentences not understood that it depends on.</summary>
    public ImmutableArray<string> Caveats { get; init; } = [];

    /// <summary>The findings of the linter behind it, the main one first.</summary>
    public ImmutableArray<Finding> Findings { get; init; } = [];

    /// <summary>The chance that it is there, by the built-in reader. A language model gives none, so its points have 1.</summary>
    public double Probability { get; init; } = 1;

    /// <summary>What may be wrong, and the one question that would settle it; empty if the review states the point.</summary>
    public string Question { get; init; } = "";

    internal bool IsQuestion => Question.Length > 0;

    /// <summary>The one question to which a no would refute it; empty if it is certain.</summary>
    public string Check { get; init; } = "";

    /// <summary>Whether it is a language model's judgement.</summary>
    public bool IsOfModel { get; init; }

    /// <summary>Whether it needs no check.</summary>
    public bool IsCertain => Check.Length == 0 && !IsOfModel;

    /// <summary>"certain", "likely" or "read by a language model".</summary>
    public string Certainty =>
        IsOfModel ? RulesSheet.ReadByModel
        : IsCertain ? "certain"
        : "likely";

    /// <summary>The amendment against it; null if none was asked for, or none was found.</summary>
    public DraftMotion? Motion { get; init; }

    /// <summary>Why the usual fix could not be put into the words of the document; empty if it could, or if there is none.</summary>
    internal string WhyNoMotion { get; init; } = "";

    /// <summary>Whether Apparat has no wording for a fix, so that asking for a motion is in vain.</summary>
    internal bool LacksWording { get; init; }

    /// <summary>Whether the opening of the review has told it already.</summary>
    internal bool IsInOpening { get; init; }

    /// <summary>Whether it is likely enough, and borne out by its clause, to be among the few points of a short review.</summary>
    internal bool MayBeShown { get; init; } = true;

    /// <summary>How often such a weak point is the worst of its document.</summary>
    internal double Gravity { get; init; }

    /// <summary>What a short review quotes: the first clause, or all that a language model cites.</summary>
    internal ImmutableArray<QuotedClause> ClausesInBrief => IsOfModel ? Clauses : [.. Clauses.Take(1)];

    /// <summary>What to read in order to answer the <see cref="Question"/>.</summary>
    public ImmutableArray<QuotedClause> ClausesToRead { get; init; } = [];

    /// <summary>The ids of the unsure answers on the page of rules that the question turns on. With none, a yes or no settles it.</summary>
    internal ImmutableArray<string> TurnsOn { get; init; } = [];

    /// <summary>The one of them that the question asks about; null if it asks about the weak point itself.</summary>
    internal string? AskedAnswerId { get; init; }

    /// <summary>What follows the story and the clauses in a report, each paragraph with its label.</summary>
    internal IEnumerable<(string Label, string Text)> Details =>
        new (string Label, string Text)[]
        {
            ("What limits it today", string.Join(' ', Safeguards)),
            ("What would stop it", Advice),
            ("Check", string.Join(' ', Caveats)),
        }.Where(detail => detail.Text.Length > 0);
}
