namespace Apparat.Sentences;

/// <summary>Whether somebody who reads only one sentence would find a body in it. A pronoun or a bare number names nobody.</summary>
internal static class NamedEnds
{
    // "Members of the Board" are not the voters, and "the annual meeting" may be that of the directors.
    private static readonly TokenPattern Voters = LinkLexicon.Pattern(
        "voters",
        "Member !( of [the] [Main] Board ) | People | agm | general meeting|assembly|body | ( by | meeting|vote of ) the Organisation"
    );

    /// <summary>A body that chooses itself must stand at both ends.</summary>
    public static bool Names(this ResolvedText text, LinkSentence sentence, NamedBody from, NamedBody to) =>
        text.Names(sentence, from) && (from == to ? StandsTwice(text, sentence, to) : text.Names(sentence, to));

    public static bool Names(this ResolvedText text, LinkSentence sentence, NamedBody body)
    {
        if (body != text.Members)
            return CountNames(text, sentence, body) > 0;
        return Voters.All(sentence.Words).Any(match => !sentence.Words.At(match.Start - 1).Is(WordClass.Board))
            || sentence.Mentions.Any(mention => mention is { Body.IsElectorate: true, Name: not null, IsVenue: false });
    }

    private static bool StandsTwice(ResolvedText text, LinkSentence sentence, NamedBody body) =>
        CountNames(text, sentence, body) > 1
        || sentence.Words.Any(word => word.Is(WordClass.Member | WordClass.Self | WordClass.Successor | WordClass.Candidate))
        || text.Choices.Exists(choice => (choice.Sentence, choice.By, choice.Of) == (sentence, body, body));

    // "The Board of Directors" is one name.
    private static int CountNames(ResolvedText text, LinkSentence sentence, NamedBody body)
    {
        var words = sentence.Words;
        var byWord = words
            .Where((word, at) => IsItsNoun(word.Symbol) && !IsItsNoun(words.At(words.At(at - 1) == "of" ? at - 2 : at - 1)))
            .Count();
        return Math.Max(byWord, sentence.Mentions.Count(mention => mention.Name is not null && mention.Body == body));

        bool IsItsNoun(string word) =>
            word == body.Head
            || (word == "officer" && (body == text.Board || body.Head.Is(WordClass.Office)))
            || (body == text.Board && (word is "board" or "executive" || word.Is(WordClass.Sitter)));
    }
}
