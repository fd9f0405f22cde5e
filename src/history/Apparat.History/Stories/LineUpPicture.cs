namespace Apparat.History;

/// <summary>One step of a story as faces at a table, opponents on its far side. The deciding body has a dot for each member.</summary>
internal sealed class LineUpPicture(CaseStory story, int at)
{
    /// <summary>A larger group is drawn as dots.</summary>
    public const int MostFaces = 15;

    private readonly StoryDay _step = story.Steps[at];
    private readonly LineUp? _before = story.Steps.ElementAtOrDefault(at - 1)?.Table;

    public Html Figure =>
        Html.In(
            "div.sitting",
            Html.In(
                "div",
                Html.In("h3", $"{(Table.Body.Length > 0 ? Table.Body : "Members")}, {_step.Label}"),
                Table.Vote is null ? WithoutSides() : WithSides()
            ),
            _step.Deciders is { } deciders ? Deciders(deciders) : null
        );

    private LineUp Table => _step.Table;

    // The holder's side, a line, and the others. Words next to them give the counts.
    private static Html Dots(LineUp sides)
    {
        var dots = Html.Each(sides.Seats.OrderBy(seat => seat.IsPresumed), seat => $"<i class=\"{Kind(seat)}\"></i>");
        return $"<span class=\"dots{(sides.Vote is null ? "" : " divided")}\" aria-hidden=\"true\">{dots}</span>";
    }

    private static string Kind(LineUpSeat seat) => $"{RecountWording.Word(seat.Position)}{(seat.IsPresumed ? " presumed" : "")}";

    private static string Verb(LineUpVotes count) =>
        count.Leads ? "lead"
        : count.For == count.Against ? "tie"
        : "trail";

    // A lead need not win: the rule may ask for two thirds, or give the chair a casting vote.
    private static string Outcome(LineUp sides) =>
        sides.IsWon is { } isWon && isWon != sides.Count.Leads ? $" By the rule of this vote, that side {(isWon ? "won" : "lost")}." : "";

    private Html WithoutSides()
    {
        var own = Table.At(LineUpPosition.With).Count();
        return Html.In(
            "div.room",
            Html.In("div.far-side", Faces(Table.Seats)),
            Html.In("p.table-top", $"<b>{story.Holder} has {own} of {Writing.Count(Table.Seats.Length, "seat")}</b>")
        );
    }

    private Html WithSides() =>
        Html.In(
            "div.room",
            Html.In(
                "div.far-side",
                Group(LineUpPosition.Against),
                Group(LineUpPosition.Ally, "allies, switched"),
                Group(LineUpPosition.Neither),
                Gone()
            ),
            Html.In("p.table-top", Score()),
            Html.In("div.near-side", Group(LineUpPosition.With), Group(LineUpPosition.Ally))
        );

    private Html Score()
    {
        var (real, switched) = (Table.Count, Table.Switched.Count);
        var basis = $"{(Table.Vote!.Status == VoteStatus.Sides ? "Sides inferred; no recorded vote." : "")}{Outcome(Table)}";
        var who = Table.HasAllies ? $"With allies, {story.Holder}" : $"{Writing.Capital(story.Holder)}'s side";
        Html asItWas = $"<b>{who} {Verb(real)}s {real.ToString()}</b> <small>{basis}</small>";
        if (!Table.HasAllies)
            return asItWas;
        var still = Verb(real) == Verb(switched) ? "still " : "";
        Html imagined =
            $"<small>Imagined, with the allies switched:</small> <b>{story.Holder} would {still}{Verb(switched)} {switched.ToString()}</b>";
        return $"{Html.In("span.real", asItWas)}{Html.In("span.imagined", imagined)}";
    }

    private Html? Group(LineUpPosition position, string? label = null) =>
        Html.If(
            Table.At(position).Any(),
            Html.In(
                $"div.camp {RecountWording.Word(position)}",
                Html.In("p", $"{Writing.Capital(label ?? story.Means(position))}"),
                Faces(Table.At(position))
            )
        );

    private Html? Gone()
    {
        var opponents = story.Steps.Take(at).SelectMany(step => step.Table.NamesAt(LineUpPosition.Against));
        var gone = opponents.Except(Table.Seats.Select(seat => seat.Name)).ToList();
        return Html.If(gone.Count is > 0 and <= MostFaces, Html.In("p.gone", $"<b>No vote now</b> {string.Join(", ", gone)}"));
    }

    private Html Faces(IEnumerable<LineUpSeat> seats) =>
        seats.Count() > MostFaces
            ? PictureElements.Dots(Writing.Count(seats.Count(), "member"), seats.Select(seat => (Kind(seat), 1)))
            : Html.In("ul", Html.Each(seats, Face));

    private Html Face(LineUpSeat seat)
    {
        var (person, earlier) = (story.People[seat.Name], _before?.PositionOf(seat.Name));
        var hasCrossed = seat.Position == LineUpPosition.Against && earlier is LineUpPosition.Ally or LineUpPosition.With;
        var remark =
            seat.IsPresumed ? "presumed"
            : seat.Votes != 1 ? Invariant($"{seat.Votes:0.##} votes")
            : _before is null ? person.Role
            : earlier is null ? "new"
            : hasCrossed ? "ex-ally"
            : "";
        return Html.In(
            $"li.{Kind(seat)}{(hasCrossed ? " crossed" : "")}",
            $"<svg class=\"face\" viewBox=\"0 0 64 64\" aria-hidden=\"true\">{Portraits.Of(seat.Name, person.Look)}</svg>",
            $"<b>{seat.Name}</b> <small>{remark}</small>"
        );
    }

    private Html Deciders(LineUp body)
    {
        var matter = body.Vote is { } vote && (vote.Rivals.IsEmpty || Table.Vote is null) ? $": {vote.Title}" : "";
        Html counts =
            body.Vote is null ? $"<b>{Writing.Count(body.Seats.Length, "member")}</b>"
            : body.HasAllies ? $"{Html.In("span.real", AsItWas(body))}{Html.In("span.imagined", AsImagined(body.Switched))}"
            : AsItWas(body);
        return Html.In("div.deciders", Html.In("h3", $"{body.Body}{matter}"), Dots(body), Html.In("p.table-top", counts));
    }

    private Html AsItWas(LineUp body)
    {
        var (all, named) = (body.Count, body.Named.Count);
        if (all == named)
            return $"<b>{Writing.Capital(story.Holder)}’s side {Verb(all)}s {all.ToString()}</b> <small>{Outcome(body)}</small>";
        var known = $"Hollow dots are presumed. The known sides are {named}.{Outcome(body)}";
        return $"<b>{Writing.Capital(story.Holder)}’s side presumably {Verb(all)}s {all.ToString()}</b> <small>{known}</small>";
    }

    private Html AsImagined(LineUp body)
    {
        var (all, named) = (body.Count, body.Named.Count);
        var hasFollowers = body.NamesAt(LineUpPosition.Ally).Except(Table.NamesAt(LineUpPosition.Ally)).Any();
        var moved = hasFollowers ? "With the allies and their followers switched" : "With the allies switched";
        if (all == named)
            return $"<small>{moved}:</small> <b>{story.Holder} would {Verb(all)} {all.ToString()}</b>";
        var known = $"{moved}, the known sides are {named}.";
        return $"<b>If no hollow dot moved, {story.Holder} would {Verb(all)} {all.ToString()}</b> <small>{known}</small>";
    }
}
