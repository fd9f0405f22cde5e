using System.Globalization;

namespace Apparat.Seats;

/// <summary>Draws votes as rows with a mark for every member. A row opens to the names.</summary>
/// <param name="standsIn">Where each member stands in a vote.</param>
/// <param name="means">The words for a stand.</param>
/// <param name="kinds">The words for the new and the old members.</param>
internal sealed class VoteLineUpPicture(
    Func<RecountedVote, Func<MemberStance, LineUpPosition>> standsIn,
    Func<LineUpPosition, string> means,
    (string New, string Old) kinds
)
{
    private const int SmallBody = 15;

    public static int Size(IEnumerable<RecountedVote> votes) => votes.Max(v => v.Vote.Stances.Length);

    /// <param name="votes">All that are drawn.</param>
    /// <param name="square">What a square mark is.</param>
    /// <param name="bodies">From <see cref="Body"/>.</param>
    public Html Figure(IEnumerable<RecountedVote> votes, string square, Html bodies)
    {
        var groups = votes.SelectMany(Groups).Select(g => g.Key).ToList();
        var key = groups.Select(g => g.Stand).Distinct().Order().Select(stand => (RecountWording.Word(stand), means(stand)));
        var hollow = groups.Exists(g => g.IsPresumed) ? " Hollow: presumed." : "";
        return Html.In(
            "figure.votes",
            PictureElements.Key(key),
            bodies,
            $"<figcaption>Each mark is a member. Square: {square}.{hollow} <span class=\"on-screen\">Open a row for the names.</span></figcaption>"
        );
    }

    /// <param name="heading">Null for none.</param>
    /// <param name="size">The most members that the body had in a vote.</param>
    /// <param name="rows">Each vote with its name, a short note and the names behind it.</param>
    public Html Body(string? heading, int size, IEnumerable<(RecountedVote Vote, string What, Html? Note, SeatPlan Plan)> rows) =>
        Html.In(
            size <= SmallBody ? "div.small" : "div.large",
            Html.If(heading is not null, Html.In("h3", $"{heading}")),
            Html.Each(rows, row => Row(row.Vote, row.What, row.Note, row.Plan, isSmall: size <= SmallBody))
        );

    private Html Row(RecountedVote v, string what, Html? note, SeatPlan plan, bool isSmall)
    {
        var groups = Groups(v).ToList();
        var month = v.Vote.Date.ToString("MMM yyyy", CultureInfo.InvariantCulture);
        var grounds = v
            .Vote.Stances.Where(s => s.Note.Length + s.Source.Length > 0)
            .Select(s => new SourcedText(s.Seat.Member.Name, s.Note, s.Source));
        return Html.In(
            "details",
            Html.In(
                "summary.line-up",
                $"<span>{Html.If(v.Vote.IsDated, $"<time>{month}</time> ")}{what}</span> ",
                Half(g => g.Stand <= LineUpPosition.Against),
                Half(g => g.Stand > LineUpPosition.Against),
                note
            ),
            Html.In(
                "div.facts",
                PictureElements.Line(new($"{plan.Title}.", plan.Says)),
                Html.Each(groups, g => PictureElements.Line(new($"{Writing.Capital(Label(g.Key))}:", string.Join(Separator(g), g)))),
                Html.If(
                    plan.Note.Length > 0 || grounds.Any(),
                    PictureElements.Closed("The evidence, name by name", grounds.Prepend(plan.Note))
                )
            )
        );

        // In a large body the newcomers have a line of their own.
        Html Half(Func<Group, bool> isInIt) =>
            Html.In("span.half", Dots(g => isInIt(g) && (isSmall || !g.IsNew)), isSmall ? null : Dots(g => isInIt(g) && g.IsNew));

        Html Dots(Func<Group, bool> isInIt)
        {
            var side = groups.FindAll(g => isInIt(g.Key));
            var says = string.Join("; ", side.Select(g => $"{Label(g.Key)}: {g.Count()}").DefaultIfEmpty("nobody"));
            return PictureElements.Dots(says, side.Select(g => (g.Key.Kind, g.Count())));
        }

        static string Separator(IEnumerable<string> names) => names.Any(name => name.Contains(',')) ? "; " : ", ";
    }

    private IEnumerable<IGrouping<Group, string>> Groups(RecountedVote v)
    {
        var standOf = standsIn(v);
        return v
            .Vote.Stances.GroupBy(s => new Group(standOf(s), v.IsNew(s), s.Basis == SideEvidenceKind.Presumed), s => s.Seat.Member.Name)
            .OrderBy(g => (g.Key.IsPresumed, g.Key.Stand, g.Key.IsNew));
    }

    private string Label(Group group) =>
        $"{(group.IsNew ? kinds.New : kinds.Old)}, {(group.IsPresumed ? "presumed " : "")}{means(group.Stand)}";

    private sealed record Group(LineUpPosition Stand, bool IsNew, bool IsPresumed)
    {
        public string Kind => $"{RecountWording.Word(Stand)}{(IsNew ? " new" : "")}{(IsPresumed ? " presumed" : "")}";
    }
}
