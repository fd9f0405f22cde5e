namespace Apparat.Reviewing;

/// <summary>Finds somebody with seats or votes that nobody elected them to. A higher majority or quorum could give them a veto.</summary>
internal static class Patron
{
    private static readonly ByLawTopic Founding = new([TopicPhrase.Founder]);

    /// <summary>As a sentence names them; null if a document has nobody like that.</summary>
    public static string? In(ReviewContext rules)
    {
        if (!rules.IsDocument)
            return null;
        var book = rules.Rows.Book;
        if ((MainAppointer(rules) ?? FounderWithSeats(book)) is { } id)
            return new PowerWording(book).Holder(id);
        return IsShown(rules, Loophole.Founder) ? "the founder or developer"
            : IsShown(rules, Loophole.Share) ? "the holders of the special share"
            : null;
    }

    private static string? MainAppointer(ReviewContext rules)
    {
        var (book, isUnelected) = (rules.Rows.Book, rules.Chain?.Likely is ChainEnd.Appointer or ChainEnd.Circle);
        var main = isUnelected ? new ChosenBody(BodyIds.Board, book).MainChooser : null;
        return main is null or BodyIds.Board or BodyIds.Members || book.IsElectorate(main) ? null : main;
    }

    private static string? FounderWithSeats(Rulebook book) =>
        new[] { book.FirstPeriodOf(BodyIds.Board)?.Seats, book.SeatsOf(BodyIds.Board) }
            .SelectMany(seats => seats?.Choosers ?? [])
            .FirstOrDefault(by => Founding.IsIn(by.Name))
            ?.Id;

    private static bool IsShown(ReviewContext rules, Loophole kind) =>
        rules.SentencesOn(kind) is [_, ..]
        && rules.VerdictOn(LoopholeKey.Of(kind)) != SavedAnswer.No
        && rules.SuspicionOf(kind) is { FailsQuoteCheck: false } suspicion
        && suspicion.Chance > LoopholeQuoteChecker.ShownFrom(kind);
}
