namespace Apparat.Sentences;

/// <summary>Replaces the names of one document with roles, and its quantities with their kinds, so that all documents read alike.</summary>
internal sealed class TermReader
{
    private const int LongestName = 6;

    private static readonly HashSet<string> Deputies = WordScanner.Set("vice deputy");
    private static readonly HashSet<string> Outsiders = WordScanner.Set(
        "university college school dean registrar regulator national parent government commissioner bishop declarant sga"
    );
    private static readonly HashSet<string> OfMembers = WordScanner.Set(
        "general membership member business annual congregational owner shareholder town"
    );
    private static readonly HashSet<string> KindsOfMember = WordScanner.Set(
        "voting general active regular full ordinary organisation eligible qualified current total entire unit lot"
    );

    private readonly Dictionary<string, string> _names = [];
    private readonly HashSet<string> _firstWords;
    private readonly string _boardNoun;
    private readonly Dictionary<string, string> _stems = [];

    public TermReader(IEnumerable<Body> bodies, RoleNames names)
    {
        foreach (var (name, role) in new[] { (names.Board, ReaderTerm.Board), (names.Chair, ReaderTerm.Chair) })
        {
            var body = bodies.FirstOrDefault(b => b.Also.Prepend(b.Name).Contains(name, StringComparer.OrdinalIgnoreCase));
            foreach (var spelling in body is null ? [name] : body.Also.Prepend(body.Name))
                Call(
                    spelling,
                    spelling == body?.Each || BodyNouns.SeatHolders.Contains(BodyDirectory.KeyOf(spelling)) ? ReaderTerm.Director : role
                );
        }
        Call(names.Members, ReaderTerm.Member);
        foreach (var body in bodies.Where(b => b.Kind is BodyKind.Committee or BodyKind.Office))
        foreach (
            var key in body.Also.Prepend(body.Name).Select(BodyDirectory.KeyOf).Where(key => key.Contains(' ', StringComparison.Ordinal))
        )
            _names.TryAdd(key, RoleOfOther(body, key.Split(' ')));
        foreach (var plain in new[] { "officer", "member" })
            _names.Remove(plain);
        _boardNoun = BodyDirectory.KeyOf(names.Board).Split(' ').LastOrDefault(BodyNouns.Committees.Contains, "");
        _firstWords = [.. _names.Keys.Select(key => key.Split(' ')[0])];

        void Call(string name, string role) => _names.TryAdd(BodyDirectory.KeyOf(name), role);
    }

    public ReaderTerm[] Read(Token[] tokens)
    {
        var terms = new List<ReaderTerm>(tokens.Length);
        for (var at = 0; at < tokens.Length; )
        {
            var (term, length) = Quantity(tokens, at)
                ?? Name(tokens, at)
                ?? ShortName(tokens[at])
                ?? Noun(tokens, at)
                ?? (Plain(tokens[at]), 1);
            at += length;
            if (term.Word is not ("<open>" or "<close>" or "'s"))
                Append(terms, term);
        }
        return [.. terms];
    }

    // Roles that take several words: "members of the Board", "Board meeting", "voting members".
    private static void Append(List<ReaderTerm> terms, ReaderTerm term)
    {
        var (last, before) = (terms.Count > 0 ? terms[^1].Word : "", terms.Count > 1 ? terms[^2].Word : "");
        var (word, replaces) = (before, last, term.Word) switch
        {
            (ReaderTerm.Members, "of" or "on", ReaderTerm.Board) or (ReaderTerm.Board, "of", ReaderTerm.Directors) => (
                before == ReaderTerm.Board ? before : ReaderTerm.Directors,
                2
            ),
            (ReaderTerm.Member, "of" or "on", ReaderTerm.Board) => (ReaderTerm.Director, 2),
            (_, ReaderTerm.Board, ReaderTerm.Members) => (ReaderTerm.Directors, 1),
            (_, ReaderTerm.Board, ReaderTerm.Member) => (ReaderTerm.Director, 1),
            (_, ReaderTerm.Board or ReaderTerm.Directors or ReaderTerm.Officers or ReaderTerm.Officer, "meet") => (
                ReaderTerm.BoardMeeting,
                1
            ),
            ("meet", "of", ReaderTerm.Board or ReaderTerm.Directors) => (ReaderTerm.BoardMeeting, 2),
            (ReaderTerm.GeneralMeeting, "of", ReaderTerm.Board or ReaderTerm.Directors) => (ReaderTerm.BoardMeeting, 2),
            ("meet", "of", ReaderTerm.Members or "organisation" or "membership") => (ReaderTerm.GeneralMeeting, 2),
            (_, ReaderTerm.Members or ReaderTerm.Member, "meet") => (ReaderTerm.GeneralMeeting, 1),
            (_, ReaderTerm.Committee, ReaderTerm.Members or ReaderTerm.Member) => (ReaderTerm.Committee, 1),
            (ReaderTerm.Members or ReaderTerm.Member, "of", "organisation")
            or (ReaderTerm.Board or ReaderTerm.Officers or ReaderTerm.GeneralMeeting, "of", "organisation") => (before, 2),
            (ReaderTerm.GeneralMeeting, "of", ReaderTerm.Members) => (before, 2),
            ("organisation", "in", ReaderTerm.GeneralMeeting) => (term.Word, 2),
            (_, ReaderTerm.GeneralMeeting or ReaderTerm.Board or ReaderTerm.Chair or ReaderTerm.Members, _) when last == term.Word => (
                last,
                1
            ),
            (_, "organisation", ReaderTerm.Members or ReaderTerm.Member or ReaderTerm.Officers or ReaderTerm.Board or "bylaw") => (
                term.Word,
                1
            ),
            _ => (term.Word, 0),
        };
        // "Without the consent of the members" gives them no part.
        if (word == ReaderTerm.Members && terms.TakeLast(4).Any(t => t.Word == "without") && last == "of")
            (word, replaces) = ("unasked", 0);
        terms.RemoveRange(terms.Count - replaces, replaces);
        terms.Add(word == term.Word ? term : new(word));
    }

    private static string RoleOfOther(Body body, string[] words) =>
        body.Kind == BodyKind.Office ? (words.Any(Deputies.Contains) ? ReaderTerm.Deputy : ReaderTerm.Office)
        : words.Any(w => w.StartsWith("nominat", StringComparison.Ordinal) || w is "election" or "search") ? ReaderTerm.Nominators
        : words.Any(Outsiders.Contains) ? ReaderTerm.Outsider
        : ReaderTerm.Committee;

    private static (ReaderTerm, int)? Quantity(Token[] tokens, int at) =>
        Majority(tokens, at) ?? Share(tokens, at) ?? Period(tokens, at) ?? Number(tokens, at);

    // A majority in words: "more than half", "a special resolution", "unanimously".
    private static (ReaderTerm, int)? Majority(Token[] tokens, int at)
    {
        var token = tokens[at];
        var (next, afterNext) = (tokens.At(at + 1), tokens.At(at + 2));
        return token.Symbol switch
        {
            "more" or "greater" when next == "than" && IsHalf(at + 2) => (new(ReaderTerm.Majority), 3),
            "over" when IsHalf(at + 1) => (new(ReaderTerm.Majority), 2),
            Token.Number when (token.Value, next, afterNext) is (1, "more", "than") && IsHalf(at + 3) => (new(ReaderTerm.Majority), 4),
            Token.Share when token.Count?.Amount == Model.Quantity.Majority => (new(ReaderTerm.Majority), 1),
            "majority" when NamesShare() => (new("of"), 1),
            "majority" => (new(token.Has("supermajority", "super", "qualified") ? ReaderTerm.Special : ReaderTerm.Majority), 1),
            "special" when next == "resolution" => (new(ReaderTerm.Special), 2),
            "ordinary" when next == "resolution" => (new(ReaderTerm.Majority), 2),
            "unanimous" or "unanimously" or "unanimity" or "consensus" => (new(ReaderTerm.Unanimous), 1),
            _ => null,
        };

        bool IsHalf(int place) => tokens.At(place) == Token.Share && tokens[place].Value * 2 == tokens[place].Unit;

        // "A majority of at least two thirds"
        bool NamesShare() =>
            tokens.Skip(at + 1).FirstOrDefault(t => t.Symbol is not ("vote" or "of" or "atleast" or "<open>")) is { Symbol: Token.Share };
    }

    // "Two thirds", "four out of five", "twice as many".
    private static (ReaderTerm, int)? Share(Token[] tokens, int at)
    {
        var token = tokens[at];
        return (token.Symbol, tokens.At(at + 1), tokens.At(at + 2)) switch
        {
            (Token.Share, var next, _) => (new(ReaderTerm.Share, token.Value, token.Unit), next == "majority" ? 2 : 1),
            (Token.Number, "out", "of") when Among() is { } all => (
                new(ReaderTerm.Share, token.Value, all.Value),
                Array.IndexOf(tokens, all) + 1 - at
            ),
            ("twice", "as", "many") => (new(ReaderTerm.Share, 2, 3), 3),
            _ => null,
        };

        Token? Among() => tokens.Skip(at + 3).Take(2).FirstOrDefault(t => t.Symbol == Token.Number && t.Value >= token.Value);
    }

    // "Ten days", "two semesters", "five class days".
    private static (ReaderTerm, int)? Period(Token[] tokens, int at)
    {
        var token = tokens[at];
        return (token.Symbol, tokens.At(at + 1), tokens.At(at + 2)) switch
        {
            (Token.Length, _, _) when token.Unit == NumberTokenReader.Year => (new(ReaderTerm.Years, token.Value, token.Unit), 1),
            (Token.Length, _, _) when token.Unit == NumberTokenReader.Month => (new(ReaderTerm.Months, token.Value, token.Unit), 1),
            (Token.Length, _, _) => (new(ReaderTerm.Days, token.Value, token.Unit), 1),
            (Token.Number, "semester", _) => (new(ReaderTerm.Months, 6 * token.Value, NumberTokenReader.Month), 2),
            (Token.Number, "school", "year") => (new(ReaderTerm.Years, token.Value, NumberTokenReader.Year), 3),
            (Token.Number, _, "day") when token.Period is { Kind: DayKind.Own } => (new(ReaderTerm.Days, token.Value, 1), 3),
            _ => null,
        };
    }

    // Any other figure. One above 1500 is mostly a year or a sum of money.
    private static (ReaderTerm, int)? Number(Token[] tokens, int at)
    {
        var token = tokens[at];
        return token.Symbol switch
        {
            Token.Number => (token.Value > 1500 ? new("figure") : new(ReaderTerm.Number, token.Value), 1),
            Token.Unclear when token.Value > 0 && tokens.Has("quorum") => (
                new(token.Unit > 0 ? ReaderTerm.Share : ReaderTerm.Number, token.Value, token.Unit),
                1
            ),
            _ when token.Period is { Kind: DayKind.Months } months => (new(ReaderTerm.Months, months.Count, NumberTokenReader.Month), 1),
            _ when token.Period is { } weeks => (new(ReaderTerm.Days, weeks.Count / 7, 7), 1),
            [>= '0' and <= '9', ..] => (new("figure"), 1),
            _ => null,
        };
    }

    private (ReaderTerm, int)? Name(Token[] tokens, int at)
    {
        if (!_firstWords.Contains(tokens[at].Symbol))
            return null;
        for (var end = Math.Min(tokens.Length, at + LongestName); end > at; end--)
        {
            if (!_names.TryGetValue(BodyDirectory.KeyOf(tokens[at..end]), out var role))
                continue;
            var isMany = tokens[end - 1].IsPlural;
            return role switch
            {
                ReaderTerm.Board when end == at + 1 && tokens.At(end) is "officer" or "director" => null,
                ReaderTerm.Board when end == at + 1 && isMany && BodyNouns.Committees.Contains(tokens[at].Symbol) => null,
                ReaderTerm.Chair when tokens.At(end) == "elect" && !tokens[end].IsPlural => (new(ReaderTerm.Deputy), end + 1 - at),
                ReaderTerm.Director when isMany => (new(ReaderTerm.Directors), end - at),
                ReaderTerm.Member => (new(isMany ? ReaderTerm.Members : ReaderTerm.Member), end - at),
                _ => (new(role), end - at),
            };
        }
        return null;
    }

    // Where the board is the Club Committee, so is "the committee".
    private (ReaderTerm, int)? ShortName(Token token) =>
        token is { IsPlural: false, Article.Symbol: "the" } && token.Symbol == _boardNoun ? (new(ReaderTerm.Board), 1) : null;

    private static (ReaderTerm, int)? Noun(Token[] tokens, int at)
    {
        if ((GeneralMeeting(tokens, at) ?? KindOfMember(tokens, at)) is { } found)
            return found;
        if (tokens[at].Symbol == "organisation" && NamesItsOfficials(tokens.At(at + 1)))
            return null;
        return Members(tokens, at) ?? Board(tokens, at) ?? ThisDocument(tokens[at]) ?? OtherRole(tokens, at);
    }

    // "A vote of the club officers" is no vote of the club.
    private static bool NamesItsOfficials(string next) =>
        next is "officer" or "executive" or "'s" || BodyNouns.Committees.Contains(next) || BodyNouns.Offices.Contains(next);

    private static (ReaderTerm, int)? GeneralMeeting(Token[] tokens, int at) =>
        tokens[at].Symbol switch
        {
            "agm" or "egm" or "sgm" or "ogm" or "convention" or "congress" => (new(ReaderTerm.GeneralMeeting), 1),
            not "annual" and var word when OfMembers.Contains(word) && tokens.At(at + 1) is "meeting" or "assembly" => (
                new(ReaderTerm.GeneralMeeting),
                2
            ),
            "meeting" when tokens.At(at - 1) == "annual" => (new(ReaderTerm.GeneralMeeting), 1),
            _ => null,
        };

    // "Voting members", "the general membership".
    private static (ReaderTerm, int)? KindOfMember(Token[] tokens, int at)
    {
        if (!KindsOfMember.Contains(tokens[at].Symbol))
            return null;
        return tokens.At(at + 1) switch
        {
            "member" or "owner" => (new(tokens[at + 1].IsPlural ? ReaderTerm.Members : ReaderTerm.Member), 2),
            "membership" when tokens[at].Article is not null || tokens[at].Symbol == "general" => (new(ReaderTerm.Members), 2),
            _ => null,
        };
    }

    private static (ReaderTerm, int)? Members(Token[] tokens, int at)
    {
        var (token, next) = (tokens[at], tokens.At(at + 1));
        return token.Symbol switch
        {
            "membership" when MeansPeople() => (new(ReaderTerm.Members), 1),
            "member" or "owner" or "homeowner" or "shareholder" or "voter" => (
                new(token.IsPlural ? ReaderTerm.Members : ReaderTerm.Member),
                1
            ),
            "organisation" when Decides() => (new(ReaderTerm.Members), 1),
            "delegate" when token.IsPlural => (new(ReaderTerm.Members), 1),
            "delegate" when next == "assembly" => (new(ReaderTerm.Members), 2),
            "congregation" or "assembly" or "electorate" => (new(ReaderTerm.Members), 1),
            _ => null,
        };

        // "The membership", but not "the membership fee".
        bool MeansPeople() => (token.Article?.Symbol == "the" || token.Parts.Length > 1) && next is not ("of" or "fee" or "due");

        // "By the club", "a vote of the club".
        bool Decides() => (tokens.At(at - 2), tokens.At(at - 1)) is (_, "by") or ("vote" or "majority" or Token.Share, "of");
    }

    private static (ReaderTerm, int)? Board(Token[] tokens, int at)
    {
        var (next, isMany) = (tokens.At(at + 1), tokens[at].IsPlural);
        return tokens[at].Symbol switch
        {
            "executive" when next == "officer" => (new(tokens[at + 1].IsPlural ? ReaderTerm.Officers : ReaderTerm.Officer), 2),
            "executive" when next == "director" => (new(ReaderTerm.Office), 2),
            "executive" or "e" when next == "board" => (new(ReaderTerm.Board), 2),
            "executive" when next is "committee" or "council" => (new(ReaderTerm.Committee), 2),
            "board" or "eboard" or "exec" or "executive" or "excom" or "bod" or "cabinet" or "leadership" => (
                new(isMany ? ReaderTerm.Directors : ReaderTerm.Board),
                1
            ),
            "director" or "trustee" => (new(isMany ? ReaderTerm.Directors : ReaderTerm.Director), 1),
            "officer" => (new(isMany ? ReaderTerm.Officers : ReaderTerm.Officer), 1),
            _ => null,
        };
    }

    // "These rules", "these articles" and "this document" are all of it. "This rule" is not.
    private static (ReaderTerm, int)? ThisDocument(Token token) =>
        token
            is { Article.Symbol: "this" or "these" }
                and ({ Symbol: "rule" or "article", IsPlural: true } or { Symbol: "document", IsPlural: false })
            ? (new("bylaw"), 1)
            : null;

    private static (ReaderTerm, int)? OtherRole(Token[] tokens, int at)
    {
        var (word, next) = (tokens[at].Symbol, tokens.At(at + 1));
        return word switch
        {
            "vp" => (new(ReaderTerm.Deputy), 1),
            _ when Deputies.Contains(word) && BodyNouns.Offices.Contains(next) => (new(ReaderTerm.Deputy), 2),
            "past" when BodyNouns.Offices.Contains(next) => (new(ReaderTerm.Office), 2),
            "advisor" or "adviser" => (new(ReaderTerm.Outsider), 1),
            _ when BodyNouns.Offices.Contains(word) => (new(ReaderTerm.Office), 1),
            "committee" or "subcommittee" or "council" or "panel" or "tribunal" or "senate" => (new(ReaderTerm.Committee), 1),
            _ when Outsiders.Contains(word) => (new(ReaderTerm.Outsider), 1),
            _ => null,
        };
    }

    private ReaderTerm Plain(Token token)
    {
        if (!_stems.TryGetValue(token.Symbol, out var stem))
            stem = _stems[token.Symbol] = token.Symbol is "membership" or "shall" ? token.Symbol : Stemmer.Stem(token.Symbol);
        return new(stem == "shall" && token.Has("may", "can") ? "may" : stem) { IsParticiple = token.Symbol is [.., 'e', 'd'] or "chosen" };
    }
}
