namespace Apparat.Rulebooks;

/// <summary>Where one arrives by asking who chooses most of the governing body, then who chooses them, and so on.</summary>
public enum ChainEnd
{
    /// <summary>Some link is not known.</summary>
    Unknown,

    /// <summary>Somebody chooses, directly or through others, those who choose them.</summary>
    Circle,

    /// <summary>At somebody whom nobody under these rules chooses, or who sits for life.</summary>
    Appointer,

    /// <summary>At the ordinary members or voters.</summary>
    Members,

    /// <summary>Several sources fill the seats, and none fills most.</summary>
    Shared,
}

/// <summary>The ways in which one body can decide who sits in another.</summary>
public enum LinkKind
{
    /// <summary>It elects or appoints them.</summary>
    Chooses,

    /// <summary>Nobody else may put up candidates.</summary>
    Nominates,

    /// <summary>It may bar any candidate at will.</summary>
    Vets,

    /// <summary>It may remove them at will, and fill the empty seats.</summary>
    Replaces,

    /// <summary>It alone admits the ordinary members, may expel them at will, and hears any appeal.</summary>
    Admits,
}

/// <summary>Who chooses whom, from the governing body back to where that chain ends.</summary>
/// <param name="Ends">Where it ends.</param>
/// <param name="Headline">The answer in one sentence.</param>
/// <param name="Links">First the main line, in the direction of its arrows, and then the links beside it.</param>
public sealed record ChainAnswer(ChainEnd Ends, string Headline, ImmutableArray<ChainLink> Links)
{
    /// <summary>What to confirm if every likely answer in <see cref="ToCheck"/> is right.</summary>
    public const string AllLikely = "clauses";

    internal const string NoAllClear = "That does not rule out a circle. It also matters who may stand, who may join and who can expel.";

    private const string CannotTell = "Apparat cannot tell which of these sentences applies now";

    /// <summary>Where it ends if Apparat's guesses are right. Once <see cref="Ends"/> is known, it is the same.</summary>
    public ChainEnd Likely { get; init; } = Ends;

    /// <summary>"the Board chooses its own successors"; empty unless it likely ends in a circle.</summary>
    internal string CircleInWords { get; init; } = "";

    /// <summary>"the members elect the Board": where it likely ends, without a word on how sure that is.</summary>
    internal string InWords { get; init; } = "";

    /// <summary>The sentences on who chooses that a review quotes beside those at its arrows, the best first.</summary>
    public ImmutableArray<Excerpt> Sentences { get; init; } = [];

    /// <summary>Says that the headline is no all-clear; empty if it clears nobody, or if every bearing sentence was read or answered.</summary>
    public string Caution { get; init; } = "";

    /// <summary>Whether the sentences name two choosers, so that the headline asks which of them applies.</summary>
    public bool NamesTwoChoosers { get; init; }

    /// <summary>Whether a person or a language model gave its links, or they are those of a scenario.</summary>
    internal bool IsGiven { get; init; }

    /// <summary>Whether its headline has the ordinary members vote for any body.</summary>
    internal bool HasVoters { get; init; }

    /// <summary>The likely links, where <see cref="Links"/> leaves them out because no sentence bears one of them out.</summary>
    internal ImmutableArray<ChainLink> Unproved { get; init; } = [];

    /// <summary>Whether a short text quotes sentences in place of arrows: the headline is a reading that may change.</summary>
    internal bool IsOnlyReading => NamesTwoChoosers || Caution.Length > 0 || (Ends == ChainEnd.Unknown && Likely != ChainEnd.Unknown);

    /// <summary>The clauses that decide it, by question.</summary>
    public ImmutableArray<ControlQuestion> ToCheck { get; init; } = [];

    /// <summary>True for a circle, and for an appointer who sits for life.</summary>
    public bool IsWarning { get; init; }

    /// <summary>What qualifies the headline, such as a consent or a power over the electors. Each is a sentence or two.</summary>
    public ImmutableArray<string> Notes { get; init; } = [];

    /// <summary>How far an office on the chain protects its holder; null for a scenario, and while it is open who chooses whom.</summary>
    public YearCount? Years { get; init; }

    /// <summary>Whether the headline or the first note is that of <see cref="Years"/>.</summary>
    public bool OpensWithYears { get; init; }

    /// <summary>The tested change that breaks a circle, or the hold of an appointer for life, as a sentence; empty if there is none.</summary>
    public string Fix { get; init; } = "";

    /// <summary>The same as changes of rows.</summary>
    internal ImmutableArray<TestedChange> Changes { get; init; } = [];

    /// <summary>Those changes, or else the one that ends the hold of an office with which the answer opens.</summary>
    internal ImmutableArray<TestedChange> Cuts => Changes.IsEmpty && OpensWithYears && Years?.Cut is { } cut ? [cut] : Changes;

    /// <summary>Who read or gave the links, as a sentence; empty if there are none.</summary>
    public string Basis { get; init; } = "";

    /// <summary>What a person should say next; null if nothing is open.</summary>
    public ControlQuestion? Question { get; init; }

    /// <summary>The names of all known bodies, the governing one first.</summary>
    public ImmutableArray<string> Bodies { get; init; } = [];

    /// <summary>Whether the main line starts at a body whose chooser is not known. Without a main line, that is the governing body.</summary>
    public bool LacksFirstLink { get; init; }

    /// <summary>What people are asked, in order. The clauses to check settle all that the single question would, but for a first period.</summary>
    public ImmutableArray<ControlQuestion> Asked =>
        Question is null || (ToCheck is [_, ..] && Ends == ChainEnd.Unknown) ? ToCheck : ToCheck.Add(Question);

    /// <summary>The paragraphs below its sentences in a short review.</summary>
    internal IEnumerable<string> Remarks =>
        Notes.Concat([StillOpen, Caution, Fix, IsOnlyReading && !IsGiven ? "" : Basis]).Where(text => text.Length > 0);

    // Even a stated headline may leave open whether a first period is over.
    private string StillOpen =>
        NamesTwoChoosers ? $"{CannotTell}."
        : Ends != ChainEnd.Unknown ? Question?.Text ?? ""
        : Likely == ChainEnd.Unknown && Headline == Question?.Text ? "Apparat could not settle that from the rules."
        : "";

    /// <summary>The sentence that leads to <see cref="ToCheck"/>; empty if there is nothing to check.</summary>
    public string Invitation =>
        (ToCheck.IsEmpty, Likely) switch
        {
            (true, _) => "",
            (_, ChainEnd.Unknown) => "Read these clauses, and say what they mean.",
            _ => "Check these clauses: any of them could change that.",
        };

    /// <summary>The headline with its notes.</summary>
    public string Text => string.Join(' ', [Headline, .. Notes, Caution]).TrimEnd();

    /// <summary>The same with the arrows of its picture, which are those that its headline speaks of.</summary>
    /// <remarks>A chain that is only a reading gets no years: its questions come first.</remarks>
    internal ChainAnswer AsDrawn()
    {
        var drawn = IsOnlyReading && !OpensWithYears ? this with { Years = null } : this;
        return NamesTwoChoosers ? drawn with { Links = [], LacksFirstLink = true }
            : Unproved.IsEmpty ? drawn
            : drawn with { Links = Unproved, LacksFirstLink = false };
    }

    /// <summary>The same as a question with no likely answer, since some sentences may name a second chooser.</summary>
    /// <param name="question">The new headline.</param>
    /// <param name="others">Those sentences.</param>
    /// <param name="further">The answers that the menu lacks for them.</param>
    internal ChainAnswer Asking(string question, IEnumerable<Excerpt> others, params ControlChoice[] further)
    {
        ImmutableArray<Excerpt> both = [.. Links.SelectMany(link => link.Clauses).Concat(Sentences).Take(1).Union(others).Union(Sentences)];
        return this with
        {
            Headline = question,
            NamesTwoChoosers = true,
            Sentences = both,
            ToCheck = [.. ToCheck.Select(one => one.Id == ClauseQuestion.OnChooser ? Undecided(one) : one)],
            HasVoters = false,
            Notes = [],
            Caution = "",
            Years = null,
            OpensWithYears = false,
        };

        ControlQuestion Undecided(ControlQuestion asked) =>
            asked with
            {
                Reading = CannotTell,
                Clauses = [.. asked.Clauses.UnionBy(others, clause => clause.Id)],
                Choices = [.. asked.Choices.Select(choice => choice with { IsLikely = false }), .. further],
            };
    }
}

/// <summary>One arrow of a chain.</summary>
/// <param name="From">The name of the body that has the power.</param>
/// <param name="Does">The words between the two names, such as "appoints" or "elect 5 of".</param>
/// <param name="To">The name of the body whose seats it decides.</param>
/// <param name="Kind">How it decides them.</param>
/// <param name="Clauses">The sentences that say so.</param>
public sealed record ChainLink(string From, string Does, string To, LinkKind Kind, ImmutableArray<Excerpt> Clauses)
{
    /// <summary>Whether it is on the main line. For a circle that is the ring, and otherwise it leads to the governing body.</summary>
    public bool IsOnMainLine { get; init; }

    /// <summary>Whether a person has confirmed it.</summary>
    public bool IsConfirmed { get; init; }

    /// <summary>Whether Apparat has inferred it: nobody confirmed it, and its sentences do not name both its ends.</summary>
    public bool IsAssumed { get; init; }

    /// <summary>What it rests on, unless its sentences show that; otherwise empty.</summary>
    public string Mark =>
        this switch
        {
            { IsConfirmed: true, Clauses: [] } => $"saved answer: {Sentence}",
            { IsConfirmed: true } => "saved answer",
            { IsAssumed: true, Clauses: [] } => "assumed, with no clause",
            { IsAssumed: true } => "assumed: these words do not say it",
            _ => "",
        };

    /// <summary>"the Chair appoints the Board".</summary>
    internal string Sentence { get; init; } = $"{From} {Does} {To}";

    /// <summary>How many seats it fills, if those are counted and are not all.</summary>
    public int? Seats { get; init; }

    /// <summary>Which part of the seats it fills; null for all.</summary>
    internal SeatCountQualifier? Amount { get; init; }

    /// <summary>The same as <c>--confirm</c> takes it after "link=" or "unlink=".</summary>
    public string Words => $"{new TypedLink(From, Kind, To, Seats) { Amount = Amount }}";
}
