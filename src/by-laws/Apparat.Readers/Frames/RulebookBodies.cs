namespace Apparat.Readers;

/// <summary>The bodies of a rulebook as a scenario declares them. Each group of seats with a known number is a part of its body.</summary>
/// <param name="book">The rulebook.</param>
/// <param name="names">Who is who.</param>
/// <param name="sizes">Those that the user gave.</param>
/// <param name="framed">The bodies that the frames name, with what no row says of them, such as how often they meet.</param>
internal sealed class RulebookBodies(Rulebook book, RoleNames names, ImmutableDictionary<string, int> sizes, ImmutableArray<Body> framed)
{
    /// <summary>As the scenario spells them.</summary>
    public RoleNames Names => AnswerRoles.NamesBy(NameOf);

    private bool LacksMembers => book.Find<BodyRow>(BodyIds.Members) is { Exists: false, IsSure: true };

    private List<Body> Framed =>
        field ??= [
            .. from body in framed
            where !(LacksMembers && body.Kind is BodyKind.Membership or BodyKind.Meeting)
            where body.Kind == BodyKind.Committee || !HasOwnSeats(body.Name)
            select body.Kind != BodyKind.Committee && body.Also.Any(HasOwnSeats)
                ? body with
                {
                    Also = body.Also.RemoveAll(HasOwnSeats),
                }
                : body,
        ];

    public ImmutableArray<Body> All()
    {
        var used = book
            .Rows.Where(row => row is not (GapRow or { IsDraft: true }))
            .Concat(
                book.Meetings.SelectMany(meeting => meeting.Rows).Where(row => row is { IsDraft: false, IsGiven: true, HasFigure: true })
            )
            .Select(row => row.Key.Body);
        var choosers = book
            .Rows.OfType<SeatRow>()
            .Where(seats => !seats.IsDraft)
            .SelectMany(seats => seats.Choosers.Concat(seats.Groups.Select(group => group.Consent).OfType<SeatChooser>()))
            .ToList();
        var ids = book
            .Bodies.Where(body => !body.IsDraft)
            .Select(body => body.Id)
            .Union(used.Where(id => BodyIds.IsMain(id) && book.Find<BodyRow>(id) is null or { IsDraft: true, Exists: true }))
            // Those who fill seats by a given row exist, even if the reader guesses that they do not.
            .Union(choosers.Select(by => by.Role).Where(id => BodyIds.IsMain(id) && book.Find<BodyRow>(id) is null or { IsDraft: true }))
            .Union(new[] { BodyIds.Members, BodyIds.Board, BodyIds.Chair }.Where(HasPartByGuess))
            .ToList();
        var others = choosers.Where(by => !BodyIds.IsMain(by.Role)).Select(by => new Body(NameOf(by), KindOf(by.Role)));
        return
        [
            .. Framed
                .Where(body => !ids.Exists(id => body.PartOf == NameOf(id) && PartsOf(id) is not []) && FitsItsWhole(body))
                .Select(WithItsRows)
                .Concat(ids.SelectMany(id => PartsOf(id).Select(part => part.Body).Prepend(BodyOf(id))))
                .Concat(others)
                .DistinctBy(body => body.Name, StringComparer.OrdinalIgnoreCase),
        ];
    }

    public string NameOf(string id) =>
        (
            id == BodyIds.Members
                ? Framed.Find(body => body.Kind == BodyKind.Membership) ?? Framed.Find(body => body.Kind == BodyKind.Meeting)
                : null
        )?.Name
        ?? Declared(BodyIds.IsMain(id) ? names.Of(id) : book.NameOf(id));

    public string NameOf(SeatChooser by) => BodyIds.IsMain(by.Role) ? NameOf(by.Role) : Declared(by.Name);

    /// <summary>The body with a name, or else the one that is also called so.</summary>
    public static Body? Find(IReadOnlyList<Body> bodies, string name) =>
        bodies.FirstOrDefault(body => body.Name == name) ?? bodies.FirstOrDefault(body => body.IsCalled(name));

    /// <summary>The name of the part that somebody fills; null if the body has no parts.</summary>
    public string? PartFilledBy(string id, SeatChooser by) => PartsOf(id).Find(part => part.By == by).Body?.Name;

    private string Declared(string name) => Find(Framed, name)?.Name ?? Spell(name);

    // The frames take a congress for a meeting of the members, and many secretaries for one. Where the rows fill its seats, they declare it again.
    private bool HasOwnSeats(string name) =>
        book.Bodies.Any(body =>
            body is { IsDraft: false, Role: BodyIds.Committee }
            && body.Name.Equals(name, StringComparison.OrdinalIgnoreCase)
            && book.Find<SeatRow>(body.Id) is not null
        );

    private bool HasPartByGuess(string role) =>
        book.Rows.Any(row =>
            row.IsDraft
            && role switch
            {
                BodyIds.Members => !LacksMembers
                    && row
                        is (BodyRow { Exists: true } or PowerRow or RuleRow { Id: RuleIds.Quorum or RuleIds.Request })
                            and { Key.Body: BodyIds.Members },
                BodyIds.Board => row is PowerRow { Id: RuleIds.Elect } or SizeRow { Body: BodyIds.Board },
                _ => row is PowerRow { Id: RuleIds.ElectChair },
            }
        ) || (role == BodyIds.Board && Framed is []);

    // The frames' parts of the board go if they do not come to its size.
    private bool FitsItsWhole(Body part)
    {
        if (part.PartOf != NameOf(BodyIds.Board) || book.Find<SizeRow>(BodyIds.Board) is not { } size)
            return true;
        var seats = Framed.Where(other => other.PartOf == part.PartOf).Sum(other => other.LeastSeats);
        return !(seats < size.Least || seats > size.Most);
    }

    // A sentence of a scenario has its own use for punctuation.
    private static string Spell(string name)
    {
        var words = string.Concat(name.Select(c => char.IsLetterOrDigit(c) || c is '-' or '\'' ? c : ' '))
            .Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return Writing.Capital(string.Join(' ', words.SkipWhile(word => word is "the" or "The").DefaultIfEmpty("Body")));
    }

    private static BodyKind KindOf(string role) =>
        role switch
        {
            BodyIds.Members => BodyKind.Membership,
            BodyIds.Board or BodyIds.Committee => BodyKind.Committee,
            _ => BodyKind.Office,
        };

    private (int? Least, int? Most) SizeOf(string id) =>
        book.Find<SizeRow>(id) is { } size ? (size.Least, size.Most) : (book.Find<SeatRow>(id)?.Sum, book.Find<SeatRow>(id)?.Sum);

    // The board has the size and the term of its rows, even if those are guesses or say nothing.
    private Body WithItsRows(Body body)
    {
        var board = Find(Framed, names.Board) is { Kind: BodyKind.Committee } found ? found : null;
        var rows = book
            .Rows.Where(row =>
                row is SizeRow or TermRow
                && (body == board || !row.IsDraft || row.Certainty == Certainty.Sure)
                && NameOf(row.Key.Body) == body.Name
            )
            .ToList();
        var (size, term) = (rows.OfType<SizeRow>().FirstOrDefault(), rows.OfType<TermRow>().FirstOrDefault());
        if (size is not null || body == board)
            body = body with { LeastSeats = size?.Least, MostSeats = size?.Most };
        if (term is not null || body.Name == board?.Name)
            body = body with { Term = TermOf(body, term?.Months) };
        return body with
        {
            Governs =
                body.Name == NameOf(BodyIds.Board) && body.Kind == BodyKind.Committee
                || (body.Governs && board is null && !HasPartByGuess(BodyIds.Board)),
        };
    }

    // "Until the next general meeting" is a year, and says more.
    private static string? TermOf(Body body, int? months) =>
        months switch
        {
            12 when body.Term?.StartsWith("until", StringComparison.Ordinal) == true => body.Term,
            > 0 => QuantityWording.Months(months.Value),
            _ => null,
        };

    private Body BodyOf(string id) =>
        new(NameOf(id), KindOf(book.RoleOf(id)))
        {
            Also = [.. new[] { Spell(book.NameOf(id)) }.Except([NameOf(id)], StringComparer.OrdinalIgnoreCase)],
            LeastSeats = SizeOf(id).Least,
            MostSeats = SizeOf(id).Most,
            Term = book.Find<TermRow>(id)?.Months is { } months ? QuantityWording.Months(months) : null,
            Of = id == BodyIds.Chair ? NameOf(BodyIds.Board) : null,
            Governs = id == BodyIds.Board,
        };

    private List<(SeatChooser? By, Body Body)> PartsOf(string id)
    {
        if (KindOf(book.RoleOf(id)) != BodyKind.Committee || book.Find<SeatRow>(id) is not { IsDraft: false } row)
            return [];
        var sum = new SeatSumCheck(row, sizes.TryGetValue(NameOf(id), out var given) ? (given, given) : SizeOf(id));
        if (sum.Shares.Length < 2 || !sum.Shares.All(share => share.Seats > 0))
            return [];
        List<(SeatChooser?, Body)> parts =
        [
            .. sum.Shares.Select(share =>
                (share.By, Part(share.By == SeatChooser.ByOffice ? "other offices" : $"the {NameOf(share.By)}", share.Seats))
            ),
        ];
        return sum.LeftOver > 0 ? [.. parts, (null, Part("others", sum.LeftOver))] : parts;

        Body Part(string whose, int? seats) =>
            new($"{NameOf(id)} seats of {whose}", BodyKind.Committee)
            {
                PartOf = NameOf(id),
                LeastSeats = seats,
                MostSeats = seats,
            };
    }
}
