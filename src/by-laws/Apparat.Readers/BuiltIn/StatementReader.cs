namespace Apparat.Readers;

/// <summary>Goes by who does what to whom in the parsed sentences. It rules out a power over the wrong people, and doubts a silence.</summary>
/// <param name="register">The bodies, with the sentences on choosing.</param>
/// <param name="naming">Their ids.</param>
/// <param name="passages">All sentences.</param>
/// <param name="isAllRead">Whether the parser has understood nearly all that bear on choosing.</param>
internal sealed class StatementReader(DocumentRegister register, RowNames naming, PassageIndex passages, bool isAllRead) : IWitness
{
    private readonly ResolvedText _text = register.Linked;

    private HashSet<string> AppealsOfOthers => field ??= IdsOf(new MembershipReader(_text, naming).AppealsOfOthers);

    private HashSet<string> Bearing => field ??= IdsOf(_text.Sentences);

    private HashSet<string> OnChair =>
        field ??= IdsOf(_text.Sentences.Where(one => naming.Chair is null || _text.Names(one, naming.Chair)));

    private HashSet<string> RemovalsOfOthers =>
        field ??= RemovalsOnly(one => one.Patients is [var whom] && IsNoMember(whom) && !one.Sentence.Words.Has("member", "membership"));

    /// <summary>The sentences in which the board only takes back an office that it gave. It removes nobody from a seat by them.</summary>
    public HashSet<string> ChecksOnOffices =>
        field ??= RemovalsOnly(one => one.Patients is [_, ..] && one.Patients.TrueForAll(IsOfficeOfBoard));

    public IEnumerable<ProposedReading> Propose(ProposedReading likeliest, RowArbiter arbiter) =>
        from statement in likeliest.Value.IsSilent ? _text.Statements : []
        where statement.IsAsserted && statement.Actors.Any() && QuestionOn(statement) == likeliest.Question
        let answer = likeliest.Question.Kind == AnswerKind.Vote ? SavedAnswer.Yes : RoleOf(statement.Actors.First())
        select likeliest.Against(new(new(answer), [passages[statement.Sentence.Index]]), ProposedReading.Even);

    public bool RulesOut(ProposedReading proposal) =>
        proposal.Question switch
        {
            BoardSize => IsStray(proposal, Bearing),
            ChairChosenBy => IsStray(proposal, OnChair),
            AppealTo => IsStray(proposal, Bearing) || proposal.RestsOn(AppealsOfOthers.Contains),
            ExpelledBy => proposal.RestsOn(RemovalsOfOthers.Contains),
            BoardRemoves => proposal.RestsOn(ChecksOnOffices.Contains),
            _ => false,
        };

    private bool IsStray(ProposedReading proposal, HashSet<string> bearing) =>
        isAllRead && proposal.IsWeak && proposal.RestsOn(id => !bearing.Contains(id));

    private HashSet<string> IdsOf(IEnumerable<LinkSentence> sentences) => [.. sentences.Select(sentence => passages[sentence.Index].Id)];

    private HashSet<string> RemovalsOnly(Func<VerbClause, bool> isOfSort) =>
        IdsOf(
            _text
                .Statements.Where(one => one.Act == VerbMeaning.Remove)
                .GroupBy(one => one.Sentence)
                .Where(all => all.All(isOfSort))
                .Select(all => all.Key)
        );

    // Members may be clubs, and go by any name that the page has for them.
    private bool IsNoMember(Mention people) =>
        people is { Sense: Sense.Name, Name.IsOneOfMany: true, Body: { IsElectorate: false, IsSomebody: false } body }
        && !body.Head.Is(WordClass.Organisation)
        && body != _text.Find(register.Names.Members);

    private bool IsOfficeOfBoard(Mention holder) =>
        holder.Body is { IsOnePerson: true } office
        && _text.Statements.Exists(one =>
            one.Act == VerbMeaning.Choose && one.Actors.Contains(_text.Board) && one.Patients.Bodies().Contains(office)
        );

    private string RoleOf(NamedBody body) =>
        body == _text.Board ? BodyIds.Board
        : body.IsElectorate ? BodyIds.Members
        : body == naming.Chair ? BodyIds.Chair
        : body.IsOnePerson ? BodyIds.Officer
        : BodyIds.Committee;

    private RuleQuestion? QuestionOn(VerbClause statement) =>
        (statement.Act, statement.Patients.Bodies().FirstOrDefault()) switch
        {
            (VerbMeaning.Admit, null or { IsElectorate: true }) => AdmittedBy,
            (VerbMeaning.Remove or VerbMeaning.Bar, { IsElectorate: true }) => ExpelledBy,
            (VerbMeaning.Remove or VerbMeaning.Replace, var whom) when whom == _text.Board && statement.IsByElectorate => MembersRemove,
            (VerbMeaning.Remove or VerbMeaning.Replace, var whom) when whom == _text.Board && statement.Actors.Contains(whom) =>
                BoardRemoves,
            _ => null,
        };
}
