using System.Collections.Immutable;
using Apparat.ByLaws;
using Apparat.Importing;

namespace Apparat.Reviewing.Page;

/// <summary>The bodies of a document, with the board, the members and the chair as the page has them.</summary>
internal static class PageBodies
{
    public static ImmutableArray<Body> Of(ImportedDocument document, RulesPage page)
    {
        var bodies = document.Reading.Bodies.ToList();
        var members = page[HasMembers];
        if (members is { Answer.Value.Text: "no", IsRoughlySure: true })
            bodies.RemoveAll(body => body.Kind is BodyKind.Membership or BodyKind.Meeting);
        else if (!bodies.Exists(body => body.Kind is BodyKind.Membership or BodyKind.Meeting) && GivesMembersAPart(page))
            Add(new(page.Names.Members, BodyKind.Membership));
        if (bodies is [] || !page[BoardChosenBy].Answer.Value.IsSilent || !page[BoardSize].Answer.Value.IsSilent)
            Add(new(page.Names.Board, BodyKind.Committee));
        if (
            !page[ChairChosenBy].Answer.Value.IsSilent
            && document.Sentences.Any(s => s.Text.Contains(page.Names.Chair, StringComparison.OrdinalIgnoreCase))
        )
            Add(new(page.Names.Chair, BodyKind.Office));
        if (Find(bodies, page.Names.Board) is not { Kind: BodyKind.Committee } board)
            return [.. bodies];

        var parts = bodies.FindAll(body => body.PartOf == board.Name);
        var (least, most) = AnswerParser.SeatsIn(page[BoardSize].Answer.Value);
        if (parts.Sum(part => part.LeastSeats) is var seats && (seats < least || seats > most))
            bodies.RemoveAll(parts.Contains);
        var agreed = board with
        {
            LeastSeats = least,
            MostSeats = most,
            Term = TermOf(board, AnswerParser.Whole(page[BoardTerm].Answer.Value.Text)),
            Governs = true,
        };
        return [.. bodies.Select(body => body == board ? agreed : body with { Governs = false })];

        void Add(Body body)
        {
            if (Find(bodies, body.Name) is null)
                bodies.Add(body);
        }
    }

    /// <summary>The page with the sentence reader's seats and term, where the learned reader is not sure of its own.</summary>
    public static RulesPage AsRead(ImportedDocument document, RulesPage page, PassageIndex passages)
    {
        if (Find(document.Reading.Bodies, page.Names.Board) is not { } board)
            return page;
        var seats = board.LeastSeats == board.MostSeats ? $"{board.LeastSeats}" : $"{board.LeastSeats}-{board.MostSeats}";
        var months = board.Term?.Split(' ') is [var count, var unit]
            ? AnswerParser.Whole(count)
                * (
                    unit[0] == 'y' ? 12
                    : unit[0] == 'm' ? 1
                    : null
                )
            : null;
        var described = document
            .Sentences.Where(s => s.Reading.Describes.Contains(board.Name))
            .Select(s => passages.WithId(s.Id))
            .OfType<Passage>()
            .ToList();
        foreach (var (fact, text) in new[] { (page[BoardSize], seats), (page[BoardTerm], $"{months}") })
        {
            if (
                fact.Origin == AnswerOrigin.Guess
                && CanonicalAnswer.Parse(fact.Question, text) is { } read
                && read != fact.Answer.Value
                && fact.Passages.Intersect(described).Concat(described).FirstOrDefault() is { } passage
            )
                page = page.With(RuleResolver.Weigh(fact, new(new(read, [passage]), AnswerOrigin.Frame)));
        }
        return page;
    }

    /// <summary>Who is who by the names that the scenario gives these bodies.</summary>
    public static RoleNames NamesIn(IReadOnlyList<Body> bodies, RoleNames names) =>
        new(
            Find(bodies, names.Board)?.Name ?? names.Board,
            (bodies.FirstOrDefault(b => b.Kind == BodyKind.Membership) ?? bodies.FirstOrDefault(b => b.Kind == BodyKind.Meeting))?.Name
                ?? names.Members,
            Find(bodies, names.Chair)?.Name ?? names.Chair
        );

    public static Body? Find(IReadOnlyList<Body> bodies, string name) =>
        bodies.FirstOrDefault(body => body.Name == name) ?? bodies.FirstOrDefault(body => AnswerDetailReader.IsCalled(body, name));

    private static bool GivesMembersAPart(RulesPage page) =>
        page[HasMembers].Answer.Value.Text == "yes"
        || page.Facts.Any(f =>
            f.Answer.Value.Names(AnswerRoles.Members) || (f.Question.IsAbout(AnswerRoles.Members) && !f.Answer.Value.IsSilent)
        );

    // "Until the next general meeting" is a year, and says more.
    public static string? TermOf(Body board, int? length) =>
        length switch
        {
            12 when board.Term?.StartsWith("until", StringComparison.Ordinal) == true => board.Term,
            > 0 and var months => QuantityWording.Months(months),
            _ => null,
        };
}
