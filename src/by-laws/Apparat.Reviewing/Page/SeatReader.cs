using Apparat.ByLaws.Questions.Text;
using Apparat.English;
using Apparat.Importing;
using Term = Apparat.ByLaws.Questions.Text.Term;

namespace Apparat.Reviewing.Page;

/// <summary>The built-in reader's draft of who fills the seats of the board. Where it cannot count a group, the review asks.</summary>
internal sealed class SeatReader(ImportedDocument document, RoleNames names, PassageIndex passages)
{
    private const int Reach = 9;

    /// <summary>From this chance on, the learned reader's word that those in office can give somebody a vote is worth a question.</summary>
    private const double Likely = 0.5;

    private static readonly string[] Verbs = Stems("appoint coopt elect select choose chosen");
    private static readonly string[] Others = Stems("other remaining rest remainder balance");
    private static readonly string[] Limits = ["atmost", "up", "may", "to"];

    private static readonly string[] NoVote = Stems("nonvoting honorary advisory");

    /// <summary>A sentence with one of these is about an empty seat, or about people without a vote.</summary>
    public static readonly string[] NoSeats = [.. NoVote, .. Stems("vacancy vacant unexpired replacement interim alternate initial")];

    private readonly TermReader _reader = new(document.Reading.Bodies, names);

    /// <summary>The groups that sentences give. Those whom the page names get the rest, if no sentence counts their seats.</summary>
    public SeatRow? Read(PageAnswer chosenBy, PageLoophole appointing)
    {
        var found = (
            from sentence in document.Sentences
            where IsOnChoosing(sentence.WithLeadIn.Tokens)
            let passage = passages.WithId(sentence.Id)
            where passage is not null
            from seats in GroupsIn(_reader.Read(sentence.WithLeadIn.Tokens))
            select (Group: seats, Source: passage)
        ).ToList();
        if (!found.Exists(one => one.Group.By.IsInsider) && SignOfMore(chosenBy, appointing) is { } sign)
            found.Add((new(InsiderOf(sign), SeatCountQualifier.Some), sign));
        // Several sentences often speak of the same seats. The one that counts most of them stands for all.
        var best = found.GroupBy(one => one.Group.By).Select(same => same.MaxBy(one => one.Group.Seats)).ToList();
        var groups = best.ConvertAll(one => one.Group);
        var named = AnswerParser.RolesIn(chosenBy.Value).Select(role => new SeatChooser(role, NameOf(role, chosenBy))).ToList();
        groups.AddRange(
            named.Where(by => !groups.Exists(group => group.By.Role == by.Role)).Select(by => new SeatGroup(by, SeatCountQualifier.Some))
        );
        var isRestTaken = groups.Exists(group => group.Amount == SeatCountQualifier.Rest);
        return groups is []
            ? null
            : new(
                BodyIds.Board,
                [.. groups.Select(group => !isRestTaken && HasTheRest(group, named) ? new(group.By, SeatCountQualifier.Rest) : group)]
            )
            {
                Sources = [.. best.OrderBy(one => !one.Group.By.IsInsider).Select(one => one.Source).Union(chosenBy.Passages).Excerpts()],
            };
    }

    /// <summary>Whom a person means by some words.</summary>
    public SeatChooser FillerOf(string words)
    {
        var role = Array.Find(AnswerRoles.Named, role => IsCalled(words, role) || IsCalled(words, names.Of(role)));
        // With a further word it is somebody else, as the Parish Committee is not the Committee.
        role ??= _reader.Read(ParsedText.Of(words).Tokens) switch
        {
            [{ Role: { } only }] => only,
            [.., { IsOffice: true }] => AnswerRoles.Officer,
            [.., { Role: AnswerRoles.Board or AnswerRoles.Committee }] => AnswerRoles.Committee,
            _ => AnswerRoles.Outside,
        };
        return new(role, AnswerRoles.Named.Contains(role, StringComparer.Ordinal) ? names.Of(role) : words);
    }

    // A sentence by which those in office may fill seats, although it does not count them.
    private Passage? SignOfMore(PageAnswer chosenBy, PageLoophole appointing)
    {
        var isKnown = AnswerParser.RolesIn(chosenBy.Value).Any(role => new SeatChooser(role, "").IsInsider);
        return !isKnown && new IndirectBoardAppointmentFinder(_reader, document.Sentences).Find() is { } appointment
            ? passages.WithId(appointment.Id)
            : appointing.Passages.FirstOrDefault(sentence => appointing.Read.Probability >= Likely && GivesVotes(sentence.Tokens));
    }

    private bool GivesVotes(Token[] words) => IsOnChoosing(words) && !_reader.Read(words).Has(NoVote);

    private static bool IsOnChoosing(Token[] words) => words.Any(word => Verbs.Contains(Stemmer.Stem(word.Symbol), StringComparer.Ordinal));

    private string NameOf(string role, PageAnswer answer) =>
        AnswerRoles.Named.Contains(role, StringComparer.Ordinal)
            ? names.Of(role)
            : answer.Named.GetValueOrDefault(role) ?? (role == AnswerRoles.Officer ? "holder of another office" : "other body");

    private static bool IsCalled(string words, string name) => words.Equals(name, StringComparison.OrdinalIgnoreCase);

    private static string[] Stems(string words) => [.. words.Split(' ').Select(Stemmer.Stem)];

    // Elections are often counted by the year, so the members' number says little of all their seats.
    private static bool HasTheRest(SeatGroup group, List<SeatChooser> named) =>
        named is [var only] && only.Role == group.By.Role
            ? group.Amount == SeatCountQualifier.Some || only.Role == AnswerRoles.Members
            : group.By.Role == AnswerRoles.Members && named is not [_];

    private SeatChooser InsiderOf(Passage sentence)
    {
        var terms = _reader.Read(sentence.Tokens);
        var isChair = ActorTargetGuess.In(terms).Any(act => act.Topic == "elect" && terms.At(act.Actor) == Term.Chair);
        return isChair ? new(AnswerRoles.Chair, names.Chair) : new(AnswerRoles.Board, names.Board);
    }

    private IEnumerable<SeatGroup> GroupsIn(Term[] terms)
    {
        if (terms.Has(NoSeats))
            yield break;
        foreach (var verb in terms.PlacesOf(term => Verbs.Contains(term.Word, StringComparer.Ordinal)))
        {
            var (actor, people) = terms[verb].IsParticiple ? Passive(terms, verb) : Active(terms, verb);
            if (actor is { Role: AnswerRoles.Members or AnswerRoles.Board or AnswerRoles.Chair } by && AreSeats(people, terms, verb))
                yield return Count(new(by.Role, names.Of(by.Role)), people);
        }
    }

    // "Five trustees appointed by the Chair".
    private static (Term? Actor, Term[] People) Passive(Term[] terms, int verb)
    {
        var after = terms.Within(verb + 1, verb + Reach).TakeWhile(term => term.Word is not (";" or "and" or "or"));
        var actor = after.SkipWhile(term => term.Word != "by").Where(term => term.Role is not null).Cast<Term?>().FirstOrDefault();
        // To co-opt is to choose one's own colleagues.
        actor ??= IsCoopting(terms[verb]) ? new(Term.Board) : null;
        var people = terms.Within(verb - Reach, verb);
        var start = Array.FindLastIndex(people, term => term.Word is ";" or ":" or "and" or "by");
        return (actor, people[(start + 1)..]);
    }

    // "The Chair shall appoint the other five trustees".
    private static (Term? Actor, Term[] People) Active(Term[] terms, int verb)
    {
        var act = ActorTargetGuess.In(terms.Within(0, verb + 1)).LastOrDefault(new ActorTargetGuess("", -1, -1));
        var before = terms.Within(verb - 4, verb);
        var isVerb = (before.Has("shall", "may", "to") && !before.Has("except", "not")) || act.Actor == verb - 1;
        var actor = act.Actor >= 0 ? terms[act.Actor] : terms.Within(verb - 1, verb).Cast<Term?>().FirstOrDefault();
        var people = terms
            .Within(verb + 1, verb + Reach + 1)
            .TakeWhile(term => term.Word is not (";" or "shall" or "from" or "as" or "among"));
        return (isVerb || act.Actor < 0 ? actor : null, [.. terms.Within(verb - 1, verb).Where(term => term.Word == "may"), .. people]);
    }

    private static bool AreSeats(Term[] people, Term[] sentence, int verb)
    {
        var isOfAnotherBody = people.Has(Term.Committee, Term.Nominators) || sentence.Within(0, verb).Has(Term.Committee, Term.Nominators);
        if (isOfAnotherBody || people.Has(Term.Office, Term.Officer, Term.Officers, Term.Deputy))
            return false;
        var isCounted = people.Has(Term.Number) || people.Has(Others);
        var listsTheBoard = sentence.Within(0, verb).Has(Term.Board, Term.Directors) && sentence.IsAbout("consist");
        var namesSeats = listsTheBoard || people.Has(Term.Board, Term.Director) || IsCoopting(sentence[verb]);
        return people.Has(Term.Directors) || (isCounted && namesSeats);
    }

    private static bool IsCoopting(Term verb) => verb.Topic == "fill";

    private static SeatGroup Count(SeatChooser by, Term[] people)
    {
        var beforeTheNoun = people.TakeWhile(term => term.Word is not (Term.Directors or Term.Board or Term.Members)).ToArray();
        var numbers = Array.FindAll(beforeTheNoun, term => term is { Word: Term.Number, Value: > 0 and <= CanonicalAnswer.MostSeats });
        if (numbers is [])
            return new(by, beforeTheNoun.Has(Others) ? SeatCountQualifier.Rest : SeatCountQualifier.Some);
        return new(
            by,
            beforeTheNoun.Has(Limits) ? SeatCountQualifier.AtMost : SeatCountQualifier.Exactly,
            numbers.Max(number => number.Value)
        );
    }
}
