namespace Apparat.Sentences;

/// <summary>Merges the names that mean one body: short forms, initials, and the people who make it up.</summary>
internal sealed class AliasFinder(BodyRegister register, List<VerbClause> statements)
{
    private static readonly TokenPattern ShortName = LinkLexicon.Pattern("short name", "< [the] name=* >");

    /// <summary>"The Council" after "the Parish Council", "the Executive" for "the Executive Committee", "the NEC".</summary>
    public void MergeShortForms()
    {
        var bodies = register.Bodies.FindAll(body => body.IsSomebody);
        var byWord = bodies
            .SelectMany(body => body.Name.Words.Append(body.Name.Initials).Distinct(), Tuple.Create)
            .ToLookup(one => one.Item2, one => one.Item1);
        var governing = statements
            .Where(statement => statement.Act == VerbMeaning.Govern)
            .SelectMany(statement => statement.Actors)
            .ToHashSet();
        foreach (var body in register.Bodies)
        {
            var meant = byWord[body.Head]
                .Where(other => other != body && IsShortFor(body, other, governing.Contains(body)) && !register.AreOpposed(body, other))
                .OrderByDescending(governing.Contains)
                .ThenBy(other => other.IsLesser)
                .ThenByDescending(other => other.Names.Count)
                .FirstOrDefault();
            if (meant is not null)
                register.Merge(body, meant);
        }

        register.Refresh();
    }

    /// <summary>A short name in brackets: "the convention committee (concom)".</summary>
    public void MergeDefinedNames(List<LinkSentence> sentences)
    {
        foreach (var sentence in sentences)
        {
            foreach (var brackets in ShortName.All(sentence.Words))
            {
                var full = sentence.Mentions.LastOrDefault(mention => mention.Start < brackets.Words[0].Start);
                if (
                    full is { Body: { } body, IsPost: true }
                    && register.Find(BodyRegister.NameOf(string.Join(' ', brackets["name"].Select(word => word.Text)))) is { } alias
                    && !alias.Head.Is(WordClass.Somebody | WordClass.Organisation)
                )
                    register.Merge(alias, body);
            }
        }

        register.Refresh();
    }

    /// <summary>Where there is a sole member, "the Member" is no electorate.</summary>
    public void MergeSoleMember()
    {
        if (register.Bodies.Find(body => body is { Head: "sole-member", IsMany: false }) is not { } sole)
            return;
        var isStated = statements.Exists(statement =>
            statement is { Act: VerbMeaning.Is, IsAsserted: true } && statement.Mentions.Bodies().Contains(sole)
        );
        var members = statements.SelectMany(statement => statement.Agents).Where(agent => agent.Body == register.Members);
        foreach (var mention in members.Where(one => isStated || one is { IsDefinite: true, IsPlural: false }))
            (mention.Body, sole.Acts) = (sole, true);
    }

    /// <summary>A name of its own beside a role: "our parent, Meridian Group, …", "the sole member is Northstar Health".</summary>
    public void MergeHolders(List<LinkSentence> sentences)
    {
        var equated = statements
            .Where(one => one is { Act: VerbMeaning.Is, IsDenied: false, Subjects: [_], Objects: [_] })
            .Select(one => (one.Subjects[0].Body, one.Objects[0].Body));
        foreach (var (one, other) in equated.Concat(sentences.SelectMany(sentence => SideBySide(sentence.Phrases))))
        {
            var (holder, role) = one is { IsProperName: true } || other?.Head == "sole-member" ? (one, other) : (other, one);
            if (holder is not { IsElectorate: false } || role is not { IsMany: false, IsElectorate: false })
                continue;
            if (role.Head != "sole-member" && !holder.IsProperName)
                continue;
            if (role.Head.Is(WordClass.Office) && (role.Acts || role.IsChosen))
                register.Merge(holder, role);
            else if (role.Head.Is(WordClass.Outsider))
                register.Merge(role, holder);
        }

        register.Refresh();
    }

    private static IEnumerable<(NamedBody?, NamedBody?)> SideBySide(List<SentencePart> phrases) =>
        phrases
            is [
                { Kind: SentencePartKind.Noun } first,
                { Kind: SentencePartKind.Comma },
                { Kind: SentencePartKind.Noun } second,
                { Kind: SentencePartKind.Comma },
                { IsFinite: true },
                ..,
            ]
            ? [(first.Mention.Body, second.Mention.Body)]
            : [];

    /// <summary>The wardens are the Council of Wardens, and the delegates are the Congress.</summary>
    public void MergePeople()
    {
        var groups = register
            .Bodies.Where(body => body.Head.Is(WordClass.Body))
            .OrderBy(body => !body.Head.Is(WordClass.Board))
            .ThenByDescending(body => body.Names.Count)
            .ToList();
        foreach (
            var people in register.Bodies.Where(body => !body.Head.Is(WordClass.Body) && (body.IsMany || body.Head.Is(WordClass.Delegate)))
        )
        {
            if (BodyOf(people, groups) is { } body)
                register.Merge(people, body);
        }

        register.Refresh();
    }

    /// <summary>"Directors" are the governing body, and so are "independent directors" who do nothing by themselves.</summary>
    public void MergeSitters(NamedBody board)
    {
        var own = board.Names.Select(name => name.Sitters ?? name.Head).Where(noun => noun.Is(WordClass.Sitter)).ToList();
        foreach (var body in register.Bodies.Where(body => body != board && !body.IsLesser))
        {
            var areSitters = body.IsMany && body.Head.Is(WordClass.Sitter) && (own.Contains(body.Head) || own is []);
            var isApart = body.Name.Modifiers is []
                ? body.Acts && body.Head != "director" && !own.Contains(body.Head) && IsChosenByOthers(board)
                : body.Acts;
            var isItsBoard = body is { Head: "board", Name.Modifiers: [] } && board.Head.Is(WordClass.Sitter);

            // Beside a committee, "the governing body" is rather that of a sport.
            var areItsPeople = body is { Head: "body", Name.Modifiers: ["governing"], IsChosen: false } && board.Head.Is(WordClass.Sitter);
            if ((areSitters && !isApart) || isItsBoard || areItsPeople)
                register.Merge(body, board);
        }

        register.Refresh();
    }

    // The trustees are a body of their own if both they and the board have choosers.
    private bool IsChosenByOthers(NamedBody board) =>
        statements.Exists(statement =>
            statement.Act == VerbMeaning.Choose
            && statement.Patients.Exists(patient => patient.Body == board || patient.Sense == Sense.Pronoun)
        );

    private bool IsShortFor(NamedBody body, NamedBody other, bool governs)
    {
        var (name, full) = (body.Name, other.Name);
        if (name.Modifiers is [] && name.Head == full.Initials)
            return name.Head.Length > 1;
        if (!name.Words.All(full.Words.Contains) || name.Modifiers.Length >= full.Modifiers.Length)
            return false;
        if (name.Head != full.Head)
            return full.Head.Is(WordClass.Board | WordClass.Group) && name.Head.Is(WordClass.Main);

        // A later name is another body, unless it only adds such a word as "executive".
        var added = full.Modifiers.Except(name.Modifiers).ToList();
        var isMain = added.TrueForAll(word =>
            word.Is(WordClass.Main) || word == full.Sitters || (word.Is(WordClass.Organisation) && !other.IsMany)
        );
        var isIntroduced =
            other.Sentence <= body.Sentence
            && !(governs && (body.IsChosen || other.IsLesser))
            && !(body.IsChosen && other.IsChosen)
            && !added.Exists(word => word is "vice" or "deputy");
        var isOtherNumber = body.IsMany != other.IsMany && (body.IsChosen || body.Acts) && !body.Head.Is(WordClass.Delegate);
        var areTwoOffices = name.Head.Is(WordClass.Office) && body.IsChosen && other.IsChosen;
        return !isOtherNumber && (isIntroduced || (isMain && !name.Head.Is(WordClass.Sitter) && !areTwoOffices));
    }

    // "The Council of Wardens", or "the Wardens' Council" where nobody is said to choose it.
    private bool IsNamedAfter(NamedBody people, NamedBody group)
    {
        var mayBeTheirs =
            !group.IsChosen && !people.Head.Is(WordClass.People | WordClass.Organisation) && !register.AreOpposed(people, group);
        return group.Names.Any(name => name.Sitters == people.Head || (mayBeTheirs && name.Modifiers is [var only] && only == people.Head));
    }

    // "The College has 120 electors", and somebody chooses a number of them.
    private bool CountsItsSeatsAs(NamedBody people, NamedBody group) =>
        !people.Head.Is(WordClass.Somebody & ~WordClass.Outsider)
        && statements.Exists(one =>
            one is { Act: VerbMeaning.Has or VerbMeaning.Consist, Subjects: [var whole], Objects: [{ Share.Seats: > 1 } seats] }
            && whole.Body == group
            && seats.Body == people
        )
        && statements.Exists(one =>
            one.Act == VerbMeaning.Choose && one.Patients.Exists(some => some.Body == people && some.Share is not null)
        );

    private NamedBody? BodyOf(NamedBody people, List<NamedBody> groups)
    {
        var areApart = people.IsLesser || (people.Name.Modifiers is not [] && people.Acts);
        // "A committee of three directors" is drawn from the board, and does not make all directors its own.
        var areOfBoard = people.Head is "director" or "trustee" && groups.Exists(group => group.Head == "board");
        var own = areOfBoard ? groups.FindAll(group => group.Head != "committee") : groups;
        var stated = areApart ? null : own.Find(group => IsNamedAfter(people, group) || CountsItsSeatsAs(people, group));
        if (stated is not null || !people.Head.Is(WordClass.Delegate | WordClass.Sitter))
            return stated;

        // A councillor sits on a council, and a senator in a senate.
        if (people.Head.Is(WordClass.Sitter))
            return groups.Find(group =>
                people.Head.StartsWith(group.Head[..^1], StringComparison.Ordinal)
                && people.Name.Modifiers.All(group.Name.Modifiers.Contains)
            );
        return groups.Find(group => people.Name.Modifiers.Contains(group.Head) && !register.AreOpposed(people, group))
            ?? groups.Find(group =>
                group.Head.Is(WordClass.Assembly)
                && people.Head is "delegate" or "deputy"
                && !group.IsChosen
                && !group.IsMany
                && !register.AreOpposed(people, group)
            );
    }
}
