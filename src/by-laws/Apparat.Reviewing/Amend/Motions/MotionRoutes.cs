using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>What a motion does to the routes to control.</summary>
internal static class MotionRoutes
{
    /// <summary>The change of rows that a fix amounts to; null if it is none that the search can try.</summary>
    public static Safeguard? SafeguardOf(ReviewContext rules, ProposedFix fix) =>
        fix.Changes.FirstOrDefault() switch
        {
            (_, Amends rule) when rule.TailOf<Consent>() is not null && !rules.AreMembers(rule.Decider!.Value) => new(
                SafeguardKind.ConsentToAmend
            ),
            (not null, Dismisses) => new(SafeguardKind.RemoveOnlyForCause),
            (not null, Elects { Fills: [var body] }) when body == rules.Board => new(SafeguardKind.Elect),
            (_, NominateTogether) => new(SafeguardKind.OpenNominations),
            (_, HearsAppeals) => new(SafeguardKind.Appeal, BodyIds.Members),
            (_, WaitingPeriod) => new(SafeguardKind.WaitingPeriod),
            _ => null,
        };

    /// <summary>The routes before and after, in sentences; empty if none moves, or control is not settled.</summary>
    public static string Say(ReviewContext rules, Safeguard? safeguard) =>
        safeguard is { } change && rules.Control is { Missing: [] } before
            ? string.Join(
                ' ',
                RouteChanges
                    .Between(before, before.With(change))
                    .Select(route => $"{route.Text} Before: {route.Before} After: {route.After}")
            )
            : "";
}
