namespace Apparat.Sentences;

/// <summary>The statements of a text, once each mention has its body and the governing one is known.</summary>
internal sealed class ResolvedText
{
    private readonly BodyRegister _register;

    /// <param name="sentences">Those that may bear on a link.</param>
    /// <param name="board">The name of the governing body, if it is known already.</param>
    public ResolvedText(List<LinkSentence> sentences, string? board)
    {
        (Sentences, _register) = (sentences, new(sentences));
        Statements = [.. sentences.SelectMany(sentence => sentence.Statements)];
        var aliases = new AliasFinder(_register, Statements);
        aliases.MergeDefinedNames(sentences);
        aliases.MergeShortForms();
        aliases.MergePeople();
        _register.FindMembers();
        aliases.MergeSoleMember();
        aliases.MergeHolders(sentences);
        BackReferences.Resolve(Statements);
        MarkBodiesOfChosenPeople();
        MarkElectorates();

        var found = (board is null ? null : Find(board)) ?? new GoverningBodyFinder(_register, Statements).Find();
        found = found == Members ? null : found;
        (HasBoard, Board) = (found is not null, found ?? new(BodyRegister.NameOf("Board")!, 0));
        Board.IsElectorate = false;

        aliases.MergeSitters(Board);
        sentences.ForEach(new ReferenceResolver(Board, Members).Resolve);
        Choices = [.. Statements.SelectMany(Choice.In)];
    }

    public List<LinkSentence> Sentences { get; }

    public List<VerbClause> Statements { get; }

    public List<Choice> Choices { get; }

    /// <summary>The governing body. If the text names none, no mention has it by name.</summary>
    public NamedBody Board { get; }

    public bool HasBoard { get; }

    /// <summary>Whether somebody governs, or chooses somebody.</summary>
    public bool HasRules =>
        (
            HasBoard
            && Board.Head is "board" or "committee" or "council"
            && Statements.Exists(statement => statement.Verb is "elect" or "appoint" or "vote")
        )
        || Statements.Exists(statement =>
            statement.Act is VerbMeaning.Govern or VerbMeaning.Choose or VerbMeaning.Nominate
            && statement.Actors.Any()
            && (Board.IsSomebody && HasBoard || statement.Verb is "elect" or "appoint" or "nominate")
        );

    public NamedBody Members => _register.Members;

    public List<NamedBody> Bodies => _register.Bodies;

    /// <summary>The assembly that fills seats of the governing body, if delegates sit there and not all members.</summary>
    public NamedBody? Conference =>
        Choices
            .Where(choice => choice.Of == Board)
            .Select(choice => choice.By)
            .FirstOrDefault(body =>
                body != Board && body is { IsElectorate: false, IsMany: false } && body.Head.Is(WordClass.Assembly) && HasDelegates(body)
            );

    public NamedBody? Find(string name) => _register.Find(BodyRegister.NameOf(name));

    /// <summary>Gives the three roles to bodies of this text. A likely name stays wherever it fits.</summary>
    /// <param name="likely">The learned reader's names.</param>
    /// <param name="isAllRead">Whether nearly every bearing sentence was understood. If not, a role is moved only from a congress.</param>
    public RoleNames AssignRoles(LearnedReading likely, bool isAllRead)
    {
        var names = likely.Names;
        // In any text, that reader may take a congress for the body that it elects.
        var isCongress = BodyRegister.NameOf(names.Board)?.Head.Is(WordClass.Assembly) == true;
        if (!HasBoard || !(isAllRead || isCongress))
            return names;
        var isUnlinked = !Choices.Exists(choice => choice.Of == Board || choice.By == Board);
        var fits =
            Find(names.Board) == Board || (likely.IsSureOfNames && !isCongress && isUnlinked && Find(names.Board) is { IsChosen: true });
        var board = fits ? names.Board : Board.Shown;
        return isAllRead ? new(board, NameOfMembers(names.Members), NameOfChair(names.Chair)) : names with { Board = board };
    }

    /// <summary>Whether some people can be the members under another name, as the maintainers of a project are.</summary>
    public bool AreCalledMembers(NamedBody body) =>
        body != Board
        && body.IsMany
        && !body.Head.Is(WordClass.Office | WordClass.Delegate | WordClass.Sitter | WordClass.Body)
        && body.IsChosen
        && !Choices.Exists(choice => choice.By.IsElectorate);

    /// <summary>Who is who by these sentences alone.</summary>
    public RoleNames OwnRoles => new(Board.Shown, Members.Shown, "Chair");

    public bool Has(Sign sign) => Sentences.Exists(sentence => sentence.Has(sign));

    /// <summary>One thought may run over two sentences of a section.</summary>
    public IEnumerable<LinkSentence> WithNext(LinkSentence sentence) => Beside(sentence, 1) is { } next ? [sentence, next] : [sentence];

    /// <inheritdoc cref="WithNext"/>
    public LinkSentence? Before(LinkSentence sentence) => Beside(sentence, -1);

    private LinkSentence? Beside(LinkSentence sentence, int step) =>
        Sentences.ElementAtOrDefault(sentence.Place + step) is { } other && other.Heading == sentence.Heading ? other : null;

    private string NameOfMembers(string likely)
    {
        var voters = Choices
            .Where(choice => choice.By.IsElectorate)
            .OrderBy(choice => choice.By != Members)
            .ThenByDescending(choice => choice.Patient.Share?.Seats)
            .Select(choice => choice.By)
            .FirstOrDefault(Members);
        var fits = Find(likely) is { IsElectorate: false, IsSomebody: true } other
            ? AreCalledMembers(other)
            : voters == Members || Find(likely) == voters;
        return fits ? likely : voters.Shown;
    }

    private string NameOfChair(string likely) =>
        Find(likely) switch
        {
            { IsElectorate: false, IsMany: false } chair => chair.Shown,
            // An office has one holder.
            { IsMany: true } => Bodies.Find(body => body is { IsOnePerson: true, IsChosen: true })?.Shown ?? "Chair",
            _ => likely,
        };

    private bool HasDelegates(NamedBody assembly) =>
        assembly.Names.Any(name => name.Words.Any(word => word.Is(WordClass.Delegate)))
        || Statements.Exists(statement =>
            statement is { Act: VerbMeaning.Consist, IsAsserted: true }
            && statement.Subjects.Bodies().Contains(assembly)
            && statement.Objects is [_, ..]
            && statement.Objects.TrueForAll(part => part.Body?.Head.Is(WordClass.Delegate | WordClass.Office) == true)
        );

    private static bool AdmitsOwnNewcomers(VerbClause choice) =>
        choice is { Agents: [var agent], Patients: [var patient] } && agent.Body == patient.Body && patient.Has("new");

    // A chapter or a guild is mostly all its members. But if people whom others choose make it up, it is chosen too.
    private void MarkBodiesOfChosenPeople()
    {
        foreach (
            var statement in Statements.Where(one =>
                one is { Act: VerbMeaning.Form or VerbMeaning.Consist, IsAsserted: true, Verb: not "include" }
            )
        )
        {
            var (wholes, parts) =
                statement.Act == VerbMeaning.Form ? (statement.Objects, statement.Subjects) : (statement.Subjects, statement.Objects);
            if (wholes is [{ Body: { Acts: true } whole }] && whole.Head.Is(WordClass.Organisation) && parts is [_, ..])
                whole.IsChosen |= parts.TrueForAll(part => part.Body is { IsChosen: true } people && !_register.AreOpposed(people, whole));
        }
    }

    private void MarkElectorates()
    {
        var voters = Statements.Where(statement => statement.Verb == "elect").SelectMany(statement => statement.Actors).ToHashSet();
        var governing = Statements
            .Where(statement => statement.Act == VerbMeaning.Govern)
            .SelectMany(statement => statement.Actors)
            .ToHashSet();
        var selfRenewing = Statements.Where(statement => statement.ChoosesOwnSuccessors).SelectMany(one => one.Actors).ToHashSet();
        var choices = Statements.FindAll(statement => statement.Act == VerbMeaning.Choose);
        var selfAdmitting = choices.Where(AdmitsOwnNewcomers).SelectMany(one => one.Actors).Where(voters.Contains).ToHashSet();
        selfAdmitting.ExceptWith(choices.Where(one => !AdmitsOwnNewcomers(one)).SelectMany(one => one.Patients).Bodies());
        foreach (var body in Bodies)
        {
            var isMeeting =
                body.Head.Is(WordClass.Meeting)
                || (body is { Head: "assembly" } && !body.IsChosen && body.Name.Modifiers.Any(word => word is "general" or "member"));
            var isWhole =
                body.Head.Is(WordClass.Organisation)
                && (body.IsMany || (voters.Contains(body) && body.Name.Modifiers is [] && !body.Head.Is(WordClass.Outsider)));
            var arePeople = body.Head.Is(WordClass.People) && (body.IsMany || body.Head.Is(WordClass.Crowd));
            if (isMeeting || body.Head is "we" or "us")
                _register.Merge(body, Members);
            else
                body.IsElectorate = (isWhole || arePeople) && !IsChosen(body) && !governing.Contains(body);
        }

        _register.Refresh();

        // People who vote on their own newcomers are ordinary voters. Those who name their own successors hold seats.
        bool IsChosen(NamedBody body) => selfRenewing.Contains(body) || (body.IsChosen && !selfAdmitting.Contains(body));
    }
}
