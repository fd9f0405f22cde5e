using Apparat.ByLaws.Words;

namespace Apparat.ByLaws.Links;

/// <summary>Adds up whom a sentence says that a further body consists of: "the Treasurer and two other members".</summary>
/// <remarks>It gives no size unless it can count every part.</remarks>
internal static class CompositionReader
{
    // So many words after a number may describe the people that it counts.
    private const int Reach = 5;

    private static readonly TokenPattern Opening = new(
        "composition/opening",
        "which shall consist of",
        "( [, .. ,] [,] [which|that] [shall] [be] ( consist [of] | have | of ) | ( : [to] | [shall] be appointed|elected .. and [shall] [be] ) consist of ) [total of]"
    );

    private static readonly TokenPattern Amount = new(
        "composition/amount",
        "not fewer than three nor more than five",
        "( between | from | atleast ) least=<number> [member] [,] [and|but|to|or] [atmost] most=<number> "
            + "| atleast least=<number> | least=<number> or more | atmost most=<number> | least=<number> to|or most=<number> | exact=<number>"
    );

    private static readonly TokenPattern Bound = new("composition/bound", "and not more than five", "[,] [and|but] atmost most=<number>");

    /// <summary>The size that a sentence gives one of the bodies that it names; null if it gives none.</summary>
    public static SizeRow? In(Token[] tokens, List<BodyMention> mentions, FurtherBody? implied) =>
        mentions
            .Concat(
                implied is not null && tokens.At(0) is "membership" or "it" && tokens.Has("consist")
                    ? [new(implied, BodyPart.Implied, 0, 1)]
                    : []
            )
            .Where(one =>
                one.Body != FurtherBody.AnyCommittee
                && tokens.At(one.Start - 1) != "each"
                && !tokens[..one.Start].Has("quorum", "majority")
                && (tokens.At(one.Start - 2), tokens.At(one.Start - 1)) is not ("officer" or "meeting", "of")
            )
            .Select(one =>
                SizeAfter(tokens, one) is var (least, most) && (least ?? most) > 1 ? new SizeRow(one.Body.Id, least, most) : null
            )
            .FirstOrDefault(size => size is not null);

    private static (int? Least, int? Most)? SizeAfter(Token[] tokens, BodyMention body)
    {
        // "This four-member committee".
        if (
            body.Start >= 2
            && tokens[(body.Start - 2)..body.Start]
                is [{ Symbol: Token.Number, Value: var seats }, { Symbol: "member" or "person", IsPlural: false }]
        )
            return (seats, seats);
        if (
            tokens[body.Start..body.End].Has("meeting")
            || Opening.At(tokens, body.End) is not { End: var start }
            || PartAt(tokens, start) is not { } first
        )
            return null;
        // "Shall have two co-chairs" gives no size.
        if (
            tokens.At(start - 1) == "have"
            && (
                tokens.At(first.End - 1) is not ("member" or "seat" or "people" or Token.Number)
                || tokens[start..first.End]
                    .Count(word => char.IsLetter(word.Symbol[0]) && !WordLists.SmallWords.Contains(word.Symbol) && word.Symbol != "voting")
                    > 1
            )
        )
            return null;
        List<Part> parts = [first];
        for (var at = first.End; at < tokens.Length && tokens[at].Symbol != ";"; at++)
        {
            if (parts is [{ IsNumbered: true }] && OpensBreakdown(tokens, at))
                break;
            if (tokens[at].Symbol is "," or "and" or "plus" && PartAt(tokens, at + 1) is { } part)
            {
                // In "appointed by the Chair and the Secretary" nobody is added.
                if (!part.IsNumbered && tokens[parts[^1].End..at].Has("by", "with", "to"))
                    return null;
                // Between two parts that were counted stands one that was not.
                if (tokens[parts[^1].End..at].SkipWhile(word => word.Symbol != ",").Any(IsPeople))
                    return null;
                parts.Add(part);
                at = part.End - 1;
            }
            else if (AddsUncounted(tokens, at) || GoesOnWithList(tokens, parts[^1].End, at))
                return null;
        }
        return Sum(parts.FindAll(part => part.HasSeat), tokens);
    }

    // "Seven members, four elected and three appointed" has seven.
    private static (int? Least, int? Most)? Sum(List<Part> parts, Token[] tokens) =>
        parts switch
        {
            [] or [{ IsNumbered: false }] => null,
            [var whole, _, _, ..] when tokens.At(whole.End - 1) is "member" or "people" or "person" && tokens.At(whole.End) == "," =>
                whole.Least == parts.Skip(1).Sum(part => part.Least) ? (whole.Least, whole.Most) : null,
            _ => (
                parts.Sum(part => part.Least) is > 0 and var least ? least : null,
                parts.TrueForAll(part => part.Most is not null) ? parts.Sum(part => part.Most) : null
            ),
        };

    private static bool OpensBreakdown(Token[] tokens, int at) =>
        tokens[at].Symbol is ":" or "including" or "include" or "being" or "namely" or "follows" or "whom"
        || (tokens[at].Symbol == Token.Number && tokens.At(at + 1) == "of" && tokens.At(at + 2) is "whom" or "which" or "them");

    // "Three members and the Club's Legal Counsel", but not "three members and shall meet".
    private static bool GoesOnWithList(Token[] tokens, int afterPart, int at) =>
        tokens[at].Symbol is "," or "and"
        && at + 1 < tokens.Length
        && !tokens[afterPart..at].Any(EndsList)
        && (tokens[at + 1].Article?.Symbol is "the" or "a" or "an" || !EndsList(tokens[at + 1]))
        && tokens[at + 1].Symbol is not ("and" or Token.Number);

    private static bool EndsList(Token word) =>
        WordLists.SmallWords.Contains(word.Symbol)
        || WordLists.Verbs.Contains(word.Symbol)
        || word.StartsPhrase
        || word.Symbol is "none" or "chosen";

    private static bool AddsUncounted(Token[] tokens, int at) =>
        tokens[at].Symbol
            is "exofficio"
                or "plus"
                or "together"
                or "addition"
                or "additional"
                or "well"
                or "each"
                or "per"
                or ":"
                or Token.Number
        || (
            tokens[at].Symbol == "and"
            && tokens
                .Skip(at + 1)
                .Take(3)
                .TakeWhile(word => word.Symbol != "shall")
                .Any(word => (tokens[at + 1].Article is not null || tokens[at + 1].Symbol is "all" or "other") && IsPeople(word))
        );

    private static Part? PartAt(Token[] tokens, int at)
    {
        var amount = Amount.At(tokens, at);
        var from = amount?.End ?? at;
        var words = tokens
            .Skip(from)
            .Take(Reach)
            .TakeWhile(word => word.Symbol is not ("," or ";" or ":" or "of" or Token.Number) && !word.Is(WordClass.Preposition))
            .ToArray();
        var noun = Array.FindIndex(words, IsPeople);
        var hasSeat = !words[..(noun + 1)].Has("alternate", "substitute", "nonvoting");
        if (amount is null)
            return
                (words is [{ Article: not null }, ..] ? noun is >= 0 and < 3 : noun == 0)
                && words[noun] is { IsPlural: false } one
                && one.Is(WordClass.Office)
                ? new(1, 1, from + noun + 1, hasSeat, IsNumbered: false)
                : null;
        // "A House Committee of three."
        if (noun < 0 && (words is not [] || tokens.At(from) == "of") && !tokens[at..from].Has("member"))
            return null;
        var end = from + noun + 1;
        var upTo = Bound.At(tokens, end);
        return new(
            amount.Number("exact") ?? amount.Number("least"),
            amount.Number("exact") ?? amount.Number("most") ?? upTo?.Number("most"),
            upTo?.End ?? end,
            hasSeat,
            IsNumbered: true
        );
    }

    private static bool IsPeople(Token word) =>
        word.Is((WordClass.Somebody & ~WordClass.Body) | WordClass.Seat | WordClass.Candidate)
        || word.Symbol is "people" or "person" or "individual" or "volunteer" or "alternate" or "substitute";

    /// <summary>Some who belong to the body, and the place after the words for them.</summary>
    private sealed record Part(int? Least, int? Most, int End, bool HasSeat, bool IsNumbered);
}
