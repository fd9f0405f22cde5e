namespace Apparat.Reviewing;

/// <summary>What a number in a question counts.</summary>
public enum NumberRole
{
    /// <summary>The members of the body: for a board, those in office.</summary>
    Members,

    /// <summary>Those of them who may vote.</summary>
    Eligible,

    /// <summary>The seats, with the empty ones.</summary>
    Seats,

    /// <summary>The empty seats.</summary>
    Vacant,

    /// <summary>The people in the room.</summary>
    Present,

    /// <summary>Those who take part from afar.</summary>
    Remote,

    /// <summary>The absent members for whom somebody votes.</summary>
    Proxies,

    /// <summary>The members who did not come.</summary>
    Absent,

    /// <summary>The votes in favour.</summary>
    For,

    /// <summary>The votes against.</summary>
    Against,

    /// <summary>The abstentions.</summary>
    Abstaining,

    /// <summary>The votes for and against together.</summary>
    Cast,

    /// <summary>The signatures on a request.</summary>
    Signed,

    /// <summary>Those of the people present who have no vote.</summary>
    Guests,

    /// <summary>The votes in favour by proxy.</summary>
    ProxiesFor,

    /// <summary>The votes against by proxy.</summary>
    ProxiesAgainst,
}

/// <summary>A question as Apparat understands it. A form gives the same without any wording.</summary>
internal sealed record Inquiry(InquiryKind Kind, string? Body, Subject? Matter) : FigureQuery(Kind, Body, Matter)
{
    public const int MostPeople = 10_000_000;

    public ImmutableSortedDictionary<NumberRole, int> Counts { get; init; } = ImmutableSortedDictionary<NumberRole, int>.Empty;

    /// <summary>Whether it asks "how many?", and not "was that enough?".</summary>
    public bool WantsNumber { get; init; }

    /// <summary>Whether "yes" might mean that the rule was broken, or that somebody is right. A bare yes or no could then mislead.</summary>
    public bool IsTurned { get; init; }

    /// <summary>Its words as the register of bodies takes them.</summary>
    public Token[] Tokens { get; init; } = [];

    /// <summary>The decision of the rulebook that it is about, if any.</summary>
    public PowerRow? Way { get; init; }

    /// <summary>The notice that was given.</summary>
    public NoticeLength? Notice { get; init; }

    public DateOnly? MeetingDay { get; init; }

    /// <summary>The numbers whose meaning was not understood.</summary>
    public ImmutableArray<int> Unplaced { get; init; } = [];

    /// <summary>The numbers that may count people, and are none of <see cref="Counts"/>.</summary>
    public ImmutableArray<int> Unused { get; init; } = [];

    /// <summary>What was added to or taken from each of <see cref="Counts"/>, as by "but three left".</summary>
    public ImmutableDictionary<NumberRole, int> Changes { get; init; } = [];

    /// <summary>The totals of an election, under the names that it gives.</summary>
    public ImmutableArray<CandidateVotes> Candidates { get; init; } = [];

    /// <summary>How many are to be elected.</summary>
    public int Places { get; init; } = 1;

    /// <summary>What it tells that matters to a count.</summary>
    public HashSet<MeetingPhrase> OnCounting { get; init; } = [];

    /// <summary>The share that it tells of, if it has just one.</summary>
    public RequiredCount? Share { get; init; }

    /// <summary>The other readings of its words that are nearly as likely.</summary>
    public ImmutableArray<Inquiry> Rivals { get; init; } = [];

    /// <summary>The stems before the sentence that asks.</summary>
    public string[] Story => Stems[..Math.Max(0, Stems.AsSpan().IndexOf(Asking))];

    /// <summary>The <see cref="Units"/> of its numbers, and that which it asks for.</summary>
    public HashSet<string> Measures { get; init; } = [];

    /// <summary>Says which of its numbers is not the user's; null if all are.</summary>
    public string? Assumed { get; init; }

    /// <summary>What "how many" counts.</summary>
    public string? AskedUnit =>
        Array.FindIndex(Asking, stem => stem is "many" or "fewest") is >= 0 and var at ? Units.NounAfter(Asking, at)
        : Asking is [.., "in", "year" or "month" or "day", _] ? Asking[^2]
        : null;

    /// <summary>For each word that says what it is about, the keys of the word and its synonyms.</summary>
    public HashSet<string>[] Topics { get; init; } = [];

    /// <summary>Whether it asks if one may do something, so that "yes" means that one may.</summary>
    public bool IsMay => IsYesOrNo && Cues.Contains(Cue.AskMay) && !Cues.Contains(Cue.AskMust);

    /// <summary>Whether a bare yes or no can answer it.</summary>
    public bool IsYesOrNo => !Cues.Contains(Cue.AskOpen) && !IsTurned;

    /// <summary>Whether a head count or a period of notice decides it.</summary>
    public bool NeedsFigure => Kind is not (InquiryKind.Other or InquiryKind.Steps);

    public int? this[NumberRole what] => Counts.TryGetValue(what, out var count) ? count : null;

    /// <summary>A question without words of its own.</summary>
    public static Inquiry About(InquiryKind kind, Forum forum, Subject? matter, Subject? occasion = null) =>
        new(
            kind,
            forum switch
            {
                Forum.Members => BodyIds.Members,
                Forum.Board => BodyIds.Board,
                _ => null,
            },
            matter
        )
        {
            Subjects = SubjectsOf(kind, matter, occasion),
        };

    /// <summary>A question on one row, without words of its own.</summary>
    public static Inquiry For(RuleRow row) =>
        new Inquiry(row.Purpose is { } purpose ? KindOf(purpose) : InquiryKind.Notice, row.Key.Body, null);

    /// <summary>The question as one about a body, by its id; with null, about none.</summary>
    public Inquiry Of(string? body) => this with { Body = body };

    public static HashSet<string>[] TopicsIn(string[] stems) =>
        [
            .. PassageSearch
                .Meanings(stems)
                .Where(word => PassageSearch.IsOfSubject(word.Stem) && !IsParty(word.Stem))
                .Select(word => word.Keys),
        ];

    /// <summary>Whether a word stands for people of the organisation, and so says nothing of what is decided.</summary>
    public static bool IsParty(string stem) =>
        PhraseList.Cues.Lists(Cue.Seated, stem) || PhraseList.Cues.Lists(Cue.Office, stem) || PhraseList.Cues.Lists(Cue.Ordinary, stem);

    /// <summary>Whether it asks just what a line of the page asks, and about no special case.</summary>
    public bool IsPlain =>
        !Subjects.Overlaps([Subject.Absentee, Subject.Unmet, Subject.Adjourn])
        && !(Kind == InquiryKind.Quorum && (Matter is not null || Subjects.Contains(Subject.Special)))
        && Array.TrueForAll(Topics, topic => topic.Contains(PassageSearch.KeyOf(Matter)));

    /// <summary>The question with a further number, unless it has one for that already.</summary>
    public Inquiry Assuming(NumberRole what, int? count) =>
        count is { } given && !Counts.ContainsKey(what) ? this with { Counts = Counts.Add(what, given) } : this;
}
