using Apparat.ByLaws.Bodies;
using Apparat.ByLaws.Questions.Text;
using Apparat.English;
using Apparat.Importing;
using Term = Apparat.ByLaws.Questions.Text.Term;

namespace Apparat.Reviewing.Page;

/// <summary>
/// Joins two sentences that each look harmless: "The Board consists of the officers and the section leaders", and "The President appoints
/// the section leaders". It only finds that there is something to ask.
/// </summary>
internal sealed class IndirectBoardAppointmentFinder
{
    /// <summary>How many words from its verb a subject or an object may stand.</summary>
    private const int Reach = 10;

    /// <summary>Fewer single offices than this are hardly a majority of any board.</summary>
    private const int FewestOffices = 3;

    private static readonly HashSet<string> Appointing = WordScanner.Set("appoint appointed coopt coopted");
    private static readonly HashSet<string> Choosing = WordScanner.Set("select selected choose chosen named");
    private static readonly HashSet<string> Listing = WordScanner.Set(
        "consist consisting composed comprise comprised comprising include made"
    );

    // Plurals that do not tell one group of people from another.
    private static readonly HashSet<string> Anybody = WordScanner.Set(
        "member person people committee director trustee bylaw rule term duty vote meeting"
    );

    private readonly TermReader _reader;
    private readonly List<(ImportedSentence Sentence, Token[] Words)> _sentences;
    private readonly HashSet<string> _sittingGroups;
    private readonly HashSet<string> _sittingOffices;

    public IndirectBoardAppointmentFinder(TermReader reader, IEnumerable<ImportedSentence> sentences)
    {
        _reader = reader;
        _sentences = [.. sentences.Where(sentence => !sentence.Clause.IsNote).Select(sentence => (sentence, sentence.WithLeadIn.Tokens))];
        var lists = _sentences.ConvertAll(one => WhoSits(one.Words));
        _sittingGroups = [.. lists.SelectMany(GroupsIn)];
        _sittingOffices = [.. lists.SelectMany(OfficesIn)];
        // A board that is listed office by office consists of its officers.
        if (_sittingOffices.Count >= FewestOffices || _sittingGroups.Contains("officer"))
            _sittingGroups.UnionWith(["officer", "position"]);
    }

    /// <summary>A sentence by which those who govern give people a seat; null if these are too few to matter.</summary>
    public ImportedSentence? Find()
    {
        var found = (
            from one in _sentences
            from people in AppointeesIn(one.Words)
            where GivesNewSeats(one.Words)
            select (one.Sentence, one.Words, People: people, Offices: OfficesIn(people).Where(Sits).ToList())
        ).ToList();
        var offices = found.SelectMany(one => one.Offices).Distinct(StringComparer.Ordinal).Count();
        return found.Find(one => IsListedAsAppointed(one.Words, one.People)).Sentence
            ?? found.Find(one => GroupsIn(one.People).Any(_sittingGroups.Contains) || AreDirectors(one.Words, one.People)).Sentence
            ?? found.Find(one => offices >= FewestOffices && one.Offices.Count > 0).Sentence;
    }

    private static Token[] Before(Token[] words, int at) => words[Math.Max(0, at - Reach)..at];

    private static Token[] After(Token[] words, int at) => words[(at + 1)..Math.Min(words.Length, at + 1 + Reach)];

    private static bool IsMany(Token word) => word.IsPlural && word.Period is null;

    // "The coordinators", or "the chair of each committee".
    private static IEnumerable<string> GroupsIn(Token[] words)
    {
        var isEach = words.Has("each", "every") || words.Any(word => word.Article?.Symbol is "each" or "every");
        return words
            .Where(word => (IsMany(word) || (isEach && BodyNouns.Offices.Contains(word.Symbol))) && !Anybody.Contains(word.Symbol))
            .Select(word => word.Symbol == "head" ? "chair" : word.Symbol);
    }

    // Each with the word before it, so that the Social Chair is not the Events Chair.
    private static IEnumerable<string> OfficesIn(Token[] words) =>
        from one in words.Index()
        where BodyNouns.Offices.Contains(one.Item.Symbol) && !one.Item.IsPlural
        let before = words.At(one.Index - 1)
        select one.Item.Article is null && before is [>= 'a' and <= 'z', ..] and not ("and" or "of")
            ? $"{before} {one.Item.Symbol}"
            : one.Item.Symbol;

    private bool Sits(string office) => _sittingOffices.Contains(office);

    // "The Community Directors" or "the rest of the Board", unless they are only put on a committee.
    private bool AreDirectors(Token[] sentence, Token[] people)
    {
        var areTheRest =
            people.Has("other", "remaining", "rest", "remainder", "balance") && _reader.Read(people).Has(Term.Directors, Term.Board);
        var areNamedSo = people.Any(word => word is { Symbol: "director" or "trustee", IsPlural: true }) && sentence.Has("by");
        return (areTheRest || areNamedSo) && !_reader.Read(sentence).Has(Term.Committee, Term.Nominators);
    }

    // Neither a vacancy nor an office for somebody who sits already.
    private bool GivesNewSeats(Token[] words) =>
        !_reader.Read(words).Has(SeatReader.NoSeats)
        && !words.Has("agent", "employee")
        && !words
            .Index()
            .Any(one =>
                one.Item.Symbol is "from" or "among"
                && _reader.Read(After(words, one.Index)).Within(0, 2).Has(Term.Board, Term.Directors, "its", "their")
            );

    // "The Board consists of the elected officers and the appointed members."
    private bool IsListedAsAppointed(Token[] sentence, Token[] people) => people.Intersect(WhoSits(sentence)).Any(IsMany);

    // The words for those who sit on the board; none if the sentence does not say who does.
    private Token[] WhoSits(Token[] words)
    {
        if (words.Has("quorum"))
            return [];
        foreach (var (at, word) in words.Index())
        {
            if (Listing.Contains(word.Symbol) && (word.Symbol != "made" || words.At(at + 1) == "up"))
                return IsTheBoard(Before(words, at)) ? words[(at + 1)..] : [];
            if (IsJoiningTheBoard(word, After(words, at)))
                return Before(words, at);
        }
        return [];
    }

    private bool IsTheBoard(Token[] subject) =>
        _reader.Read(subject) is var terms
        && terms.Has(Term.Board, Term.Directors)
        && !terms.Has(Term.Committee, Term.Nominators)
        && !subject.Has("power", "duty", "responsibility", "meeting");

    // "... constitute the Board", "... sit on the Board", "... are voting members of the Board".
    private bool IsJoiningTheBoard(Token verb, Token[] rest) =>
        verb.Symbol switch
        {
            "constitute" or "form" => _reader.Read(rest) is [{ Word: Term.Board }, ..],
            "sit" or "serve" or "seat" or "vote" => _reader.Read(rest) is [{ Word: "on" }, { Word: Term.Board }, ..],
            "be" or "as" or "become" => rest.Take(3).Any(word => word.Symbol == "member")
                && _reader.Read(rest).Within(0, 2).Has(Term.Directors, Term.Director),
            _ => false,
        };

    // For each appointment that is not the members' or an outsider's, the words for those who are appointed.
    private IEnumerable<Token[]> AppointeesIn(Token[] words)
    {
        foreach (var (at, verb) in words.Index().Where(one => Appointing.Contains(one.Item.Symbol) || Choosing.Contains(one.Item.Symbol)))
        {
            var isPassive = verb.Symbol is [.., 'e', 'd'] or "chosen";
            var actor = FirstRoleIn(isPassive ? Agent(words, at) : words[..at]);
            // Places, dates and banks are chosen too, so such a sentence must say who does it.
            if (
                actor is AnswerRoles.Board or AnswerRoles.Chair or AnswerRoles.Officer
                || (actor is null && Appointing.Contains(verb.Symbol))
            )
                yield return isPassive ? Patient(words, at) : Object(words, at);
        }
    }

    private string? FirstRoleIn(Token[] words) => _reader.Read(words).Select(term => term.Role).FirstOrDefault(role => role is not null);

    private static Token[] Agent(Token[] words, int verb) =>
        [.. After(words, verb).TakeWhile(word => word.Symbol != ";").SkipWhile(word => word.Symbol is not ("by" or "at"))];

    // "Five trustees, appointed by the Chair", or "the appointed trustees".
    private static Token[] Patient(Token[] words, int verb)
    {
        var isAdjective = words.At(verb - 1) != "be" && !After(words, verb).Take(3).Any(word => word.Symbol == "by");
        if (isAdjective)
            return [.. After(words, verb).Take(2)];
        var start = Array.FindLastIndex(words, verb, word => word.Symbol is ";" or ":" or "elected");
        return words[Math.Max(start + 1, verb - (2 * Reach))..verb];
    }

    private static Token[] Object(Token[] words, int verb) =>
        [
            .. After(words, verb)
                .TakeWhile(word => word.Symbol is not (";" or "to" or "from" or "who" or "for" or "shall" or "with" or "as")),
        ];
}
