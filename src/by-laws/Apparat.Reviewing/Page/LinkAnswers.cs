using Apparat.ByLaws.Links;
using Apparat.ByLaws.Questions;
using Apparat.Importing;
using static Apparat.ByLaws.Questions.RuleQuestion;

namespace Apparat.Reviewing.Page;

/// <summary>What the reader of links finds in a document, weighed against the learned reader.</summary>
/// <remarks>
/// A sole chooser that a sentence names outranks the learned answer. In whole by-laws, "the members" is sure only if both readers say so.
/// </remarks>
internal sealed class LinkAnswers
{
    // Set, not learned: below this, the learned answer stays a question.
    private const double Likely = 0.7;

    private readonly ResolvedText _text;
    private readonly PassageIndex _passages;
    private readonly ImmutableArray<Row> _rows;
    private readonly HashSet<string> _appealsOfOthers;

    public LinkAnswers(ImportedDocument document, RoleNames names, PassageIndex passages, CancellationToken cancel)
    {
        (_text, _passages) = (document.ReadLinks(names.Board, cancel), passages);
        var naming = new RowNames(_text, names, index => passages[index].Excerpt);
        _appealsOfOthers = [.. new MembershipReader(_text, naming).AppealsOfOthers.Select(sentence => passages[sentence.Index].Id)];
        var rows = new LinkRows(_text, naming).Write();
        Conference = _text.Conference is { } conference ? (naming.IdOf(conference), conference) : null;
        _rows = [.. rows.Select(row => row is BodyRow body && BodyIds.IsMain(body.Id) ? body with { Name = names.Of(body.Id) } : row)];
    }

    public IEnumerable<BodyRow> Bodies => _rows.OfType<BodyRow>();

    /// <summary>The conference of delegates, if there is one, with its id.</summary>
    public (string Id, NamedBody Body)? Conference { get; }

    private SeatRow? BoardSeats => _rows.OfType<SeatRow>().FirstOrDefault(seats => seats.Body == BodyIds.Board);

    /// <summary>The page with the choosers that a sentence names.</summary>
    public RulesPage AddTo(RulesPage page)
    {
        var chair = _text.IsBrief ? _rows.OfType<SeatRow>().FirstOrDefault(seats => seats.Body == BodyIds.Chair) : null;
        return WithoutChecksOnOffices(page).With(Named(page[BoardChosenBy], BoardSeats)).With(Named(page[ChairChosenBy], chair));
    }

    /// <summary>The page without an appeal that other readers took from a sentence on people who are no members.</summary>
    public RulesPage WithoutAppealsOfOthers(RulesPage page) => page.With(Without(page[AppealTo], _appealsOfOthers));

    // A board that takes back an office which it gave removes nobody from a seat.
    private RulesPage WithoutChecksOnOffices(RulesPage page)
    {
        var offices = _text
            .Statements.Where(one => one.Act == Act.Choose && one.Actors.Contains(_text.Board))
            .SelectMany(one => one.Patients.Bodies())
            .Where(body => body.IsOnePerson)
            .ToList();
        var checks = (
            from removal in _text.Statements
            where removal.Act == Act.Remove
            group removal.Patients by removal.Sentence.Index into targets
            where targets.All(some => some is [_, ..] && some.TrueForAll(target => offices.Contains(target.Body!)))
            select _passages[targets.Key].Id
        ).ToHashSet();
        var purging = page.Loopholes[(int)Loophole.Purging];
        var others = purging.Passages.RemoveAll(sentence => checks.Contains(sentence.Id) && !purging.IsConfirmed);
        return page.With(Without(page[BoardRemoves], checks)) with
        {
            Loopholes = page.Loopholes.SetItem((int)Loophole.Purging, purging with { Passages = others }),
        };
    }

    // Strikes a guess that rests only on sentences about something else.
    private static PageFact Without(PageFact fact, HashSet<string> sentenceIds)
    {
        return !fact.IsGiven && IsMisled(fact.Answer) ? RuleResolver.Strike(fact, IsMisled, AnswerOrigin.Guess) : fact;

        bool IsMisled(PageAnswer answer) =>
            answer.Passages is [_, ..] && answer.Passages.All(sentence => sentenceIds.Contains(sentence.Id));
    }

    private PageFact Named(PageFact fact, SeatRow? seats)
    {
        if (seats is null)
            return fact;
        if (seats.Groups.Any(group => !group.By.IsBody))
            return _text.IsBrief ? WithNamedPart(fact, seats) : fact;

        var roles = seats.Choosers.Select(by => by.Role).Distinct().ToList();
        var outranks = roles switch
        {
            _ when _text.IsBrief && seats.Groups.Any(IsOfAppointer) => true,
            // "The members" must not clear a board that may choose itself.
            _ when seats.Groups.MaxBy(SizeOf)?.By.Id == BodyIds.Members => false,
            _ when _text.IsBrief => true,
            // The page has one word for all who vote at a general meeting. The chain keeps an assembly apart.
            [BodyIds.Committee] when fact.Answer.Value.Names(BodyIds.Members) => false,
            [var only] => !fact.Answer.Value.Names(only),
            // In whole by-laws, one of several choosers is often misread.
            _ => false,
        };
        if (!outranks && !fact.Answer.Value.IsSilent)
            return _text.IsBrief && AnswerParser.RolesIn(fact.Answer.Value).SequenceEqual(roles) ? Citing(fact, seats) : fact;
        var named = RowAnswers.Naming(seats.Choosers, _passages.Of(seats.Sources));

        // In a few typed rules the chain follows that sentence alone, so it ranks as high as a correction of the learned answer.
        // A correction stays if it may be a person's denial that the board chooses itself.
        var origin = _text.IsBrief && fact.IsCorrected && !named.Value.Names(BodyIds.Board) ? fact.Origin : AnswerOrigin.Named;
        return RuleResolver.Weigh(fact, new(named, origin, _text.IsBrief ? Certainty.Sure : Certainty.PleaseCheck));
    }

    // Where both readers agree, the page cites the sentence that the chain does.
    private PageFact Citing(PageFact fact, SeatRow seats) =>
        fact with
        {
            Answer = fact.Answer with { Passages = [.. _passages.Of(seats.Sources)] },
        };

    // A sentence names who fills some of the seats. The learned answer may then be right about the others only.
    private PageFact WithNamedPart(PageFact fact, SeatRow seats)
    {
        var lacking = seats.Groups.Where(IsOfAppointer).Select(group => group.By).Where(by => !fact.Answer.Value.Names(by.Role)).ToList();
        if (lacking is [] || fact.Answer.Value.IsSilent)
            return fact;
        var learned = AnswerParser.RolesIn(fact.Answer.Value).Select(role => ChooserIn(role, fact.Answer));
        var both = RowAnswers.Naming(lacking.Concat(learned), [.. _passages.Of(seats.Sources).Union(fact.Answer.Passages)]);
        return RuleResolver.Weigh(fact, new(both, AnswerOrigin.Named));
    }

    // A few seats that a board adds to itself are not the ordinary way, and a second chooser without a number is often a misread nominator.
    private static bool IsOfAppointer(SeatGroup group) =>
        group is { Seats: > 0, By: { IsBody: true, Role: not (BodyIds.Members or BodyIds.Board) } };

    private static int SizeOf(SeatGroup group) =>
        group.Amount is SeatCountQualifier.Rest or SeatCountQualifier.Most ? int.MaxValue : group.Seats;

    /// <param name="learned">Who chooses the board by the learned reader alone.</param>
    /// <param name="final">The same line of the page in the end.</param>
    public IEnumerable<Row> Rows(PageFact learned, PageFact final) =>
        _rows.Where(row => !ReferenceEquals(row, BoardSeats)).Append(final.IsGiven ? AsGiven(final) : Weighed(learned)).OfType<Row>();

    /// <summary>A saved row of seats has one quotation for all its choosers. This gives each the sentence in which it was read.</summary>
    public Row WithOwnSentences(Row saved)
    {
        if (saved is not SeatRow seats)
            return saved;
        var read = _rows.OfType<SeatRow>().Where(row => row.Body == seats.Body).SelectMany(row => row.Groups).ToList();
        return seats with { Groups = [.. seats.Groups.Select(AsRead)] };

        SeatGroup AsRead(SeatGroup group) =>
            read.Find(one => one.By.Id == group.By.Id) is { Source: { } source } same && seats.Sources.Contains(source)
                ? group with
                {
                    Source = source,
                    Verb = same.Verb,
                }
                : group;
    }

    private SeatRow? Weighed(PageFact learned)
    {
        var guess = SeatsBy(learned);
        if (_text.IsBrief)
            return BoardSeats ?? guess;
        if (BoardSeats is { } named && named.Groups.All(group => group.By.IsBody))
            return named.Choosers.Any(by => by.Id == BodyIds.Members) && !AreMembersBorneOut(learned)
                ? named with
                {
                    Certainty = Certainty.PleaseCheck,
                }
                : named;
        if (guess is not { Groups: [var rest] })
            return BoardSeats ?? guess;

        // A sentence that gives somebody only a part of the seats speaks against a guess that gives them all.
        if (BoardSeats is { LeavesOthers: true, Groups: [var part, _] } && part.By.Id == rest.By.Id)
            return BoardSeats;

        // No sentence names who fills the other seats, so the learned answer needs support from the rest of the text.
        return guess with
        {
            Groups =
            [
                rest with
                {
                    Source = guess.Sources.FirstOrDefault(),
                },
                .. BoardSeats?.Groups.Where(group => group.By.IsBody && group.By.Id != rest.By.Id) ?? [],
            ],
            Sources = [.. guess.Sources.Union(BoardSeats?.Sources ?? [])],
            Certainty =
                learned.Answer.Probability >= Likely && rest.By.Id == ImpliedChooser.In(_text) ? Certainty.Sure : Certainty.PleaseCheck,
        };
    }

    // "Elected at the annual meeting" may be a meeting of the directors, if no sentence gives the members a vote.
    private bool AreMembersBorneOut(PageFact learned) => learned.Answer.Value.Names(BodyIds.Members) && _text.Has(Sign.Franchise);

    // A person's short answer names the choosers. Their numbers stay as they were read.
    private SeatRow? AsGiven(PageFact fact) =>
        AnswerParser.RolesIn(fact.Answer.Value) is [_, _, ..] roles
        && BoardSeats?.Choosers.Select(by => by.Role).ToHashSet().SetEquals(roles) == true
            ? BoardSeats
            : SeatsBy(fact);

    private SeatRow? SeatsBy(PageFact fact)
    {
        var roles = AnswerParser.RolesIn(fact.Answer.Value);
        var groups = roles.Select(role => new SeatGroup(
            ChooserIn(role, fact.Answer),
            roles is [_] ? SeatCountQualifier.Rest : SeatCountQualifier.Some
        ));
        return fact.Answer.Value.IsSilent
            ? null
            : new(BodyIds.Board, [.. groups])
            {
                Sources = fact.Answer.Passages.Excerpts(),
                Certainty = fact.IsGiven && roles is [_] ? fact.Certainty : Certainty.PleaseCheck,
            };
    }

    private SeatChooser ChooserIn(string role, PageAnswer answer) =>
        BoardSeats?.Choosers.FirstOrDefault(by => by.Role == role)
        ?? new(
            role,
            BodyIds.IsMain(role)
                ? role
                : answer.Named.GetValueOrDefault(role) ?? (role == AnswerRoles.Officer ? "holder of another office" : "other body")
        );
}
