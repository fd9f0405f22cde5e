namespace Apparat.Scenarios;

/// <summary>
/// Turns the model's table of seats into dates of history. That table is cut to the years of the model, so the record's own posts
/// outrank it, and a seat on the model's first day may be much older.
/// </summary>
internal sealed class SeatsAsHistory(Stretch modelled, ImmutableArray<OfficeEntry> offices, ImmutableArray<Holding> posts)
{
    private readonly ILookup<(PersonId, OrganId), Holding> _posts = posts.ToLookup(post => (post.Person, post.Office));

    /// <summary>The seats with their true dates, and then the other posts.</summary>
    public List<Holding> Of(ImmutableArray<Holding> seats)
    {
        var (dated, continued) = (new List<Holding>(), new HashSet<Holding>());
        foreach (var seat in seats)
        {
            var own = _posts[(seat.Person, seat.Office)];
            if (own.FirstOrDefault(post => Replaces(post, seat)) is { } whole)
                dated.Add(whole);
            else if (seat.From != modelled.From)
                dated.Add(seat);
            else if (own.FirstOrDefault(post => post.Until == seat.From && post.Grounds.IsChecked == seat.Grounds.IsChecked) is { } earlier)
            {
                continued.Add(earlier);
                dated.Add(earlier with { Until = seat.Until, Grounds = earlier.Grounds.FollowedBy(seat.Grounds) });
            }
            else
                dated.Add(IsKnownToBeNew(seat) ? seat : WithUnknownStart(seat));
        }
        return [.. dated.Union(posts.Except(continued))];
    }

    private bool Replaces(Holding post, Holding seat) => post.Days.Meets(seat.Days) && !(post.Until < (seat.Until ?? modelled.Until));

    private bool IsKnownToBeNew(Holding seat) =>
        offices[seat.Office.Index] is var office && (office.Created == seat.From || office.Covered?.From < seat.From);

    private static Holding WithUnknownStart(Holding seat) =>
        seat with
        {
            Grounds = seat.Grounds with { Dates = new(new(DateOnly.MinValue, seat.From), seat.Grounds.Dates?.End) },
        };
}
