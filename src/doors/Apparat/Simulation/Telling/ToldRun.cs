using System.Text.Json.Nodes;

namespace Apparat;

/// <summary>One run, ready to be told. It is simulated when a telling first needs it.</summary>
/// <param name="Scenario">As it was read.</param>
/// <param name="Change">What the user changes in it.</param>
/// <param name="Start">Which run of which version it is.</param>
internal sealed record ToldRun(Scenario Scenario, Amendment? Change, ChronicleStart Start)
{
    /// <summary>What the reader must know, where no chronicle tells how the run departs from the record.</summary>
    public IEnumerable<string> NotesInFull => Departures.Length == 0 ? Start.Notes : Start.Notes.Add(Start.Pick!.Lacks);

    // A changed run is not meant to be the real history.
    private Departure[] Departures => Change is null && Start.Pick is { } pick ? pick.Departures : [];

    private EnsemblePlan Plan => Start.Plan;

    private WatchedRun Watched => field ??= WatchedRun.Of(Plan, Start.Run);

    private Trace WithReasons => Watched.Trace;

    private Trace WithMotives => field ??= Histories.TellWithMotives(Plan.World, Plan.Seed, Start.Run);

    /// <summary>The chronicle as text, with the names of a story.</summary>
    /// <param name="rename">Gives a run those names.</param>
    /// <param name="shorten">Fits the chronicle on one page; null to tell everything.</param>
    /// <param name="width">Of a line.</param>
    public string ToText(Func<Trace, Trace> rename, Func<Chronicle, Chronicle>? shorten, int width)
    {
        var (named, isWhole) = (rename(WithReasons), shorten is null);
        var bare = isWhole ? Chronicle.Of(named, Plan.VersionName, everything: true) : Chronicle.Outline(named, Plan.VersionName);
        var lacking = Departures.DistinctBy(departure => departure.Scene).ToList();
        var notes =
            lacking.Count == 0
                ? Start.Notes
                : Start.Notes.Add($"It lacks {Writing.Count(lacking.Count, "real fact")}: see \"In reality\".");
        var chronicle = bare with
        {
            RealEvents = Chronicle.RealEventsOf(Scenario),
            Corrections = [.. lacking.GroupBy(departure => departure.Day).Select(month => (month.Key, Departure.InWords(month)))],
            Opening = AsParagraph(notes, width) + Watched.Machine?.ToText(WithReasons, width),
            Closing = FollowedVoteWording.Of(named)?.ToText(width, isBrief: !isWhole) ?? "",
        };
        return ChronicleText.Render(shorten?.Invoke(chronicle) ?? chronicle);
    }

    /// <summary>The chronicle, with the routine events if it is to be whole. The picture is that of the run's version.</summary>
    public JsonObject ToJson(bool isWhole, JsonObject? picture)
    {
        var json = ChronicleText.ToJson(Chronicle.Of(WithReasons, Plan.WorldName, isWhole));
        json["supporters"] = Watched.Machine?.Table.ToJson("percent") ?? [];
        json["picture"] = picture;
        json["followed_vote"] = FollowedVoteWording.Of(WithReasons)?.ToJson();
        return json;
    }

    /// <summary>What stands above a person's votes: which run this is, and how it starts.</summary>
    public string HeadingOfVotes(int width) => ChronicleText.Heading(WithMotives, Plan.VersionName) + AsParagraph(NotesInFull, width);

    /// <summary>Each vote of one person, with the motives that weighed most.</summary>
    /// <exception cref="RefusedCallException">That person votes on no motion.</exception>
    public ImmutableArray<VoteExplanation> VotesOf(string name, Func<Trace, Trace>? rename = null)
    {
        var trace = rename?.Invoke(WithMotives) ?? WithMotives;
        var voters = trace
            .Entries.SelectMany(entry => entry.Roll?.Motives ?? [])
            .Select(vote => vote.Voter)
            .Distinct()
            .Select(id => trace.Scenario[id])
            .ToList();
        if (voters.Find(person => person.Name.Equals(name.Trim(), StringComparison.OrdinalIgnoreCase)) is { } voter)
            return VoteExplanation.Of(trace, voter.Id);
        var names = Writing.List(voters.Select(person => person.Name).Order(StringComparer.Ordinal), "or");
        throw new RefusedCallException(
            voters.Count == 0
                ? "No named person votes on a motion in this run. Try another with --run."
                : $"\"{name}\" votes on no motion in this run. You can ask about {names}."
        );
    }

    private static string AsParagraph(IEnumerable<string> notes, int width) =>
        string.Join(' ', notes) is { Length: > 0 } text ? $"{TextRenderer.Render([new Paragraph(text)], width)}\n" : "";

    private sealed record WatchedRun(Trace Trace, MachineInOneRun? Machine)
    {
        public static WatchedRun Of(EnsemblePlan plan, int run)
        {
            var machine = MachineInOneRun.Of(plan.World);
            return new(Histories.TellObserved(plan.World, plan.Seed, run, machine), machine);
        }
    }
}
