namespace Apparat.Sentences;

/// <summary>Finds seats of the governing body that a text counts, although no sentence was read as filling them.</summary>
/// <param name="choices">All that were read as filling seats of that body.</param>
/// <param name="size">Its seats, if a sentence counts them.</param>
internal sealed class SeatsLeftOut(ResolvedText text, List<Choice> choices, int? size)
{
    /// <summary>The words for those seats, with their sentence; null if there are none.</summary>
    public (Mention People, LinkSentence Sentence)? Find()
    {
        foreach (var statement in text.Statements.Where(one => one.IsAsserted).Except(choices.Select(choice => choice.Statement)))
        {
            if (statement.Subjects.Find(people => HoldSeats(people, statement)) is { } holders)
                return (holders, statement.Sentence);
        }

        return null;
    }

    /// <summary>The body that some people are, if the text says who chooses it.</summary>
    public NamedBody? BodyOf(Mention people) =>
        people.Body is { IsElectorate: false } body
        && body != text.Board
        && text.Choices.Exists(choice => choice.Of == body && !choice.IsRefill)
            ? body
            : null;

    private bool HoldSeats(Mention people, VerbClause statement) =>
        people.Share is null
            ? statement.ChoosesOwnSuccessors && PrecedesTheRest(statement)
            : IsNewNumber(people) && (PrecedesTheRest(statement) || FillsTheGap(people) || MayBeMostSeats(people, statement));

    // It is neither the size of the body nor a number that some chooser fills.
    private bool IsNewNumber(Mention people) =>
        people is { Share: { Amount: SeatCountQualifier.Exactly, Seats: > 1 and var seats }, Sense: not Sense.Thing }
        && !(seats >= size)
        && !choices.Exists(choice => choice.Agent == people || choice.Patient.Share?.Seats == seats);

    // "The members elect the rest" says that others were just named.
    private bool PrecedesTheRest(VerbClause statement) =>
        choices is [{ Patient.IsRest: true } rest]
        && (
            statement.Sentence == rest.Sentence
                ? statement.Start < rest.Statement.Start
                : statement.Sentence.Index == rest.Sentence.Index - 1
        );

    private bool FillsTheGap(Mention people) =>
        BodyOf(people) is not null
        && choices.TrueForAll(choice => choice.IsCounted)
        && choices.Sum(choice => choice.Patient.Share!.Seats) + people.Share!.Seats == size;

    // "Seven seats are hereditary", but not "five seats come up each year".
    private bool MayBeMostSeats(Mention people, VerbClause statement)
    {
        var isOnTerms = statement.Sentence.Has(Sign.Turns) || statement.Sentence.Words.Has("year", "term", "annually", "election");
        var areSeats = people.Has("seat") || (statement.Act == VerbMeaning.Choose && people.Body is null);
        return areSeats && !isOnTerms && choices is [_] && !(2 * people.Share!.Seats < size);
    }
}
