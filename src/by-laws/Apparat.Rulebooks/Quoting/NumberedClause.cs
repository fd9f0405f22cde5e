namespace Apparat.Rulebooks;

/// <summary>A clause with every number in it, in their order.</summary>
internal sealed record NumberedClause(Excerpt Words, MarkedNumber[] Numbers)
{
    public string TextOf(MarkedNumber number) => Words.Quote[number.Start..number.End];

    public MarkedClause With(params MarkedSum[] sums)
    {
        int[] cuts = [0, .. Numbers.SelectMany(number => new[] { number.Start, number.End }), Words.Quote.Length];
        return new(Words, [.. cuts.Zip(cuts.Skip(1), (start, end) => Words.Quote[start..end])], sums);
    }
}

/// <summary>Where a number stands in its clause, and its value. One without a value, such as a date, is only marked.</summary>
internal sealed record MarkedNumber(int Start, int End)
{
    /// <summary>A share, or a number by itself.</summary>
    public Quantity? Amount { get; init; }

    /// <summary>The one in "half plus one".</summary>
    public int Plus { get; init; }

    public NoticeLength? Period { get; init; }

    /// <summary>Whether it follows "more than".</summary>
    public bool MustBeExceeded { get; init; }

    /// <summary>Whether it follows "not more than" or "at most".</summary>
    public bool IsUpperBound { get; init; }
}

/// <summary>A clause that bears on the days of a meeting, and that no rule has.</summary>
/// <param name="Question">Its topic.</param>
/// <param name="Clause">Its words.</param>
/// <param name="CountsBack">Whether its periods may run back from the meeting.</param>
/// <param name="Deadline">The id of the deadline that it may set, if that is known.</param>
internal sealed record DatedClause(string Question, NumberedClause Clause, bool CountsBack = false, string? Deadline = null);
