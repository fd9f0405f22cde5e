using System.Collections.Immutable;
using Apparat.English;
using Apparat.Importing;
using Apparat.Rulebooks.Control;

namespace Apparat.Reviewing.Comparing;

/// <summary>What an amendment changes: in the answers of the page of rules, and in each sentence.</summary>
/// <param name="Powers">The sure or given answers that changed together with their clauses.</param>
/// <param name="Passages">Every changed, added, removed or moved sentence, by topic. The minor edits come last.</param>
/// <param name="Notices">What was not compared, such as a page that could not be read, and what may be misread.</param>
public sealed record VersionChanges(
    ImmutableArray<PowerChange> Powers,
    ImmutableArray<PassageChange> Passages,
    ImmutableArray<string> Notices
)
{
    internal const string SameRoutes = "No route to control opens or closes.";

    /// <summary>What it does to a circle of control, in a sentence or two; empty if Apparat finds no circle that it touches.</summary>
    public string Circle { get; init; } = "";

    /// <summary>Whether the new version has a circle, or likely has one, that the old version lacks.</summary>
    public bool CreatesCircle { get; init; }

    /// <summary>What its adoption needs under the old version, step by step and with the clauses; empty if nothing has changed.</summary>
    public ImmutableArray<string> Adoption { get; init; } = [];

    /// <summary>The routes to control that open, close or change.</summary>
    public ImmutableArray<RouteChange> Routes { get; init; } = [];

    /// <summary>Says that no route changes, or why routes were not compared; empty if some change, or neither version has its rows.</summary>
    public string OnRoutes { get; init; } = "";

    /// <summary>How many passages changed, as a sentence.</summary>
    public string Summary => Passages.IsEmpty ? "No sentence has changed." : $"{Writing.Count(Passages.Length, "passage")} changed.";

    /// <summary>Adds the routes. Each version needs its own rows, since those of the other would hide what has changed.</summary>
    internal VersionChanges WithRoutes(ScenarioDraft before, ScenarioDraft after, CancellationToken cancel) =>
        (Settled(before, cancel), Settled(after, cancel)) switch
        {
            (null, null) => this,
            ({ } old, { } now) => RouteChanges.Between(old, now).ToImmutableArray() is [_, ..] routes
                ? this with
                {
                    Routes = routes,
                }
                : this with
                {
                    OnRoutes = SameRoutes,
                },
            var (old, _) => this with
            {
                OnRoutes =
                    $"Routes to control were not compared: the {(old is null ? "old" : "new")} version needs a reading or answers of its own.",
            },
        };

    private static IEnumerable<string> NoticesOf(ScenarioDraft draft) =>
        draft.Source.Document.Unread.Select(part => part.Notice).Concat(draft.Source.Document.Notices);

    private static ControlStudy? Settled(ScenarioDraft draft, CancellationToken cancel) =>
        draft.Page.Saved.Versions.Change is null && DocumentControl.TryStudy(draft, cancel) is { Missing: [] } study ? study : null;

    internal static VersionChanges Between(ScenarioDraft before, ScenarioDraft after, CancellationToken cancel)
    {
        var revisions = Revision.Between(before.Source, after.Source, cancel);
        var powers = PowerChanges.Between(before.Page, after.Page, revisions).ToList();
        var circle = CircleChange.Between(before, after, revisions, cancel);
        var passages = PassageOrder.ByTopic(revisions, [.. powers.SelectMany(power => power.Causes)]);
        return new([.. powers.Select(power => power.Change)], passages, [.. NoticesOf(before).Union(NoticesOf(after))])
        {
            Circle = circle?.Text ?? "",
            CreatesCircle = circle?.IsNew ?? false,
            Adoption = passages.IsEmpty ? [] : AdoptionNeeds.Under(before, cancel),
        };
    }
}

/// <summary>An answer of the page of rules that has changed.</summary>
/// <param name="Id">The id of its question.</param>
/// <param name="Text">Who gains or loses what.</param>
/// <param name="Before">The old answer, as a sentence.</param>
/// <param name="After">The new answer, as a sentence.</param>
/// <param name="Citation">The changed clauses that it rests on.</param>
/// <param name="IsSure">Always true, since a guess shows no change.</param>
public sealed record PowerChange(string Id, string Text, string Before, string After, string Citation, bool IsSure);

/// <summary>A sentence or heading that was added, removed, reworded or moved.</summary>
/// <param name="Citation">Its clause, with the heading.</param>
/// <param name="Bearing">What it has to do with power.</param>
/// <param name="Statements">Which of these happened to it, as a sentence.</param>
/// <param name="Before">Its old words; empty if it was added.</param>
/// <param name="After">Its new words; empty if it was removed.</param>
public sealed record PassageChange(
    string Citation,
    Bearing Bearing,
    ImmutableArray<string> Statements,
    ImmutableArray<MarkedWords> Before,
    ImmutableArray<MarkedWords> After
)
{
    /// <summary>The heading under which it is listed: its topic, "Other changes" or "Minor edits".</summary>
    public string Group { get; internal init; } = ChangeTopic.Other.Title;

    /// <summary>Whether only its spelling, punctuation, cross-references or place among the clauses differ. That can still matter.</summary>
    public bool IsMinor => Group == ChangeTopic.Minor.Title;

    /// <summary>Both versions in one.</summary>
    internal Redline Redline { get; init; } = new([]);

    /// <summary>The unchanged sentence that opens its list; mostly empty.</summary>
    internal string LeadIn { get; init; } = "";

    /// <summary>What its words do not show, such as "moved from clause 7"; mostly empty.</summary>
    internal string Remark { get; init; } = "";
}

/// <summary>A part of a sentence, and whether the other version lacks it.</summary>
public sealed record MarkedWords(string Text, bool IsChanged);

/// <summary>What a changed passage has to do with power.</summary>
public enum Bearing
{
    /// <summary>It changes an answer of the page of rules.</summary>
    OnThePage,

    /// <summary>It may be about power, but the page does not show its effect.</summary>
    OnPower,

    /// <summary>Anything else.</summary>
    Other,
}
