namespace Apparat.Reviewing;

/// <summary>Who fills the seats of the governing body.</summary>
/// <param name="Body">Its name.</param>
/// <param name="Text">The answer as a sentence.</param>
/// <param name="Shares">The seats of each filler, the most first; empty if they cannot be counted.</param>
/// <param name="Words">The same as <c>--confirm seats=…</c> takes it.</param>
/// <param name="Certainty">As on the page of rules.</param>
public sealed record BoardSeating(string Body, string Text, ImmutableArray<SeatShare> Shares, string Words, string Certainty)
{
    /// <summary>More seats than this are not drawn as dots.</summary>
    internal const int MostDots = 60;

    /// <summary>What must be settled to know who has a majority; empty if nothing is open.</summary>
    public string Question { get; init; } = "";

    /// <summary>The sentences that it rests on.</summary>
    public ImmutableArray<QuotedClause> Clauses { get; init; } = [];

    /// <summary>Whether more than one body fills seats, or may do so. If not, a review says it in one line.</summary>
    public bool IsShared { get; init; }

    /// <summary>Says that those who govern fill most seats beside others, without a full stop; empty if they do not.</summary>
    internal string Majority { get; init; } = "";

    /// <summary>Whether a person or a language model gave it.</summary>
    internal bool IsGiven => Certainty is RulesSheet.Confirmed or RulesSheet.ReadByModel;

    /// <summary>The shares that a review draws. It draws no guess.</summary>
    internal ImmutableArray<SeatShare> Drawn =>
        IsGiven && (IsShared || Shares.Any(share => share.IsInside)) && Shares.Sum(share => share.Seats) <= MostDots ? Shares : [];
}

/// <summary>The seats that one body fills.</summary>
/// <param name="Filler">Its name, or "?" for the seats that nothing accounts for.</param>
/// <param name="Seats">How many they are at most.</param>
/// <param name="IsInside">Whether it is one of those who govern.</param>
public sealed record SeatShare(string Filler, int Seats, bool IsInside)
{
    internal const string Unknown = "?";

    /// <summary>One sign a seat.</summary>
    public string Dots =>
        new(
            Filler == Unknown ? '?'
                : IsInside ? '●'
                : '○',
            Seats
        );
}
