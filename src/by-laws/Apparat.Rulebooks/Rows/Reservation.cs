namespace Apparat.Rulebooks;

/// <summary>What a vote may have that its majority says nothing about.</summary>
internal enum VoteFact
{
    Abstentions,
    Proxies,
    CastingVote,
    Lot,

    /// <summary>A motion was declared carried on level votes.</summary>
    LevelVotes,

    /// <summary>A motion was declared carried without the usual quorum.</summary>
    MissedQuorum,
}

/// <summary>A question that stands between the votes and a result. A yes means that the figures do not decide the matter.</summary>
/// <param name="Name">It is answered by the id of its rule, a hyphen and this word.</param>
internal sealed record Reservation(string Name, string Question, ImmutableArray<Excerpt> Sources)
{
    public const string OnOccasion = "meeting";
    public const string OnSecondVote = "again";
    public const string OnOtherMajority = "other";

    /// <summary>So many sentences fit into a question. More stand below it.</summary>
    public const int MostQuoted = 2;

    /// <summary>It is put only to a vote that has this; null for any with enough votes.</summary>
    public VoteFact? OnlyWith { get; init; }

    /// <summary>Asks about sentences that Apparat does not try to understand. None if there are none.</summary>
    public static Reservation[] On(string name, IEnumerable<Excerpt> sentences, VoteFact? onlyWith = null)
    {
        ImmutableArray<Excerpt> all = [.. sentences.Distinct()];
        var question =
            all.Length > MostQuoted ? "Does one of these clauses change the result?" : $"Does this change the result: {Quoted(all)}?";
        return all.IsEmpty ? [] : [new(name, question, all) { OnlyWith = onlyWith }];
    }

    public static string Quoted(IEnumerable<Excerpt> sentences) =>
        Writing.List(sentences.Select(one => $"“{one.Quote.TrimEnd('.')}”"), "or");
}
