using System.Text.Json.Nodes;

namespace Apparat.Runs;

/// <summary>The section "One vote, followed back", for a terminal, a page and JSON.</summary>
internal sealed class FollowedVoteWording
{
    private readonly Trace _trace;
    private readonly TraceEntryWording _phrases;
    private readonly Organ _office;

    private FollowedVoteWording(Trace trace, VoteFollower follower) =>
        (_trace, _phrases, _office, Found) = (
            trace,
            new(trace) { NumbersTheUnnamed = false },
            trace.Scenario.Charter[follower.Office],
            follower.Find()
        );

    /// <summary>Null if the run has no such vote.</summary>
    public FollowedVote? Found { get; }

    private Scenario Scenario => _trace.Scenario;

    private List<(DateOnly Month, string Text)> Steps
    {
        get
        {
            if (Found is not { } found)
                return [];
            var (appointer, voter) = (_phrases.Name(found.Appointer), Voter(found));
            List<(Turn When, string Text)> steps = [(found.Appointment.Turn, Appointment(found))];
            if (found.Congress is { Own: var own } congress)
                steps.Add(
                    (
                        own.Turn,
                        $"{voter} brings {Writing.Count(own.Delegates, "delegate")} to {The(own.Body)}{AssumedSize(own)}. "
                            + $"Of all {Figures.Count(congress.Delegates)}, {Figures.Count(congress.Following)} follow {appointer}."
                    )
                );
            if (found.Promotion is { } promotion)
                steps.Add((promotion.Turn, Promotion(promotion, voter)));
            var vote = found.Vote;
            var loyalty = found.OtherLeader is { } leader ? $" {Writing.Capital(voter)} now follows {_phrases.Name(leader)}." : "";
            steps.Add(
                (vote.Turn, $"{voter} votes in {The(vote.Organ)} {_phrases.Asks(vote)}. That passes by {vote.Yes} to {vote.No}.{loyalty}")
            );
            return steps.ConvertAll(step => (Scenario.Calendar.FirstDayOf(step.When), Writing.Capital(step.Text)));
        }
    }

    private string Summary => Found?.Congress is { Bosses: > 0 } congress ? $"{Debts} {Bosses(congress)}" : Debts;

    private string Debts =>
        Found is { } found
            ? $"Of those {Writing.Count(found.Vote.Yes, "vote")}, {found.Indebted} came from people whom {_phrases.Name(found.Appointer)} had appointed to their seats, or backed for election."
            : $"In this run, nobody whom {_office.NameInText} appointed votes for a removal that passes.";

    /// <summary>Null if no office of the scenario appoints anybody.</summary>
    public static FollowedVoteWording? Of(Trace trace) => VoteFollower.Of(trace) is { } follower ? new(trace, follower) : null;

    /// <summary>Simulates one run of a plan again. Null if it has no such vote.</summary>
    public static VoteStory? StoryOf(EnsemblePlan plan, int run) =>
        Of(Histories.Tell(plan.World, plan.Seed, run)) is { Found: not null } vote
            ? new(run, [.. vote.Steps.Select(step => (DateText.MonthOf(step.Month), step.Text))], vote.Summary)
            : null;

    public string ToText(int width, bool isBrief = false)
    {
        var steps = Steps.ConvertAll(step => (When: DateText.MonthOf(step.Month), step.Text));
        var column = steps.Select(step => step.When.Length).DefaultIfEmpty().Max();
        var lines = steps.SelectMany(step =>
            Writing.Lines(step.Text, width, $"  {step.When.PadRight(column)}  ", new string(' ', column + 4))
        );
        return $"{string.Join('\n', [VoteStory.Heading, .. lines, .. Writing.Lines(isBrief ? Debts : Summary, width, "  ", "  ")])}\n\n";
    }

    public JsonObject ToJson() =>
        new()
        {
            ["office"] = _office.Name,
            ["steps"] = new JsonArray([
                .. Steps.Select(step => new JsonObject { ["date"] = DateText.Iso(step.Month), ["text"] = step.Text }),
            ]),
            ["summary"] = Summary,
            ["appointer"] = Found is null ? null : _trace.Names[Found.Appointer],
            ["voter"] = Found is null ? null : _trace.Names[Found.Voter],
            ["yes"] = Found?.Vote.Yes,
            ["no"] = Found?.Vote.No,
            ["yes_thanks_to_appointer"] = Found?.Indebted,
            ["congress"] = Found?.Congress is { } congress
                ? new JsonObject
                {
                    ["branch"] = Scenario.Cast.Branches[congress.Own.Branch].Name,
                    ["delegates_brought"] = congress.Own.Delegates,
                    ["delegates"] = congress.Delegates,
                    ["delegates_following"] = congress.Following,
                    ["bosses_following"] = congress.Bosses,
                    ["bosses_appointed"] = congress.Appointed,
                }
                : null,
        };

    private string AssumedSize(BranchDelegation own) =>
        Scenario.Cast.Branches[own.Branch] is { IsNumbered: false, IsSizeAssumed: true } named ? $" ({named.Name}'s size is assumed)" : "";

    private string Bosses(CongressCount congress) =>
        $"At the congress of {DateText.MonthOf(Scenario.Calendar.FirstDayOf(congress.Own.Turn))}, {Writing.Count(congress.Bosses, "local boss")} "
        + $"followed {_phrases.Name(Found!.Appointer)}, whose office had appointed {congress.Appointed} of them.";

    private string The(OrganId body) => _phrases.The(body, start: false);

    private string Voter(FollowedVote found) =>
        _phrases.IsNamed(found.Voter) ? _phrases.Name(found.Voter)
        : found.Congress is null ? "that person"
        : "that boss";

    private string Appointment(FollowedVote found)
    {
        var (name, post) = (_phrases.Name(found.Appointer), found.Appointment.Organ);
        var whom = _phrases.IsNamed(found.Voter) ? _phrases.Name(found.Voter) : null;
        if (found.Congress is not null || found.IsFromNamedBranch(Scenario))
        {
            var branch = CareerWording.Place(Scenario.Cast, (int)found.Appointment.Value);
            return $"{name}'s office appoints {(whom is null ? "a new" : $"{whom} as")} boss of {branch}.";
        }
        return _phrases.IsPost(post)
            ? $"{name} appoints {(whom is null ? "a new" : $"{whom} as")} {Scenario.Charter[post].Name}."
            : $"{name} appoints {whom ?? "a new member"} to {The(post)}.";
    }

    private string Promotion(TraceEntry placed, string voter) =>
        _trace
            .Entries.Where(e => e.Kind == TraceKind.Renewed && (e.Turn, e.Organ) == (placed.Turn, placed.Organ))
            .Select(TraceEntryWording.ElectorsOf)
            .FirstOrDefault()
            is { } electors
            ? $"{The(electors)} {_phrases.Verb(electors, "elects", "elect")} {voter} to {The(placed.Organ)}."
            : $"{voter} enters {The(placed.Organ)}.";
}
