namespace Apparat.Game;

/// <summary>Something that must be true of a person, or must not, for a dilemma or an entry of a script to make sense.</summary>
/// <param name="Subject">A name or a role.</param>
/// <param name="Verb">What is said of them.</param>
/// <param name="Other">The second person of a relation; null if there is none.</param>
/// <param name="Wanted">Whether it must hold.</param>
internal sealed record Precondition(string Subject, string Verb, string? Other, bool Wanted)
{
    private static readonly Dictionary<string, Func<GameProgress, int, DilemmaRoleResolver, bool>> States = new(StringComparer.Ordinal)
    {
        ["is at the top"] = (game, person, _) => game.Now.People[person].IsLeft,
        ["has the office"] = (game, person, _) => game.Now.People[person].HasOffice,
        ["has a vote"] = (game, person, _) => game.HasVote(person),
        ["has a majority"] = (game, person, _) => game.Now.MajorityIn(game.Setup.Decisive) == person,
        ["leads"] = (game, person, _) => game.Now.Leads(person, game.Setup.Decisive),
        ["is the rival"] = (_, person, roles) => roles["<rival>"] == person,
        ["has fallen"] = (game, person, _) => game.HasFallen(person),
        ["has offended"] = (game, person, _) => game.Now.People[person].Offences > 0,
        ["is exposed"] = (game, person, _) => LosingSideOffence.Expose(game.Now.People[person]),
        ["is expelled"] = (game, person, _) => game.Now.People[person].Standing == Standing.Expelled,
    };

    private static readonly Dictionary<string, Relation> Relations = new(StringComparer.Ordinal)
    {
        ["is against"] = (game, person, other, _) => game.Now.People[person].Against == other,
        ["was backed by"] = (game, person, other, _) => Does(game, other, InterventionKind.Supports, person, game.LastDeeds),
        ["supports"] = (game, person, other, deeds) => Does(game, person, InterventionKind.Supports, other, deeds),
        ["opposes"] = (game, person, other, deeds) => Does(game, person, InterventionKind.Opposes, other, deeds),
        ["has opposed"] = (game, person, other, _) =>
            Does(game, person, InterventionKind.Opposes, other, game.Rounds.SelectMany(round => round.Deeds)),
    };

    private delegate bool Relation(GameProgress game, int person, int other, IEnumerable<Intervention> deeds);

    /// <exception cref="RefusedCallException">It is no condition.</exception>
    public static Precondition Read(Node sentence, IEnumerable<string> names, bool wanted)
    {
        var people = names.Concat(DilemmaRoleResolver.All).ToList();
        var subjects = people.Where(person => sentence.Text.StartsWith(person, StringComparison.Ordinal));
        var others = people.Where(person => sentence.Text.EndsWith(person, StringComparison.Ordinal));
        var states = from subject in subjects from verb in States.Keys select new Precondition(subject, verb, null, wanted);
        var relations =
            from subject in subjects
            from other in others
            from verb in Relations.Keys
            select new Precondition(subject, verb, other, wanted);
        return states.Concat(relations).FirstOrDefault(c => sentence.Text == $"{c.Subject} {c.Verb} {c.Other}".TrimEnd())
            ?? throw RefusedCallException.At(
                sentence.Span,
                $"Write a contender or a role, and then one of these: {string.Join(", ", States.Keys.Concat(Relations.Keys.Select(verb => $"{verb} NAME")))}."
            );
    }

    /// <summary>Sides are read from the deeds given, or else from those of the last round.</summary>
    public bool Holds(GameProgress game, DilemmaRoleResolver roles, IEnumerable<Intervention>? deeds = null)
    {
        if (roles[Subject] is not { } person)
            return !Wanted;
        var isTrue = Other is null
            ? States[Verb](game, person, roles)
            : roles[Other] is { } other && Relations[Verb](game, person, other, deeds ?? game.LastDeeds);
        return isTrue == Wanted;
    }

    private static bool Does(GameProgress game, int person, InterventionKind kind, int other, IEnumerable<Intervention> deeds) =>
        deeds.Any(deed => deed.Kind == kind && deed.Person == game.Setup.Id(person) && deed.Other == game.Setup.Id(other));
}
