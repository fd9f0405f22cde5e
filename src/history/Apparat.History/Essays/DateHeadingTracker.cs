namespace Apparat.History;

/// <summary>A date on a line of its own dates the notes below it, and so does "What happened in 1925?".</summary>
internal sealed class DateHeadingTracker(Lexer lexer)
{
    private const int LongestNote = 16;

    private string? _date;
    private string _before = "";

    /// <summary>The next sentence of a text, with the date that it stands under.</summary>
    /// <param name="neighbours">How many other sentences its paragraph has.</param>
    public string Dated(string sentence, int neighbours)
    {
        (var before, _before) = (_before, sentence);
        var words = lexer.Read(sentence).FindAll(t => t.Text.Any(char.IsLetterOrDigit));
        // A flashcard: "When did Anna leave?" "1925".
        if (words is [{ Time.Days: not null }] && QuestionAsStatement.OfDate(before) is { } statement)
            return $"{statement} {sentence}";
        if (neighbours == 0 && words is [{ Time.Days: not null }])
        {
            _date = sentence.TrimEnd(':', '.', '-', '–', ' ');
            return sentence;
        }
        if (sentence.EndsWith('?'))
        {
            _date =
                words.FindAll(t => t.Time is not null) is [{ Time.Days: { Word: DaysWord.In, First: var days } }]
                && days == Stretch.Of(days.From.Year)
                && words[0].Lower is "what"
                    ? $"{days.From.Year}"
                    : null;
            return sentence;
        }
        // Running text ends the time line, and so do a heading and a line with a date of its own.
        if (words.Count > LongestNote || neighbours > 1 || words.Exists(t => t.Time?.Days is not null) || !words.Exists(t => t.IsVerb))
            _date = null;
        return _date is null || words.Exists(t => t.Lower == "had") ? sentence : $"In {_date}, {sentence}";
    }
}
