namespace Apparat.Model;

/// <summary>An observation that needs more than seats and votes, such as loyalties. It is taken while a run goes on, so no record has it.</summary>
/// <param name="Text">What it is, without the day.</param>
/// <param name="Day">The day by which it is known.</param>
internal abstract record LiveObservation(string Text, DateOnly Day) : Observation
{
    public override (DateOnly From, DateOnly To)? Period => (Day, Day);

    /// <summary>Its value; null if it is not known yet. It is asked after every time step until it answers, which it must once it is due.</summary>
    public abstract double? Look(WorldView now, bool isDue);

    public sealed override double Read(Course course) => course.Seen[this];

    public override string Say(Scenario scenario) => $"{Text} ({InWords(Day)})";
}

/// <summary>A measure of a person on a day.</summary>
internal sealed record MeasureOnDay(string Text, DateOnly Day, Measure Measure, PersonId Person) : LiveObservation(Text, Day)
{
    public override ObservedAs Kind => Measure.Range == (0, 1) ? ObservedAs.Share : ObservedAs.Number;

    public override double? Look(WorldView now, bool isDue) => isDue ? Measure.Value(now, Person) : null;
}

/// <summary>Whether a condition holds of a person on a day.</summary>
internal sealed record ConditionOnDay(string Text, DateOnly Day, Condition Condition, PersonId Person) : LiveObservation(Text, Day)
{
    public override ObservedAs Kind => ObservedAs.YesOrNo;

    public override double? Look(WorldView now, bool isDue) => isDue ? (Condition.Holds(now, Person) ? 1 : 0) : null;
}

/// <summary>
/// When a condition first holds of a person: the <see cref="DateOnly.DayNumber"/> on which that time step begins, or <see cref="NotYet"/>.
/// </summary>
internal sealed record FirstHolding(string Text, DateOnly Day, Condition Condition, PersonId Person) : LiveObservation(Text, Day)
{
    /// <summary>The value if it never held: the day after the watch ends.</summary>
    public double NotYet => Day.DayNumber + 1;

    public override double? Look(WorldView now, bool isDue) =>
        Condition.Holds(now, Person) ? now.Today.DayNumber
        : isDue ? NotYet
        : null;
}

/// <summary>What another observation would be if nothing changed after the start.</summary>
internal sealed record Unchanged(Observation Of) : Observation
{
    public override IEnumerable<OrganId> Bodies => Of.Bodies;

    public override (DateOnly From, DateOnly To)? Period => Of.Period;

    public override double Read(Course course)
    {
        if (Of is LiveObservation)
            return course.Seen[this];
        var frozen = new Course(course.Scenario);
        foreach (var body in Bodies)
            frozen.Note(body, Course.Start, [.. course.Members(body, course.Scenario.Calendar.From)]);
        return Of.Read(frozen);
    }

    public override string Say(Scenario scenario) => $"{Of.Say(scenario)}, if nothing changed";
}
