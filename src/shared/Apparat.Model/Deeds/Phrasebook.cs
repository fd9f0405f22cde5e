namespace Apparat.Model;

/// <summary>The what-ifs that people ask about one case, in their own words.</summary>
internal sealed record Phrasebook
{
    /// <summary>Questions that the model can play.</summary>
    public ImmutableArray<KnownQuestion> Questions { get; init; } = [];

    /// <summary>What the model leaves out.</summary>
    public ImmutableArray<MissingTopic> Missing { get; init; } = [];

    /// <summary>The year in which the menu lets people die early; null to let it choose one for each person.</summary>
    public int? YearOfDeaths { get; init; }

    /// <summary>Words that add nothing to a question about this case, such as first names.</summary>
    public ImmutableArray<string> Ignored { get; init; } = [];
}

/// <summary>A what-if with the change that plays it.</summary>
/// <param name="Question">Its usual wording.</param>
/// <param name="Patterns">Other wordings.</param>
/// <param name="Change">The change, as <c>--with</c> takes it.</param>
/// <param name="Played">How the model plays it, in a sentence or two.</param>
internal sealed record KnownQuestion(string Question, ImmutableArray<string> Patterns, string Change, string Played);

/// <summary>The answer to any question that cannot be played and has one of some words.</summary>
internal sealed record MissingTopic(string Answer, ImmutableArray<string> Words);
