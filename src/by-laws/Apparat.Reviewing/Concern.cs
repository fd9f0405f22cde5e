using System.Collections.Immutable;
using Apparat.Linting.Reviews;
using Apparat.Model;

namespace Apparat.Reviewing;

/// <summary>What a concern takes from the clauses that it quotes.</summary>
internal enum QuotationPurpose
{
    /// <summary>Who has a power.</summary>
    Power,

    /// <summary>That, and its majority or number.</summary>
    Figure,

    /// <summary>Words that the page does not ask about, such as whether the person concerned has a vote.</summary>
    Words,

    /// <summary>Nothing. It claims a silence, and its clause is an example.</summary>
    Silence,
}

/// <summary>An answer on the page of rules that a concern rests on.</summary>
/// <param name="Fact">The question of the page.</param>
/// <param name="Question">Asks whether it is as the concern takes it.</param>
/// <param name="IsExact">Whether its figure matters too.</param>
internal sealed record Premise(RuleQuestion Fact, string Question, bool IsExact = false)
{
    /// <summary>Whether it holds only if the answer on the page is wrong.</summary>
    public bool IsContrary { get; init; }
}

/// <summary>A finding as a story tells it, before it is checked against the document.</summary>
/// <param name="Body">The body it is about.</param>
/// <param name="Severity">How bad it is.</param>
/// <param name="Title">What can go wrong, without a full stop.</param>
internal sealed record Concern(OrganId Body, Severity Severity, string Title)
{
    /// <summary>The probability from which most concerns are shown.</summary>
    public const double Likely = 0.45;

    /// <summary>The same for one that claims a silence, since no quotation can bear that out.</summary>
    public const double LikelySilence = 0.85;

    /// <summary>The gravity of a weak point that is the worst wherever it is found.</summary>
    public const double OfWorst = 1;

    /// <summary>The gravity of a weak point that many by-laws have, and that is seldom their worst.</summary>
    public const double OfCommon = 0.1;

    /// <summary>The gravity of what nearly every organisation does. It is never among the points shown.</summary>
    public const double OfUsual = 0;

    /// <summary>The chance of a concern whose sentence says it in so many words.</summary>
    public const double OfPlainWords = 0.8;

    /// <summary>How likely it is, where neither reader has a say on it; otherwise null.</summary>
    public double? Probability { get; init; }

    /// <summary>The probability from which it is among the points; null for that of its kind, which <see cref="LoopholeQuoteChecker"/> has.</summary>
    public double? ShownFrom { get; init; }

    public ImmutableArray<StoryStep> Steps { get; init; } = [];

    /// <summary>What it lets whom do, where the first steps would only repeat the title.</summary>
    public string? Effect { get; init; }

    /// <summary>How often it is the worst weak point of a document that has it; null to go by its loophole and its severity.</summary>
    public double? Gravity { get; init; }

    /// <summary>What tells it from other concerns of its rule; null if its body does.</summary>
    public string? Subject { get; init; }

    /// <summary>The provisions to quote, the cause first.</summary>
    public ImmutableArray<string> Causes { get; init; } = [];

    /// <summary>Whether the weak point shows its causes. The cause of a silence may only give the finding a place.</summary>
    public bool IsQuoted { get; init; } = true;

    /// <summary>Sentences that it rests on, and that no rule carries. They are quoted first, and only a yes confirms them.</summary>
    public ImmutableArray<CitedSentence> Sentences { get; init; } = [];

    /// <summary>What its quotation must speak of while it is in doubt, besides the words of its loophole.</summary>
    public ByLawTopic ShownBy { get; init; } = ByLawTopic.Anything;

    public QuotationPurpose RestsOn { get; init; }

    /// <summary>The answers that it rests on besides those of its causes.</summary>
    public ImmutableArray<Premise> Needs { get; init; } = [];

    /// <summary>Sentences that may disprove it, on a matter that the page does not ask about. With any, it is only a question.</summary>
    public ImmutableArray<CitedSentence> Unless { get; init; } = [];

    /// <summary>The one thing to ask if the page cannot settle it, so that a no means that it is not there; null to ask whether its title is true.</summary>
    public string? Question { get; init; }

    public ImmutableArray<string> Safeguards { get; init; } = [];

    public string Advice { get; init; } = "";

    /// <summary>The topic on which it claims that the rules say nothing more. Unless that silence is assured, the concern is only a question.</summary>
    public ByLawTopic? Lacks { get; init; }

    /// <summary>For a title that claims a silence, what follows "Apparat found no clause that" until a person has confirmed it.</summary>
    public string? NotFound { get; init; }

    /// <summary>A topic on which sentences that were not understood could change the picture.</summary>
    public ByLawTopic? DependsOn { get; init; }

    /// <summary>The bodies whose sizes its numbers use, where it has any: see <see cref="SureFigures"/>.</summary>
    public ImmutableArray<OrganId> Counts { get; init; } = [];

    /// <summary>The usual fix; null to let <see cref="Amending.RemedySearch"/> search for one.</summary>
    public ProposedFix? Fix { get; init; }

    /// <summary>Whether it gets only a sentence in the closing paragraph.</summary>
    public bool IsCommon => Steps.IsEmpty;

    public static Concern Common(OrganId body, string title, ByLawTopic? lacks = null) => new(body, Severity.Note, title) { Lacks = lacks };
}

/// <summary>New words for the by-laws, and what they mean.</summary>
/// <param name="Words">The new sentences.</param>
/// <param name="Changes">Each new rule, with the provision it takes the place of, if any.</param>
internal sealed record ProposedFix(string Words, params ImmutableArray<(string? Replaces, Rule Rule)> Changes)
{
    /// <summary>Whether the words state the whole rule, so that they can replace its old sentence.</summary>
    public bool IsWhole { get; init; }

    /// <summary>A rule with some tails added, or put in place of those of their kinds.</summary>
    public static Rule With(Rule rule, params Tail[] tails) =>
        rule with
        {
            Tails = [.. rule.Tails.Where(old => tails.All(t => t.GetType() != old.GetType())), .. tails],
        };
}
