namespace Apparat.Tests;

/// <summary>What must hold of the routes in any rulebook, on seeded small ones.</summary>
public sealed class ControlLaws
{
    private const int Clubs = 500;

    [Fact]
    public void People_and_days_equal_those_of_a_plain_search() => For(SampleCount.Of(Clubs, few: 30), EqualsPlainSearch);

    [Fact]
    public void Each_vote_of_a_route_carries_at_a_meeting_and_the_cheapest_fails_with_one_fewer() =>
        For(SampleCount.Of(Clubs, few: 60), Replays);

    [Fact]
    [Trait("Speed", "Slow")]
    public void A_further_consent_or_a_higher_majority_never_makes_a_route_cheaper() =>
        For(SampleCount.Of(Clubs, few: 20), HurdlesNeverHelp);

    [Fact]
    public void Every_step_has_a_clause_and_every_fix_changes_the_answer() => For(SampleCount.Of(Clubs, few: 40), IsTold);

    [Fact]
    public void The_fix_of_a_circle_ends_it_and_leaves_every_seat_a_chooser() => For(SampleCount.Of(Clubs, few: 40), FixBreaksCircle);

    private static void For(int clubs, Action<SmallClub, int> law) =>
        Assert.All(Enumerable.Range(0, clubs), seed => law(SmallClub.Draw(seed), seed));

    private static List<Route> Dated(ControlStudy study, ControlGroup kind) =>
        study.Routes.FindAll(route => route.Group.Kind == kind && route is { IsFurther: false, IsDated: true });

    private static void EqualsPlainSearch(SmallClub club, int seed)
    {
        var study = club.Study();
        foreach (var kind in Enum.GetValues<ControlGroup>())
            Assert.Equal(
                $"{seed} {kind} {string.Concat(PlainSearch.Best(club, kind))}",
                $"{seed} {kind} {string.Concat(Dated(study, kind).Select(route => (route.Group.Size, route.Day)))}"
            );
    }

    private static void Replays(SmallClub club, int seed)
    {
        var study = club.Study();
        foreach (var routes in Enum.GetValues<ControlGroup>().Select(kind => Dated(study, kind)).Where(routes => routes is not []))
        {
            Assert.All(routes, route => Assert.True(Carries(study, route, route.Group), $"{seed} {route.Group.Kind}"));
            var group = routes[0].Group;
            foreach (var (body, people) in group.People.Where(one => one.Value > 1 || !one.Key.IsMembers))
                Assert.False(
                    Carries(study, routes[0], group with { People = group.People.SetItem(body, people - 1) }),
                    $"{seed} {group.Kind} with one fewer"
                );
        }
    }

    // A body votes by the group's own people, or by the seats that the route has won in it.
    private static bool Carries(ControlStudy study, Route route, ActingGroup group) =>
        route.Acts.All(act =>
            act.Decision.Consents.Select(any => any[0])
                .Prepend(act.Vote)
                .Index()
                .All(one =>
                {
                    var (vote, isKeeping) = (one.Item, group.Kind == ControlGroup.Directors);
                    bool IsGain(Act other) =>
                        other.Kind == ActKind.Elect
                        || (other.Kind == ActKind.Refill && route.Acts.IndexOf(other) < route.Acts.IndexOf(act));
                    var won = route
                        .Acts.Where(other => IsGain(other) && other.Classes[0].Body == vote.Body)
                        .GroupBy(other => other.Classes[0])
                        .Sum(same => same.Max(other => other.Seats));
                    var tally = (one.Index == 0 ? act.Remaining : null)
                        ?? vote.TallyOf(Math.Max(group.In(vote.Body), vote.Body.IsBoard ? 0 : won), group.AreNew);
                    return (isKeeping && !vote.Body.IsBoard) || CarriesAtMeeting(study.Organisation.Book, vote, tally);
                })
        );

    private static bool CarriesAtMeeting(Rulebook book, RouteVote vote, MeetingTally tally)
    {
        // A meeting knows no quota of a proportional election, so that is handed in as its majority.
        var rules = book.Meeting(vote.Body.Id, vote.Kind).With(vote.Rows.Majority);
        var meeting = new MeetingPlanner(rules, new MeetingForm(vote.Kind, tally, [], Decision: vote.Rows.Majority.Id)).WorkOut();
        return vote.IsPetition
            ? vote.Rows.Request is null || meeting.Signatures!.ByFigures == CountVerdict.Carried
            : meeting.Count!.ByFigures == CountVerdict.Carried;
    }

    private static void HurdlesNeverHelp(SmallClub club, int seed)
    {
        var before = club.Study();
        foreach (var (at, way) in club.Ways.Index())
        {
            var harder =
                (seed + at) % 2 == 0
                    ? way with
                    {
                        Share = way.Share + 1,
                    }
                    : way with
                    {
                        Needs = [.. way.Needs, SmallClub.Everybody[seed % 5]],
                    };
            var after = (club with { Ways = [.. club.Ways[..at], harder, .. club.Ways[(at + 1)..]] }).Study();
            foreach (var route in after.Routes.Where(route => route is { IsDated: true, IsFurther: false }))
            {
                Assert.Contains(Dated(before, route.Group.Kind), old => old.Group.Size <= route.Group.Size);
                Assert.Contains(Dated(before, route.Group.Kind), old => old.Day <= route.Day);
            }
        }
    }

    private static void FixBreaksCircle(SmallClub club, int seed)
    {
        var study = club.Study();
        if (study.Fixes.OfChain is [])
            return;
        var after = study.Fixes.OfChain.Aggregate(study.Organisation, (rules, cut) => cut.AddTo(rules));

        Assert.False(after.Chain.IsWarning, $"{seed}");
        Assert.All(club.Bodies, body => Assert.Equal(body.Size - body.ByOffice, after[body.Id].Classes.Sum(seats => seats.Seats)));
    }

    private static void IsTold(SmallClub club, int seed)
    {
        var answer = club.Study().Answer(_ => []);
        Assert.All(answer.Routes, route =>
            Assert.True(
                route.Steps is [_, ..] && route.Steps.All(step => !step.Clauses.IsEmpty && !(step.Day > route.Days)),
                $"{seed} {route.Text}"
            )
        );
        Assert.All(answer.Fixes, fix => Assert.NotEqual(fix.Before, fix.After));
        Assert.True(answer.Warning is not null || answer.Fixes.IsEmpty);
    }
}
