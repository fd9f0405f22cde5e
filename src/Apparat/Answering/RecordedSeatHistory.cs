using Apparat.English;
using Apparat.Language;
using Apparat.Recounting.Counting;
using Apparat.Reporting.Answers;
using Apparat.Reporting.Renderers;

namespace Apparat.Answering;

/// <summary>When each contender really sat in the body that they fought over.</summary>
/// <param name="scenario">It asks a question.</param>
/// <param name="story">The game's story, which says what they look like; null if there is none.</param>
internal sealed class RecordedSeatHistory(Scenario scenario, Node? story)
{
    public const string StoryFile = "story.yaml";

    private const int MostYears = 8;

    private readonly Calendar _calendar = scenario.Calendar;
    private readonly ILookup<PersonId, Tenure> _seats = scenario
        .Record.Tenures.Where(t =>
            t.Organ == scenario.Question!.Prize && t.From <= scenario.Calendar.Until && !(t.Until <= scenario.Calendar.From)
        )
        .ToLookup(t => t.Person);

    public bool IsRecorded => scenario.Cast.Contenders.Any(_seats.Contains);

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

    public Html Faces => Html.Each(InOrder, Face);

    public Html Picture
    {
        get
        {
            var step = 1 + ((_calendar.Until.Year - _calendar.From.Year) / MostYears);
            var years = Enumerable
                .Range(_calendar.From.Year + 1, _calendar.Until.Year - _calendar.From.Year)
                .Where((_, i) => i % step == 0);
            return Html.In(
                "figure.tenures",
                $"<figcaption>Seats in {scenario.Charter[scenario.Question!.Prize].NameInText}</figcaption>",
                Html.Each(InOrder, Lane),
                $"<svg class=\"years\" aria-hidden=\"true\">",
                Html.Each(years, year => $"<text x=\"{At(new(year, 1, 1))}%\" y=\"70%\">{year}</text>"),
                $"</svg>"
            );
        }
    }

    // The last to fall comes first.
    private IEnumerable<PersonId> InOrder => scenario.Cast.Contenders.OrderByDescending(LastDay);

    /// <summary>The class of a contender's colour, as in the game.</summary>
    public static string ColourOf(Scenario scenario, PersonId person) =>
        Invariant($"person-{scenario.Cast.Contenders.IndexOf(person) % 6}");

    private DateOnly? LastDay(PersonId person) => _seats[person].Max(t => (DateOnly?)(t.Until ?? DateOnly.MaxValue));

    private double At(DateOnly day) =>
        Math.Clamp(
            100.0 * (day.DayNumber - _calendar.From.DayNumber) / Math.Max(1, _calendar.Until.DayNumber - _calendar.From.DayNumber),
            0,
            100
        );

    private Html Face(PersonId person)
    {
        var name = scenario[person].Name;
        var look = story?["people"]?[name]?["look"] is { } listed ? listed.Items.DefaultIfEmpty(listed).Select(item => item.Text) : [];
        return $"<svg class=\"face {ColourOf(scenario, person)}\" viewBox=\"0 0 64 64\" aria-hidden=\"true\">{Reporting.Answers.ContenderPortraits.Of(name, look)}</svg>";
    }

    private Html Lane(PersonId person)
    {
        var end = LastDay(person) switch
        {
            null => "never in",
            var day when day > _calendar.Until => "stayed",
            var day => $"out {DateText.MonthOf(day.Value)}",
        };
        var bars = Html.Each(
            _seats[person],
            t => $"<rect x=\"{At(t.From)}%\" width=\"{At(t.Until ?? _calendar.Until) - At(t.From)}%\" height=\"100%\" rx=\"3\"/>"
        );
        return $"<div class=\"{ColourOf(scenario, person)}\">{Face(person)}<p><b>{scenario[person].Name}</b> {end}</p><svg aria-hidden=\"true\">{bars}</svg></div>\n";
    }
}
