using static Apparat.Model.InterventionKind;

namespace Apparat.Scenarios;

/// <summary>One way to say a deed, after its subject. Capitals stand for names; a bar separates words that mean the same.</summary>
internal sealed class DeedPattern(InterventionKind kind, string pattern)
{
    public const string Subject = "SUBJECT";
    public const string Other = "OTHER";
    public const string Third = "THIRD";
    public const string Body = "BODY";
    public const string Verb = "VERB";
    public const string Issue = "ISSUE";
    public const string Position = "POSITION";
    public const string Document = "DOCUMENT";

    private const int MostWords = 40;

    private readonly string[] _parts = [Subject, .. pattern.Split(' ')];

    /// <summary>The main forms, for help and for messages.</summary>
    public static string[] Help =>
        [
            "<person> supports|opposes|votes for|votes against|moves against <person> [in 1925-01]",
            "<person> allies with <person> against <person> [from 1925-01 until 1925-06]",
            "<person> stays neutral|stays out of alliances|places supporters [from 1925-01]",
            "<body> appoints <person> to <body> [on 1925-01-17]",
        ];

    // Of two forms that begin alike, the longer comes first.
    public static DeedPattern[] All { get; } =
    [
        new(TakesNoInitiative, "takes no initiative"),
        new(TakesPosition, "takes position POSITION on ISSUE"),
        new(OffersToResign, "offers to resign"),
        new(Recants, "recants"),
        new(Abstains, "abstains on policy on ISSUE"),
        new(Abstains, "abstains on policy"),
        new(Abstains, "abstains in BODY"),
        new(Abstains, "abstains"),
        new(VotesToElect, "votes to elect OTHER to|as BODY"),
        new(VotesToElect, "votes for OTHER as BODY"),
        new(VotesYes, "votes to change policy on ISSUE"),
        new(VotesYes, "votes to change policy"),
        new(VotesNo, "votes to keep policy on ISSUE"),
        new(VotesNo, "votes to keep policy"),
        new(VotesYes, "votes to withhold|suppress DOCUMENT"),
        // Everybody hears a document unless a motion to withhold it passes.
        new(VotesNo, "votes|moves|proposes|tries to publish DOCUMENT"),
        new(Proposes, "moves|proposes|tries to change policy on ISSUE"),
        new(Proposes, "moves|proposes|tries to change policy"),
        new(Proposes, "moves|proposes|tries to withhold|suppress DOCUMENT"),
        new(VotesAgainst, "votes against OTHER in BODY"),
        new(VotesAgainst, "votes against OTHER"),
        new(VotesAgainst, "votes to remove|expel|dismiss OTHER"),
        new(VotesFor, "votes for|with OTHER in BODY"),
        new(VotesFor, "votes for|with OTHER"),
        new(VotesFor, "votes to keep OTHER"),
        new(VotesFor, "votes in favour|favor of OTHER"),
        new(VotesYes, "votes yes in BODY"),
        new(VotesYes, "votes yes"),
        new(VotesNo, "votes no in BODY"),
        new(VotesNo, "votes no"),
        new(StaysOutOfAlliances, "stays|keeps out of alliances"),
        new(StaysOutOfAlliances, "stays|keeps out of the|all|any|every alliance|alliances"),
        new(StaysOutOfAlliances, "joins no alliance|alliances"),
        new(StaysOutOfAlliances, "leaves the alliance"),
        new(StaysNeutral, "stays|remains|keeps|is neutral|out"),
        new(OffersAlliance, "offers|proposes an alliance to OTHER against THIRD"),
        new(OffersAlliance, "offers OTHER an alliance against THIRD"),
        new(OffersAlliance, "offers|proposes an alliance to OTHER"),
        new(OffersAlliance, "offers OTHER an alliance"),
        new(Opposes, "joins the alliance against OTHER"),
        new(Allies, "allies|unites with OTHER against THIRD"),
        new(Allies, "allies|unites with OTHER"),
        new(Allies, "joins OTHER against THIRD"),
        new(Allies, "and OTHER ally|unite against THIRD"),
        new(Allies, "and OTHER ally|unite"),
        new(Supports, "supports|backs|defends OTHER"),
        new(Supports, "sides with OTHER"),
        new(Opposes, "opposes OTHER"),
        new(Opposes, "turns|speaks against OTHER"),
        new(Opposes, "breaks with OTHER"),
        new(Moves, "moves against OTHER"),
        new(Moves, "attacks|challenges OTHER"),
        new(Moves, "moves|proposes|tries to VERB OTHER from|as BODY"),
        new(Moves, "moves|proposes|tries to VERB OTHER"),
        new(Moves, "moves|proposes|tries to VERB BODY"),
        new(PlacesSupporters, "places|appoints|nominates supporters in|to|for BODY"),
        new(PlacesSupporters, "places|appoints|nominates supporters"),
        new(PlacesSupporters, "places|appoints|nominates my|your|his|her|their supporters|people in|to|for BODY"),
        new(PlacesSupporters, "places|appoints|nominates my|your|his|her|their supporters|people"),
        new(Appoints, "appoints|appoint|places|names OTHER to|in|as BODY"),
    ];

    public InterventionKind Kind => kind;

    public bool HasTopic => Array.Exists(_parts, p => p is "policy" or Issue or Document);

    /// <summary>Every way in which words fit this form, each as the text of every name. A name may itself contain "in" or "to".</summary>
    public IEnumerable<Dictionary<string, string>> Match(string[] words) => words.Length > MostWords ? [] : Match(words, 0, 0);

    private IEnumerable<Dictionary<string, string>> Match(string[] words, int word, int part)
    {
        if (part == _parts.Length || word == words.Length)
            return part == _parts.Length && word == words.Length ? [new()] : [];
        var wanted = _parts[part];
        if (!char.IsUpper(wanted[0]))
            return wanted.Split('|').Contains(words[word], StringComparer.OrdinalIgnoreCase) ? Match(words, word + 1, part + 1) : [];
        return from end in Enumerable.Range(word + 1, wanted is Verb or Position ? 1 : words.Length - word)
            from names in Match(words, end, part + 1)
            select new Dictionary<string, string>(names) { [wanted] = string.Join(' ', words[word..end]) };
    }
}
