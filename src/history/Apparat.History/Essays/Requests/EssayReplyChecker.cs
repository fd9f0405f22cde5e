using System.Globalization;

namespace Apparat.History;

/// <summary>Compares a reply with its request. That catches slips, but no wrong verdict on a row that is truly quoted.</summary>
internal sealed class EssayReplyChecker(EssayRequest request, ReplyReferences references)
{
    private const int YearDigits = 4;

    public const string AskAgain = "Give the model the request for this essay in a new chat.";

    private HashSet<string> KnownFigures =>
        field ??= [
            .. request.Sentences.Append($"{request.Question} {request.Case.Period.Until.Year}").SelectMany(QuotedWordsFinder.Figures),
        ];

    /// <summary>Refuses a reply that is of no use as a whole.</summary>
    /// <exception cref="ReplyException">It is a refusal, is cut off, or answers another request.</exception>
    public void RequireAnswer(EssayReply reply)
    {
        if (reply is { Marks: [], Steps: [] })
            throw new ReplyException($"This reply has no marks and no steps. The model may have refused. {AskAgain}");
        if (reply.IsCutOff)
            throw new ReplyException(
                $"This reply is cut off: it must end with {EssayRequest.Steps} whole steps. Copy all of it, or ask the model again."
            );
        if (reply.Code is null)
            RequireFit(reply);
    }

    /// <summary>Why a mark is left out; null if it stands.</summary>
    public string? FaultOf(ReplyMarkLine mark) =>
        references.ChangeOf(mark.Sentence, mark.Row)
        ?? (WordsOf(mark), RowAt(mark.Row), mark.Verdict) switch
        {
            (null, _, _) => "words that the sentence lacks",
            (_, _, ModelVerdict.Check) => null,
            _ when !QuotesItsRow(mark) => "no exact words of its row",
            (_, { IsView: true }, not ModelVerdict.Disputed) => "a view cited as a fact",
            ({ } words, { } row, ModelVerdict.Right) when !YearsIn(words).All(year => HasYear(row, year)) =>
                "a tick for a year that its row lacks",
            _ => null,
        };

    /// <summary>Whether the rows of some sound ticks have every year of their sentence. A reader takes a tick to cover the dates.</summary>
    public bool CoverAllYears(IEnumerable<ReplyMarkLine> ticks, string sentence) =>
        YearsIn(sentence).All(year => ticks.Any(tick => HasYear(RowAt(tick.Row)!, year)));

    /// <summary>Why a step is left out; null if it stands.</summary>
    public string? FaultOf(ReplyAdviceLine step)
    {
        if (references.ChangeOf(step.Sentence, step.Row) is { } change)
            return change;
        var row = references.RowThen(step.Row);
        if (SentenceAt(step.Sentence) is null || (row is null && step.Row != 0))
            return "a step with an unknown sentence or row";
        if (QuotedWordsFinder.Count(step.Advice) is 0 or > 2 * EssayRequest.MostWordsOfStep)
            return "a step that is empty or too long";
        var ownFigures = QuotedWordsFinder.Figures($"{step.Sentence} {row?.Text}");
        var hasNewFigure = QuotedWordsFinder
            .Figures(step.Advice)
            .Except(ownFigures, StringComparer.Ordinal)
            .Any(figure => !KnownFigures.Contains(figure));
        return hasNewFigure ? "a step with a figure from neither the essay nor its row" : null;
    }

    /// <summary>The quoted words as the pupil wrote them; null if the sentence lacks them.</summary>
    public string? WordsOf(ReplyMarkLine mark) =>
        SentenceAt(mark.Sentence) is { } sentence ? QuotedWordsFinder.Find(mark.Words, sentence) : null;

    public RecordRow? RowAt(int number) => references.RowNow(number);

    // Without its code, only its quotations show what a reply is for.
    private void RequireFit(EssayReply reply)
    {
        if (MostFail(reply.Marks, mark => WordsOf(mark) is not null) || reply.Steps.All(step => SentenceAt(step.Sentence) is null))
            throw new ReplyException($"This reply is for another essay: most of the words that it quotes are not in this one. {AskAgain}");
        if (MostFail([.. reply.Marks.Where(mark => mark.Verdict != ModelVerdict.Check)], QuotesItsRow))
            throw new ReplyException($"This reply is for another record: most rows do not have the words that it quotes. {AskAgain}");
    }

    private string? SentenceAt(int number) => references.SentenceAt(number);

    private bool QuotesItsRow(ReplyMarkLine mark) =>
        references.RowThen(mark.Row) is { } row
        && QuotedWordsFinder.Count(mark.RowWords) >= EssayRequest.FewestWordsOfRow
        && QuotedWordsFinder.Find(mark.RowWords, row.Text) is not null;

    private static bool MostFail(IReadOnlyList<ReplyMarkLine> marks, Func<ReplyMarkLine, bool> passes) =>
        2 * marks.Count(passes) < marks.Count;

    private static IEnumerable<string> YearsIn(string words) =>
        QuotedWordsFinder
            .Figures(words)
            .Where(figure => figure is ['1' or '2', ..] && figure.Length == YearDigits && figure.All(char.IsAsciiDigit));

    private static bool HasYear(RecordRow row, string figure)
    {
        var year = int.Parse(figure, CultureInfo.InvariantCulture);
        return QuotedWordsFinder.Figures(row.Text).Contains(figure, StringComparer.Ordinal)
            || (row.Fact.When is { } days && days.From.Year <= year && year <= days.Until.Year);
    }
}
