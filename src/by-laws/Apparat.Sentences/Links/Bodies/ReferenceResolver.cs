namespace Apparat.Sentences;

/// <summary>Says whom the mentions without a name mean: "it", "the other four", "their successors". It reads the statements in order.</summary>
internal sealed class ReferenceResolver(NamedBody board, NamedBody members)
{
    /// <summary>How many earlier mentions a word can point back to.</summary>
    public const int Memory = 12;

    // The latest first, and of one statement the subject first.
    private readonly List<NamedBody> _recent = [];
    private readonly HashSet<NamedBody> _chosen = [];

    // The body whose seats the text is counting, and the last removal.
    private NamedBody? _counted;
    private VerbClause? _removal;

    public void Resolve(LinkSentence sentence)
    {
        Remember([.. sentence.Mentions.Except(sentence.Statements.SelectMany(one => one.Mentions))]);
        sentence.Statements.ForEach(Resolve);
    }

    private void Resolve(VerbClause statement)
    {
        foreach (var agent in statement.Agents.Where(agent => agent.Body is null))
            agent.Body = AgentMeant(agent, statement);
        // "Eleven life members choose their own successors" is not about the ordinary members.
        if (statement is { ChoosesOwnSuccessors: true, Agents: [{ Share.Seats: > 1, IsDefinite: false } some] } && some.Body == members)
            some.Body = null;
        if (GivesSeats(statement))
            statement.Act = VerbMeaning.Choose;
        foreach (
            var patient in statement.Patients.Where(who => who.Body is null || IsSomeMembers(who, statement) || IsItsPeople(who, statement))
        )
            patient.Body = PatientMeant(patient, statement);
        foreach (var patient in statement.Patients.Where(who => IsSomeOfGroup(who, statement)))
            patient.Body = WholeOf(patient, statement);

        if (statement.Act == VerbMeaning.Choose)
            _chosen.UnionWith(statement.Patients.Where(patient => patient.Share is null).Bodies());
        if (statement.Act is VerbMeaning.Remove or VerbMeaning.Replace)
            _removal = statement;
        Remember([.. statement.Mentions]);
        if (ListsSeats(statement) && statement.Subjects is [{ Body: { IsElectorate: false, IsOnePerson: false } whole }] && HasSeats(whole))
            _counted = whole;
    }

    private static bool ListsSeats(VerbClause statement) =>
        statement.Act is VerbMeaning.Has or VerbMeaning.Consist or VerbMeaning.Is
        && statement.Objects.Exists(one => one.Share is not null || statement.Act == VerbMeaning.Consist);

    // "The wizards get the last seat."
    private bool GivesSeats(VerbClause statement) =>
        statement
            is { Verb: "get" or "have" or "hold" or "nominate" or "supply" or "provide", Patients: [{ IsCount: true, SaysMembers: false }] }
        && _counted is not null
        && statement.Actors.Any(actor =>
            actor != _counted && actor != board && !(statement.Verb == "have" && (actor.Head.Is(WordClass.Body) || actor.IsChamber))
        );

    // "Its judges are named by the Duke."
    private static bool IsItsPeople(Mention patient, VerbClause statement) =>
        statement is { Act: VerbMeaning.Choose, IsPassive: true }
        && patient is { Body: { Names: [_], IsMany: true, IsElectorate: false } own }
        && own.Head != "officer"
        && patient.Has("its");

    // "The City appoints three members" fills seats, and admits nobody.
    private bool IsSomeMembers(Mention patient, VerbClause statement) =>
        statement.Act == VerbMeaning.Choose && patient.Body == members && (patient.Share is not null || patient.Has("a", "an"));

    // "The Panel consists of five Fellows appointed by the Chair" fills the Panel, and makes nobody a Fellow.
    // Where the group itself has a power, the sentence may be the only one on who chooses it.
    private static bool IsSomeOfGroup(Mention patient, VerbClause statement) =>
        statement is { Act: VerbMeaning.Choose, IsPassive: true, Subjects: [_] }
        && patient is { Share.Seats: > 1, IsDefinite: false, Body.Acts: false }
        && WholeOf(patient, statement) is { Acts: true, IsElectorate: false } whole
        && !whole.Head.Is(WordClass.Organisation)
        && statement.Sentence.Statements.Exists(other => other is { Act: VerbMeaning.Consist, Objects: [var only] } && only == patient);

    private bool HasSeats(NamedBody body) =>
        body == board || (!body.IsElectorate && (body.Acts || body.IsChosen || body.Head.Is(WordClass.Board)));

    private void Remember(List<Mention> mentions)
    {
        _recent.InsertRange(0, mentions.Select(mention => mention.Body).OfType<NamedBody>().Where(CanBeMeant));
        if (_recent.Count > Memory)
            _recent.RemoveRange(Memory, _recent.Count - Memory);
        _counted = mentions.Find(CountsSeats)?.Body ?? _counted;
    }

    private bool CanBeMeant(NamedBody body) =>
        body.IsSomebody || body.Head.Is(WordClass.Outsider) || body.IsProperName || body.Name.IsDefinite;

    // "A council of nine", "the five trustees".
    private bool CountsSeats(Mention mention) =>
        mention.Body is { } body
        && HasSeats(body)
        && (mention.Size is not null || (mention.Share is { Seats: > 1 } && (body == board || mention.Has("the"))));

    private NamedBody? AgentMeant(Mention agent, VerbClause statement) =>
        agent.Sense switch
        {
            Sense.Pronoun => AgentOfPronoun(agent, statement),
            Sense.Self => statement.Patients.FirstOrDefault()?.Body,
            Sense.Anybody when statement.IsPower => members,
            Sense.Seats when agent.Has("people") && agent.Share is null => members,
            _ when agent.IsIncumbent => _counted ?? board,
            _ => null,
        };

    private NamedBody? AgentOfPronoun(Mention pronoun, VerbClause statement)
    {
        // "The board is elected by its members" means those of the organisation.
        if (pronoun.SaysMembers && statement is { Verb: "elect", IsPassive: true } && statement.Patients.Bodies().Contains(board))
            return members;
        var bodies = Fitting(pronoun, statement.IsPower ? statement.Patients.Where(one => !one.IsSeats) : []);
        return bodies.Find(body => !body.IsElectorate) ?? bodies.FirstOrDefault() ?? Fitting(pronoun, []).FirstOrDefault();
    }

    private NamedBody? PatientMeant(Mention patient, VerbClause statement)
    {
        var actor = statement.Actors.FirstOrDefault();
        var removed =
            _removal?.Sentence.Place >= statement.Sentence.Place - 1 ? _removal.Patients.Find(who => who.Body is not null)?.Body : null;
        var isChoice = statement.Act == VerbMeaning.Choose;
        patient.IsOfRemoved = patient.Sense == Sense.Successor && removed is not null;
        return patient switch
        {
            { Sense: Sense.Self } => actor,
            _ when IsItsPeople(patient, statement) => _recent.Find(body => body.Head.Is(WordClass.Body)) ?? patient.Body,
            { Pronoun: not null } => PatientOfPronoun(patient, statement) ?? (patient.IsSeats ? actor : null),
            { Sense: Sense.Successor } => removed ?? PredecessorOf(patient, statement, actor),
            { Sense: Sense.Seats or Sense.Anybody } when isChoice && _removal?.Sentence == statement.Sentence => removed,
            { Sense: Sense.Seats or Sense.Name } when isChoice => WholeOf(patient, statement) ?? _counted ?? board,
            { Sense: Sense.Anybody } when isChoice && actor == board && patient.Has("you") => _recent.Find(body =>
                body.IsSomebody && body.IsMany && body != board && !body.IsElectorate
            ) ?? board,
            _ => null,
        };
    }

    // What is chosen is most likely a body that has no chooser yet, or one whose seats are being shared out.
    private NamedBody? PatientOfPronoun(Mention pronoun, VerbClause statement)
    {
        var bodies = Fitting(pronoun, statement.Agents);
        return bodies.Find(body => IsLikely(body) || IsSharedOut(body)) ?? bodies.Find(body => !body.IsElectorate);

        bool IsLikely(NamedBody body) =>
            statement.Act == VerbMeaning.Choose
                ? !(body.IsElectorate || body.IsChosen || _chosen.Contains(body))
                : !body.IsElectorate || pronoun is { Pronoun: "them", IsSeats: false };

        bool IsSharedOut(NamedBody body) => pronoun.Share is not null && body == (_counted ?? board);
    }

    private NamedBody? PredecessorOf(Mention successor, VerbClause statement, NamedBody? actor)
    {
        // "When he dies, the council elects a successor."
        var followsPerson = statement.Sentence.Statements.Exists(other =>
            other.Condition is not null && other.Subjects.Exists(who => who.Pronoun is "he" or "she")
        );
        if (statement.Act == VerbMeaning.Choose && (followsPerson || (actor is { IsPerson: false } && successor.Has("his", "her"))))
            return _recent.Find(body => body != actor && Fits("he", body));
        var leaving = statement
            .Sentence.Statements.Where(other => other.Condition is not null)
            .SelectMany(other => other.Subjects)
            .Bodies();
        if (statement.Act == VerbMeaning.Choose && leaving.FirstOrDefault(body => body.IsPerson && body != actor) is { } person)
            return person;
        if (actor is { IsElectorate: false } && !statement.IsPassive && successor.Has("its", "their", "his", "her"))
            return actor;
        return _recent.Find(body => !body.IsElectorate && (body != actor || body == board) && body.IsSomebody) ?? board;
    }

    // "The Panel is three people whom the Chair picks".
    private static NamedBody? WholeOf(Mention people, VerbClause statement) =>
        statement
            .Sentence.Statements.Find(other =>
                other.Act is VerbMeaning.Is or VerbMeaning.Consist or VerbMeaning.Has && other.Objects.Contains(people)
            )
            ?.Subjects.FirstOrDefault()
            ?.Body;

    private List<NamedBody> Fitting(Mention pronoun, IEnumerable<Mention> otherEnd)
    {
        var bodies = _recent
            .Except(otherEnd.Bodies())
            .Where(body => Fits(pronoun.Pronoun!, body))
            .OrderBy(body => !(body.IsSomebody || (IsPersonal(pronoun.Pronoun!) && (body.IsProperName || body.HasOutsideName))))
            .ToList();
        if (bodies is [var person, ..] && IsPersonal(pronoun.Pronoun!))
            person.IsCalledHeOrShe = true;
        return bodies;
    }

    private static bool IsPersonal(string pronoun) => pronoun is "he" or "she" or "him" or "her";

    private bool Fits(string pronoun, NamedBody body) =>
        pronoun switch
        {
            "it" => !body.IsMany && (!body.IsOnePerson || body == board) && !body.IsElectorate,
            "they" or "them" or "these" or "those" => body.IsMany || body.IsElectorate || body == board || body.Head.Is(WordClass.Body),
            _ => IsPersonal(pronoun) && !body.IsMany && !body.IsElectorate && !body.Head.Is(WordClass.Body | WordClass.Organisation),
        };
}
