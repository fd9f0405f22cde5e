namespace Apparat.History;

/// <summary>A word, name or number that the wordings of a record use.</summary>
/// <param name="id">Its place among all terms.</param>
/// <param name="sample">Its first use.</param>
internal sealed class IndexedTerm(int id, SentenceToken sample)
{
    public int Id => id;

    public SentenceToken Sample => sample;

    /// <summary>Rare terms weigh more (inverse document frequency).</summary>
    public double Weight { get; set; }

    /// <summary>In the order of the statements.</summary>
    public List<TermUsage> Uses { get; } = [];
}

/// <summary>A statement has a term in some wording.</summary>
internal sealed class TermUsage(RecordStatement statement, IndexedTerm term)
{
    private StatementWording? _counted;

    public RecordStatement Statement => statement;

    public IndexedTerm Term => term;

    /// <summary>The share of the statement's true wordings that have it.</summary>
    public double Share { get; private set; }

    /// <summary>Counts a true wording that has the term, unless it has just been counted.</summary>
    public void Count(StatementWording wording, double share)
    {
        if (_counted == wording)
            return;
        _counted = wording;
        Share += share;
    }
}
