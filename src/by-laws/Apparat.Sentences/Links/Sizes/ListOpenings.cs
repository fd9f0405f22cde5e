namespace Apparat.Sentences;

/// <summary>Finds where a sentence that no parser has seen starts to list the members of a further body.</summary>
internal sealed class ListOpenings(Token[] tokens)
{
    private static readonly TokenPattern Opening = new(
        "composition/opening",
        "which shall consist of",
        "( [, .. ,] [,] [which|that] [shall] [be] ( consist [of] | has=have | of ) | ( : [to] | [shall] be appointed|elected .. and [shall] [be] ) consist of ) [total of]"
    );

    private static readonly TokenPattern Nameless = new(
        "composition/nameless",
        "It shall consist of five members.",
        "^ membership|it &( ... consist )"
    );

    private static readonly TokenPattern BeforeName = new("composition/before-name", "four-member", "seats=<number> member|person $");

    private static readonly TokenPattern OnOtherCount = new(
        "composition/other-count",
        "a quorum of",
        "quorum|majority | each $ | officer|meeting of $"
    );

    private static readonly TokenPattern PlainSeats = new(
        "composition/plain-seats",
        "five voting members",
        "COUNT ( [voting] member|seat|people | &( ,|;|:|PREPOSITION ) | $ )"
    );

    /// <summary>Each body whose members the sentence may count, with the sum if it does.</summary>
    public IEnumerable<(FurtherBody Body, SeatSum? Size)> Counted(List<BodyMention> mentions, FurtherBody? implied) =>
        from mention in implied is not null && Nameless.IsIn(tokens) ? mentions.Append(new(implied, BodyPart.Implied, 0, 1)) : mentions
        where mention.Body != FurtherBody.AnyCommittee && !OnOtherCount.IsIn(tokens[..mention.Start])
        select (mention.Body, SizeBefore(mention) ?? SizeAfter(mention));

    // "This four-member committee".
    private SeatSum? SizeBefore(BodyMention body) =>
        BeforeName.Find(tokens[..body.Start]) is { Words: [var seats, { IsPlural: false }] } ? new(seats.Value, seats.Value) : null;

    private SeatSum? SizeAfter(BodyMention body) =>
        !IsMeeting(body) && Opening.At(tokens, body.End) is { } opening && !HasOtherThings(opening)
            ? new MemberListCounter(tokens).SumFrom(opening.End)
            : null;

    private bool IsMeeting(BodyMention body) => tokens[body.Start..body.End].Has("meeting");

    // "Shall have two co-chairs" gives no size.
    private bool HasOtherThings(PatternMatch opening) => opening.Has("has") && PlainSeats.At(tokens, opening.End) is null;
}
