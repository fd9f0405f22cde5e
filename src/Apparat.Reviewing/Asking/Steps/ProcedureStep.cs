using System.Collections.Immutable;

namespace Apparat.Reviewing.Asking;

/// <summary>When a step is due. The steps come in this order.</summary>
internal enum Due
{
    Reading,
    Proposal,

    /// <summary>An approval that must be had before the change is put forward.</summary>
    First,

    /// <summary>Before the meeting. A condition whose words do not show its time is due then too.</summary>
    Ahead,
    AtTheVote,
    AfterTheVote,
}

/// <summary>One thing to do, with the sentences of the document that ask for it.</summary>
internal sealed record ProcedureStep(Due Due, string Text, IReadOnlyList<Provision> Sources)
{
    /// <summary>How many days before the meeting it is due. A notice whose period is not known counts as the earliest.</summary>
    public int DaysAhead { get; init; }

    /// <summary>The words of its sentences, once <see cref="Quoted"/> has filled them in.</summary>
    public ImmutableArray<Excerpt> Clauses { get; private init; } = [];

    /// <summary>The quotation of a lead-in has its items, which are not quoted again. "#." is markup for the number of an item.</summary>
    public ProcedureStep Quoted(RuleIndex rules) =>
        this with
        {
            Clauses =
            [
                .. from sentence in Sources.Distinct()
                where !Sources.Any(leadIn => Quotes(leadIn, sentence))
                select new Excerpt(
                    sentence.Passage.Id,
                    rules.Cite(sentence),
                    sentence.Passage.Quote.Replace("#. ", "", StringComparison.Ordinal)
                ),
            ],
        };

    private static bool Quotes(Provision leadIn, Provision item) =>
        leadIn.Sentence.Id == item.Sentence.Sentence.LeadIn?.Id
        && leadIn.Passage.Quote.Contains(item.Sentence.Text, StringComparison.Ordinal);
}
