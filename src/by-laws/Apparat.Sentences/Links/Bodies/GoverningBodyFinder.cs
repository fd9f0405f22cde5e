namespace Apparat.Sentences;

/// <summary>Finds the body at which the chain begins.</summary>
internal sealed class GoverningBodyFinder(BodyRegister register, List<VerbClause> statements)
{
    /// <summary>How well a name suits a governing body.</summary>
    private enum Rank
    {
        None,
        Lesser,
        Group,
        Named,
        Main,
        Board,
    }

    /// <summary>The one that is said to govern, or else the likeliest by its name; null if there is none.</summary>
    public NamedBody? Find()
    {
        var stated = statements.FindAll(statement =>
            statement is { Act: VerbMeaning.Govern, IsAsserted: true } && !RunsElections(statement)
        );
        var governing = stated.SelectMany(statement => statement.Actors).Where(MayGovern).ToList();
        var likeliest = register
            .Bodies.Where(body => MayGovern(body) && (body.IsChosen || RankOf(body) > Rank.None))
            .OrderBy(OnlySendsSome)
            .ThenByDescending(RankOf)
            .ThenByDescending(body => body.IsChosen || RankOf(body) == Rank.Main)
            .ThenBy(ChoosesItsLike)
            .ThenBy(body => body.IsPerson)
            .ThenByDescending(IsMadeUpOfOthers)
            .FirstOrDefault();
        return governing.Find(body => RankOf(body) > Rank.None) ?? governing.Find(Outranks) ?? likeliest;

        // A manager may "run" the shop, and the board still governs.
        bool Outranks(NamedBody body) =>
            likeliest is null
            || RankOf(likeliest) < (body.IsOnePerson ? Rank.Named : Rank.Board)
            || stated.Exists(statement =>
                statement.Actors.Contains(body) && statement.Sentence.Words.Has("govern", "governed", "governing")
            );
    }

    private static bool RunsElections(VerbClause statement) =>
        statement.Patients.Exists(what => what.Has("election", "ballot", "vote", "meeting", "count"))
        || statement.Has(Sign.Standing) && statement.Patients is [];

    private static bool MayGovern(NamedBody body) => !body.IsElectorate && !body.Head.Is(WordClass.Meeting);

    private static Rank RankOf(NamedBody body) =>
        body switch
        {
            { IsLesser: true } when body.Head.Is(WordClass.Body) => Rank.Lesser,
            { Head: "board" } => Rank.Board,
            { Head: "director" or "trustee", IsMany: true, Name.Modifiers: [] } => Rank.Main,
            _ when body.Head.Is(WordClass.Board) => body.Name.Modifiers.All(word => word.Is(WordClass.Main)) ? Rank.Main : Rank.Named,
            _ when body.Head.Is(WordClass.Body) || (body.IsMany && (body.Head.Is(WordClass.Sitter) || body.Head is "elder" or "officer")) =>
                Rank.Group,
            _ => Rank.None,
        };

    // If all that the rules say of a parliament is that it elects some of a council, they are the rules of that council.
    private bool OnlySendsSome(NamedBody body) =>
        body is { Head: "parliament", IsChosen: false }
        && statements
            .Where(statement => statement.Subjects.Concat(statement.Objects).Concat(statement.Agents).Any(one => one.Body == body))
            .All(statement => statement.Act == VerbMeaning.Choose && statement.Patients.Exists(who => who.Share is not null));

    private bool IsMadeUpOfOthers(NamedBody body) =>
        statements.Exists(statement => statement.Act == VerbMeaning.Form && statement.Objects.Bodies().Contains(body));

    // Of a council and the committee that it elects, the committee runs things.
    private bool ChoosesItsLike(NamedBody body) =>
        body.Acts
        && statements.Exists(statement =>
            statement.Act == VerbMeaning.Choose
            && statement.Actors.Contains(body)
            && statement.Patients.Exists(patient => patient.Body is { } other && RankOf(other) == RankOf(body))
        );
}
