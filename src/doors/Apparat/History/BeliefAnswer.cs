namespace Apparat;

/// <summary>Recorded votes, replayed without the powers of an office.</summary>
public sealed class BeliefAnswer
{
    private readonly BeliefFile _file;
    private readonly BeliefVersion _chosen;

    internal BeliefAnswer(BeliefFile file, BeliefVersion chosen, string? notice) => (_file, _chosen, Notice) = (file, chosen, notice);

    /// <summary>Why the saved table was not used, or that an earlier model made it; otherwise null.</summary>
    public string? Notice { get; }

    /// <summary>The answer in words, with its tables.</summary>
    public Report Report =>
        new OfficeEffectByBeliefReport(_file.Table).Of(_chosen) with
        {
            Colophon = [$"To repeat this: {_file.Command}"],
        };

    /// <summary>The runs of each version.</summary>
    public int Runs => _file.Table.Runs;

    /// <summary>To how many runs of equal weight they amount with the chosen beliefs. Below 100, do not rely on the chances.</summary>
    public int EffectiveRuns => _chosen.EffectiveRuns;

    /// <summary>For each day on which the powers may end, the votes from that day on.</summary>
    public IReadOnlyList<VoteWithoutPowers> Votes => field ??= [.. _file.Table.Starts.SelectMany(VotesFrom)];

    /// <summary>Every version, as <c>apparat beliefs --json</c> prints it and <c>--save</c> keeps it.</summary>
    public string ToJson(bool indented = true) => _file.ToJson(indented);

    private IEnumerable<VoteWithoutPowers> VotesFrom(DateOnly end, int start) =>
        from one in _file.Table.Votes.Index()
        where one.Item.Date >= end
        select new VoteWithoutPowers(
            one.Item.Title,
            one.Item.Date,
            end,
            _file.Table.Verdict(start, one.Index),
            _chosen.Fails(start, one.Index)
        );
}

/// <summary>A recorded vote, had the office lost its powers before it.</summary>
/// <param name="Title">Its name in the record.</param>
/// <param name="Date">Its day.</param>
/// <param name="PowersEnd">The day on which the powers end.</param>
/// <param name="Verdict">What holds under all beliefs that fit the record.</param>
/// <param name="Fails">The chance that the motion fails with the chosen beliefs, from 0 to 1.</param>
public sealed record VoteWithoutPowers(string Title, DateOnly Date, DateOnly PowersEnd, BeliefVerdict Verdict, double Fails);
