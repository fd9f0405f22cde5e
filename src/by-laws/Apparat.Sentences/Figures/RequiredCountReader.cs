namespace Apparat.Sentences;

/// <summary>
/// The one reader of head counts: numbers, shares, majorities and unanimity, with "plus one", "all but", rounding and base. It leaves
/// each on its token, for the frames, the page and the answers to choose from.
/// </summary>
internal static class RequiredCountReader
{
    private const int LongestPhrase = 24;

    private static readonly TokenPattern Above = new(
        "figure/more-than",
        "more than",
        "( more|greater [vote|member] than|then | over|exceeding|above | excess of | required|needed to exceed ) $"
    );
    private static readonly TokenPattern MoreBefore = new(
        "figure/one-more-than",
        "one more than",
        "plus=<number> [member|director|vote] more than $"
    );
    private static readonly TokenPattern MoreAfter = new(
        "figure/plus-one",
        "one third of the members plus one",
        "plus plus=<number> | less|minus minus=<number>"
    );
    private static readonly TokenPattern Against = new(
        "figure/votes-against",
        "votes against",
        "^ [vote|member] [vote|voting] against|dissenting|opposing|opposed|negative"
    );
    private static readonly TokenPattern Bounds = new(
        "figure/floor-and-cap",
        "one fifth of the members, with a minimum of eight and a maximum of 30",
        "atleast least=<number> [member] [,] and|but|nor|or ( atmost | [not|no] more than ) most=<number> "
            + "| atmost most=<number> [member] [,] and|but|nor|or ( atleast | [not|no] less|fewer than ) least=<number>"
    );

    private static readonly TokenPattern AllBut = new("figure/all-but", "all but", "all but|except|save $");
    private static readonly TokenPattern OutOf = new(
        "figure/out-of",
        "out of the seven directors",
        "^ out of [their|total] whole=<number>"
    );
    private static readonly TokenPattern Down = new("figure/rounded-down", "one third, rounded down", "round|rounded|rounding .. down");
    private static readonly TokenPattern Fewer = new(
        "figure/whichever-is-fewer",
        "The quorum is ten members or 5%, whichever is less.",
        "lesser|fewer|fewest|smaller|smallest|lower|lowest | whichever .. less|least"
    );
    private static readonly TokenPattern Greater = new(
        "figure/whichever-is-more",
        "The quorum is ten members or 5%, whichever is more.",
        "greater|larger|higher|greatest|largest|highest | whichever .. more"
    );

    // "Voting members" and "entitled to vote" say who may vote, not who does. "Voting in favour" says how.
    private static readonly TokenPattern Voters = new(
        "base/votes-cast",
        "two thirds of those present and voting",
        "valid .. vote | vote|ballot cast|returned|received|expressed | who vote|cast|return | ^ of vote|voter &( $ | , ) | non abstaining | participating in vote "
            + "| voting=voting !( member|membership|right|power|interest|director|delegate|share|board|officer "
            + "| affirmatively|yes | in favour|favor|affirmative|assent|support )"
    );

    private static readonly TokenPattern AtMeeting = new(
        "base/at-a-meeting",
        "a majority of the members at a general meeting",
        "at|during|in .. meeting|agm|egm|sgm|assembly | attend|cast"
    );

    private static readonly TokenPattern Formula = new(
        "figure/formula",
        "The quorum is twice the number of directors.",
        "square root | average .. attendance | twice|double [of] [filled|elected|total] number|size "
            + "| attendance .. at first|last|previous|preceding | number of ... plus"
    );

    private static readonly TokenPattern OfMeetings = new(
        "figure/of-meetings",
        "Each director shall attend two thirds of the meetings.",
        "<share> of [all] [general|board] meeting=meeting"
    );

    private static readonly HashSet<string> Officials = WordScanner.Set("director officer trustee board committee executive");
    private static readonly HashSet<string> NotVoters = WordScanner.Set("all of or eligible active total with having their full");
    private static readonly HashSet<string> Present = WordScanner.Set(
        "present attend attending attendance attendee represented participating appearing appeared"
    );
    private static readonly HashSet<string> Everybody = WordScanner.Set(
        "entire whole total all authorised authorized fixed sitting serving"
    );
    private static readonly HashSet<string> EndsBase = WordScanner.Set(
        "; provided unless except if after where notice quorum shall electronic online"
    );

    /// <summary>Gives each figure of a sentence its <see cref="Token.Counts"/> and its <see cref="Token.Period"/>.</summary>
    public static Token[] Mark(Token[] tokens)
    {
        for (var at = 0; at < tokens.Length; at++)
        {
            tokens[at].Period = NoticeLengthReader.In(tokens, at) ?? NoticeLengthReader.Borrow(tokens, at);
            if (ReadAmount(tokens, at) is { } count)
                tokens[at].Counts = AddReadings(
                    count.Amount.IsShare ? WithBounds(count with { Base = count.Base ?? ReadBase(tokens, at) }, tokens, at) : count,
                    tokens,
                    at
                );
        }
        return tokens;
    }

    /// <summary>The figures of a sentence. The words of one figure count once.</summary>
    public static List<Token> In(Token[] tokens) =>
        [.. tokens.Where((token, at) => token.Count is not null && !IsPartOfAnother(tokens, at))];

    /// <summary>Whether a figure only adds to its neighbour, as the 1 does in "half plus 1", or the 7 in "5 out of 7".</summary>
    public static bool IsPartOfAnother(Token[] tokens, int at)
    {
        var (before, next) = (tokens[Math.Max(0, at - 3)..at], tokens[(at + 1)..Math.Min(tokens.Length, at + 5)]);
        var near = before[Math.Max(0, before.Length - 2)..];
        return tokens[at].Symbol switch
        {
            // In "a two-thirds majority" and "a majority of two thirds" the share decides; in "a majority (51%)" the word does.
            "majority" => near.Has(Token.Share) || before.Has("age") || IsFollowedByOtherShare(),
            Token.Share => (IsAboutHalf(tokens[at]) && before.Has("majority")) || next.At(0) is "hour" or "interest",
            Token.Number => IsAddedOrTakenAway()
                || IsBound(tokens, at)
                || near is [{ Symbol: "out" }, { Symbol: "of" }]
                || next.At(0) == "more",
            _ => false,
        };

        bool IsFollowedByOtherShare() =>
            Array.Find(next, t => t.Symbol is not ("vote" or "of" or "atleast" or "<open>")) is { Symbol: Token.Share } share
            && !IsAboutHalf(share);

        bool IsAddedOrTakenAway() => near.Has("plus", "less", "minus", Token.Number) && tokens.At(at - 1) is not ("than" or "or" or ",");
    }

    /// <summary>
    /// A share and a number as one count: "20 members or 10%, whichever is fewer", "a fifth, but no fewer than eight". A bare "or" has
    /// two readings, unless either figure is enough, as it is for a request. Empty if the two do not belong together.
    /// </summary>
    public static RequiredCount[] Join(Token[] tokens, Token first, Token second, bool eitherWillDo)
    {
        if (first.Count is not { } a || second.Count is not { } b || a.Amount.IsShare == b.Amount.IsShare || IsAgainst(tokens, second))
            return [];
        var takesFewer = ReadChoice(tokens, first, second, eitherWillDo);
        var (share, number) = a.Amount.IsShare ? (first, b.Amount.Number) : (second, a.Amount.Number);
        return
        [
            .. takesFewer.SelectMany(
                _ => share.Counts.Where(count => count.Amount.IsShare),
                (fewer, count) => count with { OrNumber = number, TakesFewer = fewer }
            ),
        ];
    }

    // For each reading of the words between two figures, whether the smaller one counts. Empty if they offer no choice.
    private static bool[] ReadChoice(Token[] tokens, Token first, Token second, bool eitherWillDo)
    {
        var between = PhraseAfter(tokens, first, second);
        var link = between[Math.Max(0, between.Length - 4)..];
        var secondIsPartOfFirst = link.Has("including", "whom") && link[^1].Symbol != "or";
        var secondIsCondition = between.Has("if") && !tokens.Has("whichever");
        if (secondIsPartOfFirst || secondIsCondition || IsOrMore(link))
            return [];
        var words = tokens.Has("whichever") ? tokens[Array.IndexOf(tokens, first)..] : tokens;
        if (link.Has("or") && Fewer.IsIn(words) != Greater.IsIn(words))
            return [Fewer.IsIn(words)];
        if (link.Has("atmost"))
            return [true];
        if (link.Has("or"))
            return eitherWillDo ? [true] : [true, false];
        if (eitherWillDo && between.Has("or"))
            return [];
        var secondIsFloor = link.Has("atleast", "than", "minimum") && !between.Has("which", "where");
        return secondIsFloor ? [false] : [];
    }

    /// <summary>Whether a figure counts the other side, as in "at most five dissenting votes".</summary>
    public static bool IsAgainst(Token[] tokens, Token figure) => Against.IsIn(PhraseAfter(tokens, figure));

    // In "five or more, a majority", the "or" offers no choice.
    private static bool IsOrMore(Token[] link) =>
        Array.FindLastIndex(link, token => token.Symbol == "or") is >= 0 and var at
        && link.At(at + 1) is "more" or "larger" or "greater" or "less" or "fewer";

    /// <summary>Whether its figures are only parts of a formula, as in "twice the number of the committee, plus one".</summary>
    public static bool IsFormula(Token[] tokens) =>
        Formula.IsIn(tokens) && !tokens.Has("majority") && (tokens.Has("twice", "double") || !tokens.Any(t => t.Count?.Plus > 0));

    /// <summary>The first head count or share whose words and digits differ, if any.</summary>
    public static Token? FindUnclear(Token[] tokens) => Array.Find(tokens, token => token is { Symbol: Token.Unclear, Value: > 0 });

    /// <summary>The words after a figure, up to the next one.</summary>
    public static Token[] PhraseAfter(Token[] tokens, Token figure, Token? next = null) =>
        [.. tokens.Skip(Array.IndexOf(tokens, figure) + 1).TakeWhile(t => t != next && t.Symbol != ";").Take(LongestPhrase)];

    private static RequiredCount WithBounds(RequiredCount share, Token[] tokens, int at) =>
        Bounds.Find([.. PhraseAfter(tokens, tokens[at]).TakeWhile(word => !OpensPart(word))]) is { } bounds
        && (bounds.Number("least"), bounds.Number("most")) is ({ } least, { } most)
        && least < most
            ? share with
            {
                Floor = least,
                OrNumber = most,
                TakesFewer = true,
            }
            : share;

    // "Half of the members, including two to four officers".
    private static bool OpensPart(Token word) => word.Symbol is "including" or "include" or "whom" or "among";

    private static bool IsBound(Token[] tokens, int at) =>
        Array.FindLast(tokens[..at], token => token.Count is { Amount.IsShare: true }) is { Count: { Floor: not null } share }
        && (tokens[at].Value == share.Floor || tokens[at].Value == share.OrNumber);

    /// <summary>Whether it is half, or the 51% that people write for a majority.</summary>
    private static bool IsAboutHalf(Token share) => share.Symbol == Token.Share && 100 * share.Value / share.Unit is 50 or 51;

    private static RequiredCount? ReadAmount(Token[] tokens, int at)
    {
        var token = tokens[at];
        if (token.Symbol is not (Token.Number or Token.Share or "majority"))
            return token.Symbol is "unanimous" or "unanimously" or "unanimity" ? new(new(1, 1)) : null;
        var before = tokens[Math.Max(0, at - 4)..at];
        var after = tokens[(at + 1)..Math.Min(tokens.Length, at + 1 + LongestPhrase)];
        switch (token.Symbol)
        {
            case "majority":
                return token.Has("supermajority", "super", "qualified")
                    ? null
                    : new(Quantity.Majority) { Plus = token.Has("plus") ? 0 : ReadPlus(after) };
            case Token.Number when AllBut.IsIn(before):
                return new(new(1, 1)) { Plus = -token.Value };
            // "Two out of three" is a share of the votes, and "five out of the seven" one of all.
            case Token.Number when OutOf.At(after, 0)?.Number("whole") is { } whole && whole >= token.Value:
                return new(CanonicalAnswer.Reduced(token.Value, whole)) { Base = whole > 4 ? MajorityBase.Members : null };
            case Token.Number:
                return new(new(Above.IsIn(before) && !before.Has("not", "no") ? token.Value + 1 : token.Value));
        }
        if (OfMeetings.At(tokens, at)?["meeting"] is [{ IsPlural: true }])
            return null;
        var plus = MoreBefore.Find(before)?.Number("plus") ?? ReadPlus(after);
        var isAbove =
            plus == 0
            && token.Value < token.Unit
            && (
                Above.IsIn(before)
                || (
                    2 * token.Value == token.Unit
                    && before is [.., { Symbol: "majority" }] or [.., { Symbol: "majority" }, { Symbol: "<open>" }]
                )
            );
        return new(CanonicalAnswer.Reduced(token.Value, token.Unit) with { MoreThan = isAbove })
        {
            Plus = plus,
            RoundsDown = !isAbove && Down.IsIn(WordsOnRounding(tokens, at)),
        };
    }

    // Words on rounding belong to the share before them, or to the first share if they open the sentence.
    private static Token[] WordsOnRounding(Token[] tokens, int at)
    {
        var next = Array.FindIndex(tokens, at + 1, IsAnotherShare);
        return tokens[(Array.Exists(tokens[..at], IsAnotherShare) ? at : 0)..(next < 0 ? tokens.Length : next)];

        bool IsAnotherShare(Token other) => other.Symbol == Token.Share && (other.Value, other.Unit) != (tokens[at].Value, tokens[at].Unit);
    }

    // In "a tenth of the members plus two directors" the two are other people.
    private static int ReadPlus(Token[] after)
    {
        Token[] own = [.. after.TakeWhile(t => t.Symbol is not (Token.Share or "majority" or ";"))];
        if (MoreAfter.Find(own) is not { } found || (Officials.Contains(own.At(found.End)) && !own[..found.Start].Has(own.At(found.End))))
            return 0;
        return found.Number("plus") ?? -found.Number("minus")!.Value;
    }

    private static RequiredCount[] AddReadings(RequiredCount count, Token[] tokens, int at)
    {
        // Half of 9 plus one is 5½, which most take for a majority and some round up.
        if (tokens[at].Has("plus") || count is { Plus: 1, Amount: { Number: 1, OutOf: 2, MoreThan: false } })
            return [count with { Amount = Quantity.Majority, Plus = 0, RoundsDown = false }, count with { Amount = new(1, 2), Plus = 1 }];
        // "Four out of the seven" may stay four when the body changes.
        if (tokens[at].Symbol == Token.Number && count is { Plus: 0, Base: MajorityBase.Members })
            return [count, new(new(tokens[at].Value))];
        // "To the nearest" may round either way.
        if (
            tokens[at].Symbol == Token.Share
            && WordsOnRounding(tokens, at) is var own
            && own.Has("nearest", "closest")
            && !own.Has("up", "down")
        )
            return [count, count with { RoundsDown = true }];
        return [count];
    }

    // Of "all members present and voting" the narrowest word counts.
    public static MajorityBase? ReadBase(Token[] tokens, int at)
    {
        Token[] words = [.. tokens.Skip(at + 1).Take(LongestPhrase).TakeWhile((_, i) => !EndsTheBase(tokens, at + 1 + i))];
        // In "a tenth of the total membership, and a majority of those present" each figure has its own base.
        var next = Array.FindIndex(words, word => word.Symbol is Token.Share or "majority");
        if (next > 0 && words.At(next + 1) is "of" or "vote" && words[..next].Has(Everybody))
            words = words[..next];
        if (
            Voters
                .All(words)
                .Any(m => m["voting"] is not [var word] || (word.Article is null && !NotVoters.Contains(words.At(m.Start - 1))))
        )
            return MajorityBase.Voting;
        if (words.Has(Present) || words.Where((t, i) => t.Symbol == "taking" && words.At(i + 1) == "part").Any())
            return MajorityBase.Present;
        var namesAll = words
            .TakeWhile(t => t.Symbol is not ("," or "at" or "with" or "on" or "for" or "held"))
            .Where((t, i) => Everybody.Contains(t.Symbol) || (t.Symbol, words.At(i + 1)) is ("in", "office") or ("full", not "member"))
            .Any();
        return namesAll || CountsHeads(words, tokens) ? MajorityBase.Members : null;
    }

    private static bool EndsTheBase(Token[] tokens, int at) =>
        (tokens.At(at), tokens.At(at + 1))
            is
                ("at", "which")
                or
                ("or", "by")
                or
                ("and", "shall")
                or
                ("whether", _)
                or
                ("not", "only" or "just")
        || (tokens.At(at), tokens.At(at + 1), tokens.At(at + 2)) is ("present", "or", "not" or "absent") or (",", "voting", "in" or "by")
        || (tokens.At(at) == "or" && at + 1 < tokens.Length && tokens[at + 1].Article?.Symbol == "a")
        || (EndsBase.Contains(tokens.At(at)) && tokens.At(at - 1) is not ("who" or "that" or "which" or "as" or "of"));

    // "Two thirds of the Board" counts all its members; "a two-thirds vote of the Board" only those who vote (Robert's Rules, section 44).
    // At a meeting, "a majority of the members" may mean either.
    private static bool CountsHeads(Token[] words, Token[] sentence) =>
        (words.At(0) == "majority" ? words[1..] : words) is [{ Symbol: "of" }, _, ..] phrase
        && phrase[..Math.Min(phrase.Length, 5)] is var people
        && !people.Has("those", "quorum", "ballot", "voter", "remaining", Token.Share, Token.Number)
        && (!people.Has("vote") || people.Has("entitled"))
        && !AtMeeting.IsIn(sentence);
}
