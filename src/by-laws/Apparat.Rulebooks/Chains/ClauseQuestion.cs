namespace Apparat.Rulebooks;

/// <summary>One of the four questions that decide a chain, or a follow-up, with the answer that the rows give.</summary>
/// <param name="Topic">What it asks. Every follow-up is a <see cref="ClauseTopic.ChooserBy"/>.</param>
/// <param name="Body">The id of the body whose seats or members it is about.</param>
/// <param name="Answer">The likely answer.</param>
/// <param name="Rows">The rows that give that answer.</param>
internal sealed record ClauseQuestion(ClauseTopic Topic, string Body, ClauseAnswer Answer, ImmutableArray<Row> Rows)
{
    public const string OnChooser = "who-chooses";

    /// <summary>The id of the body that has the power by that answer, if any.</summary>
    public string? Holder { get; init; }

    /// <summary>The sentences of that answer.</summary>
    public ImmutableArray<Excerpt> Sources => [.. Rows.SelectMany(row => row.Sources).Distinct()];

    public bool IsConfirmed { get; init; } = Rows is [_, ..] && Rows.All(row => row.IsConfirmed);

    /// <summary>What keeps the chain open on this topic, beside a guessed row.</summary>
    public UnreadRow? Doubt { get; init; }

    /// <summary>As <c>--confirm</c> takes it.</summary>
    public string Id =>
        Topic switch
        {
            ClauseTopic.Chooser => OnChooser,
            ClauseTopic.Candidates => "who-stands",
            ClauseTopic.Members => "who-joins",
            ClauseTopic.Expel => "who-expels",
            _ => $"who-chooses-{Body}",
        };
}
