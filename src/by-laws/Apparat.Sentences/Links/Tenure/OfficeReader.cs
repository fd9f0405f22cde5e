namespace Apparat.Sentences;

/// <summary>Reads what one sentence says of an office: the votes that elect or remove its holder, and their own seat.</summary>
/// <param name="text">The text that it stands in.</param>
/// <param name="owners">Knows whom its words mean.</param>
/// <param name="idOf">Gives the id of a body; null if the rulebook has no place for it.</param>
/// <param name="used">The words that other figures account for. Those that are read here are added.</param>
internal sealed class OfficeReader(
    LinkSentence sentence,
    ResolvedText text,
    FigureOwners owners,
    Func<NamedBody, string?> idOf,
    HashSet<Token> used
)
{
    private static readonly TokenPattern Votes = new(
        "office/votes",
        "It takes five votes to remove the founder.",
        "votes=<share>|unanimous|unanimously | votes=<number> &( [director|trustee|member] vote | [out] of [their] <number> | of them ) "
            + "| ( need|needing|require|requiring|take|unless|until|if | vote of ) [atleast] votes=<number>"
    );

    private static readonly TokenPattern NoSeat = new(
        "office/no-seat",
        "The Chair is not a member of the Board.",
        "not [be] ( sit|vote | member|director|trustee|on | one of | <number> of | have seat|vote ) | no seat|vote | nonvoting | from outside | only .. tie"
    );

    private static readonly TokenPattern ElectedSeat = new(
        "office/elected-seat",
        "The Chair must be one of the elected directors.",
        "( among|from | <number> of | be|hold|occupy|have ) [<number>|their|those] [member] elected &!by|for|annually|each|at|from|chair|president|$ | <number> of .. member|they elect"
    );

    private static readonly TokenPattern Seat = new(
        "office/own-seat",
        "The Board elects one of its members as Chair.",
        "( from [among] | among | <number> of ) ( their [own] member|number | themselves|them ) | <number> of their own"
    );

    private static readonly TokenPattern Sitting = new(
        "office/sits",
        "The Chair is also a voting member of the Board.",
        "exofficio | sit|vote [and vote] on|in|with|as | have|hold [<number>|their] [own] seat|vote | be [themselves|herself|himself] [voting] ( member|director|trustee | <number> of )"
    );

    private static readonly TokenPattern VotingOut = new(
        "office/voting-out",
        "The Board can vote her out.",
        "vote ... out=out !( of <number> )"
    );

    private readonly Token[] _tokens = ParsedText.Of(sentence.Text).Tokens;

    /// <summary>The rows, as yet without their sentence.</summary>
    public IEnumerable<Row> Rows() => [.. Removal(), .. Election(), .. OwnSeat()];

    // "Re-elected" is one word here, and "a seat" is no verb.
    private static bool IsChoosing(Token word) =>
        !word.Is(WordClass.Seat)
        && (
            word.Does(VerbMeaning.Choose)
            || (word.Symbol is ['r', 'e', .. var again] && LinkLexicon.VerbOf(again)?.Act == VerbMeaning.Choose)
        );

    private Token? WordOfRemoval => Array.Find(_tokens, word => word.Does(VerbMeaning.Remove)) ?? VotingOut.Find(_tokens)?["out"][0];

    /// <summary>The "needs" of "she needs five votes", unless the sentence is about another decision than an election.</summary>
    private Token? WordOfNeed =>
        WordOfRemoval is null && !_tokens.Has(WordLists.OtherVotes)
            ? Array.Find(_tokens, word => WordLists.Needing.Contains(word.Symbol))
            : null;

    private IEnumerable<NamedBody> Named => owners.NamedBetween(sentence, 0, int.MaxValue);

    private NamedBody? PersonMeant =>
        Named.LastOrDefault(body => body.IsPerson) ?? (owners.Meant(sentence, mayBePerson: true) is { IsPerson: true } last ? last : null);

    private NamedBody? ElectorsOf(NamedBody person) => text.Choices.Find(choice => choice.Of == person && !choice.IsRefill)?.By;

    private IEnumerable<Row> Removal()
    {
        if (WordOfRemoval is not { } cue)
            yield break;
        var statement = sentence.Statements.Find(one => one.Act == VerbMeaning.Remove);
        var whom = statement?.Patients.Bodies().FirstOrDefault() ?? PersonMeant;
        if (whom is not { IsPerson: true } || whom == text.Board || idOf(whom) is not { } office)
            yield break;

        var votes = VotesFor(cue);
        var by = statement?.Actors.FirstOrDefault(actor => actor != whom && (actor.IsSomebody || actor == text.Board))
            ?? Named.LastOrDefault(body => body != whom)
            ?? ElectorsOf(whom)
            ?? text.Board;
        var isGiven = votes is not null || statement is { IsAsserted: true, Agents: [_, ..] };
        if (
            !isGiven
            || by.IsElectorate
            || sentence.Mentions.Bodies().Any(body => body.IsElectorate && statement?.Actors.Contains(by) != true && !Named.Contains(by))
            || idOf(by) is not { } body
        )
            yield break;
        var key = new RuleKey(body, RuleIds.On(RuleIds.Remove, office));
        yield return new PowerRow(key) { Conditions = sentence.Has(Sign.Cause) && votes is null ? [RowCondition.Grounds([])] : [] };
        if (votes is not null)
            yield return Majority(key, votes, $"Remove {Organ.WithArticle(whom.Shown)}");
    }

    private IEnumerable<Row> Election()
    {
        if (!Votes.IsIn(_tokens))
            yield break;
        var choice = text.Choices.Find(one => one.Sentence == sentence && one.Of.IsPerson);
        var isOnOthers = choice is null && text.Choices.Exists(one => one.Sentence == sentence);
        if (isOnOthers || (choice?.Of ?? PersonMeant) is not { } whom || (choice?.By ?? ElectorsOf(whom)) is not { IsElectorate: false } by)
            yield break;
        var cue = Array.FindLast(_tokens, word => IsChoosing(word) && word.Start <= (choice?.Statement.End ?? int.MaxValue)) ?? WordOfNeed;
        var start = text.Choices.Count(one => one.Sentence == sentence) > 1 ? choice!.Statement.Start : 0;
        if (cue is not null && (idOf(by), idOf(whom)) is ({ } body, { } office) && VotesFor(cue, start) is { } votes)
            yield return Majority(new(body, RuleIds.On(RuleIds.Elect, office)), votes, $"Elect {Organ.WithArticle(whom.Shown)}");
    }

    // A figure belongs to the decision in its own part of the sentence.
    private Token? VotesFor(Token cue, int start = 0)
    {
        var isShared = WordOfRemoval is not null && Array.Exists(_tokens, IsChoosing);
        return Votes
            .All(_tokens)
            .Select(match => match["votes"][0])
            .FirstOrDefault(word =>
                word.Start >= start
                && word is { Count: not null, Article: not { Symbol: "the" } } or { Symbol: Token.Share }
                && !used.Contains(word)
                && !(isShared && AreApart(word, cue))
            );
    }

    private bool AreApart(Token one, Token other) =>
        _tokens.Any(word =>
            word.Symbol is ";" or "and" or "but"
            && word.Start > Math.Min(one.Start, other.Start)
            && word.Start < Math.Max(one.Start, other.Start)
        );

    private RuleRow Majority(RuleKey key, Token votes, string title)
    {
        used.Add(votes);
        return new(key, MeetingRuleKind.Majority) { Title = title, Readings = [.. CountReading.OfMajority(votes.Count!, key.Body)] };
    }

    private IEnumerable<Row> OwnSeat()
    {
        var listed = ListedOnBoard.ToList();
        foreach (var person in listed.Append(ElectedByBoard ?? FirstSubject).OfType<NamedBody>().Distinct())
        {
            if (person != text.Board && SeatOf(person, listed.Contains(person)) is { } seat && idOf(person) is { } office)
                yield return new OwnSeatRow(office, seat);
        }
    }

    private HolderSeat? SeatOf(NamedBody person, bool isListed) =>
        !isListed && NamesAnotherBody ? null
        : NoSeat.IsIn(_tokens) ? HolderSeat.None
        : isListed ? HolderSeat.Any
        : ElectedSeat.IsIn(_tokens) ? HolderSeat.Elected
        : AppointsAllOthers(person) || (person == ElectedByBoard ? Seat : Sitting).IsIn(_tokens) ? HolderSeat.Any
        : null;

    // "The Board consists of the Chair and six others", "has nine directors, including the Chair".
    private IEnumerable<NamedBody> ListedOnBoard =>
        sentence
            .Statements.Where(one =>
                one is { Act: VerbMeaning.Consist or VerbMeaning.Has or VerbMeaning.Is, IsDenied: false }
                && one.Subjects.Bodies().Contains(text.Board)
            )
            .SelectMany(one => one.Objects.Concat(one.After("including")))
            .Bodies()
            .Where(body => body.IsPerson);

    private NamedBody? ElectedByBoard => text.Choices.Find(one => one.Sentence == sentence && one.Of.IsPerson && one.By == text.Board)?.Of;

    private NamedBody? FirstSubject => sentence.Statements.SelectMany(one => one.Subjects).Bodies().FirstOrDefault(body => body.IsPerson);

    private bool NamesAnotherBody => Named.Any(body => !body.IsPerson && body != text.Board);

    // Somebody who appoints "the other directors", and shares that with nobody, is a director too.
    private bool AppointsAllOthers(NamedBody person) =>
        text.Choices.FindAll(choice => choice.Of == text.Board) is var choices
        && choices.TrueForAll(choice => choice.By == person)
        && choices.Exists(choice => choice.Sentence == sentence && choice.Patient is { IsRest: true, IsDefinite: true });
}
