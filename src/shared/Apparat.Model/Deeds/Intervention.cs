using System.Globalization;

namespace Apparat.Model;

/// <summary>A deed: one person's decision is given, and the model plays everything else with the same random draws (Pearl's intervention).</summary>
/// <param name="Kind">What they do.</param>
/// <param name="Person">Who does it; nobody if it is the person who then acts for <see cref="Maker"/>.</param>
/// <param name="From">The first day. The deed applies to the whole turn of that day.</param>
/// <param name="Until">The last day, likewise.</param>
public sealed record Intervention(InterventionKind Kind, PersonId Person, DateOnly From, DateOnly Until) : Amendment
{
    /// <summary>The person who is supported, opposed, asked, attacked or appointed.</summary>
    public PersonId Other { get; init; } = PersonId.None;

    /// <summary>The person against whom an alliance is made.</summary>
    public PersonId Against { get; init; } = PersonId.None;

    /// <summary>The body that votes, or whose seats are at stake; null for any.</summary>
    public OrganId? Body { get; init; }

    /// <summary>The office or body that appoints, if no person is named.</summary>
    public OrganId? Maker { get; init; }

    /// <summary>What a motion asks, as <see cref="MotionVerb"/> has it; null for the attack that suits the mover best.</summary>
    public string? Verb { get; init; }

    /// <summary>The policy or document that a vote or motion is about; null if it names none.</summary>
    public Topic? Topic { get; init; }

    /// <summary>The position that is taken on the issue of the <see cref="Topic"/>, from -1 to 1.</summary>
    public double Position { get; init; }

    /// <inheritdoc/>
    public override Scenario Apply(Scenario scenario) =>
        scenario.Deeds.Contains(this) ? scenario : scenario with { Deeds = scenario.Deeds.Add(this) };

    /// <summary>The sentence, which can be read back as a change.</summary>
    public override string Describe(Scenario scenario) => Sentence(scenario, "yyyy-MM", "yyyy-MM-dd");

    /// <inheritdoc/>
    public override string InWords(Scenario scenario) => $"\"{Sentence(scenario, "MMMM yyyy", "d MMMM yyyy")}\"";

    /// <summary>The sentence without subject and time: <c>opposes Ada</c>.</summary>
    public string Action(Scenario scenario)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        var other = Other.IsNone ? "" : scenario[Other].Name;
        var isOffice = Body is { } organ && scenario.Charter[organ].IsOffice;
        return Kind switch
        {
            InterventionKind.Supports => $"supports {other}",
            InterventionKind.Opposes => $"opposes {other}",
            InterventionKind.StaysNeutral => "stays neutral",
            InterventionKind.StaysOutOfAlliances => "stays out of alliances",
            InterventionKind.OffersAlliance => $"offers {other} an alliance against {scenario[Against].Name}",
            InterventionKind.Allies => $"allies with {other}{(Against.IsNone ? "" : $" against {scenario[Against].Name}")}",
            InterventionKind.VotesFor => $"votes for {other}{Where("in ")}",
            InterventionKind.VotesAgainst => $"votes against {other}{Where("in ")}",
            InterventionKind.Abstains when Topic is { Issue: var issue } =>
                $"abstains on policy{(issue is { } one ? $" on {scenario.Issues[one.Index].Name}" : "")}",
            InterventionKind.Abstains => $"abstains{Where("in ")}",
            InterventionKind.VotesToElect => $"votes to elect {other}{Where(isOffice ? "as " : "to ")}",
            InterventionKind.TakesNoInitiative => "takes no initiative",
            InterventionKind.TakesPosition => Invariant($"takes position {Position} on {scenario.Issues[Topic!.Issue!.Value.Index].Name}"),
            InterventionKind.OffersToResign => "offers to resign",
            InterventionKind.Recants => "recants",
            InterventionKind.Proposes => $"moves to {Topic?.InWords(scenario, yes: true)}",
            _ when Topic is not null => $"votes to {Topic.InWords(scenario, Kind == InterventionKind.VotesYes)}",
            InterventionKind.VotesYes => $"votes yes{Where("in ")}",
            InterventionKind.VotesNo => $"votes no{Where("in ")}",
            InterventionKind.Moves when Verb is null => $"moves against {other}",
            InterventionKind.Moves when Other.IsNone => $"moves to {Verb}{Where("")}",
            InterventionKind.Moves => $"moves to {Verb} {other}{Where(isOffice ? "as " : "from ")}",
            InterventionKind.PlacesSupporters => $"places supporters{Where("in ")}",
            _ => $"appoints {other}{Where(isOffice ? "as " : "to ")}",
        };

        string Where(string before) => Body is { } body ? $" {before}{scenario.Charter[body].Name}" : "";
    }

    private string Sentence(Scenario scenario, string month, string day)
    {
        var calendar = scenario.Calendar;
        var from = From.ToString(From.Day == 1 || From == calendar.From ? month : day, CultureInfo.InvariantCulture);
        var until = Until.ToString(Until.AddDays(1).Day == 1 ? month : day, CultureInfo.InvariantCulture);
        var time =
            From == Until ? $"on {From.ToString(day, CultureInfo.InvariantCulture)}"
            : from == until ? $"in {from}"
            : Until >= calendar.Until ? $"from {from}"
            : $"from {from} until {until}";
        return $"{(Maker is { } maker ? scenario.Charter[maker].Name : scenario[Person].Name)} {Action(scenario)} {time}";
    }
}

/// <summary>A deed of the scenario is left out, so that the model decides what the person does.</summary>
internal sealed record OmitDeed(Intervention Deed) : Amendment
{
    public override Scenario Apply(Scenario scenario) => scenario with { Deeds = scenario.Deeds.Remove(Deed) };

    public override string Describe(Scenario scenario) => $"{Deed.Describe(scenario)} does not happen";

    public override string InWords(Scenario scenario) => $"without {Deed.InWords(scenario)}";
}
