using static Apparat.Model.InterventionKind;

namespace Apparat.Model;

/// <summary>A change, and the recorded episodes that give way to it because they would undo it or rest on what it takes away.</summary>
internal sealed class ChangedStart
{
    private readonly Scenario _filed;
    private readonly Scenario _changed;
    private readonly List<(string Name, DateOnly From)> _touched;
    private readonly List<(RecordedEpisode Episode, DateOnly From)> _ended = [];

    /// <summary>Finds what a change does to the recorded start of a scenario.</summary>
    public ChangedStart(Scenario scenario, Amendment change)
    {
        (_filed, _changed) = (scenario, change.Apply(scenario));
        _touched = [.. Touched(change), .. _filed.Events.Except(_changed.Events).Select(e => (e.Name, FirstDay))];
        foreach (var episode in scenario.RecordedStart)
        {
            if (EndOf(episode) is not { } day)
                continue;
            _ended.Add((episode, day));
            _touched.Add((episode.Name, day));
        }
    }

    /// <summary>Each episode that gives way, with the first day on which its deeds are no longer given. Its events are left out altogether.</summary>
    public IReadOnlyList<(RecordedEpisode Episode, DateOnly From)> Ended => _ended;

    /// <summary>The same as a sentence; empty if none gives way.</summary>
    public string InWords =>
        _ended.Count == 0 ? "" : $"With this change, the simulation no longer takes as given: {string.Join("; ", _ended.Select(Named))}.";

    /// <summary>The changed scenario without them.</summary>
    public Scenario Scenario => _ended.Aggregate(_changed, (scenario, ended) => Without(scenario, ended.Episode, ended.From));

    private DateOnly FirstDay => _filed.Calendar.From;

    // An event that the change has moved is no longer the recorded one, and stays.
    private Scenario Without(Scenario scenario, RecordedEpisode episode, DateOnly end)
    {
        ImmutableArray<Intervention> earlier =
        [
            .. from deed in episode.Deeds.Intersect(scenario.Deeds)
            where deed.From < end
            select deed.Until < end ? deed : deed with { Until = end.AddDays(-1) },
        ];
        return scenario with
        {
            Events = scenario.Events.RemoveAll(e => episode.Events.Contains(e.Name) && _filed.Events.Contains(e)),
            Deeds = [.. earlier, .. scenario.Deeds.Except(episode.Deeds)],
            RecordedStart = scenario.RecordedStart.Replace(episode, episode with { Events = [], Deeds = earlier }),
        };
    }

    private static string Named((RecordedEpisode Episode, DateOnly From) ended) =>
        ended.Episode.Deeds.Any(deed => deed.From < ended.From)
            ? $"{ended.Episode.Name} (from {DateText.MonthOf(ended.From)})"
            : ended.Episode.Name;

    private static string ClauseOf(string provision) => provision.Split('/')[0];

    private static bool IsPact(Intervention deed) => deed.Kind is Allies or OffersAlliance;

    private static PersonId[] Actors(Intervention deed) => IsPact(deed) ? [deed.Person, deed.Other] : [deed.Person];

    private static PersonId Target(Intervention deed) =>
        IsPact(deed) ? deed.Against
        : deed.Kind is Opposes or VotesAgainst or Moves ? deed.Other
        : PersonId.None;

    private static bool Befriends(Intervention deed) => deed.Kind is Supports or VotesFor || (IsPact(deed) && deed.Against.IsNone);

    private static bool TakesAStand(Intervention deed) =>
        Befriends(deed) || !Target(deed).IsNone || deed.Kind is StaysNeutral or StaysOutOfAlliances;

    private IEnumerable<(string Name, DateOnly From)> Touched(Amendment change) =>
        change switch
        {
            Together all => all.Parts.SelectMany(Touched),
            Strike strike => strike.Provisions.Select(provision => (ClauseOf(provision), strike.From ?? FirstDay)),
            Redraft redraft => [(ClauseOf(redraft.Sentence), FirstDay)],
            SetParameter set => [(set.Parameter, FirstDay)],
            ChangeHolder holder => [(_filed.Charter[holder.Change.Office].Name, FirstDay)],
            AddEvent { Event: { Happening: IStandingChange fate } e } => [(_filed[fate.Person].Name, e.Date)],
            AddEvent { Event: { Happening.Fills: { } body } e } => [(_filed.Charter[body].Name, e.Date)],
            Intervention { Kind: Appoints or VotesToElect, Body: { } body } deed => [(_filed.Charter[body].Name, deed.From)],
            Intervention { Kind: Moves, Other.IsNone: false } deed => [(_filed[deed.Other].Name, deed.From)],
            _ => [],
        };

    // The first day of the turn, since a deed holds for the whole of a turn.
    private DateOnly? EndOf(RecordedEpisode episode)
    {
        var calendar = _filed.Calendar;
        var last = _filed
            .Events.Where(e => episode.Events.Contains(e.Name))
            .Select(e => e.Date)
            .Concat(episode.Deeds.Select(deed => deed.Until))
            .Max(day => (DateOnly?)day);
        var first = _touched
            .Where(one => episode.DependsOn.Contains(one.Name) || episode.Events.Contains(one.Name))
            .Select(one => one.From)
            .Concat(episode.Deeds.Where(TakesAStand).SelectMany(Contradictions))
            .Concat(episode.Deeds.SelectMany(Losses))
            .Min(day => (DateOnly?)day);
        return (first, last) is ({ } from, { } until) && calendar.At(from) <= calendar.At(until)
            ? calendar.FirstDayOf(calendar.At(from))
            : null;
    }

    // The turns after those in which the change takes away somebody whom a deed names.
    private IEnumerable<DateOnly> Losses(Intervention recorded) =>
        from added in _changed.Events.Except(_filed.Events)
        where added.Happening is IStandingChange fate && Actors(recorded).Append(Target(recorded)).Contains(fate.Person)
        select _filed.Calendar.FirstDayOf(new Turn(_filed.Calendar.At(added.Date).Index + 1));

    // The days from which the change puts somebody on another side than this deed does.
    private IEnumerable<DateOnly> Contradictions(Intervention recorded)
    {
        if (_changed.Alliances != _filed.Alliances && recorded.Kind != Supports)
            return [FirstDay];
        var target = Target(recorded);
        var camp = _filed.Deeds.Where(deed => TakesAStand(deed) && Target(deed) == target).SelectMany(Actors).ToHashSet();
        var others = _changed
            .Deeds.Except(_filed.Deeds)
            .Where(deed => TakesAStand(deed) && deed.From <= recorded.Until && deed.Until >= recorded.From && !Agrees(deed))
            .ToList();
        return others.Where(deed => Actors(deed).Intersect(Actors(recorded)).Any() || FormsABloc(deed)).Select(deed => deed.From);

        bool Agrees(Intervention deed) =>
            Befriends(deed) ? camp.Contains(deed.Other) && camp.Contains(deed.Person) : !target.IsNone && Target(deed) == target;

        // A run has one alliance at a time. Support for one person is no alliance.
        bool FormsABloc(Intervention deed) =>
            recorded.Kind != Supports
            && !Target(deed).IsNone
            && others.Where(other => Target(other) == Target(deed)).SelectMany(Actors).Distinct().Skip(1).Any();
    }
}
