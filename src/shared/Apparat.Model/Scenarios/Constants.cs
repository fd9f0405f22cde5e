namespace Apparat.Model;

/// <summary>
/// Constants that no source settles. A robustness check changes them one at a time.
/// </summary>
public sealed record Constants : Word
{
    /// <summary>Credit of the person who drew up the list for a place got by election; at most 1.</summary>
    public Parameter ListCredit { get; init; } =
        new(
            "credit_list",
            new Fixed(0.7),
            "share of the credit",
            "how much of the loyalty goes to the person who put a name on the slate",
            "declared"
        );

    /// <summary>Credit of the winning majority's head for a place got by election; at most 1.</summary>
    public Parameter VotesCredit { get; init; } =
        new(
            "credit_votes",
            new Fixed(0.3),
            "share of the credit",
            "how much of the loyalty goes to the leader of the majority that elected",
            "declared"
        );

    /// <summary>How many are looked at for a seat, from 1 to 8.</summary>
    public Parameter Candidates { get; init; } =
        new("candidates", new Fixed(5), "persons", "how many are looked at for a seat, at most 8", "declared");

    /// <summary>Error with which makers see whose a candidate is, when nobody keeps files.</summary>
    public Parameter FileNoise { get; init; } =
        new("file_noise", new Fixed(0.3), "tie strength", "error with which makers see whose a candidate is", "declared");

    /// <summary>
    /// How several powers of one head over one organ add up: at 1 as independent chances (one minus the product), at 0 the strongest alone.
    /// </summary>
    public Parameter JointReach { get; init; } =
        new(
            "joint_reach",
            new Fixed(1),
            "share",
            "how far several powers over a seat add up: 1 as independent chances, 0 the strongest alone",
            "declared"
        );

    /// <summary>How powers over a person's several seats add up: at 1 their mean by value, at 0 those over the best seat alone.</summary>
    public Parameter AllSeats { get; init; } =
        new(
            "all_seats",
            new Fixed(1),
            "share",
            "how much all of a person's seats count in what they depend on: 1 by value, 0 only the best",
            "declared"
        );

    /// <summary>The weakest tie that makes a follower, in [0,1].</summary>
    public Parameter WeakestTie { get; init; } =
        new("weakest_tie", new Fixed(0.15), "tie strength", "the weakest tie that makes a follower", "declared");

    /// <summary>How the values of a person's seats make their rank: at 1 the best alone, at 0 all added up.</summary>
    public Parameter BestSeat { get; init; } =
        new(
            "best_seat",
            new Fixed(1),
            "share",
            "how much a person's rank depends on their best seat: 1 only the best, 0 all added up",
            "declared"
        );

    /// <summary>Part of their esteem that somebody loses with every seat a vote takes from them, in [0,1].</summary>
    public Parameter Fall { get; init; } =
        new(
            "fall",
            new Fixed(0.1),
            "share of esteem",
            "part of their reputation that people lose with every seat lost in a vote",
            "declared"
        );

    /// <summary>
    /// How much chance there is in what the rivals of the person asked about choose to move; at 0 each makes their best move.
    /// </summary>
    public Parameter Slips { get; init; } =
        new("slips", new Fixed(1), "share of the noise", "luck in what rivals choose to move; at 0 always their best", "declared");

    /// <summary>Of how many people each candidate for promotion is the best, from 1 to 8; at 1 all have the same chance.</summary>
    public Parameter Sifting { get; init; } =
        new(
            "sifting",
            new Uniform(4, 9),
            "persons",
            "each candidate for promotion is the best of this many by rank and reputation, rounded down",
            "declared"
        );

    /// <summary>Whether a ruling alliance shares the list for a congress.</summary>
    public Parameter SharedList { get; init; } =
        new("shared_list", new Fixed(1), "1 or 0", "whether a ruling alliance shares the list for a congress", "declared");

    /// <summary>Whether a leading body is elected as a list, safe from routine turnover.</summary>
    public Parameter WholeList { get; init; } =
        new("whole_list", new Fixed(1), "1 or 0", "whether a leading body is elected as a list, safe from routine turnover", "declared");

    /// <summary>Whether allies defend each other, and outsiders side with a stronger target.</summary>
    public Parameter Camps { get; init; } =
        new("camps", new Fixed(1), "1 or 0", "whether allies defend each other, and outsiders side with a stronger target", "declared");

    /// <summary>Whether contenders keep their view of each other until something changes.</summary>
    public Parameter Steady { get; init; } =
        new("steady", new Fixed(1), "1 or 0", "whether contenders keep their view of each other until something changes", "declared");

    /// <summary>Whether clients leave motions to their patron, who waits for the right meeting.</summary>
    public Parameter LeadersMove { get; init; } =
        new(
            "leaders_move",
            new Fixed(1),
            "1 or 0",
            "whether clients leave motions to their patron, who waits for the right meeting",
            "declared"
        );

    /// <summary>How much unseen support an open vote shows of a leader who stands alone, in [0,1].</summary>
    public Parameter Revealed { get; init; } =
        new("revealed", new Beta(2, 2), "share", "how much of a leader's unseen support an open vote shows", "weakly informed");
}
