namespace Apparat.Seats;

/// <summary>One colour for each appointer or party of a file, whichever day or body is shown. A colour is named by its class in seats.css.</summary>
internal sealed class AppointerColours
{
    public const string Grey = "#aaa496";

    // Readers take the last three for parties, so only those parties get them.
    private const int Neutral = 8;
    private const int Blue = 8;
    private const int Red = 9;
    private const int Green = 10;

    private readonly Dictionary<string, string> _parties;
    private readonly Dictionary<string, int> _hues = [];
    private readonly bool _hasSeveralClasses;

    public AppointerColours(AppointmentList list)
    {
        _parties = list.Parties.ByName;
        var names = list
            .Appointments.OrderBy(seat => seat.Start.DayNumber)
            .Select(seat => seat.AppointedBy)
            .Distinct()
            .Where(name => name.Length > 0)
            .ToList();
        _hasSeveralClasses = names.Count(name => !AppointerNameClassifier.Appoints(name)) > 1;
        foreach (var name in names.Where(HasHue).OrderByDescending(AppointerNameClassifier.Appoints))
            HueOf(name);
    }

    public static ImmutableArray<string> Hues { get; } =
    ["#1f9187", "#d99a1c", "#8f63b8", "#7c9430", "#d477a6", "#9a6540", "#5c7482", "#b5a36a", "#2f6fc1", "#c8372f", "#3c9a3c"];

    public string? PartyOf(string name) => _parties.GetValueOrDefault(name);

    public string Class(string name) => HasHue(name) ? $"hue-{HueOf(name)}" : SeatDots.Other;

    public string Paint(string name) => HasHue(name) ? Hues[HueOf(name)] : Grey;

    private static int? UsualHue(string? party) =>
        party switch
        {
            "Democratic" or "Conservative" => Blue,
            "Republican" or "Labour" or "Labor" or "Socialist" => Red,
            "Green" => Green,
            _ => null,
        };

    // Seats that nobody appoints to are grey, unless there are several classes of them to tell apart.
    private bool HasHue(string name) => AppointerNameClassifier.Appoints(name) || (_hasSeveralClasses && name.Length > 0);

    private int HueOf(string name)
    {
        var party = PartyOf(name);
        if (UsualHue(party is null ? AppointerParties.InName(name) : AppointerParties.WellKnown(party)) is { } usual)
            return usual;
        _hues.TryAdd(party ?? name, _hues.Count % Neutral);
        return _hues[party ?? name];
    }
}
