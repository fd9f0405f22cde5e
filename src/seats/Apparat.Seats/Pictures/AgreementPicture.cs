namespace Apparat.Seats;

/// <summary>Who votes with whom: for each two members, how often they took the same side. People who vote alike stand together.</summary>
internal sealed class AgreementPicture
{
    private const int MostPeople = 30;
    private const int FewestVotes = 3;
    private const int LongestName = 20;
    private const int Box = 24;
    private const int Margin = 150;

    private readonly List<Member> _people;
    private readonly HashSet<Member> _new = [];
    private readonly int[,] _together;
    private readonly int[,] _agreed;

    private AgreementPicture(List<RecountedVote> votes, List<Member> people)
    {
        (_people, _together, _agreed) = (people, new int[people.Count, people.Count], new int[people.Count, people.Count]);
        foreach (var v in votes)
        {
            var cast = v.Vote.Stances.Where(s => s.IsCast).ToList();
            _new.UnionWith(cast.Where(v.IsNew).Select(s => s.Seat.Member));
            var sides = cast.ConvertAll(s => (Person: people.IndexOf(s.Seat.Member), s.Side));
            foreach (var a in sides)
            {
                foreach (var b in sides)
                {
                    _together[a.Person, b.Person]++;
                    _agreed[a.Person, b.Person] += a.Side == b.Side ? 1 : 0;
                }
            }
        }
    }

    /// <summary>Null if there are too few contested votes, or too many people to read their names.</summary>
    public static Html? Of(List<RecountedVote> contested, string newOnes)
    {
        var people = contested.SelectMany(v => v.Vote.Stances).Where(s => s.IsCast).Select(s => s.Seat.Member).Distinct().ToList();
        return contested.Count < FewestVotes || people.Count is 0 or > MostPeople
            ? null
            : new AgreementPicture(contested, people).Figure(newOnes);
    }

    private double? Share(int a, int b) => _together[a, b] < FewestVotes ? null : (double)_agreed[a, b] / _together[a, b];

    // It starts with the one who agrees least, and goes on to the closest of the rest.
    private List<int> Order()
    {
        var rest = Enumerable.Range(0, _people.Count).ToList();
        List<int> order = [rest.MinBy(a => rest.Where(b => b != a).Average(b => Share(a, b)) ?? 1)];
        while (rest.Remove(order[^1]) && rest.Count > 0)
            order.Add(rest.MaxBy(b => Share(order[^1], b) ?? 0));
        return order;
    }

    private Html Figure(string newOnes)
    {
        var order = Order();
        var size = Margin + (Box * order.Count);
        return Html.In(
            "figure.agreement",
            $"<svg role=\"img\" aria-label=\"How often each two members took the same side\" viewBox=\"0 0 {size} {size}\" width=\"{1.15 * size}\">",
            Html.Each(order.Index(), row => Row(row.Item, Margin + (Box * row.Index))),
            $"</svg>",
            Html.In(
                "figcaption",
                $"How often each two took the same side in contested votes (%). Darker is more often. The {newOnes} are in bold."
            )
        );

        Html Row(int a, double y)
        {
            var (name, kind, middle) = (_people[a].Name, _new.Contains(_people[a]) ? "new" : "old", y + (Box / 2));
            var label = name.Length <= LongestName ? name : $"{string.Concat(name.EnumerateRunes().Take(LongestName))}…";
            return Html.In(
                "g",
                $"<text class=\"{kind}\" x=\"{Margin - 6}\" y=\"{middle}\" text-anchor=\"end\">{label}</text>",
                $"<text class=\"{kind}\" transform=\"translate({middle} {Margin - 6}) rotate(-90)\">{label}</text>",
                Html.Each(order.Index(), column =>
                    column.Item != a && Share(a, column.Item) is { } share ? Cell(Margin + (Box * column.Index), y, share) : null
                )
            );
        }

        static Html Cell(double x, double y, double share) =>
            $"<rect x=\"{x}\" y=\"{y}\" width=\"{Box - 1}\" height=\"{Box - 1}\" fill-opacity=\"{0.04 + (0.66 * share * share)}\"/><text class=\"share\" x=\"{x + (Box / 2) - 0.5}\" y=\"{y + (Box / 2)}\">{Math.Round(100 * share)}</text>";
    }
}
