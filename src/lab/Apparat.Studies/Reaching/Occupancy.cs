namespace Apparat.Studies;

/// <summary>Who takes part: the named, and newcomers, who hold nothing on the first day.</summary>
internal sealed class ReachParticipants
{
    private readonly OfficeRules _rules;
    private readonly ReachQuestion _question;
    private readonly bool[] _willing;

    public ReachParticipants(OfficeRules rules, Cast cast, ReachQuestion question, int newcomers)
    {
        _rules = rules;
        _question = question;
        People = cast.People;
        Newcomers = newcomers;
        NewcomerName = cast.Cadres > 0 ? cast.CadreName : "a newcomer";
        _willing = new bool[Count];
        foreach (var p in question.Willing ?? [])
            _willing[p.Index] = true;
        IsTarget = new bool[Count];
        foreach (var p in question.Who)
        {
            var i = p.IsNone ? People.Length : p.Index;
            IsTarget[i] = _willing[i] = true;
        }
        if (question.Willing is null)
            Array.Fill(_willing, true);
        Barred = [.. Enumerable.Range(0, Count).Select(BarredTo)];
        Labels = [.. Enumerable.Range(0, Count).Select(LabelsOf)];
        var classes = new Dictionary<(bool, ulong, bool, string), int>();
        Class = new int[Count];
        for (var i = 0; i < Count; i++)
        {
            var key = (_willing[i], Barred[i], IsTarget[i], string.Join('|', Labels[i]));
            Class[i] = classes.TryGetValue(key, out var c) ? c : classes[key] = classes.Count;
        }
        First = FirstDay(cast);
        InOrder =
        [
            .. People
                .OrderBy(p => First.Held[p.Id.Index])
                .ThenBy(p => p.Joined)
                .ThenBy(p => string.Join(' ', p.Holds.Select(rules.PlaceOf).Order()), StringComparer.Ordinal)
                .ThenBy(p => p.Name, StringComparer.Ordinal)
                .Select(p => p.Id.Index),
            .. Enumerable.Range(People.Length, Newcomers),
        ];
    }

    public ImmutableArray<Person> People { get; }

    public int Newcomers { get; }

    public string NewcomerName { get; }

    public int Count => People.Length + Newcomers;

    /// <summary>True if everybody acts willingly, the unnamed among them.</summary>
    public bool Everybody => _question.Willing is null;

    public bool[] IsTarget { get; }

    /// <summary>Posts a person may not take by the day asked about, or at all.</summary>
    public ImmutableArray<ulong> Barred { get; }

    /// <summary>What a person shares with others, for each cap in the order of the posts.</summary>
    public ImmutableArray<ImmutableArray<string?>> Labels { get; }

    /// <summary>All who take part, in an order that does not depend on the order of lines in a file, nor on names unless nothing else differs.</summary>
    public ImmutableArray<int> InOrder { get; }

    /// <summary>Persons of one class may change places without any difference.</summary>
    public int[] Class { get; }

    public Occupancy First { get; }

    public bool IsWilling(int person) => _willing[person];

    public string Name(int person) => person < People.Length ? People[person].Name : NewcomerName;

    /// <summary>The first day on which a person has the standing and the age a post asks for; null if neither is asked for or known.</summary>
    public DateOnly? NotBefore(int person, int post) => new[] { OfStanding(person, post), OfAge(person, post) }.Max();

    /// <summary>The day on which a person is old enough for a post; null if no age is asked for or known.</summary>
    public DateOnly? OfAge(int person, int post) => _rules.About<MinimumAgeNorm>(_rules.Posts[post]).Max(n => Birthday(person, n.Years));

    /// <summary>True if a person has reached the age of retirement before they could first take a post.</summary>
    public bool IsTooOld(int person, int post) =>
        _rules
            .About<RetirementAgeNorm>(_rules.Posts[post])
            .Any(n => Birthday(person, n.Years) <= new[] { _rules.From, NotBefore(person, post) }.Max());

    private DateOnly? Birthday(int person, int years) =>
        person < People.Length && People[person].Born is { } born ? Anniversary.Of(born, years) : null;

    private DateOnly? OfStanding(int person, int post) =>
        _rules.Years(_rules.Posts[post]) is > 0 and var years && person < People.Length && People[person].Joined is { } joined
            ? Anniversary.Of(joined, years)
            : null;

    private ulong BarredTo(int person)
    {
        var barred = 0UL;
        for (var post = 0; post < _rules.Posts.Length; post++)
        {
            if (
                (_question.By is { } day && NotBefore(person, post) > day)
                || IsTooOld(person, post)
                || (IsTarget[person] && _question.Barred.Contains(_rules.Posts[post]))
            )
                barred |= 1UL << post;
        }
        return barred;
    }

    private ImmutableArray<string?> LabelsOf(int person) =>
        [
            .. Enumerable
                .Range(0, _rules.Posts.Length)
                .SelectMany(_rules.Caps)
                .Select(c => person < People.Length ? People[person].Labels.GetValueOrDefault(c.Attribute.Name) : null),
        ];

    private Occupancy FirstDay(Cast cast)
    {
        var first = new Occupancy(new ulong[Count], new ulong[Count], new int[_rules.Posts.Length]);
        foreach (var person in People)
        {
            ulong held = 0;
            ulong marks = 0;
            // Bodies first, so that a body's head is counted in it once.
            foreach (var post in person.Holds.OrderBy(o => _rules.Charter[o].IsOffice).Select(_rules.PostOf).Where(p => p >= 0))
            {
                var taken = 0UL;
                _rules.Take(post, ref taken, ref marks);
                held |= taken;
            }
            (first.Held[person.Id.Index], first.Marks[person.Id.Index]) = (held, marks);
        }
        // Seats that the scenario gives to nobody named are filled with the unnamed, as in a run; a charter without people is taken as filled.
        for (var post = 0; post < _rules.Posts.Length; post++)
        {
            var organ = _rules.Charter[_rules.Posts[post]];
            if (People.IsEmpty || (cast.Cadres > 0 && organ is { IsOffice: false, Closed: false }))
                first.Unnamed[post] = Math.Max(0, _rules.Seats[post] - first.Named(post));
        }
        return first;
    }
}

/// <summary>Who holds what at a moment.</summary>
/// <param name="Held">The posts each person holds.</param>
/// <param name="Marks">What each person has once held, as far as a rule asks.</param>
/// <param name="Unnamed">How many of each post's seats are held by persons without a name.</param>
internal sealed record Occupancy(ulong[] Held, ulong[] Marks, int[] Unnamed)
{
    public Occupancy Copy() => new((ulong[])Held.Clone(), (ulong[])Marks.Clone(), (int[])Unnamed.Clone());

    /// <summary>What everybody holds after an act.</summary>
    public Occupancy After(OfficeRules rules, SeatChange deed)
    {
        var then = Copy();
        if (deed.Exit is { } exit)
        {
            if (deed.Person < 0)
                then.Unnamed[exit.Post]--;
            else
                then.Held[deed.Person] &= exit.Expels ? 0 : ~(1UL << exit.Post);
            return then;
        }
        var post = deed.Entry!.Post;
        if (deed.Instead == -1)
            then.Unnamed[post]--;
        else if (deed.Instead >= 0)
            then.Held[deed.Instead] &= ~(1UL << post);
        rules.Take(post, ref then.Held[deed.Person], ref then.Marks[deed.Person]);
        return then;
    }

    /// <summary>How many named persons hold a post.</summary>
    public int Named(int post)
    {
        var n = 0;
        foreach (var held in Held)
            n += (int)((held >> post) & 1);
        return n;
    }
}

/// <summary>One act in a search: an entry or an exit, on whom, and whose place is taken.</summary>
/// <param name="Entry">The way in; null if somebody is removed.</param>
/// <param name="Exit">The way out; null if somebody takes a seat.</param>
/// <param name="Person">Who takes the seat or loses it; -1 for somebody without a name.</param>
/// <param name="Room">How the seat came to be free.</param>
/// <param name="Instead">Whose seat it was: -1 for somebody without a name, -2 for nobody.</param>
internal readonly record struct SeatChange(OfficeEntryRule? Entry, OfficeRemovalRule? Exit, int Person, MadeRoom Room, int Instead);

/// <summary>Which acts can be done at a moment.</summary>
/// <param name="cast">Who takes part.</param>
/// <param name="question">Who is willing.</param>
/// <param name="atBest">
/// True if the moment is a best case in which the willing hold every seat they can ever hold at once and the others only those they never lose.
/// </param>
internal sealed class ActAvailabilityChecker(OfficeRules rules, ReachParticipants cast, ReachQuestion question, bool atBest = false)
{
    private readonly Dictionary<OrganId, BodyComposition> _parts = [];

    /// <summary>True if what must be agreed to can be.</summary>
    public bool Agrees(Occupancy now, RequiredConsent agreement)
    {
        foreach (var say in agreement.Any)
        {
            if (Carries(now, say) || (agreement.Silent && !Blocks(now, say)))
                return true;
        }
        return false;
    }

    /// <summary>True if the willing carry a decision of an organ: a quorum is there, and enough of those who sit in it agree.</summary>
    public bool Carries(Occupancy now, DecidingOrgan say)
    {
        if (question.WillingOrgans.Contains(say.Organ))
            return true;
        var part = PartsOf(say.Organ);
        if (part.HasMass)
            return cast.Everybody || (part.Leaders.Length > 0 && part.Leaders.Any(l => Carries(now, new DecidingOrgan(l, say.Majority))));
        var (filled, willing) = Count(now, part);
        var present = atBest ? willing + Unwilling(cast.First, part) : filled;
        return willing > 0
            && present >= Math.Max(part.Quorum, say.Quorum.In(part.Seats))
            && willing >= say.Majority.Needed((say.Majority.Base == MajorityBase.Seats ? part.Seats : filled) - (say.Recuses ? 1 : 0));
    }

    /// <summary>True if the willing can remove somebody in this way, and the others cannot overturn it.</summary>
    public bool IsOpen(Occupancy now, OfficeRemovalRule exit) =>
        Agrees(now, exit.Agreement) && !exit.Referendums.Any(vote => Blocks(now, vote));

    /// <summary>True if an entry can be used now, no matter who is to take the seat.</summary>
    public bool IsOpen(Occupancy now, OfficeEntryRule entry)
    {
        foreach (var agreement in entry.Agreements)
        {
            if (!Agrees(now, agreement))
                return false;
        }
        // The willing can step down to make up the vacancies that a rule waits for; the others will not.
        if (
            (entry.Vacancies ?? entry.UpTo) is not null
            && Count(now, entry.Post, 1UL << entry.Post).Others is var staying
            && (staying >= entry.UpTo || rules.Seats[entry.Post] - staying < entry.Vacancies)
        )
            return false;
        // Where not everybody is willing nobody counts on luck, and on a line only if nobody else stands in it.
        if (!cast.Everybody && entry.Act == ReachAct.Falls)
            return false;
        return cast.Everybody || entry.Line < 0 || !HasUnwilling(now, entry.Line);
    }

    private bool HasUnwilling(Occupancy now, int post)
    {
        if (now.Unnamed[post] > 0)
            return true;
        for (var p = 0; p < now.Held.Length; p++)
        {
            if (((now.Held[p] >> post) & 1) != 0 && !cast.IsWilling(p))
                return true;
        }
        return false;
    }

    // True if those who are not willing can refuse by majority.
    private bool Blocks(Occupancy now, DecidingOrgan say)
    {
        if (question.WillingOrgans.Contains(say.Organ))
            return false;
        var part = PartsOf(say.Organ);
        if (part.HasMass)
            return !cast.Everybody;
        var (filled, willing) = Count(now, part);
        return filled - willing > 0 && filled - willing >= say.Majority.Needed(filled);
    }

    private (int Filled, int Willing) Count(Occupancy now, BodyComposition part)
    {
        int filled = 0,
            willing = 0;
        foreach (var (post, mask) in part.Posts)
        {
            var (others, ours) = Count(now, post, mask);
            // At best no more sit there than there are seats, heads on top, unless seats can be added.
            if (atBest && !rules.CanGrow(post))
                ours = Math.Min(ours, rules.Seats[post] + System.Numerics.BitOperations.PopCount(mask) - 1 - others);
            filled += others + ours;
            willing += ours;
        }
        return (filled, willing);
    }

    private int Unwilling(Occupancy now, BodyComposition part) => part.Posts.Sum(p => Count(now, p.Post, p.Sitting).Others);

    private (int Others, int Willing) Count(Occupancy now, int post, ulong mask)
    {
        var (others, willing) = cast.Everybody ? (0, now.Unnamed[post]) : (now.Unnamed[post], 0);
        for (var p = 0; p < now.Held.Length; p++)
        {
            if ((now.Held[p] & mask) == 0)
                continue;
            if (cast.IsWilling(p))
                willing++;
            else
                others++;
        }
        return (others, willing);
    }

    private BodyComposition PartsOf(OrganId organ)
    {
        if (_parts.TryGetValue(organ, out var known))
            return known;
        var voting = rules.Voting(organ).ToList();
        var posts = voting.Where(o => rules.PostOf(o) >= 0).Select(o => (rules.PostOf(o), rules.Sitting(o))).ToImmutableArray();
        return _parts[organ] = new(
            posts,
            posts.Sum(p => rules.Seats[p.Item1]),
            rules.Quorum(organ),
            voting.Any(rules.IsMass),
            rules.IsMass(organ) ? [.. rules.Leaders(organ).Where(l => !rules.IsMass(l))] : []
        );
    }

    private sealed record BodyComposition(
        ImmutableArray<(int Post, ulong Sitting)> Posts,
        int Seats,
        int Quorum,
        bool HasMass,
        ImmutableArray<OrganId> Leaders
    );
}
