namespace Apparat;

/// <summary>Closed bodies that start with many empty seats, which an author seldom means.</summary>
internal static class EmptySeatWarnings
{
    /// <summary>Rules without contenders are not simulated, and get none.</summary>
    public static IEnumerable<Diagnostic> On(Scenario scenario) =>
        from body in scenario.Cast.Contenders.IsEmpty ? [] : scenario.Charter.Organs
        where body is { Closed: true, StartsFull: false, IsOffice: false, Counted: false, Count: null, Joins.IsEmpty: true }
        let filled = scenario.Cast.People.Count(person => person.Holds.Contains(body.Id))
        where body.Seats - filled > Math.Max(1, body.Seats / 4)
        select new Diagnostic(
            "APP714",
            Severity.Warning,
            body.Span,
            Invariant(
                $"{body.Name} starts with {filled} of its {body.Seats} seats filled, because it is closed and no other member is named. Until its next election it votes with few members, or uses up its substitutes."
            ),
            Repair: $"Add \"starts full: yes\" to {body.Name}, or name its members under people."
        );
}
