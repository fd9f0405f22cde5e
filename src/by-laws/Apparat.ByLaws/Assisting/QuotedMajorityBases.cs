namespace Apparat.ByLaws;

/// <summary>Whom a quoted share may be taken of without adding to its words. Any other base is the assistant's reading.</summary>
internal static class QuotedMajorityBases
{
    private static readonly string[] Officials =
    [
        "board",
        "director",
        "trustee",
        "committee",
        "council",
        "senate",
        "senator",
        "officer",
        "executive",
    ];
    private static readonly string[] Ends =
        "can could may must shall will would is to if so or but at when with for by on from after even not".Split(' ');

    /// <summary>The words "two thirds of all members" in a story, if its quotations have that share only of other people; else none.</summary>
    public static Token[] FindOther(Token[] story, Token share, FoundQuotation[] quotations)
    {
        if (share.Count?.Amount is not { IsShare: true } amount)
            return [];
        var said = Phrase(story, share);
        var fits =
            from quotation in quotations
            from figure in quotation.Tokens
            where figure.Count?.Amount == amount
            select HasSameBase(said, quotation.Tokens, figure)
                && !IsOfOtherBody(said, Phrase(quotation.Tokens, figure), quotation.Tokens)
                && !IsOfOtherBody(Phrase(quotation.Tokens, figure), said, story);
        return fits.DefaultIfEmpty(true).Contains(true) ? [] : said;
    }

    // A share with the words that say of whom.
    private static Token[] Phrase(Token[] text, Token share) =>
        RequiredCountReader
            .PhraseAfter(text, share)
            .Take(8)
            .TakeWhile(
                (word, at) =>
                    !word.Has(Ends)
                    && (word.Count is null || at == 0)
                    && !word.Source.AsSpan(share.End..Math.Max(share.End, word.End)).ContainsAny(".,:")
            )
            .ToArray()
            is var words
        && words.Take(3).Any(word => word.Symbol == "of")
            ? [share, .. words]
            : [share];

    // "A majority of the board" and "of the votes" are loosely said of any vote.
    private static bool HasSameBase(Token[] said, Token[] sentence, Token figure) =>
        RequiredCountReader.ReadBase(said, 0) is not { } whole
        || (
            whole != MajorityBase.Present
            && !said.Has("all", "entire", "whole", "total", "full", "office", "member", "membership", "cast", "voting", "who")
        )
        || (IsOfAQuorum(sentence, figure) ? whole != MajorityBase.Voting : Of(sentence, figure).Contains(whole));

    // "The members" may be those of a board that their text names.
    private static bool IsOfOtherBody(Token[] ofBoard, Token[] ofMembers, Token[] theirText) =>
        ofBoard.Has(Officials)
        && !ofMembers.Has(Officials)
        && !ofMembers.Has("its")
        && (
            ofMembers.Has("membership", "general", "student", "owner", "resident", "shareholder")
            || (ofMembers.Has("member") && !theirText.Has("board", "committee", "council", "senate"))
        );

    // "A tenth of the members present are a quorum" is a share of all. A vote "at which a quorum is present" is none.
    private static bool IsOfAQuorum(Token[] sentence, Token share) =>
        sentence
            .Where((word, at) => word.Symbol == "quorum" && !sentence.Skip(at + 1).Take(2).Any(next => next.Symbol == "present"))
            .Any(word =>
                RequiredCountReader
                    .In(sentence)
                    .Where(figure => figure.Count!.Amount.IsShare)
                    .MinBy(figure => Math.Abs(figure.Start - word.Start)) == share
            );

    public static MajorityBase[] Of(Token[] sentence, Token share) =>
        share.Count!.Base is { } stated
            ? [stated]
            : RequiredCountReader
                .PhraseAfter(sentence, share)
                .SkipWhile(word => word.Symbol is "majority" or "affirmative" or "vote")
                .ToArray() switch
            {
                // "A majority of the members at a meeting" may mean any.
                [{ Symbol: "of" or "by" }, .. var people]
                    when people.Take(6).Any(word => word.Has("at", "during", "those", "quorum", "vote", "ballot", "voter")) =>
                    Enum.GetValues<MajorityBase>(),
                [{ Symbol: "of" or "by" }, ..] => [MajorityBase.Members],
                _ => [MajorityBase.Voting, MajorityBase.Present],
            };
}
