namespace Apparat.Scenarios;

/// <summary>Reads the facts: each is an observation with the value that it really had.</summary>
internal sealed class FactBinder(BindingContext context, Scenario scenario)
{
    private const int MostFacts = 40;

    private Course Recorded => field ??= Course.OnRecord(scenario);

    public ImmutableArray<ObservedFact> Bind(Node node)
    {
        var grammar = context.Grammar(typeof(Observation));
        var facts = ImmutableArray.CreateBuilder<ObservedFact>();
        foreach (var (key, value) in context.AtMost(context.Entries(node, "facts"), MostFacts, "facts", e => e.Key.Span))
        {
            if (
                grammar.Read(key.Text, context.Diagnostics, 0, key) is Observation said
                && CanBeRead(said, key)
                && Fact(said, value) is { } fact
            )
                facts.Add(fact);
        }
        return facts.ToImmutable();
    }

    private bool CanBeRead(Observation observation, Node key)
    {
        var (calendar, period) = (scenario.Calendar, observation.Period);
        if (period?.From > period?.To)
            context.Diagnostics.Error("APP640", key.Span, "The two days of this fact are in the wrong order.", repair: "Swap them.");
        else if (observation.Bodies.Select(b => scenario.Charter[b]).FirstOrDefault(b => b.Counted || b.Count is not null) is { } body)
            context.Diagnostics.Error(
                "APP641",
                key.Span,
                $"The members of {body.Name} are only counted, so a run does not know who they are.",
                "a body with seats"
            );
        // No error: a shorter version of a scenario inherits its facts.
        else if (period?.From < calendar.From || period?.To > calendar.Until)
            context.Diagnostics.Warning(
                "APP642",
                key.Span,
                "This fact is left out, because it looks at a day outside the scenario.",
                repair: $"Use days from {calendar.From:yyyy-MM-dd} to {calendar.Until:yyyy-MM-dd}."
            );
        else
            return true;
        return false;
    }

    private ObservedFact? Fact(Observation observation, Node value)
    {
        const string what = "The value of a fact";
        if (context.Text(value, what) is not { } text)
            return null;
        var (words, source) = context.Citation(value, text);
        var word = PlainText.Keyword(words);
        if (word == "recorded")
            return FromSeats(observation, value);
        if (source.Keys.IsEmpty)
            context.Diagnostics.Warning(
                "APP504",
                value.Span,
                "There is no source for this fact.",
                repair: "Add the key of a source in sources.bib in brackets."
            );
        if (observation.Kind == ObservedAs.YesOrNo)
            return word is "yes" or "true" ? new(observation, 1, 1, source)
                : word is "no" or "false" ? new(observation, 0, 0, source)
                : Refuse("yes, no or recorded");
        return context.Prior(value, what, 0, observation.Kind == ObservedAs.Share ? 1 : double.PositiveInfinity)?.Prior switch
        {
            null => null,
            (Fixed or Uniform) and var range => new(observation, range.Low, range.High, source),
            _ => Refuse("a number, a range such as 25..66, or recorded"),
        };

        ObservedFact? Refuse(string expected)
        {
            context.Diagnostics.Error("APP643", value.Span, $"The value of this fact cannot be \"{words.Trim()}\".", expected);
            return null;
        }
    }

    private ObservedFact? FromSeats(Observation observation, Node value)
    {
        var uncovered = observation.Bodies.Except(scenario.Record.Covers).Select(b => scenario.Charter[b].Name).FirstOrDefault();
        if (!observation.ReadsVotes && uncovered is null)
        {
            var read = observation.Read(Recorded);
            return new(observation, read, read, Citation.None);
        }
        context.Diagnostics.Warning(
            "APP644",
            value.Span,
            $"This fact is left out, because the recorded seats {(observation.ReadsVotes ? "say nothing about votes" : $"do not cover {uncovered}")}.",
            repair: "Write its value instead, with the source in brackets."
        );
        return null;
    }
}
