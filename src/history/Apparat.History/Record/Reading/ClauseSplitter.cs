using static Apparat.History.WordClasses;

namespace Apparat.History;

/// <summary>Cuts a sentence into clauses. It does not parse: it cuts at marks and joining words, and joins again what has no verb.</summary>
internal sealed class ClauseSplitter
{
    private readonly List<TextClause> _clauses = [];

    // Words that wait for their verb: "In 1927, Anna, who ...".
    private readonly List<SentenceToken> _waiting = [];
    private TextClause? _main;
    private TextClause? _last;

    public static List<TextClause> Of(List<SentenceToken> tokens)
    {
        var splitter = new ClauseSplitter();
        var pieces = Pieces(tokens);
        // "Expelled in 1927, Anna ...": the subject comes later.
        if (
            pieces is [("", [{ IsFinite: true, Kind: TokenKind.Word }, ..] opening), (",", var rest), ..]
            && rest.Find(t => t.IsContent) is { Name: not null, IsPossessive: false } subject
        )
        {
            splitter.Finish(new([subject.Carried(), SentenceToken.Was(), .. opening], "") { IsAside = true });
            pieces.RemoveAt(0);
        }
        foreach (var (at, piece) in pieces.Index())
            splitter.Add(piece.Link, piece.Tokens, at > 0 ? pieces[at - 1].Tokens : []);
        if (splitter._waiting.Count > 0)
            splitter.Finish(new([.. splitter._waiting], ""));
        return splitter._clauses;
    }

    private static bool IsMark(SentenceToken token) => token.Lower is "," or ";" or ":" or "(" or ")" or "—" or "–" or "." or "?" or "!";

    private static bool HasVerb(List<SentenceToken> tokens) => tokens.Exists(t => t.IsFinite);

    private static bool IsSubject(SentenceToken token) =>
        token is { IsPerson: true, IsPossessive: false, Lower: not ("him" or "them" or "her") };

    private static List<(string Link, List<SentenceToken> Tokens)> Pieces(List<SentenceToken> tokens)
    {
        List<(string Link, List<SentenceToken> Tokens)> pieces = [("", [])];
        foreach (var (at, token) in tokens.Index())
        {
            var (link, piece) = pieces[^1];
            var isReported = piece.Exists(t => t.IsVerb && t.Means("report")) && !piece.Exists(t => t.Lower == "i");
            if (IsLink(tokens, at, piece, isReported))
            {
                var word =
                    token.Lower == "that"
                    && piece[^1].Name is { Person: null, When: null, Kind: not "body" }
                    && !piece.Exists(t => t.IsVerb && t.Means("say"))
                        ? "which"
                        : token.Lower;
                if (piece.Count > 0)
                    pieces.Add((word, []));
                // "After which" stands for no noun.
                else if (word == "which" && link == "after")
                    pieces[^1] = ("and", piece);
                else if (!IsMark(token) && !(token.Lower == "then" && link.Length > 1))
                    pieces[^1] = (word, piece);
                continue;
            }
            if (!isReported && BeginsClause(tokens, at, link, piece))
                pieces.Add(("", piece = []));
            piece.Add(token);
        }
        return pieces.FindAll(p => p.Tokens.Count > 0);
    }

    // Whether a word or mark ends the piece before it and links it to the next.
    private static bool IsLink(List<SentenceToken> tokens, int at, List<SentenceToken> piece, bool isReported)
    {
        var token = tokens[at];
        if (IsMark(token))
            return !IsInList(tokens, at, piece);
        return token.Lower switch
        {
            "that" => !isReported && OpensThatClause(tokens, at, piece),
            "as" => OpensAsClause(tokens, at),
            "and" or "or" => !isReported && !IsInList(tokens, at, piece),
            "then" or "so" or "yet" or "once" => piece is not [.., var before] || !MakesAdverb(before),
            _ => token.IsIn(Coordinators) || token.IsIn(Relatives) || token.IsIn(Subordinators),
        };
    }

    // What somebody believes stays with them, and "after that" opens nothing.
    private static bool OpensThatClause(List<SentenceToken> tokens, int at, List<SentenceToken> piece) =>
        piece is [.., var before]
        && !before.IsIn(Prepositions)
        && !piece.Exists(t => t.IsVerb && t.Means("believe"))
        && tokens.Skip(at + 1).Any(t => t.IsFinite);

    // "As Anna said" opens a clause, and "as chair" does not.
    private static bool OpensAsClause(List<SentenceToken> tokens, int at) =>
        tokens.ElementAtOrDefault(at + 1) is { } next && IsSubject(next) && VerbFollows(tokens, at + 1);

    // "Was then", "not yet", "Anna once", "by then".
    private static bool MakesAdverb(SentenceToken before) =>
        before.IsVerb || before.IsDenial || before.Name is not null || before.IsIn(Prepositions);

    // "When Anna died Bert took over" has no comma.
    private static bool BeginsClause(List<SentenceToken> tokens, int at, string link, List<SentenceToken> piece)
    {
        if (
            piece is not [.., var before]
            || before.IsIn(Prepositions)
            || before.Lower is "and" or ","
            || before.IsPossessive
            || before.IsDenial
        )
            return false;
        if (tokens[at].Lower == "did")
            return Ordering.Contains(link) && HasVerb(piece);
        if (tokens[at].Lower is "the" or "there")
            return Ordering.Contains(link)
                && (before.Time is not null || before.Means("die"))
                && tokens.Skip(at).Take(5).Any(t => t.IsFinite);
        var belongsToWordBefore = before.IsPerson || before.IsIn(Auxiliaries) || (before.IsVerb && before.Means("want", "try", "use"));
        var isPieceComplete = HasVerb(piece) || (Subordinators.Contains(link) && piece.Exists(t => t.IsContent));
        return IsSubject(tokens[at]) && !belongsToWordBefore && VerbFollows(tokens, at) && isPieceComplete;
    }

    private static bool VerbFollows(List<SentenceToken> tokens, int at) =>
        tokens.Skip(at).FirstOrDefault(t => !(t.IsPerson || t.Lower is "and" or "," || t.IsIn(Fillers))) is { IsFinite: true } verb
        && tokens[tokens.IndexOf(verb) - 1].Lower is not ("and" or ",");

    // The comma or "and" of "Anna, Bert and Carl", but not of "beat Anna, and Bert left".
    private static bool IsInList(List<SentenceToken> tokens, int at, List<SentenceToken> piece)
    {
        if (tokens[at].Lower is not ("," or "and" or "or") || piece.LastOrDefault(t => t.Lower != ",") is not { IsPerson: true })
            return false;
        var rest = tokens.Skip(at + 1).TakeWhile(t => t.IsPerson || t.Lower is "," or "and" or "or").ToList();
        if (
            rest.Find(t => t.Lower != "and") is not { IsPerson: true, Kind: TokenKind.Name }
            || (tokens[at].Lower == "," && !rest.SkipLast(1).Any(t => t.Lower is "and" or "or"))
        )
            return false;
        var isLast = rest.Count(t => t.IsPerson) == 1;
        return !(
                HasVerb(piece)
                && isLast
                && !(piece.Count > 1 && (piece[^2].IsIn(Be) || piece[^2].Lower == "that"))
                && VerbFollows(tokens, at + 1)
            ) && rest.Find(t => t.IsPerson)?.Lower is not ("he" or "his");
    }

    private void Add(string link, List<SentenceToken> piece, List<SentenceToken> previous)
    {
        var opensWithVerb =
            piece.Find(t =>
                (t.IsContent && t.Time is null && !t.Means("not") && !t.Lower.EndsWith("ly", StringComparison.Ordinal)) || t.IsVerb
            )
                is { IsVerb: true }
            && piece[0].Lower is not ("this" or "that" or "there" or "it" or "they");
        var named = Named(previous);
        if (Relatives.Contains(link))
        {
            var cleft =
                named.Count == 0 && IsCleft(previous, link)
                    ? previous.FindAll(t => IsSubject(t) || t.Name?.IsOutsider == true || t.Means("alone"))
                    : [];
            Aside(
                link,
                link == "where" ? []
                    : cleft.Count > 0 ? cleft
                    : named.FindAll(t => link != "which" || !t.IsPerson) is [_, ..] names ? names
                    : Noun(previous),
                piece
            );
        }
        else if (link is "," or "(" or ":" && named.Count > 0 && IsDescription(piece, named))
            Aside(link, named, piece);
        else if (link == "," && named.Count == 0 && IsOrigin(piece) && Noun(previous) is [_, ..] noun)
            Aside(link, noun, [SentenceToken.Was(), .. piece]);
        else if (Subordinators.Contains(link))
        {
            var clause = new TextClause([.. opensWithVerb ? Carry(_main?.Subject ?? _waiting.Where(IsSubject)) : [], .. piece], link);
            if (
                _main is null
                && _waiting.TrueForAll(t => t.Name is null)
                && piece.TrueForAll(t => t.Time is null)
                && link != "after"
                && link != "following"
            )
            {
                clause.Tokens.InsertRange(0, _waiting.Where(t => t.Time is not null && link == "when"));
                _waiting.RemoveAll(clause.Tokens.Contains);
            }
            Finish(clause);
        }
        else if (_waiting.Count > 0 || _main is null)
        {
            if (_waiting.Count == 0 && link == "and" && _last is not null && opensWithVerb)
            {
                Finish(new([.. Carry(_last.Subject), .. piece], link), _last.IsPassive);
                return;
            }
            if (_waiting.Count > 0)
                _waiting.Add(new(piece[0].IsVerb || _waiting[^1].IsPerson ? "then" : ",", TokenKind.Small));
            _waiting.AddRange(piece);
            if (HasVerb(piece))
            {
                Finish(_main = new([.. _waiting], ""));
                _waiting.Clear();
            }
        }
        else if (opensWithVerb)
        {
            // Bert goes on in "Anna won, and Bert, who had led, was expelled", but not in "Anna was away when Bert died and missed it".
            var goesOn = (link == "and" && !Ordering.Contains(_last!.Link)) || (link == "," && _last!.Link == "who" && piece[0].IsFinite);
            var shared = goesOn && _last!.Subject.Any() && previous.TrueForAll(_last.Tokens.Contains) ? _last : _main;
            // "Never left or resigned" denies both.
            var denial = link == "or" ? shared.Tokens.Where(t => t.IsDenial).Take(1) : [];
            Finish(_main = new([.. Carry(shared.Subject), .. Carry(denial), .. piece], link), shared.IsPassive);
        }
        else if (HasVerb(piece) || (piece[0].Lower is "with" or "without" && piece.Exists(t => t.IsVerb)))
            Finish(_main = new(piece, link));
        else if (IsSubject(piece[0]) && piece.Exists(t => t.Time is not null || t.Name is { Person: null }))
            Finish(Repeated(piece));
        else if (piece.Exists(t => t.Time is not null) && _last!.Times.Any() && piece.Exists(t => t.Name is not null))
            Finish(Repeated(piece));
        else if (
            link is ";" or "but" or "."
            || (
                link == "and"
                && piece.TrueForAll(t => t.Time is not null || !t.IsContent)
                && piece.Exists(t => t.Time is not null)
                && !_last!.Times.Any()
            )
        )
            _waiting.AddRange(piece);
        else
        {
            // What follows a clause in brackets belongs to the one before it.
            var host = _last!.Link == "(" && link is ")" or "and" && _clauses.Count > 1 ? _clauses[^2] : _last;
            host.Tokens.AddRange([new(link, TokenKind.Small), .. piece]);
            host.FindRoles(host.IsPassive);
        }
    }

    // "Anna was the one who ...", "Anna is the historian who ...".
    private static bool IsCleft(List<SentenceToken> before, string link) =>
        before.Exists(t => t.Lower is "one" or "ones" or "two" or "man" or "men" or "person" || t.Means("alone"))
        || (link == "who" && before is [.., { IsVerb: true } verb, { Lower: "the" or "a" }, { Kind: TokenKind.Word }] && verb.IsIn(Be));

    // "Anna, the chair, ..." and "the plan, launched in 1928, ...".
    private bool IsDescription(List<SentenceToken> piece, List<SentenceToken> named) =>
        HasVerb(piece) ? !AwaitsVerb && DescribesByParticiple(piece, named[0]) : DescribesByNoun(piece, named[0]);

    // In "Anna, the head of the union, died in 1926" the verb is hers.
    private bool AwaitsVerb => _last is { IsAside: true } && _waiting.Exists(IsSubject);

    // "The plan, launched in 1928", "Anna, backed by Bert".
    private static bool DescribesByParticiple(List<SentenceToken> piece, SentenceToken described)
    {
        if (piece is not [{ IsFinite: true, Kind: TokenKind.Word } verb, var next, ..])
            return false;
        if (next.Lower == "by")
            return true;
        return described.IsPerson ? IsFate(verb, next) : next.Time is not null || next.Lower is "in" or "at";
    }

    // "Anna, the chair", "Anna, Bert's deputy", "Anna, as chair".
    private bool DescribesByNoun(List<SentenceToken> piece, SentenceToken described)
    {
        if (!described.IsPerson || IsInDescription(described))
            return false;
        var startsWithNoun =
            piece.Find(t => t.IsContent)
            is { Time: null, IsVerb: false }
                and ({ IsPerson: false } or { IsPossessive: true, IsReference: false });
        return startsWithNoun && (!piece[0].IsIn(Prepositions) || (piece[0].Lower == "as" && _waiting.Count > 0));
    }

    // In "Anna, the deputy to Bert, chair of the union, ..." the chair may be either.
    private bool IsInDescription(SentenceToken person) =>
        _last is { IsAside: true, Link: "," } && _last.Tokens.Contains(person) && !person.IsCarried;

    // "The ban on clubs, first adopted in 1921".
    private static bool IsOrigin(List<SentenceToken> piece) =>
        piece.FindAll(t => t.IsContent && t.Lower != "first") is [{ IsFinite: true } verb, { Time: not null }, ..]
        && verb.Means("begin", "create", "write");

    // "Bert, expelled in 1927": without an object such a verb is passive.
    private static bool IsFate(SentenceToken verb, SentenceToken next) =>
        verb.Means("remove", "exile", "kill", "arrest") && (next.Time is not null || next.IsIn(Prepositions));

    // The names with which a piece ends.
    private static List<SentenceToken> Named(List<SentenceToken> piece)
    {
        var last = piece.FindLastIndex(t => t.Time is null);
        return last < 0 || piece[last].Name is null ? []
            : !piece[last].IsPerson || HasVerb(piece) ? [piece[last]]
            : [.. piece.Take(last + 1).Reverse().TakeWhile(t => IsSubject(t) || t.Lower is "and" or ",").Where(t => t.IsPerson).Reverse()];
    }

    private static List<SentenceToken> Noun(List<SentenceToken> piece) =>
        piece is [.., { Kind: TokenKind.Word, IsVerb: false }, { Lower: "on" or "of" }, { Kind: TokenKind.Word, IsVerb: false }]
            ? piece[^3..]
            : [.. piece.TakeLast(2).Reverse().TakeWhile(t => t is { Kind: TokenKind.Word, IsVerb: false }).Reverse()];

    private static IEnumerable<SentenceToken> Carry(IEnumerable<SentenceToken> subject) => subject.Select(t => t.Carried());

    private void Aside(string link, List<SentenceToken> named, List<SentenceToken> piece)
    {
        var carried = Carry(named).ToList();
        if (link == "whose")
            carried.ForEach(t => t.IsPossessive = true);
        // In "whom Anna called a bore" the person comes after the verb.
        var verb = piece.FindIndex(t => t.IsVerb && t.IsContent);
        if (verb > 0 && piece.Count > verb + 2 && piece[verb + 1].Lower == "to" && piece[verb + 2].IsVerb)
            verb += 2;
        List<SentenceToken> tokens =
            link != "whose" && IsSubject(piece[0]) && verb > 0 ? [.. piece[..(verb + 1)], .. carried, .. piece[(verb + 1)..]]
            : HasVerb(piece) ? [.. carried, .. piece]
            : [.. carried, SentenceToken.Was(), .. piece];
        Finish(new(tokens, link) { IsAside = true });
    }

    // "Anna left in 1926 and Bert in 1929": the words of the clause before, with the new names and times.
    private TextClause Repeated(List<SentenceToken> piece)
    {
        var model = _last!.Tokens;
        var people = piece.TakeWhile(t => t.IsPerson || t.Lower is "and" or ",").ToList();
        var replaced = _last.With(GrammaticalRole.Object) is [_, ..] objects ? objects : _last.With(GrammaticalRole.Doer);
        bool Stays(SentenceToken t) =>
            t.Time is null
            && !(people.Count > 0 && replaced.Contains(t))
            && !(t.Name is { Person: null } && piece.Exists(p => p.Name is { Person: null }));
        var at = replaced.Count > 0 ? model.IndexOf(replaced[0]) : 0;
        return new(
            [
                .. model[..at].Where(Stays).Select(t => t.Carried()),
                .. people,
                .. model[at..].Where(Stays).Select(t => t.Carried()),
                .. piece[people.Count..],
            ],
            "and"
        );
    }

    private void Finish(TextClause clause, bool afterPassive = false)
    {
        clause.FindRoles(afterPassive);
        _clauses.Add(_last = clause);
    }
}
