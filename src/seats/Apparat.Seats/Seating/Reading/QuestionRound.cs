namespace Apparat.Seats;

/// <summary>Gathers the questions about a list, so that the user can answer all at once.</summary>
internal static class QuestionRound
{
    private const int MostReadings = 8;

    /// <exception cref="TableException">The first question, with the others.</exception>
    public static void Ask(List<TableException> questions)
    {
        if (questions.Count > 0)
            throw AsOne(questions);
    }

    /// <summary>After a question it reads on as if that had got its first answer.</summary>
    /// <exception cref="TableException">The list cannot be read, or leaves questions.</exception>
    public static AppointmentList Read(SeatOptions options, Func<SeatOptions, AppointmentList> read)
    {
        var asked = new List<TableException>();
        for (var reading = 0; reading < MostReadings; reading++)
        {
            try
            {
                var list = read(options with { Reading = [.. options.Reading, .. asked.Select(FirstAnswer)] });
                if (asked is [])
                    return list;
                // Else the answers would only bring the news that no appointer was found.
                if (list.OfferOfAppointers is { } offer)
                    asked.Add(offer);
                break;
            }
            catch (TableException next) when (next.Answers.Length > 0 && !asked.Exists(one => one.Message == next.Message))
            {
                asked.AddRange([next, .. next.Further]);
                next.Further.Clear();
            }
            // This may follow from an answer that the user would not give.
            catch (TableException) when (asked.Count > 0)
            {
                break;
            }
        }
        throw AsOne(asked);
    }

    private static (string Option, string Value) FirstAnswer(TableException question) =>
        (question.Answers[0].Option, question.Answers[0].Value);

    private static TableException AsOne(List<TableException> questions)
    {
        questions[0].Further.AddRange(questions.Skip(1));
        return questions[0];
    }
}
