namespace Apparat.Studies;

/// <summary>Explains why there is no route: every way into the body and what blocks it, traced back to its cause.</summary>
internal sealed class NoRouteExplainer
{
    private readonly LintContext _context;
    private readonly OfficeRules _rules;
    private readonly ReachParticipants _people;
    private readonly ImmutableArray<OfficeEntryRule> _open;
    private readonly List<ClosedWay> _ways = [];
    private readonly HashSet<int> _told = [];
    private readonly int _person;
    private readonly ulong _ever;

    private NoRouteExplainer(LintContext context, OfficeRules rules, ReachParticipants people, ImmutableArray<OfficeEntryRule> open)
    {
        (_context, _rules, _people, _open) = (context, rules, people, open);
        // Of several the one that gets farthest.
        var targets = Enumerable.Range(0, people.Count).Where(p => people.IsTarget[p]).ToList();
        var best = targets
            .Select(p => (Person: p, Ever: OnePersonRouteSearch.Ever(rules, people, open, p)))
            .OrderByDescending(x => System.Numerics.BitOperations.PopCount(x.Ever))
            .ThenBy(x => x.Person)
            .First();
        (_person, _ever) = best;
    }

    public static ImmutableArray<ClosedWay> Of(
        LintContext context,
        OfficeRules rules,
        ReachParticipants people,
        ImmutableArray<OfficeEntryRule> open,
        bool bySinglePerson
    )
    {
        var proof = new NoRouteExplainer(context, rules, people, open);
        if (((proof._ever >> rules.Goal) & 1) == 0)
            proof.Tell(rules.Goal, 0);
        else
            proof._ways.Add(
                new(
                    0,
                    rules.Name(rules.Goal),
                    null,
                    bySinglePerson
                        ? "each seat needed on the way is possible, but not all of them at the right time: one must be given up for another"
                        : "whatever the order of steps, a body that must act is empty or against it"
                )
            );
        return [.. proof._ways];
    }

    private void Tell(int post, int depth)
    {
        if (!_told.Add(post))
            return;
        var entries = _rules.Entries.Where(e => e.Post == post).ToList();
        if (((_people.Barred[_person] >> post) & 1) != 0)
        {
            _ways.Add(
                new(
                    depth,
                    _rules.Name(post),
                    null,
                    _people.IsTooOld(_person, post) ? $"{_people.Name(_person)} is past the age limit"
                        : _people.OfAge(_person, post) is { } birthday && birthday == _people.NotBefore(_person, post)
                            ? $"{_people.Name(_person)} is old enough only on {birthday:yyyy-MM-dd}"
                        : _people.NotBefore(_person, post) is { } day
                            ? $"{_people.Name(_person)} has been a member for the {_rules.Years(_rules.Posts[post])} years needed only on {day:yyyy-MM-dd}"
                        : "it may not be entered"
                )
            );
            return;
        }
        if (entries.Count == 0)
            _ways.Add(new(depth, _rules.Name(post), null, "no clause says how to get a seat"));
        var before = new List<int>();
        foreach (var entry in entries)
            _ways.Add(new(depth, _rules.Name(post), _context.Said(entry.Provision), string.Join("; ", Reasons(entry, before))));
        foreach (var other in before)
            Tell(other, depth + 1);
    }

    private IEnumerable<string> Reasons(OfficeEntryRule entry, List<int> before)
    {
        if (!_open.Contains(entry))
            yield return entry.Act == ReachAct.Falls ? "none of the people who help decides who gets it"
            : entry.Actor is { } actor
                ? $"{string.Join(" and ", entry.Agreed.Prepend(actor).Distinct().Select(_context.Name))} cannot be made to act{((entry.Vacancies ?? entry.UpTo) is null ? "" : " with enough seats vacant")}"
            : "others are first in line";
        foreach (var c in entry.Conditions.DistinctBy(c => (c.Kind, c.Mask)))
        {
            if (c.Kind == EntryRequirementKind.NotTooOften)
            {
                if (!c.Holds(0, _people.First.Marks[_person]))
                    yield return $"{_people.Name(_person)} has already served as often as the rules allow";
                continue;
            }
            var posts = c.Kind == EntryRequirementKind.Sits ? PostsIn(c.Mask) : MarkedBy(c.Mask);
            if (posts.Exists(p => ((_ever >> p) & 1) != 0))
                continue;
            if (c.Kind == EntryRequirementKind.HasSat && c.Holds(0, _people.First.Marks[_person]))
                continue;
            if (posts.Count == 0)
            {
                yield return "nobody can be chosen: only members of certain bodies qualify, and those are empty";
                continue;
            }
            before.AddRange(posts);
            yield return $"one must {(c.Kind == EntryRequirementKind.Sits ? "sit" : "have sat")} in {string.Join(" or ", posts.Where(p => !IsHeadOfOneOf(p, posts)).Select(_rules.Name))}{Under(c.Provision)}, and {_people.Name(_person)} cannot get there";
        }
    }

    // The head of a body sits in it, so naming the body is enough.
    private bool IsHeadOfOneOf(int post, List<int> posts) =>
        _rules.Charter[_rules.Posts[post]].OfficeOf is { } body && posts.Contains(_rules.PostOf(body));

    private List<int> PostsIn(ulong mask) => [.. Enumerable.Range(0, _rules.Posts.Length).Where(p => ((mask >> p) & 1) != 0)];

    private List<int> MarkedBy(ulong marks) =>
        [
            .. Enumerable
                .Range(0, 64)
                .Where(m => ((marks >> m) & 1) != 0)
                .SelectMany(m => PostsIn(_rules.Sitting(_rules.Posts[_rules.Marked(m).Post])))
                .Distinct(),
        ];

    private static string Under(string provision) => provision.Length == 0 ? "" : $" ({provision})";
}
