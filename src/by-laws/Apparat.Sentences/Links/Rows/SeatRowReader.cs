namespace Apparat.Sentences;

/// <summary>Counts the seats that each chooser fills in a body.</summary>
internal sealed class SeatRowReader(ResolvedText text, RowNames names, SizeReader sizes)
{
    // Assumed: a board has at least three seats, and at least a quarter of them come up in a yearly election.
    private const int FewestOfBoard = 3;
    private const int MostYears = 4;

    private readonly OrdinaryChoices _choices = new(text);
    private readonly ILookup<int, VerbClause> _approvals = text
        .Statements.Where(one => one is { Act: VerbMeaning.Approve, IsDenied: false })
        .ToLookup(one => one.Sentence.Place);

    public IEnumerable<Row> Of(NamedBody body)
    {
        var first = body == text.Board ? _choices.OfFirstPeriod() : [];
        if (first is [var opening, ..] && RowOf(body, first) is var seats)
            yield return new FirstPeriodRow(seats, opening.Period) { Sources = seats.Sources };
        if (_choices.Of(body).Except(first).ToList() is [_, ..] usual)
            yield return RowOf(body, usual);
    }

    private SeatRow RowOf(NamedBody body, List<Choice> choices)
    {
        var groups = choices.GroupBy(choice => names.IdOf(choice.By), (_, own) => GroupOf([.. own])).ToList();
        if (body == text.Board && _choices.UnexplainedPart is { } unexplained)
            groups.Add(new(SeatChooser.Unknown, SeatCountQualifier.Some) { Source = names.Cite(unexplained.Sentence) });
        else if (body == text.Board && LeftOut(choices) is { } leftOut)
            groups.Add(leftOut);
        if (groups is [var only])
            groups = IsAll(only, body, choices)
                ? [only with { Amount = SeatCountQualifier.Rest, Seats = 0 }]
                : [only, new(SeatChooser.Unknown, SeatCountQualifier.Rest)];

        // Two sentences that each give all seats to somebody leave the numbers open.
        if (groups.Count(group => group.Amount == SeatCountQualifier.Rest) > 1)
            groups = groups.ConvertAll(group =>
                group.Amount == SeatCountQualifier.Rest ? group with { Amount = SeatCountQualifier.Some } : group
            );
        return new(names.IdOf(body), [.. groups])
        {
            Sources = [.. groups.Select(group => group.Source).OfType<Excerpt>().Distinct()],
            Certainty =
                choices.Exists(choice => choice.By.IsElectorate && choice.Sentence.Has(Sign.ByLeave))
                || MayBeBoardsOwnMeeting(choices)
                || choices.Exists(choice => !choice.By.IsElectorate && choice.HasCondition)
                    ? Certainty.PleaseCheck
                    : Certainty.Sure,
            IsDraft = true,
            Overridden = [.. _choices.Overruled(body).Select(choice => names.Cite(choice.Sentence))],
        };
    }

    private SeatGroup? LeftOut(List<Choice> choices)
    {
        var seats = new SeatsLeftOut(text, choices, sizes.Of(text.Board)?.Most);
        if (seats.Find() is not var (people, sentence))
            return null;
        var (sitters, share) = (seats.BodyOf(people), people.Share ?? new(SeatCountQualifier.Some));
        return new(sitters is null ? SeatChooser.Unknown : names.ChooserOf(sitters), share.Amount, share.Seats)
        {
            Source = names.Cite(sentence),
            Verb = sitters is null ? null : SeatGroup.VerbOfSitters,
        };
    }

    // "Elected at the annual meeting" may mean a meeting of the directors, if no sentence gives the members a vote.
    private bool MayBeBoardsOwnMeeting(List<Choice> choices) =>
        choices.TrueForAll(choice => choice is { OnlyNamesOccasion: true, By.IsElectorate: true } && !choice.Sentence.Words.Has("by"))
        && !text.Has(Sign.Franchise);

    // Whether the one chooser that the text names fills every seat.
    private bool IsAll(SeatGroup only, NamedBody body, List<Choice> choices)
    {
        if (choices[0] is { IsPart: true, Statement: var list })
            return list.Objects is [_] && !(choices[0].By.IsOnePerson && list.Sentence.Mentions.Any(one => one.Share is { Seats: > 1 }));
        if (choices.Exists(choice => choice.Patient is { Pronoun: not null } all && all.Has("all")))
            return true;
        var leavesOthers = choices.Exists(choice => choice.Patient.IsPartOf || choice.Statement.IsOptional || IsForOneClass(choice));
        if (!only.IsCounted)
            return only.Amount == SeatCountQualifier.Rest || (!leavesOthers && choices.TrueForAll(choice => choice.Patient.Share is null));
        var seats = only.Seats * choices.Max(RoundsOf);
        return sizes.Of(body) is { } size
            ? seats >= size.Most - size.Officers
            : body != text.Board || (seats >= FewestOfBoard && !leavesOthers);
    }

    // "The community directors", where other directors are not spoken of. "The club directors" are all of them.
    private bool IsForOneClass(Choice choice) =>
        IsClass(choice, choice.Patient) && !choice.Patient.Name!.Modifiers.Any(word => word.Is(WordClass.Organisation | WordClass.Body));

    // "The independent directors" are only some of them.
    private bool IsClass(Choice choice, Mention seats) =>
        choice.Of == text.Board
        && seats.Name is { Modifiers: [_, ..] } name
        && name.Head.Is(WordClass.Sitter)
        && name.Key != choice.Of.Name.Key;

    private static bool SaysYearly(Choice choice) =>
        choice.Patient.Sense == Sense.Successor
        || choice.Sentence.Words.Has("annually", "annual")
        || (choice.Sentence.Words.Has("year") && !choice.Sentence.Words.Has("old", "age"));

    // "Appoints two trustees each year, for four years."
    private int RoundsOf(Choice choice)
    {
        var tokens = ParsedText.Of(choice.Sentence.Text).Tokens;
        var saysEachYear =
            choice.Sentence.Words.Has("annually")
            || tokens
                .Zip(tokens.Skip(1))
                .Any(two =>
                    two is ({ Symbol: "each" }, { Symbol: "year" }) or ({ Symbol: not "for" }, { Symbol: "year", Article.Symbol: "a" })
                );
        var years = saysEachYear && tokens.Find(Token.Length) is { Unit: NumberTokenReader.Year } term ? term.Value : 1;
        return Math.Max(years, IsYearly(choice) ? MostYears : 1);
    }

    private bool IsYearly(Choice choice) =>
        choice.Statement.Verb == "elect" && (SaysYearly(choice) || (choice.By.IsElectorate && text.Has(Sign.Turns)));

    private SeatGroup GroupOf(List<Choice> choices)
    {
        var main = choices
            .OrderByDescending(choice => ShareOf(choice).Amount is SeatCountQualifier.Rest or SeatCountQualifier.Most)
            .ThenByDescending(choice => ShareOf(choice).Seats)
            .First();

        var together = choices.DistinctBy(choice => choice.IsPart ? choice.Agent : choice.Patient);
        var share = ShareOf(main);
        return new(names.ChooserOf(main.By), share.Amount, share.Seats > 0 ? together.Sum(choice => ShareOf(choice).Seats) : 0)
        {
            Source = names.Cite(main.Sentence),
            Consent = ConsentTo(main) is { } body ? names.ChooserOf(body) : null,
            Verb = main.Verb,
            PerBranch = DelegatesOfEach(main),
        };
    }

    // "Each secretary names ten delegates", so a share of the secretaries gives that share of the delegates.
    private static BranchSeats? DelegatesOfEach(Choice choice) =>
        choice is { IsByEachOfMany: true, By.IsElectorate: false }
        && choice.Statement.Objects.Concat(choice.Statement.Subjects).Except([choice.Agent]).ToList() is [var sent, ..]
        && (
            sent.Share is { Amount: SeatCountQualifier.Exactly } share ? share.Seats
            : sent.Has("a", "an") ? 1
            : 0
        )
            is > 0
                and var seats
            ? new(seats, choice.By.Head)
            : null;

    private PeopleMeant ShareOf(Choice choice)
    {
        var seats = choice.IsPart ? choice.Agent : choice.Patient;
        if (choice.IsByEachOfMany || (choice.Of.IsOnePerson && seats.Share is not { Seats: > 1 }))
            return new(SeatCountQualifier.Rest);
        if (seats.Share is { } stated)
            return stated;
        // "Appoints ten officers and five judges to the Assembly."
        if (
            !choice.IsPart
            && choice.Statement.Objects is [_, ..] named
            && !named.Contains(seats)
            && named.TrueForAll(one => one.Share?.Amount == SeatCountQualifier.Exactly)
        )
            return new(SeatCountQualifier.Exactly, named.Sum(one => one.Share!.Seats));
        if (choice.IsCoopting)
            return new(SeatCountQualifier.Few);
        var isOneSeat = seats.Has("a", "an", "another") && (seats.IsSeats || seats.Sense == Sense.Seats) && !choice.By.IsElectorate;
        if (isOneSeat || seats.Body!.IsOnePerson)
            return new(SeatCountQualifier.Exactly, 1);
        return IsClass(choice, seats) ? sizes.OfClass(seats.Name!) ?? new(SeatCountQualifier.Some) : new(SeatCountQualifier.Rest);
    }

    private NamedBody? ConsentTo(Choice choice)
    {
        var following = _approvals[choice.Sentence.Place + 1]
            .Where(next => !next.Sentence.Has(Sign.Standing) && !next.Sentence.Has(Sign.Joining) && !IsOnOtherPower(next.Sentence));
        return _approvals[choice.Sentence.Place]
            .Concat(following)
            .Where(approval => approval.Patients.TrueForAll(IsTheChoice))
            .SelectMany(approval => approval.Actors)
            .FirstOrDefault(body => body != choice.By);

        static bool IsOnOtherPower(LinkSentence sentence) =>
            sentence.Statements.Exists(one => one.Act == VerbMeaning.Remove) || sentence.Words.Has("amend", "amended", "amendment");

        bool IsTheChoice(Mention what) =>
            what.Body == choice.Of
            || what.Sense is Sense.Pronoun or Sense.Anybody
            || what.Has("appointment", "choice", "selection", "pick", "result");
    }
}
