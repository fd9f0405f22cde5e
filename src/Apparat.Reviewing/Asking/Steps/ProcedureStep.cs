using Apparat.ByLaws.Figures;
using Apparat.English;

namespace Apparat.Reviewing.Asking;

/// <summary>When a step is due. The steps come in this order.</summary>
internal enum StepTiming
{
    Proposal,

    /// <summary>An approval that must be had before the change is put forward.</summary>
    First,

    /// <summary>Before the meeting. A condition whose words do not show its time is due then too.</summary>
    Ahead,
    AtTheVote,

    /// <summary>What was not understood.</summary>
    Besides,
    AfterTheVote,

    /// <summary>The last line, which lists the further clauses to read.</summary>
    Reading,
}

/// <summary>One thing to do, with the sentences of the document that ask for it.</summary>
internal sealed record ProcedureStep(StepTiming Due, string Text, params IReadOnlyList<RuleSentence> Sources)
{
    /// <summary>What it sees to, where another step might say that again.</summary>
    public Duty? Duty { get; init; }

    /// <summary>How long before the meeting it is due, for each kind of meeting.</summary>
    public ImmutableArray<NoticeLength> Periods { get; init; } = [];

    /// <summary>The signatures, quorum or majority that it states.</summary>
    public RequiredCount? Count { get; init; }

    /// <summary>The words of its sentences, once <see cref="Cited"/> has filled them in.</summary>
    public ImmutableArray<Excerpt> Clauses { get; private init; } = [];

    /// <summary>The step with the numbers of its clauses, and their words for those who ask. "#." is markup for the number of an item.</summary>
    public ProcedureStep Cited(RuleIndex rules)
    {
        var places = Sources.Select(rules.Cite).Distinct().ToList();
        return this with
        {
            Text = Due == StepTiming.Reading || places.Count == 0 ? Text : $"{Text} [{Writing.Capital(string.Join("; ", places))}]",
            Clauses =
            [
                .. Sources
                    .Distinct()
                    .Select(p => new Excerpt(p.Passage.Id, rules.Cite(p), p.Passage.Quote.Replace("#. ", "", StringComparison.Ordinal))),
            ],
        };
    }
}
