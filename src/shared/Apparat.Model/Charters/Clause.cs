namespace Apparat.Model;

/// <summary>A numbered clause: the unit of law and of counterfactuals. It may hold several sentences.</summary>
/// <param name="Id">Its number as printed.</param>
/// <param name="Rules">Its sentences, in order.</param>
/// <param name="Says">The document's own words, if given; see <see cref="Gist"/>.</param>
/// <param name="Source">Where it is written down.</param>
/// <param name="Span">Where the scenario states it.</param>
public sealed record Clause(ClauseId Id, ImmutableArray<Rule> Rules, string? Says, Citation Source, SourceSpan Span)
{
    /// <summary>What the document says, in other words than its own; null if not given.</summary>
    public string? Gist { get; init; }

    /// <summary>Why it is set aside without sentences, such as "not about power"; null if it is not.</summary>
    public string? Aside { get; init; }

    /// <summary>The law whose default this is, where the charter itself is silent; null for a clause of the charter.</summary>
    public string? DefaultOf { get; init; }

    /// <summary>The bodies that it obliges to meet regularly. Their calendars alone say only when they usually do.</summary>
    public ImmutableArray<OrganId> MustMeet { get; init; } = [];

    /// <summary>Where its words stand in their document.</summary>
    public ClauseOrigin Origin { get; init; } = ClauseOrigin.None;

    /// <summary>Whether it has rules, or what it says is held by a body or by another clause.</summary>
    internal bool IsRead => !Rules.IsEmpty || (Aside is not null && (Origin.AddsTo is not null || !Origin.Describes.IsEmpty));
}

/// <summary>How much of a document has been read: a verdict on what was read says nothing about the rest.</summary>
/// <param name="Read">Clauses with sentences.</param>
/// <param name="Aside">Clauses set aside.</param>
/// <param name="Open">Clauses whose words are there and whose meaning is not.</param>
public sealed record Coverage(int Read, int Aside, int Open)
{
    /// <summary>All clauses of the document.</summary>
    public int Clauses => Read + Aside + Open;

    /// <inheritdoc/>
    public override string ToString() =>
        $"{Read} of {Clauses} clauses read{(Aside > 0 ? $", {Aside} set aside" : "")}{(Open > 0 ? $", {Open} open" : "")}{(Read < Clauses ? ". The others may have weak points that Apparat cannot see" : "")}";
}
