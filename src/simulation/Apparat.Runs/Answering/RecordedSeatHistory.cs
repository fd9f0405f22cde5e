namespace Apparat.Runs;

/// <summary>When each contender really sat in the body that they fought over.</summary>
/// <param name="scenario">It asks a question.</param>
internal sealed class RecordedSeatHistory(Scenario scenario)
{
    public const string StoryFile = "story.yaml";

    private readonly Calendar _calendar = scenario.Calendar;
    private readonly ILookup<PersonId, Tenure> _seats = scenario
        .Record.Tenures.Where(t =>
            t.Organ == scenario.Question!.Prize && t.From <= scenario.Calendar.Until && !(t.Until <= scenario.Calendar.From)
        )
        .ToLookup(t => t.Person);

    /// <summary>Contenders with a seat on the last day.</summary>
    public Frequency Left => Frequency.Of(scenario.Cast.Contenders, c => LastDay(c) > _calendar.Until);

    /// <summary>Of all members in the last year, those who sat in the deciding body on the first day.</summary>
    public Frequency Veterans
    {
        get
        {
            var first = scenario.Record.Tenures.Where(t =>
                t.Organ == scenario.Question!.DecisiveBody && t.From <= _calendar.From && !(t.Until <= _calendar.From)
            );
            var last = _seats.SelectMany(seats => seats).Where(t => !(t.Until?.Year < _calendar.Until.Year));
            return Frequency.Of(last.Select(t => t.Name).Distinct(), first.Select(t => t.Name).ToHashSet().Contains);
        }
    }

    /// <summary>The class of a contender's colour, as in the game.</summary>
    public static string ColourOf(Scenario scenario, PersonId person) =>
        Invariant($"person-{scenario.Cast.Contenders.IndexOf(person) % 6}");

    private DateOnly? LastDay(PersonId person) => _seats[person].Max(t => (DateOnly?)(t.Until ?? DateOnly.MaxValue));
}
