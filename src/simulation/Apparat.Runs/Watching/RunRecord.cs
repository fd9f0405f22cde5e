namespace Apparat.Runs;

/// <summary>One run month by month: all that its moving picture draws.</summary>
/// <remarks>A month, a body, a region and a leader are their places in the <see cref="Stage"/>. Nobody is -1.</remarks>
/// <param name="Version">The name of the version that was run.</param>
/// <param name="Run">The run's number.</param>
/// <param name="Months">Each as it is on its last day. Only where a congress meets are the bosses those who lead its delegates, on the sides that they then have.</param>
/// <param name="Seats">Who held each seat of the bodies that are not only counted.</param>
/// <param name="Assemblies">The members of the counted bodies, whenever they change.</param>
/// <param name="Ending">How the run ends.</param>
internal sealed record RunRecord(
    string Version,
    int Run,
    RunMonth[] Months,
    SeatSpell[] Seats,
    DelegateAssembly[] Assemblies,
    string Ending
)
{
    /// <summary>That of the whole run, which is the same on every machine.</summary>
    public required string Fingerprint { get; init; }

    /// <summary>Null if the run has no vote that leads back to an appointment.</summary>
    public FollowedVoter? Followed { get; init; }

    /// <summary>For each month, the fingerprint of all that has happened by its end.</summary>
    internal Fingerprint[] Fingerprints { get; init; } = [];
}

/// <summary>The person whose vote is followed back.</summary>
/// <param name="Person">Who.</param>
/// <param name="Appointed">The month of the appointment.</param>
/// <param name="Voted">The month of the vote.</param>
/// <param name="Motion">What they voted for: "to remove Ada".</param>
internal sealed record FollowedVoter(int Person, int Appointed, int Voted, string Motion);

/// <param name="Counts">For each body.</param>
/// <param name="OfficeHolder">The person who holds the office.</param>
/// <param name="HasPowers">Whether the office still has the power that its arrow shows.</param>
/// <param name="Fallen">The leaders who have lost their seat in the top body.</param>
/// <param name="Event">What happened; null in a quiet month.</param>
internal sealed record RunMonth(BodyCount[] Counts, int OfficeHolder, bool HasPowers, int[] Fallen, MonthEvent? Event);

/// <param name="Members">All of them.</param>
/// <param name="Supporters">Those who follow the person whom the picture is about.</param>
/// <param name="ByOffice">Those whom the office put there.</param>
internal sealed record BodyCount(int Members, int Supporters, int ByOffice);

/// <param name="Text">One dated entry of the chronicle, and what else the dots of the month need said.</param>
/// <param name="IsTurningPoint">Whether the picture lingers on it, as when a congress meets or a leader falls.</param>
/// <param name="IsReal">Whether it really happened, and the run takes it as given.</param>
/// <param name="Vote">The vote that it tells, if a body of the picture took part.</param>
internal sealed record MonthEvent(string Text, bool IsTurningPoint, bool IsReal, ShownVote? Vote = null);

/// <param name="Body">Where it is drawn.</param>
/// <param name="Meeting">Who voted, which may be that body together with another.</param>
/// <param name="Motion">What was asked: "to remove Ada".</param>
/// <param name="Yes">Votes for.</param>
/// <param name="No">Votes against.</param>
/// <param name="Ballots">Who voted how.</param>
/// <param name="Stands">For each leader: 1 if they were for the motion, -1 if against it, and else 0.</param>
internal sealed record ShownVote(int Body, string Meeting, string Motion, int Yes, int No, Ballots Ballots, int[] Stands);

/// <summary>A table in columns, with a row for each voter or class of counted voters.</summary>
internal sealed record Ballots(int[] Person, int[] Follows, int[] Yes, int[] No);

/// <summary>The months, from the first to the last, in which one person held one seat and followed one leader.</summary>
/// <param name="Body">Where.</param>
/// <param name="Seat">Among the bosses, seat k leads branch k.</param>
/// <param name="From">The first month.</param>
/// <param name="Until">The last month.</param>
/// <param name="Person">Those beyond <see cref="Stage.People"/> are invented.</param>
/// <param name="Follows">A leader.</param>
/// <param name="Since">The month in which they got the seat; -1 if they had it at the start.</param>
/// <param name="ThanksTo">The leader to whom they owe it.</param>
/// <param name="ByOffice">Whether they owe it to the office holder, under a rule that lets the office appoint or nominate.</param>
internal sealed record SeatSpell(int Body, int Seat, int From, int Until, int Person, int Follows, int Since, int ThanksTo, bool ByOffice);

/// <summary>A counted body from one month on, with a block for each region or one for all.</summary>
internal sealed record DelegateAssembly(int Body, int From, DelegateBlock[] Blocks);

/// <param name="Followers">How many follow each leader. The last number is of those who follow nobody.</param>
/// <param name="Boss">The person who led the block, if it is one branch.</param>
/// <param name="Led">How many follow their boss.</param>
internal sealed record DelegateBlock(int[] Followers, int Boss = -1, int Led = 0);
