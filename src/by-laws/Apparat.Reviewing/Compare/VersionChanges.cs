namespace Apparat.Reviewing;

/// <summary>What an amendment changes: in the answers of the page of rules, and in each sentence.</summary>
/// <param name="Powers">The sure or given answers that changed together with their clauses.</param>
/// <param name="Passages">Every changed, added, removed or moved sentence. Those on choosing and amending come first, and minor edits last.</param>
/// <param name="Notices">What was not compared, such as a page that could not be read, and what may be misread.</param>
public sealed record VersionChanges(
    ImmutableArray<PowerChange> Powers,
    ImmutableArray<PassageChange> Passages,
    ImmutableArray<string> Notices
)
{
    internal const string SameRoutes = "No route to control opens or closes.";

    private const string OnlyMotions = "This is a notice of motions, and not the rules themselves. Apparat shows only its tracked changes.";

    /// <summary>What it does to a circle of control, as Apparat reads both versions; empty if it finds no circle that it touches.</summary>
    public string Circle { get; init; } = "";

    /// <summary>Whether the new version has a circle, or likely has one, that the old version lacks.</summary>
    public bool CreatesCircle { get; init; }

    /// <summary>What its adoption needs as Apparat reads the old version, step by step and with the clauses; empty if nothing has changed.</summary>
    public ImmutableArray<string> Adoption { get; init; } = [];

    /// <summary>The routes to control that open, close or change.</summary>
    public ImmutableArray<RouteChange> Routes { get; init; } = [];

    /// <summary>Says that no route changes, or why routes were not compared; empty if some change, or neither version has its rows.</summary>
    public string OnRoutes { get; init; } = "";

    /// <summary>How many passages changed, as a sentence.</summary>
    public string Summary => Passages.IsEmpty ? "No sentence has changed." : $"{Writing.Count(Passages.Length, "passage")} changed.";

    /// <summary>What a page says in place of <see cref="Circle"/>. Only with given rules does it call a circle broken.</summary>
    public string Opening { get; internal init; } = "";

    /// <summary>What a page shows in place of <see cref="Adoption"/>: the steps from given rules, and the clauses on amending.</summary>
    public ImmutableArray<string> ToAdopt { get; internal init; } = [];

    /// <summary>Each sentence whose unchanged reference would point to another clause, or to none, with the old and the new clause.</summary>
    public ImmutableArray<string> References { get; internal init; } = [];

    /// <summary>Adds the routes. Each version needs its own rows, since those of the other would hide what has changed.</summary>
    internal VersionChanges WithRoutes(DocumentRules before, DocumentRules after, CancellationToken cancel) =>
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

    private static IEnumerable<string> NoticesOf(DocumentRules document) =>
        document.Source.Document.Unread.Select(part => part.Notice).Concat(document.Source.Document.Notices);

    private static ControlStudy? Settled(DocumentRules document, CancellationToken cancel) =>
        document.Page.Saved.Versions.Change is null && DocumentControl.TryStudy(document, cancel) is { Missing: [] } study ? study : null;

    internal static VersionChanges Between(DocumentRules before, DocumentRules after, CancellationToken cancel)
    {
        var versions = new Alignment(before.Source, after.Source, cancel);
        var revisions = new RevisionFinder(versions, new(before.Source, after.Source)).All(cancel);
        ImmutableArray<string> notices = [.. NoticesOf(before).Union(NoticesOf(after))];
        if (UnreadForms.IsNoticeOfMotions(before.Source.Document))
            return new([], PassageOrder.Of(revisions, [], _ => ChangeRank.Other), [OnlyMotions, .. notices]);
        var powers = PowerChanges.Between(before.Page, after.Page, revisions).ToList();
        var circle = CircleChange.Between(before, after, revisions, cancel);
        var adoption = revisions is [] ? null : new AdoptionNeeds(before, cancel);
        var ranker = new ChangeRanker(before.Source, after.Source, circle.Causes, cancel);
        var passages = PassageOrder.Of(revisions, [.. powers.SelectMany(power => power.Causes)], ranker.RankOf);
        return new([.. powers.Select(power => power.Change)], passages, notices)
        {
            Circle = circle.Text,
            CreatesCircle = circle.IsNew,
            Opening = circle.Opening,
            Adoption = adoption?.AsRead() ?? [],
            ToAdopt = adoption?.ToShow() ?? [],
            References = [.. ShiftedReference.Between(versions).Select(reference => reference.Text)],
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
public sealed record PowerChange(string Id, string Text, string Before, string After, string Citation, bool IsSure)
{
    /// <summary>Whether a person or a language model gave both answers.</summary>
    public bool IsGiven { get; internal init; }

    /// <summary>Whether the members lose a power or others gain one, while the members gain nothing.</summary>
    internal bool IsWarning { get; init; }
}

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
    /// <summary>The topic that its words suggest, "Other changes" or "Minor edits".</summary>
    public string Group { get; internal init; } = ChangeTopic.Other.Title;

    /// <summary>Whether only its spelling, punctuation, cross-references or place among the clauses differ. That can still matter.</summary>
    public bool IsMinor => Group == ChangeTopic.Minor.Title;

    internal ChangeRank Rank { get; init; } = ChangeRank.Other;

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
