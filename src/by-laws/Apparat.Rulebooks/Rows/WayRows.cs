using System.Text.Json.Serialization;

namespace Apparat.Rulebooks;

/// <summary>Something about one way in which a body takes a decision. Its id is that of the way and its own name: "remove-free".</summary>
internal closed record WayRow : Row
{
    protected WayRow(string body, string way, string name)
        : base(new RuleKey(body, $"{way}-{name}")) => (Body, Way) = (body, way);

    public string Body { get; init; }

    /// <summary>The <see cref="PowerRow.Way"/> of its power.</summary>
    public string Way { get; init; }
}

/// <summary>Whether a power can be used at will. It cannot if it is only for cause, capped or refusable, or cannot reach the seats.</summary>
internal sealed record FreeRow(string Body, string Way, bool IsFree) : WayRow(Body, Way, "free")
{
    /// <summary>How many seats the power reaches, if its sentence counts them; mostly null.</summary>
    [JsonIgnore]
    public int? MostSeats { get; init; }
}

/// <summary>The ids of the choosers whose seats a removal or the filling of a vacancy reaches; empty for all seats.</summary>
internal sealed record ScopeRow(string Body, string Way, ImmutableArray<string> Choosers) : WayRow(Body, Way, "of");

/// <summary>The only kinds of meeting that can take a decision; empty if any can.</summary>
internal sealed record OccasionRow(string Body, string Way, ImmutableArray<MeetingKind> Kinds) : WayRow(Body, Way, "at")
{
    /// <summary>False for a ballot or a petition.</summary>
    public bool NeedsMeeting { get; init; } = true;
}

/// <summary>At how many meetings a decision must pass.</summary>
internal sealed record RepeatRow(string Body, string Way, int Meetings) : WayRow(Body, Way, "meetings");

/// <summary>The time from a request to its meeting.</summary>
internal sealed record WithinRow(string Body, string Way, NoticeLength Length) : WayRow(Body, Way, "within"), IPeriodRow;

/// <summary>All who must agree, as a person names them. It replaces the consents that were read.</summary>
internal sealed record ConsentRow(string Body, string Way, ImmutableArray<SeatChooser> Bodies) : WayRow(Body, Way, "needs");

/// <summary>All who can take a decision, each by itself. A rulebook holds a <see cref="PowerRow"/> for each in its place.</summary>
internal sealed record DecidersRow(string Decision, ImmutableArray<SeatChooser> Bodies) : Row(KeyOf(Decision))
{
    public static RuleKey KeyOf(string decision) => new(BodyIds.Members, $"{decision}-by");

    /// <summary>The powers that it gives, and the gaps that take them from all others.</summary>
    public IEnumerable<Row> AsPowers(IEnumerable<string> allBodies)
    {
        var without =
            RuleIds.IsAskedOfEachBody(Decision) ? allBodies.Except(Bodies.Select(body => body.Id))
            : Bodies.IsEmpty ? [BodyIds.Members]
            : [];
        return Bodies
            .Select(Row (body) => new PowerRow(new(body.Id, Decision)))
            .Concat(without.Select(body => new GapRow(new(body, Decision))))
            .Select(row => row with { Sources = Sources, Certainty = Certainty });
    }
}
