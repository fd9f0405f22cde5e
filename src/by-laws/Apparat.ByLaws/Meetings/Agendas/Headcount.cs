using static Apparat.Rulebooks.RequiredCount;

namespace Apparat.ByLaws;

/// <summary>Who is at a meeting at one moment. The numbers mean what they do in <see cref="MeetingTally"/>.</summary>
internal sealed record Headcount
{
    public int? Members { get; init; }
    public int? Delegates { get; init; }

    public int? Vacancies { get; init; }
    public int? Present { get; init; }
    public int? Guests { get; init; }
    public int? Proxies { get; init; }
    public decimal? AllVotes { get; init; }
    public decimal? VotesPresent { get; init; }
    public decimal? VotesByProxy { get; init; }

    public bool IsKnown => (Present ?? VotesPresent) is not null;

    public MeetingTally Tally =>
        new()
        {
            Members = Members,
            Delegates = Delegates,
            Vacancies = Vacancies ?? 0,
            Present = Present,
            Guests = Guests ?? 0,
            Proxies = Proxies ?? 0,
            Weights =
                (AllVotes ?? VotesPresent) is null && VotesByProxy is null or 0 ? null : new(AllVotes, VotesPresent, VotesByProxy ?? 0),
        };

    /// <summary>"30 of 60 members, 2 more by proxy, 1 guest".</summary>
    public string Words
    {
        get
        {
            var inPerson = Present - (Guests ?? 0);
            string?[] parts =
            [
                inPerson is null ? null
                : Delegates is { } delegates ? Invariant($"{inPerson} of {Writing.Count(delegates, "delegate")}")
                : Members is { } all ? Invariant($"{inPerson} of {Writing.Count(all, "member")}")
                : Writing.Count(inPerson.Value, "member"),
                Proxies > 0 ? Invariant($"{Proxies} more by proxy") : null,
                Guests > 0 ? Writing.Count(Guests.Value, "guest") : null,
                VotesPresent + (VotesByProxy ?? 0) is { } held
                    ? $"{Figure(held)}{(AllVotes is { } votes ? $" of {Figure(votes)}" : "")} votes"
                    : null,
            ];
            return string.Join(", ", parts.OfType<string>());
        }
    }

    public static Headcount Of(MeetingTally tally) =>
        new()
        {
            Members = tally.Members,
            Delegates = tally.Delegates,
            Vacancies = tally.Vacancies,
            Present = tally.Present,
            Guests = tally.Guests,
            Proxies = tally.Proxies,
            AllVotes = tally.Weights?.All,
            VotesPresent = tally.Weights?.InPerson,
            VotesByProxy = tally.Weights?.ByProxy,
        };

    /// <summary>Takes each number that it lacks from another.</summary>
    public Headcount Or(Headcount other) =>
        new()
        {
            Members = Members ?? other.Members,
            Delegates = Delegates ?? other.Delegates,
            Vacancies = Vacancies ?? other.Vacancies,
            Present = Present ?? other.Present,
            Guests = Guests ?? other.Guests,
            Proxies = Proxies ?? other.Proxies,
            AllVotes = AllVotes ?? other.AllVotes,
            VotesPresent = VotesPresent ?? other.VotesPresent,
            VotesByProxy = VotesByProxy ?? other.VotesByProxy,
        };
}
