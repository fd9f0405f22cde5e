namespace Apparat.Sentences;

/// <summary>A phrase that looks like the name of a body or office, and how a document uses it.</summary>
internal sealed class BodyNameCandidate(Token[] words, int noun)
{
    private const int MostWordsBefore = 3;

    private static readonly HashSet<string> Adjectives =
    [
        .. BodyNouns.Adjectives.Split('|').Except(BodyNouns.Contrasts),
        "hoc",
        "see",
        "initial",
        "acting",
        "interim",
        "annual",
        "next",
        "same",
        "former",
        "exofficio",
        "nonvoting",
    ];
    private static readonly TokenPattern Ending = new([
        new(
            "name/board-of",
            "The Board of Trustees wears blue.",
            "board|council of director|trustee|governor|elder|deacon|regent|management|administration|manager|visitor|officer "
                + "| committee of management"
        ),
        new(
            "name/office-of",
            "The Sergeant at Arms wears blue.",
            "manager of record | secretary of state | secretary general | sergeant at arm | committee on !PREPOSITION"
        ),
        new("name/elect", "The President Elect wears blue.", "chair|president elect"),
    ]);
    private static readonly TokenPattern Portfolio = new(
        "name/portfolio",
        "The Director of Racing wears blue.",
        "( director | vice president|chair ) of|for"
    );
    private static readonly TokenPattern ShortName = new(
        "name/short-name",
        "The Racing Committee (hereinafter the RC) wears blue.",
        "<open> [hereinafter|hereafter] [called | referred to as] name=.. <close>"
    );

    private static readonly TokenPattern Described = new(
        "name/described",
        "The Boatswain is elected by the members.",
        "be elected|appointed"
    );
    private static readonly HashSet<string> NoBodies = WordScanner.Set(
        "member membership officer proxy organisation meeting assembly quorum person candidate nominee subcommittee"
    );

    private Token[] _shown = words;
    private int _plurals;

    public string Key { get; } = BodyDirectory.KeyOf(words);
    public string Noun { get; } = words[noun].Symbol;
    public string[] Before { get; } = [.. words[..noun].Select(t => t.Symbol)];
    public Token[] After { get; } = words[(noun + 1)..];
    public int Count { get; private set; }
    public bool IsBare => Before.Length == 0 && After.Length == 0;
    public bool IsPlural => _plurals * (BodyNouns.SeatHolders.Contains(Noun) && IsBare ? 5 : 2) > Count;

    /// <summary>The short names that the document gives it in brackets.</summary>
    public List<Token[]> ShortNames { get; } = [];

    /// <summary>The names in these sentences, the most frequent first.</summary>
    public static List<BodyNameCandidate> In(IEnumerable<Token[]> sentences)
    {
        var names = new Dictionary<string, BodyNameCandidate>();
        foreach (var tokens in sentences)
        {
            for (var at = 0; at < tokens.Length; at++)
            {
                if ((Around(tokens, at) ?? ByItsPlace(tokens, at)) is not var (start, end))
                    continue;
                var name = new BodyNameCandidate(tokens[start..end], at - start);
                name = names.TryAdd(name.Key, name) ? name : names[name.Key];
                name.Add(tokens[start..end]);
                if (ShortName.At(tokens, end)?["name"] is { Length: 1 or 2 } other && Array.TrueForAll(other, IsShortName))
                    name.ShortNames.Add(other);
                at = end - 1;
            }
        }
        return [.. names.Values.OrderByDescending(n => n.Count)];
    }

    /// <summary>The name with capitals, and with its noun in the singular or the plural.</summary>
    public string Spelt(bool plural) =>
        string.Concat(
            _shown.Select((t, i) => Joint(i) + (i == noun ? ScenarioPhraseWriter.Noun(t, plural) : ScenarioPhraseWriter.InName(t)))
        );

    private string Joint(int at) =>
        at == 0 ? ""
        : _shown[at].Source[_shown[at].Start - 1] == '-' ? "-"
        : " ";

    private void Add(Token[] use)
    {
        Count++;
        _plurals += use[noun].IsPlural ? 1 : 0;
        if (!_shown[noun].IsCapital)
            _shown = use;
    }

    private static bool IsShortName(Token word) =>
        word.IsCapital && word.Symbol != "organisation" && (IsNoun(word) || char.IsUpper(word.Text.ElementAtOrDefault(1)));

    private static bool IsNoun(Token word) =>
        BodyNouns.Committees.Contains(word.Symbol)
        || BodyNouns.Offices.Contains(word.Symbol)
        || BodyNouns.SeatHolders.Contains(word.Symbol)
        || BodyNouns.Meetings.Contains(word.Symbol);

    private static (int Start, int End)? Around(Token[] tokens, int noun)
    {
        if (!IsNoun(tokens[noun]) || BodyMentionMarker.IsVerb(tokens, noun))
            return null;
        if (noun + 1 < tokens.Length && IsNoun(tokens[noun + 1]) && Belongs(tokens, noun, noun + 1))
            return null;
        var start = noun;
        while (start > 0 && noun - start < MostWordsBefore && Belongs(tokens, start - 1, noun))
            start--;
        // "The Audit and Risk Committee"
        if (
            start < noun
            && tokens[noun].Symbol == "committee"
            && tokens.At(start - 1) == "and"
            && start > 1
            && tokens[start].Article is null
            && tokens[start - 2] is { IsCapital: true, Article: not null } first
            && !IsNoun(first)
        )
            start -= 2;
        var end = EndOf(tokens, noun);
        var isEveryday = BodyNouns.Everyday.Contains(tokens[noun].Symbol) && !tokens[noun].IsCapital;
        return end - start == 1 && (isEveryday || tokens[noun].Symbol == "officer") ? null : (start, end);
    }

    // Whatever is elected or "consists of" members is a body, however odd its name.
    private static (int Start, int End)? ByItsPlace(Token[] tokens, int noun)
    {
        bool IsName(int at) => at >= 0 && at < tokens.Length && tokens[at].IsCapital && !WordLists.SmallWords.Contains(tokens[at].Symbol);
        if (
            !IsName(noun)
            || IsName(noun + 1)
            || NoBodies.Contains(tokens[noun].Symbol)
            || BodyNouns.Electorates.Contains(tokens[noun].Symbol)
        )
            return null;
        var start = noun;
        while (tokens[start].Article is null && noun - start < MostWordsBefore && IsName(start - 1))
            start--;
        var isChosen =
            tokens.At(start - 1) is "elect" or "appoint"
            && (noun + 1 == tokens.Length || WordLists.SmallWords.Contains(tokens.At(noun + 1)));
        return tokens[start].Article is not null && (isChosen || (start == 0 && Described.At(tokens, noun + 1) is not null))
            ? (start, noun + 1)
            : null;
    }

    private static int EndOf(Token[] tokens, int noun)
    {
        var end = Ending.At(tokens, noun)?.End ?? noun + 1;
        if (PortfolioWords(tokens, noun) is > 0 and <= 2 and var portfolio)
            return noun + 2 + portfolio;
        if (tokens[end - 1] is { Symbol: "elect", IsPlural: true })
            return noun + 1;
        if (tokens[end - 1].Symbol != "on")
            return end;
        var subject = tokens[end..].Take(MostWordsBefore).TakeWhile(t => t.IsCapital && !WordLists.SmallWords.Contains(t.Symbol)).Count();
        return subject > 0 ? end + subject : noun + 1;
    }

    // "The Director of Racing" is an office; "a Director of Riverside Club" is not.
    private static int PortfolioWords(Token[] tokens, int noun)
    {
        var start = tokens.At(noun - 1) == "vice" ? noun - 1 : noun;
        if (
            tokens[noun] is not { IsCapital: true, IsPlural: false }
            || Portfolio.At(tokens, start) is null
            || (start == noun && (tokens[noun].Article?.Symbol is "a" or "any" || tokens.At(noun - 1) is "no" or "each" or "executive"))
        )
            return 0;
        var field = tokens[(noun + 2)..]
            .TakeWhile(t => t is { IsCapital: true, Article: null } && !WordLists.SmallWords.Contains(t.Symbol))
            .ToArray();
        return Array.Exists(field, t => IsNoun(t) || t.Symbol == "organisation" || t.Text.All(char.IsUpper)) ? 0 : field.Length;
    }

    private static bool Belongs(Token[] tokens, int at, int noun)
    {
        var word = tokens[at];
        if (tokens[at + 1].Article is not null || WordLists.SmallWords.Contains(word.Symbol) || Adjectives.Contains(word.Symbol))
            return false;
        if (word.Source.AsSpan(word.End, tokens[at + 1].Start - word.End) is not (" " or "-" or "/" or "‑"))
            return false;
        if (tokens[noun] is { Symbol: "session" or "conference" or "team", IsCapital: false })
            return word.Symbol is "core" or "leadership";
        if (word.Symbol == "special" && tokens.At(noun + 1) == "meeting")
            return false;
        if (word.Symbol is "first" or "board" && !word.IsCapital)
            return tokens[noun].Symbol is "chair" or "president";
        if (BodyNouns.Contrasts.Contains(word.Symbol) || BodyNouns.Ruling.Contains(word.Symbol))
            return word.Symbol != "organisation" || tokens[noun].Symbol != "officer";
        if (word.IsCapital && tokens[noun].IsCapital)
            return (at > 0 || word.Article is not null || !WordLists.Verbs.Contains(word.Symbol)) && word.Symbol != "member";
        if (tokens[noun].Symbol == "representative")
            return word.Symbol is "committee" or "staff" or "student" or "youth" or "employee"
                || (at == noun - 2 && tokens.At(noun - 1) == "committee");
        return at == noun - 1 && word.Article?.Symbol == "the" && tokens[noun].Symbol is "committee" or "council" or "convention";
    }
}
