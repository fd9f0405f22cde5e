namespace Apparat.Linting;

/// <summary>Three measures of how long it takes a captor to replace the majority of one body.</summary>
/// <param name="Needed">Seats of its majority.</param>
/// <param name="ByTerms">Months until its renewals have passed a majority, if every new seat is the captor's; null if seats come free one by one.</param>
/// <param name="OneByOne">
/// Average months if seats fall vacant independently and every new one is the captor's; null if not within 100 years.
/// </param>
/// <param name="Refills">
/// Average number of appointments, if the captor fills their part of the seats and other new members side with a sitting one. Infinite if
/// the captor fills none.
/// </param>
internal sealed record BodyTimes(Organ Body, int Needed, int? ByTerms, double? OneByOne, double Refills)
{
    // Nobody waits for more.
    private const double MostTold = 1e6;

    /// <summary>The times of the largest body of a group that a captor holds the hub of; null if it has no body of two seats or more.</summary>
    public static BodyTimes? Of(LintContext charter, IReadOnlySet<int> nodes, int hub)
    {
        var body = nodes
            .SelectMany(n => charter.Graph.Nodes[n].Organs)
            .Select(charter.Seated)
            .Where(o => o.Joins.IsEmpty && !charter.IsMembership(o.Id) && o.Seats > 1)
            .MaxBy(o => (o.Seats, -charter.Graph.PlaceOf(o.Id)));
        if (body is null)
            return null;
        var needed = Majority.Simple.Needed(body.Seats);
        var ours = Math.Clamp(charter.Gains.Matrix[charter.Graph[body.Id].Index, hub], 0, 1);
        return new BodyTimes(
            body,
            needed,
            CaptureTime.MonthsByTerms(charter.Graph, body, needed),
            CaptureTime.MonthsOneByOne(charter, body, needed),
            // Below this it is what is left of sums that cancel.
            ours < 1e-9
                ? double.PositiveInfinity
                : ImitationChain.Refills(body.Seats, ours, 0, needed)
        );
    }

    /// <summary>In a sentence.</summary>
    public string Text
    {
        get
        {
            var terms = ByTerms is { } months ? $"{months} months if seats change when terms end, or " : "";
            var vacancies = OneByOne is { } mean
                ? Invariant($"{mean:0} months on average if they fall vacant one by one")
                : "more than 100 years if they fall vacant one by one";
            var refills =
                Refills < MostTold
                    ? Invariant($" A faction needs about {Refills:0} appointments, if the other new members pick a side at random.")
                    : "";
            return $"Replacing a majority of {Body.Name} ({Needed} of {Body.Seats} seats) takes {terms}{vacancies}.{refills}";
        }
    }
}
