namespace Apparat.Sentences;

/// <summary>The seats of a body, of which so many go to office-holders whom its list names one by one.</summary>
internal sealed record SeatSum(int? Least, int? Most, int Officers = 0);

/// <summary>Adds up a list of those who sit in a body: "the Treasurer and two other members".</summary>
/// <remarks>It gives no size unless it can count every part.</remarks>
/// <param name="tokens">The sentence.</param>
/// <param name="meantBy">Gives those whom a noun names, if the sentence was parsed. They count even if no list of words has them.</param>
internal sealed class MemberListCounter(Token[] tokens, Func<Token, NamedBody?>? meantBy = null)
{
    // So many words after a number may describe the people that it counts.
    private const int Reach = 5;

    // So many words can name an office after its article, as in "the Chief Financial Officer".
    private const int LongestTitle = 3;

    private static readonly TokenPattern Amount = new(
        "composition/amount",
        "not fewer than three nor more than five",
        "( between | from | atleast ) least=<number> [member] [,] [and|but|to|or] [atmost] most=<number> "
            + "| atleast least=<number> | least=<number> or more | atmost most=<number> | least=<number> to|or most=<number> | exact=<number>"
    );

    private static readonly TokenPattern Bound = new("composition/bound", "and not more than five", "[,] [and|but] atmost most=<number>");

    private static readonly TokenPattern Breakdown = new(
        "composition/breakdown",
        "two of whom are directors",
        ":|including|include|being|follows|whom | <number> of whom|which|them"
    );

    private static readonly TokenPattern Joint = new("composition/joint", "and", ",|and|plus");

    /// <summary>The sum of the list that starts at a place; null if there is none, or if a part of it has no number.</summary>
    public SeatSum? SumFrom(int start)
    {
        if (PartAt(start) is not { } first)
            return null;
        List<Part> parts = [first];
        for (var at = first.End; at < tokens.Length && tokens[at].Symbol != ";" && !OnlyExplains(parts, at); at++)
        {
            if (Joint.At(tokens, at) is not null && PartAt(at + 1) is { } part)
            {
                var between = tokens[parts[^1].End..at];
                if (IsSecondChooser(part, between) || HidesPart(between))
                    return null;
                parts.Add(part);
                at = part.End - 1;
            }
            else if (AddsUncounted(at) || GoesOnWithList(parts[^1].End, at))
                return null;
        }
        return Sum(parts.FindAll(part => part.HasSeat));
    }

    /// <summary>Seven for "7 people, terms of 2, split 4 and 3": the first figure of a note whose others add nobody. Mostly null.</summary>
    public int? OnlyHeadcount()
    {
        var figures = Enumerable.Range(0, tokens.Length).Where(at => tokens[at].Symbol == Token.Number).ToList();
        if (figures is not [var first, _, ..] || tokens.Any(word => word.Is(WordClass.Rest) || IsChosen(word)))
            return null;
        var countsSeats = CountsPeople(first) || tokens.At(first + 1) is "," or "<open>";
        var namesOffices = tokens.Where((_, at) => at != first + 1).Any(word => word.Is(WordClass.Office));
        var goesOnToOtherThings = tokens[first..].Any(word => word.Symbol is Token.Length or "quorum" || word.Is(WordClass.Time));
        return countsSeats && goesOnToOtherThings && !namesOffices && !figures.Skip(1).Any(CountsPeople) ? tokens[first].Value : null;
    }

    private bool CountsPeople(int figure)
    {
        var nouns = tokens.Skip(figure + 1).Take(Reach).TakeWhile(word => !EndsPart(word)).Where(IsPeople);
        var areSeveral = tokens[figure].Value > 1;
        return tokens.At(figure + 1) is "from" or "by" || nouns.Any(noun => noun.IsPlural == areSeveral || noun.Symbol == "people");
    }

    private SeatSum? Sum(List<Part> parts) =>
        parts switch
        {
            [] or [{ IsNumbered: false }] => null,
            [var whole, .. var rest] when SharesOut(whole, rest) => whole.Least == rest.Sum(part => part.Least)
                ? new(whole.Least, whole.Most)
                : null,
            _ => new(
                parts.Sum(part => part.Least) is > 0 and var least ? least : null,
                parts.TrueForAll(part => part.Most is not null) ? parts.Sum(part => part.Most) : null,
                parts.Count(part => !part.IsNumbered)
            ),
        };

    // "Seven members, four elected and three appointed" has seven.
    private bool SharesOut(Part whole, List<Part> rest) =>
        whole.IsNumbered
        && tokens.At(whole.End) == ","
        && (rest.Exists(part => part.LeavesOutNoun) || (rest.Count > 1 && WordLists.Seats.Contains(tokens.At(whole.End - 1))));

    // "Five members, including the Treasurer."
    private bool OnlyExplains(List<Part> parts, int at) => parts is [{ IsNumbered: true }] && Breakdown.At(tokens, at) is not null;

    // In "appointed by the Chair and the Secretary" nobody is added.
    private static bool IsSecondChooser(Part part, Token[] before) => !part.IsNumbered && before.Has(WordLists.BeforeOthers);

    // Between two parts that were counted stands one that was not.
    private bool HidesPart(Token[] between) => between.SkipWhile(word => word.Symbol != ",").Any(IsPeople);

    // "Three members and the Club's Legal Counsel", but not "three members and shall meet".
    private bool GoesOnWithList(int afterPart, int at) =>
        tokens[at].Symbol is "," or "and"
        && at + 1 < tokens.Length
        && !tokens[afterPart..at].Any(EndsList)
        && (tokens[at + 1].Article?.Symbol is "the" or "a" or "an" || !EndsList(tokens[at + 1]))
        && tokens[at + 1].Symbol is not ("and" or Token.Number);

    private static bool EndsList(Token word) =>
        WordLists.SmallWords.Contains(word.Symbol)
        || WordLists.Verbs.Contains(word.Symbol)
        || word.StartsPhrase
        || word.Is(WordClass.Nobody)
        || IsChosen(word);

    private static bool IsChosen(Token word) =>
        LinkLexicon.VerbOf(word.Symbol) is { Act: VerbMeaning.Choose } verb && verb.Participles.Contains(word.Symbol);

    private bool AddsUncounted(int at) =>
        WordLists.Additions.Contains(tokens[at].Symbol) || (tokens[at].Symbol == "and" && NamesFurtherPeople(at + 1));

    // "And all past presidents", but not "and shall advise the members".
    private bool NamesFurtherPeople(int at) =>
        at < tokens.Length
        && (tokens[at].Article is not null || tokens[at].Symbol == "all" || tokens[at].Is(WordClass.Rest))
        && tokens.Skip(at).Take(LongestTitle).TakeWhile(word => word.Symbol != "shall").Any(IsPeople);

    private Part? PartAt(int at)
    {
        var amount = Amount.At(tokens, at);
        var from = amount?.End ?? at;
        var words = tokens.Skip(from).Take(Reach).TakeWhile(word => !EndsPart(word)).ToArray();
        var noun = Array.FindIndex(words, IsPeople);
        var (end, hasSeat) = (from + noun + 1, !words[..(noun + 1)].Has(WordLists.WithoutVote));
        if (amount is null)
            return NamesOneOffice(words, noun) ? new(1, 1, end, hasSeat) : null;

        var leavesOutNoun = noun < 0 && words is [var first, ..] && (IsChosen(first) || first.Is(WordClass.Rest));
        // "A House Committee of three", "three members or more".
        var needsNoNoun = (words is [] && tokens.At(from) != "of") || amount.Words.Any(IsPeople);
        if (noun < 0 && !leavesOutNoun && !needsNoNoun)
            return null;
        var upTo = Bound.At(tokens, end);
        var (exact, most) = (amount.Number("exact"), amount.Number("most") ?? upTo?.Number("most"));
        return new(exact ?? amount.Number("least"), exact ?? most, upTo?.End ?? end, hasSeat)
        {
            IsNumbered = true,
            LeavesOutNoun = leavesOutNoun,
        };
    }

    private static bool EndsPart(Token word) => word.Symbol is "," or ";" or ":" or "of" or Token.Number || word.Is(WordClass.Preposition);

    private bool NamesOneOffice(Token[] words, int noun) =>
        (words is [{ Article: not null }, ..] ? noun is >= 0 and < LongestTitle : noun == 0)
        && words[noun] is { IsPlural: false } title
        && (title.Is(WordClass.Office) || meantBy?.Invoke(title) is { IsPerson: true });

    private bool IsPeople(Token word) =>
        word.Is((WordClass.Somebody & ~WordClass.Body) | WordClass.Seat | WordClass.Candidate)
        || WordLists.People.Contains(word.Symbol)
        || meantBy?.Invoke(word) is { IsPerson: true } or { IsMany: true, IsChosen: true };

    /// <summary>Some who belong to the body, and the place after the words for them.</summary>
    private sealed record Part(int? Least, int? Most, int End, bool HasSeat)
    {
        public bool IsNumbered { get; init; }

        /// <summary>Whether it takes its noun from an earlier part, as "four elected by the members" does.</summary>
        public bool LeavesOutNoun { get; init; }
    }
}
