namespace Apparat.Scenarios;

/// <summary>Reads the length of a time step.</summary>
internal static class TimeStepBinder
{
    /// <summary>More turns than 500 years of months have are more than anybody waits for.</summary>
    private const int MostTurns = 6012;

    private const string Meeting = "meeting";
    private const string Of = "meeting of ";

    /// <summary>The step of a scenario; months if it names none or none that is known.</summary>
    public static Step Bind(BindingContext context, Node? node, ImmutableArray<Organ> organs, DateOnly? from, DateOnly? until)
    {
        if (context.Text(node, "The step") is not { } text)
            return Step.Month;
        if (PlainText.Keyword(text) is (Meeting or "month" or "week" or "day") and var known)
            text = known;
        var meeting = text == Meeting || text.StartsWith(Of, StringComparison.Ordinal);
        if (!meeting && text is not ("month" or "week" or "day"))
            context.Diagnostics.Error(
                "APP119",
                node!.Span,
                $"A time step cannot be \"{text}\".",
                "month, week, day, meeting, or meeting of <body>"
            );
        if (from is not { } first || until is not { } last || last < first || organs.IsEmpty)
            return Step.Month;
        var step = text switch
        {
            "week" => Step.Week,
            "day" => Step.Day,
            Meeting => ByMeetings(context, node!, Busiest(organs, first, last), first, last),
            _ when meeting => ByMeetings(context, node!, Named(context, node!, text[Of.Length..], organs), first, last),
            _ => Step.Month,
        };
        // Too many months are too many years, of which the calendar complains.
        if (text != "month" && new Calendar(first, last) { Step = step }.Turns is > MostTurns and var turns)
            context.Diagnostics.Error(
                "APP136",
                node!.Span,
                $"With steps of one {text}, this scenario has {turns} time steps. The most is {MostTurns}.",
                repair: "Write \"step: month\", or choose an earlier last day."
            );
        return step;
    }

    private static Step ByMeetings(BindingContext context, Node node, Organ? organ, DateOnly from, DateOnly until)
    {
        if (organ is null)
            return Step.Month;
        var step = Step.Meeting(organ.Name, from, until, organ.Meets.Days(from, until));
        if (step.Starts.IsEmpty)
            context.Diagnostics.Error(
                "APP137",
                node.Span,
                $"{organ.Name} does not meet between {from:yyyy-MM-dd} and {until:yyyy-MM-dd}, so its meetings cannot be the time steps.",
                repair: "Add the dates of its meetings, or use another body: meeting of <body>"
            );
        return step;
    }

    // The organ that meets most often; of several, the first declared.
    private static Organ? Busiest(ImmutableArray<Organ> organs, DateOnly from, DateOnly until) =>
        organs.Where(o => !o.IsOffice).MaxBy(o => o.Meets.Days(from, until).Count(d => d > from && d <= until));

    private static Organ? Named(BindingContext context, Node node, string name, ImmutableArray<Organ> organs)
    {
        if (organs.FirstOrDefault(o => o.Name == name) is { } organ)
            return organ;
        context.Unknown(node, "body", name, organs.Select(o => o.Name));
        return null;
    }
}
